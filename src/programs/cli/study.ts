// `study`: computes a chart simulation's measure over the values of one setting, or draws one of its findings
// (presets).
import { runToEnd } from "#base/generators";
import { formatNumber } from "#base/format-number";
import type { ParameterValue } from "#simulator/kernel/model";
import type { PosterOptions } from "#simulator/lab-kit/story/poster-svg";
import { chartSeedCount, type Study, type StudySettings } from "#simulator/lab-kit/charts/study";
import { studyCsv } from "#simulator/lab-kit/charts/study-csv";
import { asDeclared, narrowRange, validateParameter } from "#simulator/lab-kit/settings";
import { resolveStudySettings, requireStudyParameter } from "#simulator/lab-kit/charts/evaluate-study";
import { formatParameterValue } from "#simulator/lab-kit/charts/measure-chart";
import { readChart } from "#simulator/lab-kit/charts/finding-chart";
import {
  sampleCurves,
  axisValues,
  findingRequest,
  type CurveSamples,
  type CurveRequest,
} from "#simulator/lab-kit/charts/study-curves";
import { drawResult, openingTask } from "#simulator/lab-kit/charts/study-drawing";
import { allFindings, studyOfFinding } from "#simulator/lab-kit/charts/study-parts";
import { runStudyTask } from "#simulator/lab-kit/charts/study-task";
import { parseAxisValues } from "#simulator/lab-kit/sweeps/axis";
import { confidenceLabel, meanWithInterval, confidenceIntervalName } from "#simulator/lab-kit/sweeps/estimate";
import { chartFileSize, chartToSvg } from "#simulator/views/chart/chart-file";
import { plainText } from "#simulator/views/draw/rich-text";
import { cellText, type TableData } from "#simulator/views/exhibits/exhibit-table";
import { parseCount, parseSetting, requireStudy, UsageError } from "./arguments";
import type { OptionValues } from "./options";
import { parseSvgRequest } from "./run-svg";
import { writeOutput } from "./shards";
import { StatusLine } from "./status-line";

const defaultSeeds = 100;

export function studyCommand(values: OptionValues, [id = "", finding]: readonly string[]): number {
  const study = studyOfFinding(requireStudy(id), finding);
  const svg = parseSvgRequest(values, chartFileSize);
  if (svg) {
    writeOutput(drawFinding(study, values, finding, svg), svg.file);
    return 0;
  }
  if (values.seed !== undefined) throw new UsageError("--seed applies to a picture, so it needs --svg FILE.");
  const request = studyRequest(values, finding);
  const wantsNumbers = (values.json ?? values.csv ?? values.measure ?? values.over ?? values.by) !== undefined;
  if (finding !== undefined && !wantsNumbers) {
    console.log(formatFinding(study, request));
    return 0;
  }
  const curves = computeCurves(study, parseCurveRequest(study, request));
  if (values.json === true) console.log(JSON.stringify(curves));
  else if (values.csv === true) process.stdout.write(studyCsv(study, curves));
  else console.log(formatCurves(study, curves));
  return 0;
}

/** A finding, and overrides for what it plots. `over` is a setting's id, optionally followed by `=VALUES`. */
interface StudyRequest {
  readonly finding?: string | undefined;
  readonly settings?: Readonly<Record<string, ParameterValue>> | undefined;
  readonly measure?: string | undefined;
  readonly over?: string | undefined;
  readonly by?: string | undefined;
  readonly seeds?: number | undefined;
}

const studyRequest = (
  { set = [], measure, over, by, seeds }: OptionValues,
  finding: string | undefined,
): StudyRequest => ({
  finding,
  settings: Object.fromEntries(set.map(parseSetting)),
  measure,
  over,
  by,
  seeds: parseCount("seeds", seeds),
});

/** Returns the finding and its settings, with the request's own applied. */
function resolveFinding(
  study: Study,
  request: StudyRequest,
): { readonly finding: Study["findings"][number]; readonly settings: StudySettings } {
  const id = request.finding;
  // Default to the first finding that plots a measure. One that only draws a diagram has no numbers to print.
  const finding = study.findings.find((one) => (id === undefined ? one.over || !one.picture : one.id === id));
  if (!finding)
    throw new UsageError(
      `${study.id} has no finding "${id ?? ""}"; it has ${allFindings(study)
        .map((candidate) => candidate.id)
        .join(", ")}.`,
    );
  const settings = resolveStudySettings(study, { ...finding.at, ...request.settings });
  const unknown = Object.keys(request.settings ?? {}).find((name) => !(name in settings));
  // Throws an error that lists the valid settings.
  if (unknown !== undefined) requireStudyParameter(study, unknown);
  return { finding, settings };
}

function requireValidSettings(study: Study, { settings = {} }: StudyRequest): void {
  const problems = Object.entries(settings).flatMap(([name, value]) => {
    const parameter = requireStudyParameter(study, name);
    return validateParameter(parameter, asDeclared(parameter, value));
  });
  if (problems.length > 0) throw new UsageError(problems.join(" "));
}

