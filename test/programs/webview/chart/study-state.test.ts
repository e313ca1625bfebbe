import { expect, it } from "vitest";
import { readChart } from "#simulator/lab-kit/charts/finding-chart";
import { sampleCurves } from "#simulator/lab-kit/charts/study-curves";
import durabilityStudy from "#simulations/charts/durability/lab";
import { studies } from "#simulations/index";
import type { ExhibitOf } from "#simulator/views/exhibits/exhibit";
import {
  fromSavedStudy,
  openStudy,
  shareTargetOf,
  toSavedStudy,
  studyQuestionFor,
  shareTitle,
} from "#programs/webview/chart/study-state";
import type { LabTarget } from "#programs/wire/run";

it("suggests a file name that every platform accepts for every finding", () => {
  for (const study of studies)
    for (const { id } of study.findings)
      expect(shareTitle(openStudy(study, { scenario: id }), "file")).toMatch(/^[\w-]+$/);
});

function chart(target: Omit<LabTarget, "lab">): ExhibitOf<"curves"> {
  const state = openStudy(durabilityStudy, target);
  const { answer } = [...sampleCurves(durabilityStudy, studyQuestionFor(state)!)].at(-1)!;
  return readChart(state.study, state.finding, answer).exhibit as ExhibitOf<"curves">;
}

it("derives a chart's names and assumption from the current settings", () => {
  const words = ({ assumption, lines }: ExhibitOf<"curves">) => [assumption, ...lines.map(({ title }) => title)];
  expect(words(chart({ scenario: "cheaper", parameters: { data: 4, shared: 5 } }))).toEqual([
    "in 10 years, 5 % of failures correlated",
    "Three copies, 3× space",
    "Erasure coding, 2× space",
  ]);
});

it("omits a finding's additions from any other chart", () => {
  expect(chart({ scenario: "cheaper", tab: "loss over years" }).assumption).toBeUndefined();
});

it("opens a part's finding in its host with the part's settings, and saves and shares it under the host", () => {
  const [tokens, languages] = ["tokens", "languages"].map((wanted) => studies.find(({ id }) => id === wanted)!);
  const state = openStudy(tokens!, { scenario: "room" });
  expect(state.study).toBe(languages);
  expect(state.settings).toEqual(openStudy(languages!, { scenario: "room" }).settings);
  expect(shareTargetOf(state)).toEqual({ lab: "tokens", scenario: "room" });
  expect(toSavedStudy(state).setup.lab).toBe("tokens");
  expect(fromSavedStudy(tokens!, toSavedStudy(state))).toEqual(state);
});
