// Taking the controls of a chart continues from the frame that the text had reached.
import { expect, it } from "vitest";
import { studies } from "#simulations/index";
import { handoverTargetOf, openStudy } from "#programs/webview/chart/study-state";
import { labTarget } from "#programs/wire/run";

it("keeps the moves that have been played", () => {
  const study = studies.find(({ id }) => id === "parrots")!;
  const scenario = study.findings.find(({ picture }) => picture?.next)!.id;
  const played = { ...openStudy(study, { scenario }), input: { text: "01" } };
  expect(openStudy(study, labTarget.parse(handoverTargetOf(played))).input).toEqual(played.input);
});
