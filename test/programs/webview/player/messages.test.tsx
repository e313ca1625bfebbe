// What the player tells the reader about a run: captions, notices, warnings, comparisons and a search's progress.
import type { VNode } from "preact";
import { describe, expect, test, vi } from "vitest";
import type { Recording } from "#simulator/kernel/recording";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { findScenario } from "#simulator/lab-kit/settings";
import { findLab, paxos } from "#simulations/index";
import { formatPhrase } from "#simulator/views/presenter";
import { AccountList, AccountTail } from "#programs/webview/player/account-view.tsx";
import { AnswerButtons } from "#programs/webview/player/asking/ask-panel.tsx";
import { answeredQuestionAt, questionAt, submitAnswer } from "#programs/webview/player/asking/asking";
import { CompareBar } from "#programs/webview/player/compare/compare-bar.tsx";
import { comparedRunOf, comparedRunState, swapComparedRuns } from "#programs/webview/player/compare/comparing";
import { Notices } from "#programs/webview/player/notices.tsx";
import { livenessSearchId } from "#programs/webview/player/search/liveness";
import { SearchControl } from "#programs/webview/player/search/search-control.tsx";
import { createVisibleRange, useFollowPlayhead } from "#programs/webview/player/space-time-window";
import { seek } from "#programs/webview/player/state/moves";
import { openAtStart, openTurn } from "#programs/webview/player/state/opening";
import { hasOverdueTimer } from "#programs/webview/player/state/overdue";
import {
  type PlayerState,
  recordingOf,
  type StateProps,
  storyIn,
  withStory,
} from "#programs/webview/player/state/player-state";
import { comparisonOf } from "#programs/webview/player/state/selectors";
import { describePosition, headlineOf } from "#programs/webview/player/story/headline";
import { turnFromPicture } from "#programs/webview/player/turn/entering";
import { GoalList } from "#programs/webview/player/turn/goal-list.tsx";
import { screenOf } from "./screen";
import { asFound, at, calm, cluttered, failing, opened, playing, quiz } from "./stories";

const { presenter } = paxos;
const asked = seek(quiz, Infinity);
const run = recordingOf(quiz);
const textIn = (view: VNode): string =>
  screenOf(view)
    .html.replaceAll(/(<[^>]*>)+/g, " ")
    .replaceAll(/ +/g, " ")
    .trim();

/** Returns the state after pressing one of a component's buttons. */
function pressed(view: (props: StateProps) => VNode, start: PlayerState, name: string): PlayerState {
  let state = start;
  screenOf(view({ state, setState: (change) => void (state = change(state)) })).press(name);
  return state;
}

