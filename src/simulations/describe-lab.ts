// Reduces a simulation to the names and titles that lists and links need.
import type { Lab } from "#simulator/lab-kit/lab";
import type { Study } from "#simulator/lab-kit/charts/study";
import { allFindings } from "#simulator/lab-kit/charts/study-parts";
import { allChallenges } from "#simulator/lab-kit/play/challenges";
import type { StatedRule } from "#simulator/lab-kit/rule-sentences";
import { setupFor } from "#simulator/lab-kit/settings";
import { rulesOffLine } from "#simulator/lab-kit/story/setup-changes";

interface Named {
  readonly id: string;
  readonly title: string;
}

export interface ScenarioDescription extends Named {
  /** A scenario's `watch` text, or a finding's claim. */
  readonly watch: string;
  readonly moments: readonly Named[];
  /** Set on a finding that belongs to one of the study's parts, and is described there too. */
  readonly isBorrowed?: true;
  readonly hasQuestion?: true;
  readonly hasGoal?: true;
  /** Such as "Rule off: Commit wait". */
  readonly rulesOff?: string;
}

export interface LabDescription extends Named {
  /** A "lab" steps through a protocol, and a "study" computes charts. */
  readonly kind: "lab" | "study";
  readonly session: string;
  /** See `Study.partOf`. */
  readonly partOf?: string;
  /** The link targets: scenarios, or the findings of a study. */
  readonly scenarios: readonly ScenarioDescription[];
  /** The ids of its rules, proposals and challenges. Only built-in simulations list them. */
  readonly ruleIds?: readonly string[];
  readonly proposalIds?: readonly string[];
  readonly challengeIds?: readonly string[];
  /** Only for a user's simulation. The built-in ones' are listed apart, because few bundles need them. */
  readonly statedRules?: readonly StatedRule[];
  /** Set if the file computes further scenarios, which are not listed here (`lab-kit/compiler/describe.ts`). */
  readonly partial?: true;
  /** Set on a model's draft while its code is the one that was checked. */
  readonly isUneditedDraft?: true;
}

const idAndTitle = ({ id, title }: Named): Named => ({ id, title });

export function describeLab(lab: Lab | Study): LabDescription {
  const { id, title, session } = lab;
  if (lab.kind === "study") {
    const scenarios = allFindings(lab).map((finding) => ({
      ...idAndTitle(finding),
      watch: finding.claim,
      moments: [],
      ...(!lab.findings.includes(finding) && { isBorrowed: true as const }),
    }));
    return { kind: "study", id, title, session, scenarios, ruleIds: [], ...(lab.partOf && { partOf: lab.partOf }) };
  }
  const scenarios = lab.scenarios.map((each) => {
    const rulesOff = rulesOffLine({ lab, setup: setupFor(lab, each) });
    return {
      ...idAndTitle(each),
      watch: each.watch,
      moments: each.moments.map(idAndTitle),
      ...(each.predictions?.[0] && { hasQuestion: true as const }),
      ...(each.goal && { hasGoal: true as const }),
      ...(rulesOff !== undefined && { rulesOff }),
    };
  });
  const ruleIds = lab.rules.map((rule) => rule.id);
  const proposalIds = lab.proposals.map((proposal) => proposal.id);
  const challengeIds = allChallenges(lab).map((challenge) => challenge.id);
  return { kind: "lab", id, title, session, scenarios, ruleIds, proposalIds, challengeIds };
}
