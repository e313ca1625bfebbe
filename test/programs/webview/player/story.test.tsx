// How a story plays: where each command leads, where playback stops, and what is offered there.
import { actOnStory } from "#programs/webview/player/turn/entering";
import { describe, expect, test, vi } from "vitest";
import { findLab, paxos } from "#simulations/index";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import {
  answeredQuestionAt,
  questionAt,
  setQuestionsEnabled,
  submitAnswer,
} from "#programs/webview/player/asking/asking";
import { clickActionsOf } from "#programs/webview/player/clicks";
import { finishAnimation, play } from "#programs/webview/player/state/animation";
import { toggleSelection } from "#programs/webview/player/state/gestures";
import { applyCommand, goTo, type PlayerCommand } from "#programs/webview/player/state/keys";
import { goToMoment, seek, stepForward } from "#programs/webview/player/state/moves";
import {
  followLink,
  openFirstView,
  openPage,
  openTab,
  restartScenario,
  switchScenario,
} from "#programs/webview/player/state/opening";
import { isPlaying } from "#programs/webview/player/state/playback";
import {
  beginInventing,
  type PlayerState,
  recordingOf,
  storyIn,
  undoSnapshot,
} from "#programs/webview/player/state/player-state";
import { CaptionActions } from "#programs/webview/player/story/caption-actions.tsx";
import { framingOf } from "#programs/webview/player/story/keyframe-at";
import {
  hasNext,
  playBeat,
  playFinding,
  playToNextPause,
  replay,
  stepOn,
} from "#programs/webview/player/story/playback";
import {
  beatAtCursor,
  modifiedRunTitle,
  pauseAtCursor,
  showsPoster,
  skippedTail,
} from "#programs/webview/player/story/story";
import { StoryButtons } from "#programs/webview/player/story/story-buttons.tsx";
import { screenOf } from "./screen";
import { asFound, at, calm, clearedBy, failing, opened, playing, quiz, tailed } from "./stories";

const { presenter } = paxos;
const inspected = (state: PlayerState): PlayerState => ({ ...state, picture: "history" });
const asked = seek(quiz, Infinity);
/** The beat before the question is still moving. */
const nearlyAsked = stepOn(seek(quiz, 7));
const found = asFound(failing);
/** Has no conclusion, and could go on after its ninth step. */
const unfinished = ((story) => ({ ...story, scenario: { ...story.scenario, claim: "" } }))(opened("leader-leaves"));

function positionOf({ cursor, playback, animation }: PlayerState): string {
  const until = playback.kind === "playing" && (playback.until ? `playing to ${playback.until}` : "playing");
  return [cursor, animation && `moving from ${animation.from}`, until].filter((part) => part || part === 0).join(", ");
}

test.each<[string, PlayerState, PlayerCommand, string]>([
  ["Step first leaves the poster", calm, "step", "0"],
  ["Step plays a whole beat, and pauses", playing(at(calm, 1)), "step", "3, moving from 1"],
  ["Step plays the rest of a beat", at(calm, 7), "step", "9, moving from 7"],
  ["Step takes one step in the space-time diagram", playing(inspected(at(calm, 1))), "step", "2, moving from 1"],
  [
    "Step takes one step beside a tool",
    { ...at(calm, 1), view: { kind: "tool", id: "check" } },
    "step",
    "2, moving from 1",
  ],
  ["Step takes one step in a comparison", { ...at(calm, 1), compared: calm }, "step", "2, moving from 1"],
  ["Step animates nothing at the end", inspected(at(calm, 9)), "step", "9"],
  ["Step jumps over the routine ending", at(tailed, 14), "step", "15"],
  ["Step brings up the question that is about to appear", nearlyAsked, "step", "9"],
  ["Step moves on from a beat that is still moving", stepOn(at(calm, 1)), "step", "4, moving from 3"],
  ["Step does not pass a question", asked, "step", "9"],
  ["Back undoes a whole beat, and pauses", playing(at(calm, 9)), "back", "6"],
  ["Back stays at the start", at(calm, 0), "back", "0"],
  ["Back undoes one step in the space-time diagram", playing(inspected(at(calm, 9))), "back", "8"],
  ["Back jumps over the routine ending", at(tailed, 15), "back", "14"],
  ["Back undoes the beat before the routine ending", at(tailed, 14), "back", "10"],
  ["Home pauses at the start", playing(at(calm, 4)), "start", "0"],
  ["End pauses at the end", playing(at(calm, 4)), "end", "9"],
  ["Play starts at the cursor", stepOn(at(calm, 1)), "toggle", "3, playing"],
  ["Pause lets the beat finish", playing(stepOn(at(calm, 1))), "toggle", "3, moving from 1"],
  ["P pauses at the previous key step", playing(at(calm, 9)), "previous moment", "5"],
  ["P leaves the key step that it is at", at(calm, 5), "previous moment", "4"],
])("%s", (_, state, command, position) => expect(positionOf(applyCommand(state, command))).toBe(position));

