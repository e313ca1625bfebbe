// A property's verdict on one run.
import { describe, expect, it } from "vitest";
import { formatVerdicts } from "#programs/cli/run";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { propertyReports } from "#simulator/views/property-reports";
import { scenarioRun } from "#test/simulations/scenario-run";
import { labFrom } from "#test/support/own-lab";

/** Runs a protocol in which B's count becomes 1 at step 1 and 2 at step 2, under one invariant. */
function counting(invariant: string) {
  const lab: Lab = labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({
  title: "Counting", nodes: ["A", "B"], init: () => ({ n: 0 }),
  settings: { strict: { title: "Strict", initial: false } },
  onStart: (_, here) => { if (here.self === "A") for (const type of ["Hi", "Hi"]) here.send("B", { type }); },
  onMessage: { Hi: (s) => ({ n: s.n + 1 }) },
  invariants: { low: { title: "B stays low", violated: () => "B is high.", ${invariant} } },
});`,
  });
  const run = scenarioRun(lab, lab.scenarios[0] as Scenario);
  return { lab, run, lines: formatVerdicts(lab, run).filter((line) => !line.includes("Handlers")) };
}

describe("an invariant's verdict", () => {
  it("is not “holds” under settings that do not exercise it", () => {
    const { lines } = counting("holds: () => true, exercised: ({ strict }) => strict");
    expect(lines).toEqual(["not checked with these settings: B stays low"]);
  });

  it("reports a violation whatever the invariant declares, and then omits the caveat", () => {
    const { lines } = counting(`holds: ([, b]) => b.n < 2, exercised: () => false, caveat: () => "Only if."`);
    expect(lines).toEqual(["violated after step 2: B stays low", "  B is high."]);
  });

  it("is followed by its caveat", () => {
    expect(counting(`holds: () => true, caveat: () => "Only if."`).lines).toEqual(["holds: B stays low", "  Only if."]);
  });

  it("names the step after which the invariant no longer applies, but not before that step", () => {
    const { lab, run, lines } = counting("holds: ([, b]) => b.n < 1, applies: ([, b]) => b.n === 0");
    expect(lines).toEqual(["no longer checked after step 1: B stays low"]);
    const at = (step: number) => propertyReports(run, run.verdicts(), step, lab.presenter)[0]?.verdict;
    expect([at(0), at(1)]).toEqual(["holds so far", "no longer checked after step 1"]);
  });
});

it("does not say “holds” of a history that cannot be decided", () => {
  const lab: Lab = labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
const history = { A: [["write", 1]], B: [["write", 1], ["read", 1], ["read", null]] };
export default protocol({
  title: "Equal values", nodes: ["A", "B"], init: () => ({}), onMessage: {},
  onStart: (_, here) => {
    for (const [kind, value] of history[here.self]) {
      here.invoke(kind, kind === "write" ? value : undefined);
      here.respond(kind === "read" ? value : null);
    }
  },
  invariants: { reads: { title: "Monotonic reads", history: "monotonic-reads" } },
});`,
  });
  const lines = formatVerdicts(lab, scenarioRun(lab, lab.scenarios[0] as Scenario));
  expect(lines.join()).toMatch(/not checked with these settings: Monotonic reads,.*cannot be decided/);
});