describe("the caption", () => {
  const answered = (choice: number | undefined) => submitAnswer(asked, run, choice);
  const { correct } = answeredQuestionAt(answered(0), run)!;
  const explained = (state: PlayerState) => formatPhrase(headlineOf(state, presenter).reason, presenter);

  test.each<[string, PlayerState, string, string | undefined]>([
    ["on the poster", calm, "poster", undefined],
    ["before the first step", at(calm, 0), "opening", "Coming up"],
    ["before the first step of a found run", at(asFound(failing), 0), "opening", undefined],
    ["at a key step", at(calm, 4), "key", undefined],
    ["at a summary of routine steps", at(quiz, 4), "beat", "Meanwhile"],
    ["at a question", asked, "question", undefined],
    ["after the right answer", answered(correct), "answer", "Right."],
    ["after a wrong one", answered(correct === 0 ? 1 : 0), "answer", "Not quite."],
    ["after “Show me”", answered(undefined), "answer", "The answer"],
    ["at a violation", at(failing, 9), "violation", undefined],
    ["at the end", at(calm, 9), "conclusion", "Conclusion"],
    ["at a dead end", at(asFound(calm, true), 9), "violation", "No progress"],
  ])("%s", (_, state, ...expected) => {
    const { kind, label } = headlineOf(state, presenter);
    expect([kind, label]).toEqual(expected);
  });

  test("introduces the right answer only after a wrong one", () => {
    const headlines = [correct, correct === 0 ? 1 : 0].map((choice) =>
      formatPhrase(headlineOf(answered(choice), presenter).phrase, presenter),
    );
    expect(headlines[1]).toBe(`The answer: ${headlines[0]}`);
  });

  test("labels a found run's failure with the checker's words", () => {
    const labels = [undefined, "Two nodes."].map(
      (aside) =>
        headlineOf(
          withStory(at(asFound(failing), 9), { found: { text: "Found.", aside, isDeadEnd: false } }),
          presenter,
        ).label,
    );
    expect(labels).toEqual(["Found.", "Found. Two nodes."]);
  });

  test("shortens the opening while playing, and where it could give an answer away", () => {
    const opening = (story: PlayerState) => ({
      ...at(story, 0),
      scenario: { ...story.scenario, watch: "First. Second." },
    });
    const asking = (story: PlayerState) => ({ ...opening(story), mode: { ...storyIn(quiz)!, poster: false } });
    expect([opening(quiz), asking(calm), playing(opening(quiz)), asking(quiz)].map(explained)).toEqual([
      "Second.",
      "Second.",
      "",
      "",
    ]);
  });

  test("leaves out a step's reason while playing, except at a key step", () => {
    const isKept = (state: PlayerState) => explained(playing(state)) === explained(state);
    expect([at(opened("leader-leaves"), 2), at(quiz, 10)].map(isKept)).toEqual([false, true]);
  });

  test("relates the step to an earlier one only if the reader has selected that", () => {
    const selections = [{ event: 0 }, { event: 0, isAutomatic: true }, { event: 3 }] as const;
    const reasons = selections.map((one) => explained({ ...at(calm, 4), selected: { kind: "event", ...one } }));
    expect(reasons.map((reason) => reason === explained(at(calm, 4)))).toEqual([false, true, true]);
  });

  test("tells a screen reader the position, and whether its step is selected", () => {
    const selected = (event: number): PlayerState => ({ ...at(calm, 4), selected: { kind: "event", event } });
    const texts = [at(calm, 0), selected(3), selected(2)].map((state) => describePosition(state, presenter));
    expect(texts.map((text) => [/^[^,.]*/.exec(text)![0], text.includes("Selected.")])).toEqual([
      ["At the start", false],
      ["Step 4 of 9", true],
      ["Step 4 of 9", false],
    ]);
  });
});

describe("a question's buttons", () => {
  const question = questionAt(asked, run)!;
  const { id, answers } = question.prediction;

  test.each([
    [answers[1]!.text, 10, [[id, 1]], true],
    ["Show me", 10, [[id, undefined]], true],
    ["Turn off questions", 9, [], false],
  ])("“%s” is carried out", (name, ...expected) => {
    const state = pressed((props) => <AnswerButtons {...props} question={question} />, asked, name);
    expect([state.cursor, [...storyIn(state)!.answers], storyIn(state)!.asking]).toEqual(expected);
  });
});

describe("a notice", () => {
  const notices = (props: StateProps) => <Notices {...props} />;
  const full: PlayerState = {
    ...calm,
    view: { kind: "tool", id: "check" },
    replaced: quiz,
    notice: { text: "Changed.", step: 3, undo: quiz },
  };

  test.each<[PlayerState["notice"], string]>([
    [undefined, ""],
    [{ text: "Changed." }, "Changed."],
    [{ text: "Changed.", step: 0 }, "Changed. Go to step 0"],
    [{ text: "Changed.", undo: quiz, unplayed: ["Crash"] }, "Changed. The remaining steps Crash Compare Restore"],
  ])("offers only what it has (%#)", (notice, text) =>
    expect(textIn(notices({ state: { ...calm, notice }, setState: () => {} }))).toBe(text),
  );

  test("stays when its step is shown, and can be compared, undone or dismissed", () => {
    const [shown, compared, restored, dismissed] = ["Go to step 3", "Compare", "Restore", "Dismiss"].map((name) =>
      pressed(notices, full, name),
    );
    expect([shown!.cursor, shown!.view.kind, shown!.notice?.text]).toEqual([3, "run", "Changed."]);
    expect([compared!.compared !== undefined, restored === quiz, dismissed!.notice]).toEqual([true, true, undefined]);
  });
});