/** Describes a finding as its page shows it. Its claim is added only at the settings for which it was tested. */
function formatFinding(study: Study, request: StudyRequest): string {
  const { finding, settings } = resolveFinding(study, request);
  requireValidSettings(study, request);
  const isChanged = Object.keys(request.settings ?? {}).length > 0;
  const claim = isChanged ? [] : [`Claim: ${finding.claim}`];
  const { at, over } = finding;
  if (over) {
    const curves = computeCurves(study, findingRequest(study, { at, over }, settings, request.seeds ?? defaultSeeds));
    const { headline } = readChart(study, finding, curves, settings);
    return [formatCurves(study, curves), plainText(headline), ...claim].join("\n");
  }
  const result = runToEnd(runStudyTask(study, openingTask(study, finding, settings, { seeds: chartSeedCount(study) })));
  const { headline, description, table } = drawResult(study, finding, settings, result);
  const shown = finding.picture || !table ? [description] : formatRows(table);
  return [`${study.title}: ${finding.title}`, plainText(headline), ...shown, ...claim].join("\n");
}

const formatRows = ({ columns, rows }: TableData): readonly string[] =>
  [columns, ...rows].map((row) => `  ${row.map(cellText).join(" | ")}`);

/** Draws the finding's main view, or the chart that --measure, --over and --by describe. */
function drawFinding(
  study: Study,
  values: OptionValues,
  id: string | undefined,
  { size, theme }: PosterOptions,
): string {
  if (values.json === true || values.csv === true)
    throw new UsageError(`--svg and --${values.json === true ? "json" : "csv"} cannot be combined.`);
  const isOpening = (values.measure ?? values.over ?? values.by) === undefined;
  const request = studyRequest(values, id ?? (isOpening ? study.findings[0]?.id : undefined));
  const { finding, settings } = resolveFinding(study, request);
  requireValidSettings(study, request);
  const task = isOpening
    ? openingTask(study, finding, settings, {
        seeds: request.seeds ?? chartSeedCount(study),
        seed: parseCount("seed", values.seed),
      })
    : { curve: parseCurveRequest(study, request) };
  const progress = new StatusLine();
  const result = runToEnd(runStudyTask(study, task), ({ share }) => progress.updatePercentage(share, 1));
  progress.end();
  const title = `${study.title}: ${finding.title}`;
  return chartToSvg(drawResult(study, finding, settings, result), { size, theme, title, showsHeadline: true });
}

export function parseCurveRequest(study: Study, request: StudyRequest): CurveRequest {
  const { finding, settings } = resolveFinding(study, request);
  const [over = finding.over?.parameter ?? study.parameters[0]?.id ?? "", valuesText] = request.over?.split("=") ?? [];
  const by = request.by ?? (request.over === undefined ? finding.over?.by : undefined);
  const seriesValues = by === finding.over?.by ? finding.over?.among : undefined;
  const axis = requireStudyParameter(study, over);
  const points: readonly ParameterValue[] =
    valuesText === undefined
      ? axisValues(narrowRange(axis, settings), settings[over])
      : parseAxisValues(valuesText, axis);
  return {
    study: study.id,
    measure: request.measure ?? finding.over?.measure ?? study.measures[0]?.id ?? "",
    settings,
    over: { parameter: over, values: points },
    seeds: request.seeds ?? defaultSeeds,
    ...(by !== undefined && {
      by: { parameter: by, values: seriesValues ?? axisValues(requireStudyParameter(study, by), settings[by]) },
    }),
  };
}

function computeCurves(study: Study, request: CurveRequest): CurveSamples {
  const progress = new StatusLine();
  const curves = runToEnd(sampleCurves(study, request), ({ done, all }) => progress.updatePercentage(done, all));
  progress.end();
  return curves;
}

export function formatCurves(study: Study, { question, numbers }: CurveSamples): string {
  const lines: string[] = [];
  const { over, by, settings, seeds } = question;
  const measure = study.measures.find(({ id }) => id === question.measure);
  const labels = over.values.map((value) => formatParameterValue(requireStudyParameter(study, over.parameter), value));
  const widest = Math.max(...labels.map((label) => label.length));
  const fixed = study.parameters.filter(({ id }) => id !== over.parameter && id !== by?.parameter);
  lines.push(
    `${study.title}: ${measure?.title ?? ""}${measure?.unit ? ` (${measure.unit})` : ""}, over “${requireStudyParameter(study, over.parameter).title}”`,
  );
  lines.push(
    fixed
      .map((parameter) => `${parameter.title}: ${formatParameterValue(parameter, settings[parameter.id])}`)
      .join("; "),
  );
  for (const [line, series] of numbers.entries()) {
    if (by) lines.push(`\n${formatParameterValue(requireStudyParameter(study, by.parameter), by.values[line])}`);
    for (const [point, samples] of series.entries()) {
      const { mean, band } = meanWithInterval(samples, measure?.yes);
      const interval = measure?.exact || !band ? "" : `  [${formatNumber(band[0])}, ${formatNumber(band[1])}]`;
      lines.push(
        `  ${(labels[point] ?? "").padStart(widest)}  ${mean === undefined ? "" : formatNumber(mean)}${interval}`,
      );
    }
  }
  if (!measure?.exact)
    lines.push(
      `Means of ${seeds} seeds, with their ${confidenceLabel} intervals (${confidenceIntervalName(measure?.yes)}).`,
    );
  if (measure?.paper)
    lines.push(
      `The paper: ${measure.paper.figure} (${measure.paper.source}). ${measure.paper.differs ?? ""}`.trimEnd(),
    );
  return lines.join("\n");
}
