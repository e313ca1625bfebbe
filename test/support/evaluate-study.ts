// Reduces a chart's measure to one number, to compare with a paper's figure or an independent calculation.
import { sampleStudy } from "#simulator/lab-kit/charts/evaluate-study";
import { defaultSeedCount, type Study, type StudySettings } from "#simulator/lab-kit/charts/study";

/** Returns an exact measure's value, or a sampled one's mean over seeds 1 to `seeds`. */
export function evaluateStudy(
  study: Study,
  measure: string,
  settings: StudySettings,
  seeds = study.seeds ?? defaultSeedCount,
): number {
  if (study.measures.find(({ id }) => id === measure)?.exact) return sampleStudy(study, measure, settings, 1);
  let sum = 0;
  for (let seed = 1; seed <= seeds; seed++) sum += sampleStudy(study, measure, settings, seed);
  return sum / seeds;
}
