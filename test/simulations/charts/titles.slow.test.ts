// Tries every value of the controls on the card of each finding of Summer 2021. Nothing is simulated: the headlines are
// given samples that are only noise, in which they must find no effect.
import { describe, expect, it } from "vitest";
import { readChart } from "#simulator/lab-kit/charts/finding-chart";
import type { Study } from "#simulator/lab-kit/charts/study";
import { plainText } from "#simulator/views/draw/rich-text";
import { openStudy, studyQuestionFor, type StudyState } from "#programs/webview/chart/study-state";
import { testedStudies } from "../selection";
import { changesOf } from "./control-changes";
import { isOfSummer2021 } from "./summer-2021";

/** Returns the chart of samples whose means differ, by `trend` for each point, but far less than their intervals. */
function chartOfNoise(state: StudyState, trend: number, isProvisional = false) {
  const question = studyQuestionFor(state)!;
  const numbers = (question.by?.values ?? [""]).map((_, line) =>
    question.over.values.map((__, at) => [0.01, 0.1, 0.9].map((noise) => noise * trend ** (at - 2 * line))),
  );
  return readChart(state.study, state.finding, { question, numbers }, state.settings, isProvisional);
}

const isSampled = ({ measures }: Study, id: string | undefined): boolean =>
  measures.some((measure) => measure.id === id && !measure.exact);

const averaged = testedStudies.filter(
  (study) => isOfSummer2021(study) && study.findings.some(({ over }) => isSampled(study, over?.measure)),
);

describe.each(averaged)("the findings of $id", (study) => {
  const openings = study.findings.map(({ id }) => openStudy(study, { scenario: id }));

  const sampled = openings.filter(({ view }) => isSampled(study, view?.measure));

  it("give only numbers while they are being averaged, however clear or unclear the trend", () => {
    const captions = sampled.flatMap((state) =>
      [1, 30, 1 / 30].map((trend) => plainText(chartOfNoise(state, trend, true).headline)),
    );
    expect(captions.filter((text) => !/^Still averaging\. So far: (?:from .*\)|[^(]*)\.$/.test(text))).toEqual([]);
  });

  it("compare no two values whose intervals overlap without saying so", () => {
    const overclaims = [...sampled, ...sampled.flatMap(changesOf)].flatMap((state) =>
      [1.1, 0.9].flatMap((trend) => {
        const { headline } = chartOfNoise(state, trend);
        const cited = headline.flatMap(({ cites }) => (cites && cites.kind !== "paper" ? cites.points : []));
        const compares = new Set(cited.map(({ x, series }) => `${x} ${series}`)).size > 1;
        const text = plainText(headline);
        return compares && !text.includes("no measurable difference") ? [`${state.finding.id}: ${text}`] : [];
      }),
    );
    expect([...new Set(overclaims)]).toEqual([]);
  });
});