test("a run's times are unrealistic from the first visible step that passes a running node's timer", () => {
  const raft = findLab("raft")!;
  const start = openAtStart(raft, { ...findScenario(raft, "first-election")!, steps: 0 }, {});
  const due = recordingOf(start).nextEvent()!.at;
  const isOverdue = (time: number, length: number) => {
    const late = recordingOf(start).fork(0);
    late.append({ action: { type: "crash", node: "S1" }, at: time });
    return hasOverdueTimer({ ...start, length, recording: late });
  };
  expect([isOverdue(due, 1), isOverdue(due + 1, 1), isOverdue(due + 1, 0)]).toEqual([false, true, false]);
});

test("a comparison shows no more of the other run than a question about their common steps allows", () => {
  const other = run.fork(9);
  other.append({ action: { type: "crash", node: "Lima" }, at: run.steps[9]!.at });
  const lengths = [8, 9, 10, 13].map(
    (length) => comparedRunState({ ...quiz, length }, { recording: other, title: "" }).length,
  );
  expect(lengths).toEqual([8, 9, 10, 10]);
});

test("swapping a comparison pauses the other run without its selection, and keeps this one to compare", () => {
  const other = cluttered(at(calm, 2));
  const swapped = swapComparedRuns({ ...at(quiz, 0), compared: other });
  expect([swapped.scenario, swapped.playback.kind, swapped.selected, swapped.replaced?.compared]).toEqual([
    calm.scenario,
    "paused",
    undefined,
    undefined,
  ]);
  expect(comparedRunOf(swapped)?.recording).toBe(run);
  expect(swapComparedRuns(quiz)).toBe(quiz);
});

describe("the bar of a comparison", () => {
  const divergence = { both: "Both begin.", here: "Tea.", there: "", after: "" };
  const barOf =
    (other: Recording, hidden = false) =>
    (props: StateProps) => (
      <CompareBar
        {...{ ...props, presenter, hidden, divergence }}
        wrong={undefined}
        comparison={comparisonOf(run, other, presenter)}
      />
    );
  const shorter = run.fork(3);

  test.each<[string, PlayerState, Recording, boolean, string]>([
    ["offers the first step that differs", at(quiz, 0), shorter, false, " Go to step 4"],
    ["not if the runs are alike", at(quiz, 0), run.fork(13), false, ""],
    ["not beyond a question", at(quiz, 0), shorter, true, ""],
    ["even at a takeover", openTurn(turnFromPicture(at(quiz, 4))), shorter, false, " Go to step 4"],
    ["not before a takeover", openTurn(turnFromPicture(at(quiz, 5))), shorter, false, ""],
  ])("%s", (_, state, other, hidden, offer) =>
    expect(textIn(barOf(other, hidden)({ state, setState: () => {} }))).toBe(`Both begin. This run Tea.${offer} Swap`),
  );

  test("pauses at that step", () =>
    expect(pressed(barOf(shorter), playing(at(quiz, 0)), "Go to step 4")).toMatchObject({
      cursor: 4,
      playback: { kind: "paused" },
    }));
});

