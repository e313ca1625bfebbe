// What a reader is told about the checker's verdict on a proposal. It must claim no more than was searched.
import { expect, it } from "vitest";
import type { CheckKind, ProposalResult } from "#simulator/lab-kit/check-results";
import type { LabProposal } from "#simulator/lab-kit/lab";
import { describeSearches, proposalScenario } from "#simulator/lab-kit/proposal-result";

const scope = { settings: {}, rulesOff: [], bounds: {}, assumptions: [], unexercised: [], warnings: [] };
const search = (kind: CheckKind, states: number) => ({ kind, states, scope });
const step = { action: { type: "crash", node: "A" }, at: 0 } as const;
const run = { property: "safe", settings: {}, seed: 1, steps: [step, step], isShortest: true };
const safety = search("safety", 10);
const liveness = search("liveness", 7);

it.each<[ProposalResult, string]>([
  [{ verdict: "breaks", searches: [safety], run }, "The shortest run that fails has 2 steps."],
  [{ verdict: "breaks", searches: [safety], run: { ...run, isShortest: false } }, "A run of 2 steps fails."],
  [
    { verdict: "stuck", searches: [safety, liveness], run },
    "A run of 2 steps shows the stall. Safety holds in all 10 states of a small configuration.",
  ],
  // The search that found the stall stopped early, so it says nothing about safety.
  [{ verdict: "stuck", searches: [safety], run }, "A run of 2 steps shows the stall."],
  [
    { verdict: "works", searches: [safety, safety] },
    "Every invariant holds in 20 states. The search was bounded and did not check liveness, so it is not a proof.",
  ],
  [
    { verdict: "works", searches: [safety, liveness] },
    "Every invariant holds in 10 states, and no fair run misses a goal in 7 states. The search was bounded, so it is not a proof.",
  ],
  [{ verdict: "undecided", searches: [], doubt: "A search stopped at a limit." }, "A search stopped at a limit."],
])("a verdict says what it rests on (%#)", (result, sentence) => expect(describeSearches(result)).toBe(sentence));

it("a run concludes with the author's reason only if the checker agrees with the author's verdict", () => {
  const proposal = { id: "skip", verdict: "breaks", reason: "Two leaders." } as LabProposal;
  const claimOf = (result: ProposalResult) => proposalScenario(proposal, result)?.claim;
  expect(claimOf({ verdict: "breaks", searches: [], run })).toBe("Two leaders.");
  expect(claimOf({ verdict: "stuck", searches: [], run })).toBe("");
  expect(claimOf({ verdict: "works", searches: [] })).toBeUndefined();
});
