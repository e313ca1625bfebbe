// A sandboxed simulation reaches nothing of ours, cannot hang, and otherwise behaves as it does when it runs directly.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { traceHash } from "#simulator/kernel/recording";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import type { Lab } from "#simulator/lab-kit/lab";
import { posterSvg } from "#simulator/lab-kit/story/poster-svg";
import { scenarioRun } from "#test/simulations/scenario-run";
import { labFrom, sandboxedLabFrom, template } from "#test/support/own-lab";

/** A's handler is on line 6. */
const probe = (body: string, fields = ""): Record<string, string> => ({
  "probe.lab.ts": `import { draw, protocol, request } from "./lab-kit";
    export default protocol({
      title: "Probe", nodes: ["A", "B"], init: () => ({ said: "" }), onMessage: { M() {} }, invariants: {},
      scenarios: { one: { title: "One", steps: 1, schedule: [request(0, "A", { type: "go" })] } },
      requests: () => [{ type: "go" }], ${fields}
      onRequest(state, _, here) { ${body} },
    });`,
});

const lastState = (lab: Lab): unknown => scenarioRun(lab, lab.scenarios[0]!).last.nodes["A"]?.state;
const stateAfter = async (body: string, fields?: string): Promise<unknown> =>
  lastState(await sandboxedLabFrom(probe(body, fields)));

describe("the sandbox", () => {
  it("hides our globals, even from a function's constructor", async () => {
    const body = `const all = here.send.constructor("return this")();
      return { said: ["Array", "process", "fetch", "setTimeout", "WebAssembly"].filter((name) => name in all) };`;
    expect(await stateAfter(body)).toEqual({ said: ["Array"] });
  });

  it("leaves our prototypes alone", async () => {
    await stateAfter("Array.prototype.probe = 1; Object.getPrototypeOf(here.peers).probe = 1;");
    expect("probe" in []).toBe(false);
  });

  it("never lends the language's own functions", async () => {
    const fields = "historyVariables: { valueOf: (past) => typeof past },";
    await expect(stateAfter("", fields)).rejects.toThrow("belongs to every object");
  });

  it("does not hand the engine's callbacks to an object that poses as an array", async () => {
    const lab = await sandboxedLabFrom(probe("", "exhibits: () => ({ map: (callback) => [] }),"));
    const run = scenarioRun(lab, lab.scenarios[0]!);
    lab.exhibits?.(run.last, { lab: lab.id, parameters: {}, off: [], seed: 1 });
    expect(lab.thrown()?.reason).toContain("An array was expected");
  });

  it.each([
    ["while (true) {}", "The loop on line 6 does not end"],
    ["const f = (n) => f(n + 1) + 1; f(0);", "stack overflowed"],
    ["document.body;", "document is not defined (probe.lab.ts:6)"],
    ["state.said = 1;", "must not be mutated"],
    ["return { said: new Map() };", "This is a Map"],
    [`return JSON.parse('{ "__proto__": {} }');`, "can be named “__proto__”"],
    ['here.setTimer("__proto__", 1);', "can be named “__proto__”"],
    ['return { said: { constructor: undefined, type: "a", props: {} } };', "can be named “constructor”"],
    ['return { said: "\\x1b[2J" };', "escape characters"],
    ['return { said: "Violated\\rHolds" };', "escape characters"],
    ['for (let at = 0; at < 2000; at++) here.broadcast({ type: "M" });', "at most 1000"],
    ['throw new Error("\\x1b[2JCleared");', " [2JCleared"],
    ["return { said: Array(200_000).fill(0) };", "too much data"],
  ])("stops a node that runs %s, and carries on", async (body, why) => {
    const lab = await sandboxedLabFrom(probe(body));
    expect(lastState(lab)).toMatchObject({ $error: expect.stringContaining(why) });
    expect(lab.halted()).toBeUndefined();
  });

  it("stops a state that doubles at every step by sharing its parts", async () => {
    const fields = `onTimer(state, _, here) { here.setTimer("t", 1); return { said: [state, state] }; },
      scenarios: { one: { title: "One", steps: 18, schedule: [request(0, "A", { type: "go" })] } },`;
    expect(await stateAfter('here.setTimer("t", 1);', fields)).toMatchObject({
      $error: expect.stringContaining("too much data"),
    });
  });

  it.each([
    ['"a".repeat(60).concat("!").match("(a+)+$");', "probe.lab.ts:6: A function did not finish"],
    // QuickJS does not interrupt these two by itself.
    ["[].reverse.call({ length: 2 ** 50 });", "did not finish"],
    ["const bytes = new Uint8Array(2 ** 25); for (;;) bytes.fill(1);", "did not finish"],
    ["const all = []; for (;;) all.push(new Uint8Array(2 ** 25));", "out of memory"],
    ['const message = { type: "M", text: "x".repeat(2 ** 16) }; for (;;) here.send("B", message);', "too much data"],
  ])("halts for good at %s", async (body, why) => {
    const lab = await sandboxedLabFrom(probe(body));
    expect(() => smokeTest(lab)).toThrow(why);
    expect(lab.halted()?.message).toContain(why);
  });

  it("reports a halt in a function that the kernel calls directly, such as a cue", async () => {
    const cue = "{ matches: () => { throw new Uint8Array(2 ** 30); } }";
    const lab = await sandboxedLabFrom(probe("", `scenarios: { one: { title: "One", script: [${cue}] } },`));
    expect(() => smokeTest(lab)).toThrow("out of memory");
    expect(lab.halted()?.message).toContain("out of memory");
  });

  it("stops printing a log that has no end", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    await stateAfter('for (let at = 0; at < 40; at++) console.log("x".repeat(90_000));');
    expect(warn.mock.calls.length).toBeLessThan(20);
    expect(warn).toHaveBeenLastCalledWith(expect.stringContaining("logged too much"));
  });

  it("refuses more nodes than the engine could connect", async () => {
    const nodes = 'nodes: ["A", ...Array.from({ length: 300 }, (_, at) => `N${at}`)],';
    await expect(sandboxedLabFrom(probe("", nodes))).rejects.toThrow("at most 200 nodes");
  });

  it("refuses a quorum that only claims to have a list of votes", async () => {
    const mark = '{ kind: "quorum", id: "q", needs: 1, votes: { length: 1e5 } }';
    const board = `draw.board(draw.row([draw.disc("A"), draw.disc("B"), ${mark}]), { description: "" })`;
    const lab = await sandboxedLabFrom(probe("", `picture: () => ${board},`));
    expect(smokeTest(lab)?.reason).toContain("“votes” must be an array");
  });

  it("locates a syntax error that only QuickJS finds", async () => {
    await expect(sandboxedLabFrom(probe("let twice; let twice;"))).rejects.toThrow(/^probe.lab.ts:6: .*redefinition/);
  });

  it("refuses a board that would take too long to lay out", async () => {
    const arrows = 'Array.from({ length: 200 }, (_, at) => ({ id: `a${at}`, from: "A", to: "B" }))';
    const board = `draw.board(draw.row([draw.disc("A"), draw.disc("B")]), { description: "", arrows: ${arrows} })`;
    const lab = await sandboxedLabFrom(probe("", `picture: () => ${board},`));
    expect(smokeTest(lab)?.reason).toContain("too large to draw");
  });

  it("cuts off a scenario that asks for endless steps", async () => {
    const lab = await sandboxedLabFrom(probe("", 'scenarios: { one: { title: "One", steps: 1e9 } },'));
    expect(lab.scenarios[0]?.steps).toBe(5000);
  });

  it("locates a response that has no operation", async () => {
    const files = probe("here.respond(1);", 'invariants: { seen: { title: "Seen", history: "linearizable" } },');
    const lab = await sandboxedLabFrom(files);
    const run = scenarioRun(lab, lab.scenarios[0]!);
    expect(JSON.stringify(lab.presenter.violation("seen", run, 1))).toContain("probe.lab.ts:6");
  });
});

