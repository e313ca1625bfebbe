// The player's row of controls and its timeline, the acts, and the Runs menu.
import { describe, expect, test } from "vitest";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { act, rewind } from "#simulator/lab-kit/play/turn";
import { paxos } from "#simulations/index";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import { type Achievements, actsOf } from "#programs/webview/player/acts";
import { Controls } from "#programs/webview/player/controls.tsx";
import { paginateRuns } from "#programs/webview/player/frame/run-pages";
import { createPlayhead } from "#programs/webview/player/playhead";
import { createVisibleRange } from "#programs/webview/player/space-time-window";
import { seek } from "#programs/webview/player/state/moves";
import { openTurn } from "#programs/webview/player/state/opening";
import { beginInventing, type PlayerState, recordingOf, turnIn } from "#programs/webview/player/state/player-state";
import { turnFromPicture } from "#programs/webview/player/turn/entering";
import { withOtherStep } from "#test/pages/player/other-step";
import { screenOf } from "./screen";
import { at, calm, failing, opened, playing, quiz } from "./stories";

function controlsOf(
  state: PlayerState,
  { position, visible }: { position?: number; visible?: readonly [number, number] } = {},
) {
  const [playhead, visibleRange] = [createPlayhead(), createVisibleRange()];
  playhead.dispatch(position);
  if (visible) visibleRange.dispatch(visible);
  const sent: string[] = [];
  const screen = screenOf(
    <Controls
      {...{ state, playhead, visibleRange }}
      context={{ presenter: paxos.presenter } as RenderContext}
      setState={() => {}}
      run={(command) => sent.push(command)}
      dispatch={({ kind }) => sent.push(`turn: ${kind}`)}
      where=""
      job={undefined}
      disclosure="all"
    />,
  );
  const tags = (name: string) => screen.html.match(new RegExp(`<[^>]*${name}[^>]*>`, "g")) ?? [];
  const numbers = (text = "", pattern = /[\d.]+(?=%)/g) =>
    (text.match(pattern) ?? []).map((one) => Math.round(Number(one)));
  return {
    ...screen,
    sent,
    /** The percentages in an element's style. */
    place: (name: string) => numbers(tags(name)[0]),
    slider: numbers(tags('type="range"')[0], /(?<=(min|max| value)=")\d+/g),
    marks: tags("timeline-mark")
      .map((tag) => ({
        step: numbers(tag, /(?<=\(step )\d+/g)[0]!,
        kind: /at-(\w+)/.exec(tag)![1],
        title: /title="(.*) \(step/.exec(tag)![1],
        percent: numbers(tag)[0],
        isCurrent: tag.includes("aria-current"),
      }))
      .toSorted((one, other) => one.step - other.step),
  };
}

const takenOver = turnFromPicture(at(calm, 4));
const crashed = act(takenOver, { kind: "crash", node: "Rome" });
const twice = act(crashed, { kind: "crash", node: "Lima" });

describe("the timeline", () => {
  test.each<[string, PlayerState, readonly number[], number]>([
    ["a story", at(calm, 3), [0, 9, 3], 33],
    ["the whole of a story that waits at a question", seek(quiz, 9), [0, 13, 9], 69],
    ["a turn from its takeover", openTurn(rewind(twice, 5)), [4, 6, 5], 50],
    ["a turn without steps", openTurn(takenOver), [4, 4, 4], 0],
  ])("spans %s, and is filled up to the cursor", (_, state, slider, percent) => {
    const controls = controlsOf(state);
    expect([controls.slider, controls.place("line-done")]).toEqual([slider, [percent]]);
  });

  test("is filled as far as the animation has come", () =>
    expect([4.5, 20].flatMap((position) => controlsOf(at(calm, 9), { position }).place("line-done"))).toEqual([
      50, 100,
    ]));

  const forked = withOtherStep(at(calm, 3), { type: "crash", node: "Rome" });

  test.each<[string, PlayerState, string]>([
    ["key steps", at(calm, 0), "1 4 5 9"],
    ["nothing beyond a question", seek(quiz, 3), "3 6 7"],
    ["the failures of a run without a rule in advance", at(failing, 0), "4 6 violation 9 violation 10"],
    ["those failures once they have happened", at(failing, 10), "4 6 violation 9 violation 10"],
    ["only the key steps before a run leaves its scenario", forked, "1"],
    ["the reader's moves in a turn", openTurn(twice), "5 6"],
    ["no failure from before a takeover", openTurn(turnFromPicture(at(failing, 10))), "violation 10"],
  ])("marks %s", (_, state, expected) =>
    expect(
      controlsOf(state)
        .marks.map(({ kind, step }) => (kind === "moment" ? step : `${kind} ${step}`))
        .join(" "),
    ).toBe(expected),
  );

  test("places each mark along the track, and points out the one at the cursor", () =>
    expect(controlsOf(openTurn(rewind(twice, 5))).marks).toMatchObject([
      { title: "Your move", percent: 50, isCurrent: true },
      { title: "Your move", percent: 100, isCurrent: false },
    ]));

  test("names a failure only once it has happened, after the key step that it shares a mark with", () =>
    expect([8, 9].map((cursor) => controlsOf(at(failing, cursor)).marks[2]!.title)).toEqual([
      expect.stringMatching(/^[^;]+; It fails here$/),
      expect.stringMatching(/^[^;]+; Fails: [^;]+$/),
    ]));

  test("shades the steps that repeat for ever", () => {
    const { place, marks } = controlsOf(at(opened("endless-duel"), 0));
    expect(place("line-repeats")).toEqual([48, 52]);
    expect(marks[0]).toMatchObject({ step: 13, title: expect.stringContaining("Steps 14 to 27 repeat for ever") });
  });

  test("becomes a strip at 200 steps, which frames the part that the diagram shows", () => {
    const run = recordingOf(calm).fork(0);
    const grownTo = (length: number): PlayerState => {
      while (run.length < length)
        run.append({ action: { type: run.length % 2 ? "restart" : "crash", node: "Rome" }, at: 0 });
      return { ...at(calm, 0), length, recording: run };
    };
    const framed = (length: number, ...visible: [number, number]) => {
      const { html, place } = controlsOf(grownTo(length), { visible });
      return [html.includes("timeline long"), ...place("seen-room"), ...place("seen-part")];
    };
    expect([framed(199, 50, 70), framed(200, 90, 120), framed(200, 0, 200)]).toEqual([[false], [true, 45, 15], [true]]);
  });
});

test.each<[string, PlayerState, string, readonly string[], string]>([
  ["at a story's start", at(calm, 0), "Play", ["Back", "Undo"], "toggle, step, start"],
  ["while it plays", playing(at(calm, 4)), "Pause", ["Undo"], "toggle, back, step, start"],
  ["at its end", at(calm, 9), "Play", ["Step", "Undo"], "toggle, back, start"],
  ["at a takeover", openTurn(takenOver), "Pause", ["Back", "Undo"], "toggle, step, turn: start over"],
  ["after a move", openTurn(crashed), "Pause", [], "toggle, back, step, turn: undo, turn: start over"],
])("the controls %s do only what is possible", (_, state, toggle, off, commands) => {
  const { press, disabled, sent } = controlsOf(state);
  for (const name of [toggle, "Back", "Step", "Undo", "Start over"]) press(name);
  expect([disabled, sent.join(", ")]).toEqual([off, commands]);
});

describe("the acts", () => {
  const lesson = openTurn(startTurn(paxos));
  const goal = openTurn(startChallenge(paxos, "twoValues"));
  const nothing: Achievements = { hasFinishedLesson: false, records: new Map(), hasInvented: false };
  const records = new Map(paxos.play.challenges.map(({ id }) => [id, { moves: 1 }]));
  const all: Achievements = { hasFinishedLesson: true, records, hasInvented: true };

  test.each<[string, PlayerState, Achievements, readonly string[]]>([
    ["a story", calm, nothing, ["", "", ""]],
    ["a run that was taken over", openTurn(takenOver), all, ["currentdone", "done", "done"]],
    ["the lesson", lesson, all, ["currentdone", "done", "done"]],
    ["a goal", goal, nothing, ["", "current", ""]],
    ["“Invent it”", beginInventing(goal), nothing, ["", "", "current"]],
  ])("show which is current and which are done in %s", (_, state, achieved, expected) =>
    expect(
      actsOf(state, achieved).map(({ isCurrent, isDone }) => (isCurrent ? "current" : "") + (isDone ? "done" : "")),
    ).toEqual(expected),
  );

  test("resume the turn that waits behind “Invent it” only if it belongs to them", () => {
    const resumes = (state: PlayerState) =>
      actsOf(state, nothing)
        .slice(0, 2)
        .map(({ begin }) => turnIn(begin(state)) === turnIn(state));
    expect([lesson, goal, openTurn(takenOver)].map(beginInventing).map(resumes)).toEqual([
      [true, false],
      [false, true],
      [false, false],
    ]);
    expect(resumes(goal)).toEqual([false, false]);
  });
});

test.each([
  ["a short list whole", "f1 a1 a2 a3 a4 a5", ""],
  ["the featured runs and one of each group", "f1 f2 a1 a2 a3 b1 b2", "a2 a3 b2"],
  ["no sample of the crashes", "f1 f2 f3 f4 a1 n1 n2", "n1 n2"],
  ["the current run", "f1 f2 f3 a1 a2 a* a4", "a2 a4"],
  ["a run that would be alone on the second", "f1 f2 f3 f4 f5 a1 a2", ""],
  ["at most six featured runs", "f1 f2 f3 f4 f5 f6 f7 f8", "f7 f8"],
])("the first page of the Runs menu has %s", (_, ids, later) => {
  const groups: Record<string, string> = { f: "featured", n: "node" };
  const runs = ids.split(" ").map((id) => ({ id, group: groups[id[0]!] ?? id[0]!, isCurrent: id.endsWith("*") }));
  const { first, rest } = paginateRuns(runs);
  expect([rest.map(({ id }) => id).join(" "), first]).toEqual([later, runs.filter(({ id }) => !later.includes(id))]);
});