test("a routine ending of many beats is skipped as one, in both directions", () => {
  const long = openFirstView(findLab("raft")!, { lab: "raft", scenario: "one-command" });
  const { from, to } = skippedTail(at(long, 0));
  const back = (state: PlayerState) => applyCommand(state, "back").cursor;
  expect([from + 1, to - 1, to].map((cursor) => back(at(long, cursor)))).toEqual([from, from, from]);
  expect([from, to - 1].map((cursor) => positionOf(playBeat(playing(at(long, cursor)))))).toEqual([`${to}`, `${to}`]);
  const unclaimed = { ...long, scenario: { ...long.scenario, claim: "" } };
  expect([inspected(long), unclaimed].map((state) => skippedTail(at(state, 0)).from)).toEqual([to, to]);
  expect(back(stepOn(at(long, to)))).toBe(to);
});

test.each<[string, PlayerState, boolean, string]>([
  ["plays to the next key step", at(calm, 1), false, "1, playing to 4"],
  ["jumps there with reduced motion", at(calm, 1), true, "4"],
  ["skips there while playing", playing(stepOn(at(calm, 1))), false, "4"],
  ["stops at a violation that is no key step", at(failing, 9), true, "10"],
  ["brings up the question that is about to appear", nearlyAsked, false, "9"],
  ["does nothing at a question", asked, false, "9"],
  ["does nothing at the conclusion", at(failing, 10), false, "10"],
  ["plays on without a stop after an outcome", at(unfinished, 9), true, "9, playing"],
])("Next %s", (_, state, jumps, position) => expect(positionOf(playToNextPause(state, jumps))).toBe(position));

test.each<[string, PlayerState, readonly number[]]>([
  ["to the conclusion", play(calm), [1, 3, 4, 5, 6, 9]],
  ["to the stop that Next has set", play(at(calm, 1), 4), [3, 4]],
  ["to a question", play(seek(quiz, 6)), [7, 9]],
  ["to a violation", play(at(failing, 6)), [8, 9]],
  ["through a violation before its stop", play(at(failing, 8), 10), [9, 10]],
  ["to the end of the script, although the run could go on", play(at(unfinished, 7)), [8, 9]],
  ["nowhere once the run is over", play(at(calm, 9)), [9]],
])("a story plays beat by beat %s", (_, start, expected) => {
  const cursors = [];
  for (let state = start; isPlaying(state) && cursors.length < 9; cursors.push(state.cursor))
    state = finishAnimation(playBeat(state));
  expect(cursors).toEqual(expected);
});

test("only a beat that playback starts waits for its caption to be read", () =>
  expect([playBeat(play(calm)), stepOn(at(calm, 0))].map(({ animation }) => animation?.isPaced)).toEqual([
    true,
    false,
  ]));

test("past the recorded steps, messages of one kind arrive in one beat", () => {
  const cutAt = (length: number) => ({
    ...at(calm, length),
    length,
    recording: recordingOf(calm).fork(length),
  });
  expect([1, 6, 7].map(cutAt).map(stepOn).map(positionOf)).toEqual([
    "3, moving from 1",
    "7, moving from 6",
    "9, moving from 7",
  ]);
});

test("the caption covers the beat that was played, or else the one before the cursor", () => {
  const states = [stepOn(at(calm, 7)), at(calm, 9), inspected(at(calm, 9)), inspected(at(calm, 0))];
  expect(states.map((state) => beatAtCursor(state)?.from)).toEqual([7, 6, 8, undefined]);
});

test("a run that the checker has found plays from just before its failure, and replays to its end", () => {
  const end = at(found, 10);
  const states = [playFinding(end, false), playFinding(end, true), playFinding(at(failing, 10), false)];
  expect(states.map(positionOf)).toEqual(["8, playing to 10", "10", "10"]);
  expect([end, at(failing, 10)].map(replay).map(positionOf)).toEqual(["0, playing to 10", "0, playing"]);
});

