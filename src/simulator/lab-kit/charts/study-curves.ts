// Computes a measure of a numerical simulation (a *study*) over one parameter, optionally with a line for each value of
// another, and charts the results so far. A *finding* is one of the study's predefined results.
import type { ParameterValue } from "#simulator/kernel/model";
import type { Exhibit } from "#simulator/views/exhibits/exhibit";
import type { Parameter } from "../lab";
import { type MeasuredCurves, needsLogAxis, measureChart, formatParameterValue } from "./measure-chart";
import type { Study, StudyFinding, StudySettings } from "./study";
import { sampleStudy, resolveStudySettings, requireStudyMeasure, requireStudyParameter } from "./evaluate-study";
import { meanWithInterval } from "../sweeps/estimate";
import { narrowRange, validateParameter } from "../settings";

interface Values {
  readonly parameter: string;
  readonly values: readonly ParameterValue[];
}

export interface CurveRequest {
  readonly study: string;
  readonly measure: string;
  readonly settings: StudySettings;
  readonly over: Values;
  /** One line for each of these values. */
  readonly by?: Values;
  /** The number of seeds for a sampled measure. An exact one is computed once. */
  readonly seeds: number;
}

/** `numbers[line][value]` holds the samples so far, omitting runs in which the measure had no value. */
export interface CurveSamples {
  readonly question: CurveRequest;
  readonly numbers: readonly (readonly (readonly number[])[])[];
}

interface StudyProgress {
  readonly done: number;
  readonly all: number;
  readonly answer: CurveSamples;
}

/**
 * Samples every point once per seed, so that a rough curve appears early and then sharpens. Throws if the request is
 * invalid.
 */
export function* sampleCurves(study: Study, request: CurveRequest): Generator<StudyProgress, CurveSamples, void> {
  const measure = validatedMeasure(study, request);
  const lines = request.by?.values ?? [undefined];
  const numbers: number[][][] = lines.map(() => request.over.values.map(() => []));
  const answer = { question: request, numbers };
  const seeds = measure.exact ? 1 : request.seeds;
  const all = seeds * lines.length * request.over.values.length;
  let done = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    for (const [line, lineSamples] of numbers.entries())
      for (const [pointIndex, found] of lineSamples.entries()) {
        const number = sampleStudy(study, request.measure, settingsAtPoint(request, line, pointIndex), seed);
        if (!Number.isNaN(number)) found.push(number);
        yield { done: ++done, all, answer };
      }
  }
  return answer;
}

/** Returns the settings of one point. */
function settingsAtPoint({ settings, over, by }: CurveRequest, line: number, pointIndex: number): StudySettings {
  const value = over.values[pointIndex];
  const choice = by?.values[line];
  return {
    ...settings,
    ...(value !== undefined && { [over.parameter]: value }),
    ...(by && choice !== undefined && { [by.parameter]: choice }),
  };
}

function validatedMeasure(study: Study, request: CurveRequest): Study["measures"][number] {
  const { over, by, settings } = request;
  const measure = requireStudyMeasure(study, request.measure);
  for (const id of [...Object.keys(settings), over.parameter, ...(by ? [by.parameter] : [])])
    requireStudyParameter(study, id);
  if (over.values.length === 0) throw new Error(`“${over.parameter}” has no values to go through.`);
  const problems = study.parameters.flatMap((parameter) => {
    const values =
      parameter.id === over.parameter
        ? over.values
        : parameter.id === by?.parameter
          ? by.values
          : [settings[parameter.id]];
    return values.flatMap((value) => validateParameter(parameter, value));
  });
  if (problems.length > 0) throw new Error([...new Set(problems)].join(" "));
  return measure;
}

/** The maximum number of points on a curve. A panel cannot show more. */
const maxCurvePoints = 16;

/** Returns values across the parameter's range, spaced logarithmically if it is wide, and including `current`. */
export function axisValues(
  parameter: Parameter,
  current: ParameterValue | undefined,
  maxPoints = maxCurvePoints,
): readonly ParameterValue[] {
  switch (parameter.kind) {
    case "choice":
      return parameter.options.map(({ value }) => value);
    case "switch":
      return [false, true];
    case "integer":
    case "number": {
      const { min, max } = parameter;
      const step = parameter.kind === "integer" ? 1 : parameter.step;
      const share = (at: number): number =>
        needsLogAxis(parameter) ? min * (max / min) ** at : min + (max - min) * at;
      const positions = Array.from({ length: maxPoints }, (_, at) =>
        roundToStep(share(at / (maxPoints - 1)), step, needsLogAxis(parameter)),
      );
      const all = [...new Set([min, ...positions, max])].filter((value) => value >= min && value <= max);
      return (typeof current === "number" ? substituteNearest(all, current) : all).toSorted((a, b) => a - b);
    }
  }
}

