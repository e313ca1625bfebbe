// The potentially slow jobs of a numerical simulation's page: computing an illustration, a curve or a set of tables.
import { mapProgress } from "#base/generators";
import type { Exhibit } from "#simulator/views/exhibits/exhibit";
import { clampParameters } from "../settings";
import type { Study, StudySettings } from "./study";
import { sampleCurves, type CurveSamples, type CurveRequest } from "./study-curves";
import { computePicture, type PictureInput, playScript } from "./study-picture";

export type StudyTask = (
  | { readonly curve: CurveRequest }
  | { readonly exhibits: StudySettings; readonly seed: number }
  /** `picture` is the id of the finding (`study.ts`) whose illustration is computed. */
  | { readonly picture: string; readonly settings: StudySettings; readonly seed: number; readonly input?: PictureInput }
  /** `script` is the id of the finding whose picture's suggested moves are listed. */
  | { readonly script: string; readonly settings: StudySettings; readonly seed: number }
) & {
  /** The user's own text, for a study that analyses one. */
  readonly text?: string;
};

export type StudyResult =
  | { readonly curve: CurveSamples }
  | { readonly exhibits: readonly Exhibit[] }
  | { readonly picture: unknown }
  | { readonly script: readonly string[] };

export interface TaskProgress {
  /** The work done, from 0 to 1. */
  readonly share: number;
  readonly draft: StudyResult;
  /** Whether the partial result has a value everywhere, so that further work only makes it more precise. */
  readonly isWhole: boolean;
}

export function* runStudyTask(lab: Study, task: StudyTask): Generator<TaskProgress, StudyResult, void> {
  const study = task.text === undefined ? lab : (lab.ofText?.(task.text) ?? lab);
  if ("curve" in task) {
    const { over, by } = task.curve;
    const points = over.values.length * (by?.values.length ?? 1);
    const curve = yield* mapProgress(sampleCurves(study, task.curve), ({ done, all, answer }) => ({
      share: done / all,
      draft: { curve: answer },
      isWhole: done >= points,
    }));
    return { curve };
  }
  if ("exhibits" in task)
    return { exhibits: study.exhibits?.(clampParameters(study.parameters, task.exhibits), task.seed) ?? [] };
  const finding = "script" in task ? task.script : task.picture;
  const picture = study.findings.find(({ id }) => id === finding)?.picture;
  if (!picture) throw new Error(`${study.title} has no picture “${finding}”.`);
  const settings = clampParameters(study.parameters, task.settings);
  if ("script" in task) return { script: Array.from(playScript(picture, settings, task.seed), ({ text }) => text) };
  const work = computePicture(picture, settings, task.seed, task.input);
  return {
    picture: yield* mapProgress(work, ({ data, share }) => ({ share, draft: { picture: data }, isWhole: true })),
  };
}
