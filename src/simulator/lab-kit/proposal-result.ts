// Shows the checker's verdict on a proposal: in words, and as a scenario to play.
import { formatCount } from "#base/text";
import { deepEqual } from "#simulator/kernel/canonical";
import type { CheckKind, ProposalResult } from "./check-results";
import type { LabProposal, Scenario } from "./lab";

export const verdictHeadings: Readonly<Record<ProposalResult["verdict"], string>> = {
  works: "It works, as far as the checker searched.",
  breaks: "It breaks.",
  stuck: "It gets stuck.",
  undecided: "The checker could not decide.",
};

/** Says what the verdict rests on, in a sentence or two. */
export function describeSearches({ verdict, doubt = "", searches, run }: ProposalResult): string {
  const statesIn = (kind: CheckKind, among = searches): number =>
    among.reduce((total, search) => total + (search.kind === kind ? search.states : 0), 0);
  const steps = formatCount(run?.steps.length ?? 0, "step");
  switch (verdict) {
    case "undecided":
      return doubt;
    case "breaks":
      return run?.isShortest ? `The shortest run that fails has ${steps}.` : `A run of ${steps} fails.`;
    case "stuck": {
      const safe = statesIn("safety", searches.slice(0, -1));
      const safety = safe > 0 ? ` Safety holds in all ${formatCount(safe, "state")} of a small configuration.` : "";
      return `A run of ${steps} shows the stall.${safety}`;
    }
    case "works": {
      const live = statesIn("liveness");
      const liveness = live > 0 ? `, and no fair run misses a goal in ${formatCount(live, "state")}` : "";
      const limit = `The search was bounded${live > 0 ? "" : " and did not check liveness"}, so it is not a proof.`;
      return `Every invariant holds in ${formatCount(statesIn("safety"), "state")}${liveness}. ${limit}`;
    }
  }
}

/** Returns the scenario that plays a result's run and concludes with the proposal's reason. */
export function proposalScenario(proposal: LabProposal, result: ProposalResult): Scenario | undefined {
  const { verdict, run, nearMiss } = result;
  const stored = run ?? nearMiss;
  if (!stored) return undefined;
  const { settings, seed, steps } = stored;
  const { property, repeatsFrom } = run ?? {};
  return {
    id: `proposal-${proposal.id}`,
    title: `Without “${proposal.title}”`,
    watch: proposal.text,
    parameters: settings,
    off: [proposal.id],
    seed,
    schedule: [],
    script: steps.map(({ action, ...recorded }) => ({ matches: (other) => deepEqual(other, action), recorded })),
    steps: steps.length,
    ...(repeatsFrom !== undefined && { repeatsFrom }),
    moments: nearMiss
      ? [{ id: "change", title: "The change takes effect", when: ({ index }) => index === nearMiss.changeAt }]
      : [],
    claim: verdict === proposal.verdict ? proposal.reason : "",
    shows: (played) => {
      if (nearMiss) return played.violations().length === 0;
      const goal = played.model.progress?.goals.find(({ id }) => id === property);
      return goal
        ? !goal.holds(played.last)
        : played.verdicts().some((one) => one.property === property && one.decidedAt !== undefined);
    },
  };
}

/** Attaches a stored result, and the scenario that plays it. */
export function withResult(proposal: LabProposal, result: ProposalResult | undefined): LabProposal {
  const scenario = result && proposalScenario(proposal, result);
  return { ...proposal, ...(result && { result }), ...(scenario && { scenario }) };
}