/** Adds the setting's current value to the x values, so that its result can be shown. */
const withCurrentValue = (
  values: readonly ParameterValue[],
  current: ParameterValue | undefined,
): readonly ParameterValue[] =>
  typeof current !== "number" || values.includes(current)
    ? values
    : [...values, current].toSorted((a, b) => Number(a) - Number(b));

/** Substitutes `current` for its nearest interior neighbour, so that no two points overlap. */
function substituteNearest(positions: readonly number[], current: number): readonly number[] {
  if (positions.includes(current)) return positions;
  const inner = positions.slice(1, -1).toSorted((a, b) => Math.abs(a - current) - Math.abs(b - current));
  return [...positions.filter((position) => position !== inner[0]), current];
}

function roundToStep(value: number, step: number, short: boolean): number {
  const nearest = Math.round((short ? Number(value.toPrecision(2)) : value) / step) * step;
  return Number(nearest.toPrecision(12));
}

/**
 * Builds the request for a finding's chart under the user's settings. The finding's own x values are ignored if they
 * are out of range.
 */
export function curveRequestFor(
  study: Study,
  over: NonNullable<StudyFinding["over"]>,
  settings: StudySettings,
  seeds: number,
): CurveRequest {
  const resolvedSettings = resolveStudySettings(study, settings);
  const parameter = narrowRange(requireStudyParameter(study, over.parameter), resolvedSettings);
  const current = resolvedSettings[over.parameter];
  const positions = over.values?.every((value) => validateParameter(parameter, value).length === 0)
    ? over.values
    : undefined;
  const by = over.by === undefined ? undefined : requireStudyParameter(study, over.by);
  return {
    study: study.id,
    measure: over.measure,
    settings: resolvedSettings,
    seeds,
    over: {
      parameter: parameter.id,
      values: positions ? withCurrentValue(positions, current) : axisValues(parameter, current),
    },
    ...(by && { by: { parameter: by.id, values: over.among ?? axisValues(by, resolvedSettings[by.id]) } }),
  };
}

/**
 * Builds the request for a finding's chart. It stays the same while the user moves the x-axis setting between the
 * plotted values, so that doing so recomputes nothing.
 */
export function findingRequest(
  study: Study,
  { at, over }: Pick<StudyFinding, "at"> & { readonly over: NonNullable<StudyFinding["over"]> },
  settings: StudySettings,
  seeds: number,
): CurveRequest {
  const opening = resolveStudySettings(study, at)[over.parameter];
  const request = curveRequestFor(study, over, { ...settings, [over.parameter]: opening ?? "" }, seeds);
  const current = resolveStudySettings(study, settings)[over.parameter];
  return { ...request, over: { ...request.over, values: withCurrentValue(request.over.values, current) } };
}

/** Charts the results so far, without highlighting any line or value. */
export const curveChart = (study: Study, samples: CurveSamples): Exhibit =>
  measureChart(measuredCurves(study, samples));

/** Reduces the samples so far to a mean and an interval for each point. */
export function measuredCurves(study: Study, samples: CurveSamples): MeasuredCurves {
  const { question, numbers } = samples;
  const measure = validatedMeasure(study, question);
  const by = question.by && requireStudyParameter(study, question.by.parameter);
  return {
    measure,
    over: requireStudyParameter(study, question.over.parameter),
    current: question.settings[question.over.parameter],
    lines: numbers.map((lineSamples, line) => ({
      title: by ? formatParameterValue(by, question.by?.values[line]) : "",
      points: lineSamples.map((found, pointIndex) => {
        const { mean, band } = meanWithInterval(found, measure.yes);
        return {
          value: question.over.values[pointIndex] ?? "",
          mean,
          paper: measure.paper?.value?.(settingsAtPoint(question, line, pointIndex)),
          // With only two samples, the interval is many times their spread and would dominate the chart.
          band: measure.exact || found.length < 3 ? undefined : band,
        };
      }),
    })),
  };
}
