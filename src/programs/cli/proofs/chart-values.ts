// Evaluates what a text says about a chart's numbers, such as "cost at rule=learner / cost at rule=fixed".
import { getOrInsert } from "#base/maps";
import { sum } from "#base/numbers";
import { requireStudyMeasure, requireStudyParameter, sampleStudy } from "#simulator/lab-kit/charts/evaluate-study";
import { asDeclared, validateParameter } from "#simulator/lab-kit/settings";
import { parseSetting } from "../arguments";
import type { OpenFinding } from "#programs/proofs/panels";

const means = new Map<string, number>();

/** Evaluates "MEASURE" or "MEASURE at SETTING=VALUE, …". A sampled measure is averaged over the seeds. */
function valueOfTerm({ study, settings }: OpenFinding, term: string, seeds: number): number {
  const [name = "", changes] = term.trim().split(/ at (.*)/);
  const measure = requireStudyMeasure(study, name);
  const changed = (changes?.split(",") ?? []).map((change) => {
    if (!change.includes("=")) throw new Error(`Write “${change.trim()}” as SETTING=VALUE.`);
    const [id, parsed] = parseSetting(change.trim());
    const parameter = requireStudyParameter(study, id);
    const value = asDeclared(parameter, parsed);
    const [problem] = validateParameter(parameter, value);
    if (problem !== undefined) throw new Error(problem);
    return [id, value] as const;
  });
  const at = { ...settings, ...Object.fromEntries(changed) };
  const count = measure.exact ? 1 : seeds;
  return getOrInsert(means, JSON.stringify([study.id, name, at, count]), () => {
    const samples = Array.from({ length: count }, (_, seed) => sampleStudy(study, name, at, seed + 1));
    const found = samples.filter((sample) => !Number.isNaN(sample));
    return sum(found) / found.length;
  });
}

/** Evaluates one term, or two with " / " or " - " between them. Throws if it names something that the chart lacks. */
export function valueOf(chart: OpenFinding, quantity: string, seeds: number): number {
  const [first = "", operator, second = "", ...rest] = quantity.split(/ ([/-]) /);
  if (rest.length > 0) throw new Error(`“${quantity}” compares more than two values.`);
  const value = valueOfTerm(chart, first, seeds);
  if (operator === undefined) return value;
  const other = valueOfTerm(chart, second, seeds);
  return operator === "/" ? value / other : value - other;
}
