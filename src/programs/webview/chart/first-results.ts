// Computes the first result of a chart before it is shown, so that it does not open as an empty panel.
import { getOrInsert } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Study } from "#simulator/lab-kit/charts/study";
import type { StudyResult, StudyTask, TaskProgress } from "#simulator/lab-kit/charts/study-task";
import { runInWorker } from "../player/code/run-in-worker";
import { openingTaskOf, type StudyState } from "./study-state";

/** By study and task. A result may be a first estimate, which the chart's own computation goes on to refine. */
const results = new Map<string, StudyResult>();

const keyOf = (study: Study, task: StudyTask): string => `${study.id} ${canonicalJson(task)}`;

export const firstResultOf = (study: Study, task: StudyTask): StudyResult | undefined =>
  study.text === undefined ? results.get(keyOf(study, task)) : undefined;

/** Settles when a task's first result is known, or the task has failed. */
const computations = new Map<string, Promise<void>>();

/** Starts each task once. A failure is left for the chart to report. */
export function computeAhead(state: StudyState): Promise<void> {
  const { study } = state;
  const task = openingTaskOf(state);
  const key = keyOf(study, task);
  const compute = (finish: () => void): void => {
    const cancel = runInWorker<StudyTask, TaskProgress, StudyResult>({
      lab: study.id,
      question: task,
      hear: (message) => {
        if (message.kind === "done") results.set(key, message.result);
        if (message.kind === "progress") {
          if (!message.progress.isWhole) return;
          results.set(key, message.progress.draft);
          cancel();
        }
        finish();
      },
    });
  };
  return getOrInsert(computations, key, () => new Promise(compute));
}
