// Errors in a user's simulation are reported with a clear message and a line number.
import { describe, expect, it } from "vitest";
import { phraseToText } from "#simulator/kernel/phrase";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { searchSafety, modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { UserCodeGuard } from "#simulator/lab-kit/public/call-guard";
import { noErrorsPropertyId } from "#simulator/lab-kit/user-lab";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import { labFrom } from "#test/support/own-lab";

/** Returns the source of a one-node counter, with `handler` on line 4. */
const counting = (handler: string, more = ""): string => `import { protocol } from "./lab-kit";

const onRequest = (state, request, here) => {
  ${handler}
};
export default protocol({
  title: "Count", nodes: ["A"], init: () => ({ n: 0, list: [] }), requests: ({ n }) => (n < 2 ? [{ type: "count" }] : []),
  onRequest, onMessage: {}, invariants: { small: { title: "Small", holds: ([a]) => a.n < 9 } }, ${more}
  scenarios: { one: { title: "One", schedule: [{ at: 0, action: { type: "input", node: "A", input: { type: "count" } } }] } },
});`;
const labWith = (handler: string, more?: string) => labFrom({ "count.lab.ts": counting(handler, more) });

describe("a handler", () => {
  it.each([
    ["while (true) {}", "The loop on line 4 does not end"],
    ["for (let i = 0, last; ; i++) last = i;", "The loop on line 4 does not end"],
    ["for (let i = 0; i >= 0; i += 0) { state.n; }", "The loop on line 4 does not end"],
    ["const all = [1]; for (const one of all) { all.push(one); }", "The loop on line 4 does not end"],
    ["let calls = 0; do calls++; while (calls);", "The loop on line 4 does not end"],
    ["const all = [1]; for (const one of all) all.push(one);", "The loop on line 4 does not end"],
    ["const f = (): number => 1 + f(); f();", "call stack overflowed"],
    ["const fib = (n: number): number => (n < 2 ? n : fib(n - 1) + fib(n - 2)); fib(60);", "recursing too much"],
    ["function count(n) { return n === 0 ? 0 : count(n - 1) + count(n - 1); } count(60);", "recursing too much"],
    ["return { ...state, n: Math.random() };", "Use here.choose"],
    ["return { ...state, n: Date.now() };", "Use here.now"],
    ["return { ...state, n: +new Date() };", "Use here.now"],
    ['new RegExp("a").test("a");', "as /…/"],
    ['here.send("B", { type: "x" });', "no node “B”"],
    ['here.send("A", { type: "x" });', "onMessage has no handler for “x”"],
    ["return state.list[0].at(1);", "undefined"],
  ])("that runs `%s` is reported with its line by the smoke test, and found by the checker", (handler, why) => {
    const lab = labWith(handler);
    expect(smokeTest(lab)).toMatchObject({
      place: { path: "count.lab.ts", line: 4 },
      reason: expect.stringContaining(why),
    });
    const search = searchSafety(lab, { setup: modelCheckingSetup(lab), bounds: defaultSearchBounds });
    let step = search.next();
    while (!step.done) step = search.next();
    expect(step.value.violations).toMatchObject([{ property: noErrorsPropertyId, path: { length: 1 } }]);
  });

  it.each(["state.n = 1; return state;", "state.list.push(1);"])("that runs `%s` is not searched", (handler) => {
    const lab = labWith(handler);
    const search = searchSafety(lab, { setup: modelCheckingSetup(lab), bounds: defaultSearchBounds });
    expect(() => [...search]).toThrow(/^count.lab.ts:4: .*must not be mutated/);
  });

  it("is named in the error when it returns a value that is not data", () => {
    expect(smokeTest(labWith("return { ...state, n: new Map() };"))?.reason).toMatch(/^onRequest: .* a Map/);
  });

  it("may use Math, dates built from a timestamp, and finite loops", () => {
    const lab = labWith(
      "let n = 0; for (const i of [1, 2, 3]) n += i; while (n < 1000) n++; return { ...state, n: Math.min(n, new Date(5).getTime()) };",
    );
    expect(smokeTest(lab)).toBeUndefined();
  });
});

describe("a presentation function or invariant", () => {
  const endless = "{ while (true); }";
  const lab = labWith("return { n: state.n + 1 };", `status: () => ${endless}, label: () => ${endless},`);

  it("shows “error” when it fails, and reports the line", () => {
    expect(lab.presenter.node({ n: 0 }, "A").status).toBe("error");
    expect(lab.presenter.message({ type: "x" }).detail).toBe("error");
    expect(lab.thrown()).toMatchObject({ place: { line: 8 }, reason: expect.stringContaining("does not end") });
  });

  it("marks the node's card as quiet when the status is empty", () => {
    expect(labWith("", 'status: () => "",').presenter.node({ n: 0 }, "A")).toMatchObject({ status: "", quiet: true });
    expect(labWith("").presenter.node({ n: 0 }, "A")).not.toHaveProperty("quiet");
  });

  it("counts as a violation when it is an invariant that throws", () => {
    const broken = labFrom({
      "count.lab.ts": counting("return { n: state.n + 1 };").replace("a.n < 9", "a.list[0].n < 9"),
    });
    const setup = modelCheckingSetup(broken);
    const model = broken.build(setup);
    expect(model.properties.find(({ id }) => id === "small")?.holds(model.init)).toBe(false);
    const run = { model, events: [], worlds: [model.init], schedules: [] };
    expect(phraseToText(broken.presenter.violation("small", run, 0))).toMatch(/undefined.*\(count.lab.ts:8\)$/);
  });
});

describe("UserCodeGuard", () => {
  let now = 0;
  const calls = () => new UserCodeGuard({ clock: () => now });

  it("interrupts a loop that exceeds the time limit", () => {
    const watched = calls();
    const loop = (): void => {
      for (; watched.loop(1);) now++;
    };
    expect(() => watched.run(loop)).toThrow("took longer than 2 s");
    expect(now).toBeLessThan(4000);
  });

  it("limits the total time of back-to-back calls, but not of calls that are far apart", () => {
    const slow = (): number => (now += 900);
    const hurried = calls();
    const patient = calls();
    for (let time = 0; time < 3; time++) hurried.run(slow);
    expect(() => hurried.run(slow)).toThrow("took longer than 2 s");
    for (let time = 0; time < 9; time++, now += 10_000) patient.run(slow);
    expect(patient.run(slow)).toBe(now);
  });
});

describe("a simulation file", () => {
  it.each([
    ["export const a = 1;", "exports no simulation"],
    [
      'import { protocol } from "./lab-kit";\nexport default protocol({ title: "x" });',
      "a.lab.ts:2: protocol({ … }) needs “nodes”.",
    ],
    ["\n\nconst a = null;\na.b;\nexport default a;", "a.lab.ts:4: Cannot read properties"],
    ["\nwhile (true) {}", "a.lab.ts:2: The loop on line 2"],
  ])("is rejected on load: %s", (text, why) => {
    expect(() => labFrom({ "a.lab.ts": text })).toThrow(why);
  });

  it("is rejected if it names an unknown invariant, node or parameter", () => {
    expect(() => labWith("", 'rules: { r: { title: "R", statement: "", protects: "big" } },')).toThrow(
      "neither an invariant nor a goal",
    );
    const crashing = counting("").replace('node: "A"', 'node: "Z"');
    expect(() => labFrom({ "a.lab.ts": crashing })).toThrow("There is no node “Z”.");
    expect(() =>
      labFrom({ "a.lab.ts": counting("").replace('title: "One"', 'title: "One", settings: { crash: 1 }') }),
    ).toThrow('no parameter "crash"');
  });
});

it("searches a rule's counterexample under the rule's own settings", () => {
  const rules = `settings: { limit: ["Limit", 1, 1, 9] },
    rules: { bounded: { title: "Bounded", statement: "Stops.", protects: "small", settings: { limit: 7 } } },`;
  expect(labWith("return state;", rules).rules[0]?.broken.parameters).toMatchObject({ limit: 7 });
});
