// History variables: what they see of a step, and what they must leave unchanged.
import { describe, expect, it } from "vitest";
import { Recording } from "#simulator/kernel/recording";
import type { NetAction } from "#simulator/kernel/world";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { checkOf } from "#simulator/lab-kit/runs/run-check";
import { labFrom } from "#test/support/own-lab";

/** A takes a lease of 100 ms by its own clock, and tells B. Its handler returns a state without `past`. */
const define = (update?: string): Lab =>
  labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B"], invariants: {}, volatile: ["until"], readsClocks: true,
  init: (self) => (self === "A" ? { until: 0 ${update ? ", past: []" : ""} } : { until: 0 }),
  requests: () => [{ type: "take" }],
  onRequest: (_, __, here) => (here.send("B", { type: "taken" }), { until: here.now + 100 }),
  onMessage: { taken: () => {} },
  ${update ? `historyVariables: { past: ${update} }` : ""} });`,
  });

const take = { type: "input", node: "A", input: { type: "take" } } as const;
const crash = { type: "crash", node: "A" } as const;

/** Takes one action every 10 ms, from time 10. */
function runOf(lab: Lab, ...actions: readonly NetAction<unknown>[]): Recording {
  const setup = modelCheckingSetup(lab);
  const run = new Recording(lab.build(setup), { ...lab.timing(setup), plan: [] }, 1);
  for (const action of actions) run.append({ action, at: 10 * (run.length + 1) });
  return run;
}

describe("a history variable", () => {
  const log = "(past, { kind, before, after, sent }) => [...past, [kind, before.until, after.until, sent.length]]";

  it("records each step of the nodes that have it, whatever handlers and crashes do", () => {
    const { nodes } = runOf(define(log), take, { type: "deliver", packet: 0 }, crash).last;
    expect(nodes.B?.state).toEqual({ until: 0 });
    expect(nodes.A?.state).toEqual({
      until: 0,
      past: [
        ["start", 0, 0, 0],
        ["request", 0, 110, 1],
        ["crash", 110, 0, 0],
      ],
    });
  });

  it("sees the true time, and follows changes to the node's clock", () => {
    const lab = define(
      "(past, { after, time }) => (after.until ? [...past, [time.at, time.whenClockReads(after.until)]] : past)",
    );
    const run = runOf(
      lab,
      { type: "drift", node: "A", rate: 2 },
      take,
      { type: "skew", node: "A", by: -20 },
      {
        type: "drift",
        node: "A",
        rate: 1,
      },
    );
    expect(run.last.nodes.A?.state).toEqual({
      until: 130,
      past: [
        [20, 70],
        [30, 80],
        [40, 120],
      ],
    });
  });

  it("changes neither a saved run's checksum nor the node's state table", () => {
    const plain = define();
    const recorded = define(log);
    const run = runOf(recorded, take, crash);
    expect(checkOf(run)).toBe(checkOf(runOf(plain, take, crash)));
    expect(recorded.presenter.node(run.last.nodes.A?.state, "A").lines.map(({ label }) => label)).toEqual(["until"]);
  });

  it("reports an exception in its function as an error of the node", () => {
    const lab = define('(past, { kind }) => (kind === "request" ? past.missing.field : past)');
    expect(runOf(lab, take).violations()).toMatchObject([{ step: 1 }]);
  });
});