describe("a simulation in the sandbox and outside it", () => {
  it("formats, compares and copies alike", () => {
    const files = probe(`return { said: [
      (12345.678).toLocaleString("en", { maximumFractionDigits: 1 }), new Intl.ListFormat("en").format(["a", "b", "c"]),
      ["b", "A", "a", "B"].sort((x, y) => x.localeCompare(y)), [...structuredClone(new Set([1]))], -0, NaN, undefined,
    ] };`);
    return expect(sandboxedLabFrom(files).then(lastState)).resolves.toEqual(lastState(labFrom(files)));
  });

  const guide = join(import.meta.dirname, "../../../media/examples/guides/percolator/percolator.lab.ts");
  it.each([
    ["the example guide", readFileSync(guide, "utf8")],
    ["two-phase commit", template("two-phase-commit")],
  ])("has the same runs and poster: %s", async (_, text) => {
    const resultsOf = (lab: Lab) => ({
      runs: lab.scenarios.map((scenario) => traceHash(scenarioRun(lab, scenario))),
      poster: posterSvg(lab, { size: { width: 600, height: 400 }, theme: "light" }),
    });
    const sandboxed = await sandboxedLabFrom({ "a.lab.ts": text });
    expect(resultsOf(sandboxed)).toEqual(resultsOf(labFrom({ "a.lab.ts": text })));
    expect(smokeTest(sandboxed)).toBeUndefined();
  });
});
