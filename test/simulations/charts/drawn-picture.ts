// Builds a chart's custom diagram without a browser, for tests that compare it with the chart's measures.
import { sum } from "#base/numbers";
import { seededChoose } from "#simulator/kernel/choice-source";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import type { StudySettings } from "#simulator/lab-kit/charts/study";
import { framesOf, type PictureInput } from "#simulator/lab-kit/charts/study-picture";
import { studies } from "#simulations/index";
import type { ChartView } from "#simulator/views/chart/chart-view";
import type { Hue } from "#simulator/views/draw/colours";
import { flattenMarks, type Mark, type Marks } from "#simulator/views/draw/marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { cellText } from "#simulator/views/exhibits/exhibit-table";

const ungroup = (marks: Marks): readonly Mark[] =>
  flattenMarks(marks).flatMap((mark) => (mark.kind === "group" ? ungroup(mark.marks) : mark));

interface Options extends Partial<ChartView> {
  readonly input?: PictureInput;
  readonly seed?: number;
}

/** Draws `STUDY/FINDING`, or a study's first finding, with the settings in `at` changed, played to its end. */
export function openPicture<D = unknown>(
  target: string,
  at: object = {},
  { input, seed: chosenSeed, ...view }: Options = {},
) {
  const [id, findingId] = target.split("/");
  const study = studies.find((one) => one.id === id)!;
  const finding = study.findings.find((one) => one.id === findingId) ?? study.findings[0]!;
  const picture = finding.picture!;
  const settings = resolveStudySettings(study, { ...finding.at, ...at });
  const seed = chosenSeed ?? picture.seed ?? 1;
  // A page gets a copy from its worker, in which no object is one of the module's own.
  const data = structuredClone(
    input ? picture.compute(settings, seed, input) : framesOf(picture, settings, seed).at(-1),
  );
  const marks = ungroup(picture.draw(data, { width: 600, height: 560, progress: 1, ...view }));
  return {
    picture,
    data: data as D,
    settings,
    marks,
    headline: plainText(picture.headline(data)),
    texts: marks.flatMap((mark) => (mark.kind === "text" ? plainText(mark.text) : [])),
    rows: picture.table(data).rows.map((row) => row.map(cellText)),
    /** Evaluates a measure for the picture's own seed. */
    measure: (measure: string, more: StudySettings = {}): number =>
      study.measures.find((one) => one.id === measure)!.of({ ...settings, ...more }, seededChoose(seed), seed),
  };
}

/** Counts the squares that are filled with a hue, at any strength. */
export const countSquares = (marks: readonly Mark[], hue: Hue): number =>
  sum(
    marks.map((mark) =>
      mark.kind === "path" && (typeof mark.fill === "object" ? mark.fill.hue : mark.fill) === hue
        ? mark.d.split("z").length - 1
        : 0,
    ),
  );
