// Errors in a user's model must name the property, action and state involved.
import { describe, expect, it } from "vitest";
import { checkModel } from "../../../scripts/model/check-model";

interface Count {
  a: number;
}
const counter = (property: object, next = (state: Count): Count => ({ a: state.a + 1 })): object => ({
  model: () => ({
    init: { a: 0 },
    enabled: (state: Count) => (state.a < 3 ? ["increment"] : []),
    next,
    properties: [{ id: "small", title: "a stays below 3", holds: (state: Count) => state.a < 3, ...property }],
  }),
});
const said = (model: object): string => checkModel(model as Record<string, unknown>, [], {}).said;

describe("checkModel", () => {
  it("rejects a property whose kind is missing or unknown", () => {
    expect(() => said(counter({ kind: "invariant" }))).toThrow('The property small has the kind "invariant"');
    expect(() => said(counter({}))).toThrow("The property small has no kind");
    expect(said(counter({ kind: "always" }))).toContain('violated in 3 steps: small\n  1  "increment" → {"a":1}');
  });

  it("reports the action and state when `next` mutates its argument or throws", () => {
    const inPlace = (state: Count): Count => {
      state.a++;
      return state;
    };
    const wrong = (state: Count): Count => {
      if (state.a === 1) throw new Error("no leader");
      return { a: state.a + 1 };
    };
    expect(() => said(counter({ kind: "always" }, inPlace))).toThrow(
      'next, for action "increment" in state {"a":0}, changes the state that it is given.',
    );
    expect(() => said(counter({ kind: "always" }, wrong))).toThrow(
      'next, for action "increment" in state {"a":1}, throws an error: no leader.',
    );
  });

  it("reports an unreachable goal and a deadlock with --progress", () => {
    const { code, said: words } = checkModel(
      counter({ kind: "reachable", holds: ({ a }: Count) => a === 4 }) as Record<string, unknown>,
      [],
      { progress: true },
    );
    expect(code).toBe(1);
    expect(words).toContain("no longer reachable after 0 steps: a stays below 3");
    expect(words).toContain('deadlock after 3 steps: nothing can happen\n  1  "increment" → {"a":1}');
  });
});
