// Names the runs of a section's simulation.
import type { Study } from "#simulator/lab-kit/charts/study";
import type { Lab } from "#simulator/lab-kit/lab";
import { openingScenario } from "#simulator/lab-kit/settings";
import type { LabTarget } from "#programs/wire/run";

const runsOf = (lab: Lab | Study | undefined): readonly { readonly id: string; readonly title: string }[] =>
  (lab?.kind === "study" ? lab.findings : lab?.scenarios) ?? [];

export const titleOf = (lab: Lab | Study | undefined, { scenario }: LabTarget): string =>
  runsOf(lab).find(({ id }) => id === scenario)?.title ?? lab?.title ?? "";

/** Chooses the opening scenario for a target that names none. */
export function withScenario(lab: Lab | Study | undefined, target: LabTarget): LabTarget {
  const isOpen = target.scenario === undefined && target.steps === undefined && target.moment === undefined;
  const opening = lab && lab.kind !== "study" && isOpen ? openingScenario(lab) : undefined;
  return opening ? { ...target, scenario: opening.id } : target;
}
