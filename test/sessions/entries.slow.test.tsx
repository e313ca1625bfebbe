// Opens each built-in simulation at its entry, as a command does, finds the controls that the entry names, and makes
// the first move. For one simulation, add `-t "paxos "`.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { arrangeControls } from "#simulator/lab-kit/charts/arrange-controls";
import { axisValues } from "#simulator/lab-kit/charts/study-curves";
import { drawResult, openingTask, pictureDrawing } from "#simulator/lab-kit/charts/study-drawing";
import { runStudyTask } from "#simulator/lab-kit/charts/study-task";
import { movesOf } from "#simulator/lab-kit/play/turn";
import { withCast } from "#simulator/lab-kit/story/cast";
import { labs, studies } from "#simulations/index";
import { allBlocks, readBlocks } from "#reading/markdown/block-model";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { introductionOf } from "#reading/path/introduction";
import type { ChartView } from "#simulator/views/chart/chart-view";
import type { Drawing } from "#simulator/views/chart/drawing";
import { flattenMarks, type Mark, type Marks } from "#simulator/views/draw/marks";
import {
  changeSetting,
  openStudy,
  openStudyPage,
  type StudyState,
  withMove,
} from "#programs/webview/chart/study-state";
import { openPage } from "#programs/webview/player/state/opening";
import { isTurn } from "#programs/webview/player/state/player-state";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";
import { playerScreen, press } from "#test/programs/webview/player/screen.tsx";

const sessions = shippedSeasons.flatMap(({ season }) => season.sessions);
const entries = sessions.flatMap((session) => session.entries.map((entry) => ({ session, ...entry })));

function entryOf(lab: string) {
  const entry = entries.find(({ run }) => run.lab === lab)!;
  expect(introductionOf(entry.session, { lab })).toEqual({ anchor: entry.anchor, run: entry.run });
  return entry;
}

it("gives every simulation exactly one entry", () => {
  expect(entries.map(({ run }) => run.lab).toSorted()).toEqual([...labs, ...studies].map(({ id }) => id).toSorted());
});

it("writes every entry alike: one paragraph to introduce it, and a bold instruction that ends its section", () => {
  for (const { session, line, run } of entries) {
    const lines = session.body.split("\n");
    const blocks = readBlocks(session.body).filter(({ kind }) => kind !== "comment");
    const at = blocks.findIndex(({ start }) => session.bodyLine + start === line);
    expect(
      allBlocks(blocks.slice(at, at + 1)).map(({ start }) => lines[start]),
      run.lab,
    ).toEqual([
      expect.stringMatching(/^::: entry \S+ Try it: \p{Ll}/u),
      expect.not.stringMatching(/\*\*|\(control:/),
      expect.stringMatching(/^\*\*[^*]+\(control:[^*]+\*\*[^*]*$/),
    ]);
    expect(["heading", "container", undefined], run.lab).toContain(blocks[at + 1]?.kind);
  }
});

it.each(labs.map((lab) => [lab.id, lab] as const))("%s opens with the entry's move as its main button", (id, lab) => {
  const { session, run, controls } = entryOf(id);
  const start = openPage(withCast(lab, session.casts), { lab: id, ...(run.scenario && { scenario: run.scenario }) });
  const { main } = playerScreen(start);
  expect(main.map(withCurlyQuotes)).toEqual(controls);
  const moved = press(start, ...main);
  expect(isTurn(moved) && movesOf(moved.mode.turn)).toHaveLength(1);
});

describe("a chart", () => {
  function drawingOf({ study, finding, settings, seed, input }: StudyState): Drawing {
    const { picture } = finding;
    if (picture)
      return pictureDrawing(picture, picture.compute(settings, seed, input ?? { text: picture.field?.initial ?? "" }));
    const task = openingTask(study, finding, settings, { seeds: 1 });
    return drawResult(study, finding, settings, runToEnd(runStudyTask(study, task)));
  }

  const ungrouped = (marks: Marks): readonly Mark[] =>
    flattenMarks(marks).flatMap((mark) => (mark.kind === "group" ? ungrouped(mark.marks) : mark));
  const marksOf = (drawing: Drawing, cursor?: ChartView["cursor"]): readonly Mark[] =>
    ungrouped(drawing.draw({ width: 450, height: 380, progress: 1, cursor }));

  type Control = readonly [label: string, use: () => StudyState & Pick<ChartView, "cursor">];

  function controlOfMark(mark: Mark, state: StudyState): readonly Control[] {
    if (mark.kind === "slider") {
      const { value, move } = mark.stops.find((stop) => stop.value !== mark.value) ?? { value: mark.value };
      const { parameter } = mark;
      if (move) return [[mark.label, () => withMove(state, move)]];
      return [[mark.label, () => (parameter ? changeSetting(state, parameter, value) : { ...state, cursor: value })]];
    }
    if (mark.kind !== "target") return [];
    const set = () => Object.entries(mark.sets ?? {}).reduce((now, each) => changeSetting(now, ...each), state);
    return [[mark.label, () => (mark.move ? withMove(state, mark.move) : set())]];
  }

  function controlsOf(state: StudyState, drawing: Drawing): ReadonlyMap<string, Control[1]> {
    const { next } = drawing;
    const other = state.host.findings.find((finding) => finding !== state.finding);
    const settings = arrangeControls(state, state.finding.picture?.field ? 1 : 0).below.flatMap((setting) => {
      const now = state.settings[setting.id];
      const options = setting.kind === "choice" ? setting.options : [];
      const values = axisValues(setting, now, 4).filter((value) => value !== now);
      return [{ title: setting.title, value: values[0]! }, ...options].map(({ title, value }): Control => [
        title,
        () => changeSetting(state, setting.id, value),
      ]);
    });
    return new Map([
      ...marksOf(drawing).flatMap((mark) => controlOfMark(mark, state)),
      ...settings,
      ...(next ? [[next.label, () => withMove(state, next.move)] as const] : []),
      ...(other ? [["Runs", () => openStudy(state.host, { scenario: other.id })] as const] : []),
    ]);
  }

  it.each(studies.map((study) => [study.id, study] as const))("%s changes with the entry's move", (id, study) => {
    const { run, controls } = entryOf(id);
    const opened = openStudyPage(study, { scenario: run.scenario });
    const ownMove = opened.finding.autoplays && drawingOf(opened).next?.move;
    const start = ownMove ? withMove(opened, ownMove) : opened;
    const before = drawingOf(start);
    const offered = controlsOf(start, before);
    expect([...offered.keys()]).toEqual(expect.arrayContaining([...controls]));
    // A setting is named before the option to choose.
    const after = offered.get(controls.at(-1)!)!();
    expect(marksOf(drawingOf(after), after.cursor)).not.toEqual(marksOf(before));
  });
});
