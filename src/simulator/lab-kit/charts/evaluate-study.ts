// Evaluates the measures of a study, which is a simulation that computes numbers from settings (`study.ts`).
import { seededChoose } from "#simulator/kernel/choice-source";
import type { Parameter } from "../lab";
import { asDeclared, clampParameters } from "../settings";
import type { Study, StudySettings } from "./study";

/** Returns the study's default settings with `over` applied. */
export const resolveStudySettings = ({ parameters }: Study, over: Partial<StudySettings>): StudySettings =>
  clampParameters(
    parameters,
    Object.fromEntries(parameters.map((one) => [one.id, asDeclared(one, over[one.id] ?? one.initial)])),
  );

function requireById<T extends { readonly id: string }>(study: Study, noun: string, all: readonly T[], id: string): T {
  const found = all.find((one) => one.id === id);
  if (!found) throw new Error(`${study.title} has no ${noun} “${id}”; it has ${all.map((one) => one.id).join(", ")}.`);
  return found;
}

export const requireStudyMeasure = (study: Study, id: string): Study["measures"][number] =>
  requireById(study, "measure", study.measures, id);

export const requireStudyParameter = (study: Study, id: string): Parameter =>
  requireById(study, "parameter", study.parameters, id);

/** Evaluates a measure for one seed, which exact measures ignore. */
export function sampleStudy(study: Study, measure: string, settings: StudySettings, seed: number): number {
  const found = requireStudyMeasure(study, measure);
  const counted = clampParameters(study.parameters, settings);
  return found.exact ? found.of(counted) : found.of(counted, seededChoose(seed), seed);
}