test.each<[string, PlayerState, string | undefined, boolean]>([
  ["in the middle", at(calm, 4), undefined, true],
  ["at a question", asked, "question", false],
  ["while the beat before a question moves", nearlyAsked, undefined, true],
  ["at the end", at(calm, 9), "conclusion", false],
  ["while playing at the end", playing(at(calm, 9)), undefined, true],
  ["at the end of a script without a claim", at(unfinished, 9), "outcome", true],
  [
    "at the end of a whole run without a claim",
    { ...at(calm, 9), scenario: { ...calm.scenario, claim: "" } },
    "outcome",
    false,
  ],
  [
    "at the end of the steps prepared so far",
    { ...at(unfinished, 9), work: {} as PlayerState["work"] },
    undefined,
    false,
  ],
  ["at the end of a script that has since gone on", { ...at(unfinished, 9), length: 10 }, undefined, false],
  ["at the end of a found run that is over", at(asFound(calm), 9), undefined, false],
  ["at the start of a goal", opened("goal-fewest"), undefined, false],
  ["before the end of a found run", at(asFound(failing, true), 9), undefined, true],
  ["at the end of a found run", at(found, 10), undefined, false],
  ["at the end of a found run that is stuck", at(asFound(failing, true), 10), "dead end", false],
])("what a story says %s, and whether it has a Next", (_, state, ...expected) =>
  expect([pauseAtCursor(state)?.kind, hasNext(state)]).toEqual(expected),
);

test("the poster is shown only before a scenario's own run has been started or inspected", () => {
  const goal = { ...calm.scenario, goal: opened("goal-fewest").scenario.goal! };
  const others = [
    { ...calm, cursor: 1 },
    { ...calm, length: 0 },
    { ...calm, scenario: goal },
    inspected(calm),
    asFound(calm),
    play(calm),
    stepOn(calm),
    seek(seek(calm, 1), 0),
  ];
  expect([calm, ...others].map(showsPoster)).toEqual([true, ...others.map(() => false)]);
});

test.each<[PlayerState, readonly string[], string | undefined]>([
  [failing, ["ledger"], undefined],
  [calm, ["B1", "B2"], "One leader, one ballot, without rule B1, rule B2"],
  [failing, [], "A server forgets its vote, with rule ledger on again"],
  [failing, ["B3"], "A server forgets its vote, without rule B3 and with rule ledger on again"],
  [found, ["ledger"], "Found"],
])("a run's title says how it differs from its scenario (%#)", (state, off, title) =>
  expect(modifiedRunTitle({ ...state, setup: { ...state.setup, off } }, { ...presenter, rule: (id) => id })).toBe(
    title,
  ),
);

describe("a question", () => {
  const run = recordingOf(quiz);

  test("keeps the picture from giving away its answer", () => {
    const framing = (state: PlayerState) =>
      framingOf(state, { presenter, size: { width: 400, height: 300 }, showsLegend: false });
    const { node, packet } = run.events[9]!;
    expect([asked, nearlyAsked, inspected(at(quiz, 9))].map(framing)).toMatchObject([
      { asking: true, asked: node, hidesFocus: true, awaited: packet!.id, showsAll: false },
      { asking: true, asked: node, hidesFocus: false, awaited: undefined, showsAll: false },
      { asking: false, asked: undefined, hidesFocus: false, awaited: undefined, showsAll: true },
    ]);
  });

  test("shows its answer only at its own step, once it has been answered", () => {
    const answered = submitAnswer(asked, run, 0);
    const states = [answered, seek(answered, 11), seek(answered, 9), { ...asked, cursor: 10 }];
    expect(states.map((state) => answeredQuestionAt(state, run)?.chosen)).toEqual([0, undefined, undefined, undefined]);
    expect(states.map((state) => answeredQuestionAt(state, run) !== undefined)).toEqual([true, false, false, false]);
    expect(questionAt(seek(answered, 9), run)).toBeUndefined();
  });

  test("is answered by a click on a node, if each answer names one", () => {
    const { prediction } = questionAt(asked, run)!;
    const answers = ["Rome does", "Oslo"].map((text) => ({ ...prediction.answers[0]!, text }));
    const scenario = { ...quiz.scenario, predictions: [{ ...prediction, answers }] };
    const { direct, isAnswer } = clickActionsOf({ ...asked, scenario }, presenter);
    const nodes = ["Oslo", "Rome", "Lima"];
    expect(nodes.map(isAnswer)).toEqual([true, true, false]);
    expect(nodes.map((node) => direct({ kind: "node", node }))).toEqual([
      { kind: "answer", text: "Answer: Oslo", answer: 1 },
      { kind: "answer", text: "Answer: Rome does", answer: 0 },
      undefined,
    ]);
  });

  test("does not hold back a reader who is already past it", () =>
    expect(seek({ ...asked, cursor: 10 }, 12).cursor).toBe(12));

  test("stops a jump to its own key step, which stays unselected", () => {
    const jumps = quiz.scenario.moments.map(({ id }) => goToMoment(playing(quiz), id));
    expect(new Set(jumps.map((state) => `${positionOf(state)} ${state.selected?.kind}`))).toEqual(
      new Set(["3 event", "6 event", "7 event", "9 undefined"]),
    );
  });
});

