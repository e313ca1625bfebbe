// Invariants are not evaluated while a node of a user's simulation has a state that its author does not expect.
import { expect, it } from "vitest";
import { labFrom } from "#test/support/own-lab";
import { play, verdictOn } from "../played-verdict";

const labWith = (handlers: string) =>
  labFrom({
    "counter.lab.ts": `
      import { protocol } from "./lab-kit";
      export default protocol({
        title: "Counter",
        nodes: ["A", "B"],
        init: () => ({ count: 0 }),
        requests: () => [{ type: "add" }],
        onMessage: {},
        ${handlers},
        invariants: { small: { title: "No count exceeds 1", holds: (all) => all.every(({ count }) => count <= 1) } },
      });`,
  });

const judge = (handlers: string, ...after: string[]): string => {
  const lab = labWith(handlers);
  return verdictOn(play([lab, lab.scenarios[0]!.id], {}, after, 6), "small");
};

it("does not say that an invariant holds once a handler has thrown", () => {
  const handlers = `onRequest: (s, _, here) => { if (here.self === "B") throw new Error("Oops"); return { count: s.count + 1 }; }`;
  expect(judge(handlers, "0:Ask B: add", "1:Ask A: add", "2:Ask A: add")).toBe("no longer checked after step 1");
});

it("does not say that an invariant holds while a node has crashed before its random start", () => {
  const handlers = `onStart: (s, here) => ({ count: here.choose([0, 1]) }), onRequest: (s) => ({ count: s.count + 1 })`;
  expect(judge(handlers, "0:crash B", "2:Ask A: add", "3:Ask A: add")).toBe("no longer checked after step 1");
  expect(judge(handlers, "2:crash B")).toBe("holds");
});
