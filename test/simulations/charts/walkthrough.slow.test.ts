// Every chart in the palette has a lesson, which leads from its entry to a conclusion by the text's own buttons.
import { describe, expect, it } from "vitest";
import titles from "../../../package.nls.json";
import { allSessions } from "#programs/host/library/catalogue";
import { isFigure } from "#programs/host/library/session-picks";
import { allFindings } from "#simulator/lab-kit/charts/study-parts";
import { validateParameter } from "#simulator/lab-kit/settings";
import { describeLab } from "#simulations/describe-lab";
import { studies } from "#simulations/index";
import { plainText } from "#simulator/views/draw/rich-text";
import { beginPlayback, updatePlayback } from "#programs/webview/chart/study-playback";
import {
  fromSavedStudy,
  hasSteps,
  openStudy,
  openStudyPage,
  type StudyState,
  toSavedStudy,
} from "#programs/webview/chart/study-state";
import { conclusionOf, hasWalkthrough, newsIn, walkthroughStop } from "#programs/webview/chart/walkthrough";
import { savedLabSchema } from "#programs/wire/run";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";
import { testedStudies } from "../selection";

const isInPalette = ({ id }: { readonly id: string }): boolean => `command.runSimulation.${id}` in titles;
const entries = allSessions(shippedCatalogue()).flatMap(({ session }) => session.entries);

/** Presses the button. Only a picture with moves has to be computed, since its data suggests the next one. */
function press(state: StudyState): StudyState | undefined {
  const { finding, settings, seed, input = { text: "" } } = state;
  const picture = hasSteps(state) ? finding.picture : undefined;
  const data = picture?.compute(settings, seed, input);
  return walkthroughStop(state, picture?.next?.(data), false)?.take(
    picture ? plainText(picture.headline(data)) : finding.claim,
  );
}

function walk(start: StudyState): readonly StudyState[] {
  const states = [start];
  for (let state = press(start); state && states.length < 30; state = press(state)) states.push(state);
  return states;
}

it.each(testedStudies.filter(isInPalette))("$id has a lesson, to which each press adds", (study) => {
  const { scenario } = entries.find(({ run }) => run.lab === study.id)!.run;
  const start = openStudyPage(study, { scenario });
  // `lessons.slow.test.ts` plays a written lesson.
  if (study.acts) return expect([start.finding.id, hasWalkthrough(start)]).toEqual([study.acts.lesson, false]);
  const states = walk(start);
  const end = states.at(-1)!;
  expect(states.length).toBeGreaterThan(3);
  expect(end.article!.at(-1)!.kind).toBe("end");
  for (const [nth, { article = [], settings, study: own }] of states.entries()) {
    expect(article).toEqual(end.article!.slice(0, nth));
    expect(own.parameters.flatMap((one) => validateParameter(one, settings[one.id]!))).toEqual([]);
  }
  for (const { text, after } of end.article!) expect(`${text} ${after}`).toMatch(/^(?!.*undefined)\S/);
  // A finding's title may be a verdict, and `press` does not wait for the picture to settle.
  const headings = end.article!.flatMap(({ title, label }) => [title, label.replace("Next: ", "")]);
  const verdicts = allFindings(study).flatMap(({ title }) =>
    title.endsWith("?") || title === study.title ? [] : title,
  );
  expect(headings.filter((heading) => verdicts.includes(heading))).toEqual([]);
  const visited = new Set(states.map(({ finding }) => finding));
  expect(conclusionOf(end)).toEqual([...visited].map(({ claim }) => claim));
});

describe("a derived lesson", () => {
  const study = studies.find(({ id }) => id === "truetime")!;
  const states = walk(openStudy(study, {}));

  it("tries a setting at another value, and no setting twice", () => {
    const tried = states.at(-1)!.article!.flatMap(({ setting }) => setting ?? []);
    expect(states[1]!.settings[tried[0]!]).not.toBe(states[0]!.settings[tried[0]!]);
    expect(tried).toEqual([...new Set(tried)]);
  });

  it("says so before it takes the reader's change back", () => {
    const [tried, left, next] = states.at(-1)!.article!;
    const { title } = study.parameters.find(({ id }) => id === tried!.setting)!;
    expect(left!.after).toContain(`resets “${title}” to`);
    expect(next!.after).not.toContain("resets");
  });

  it("goes on after a reload, and starts over at its first finding", () => {
    const restored = fromSavedStudy(study, savedLabSchema.parse(JSON.parse(JSON.stringify(toSavedStudy(states[3]!)))));
    expect(walk(restored).at(-1)!.article).toEqual(states.at(-1)!.article);
    expect(updatePlayback(beginPlayback(restored), { kind: "start over" }).present).toEqual(states[0]);
  });

  it("does not repeat a headline", () => {
    const { claim } = allFindings(study)[0]!;
    expect([claim, `${claim} More.`, "Other."].map((headline) => newsIn(states[1]!, headline))).toEqual([
      "The conclusion stands.",
      "More.",
      undefined,
    ]);
  });
});

it("Play at the end of a later finding replays that finding", () => {
  const placement = studies.find(({ id }) => id === "placement")!;
  const other = allFindings(placement).find(({ id }) => id !== "cooling")!;
  const states = walk(openStudy(placement, { scenario: other.id }));
  const start = states.findIndex(({ finding }) => finding.id === "cooling");
  const end = states.findLastIndex(
    ({ finding, article }) => finding.id === "cooling" && article!.at(-1)!.kind === "move",
  );
  const playback = { ...beginPlayback(states[end]!), past: states.slice(0, end) };
  expect([start > 0, end > start]).toEqual([true, true]);
  expect(updatePlayback(playback, { kind: "play", next: undefined }).present).toBe(states[start]);
});

it("a single picture is a figure, which the palette does not list", () => {
  const figures = studies.map(describeLab).filter(isFigure);
  expect([figures.map(({ id }) => id), figures.filter(isInPalette)]).toEqual([["consumer-offsets", "two-worlds"], []]);
});