test.each<[string, (state: PlayerState) => PlayerState, string]>([
  ["seeking", (state) => seek(state, 2), "told notice"],
  ["seeking to the same step", (state) => seek(state, 9), ""],
  ["dragging the slider", (state) => goTo(state, 2), "playback told notice"],
  ["playing", play, "animation notice"],
  ["replaying", replay, "animation told selected notice"],
  ["a step forwards", (state) => stepForward(at(state, 9)), "notice"],
  ["selecting something else", (state) => toggleSelection(state, { kind: "node", node: "Rome" }), "playback"],
  ["selecting the same thing", (state) => toggleSelection(state, { kind: "node", node: "Oslo" }), "selected"],
  ["answering", (state) => submitAnswer(state, recordingOf(state), 0), "playback notice"],
  ["switching questions off", (state) => setQuestionsEnabled(state, false), "playback"],
  ["opening the rules", (state) => openTab(state, "rules"), "animation told selected notice compared"],
  ["keeping a run for Undo", undoSnapshot, "playback animation notice replaced"],
  ["“Invent it”", beginInventing, "playback animation side"],
  ["opening a tool", (state) => openTab(state, "check"), "compared"],
  [
    "a link to the same scenario",
    (state) => followLink(state, { lab: "paxos", scenario: "tea-or-coffee" }),
    "playback told selected",
  ],
])("what %s stops and clears", (_, change, cleared) => expect(clearedBy(asked, change)).toBe(cleared));

test("E selects the step that led to the cursor, and takes over an automatic selection", () => {
  const event = { kind: "event", event: 3 } as const;
  const states = [at(calm, 0), at(calm, 4), { ...at(calm, 4), selected: { ...event, isAutomatic: true } } as const];
  expect(states.map((state) => applyCommand(state, "select event").selected)).toEqual([undefined, event, event]);
});

describe("opening another run", () => {
  test("a page opens the lesson, paused, unless its link names more than the simulation", () => {
    const targets = [{ casts: {}, step: undefined }, { tab: "events" }, { scenario: "one-leader" }];
    const pages = targets.map((target) => openPage(paxos, { lab: "paxos", ...target }));
    expect(pages.map(({ mode, playback }) => `${mode.kind} ${playback.kind}`)).toEqual([
      "turn paused",
      "story paused",
      "story paused",
    ]);
    expect(pages[1]!.scenario).toBe(openFirstView(paxos, { lab: "paxos", casts: {}, step: undefined }).scenario);
    expect(pages[2]!.scenario).toBe(calm.scenario);
  });

  test("a link to a step skips the questions, and one with another seed replaces the run", () => {
    expect(followLink(asked, { lab: "paxos", step: 12 })).toMatchObject({ cursor: 12, replaced: undefined });
    expect(followLink(calm, { lab: "paxos", seed: 99 })).toMatchObject({
      setup: { seed: 99 },
      notice: { text: "A shared run replaced your previous run.", undo: { setup: calm.setup } },
    });
  });

  test("a link leaves “Invent it”, unless it names only the simulation", () => {
    const targets = [{ lab: "paxos" }, { lab: "paxos", tab: "none" }, { lab: "paxos", step: 2 }];
    expect(targets.map((target) => followLink(beginInventing(calm), target).view.kind)).toEqual([
      "invention",
      "run",
      "run",
    ]);
    expect(undoSnapshot(beginInventing(calm)).view.kind).toBe("run");
  });

  test("a link that names nothing does not interrupt a turn, and one to a step ends it without a notice", () => {
    const turn = openPage(paxos, { lab: "paxos" });
    expect(followLink(turn, { lab: "paxos" })).toBe(turn);
    expect(followLink(turn, { lab: "paxos", step: 1 })).toMatchObject({ mode: { kind: "story" }, notice: undefined });
  });

  test("another scenario keeps the view, and offers Undo only if the reader has something to lose", () => {
    const played = actOnStory(calm, { kind: "crash", node: "Rome" });
    const [plain, costly] = [inspected(calm), played].map((state) => switchScenario(state, "tea-or-coffee"));
    expect([plain!.scenario, plain!.picture, plain!.notice, storyIn(plain!)?.asking]).toEqual([
      quiz.scenario,
      "history",
      undefined,
      true,
    ]);
    expect(costly!.notice?.undo?.recording).toBe(played.recording);
    expect(switchScenario(calm, "none")).toBe(calm);
  });

  test("a restart says from which step the run changes, if it does", () => {
    const notices = [quiz.setup.off, ["B3"]].map((off) => restartScenario(quiz, { off }, "Done.").notice);
    expect(notices).toMatchObject([
      { text: "Done. The run did not change.", step: undefined },
      { text: expect.stringContaining("Done. The run changes from step 10."), step: 10 },
    ]);
  });
});

