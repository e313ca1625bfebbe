// How the checker's findings become the answer to "Would this work?", on a simulation that counts to two.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { judgeProposal, runControls } from "#simulator/lab-kit/checks/proposals";
import { labFrom } from "#test/support/own-lab";

/** Under the proposal, the node's second step leaves `marks` in its state. Each invariant forbids one mark. */
function judge(marks: string, protects: string, declaration: string, reachable = 2) {
  const lab = labFrom({
    "a.lab.ts": `import { cue, protocol } from "./lab-kit";
const without = (mark) => ([a]) => !a.marks.includes(mark);
const step = cue.request("A", { type: "step" });
export default protocol({ title: "T", nodes: ["A"], init: () => ({ count: 0, marks: "" }),
  requests: ({ count }) => (count < 2 ? [{ type: "step" }] : []),
  onRequest: ({ count }, _, { rules }) =>
    ({ count: count + 1, marks: count === 0 ? "" : !rules.similar ? "wrong" : rules.usual ? "" : "${marks}" }),
  onMessage: {},
  rules: { similar: { title: "Similar", statement: "", protects: "right" },
    usual: { title: "Usual", statement: "", protects: "${protects}", proposal: { text: "?", reason: "", ${declaration} } } },
  invariants: { tidy: { title: "Tidy", lemma: true, holds: without("untidy") },
    moving: { title: "Moving", stall: true, holds: without("stalled") }, right: { title: "Right", holds: without("wrong") } },
  reachable: { done: { title: "Done", holds: ([a]) => a.count === ${reachable} } },
  scenarios: { s: { title: "S" } } });`,
  });
  const [proposal] = lab.proposals;
  const result = runToEnd(judgeProposal(lab, proposal!, defaultSearchBounds));
  return { result, controls: runToEnd(runControls(lab, proposal!, result, defaultSearchBounds)) };
}

const works = 'verdict: "works", unlike: ["similar"]';
const breaks = 'verdict: "breaks"';
const stuck = 'verdict: "stuck"';
const failing = (verdict: string, property: string, isShortest = true) => ({ verdict, run: { property, isShortest } });
const undecided = (doubt: string) => ({ verdict: "undecided", doubt: expect.stringContaining(doubt) });

it.each<[string, Parameters<typeof judge>, object]>([
  ["works if it changes a step and nothing fails", ["other", "right", works], { verdict: "works" }],
  ["breaks if an invariant fails", ["wrong", "right", breaks], failing("breaks", "right")],
  ["gets stuck if only a stall is found", ["stalled", "moving", stuck], failing("stuck", "moving")],
  ["gets stuck although it was said to work", ["stalled", "right", works], failing("stuck", "moving")],
  ["breaks if it is wrong as well as stalled", ["stalled wrong", "moving", stuck], failing("breaks", "right")],
  ["breaks if it is wrong and violates a lemma", ["untidy wrong", "tidy", breaks], failing("breaks", "right")],
  ["is undecided if only a lemma fails", ["untidy", "right", breaks], undecided("“Tidy” fails, which is a lemma")],
  ["is undecided if it changes nothing", ["", "right", works], undecided("never changed a step")],
  ["is undecided if no run gets anywhere", ["other", "right", works, 3], undecided("No run reached “Done”")],
  [
    "breaks by a script, which need not be shortest",
    ["wrong", "right", `${breaks}, script: [step, step]`],
    failing("breaks", "right", false),
  ],
  [
    "is undecided if its script stops short",
    ["wrong", "right", `${breaks}, script: [step]`],
    undecided("script does not fail"),
  ],
  [
    "is undecided if its script fails in another way",
    ["stalled", "right", `${breaks}, script: [step, step]`],
    undecided("script does not fail"),
  ],
])("a proposal %s", (_, simulation, result) => expect(judge(...simulation).result).toMatchObject(result));

it("checks that a failure goes away with the rule, and that a harmless search could have found one", () => {
  expect(judge("wrong", "right", breaks).controls).toMatchObject([{ without: undefined, passed: true }]);
  expect(judge("other", "right", works).controls).toMatchObject([
    { without: "similar", failed: "right", passed: true },
  ]);
});