test.each<[object, unknown, string?]>([
  [
    { running: { id: "other" }, failed: { id: "other", why: "No memory." }, stopped: { id: "other", states: 1 } },
    "Start",
  ],
  [{ running: { id: "mine" } }, "Searching Cancel"],
  [{ running: { id: "mine", progress: { states: 5, depth: 1 } } }, "5 states, up to 1 step Cancel"],
  [
    { running: { id: "mine", progress: { states: 5, runs: 2, stage: "survey" } } },
    expect.stringContaining("faults: 5 states, and 2 "),
  ],
  [
    { running: { id: "mine", progress: { states: 5, stage: "simplifying" } } },
    expect.stringContaining("Found a violation."),
  ],
  [{ failed: { id: "mine", why: "No memory." } }, "Start No memory."],
  [{ stopped: { id: "mine", states: 5 } }, "Start Stopped after 5 states. No violation was found so far."],
  [
    { stopped: { id: "mine", states: 5, stage: "simplifying" } },
    expect.stringContaining("Start A violation was found"),
  ],
  [{ stopped: { id: livenessSearchId, states: 5 } }, "Start Stopped after 5 states.", livenessSearchId],
])("a search's control reports %j", (search, expected, id = "mine") =>
  expect(
    textIn(
      <SearchControl id={id} search={search as never}>
        Start
      </SearchControl>,
    ),
  ).toEqual(expected),
);

describe("the account of a run", () => {
  const lines = [
    { at: 1, kind: "move", text: "Crash" },
    { at: 3, kind: "effect", text: "Lost" },
    { at: 5, kind: "goal", text: "Won" },
  ] as const;

  test.each([
    [0, "", 3],
    [1, "You: Crash", 2],
    [4, "Lost", 1],
    [5, "Done: Won", 0],
  ])("at step %i is at “%s”, with %i lines ahead", (cursor, line, ahead) => {
    const seekTo = vi.fn();
    const { html, press } = screenOf(<AccountList {...{ lines, cursor }} seek={seekTo} />);
    const textAfter = (attribute: string) => new RegExp(`${attribute}[^>]*>(?:<[^>]*>)*([^<]*)`).exec(html)?.[1] ?? "";
    press("Lost");
    expect([textIn(<AccountTail {...{ lines, cursor }} />), textAfter("aria-current")]).toEqual([line, line]);
    expect([textAfter('tabindex="0"'), html.split("is-ahead").length - 1, seekTo.mock.calls]).toEqual([
      line || "You: Crash",
      ahead,
      [[3]],
    ]);
  });
});

test("the list of goals gives the price of those that are won, and does not restart the current one", () => {
  const [first, second] = listedChallenges(paxos);
  const [dispatch, close] = [vi.fn(), vi.fn()];
  const props = {
    state: openTurn(startChallenge(paxos, first!.id)),
    context: { presenter },
    records: new Map([[second!.id, { moves: 2 }]]),
    dispatch,
    close,
  };
  const { html, names, current, press } = screenOf(
    <GoalList {...(props as unknown as Parameters<typeof GoalList>[0])} />,
  );
  for (const name of names().slice(0, 2)) press(name);
  expect([current, dispatch.mock.calls, close.mock.calls.length]).toEqual([
    [names()[0]],
    [[{ kind: "challenge", id: second!.id }]],
    2,
  ]);
  expect(
    html
      .split("<li")
      .slice(1, 3)
      .map((item) => [
        item.includes('"Done"'),
        item.includes("It took 2 moves."),
        item.split(">")[0]!.includes('aria-current="true"'),
      ]),
  ).toEqual([
    [false, false, true],
    [true, true, false],
  ]);
});

test.each([
  ["stays at the start while the next three steps are visible", 7, 0],
  ["scrolls to keep them visible", 8, 50],
  ["never scrolls past the end", 20, 524],
])("the space-time diagram %s", (_, cursor, offset) => {
  const Offset = () => (
    <>{useFollowPlayhead({ current: null }, { cursor, length: 20, width: 600, names: 100, stepWidth: 50 }).offset}</>
  );
  expect(textIn(<Offset />)).toBe(String(offset));
});

test("the diagram's visible range changes only when one of its ends does", () => {
  const range = createVisibleRange();
  const isChangedBy = (next: readonly [number, number]) => {
    range.dispatch(next);
    return range.state === next;
  };
  expect(
    (
      [
        [0, 0],
        [0, 8],
        [4, 8],
      ] as const
    ).map(isChangedBy),
  ).toEqual([false, true, true]);
});