describe("the buttons of a caption", () => {
  const context = { presenter } as RenderContext;
  function buttons(state: PlayerState, isInline = false) {
    const commands: PlayerCommand[] = [];
    const screen = screenOf(
      <StoryButtons {...{ state, context, isInline }} setState={() => {}} run={(command) => commands.push(command)} />,
    );
    screen.press(screen.names()[1]!);
    return { ...screen, commands, hint: /title="(.*?)"/.exec(screen.html)?.[1] };
  }

  test.each<[string, PlayerState, boolean, object]>([
    ["from the poster", calm, false, { main: ["Play"], commands: ["toggle"] }],
    ["in the middle", at(calm, 4), false, { main: ["Next"], disabled: [], commands: ["next moment"] }],
    ["while playing", playing(at(calm, 4)), false, { main: ["Skip"] }],
    ["at the end", at(calm, 9), false, { main: ["Your turn"], disabled: ["Next"], commands: [], hint: undefined }],
    ["within a text", at(calm, 4), true, { main: [] }],
    ["at the end, within a text", at(calm, 9), true, { main: [] }],
  ])("stress the way on %s", (_, state, isInline, expected) =>
    expect(buttons(state, isInline)).toMatchObject(expected),
  );

  test("name the next key step, unless that would answer a question", () => {
    const hints = [seek(quiz, 7), at(quiz, 7), at(quiz, 10)].map((state) => buttons(state).hint);
    expect(hints.map((hint) => hint === "Play on (N)")).toEqual([true, false, false]);
  });

  const actions = (
    state: PlayerState,
    kind: Parameters<typeof CaptionActions>[0]["kind"],
    setState: (change: (prev: PlayerState) => PlayerState) => void = () => {},
  ) => screenOf(<CaptionActions {...{ state, kind, presenter, setState }} search={{} as never} />);

  test.each([
    ["conclusion", at(calm, 9), ["Try next: Add a rival leader", "Replay"]],
    ["violation", at(failing, 9), ["Replay"]],
    ["violation", at(found, 10), ["Replay", "Same run with the rule on", "Back to the previous run"]],
    ["beat", at(found, 10), []],
  ] as const)("offer what suits a %s (%#)", (kind, state, names) =>
    expect(actions(state, kind).names()).toEqual(names),
  );

  test("search for a failure without the suggested rule", () => {
    const start = vi.fn();
    const props = { state: at(quiz, 13), presenter, setState: () => {}, search: { start } as never };
    screenOf(<CaptionActions kind="conclusion" {...props} />).press(`Try next: ${quiz.scenario.tryNext!.text}`);
    expect(start.mock.calls.map(([id]) => id)).toEqual(["B3"]);
  });

  test("open the suggested scenario, and return to the run before a search", () => {
    const results: PlayerState[] = [];
    actions(at(failing, 10), "conclusion", (change) => results.push(change(failing))).press(
      "Try next: Let the vote survive",
    );
    actions(at(found, 9), "violation", (change) => results.push(change(found))).press("Back to the previous run");
    expect(results.map(({ scenario }) => scenario.id)).toEqual(["tea-or-coffee", "one-leader"]);
  });
});
