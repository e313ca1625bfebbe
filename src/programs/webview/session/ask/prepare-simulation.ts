// The bundle that drafts a simulation: the recipe, with its long request, and the check of each draft.
import { nextDraftingStep, noDrafting } from "#reading/ask/simulation-recipe";
import type { SimulationSubject } from "#reading/ask/simulation-draft";
import { type SimulationChange, type SimulationProgress, simulationTask } from "#reading/ask/simulation-task";
import type { Prepared } from "#reading/ask/task";
import type { DraftedLabJob, DraftedLabReport } from "#reading/model/drafted-lab-report";
import type { LocatedRemark } from "#reading/remarks/locate-remarks";

export { checkDraftedLab } from "./check-draft";

export interface PaperToSimulate extends Omit<SimulationSubject, "lab"> {
  readonly consentKey: string;
  readonly remarks: readonly LocatedRemark[];
}

/** Checks the last reply, if there is one, and returns the next request or the result. */
export async function prepareSimulation(
  paper: PaperToSimulate,
  progress: SimulationProgress,
  check: (job: DraftedLabJob) => Promise<DraftedLabReport>,
): Promise<Prepared<SimulationProgress, SimulationChange>> {
  // The simulation gets its id when it is stored.
  const subject = { ...paper, lab: "sim" };
  let drafting = (progress.consentKey === paper.consentKey && progress.drafting) || noDrafting;
  let step = nextDraftingStep(subject, drafting);
  while (step.kind === "check") {
    drafting = step.read(await check(step.job));
    step = nextDraftingStep(subject, drafting);
  }
  return simulationTask({ ...paper, isPassage: paper.passage !== undefined }, step, { ...progress, drafting });
}
