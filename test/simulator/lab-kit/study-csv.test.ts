// Scripts read CSV files by column header, so the headers must not change when titles are reworded.
import { expect, it } from "vitest";
import { sampleCurves, type CurveRequest } from "#simulator/lab-kit/charts/study-curves";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { studyCsv } from "#simulator/lab-kit/charts/study-csv";
import { studies } from "#simulations/index";

const headOf = (id: string, asked: Pick<CurveRequest, "measure" | "over" | "by">): string | undefined => {
  const study = studies.find((each) => each.id === id)!;
  const answering = sampleCurves(study, { study: id, settings: resolveStudySettings(study, {}), seeds: 1, ...asked });
  let step = answering.next();
  while (!step.done) step = answering.next();
  return studyCsv(study, step.value).split("\r\n")[0];
};

it("a study's CSV file keeps the column headers of the first release", () => {
  const over = { parameter: "years", values: [1, 2] };
  expect(headOf("durability", { measure: "loss", over })).toBe("After (years),Lost by then (probability)");
  const by = { parameter: "scheme", values: ["coded", "xor"] };
  expect(headOf("durability", { measure: "loss", over, by })).toBe(
    'After (years),"Coded, Lost by then (probability)","Coded with XOR, Lost by then (probability)"',
  );
});
