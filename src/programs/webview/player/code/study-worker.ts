// The entry point of a chart's worker. The build adds it to each chart's bundle.
import type { Study } from "#simulator/lab-kit/charts/study";
import { runStudyTask, type StudyTask } from "#simulator/lab-kit/charts/study-task";
import { serveWork } from "./worker-messages";

export const serveStudy = (study: Study): void =>
  serveWork(
    (task: StudyTask) => runStudyTask(study, task),
    ({ isWhole }) => isWhole,
  );
