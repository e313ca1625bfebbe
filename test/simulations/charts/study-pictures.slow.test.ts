// Checks the custom diagram of every chart finding, so that a new one is covered automatically. Also checks charts that
// are nested in another.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import type { ParameterValue } from "#simulator/kernel/model";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import type { Parameter } from "#simulator/lab-kit/lab";
import type { StudySettings } from "#simulator/lab-kit/charts/study";
import { openingSeed, pictureDrawing } from "#simulator/lab-kit/charts/study-drawing";
import { allFindings, groupFindings, withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { computePicture, framesOf } from "#simulator/lab-kit/charts/study-picture";
import { describeLab } from "#simulations/describe-lab";
import { studies } from "#simulations/index";
import type { Drawing } from "#simulator/views/chart/drawing";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { arrangeControls } from "#simulator/lab-kit/charts/arrange-controls";
import { openStudy } from "#programs/webview/chart/study-state";
import { oneIn } from "#test/support/sample";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { sampleOf, testedStudies } from "../selection";

/** The corners of the range that `fitChart` returns, the size of a usual panel, and a poster's. */
const sizes = [
  { width: 328, height: 480 },
  { width: 480, height: 540 },
  { width: 600, height: 560 },
  { width: 640, height: 800 },
  { width: 860, height: 540 },
  { width: 1200, height: 540 },
] as const;

function extremesOf(parameter: Parameter): readonly ParameterValue[] {
  if (parameter.kind === "choice") return parameter.options.map(({ value }) => value);
  return parameter.kind === "switch" ? [false, true] : [parameter.min, parameter.max];
}

/** Given a `turn`, checks only a sample of the sizes. */
const problemsOf = ({ draw, headline, description }: Drawing, turn?: number): readonly string[] => [
  ...(turn === undefined ? sizes : oneIn(3, sizes, turn)).flatMap((size) =>
    findTextProblems(draw({ ...size, progress: 1 }), size).map((problem) => `${size.width}×${size.height}: ${problem}`),
  ),
  ...[plainText(headline), description].filter((words) => /^$|NaN|undefined|Infinity/.test(words)),
];

const pictured = testedStudies.flatMap((study) =>
  study.findings.flatMap((finding) => (finding.picture ? [{ study, finding, picture: finding.picture }] : [])),
);

describe.each(pictured)("the picture of $study.id/$finding.id", ({ study, finding, picture }) => {
  const settingsWith = (more: StudySettings): StudySettings => resolveStudySettings(study, { ...finding.at, ...more });

  it("is legible at every size, has a table and at most two controls, and can be drawn throughout its motion", () => {
    // The data crosses from a worker to the page.
    const data = structuredClone(runToEnd(computePicture(picture, settingsWith({}))));
    const drawing = pictureDrawing(picture, data);
    expect(problemsOf(drawing)).toEqual([]);
    expect(drawing.table.rows.length).toBeGreaterThan(0);
    for (const progress of [0, 0.3, 0.7])
      expect(
        JSON.stringify(drawing.draw({ ...sizes[0], progress }), (_, value: unknown) =>
          Number.isNaN(value) ? "NaN" : value,
        ),
      ).not.toContain("NaN");
    const own = placeMarks(drawing.draw({ ...sizes[2], progress: 1 })).filter(
      (mark) => mark.kind === "slider" && mark.parameter,
    );
    const fields = picture.field ? 1 : 0;
    const { below } = arrangeControls(openStudy(study, { scenario: finding.id }), fields);
    expect(own.length + fields + below.length).toBeLessThanOrEqual(2);
  });

  if (picture.next)
    it("is legible after every move", () => {
      const frames = framesOf(picture, settingsWith({}));
      expect(frames.flatMap((data, turn) => problemsOf(pictureDrawing(picture, data), turn))).toEqual([]);
    });

  // Findings that share a picture, or variants of one, share its settings too.
  const isVariant = (other: typeof picture): boolean =>
    other.headline === picture.headline && other.describe === picture.describe;
  if (!picture.ignoresSettings && pictured.find((each) => isVariant(each.picture))?.finding === finding)
    it("is legible with each setting at its extremes", () => {
      const problems = sampleOf(
        study.id,
        3,
        [...study.parameters.entries()],
        study.findings.indexOf(finding) + 1,
      ).flatMap(([turn, parameter]) =>
        oneIn(2, extremesOf(parameter), turn + study.findings.indexOf(finding)).flatMap((value) => {
          const data = framesOf(picture, settingsWith({ [parameter.id]: value }), openingSeed(finding)).at(-1);
          return problemsOf(pictureDrawing(picture, data), turn).map(
            (problem) => `${parameter.id}=${value}, ${problem}`,
          );
        }),
      );
      expect(problems).toEqual([]);
    });
});

it.each(withoutParts(studies))(
  "$id features at most five findings, starting with the one that it opens on",
  (study) => {
    const { featured, others } = groupFindings(study);
    expect(featured.map(({ id }) => id)).toEqual(study.featured ?? allFindings(study).map(({ id }) => id));
    expect(featured.length).toBeLessThanOrEqual(5);
    expect(featured[0]!.id).toBe(study.findings[0]!.id);
    expect(featured.length + others.length + Object.keys(study.acts ?? {}).length).toBe(allFindings(study).length);
  },
);

describe("merged charts", () => {
  it("leave 30 charts in the catalogue", () => {
    const parts = Object.fromEntries(
      studies.flatMap(({ id, parts }) => (parts ? [[id, parts.map((part) => part.id).toSorted()]] : [])),
    );
    expect(parts).toEqual({
      parrots: ["mixtures", "parrots-evidence", "training-data"],
      tokens: ["languages"],
      "cell-years": ["cell-failures", "rebuild-order"],
      placement: ["warm-storage"],
      existential: ["trace-checking"],
      bandits: ["learning"],
      "commit-wait": ["timestamps"],
      "happened-before": ["central-scheduler", "clock-bounds", "state-machine"],
    });
    expect(withoutParts(studies)).toHaveLength(30);
  });

  it.each(studies.filter(({ parts }) => parts))(
    "are link targets of $id, after its own findings and under distinct ids",
    (host) => {
      const ids = describeLab(host).scenarios.map(({ id }) => id);
      expect(ids).toEqual([host, ...host.parts!].flatMap(({ findings }) => findings.map(({ id }) => id)));
      expect(new Set(ids).size).toBe(allFindings(host).length);
    },
  );

  it("stay in a list that lacks their host", () => {
    const list = studies.filter(({ id }) => id === "languages" || id === "parrots");
    expect(withoutParts(list)).toEqual(list);
  });
});
