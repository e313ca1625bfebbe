// When a turn's clock stops and goes on, what each event clears, and what the card says meanwhile.
import { describe, expect, test } from "vitest";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { type LabChallenge, worldAt } from "#simulator/lab-kit/lab-play";
import { accountOf, stepAtCursor } from "#simulator/lab-kit/play/account";
import { startTurn } from "#simulator/lab-kit/play/start";
import { suggestedMove } from "#simulator/lab-kit/play/suggestion";
import { act, advance, latestMove, outlookOf, rewind, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { paxos } from "#simulations/index";
import { type MoveSource, movesFor, turnSource } from "#programs/webview/player/clicks";
import { applyCommand } from "#programs/webview/player/state/keys";
import { openFirstView, openTurn } from "#programs/webview/player/state/opening";
import type { Playback } from "#programs/webview/player/state/playback";
import { type PlayerState, type TurnState, turnIn } from "#programs/webview/player/state/player-state";
import {
  awaitsGoal,
  beginChallenge,
  beginFreePlay,
  enterTurn,
  isCounterexample,
  turnFromPicture,
  yourTurn,
} from "#programs/webview/player/turn/entering";
import { LiveClock } from "#programs/webview/player/turn/live-frames";
import { hasMadeItFail, type Outcome, outcomeOf } from "#programs/webview/player/turn/outcome";
import { dwellOf, isIdling, latestNews } from "#programs/webview/player/turn/pace";
import { endsLesson, nextGoal, withNewWins } from "#programs/webview/player/turn/records";
import { opensPaused, type TurnEvent, update } from "#programs/webview/player/turn/state";
import { clickVerb, gesturesOf, verbsOf } from "#programs/webview/player/turn/touch";
import { isLull, upshotOf } from "#programs/webview/player/turn/turn-account";
import { voiceOf } from "#programs/webview/player/turn/voice";
import { asFound, at, calm, clearedBy, cluttered, failing, opened, playing } from "./stories";

const { presenter } = paxos;
const crash: Move = { kind: "crash", node: "Lima" };
const lesson = startTurn(paxos);
/** Free play from step 1, with messages in flight. */
const begun = turnFromPicture(at(calm, 1));
/** Its move leads to step 2. */
const moved = act(begun, crash);
const rested = settle(moved);
const done = settle(begun);
const rewound = rewind(rested, 3);

/** Gives a turn a goal that is never reached, unless `terms` say otherwise. */
function withGoal(turn: Turn, terms: Partial<LabChallenge> = {}, changes: Partial<Turn> = {}): Turn {
  const goal = { id: "goal", title: "Goal", reached: () => false, showMe: () => undefined, ...terms } as LabChallenge;
  return { ...turn, challenge: goal.id, eligible: [goal], ...changes };
}
const pausesFrom = (step: number) => ({ pausesAt: ({ cursor }: { readonly cursor: number }) => cursor >= step });
/** A route that follows a turn's own steps, and asks for a move after `count` of them. */
const hintAfter = (count: number, { run }: Turn = rested) => ({
  route: run.steps.map((step, index) => ({ step, move: index === count ? crash : undefined, before: undefined })),
});

const stateOf = (turn: Turn, kind: Playback["kind"] = "playing"): TurnState => ({
  ...openTurn(turn),
  playback: { kind },
});
const positionOf = ({ cursor, playback, told }: PlayerState): string =>
  `${playback.kind} at ${cursor}${told ? `, told from ${told.from}` : ""}`;
const blockedAt = (step: number) => ({ blockedBy: { rule: "B3", at: step } });
const replayTo = (to: number, restored?: string) => ({ replay: { to, restored } });

test.each<[string, Turn, boolean]>([
  ["free play in mid-run", begun, false],
  ["a goal in mid-run", withGoal(begun), true],
  ["a goal at rest", withGoal(done), false],
  ["a goal with recorded steps ahead", withGoal(rewound), false],
  ["a goal that is played by hand", withGoal(done, { manual: true }), true],
  ["a goal that waits for a move", withGoal(done, pausesFrom(0)), true],
  ["a goal at rest with a hint", withGoal(done, hintAfter(done.length, act(done, crash))), true],
])("whether %s opens paused", (_, turn, isPaused) => expect(opensPaused(turn)).toBe(isPaused));

test.each<[string, Partial<LabChallenge>, Partial<Turn>, string]>([
  ["runs on by itself", {}, {}, "playing at 4"],
  ["stops at the win", {}, { wonAt: 4 }, "paused at 4"],
  ["stops where a rule foils the attempt, and narrates that step", {}, blockedAt(4), "paused at 4, told from 3"],
  ["stops at a moment that the goal depends on", pausesFrom(4), {}, "paused at 4"],
  ["does not stop there twice", pausesFrom(3), {}, "playing at 4"],
  ["does not stop there during “Show me”", pausesFrom(4), { showing: "goal" }, "playing at 4"],
  ["does not stop there after the win", pausesFrom(4), { wonAt: 2 }, "playing at 4"],
  ["stops at a hint", hintAfter(4), {}, "paused at 4"],
  ["passes a win within a replay", {}, { wonAt: 4, ...replayTo(5) }, "playing at 4"],
  ["stops at a foiling rule within a replay", {}, { ...blockedAt(4), ...replayTo(5) }, "paused at 4, told from 3"],
  ["stops at the end of a replay that has won", {}, { wonAt: 2, ...replayTo(4) }, "paused at 4"],
  ["runs on after an undecided replay", {}, replayTo(4), "playing at 4"],
  ["stops after a replay with a rule back on", {}, replayTo(4, "B3"), "paused at 4"],
  ["stops after a replay if the reader takes every step", { manual: true }, replayTo(4), "paused at 4"],
  ["stops after a replay if the goal is waiting", pausesFrom(0), replayTo(4), "paused at 4"],
])("a goal's clock %s", (_, terms, changes, position) => {
  const turn = withGoal(rewound, terms, changes);
  expect(positionOf(update(stateOf(turn), { kind: "due", turn }))).toBe(position);
});

test("free play stops only for the lesson's next prompt", () => {
  const stopOf = (turn: Turn): TurnState => {
    let state = stateOf(turn);
    for (let step = 0; step < 30; step++) state = update(state, { kind: "due", turn: state.mode.turn });
    return state;
  };
  const first = act(lesson, suggestedMove(lesson)!);
  const stops = [first, { ...first, ...replayTo(99) }, moved].map(stopOf);
  expect(stops.map(({ playback }) => playback.kind)).toEqual(["paused", "playing", "playing"]);
  expect(stops[0]!.cursor).toBeGreaterThan(first.cursor + 1);
});

const move: TurnEvent = { kind: "move", move: crash };
const foiled = (step: number, after = latestMove(rested)!): TurnEvent => ({
  kind: "foiled",
  after,
  ...blockedAt(step),
});

test.each<[string, TurnState, TurnEvent, string]>([
  ["a move sets a waiting run going", stateOf(begun, "paused"), move, "playing at 2"],
  ["a move in a held run is narrated", stateOf(begun, "held"), move, "held at 2, told from 1"],
  ["a move by hand holds the run", stateOf(withGoal(begun, { manual: true })), move, "held at 2, told from 1"],
  ["a move waits if the goal needs another", stateOf(withGoal(begun, pausesFrom(0))), move, "paused at 2"],
  ["but not once that is won", stateOf(withGoal(begun, pausesFrom(0), { wonAt: 1 })), move, "playing at 2"],
  ["a winning move stops the clock", stateOf(withGoal(begun, { reached: () => true })), move, "paused at 2"],
  [
    "a move off the route waits while messages are in flight",
    stateOf(withGoal(begun, hintAfter(5, done))),
    move,
    "paused at 2",
  ],
  ["but not if there are none", stateOf(withGoal(done, hintAfter(1))), move, "playing at 10"],
  ["Step holds and narrates", stateOf(rewound), { kind: "step" }, "held at 4, told from 3"],
  ["so does Back", stateOf(rewound), { kind: "back" }, "held at 2, told from 1"],
  ["Back has nothing to narrate at the takeover", stateOf(moved), { kind: "back" }, "held at 1"],
  [
    "the slider narrates a single step, even the last",
    stateOf(rewind(moved, 1)),
    { kind: "go to", cursor: 2 },
    "held at 2, told from 1",
  ],
  ["the slider does not narrate a jump", stateOf(rewound), { kind: "go to", cursor: 5 }, "held at 5"],
  ["the slider adds no step", stateOf(moved), { kind: "go to", cursor: 3 }, "held at 2"],
  ["Undo lets the run go on", stateOf(rested), { kind: "undo" }, "playing at 1"],
  ["Undo waits at a hint", stateOf(withGoal(rested, hintAfter(1))), { kind: "undo" }, "paused at 1"],
  ["Undo waits where the goal does", stateOf(withGoal(rested, pausesFrom(1))), { kind: "undo" }, "paused at 1"],
  ["a late verdict goes back to its step", stateOf(rewound), foiled(2), "paused at 2, told from 1"],
  ["a verdict stops at the current step", stateOf(rewound), foiled(3), "paused at 3, told from 2"],
  ["an early verdict waits for its step", stateOf(rewound), foiled(4), "playing at 3"],
  ["a verdict does not go back past a move", stateOf(rewound), foiled(1), "playing at 3"],
  ["a verdict does not move a held run", stateOf(rewound, "held"), foiled(2), "held at 3"],
  ["a verdict on other moves is ignored", stateOf(rewound), foiled(2, { ...latestMove(rested)! }), "playing at 3"],
  ["so is a second verdict", stateOf({ ...rewound, ...blockedAt(5) }), foiled(2), "playing at 3"],
  ["stopping “Show me” lets the run go on", stateOf(withGoal(rewound)), { kind: "stop showing" }, "playing at 3"],
  ["unless a hint is due", stateOf(withGoal(rewound, hintAfter(3))), { kind: "stop showing" }, "paused at 3"],
])("%s", (_, state, event, position) => expect(positionOf(update(state, event))).toBe(position));

test("Space, Right and Left drive a turn's own clock", () =>
  expect((["toggle", "step", "back"] as const).map((key) => positionOf(applyCommand(stateOf(rewound), key)))).toEqual([
    "held at 3",
    "held at 4, told from 3",
    "held at 2, told from 1",
  ]));

test.each<TurnEvent>([
  { kind: "step" },
  { kind: "move", move: { kind: "crash", node: "Rome" } },
  { kind: "stop showing" },
  { kind: "give up" },
])("“Show me” ends at the event $kind", (event) =>
  expect(update(stateOf(withGoal(moved, {}, { showing: "goal" })), event).mode.turn.showing).toBeUndefined(),
);

test("a hint is toggled, and on a route lasts only until the next move", () => {
  const hint = (state: TurnState) => update(state, { kind: "hint" });
  const isOfferedAgain = (turn: Turn) => hint(update(hint(stateOf(turn)), move)).mode.hint !== undefined;
  expect([withGoal(begun), withGoal(begun, hintAfter(1))].map(isOfferedAgain)).toEqual([false, true]);
});

test.each<TurnEvent>([
  { kind: "replay", off: ["B3"] },
  { kind: "change", changes: { off: ["B3"] } },
])("a $kind repeats the reader's moves, or waits at the start if there are none", (event) => {
  const midReplay = { ...rewind(rested, 1), ...replayTo(3) };
  const states = [moved, midReplay, begun].map((turn) => update(stateOf(turn, "held"), event));
  expect(states.map(({ playback, mode, setup }) => [playback.kind, latestMove(mode.turn)?.move, setup.off])).toEqual([
    ["playing", crash, ["B3"]],
    ["playing", crash, ["B3"]],
    ["paused", undefined, ["B3"]],
  ]);
});

test.each<[string, Turn, (state: TurnState) => PlayerState, string]>([
  ["a move", begun, (state) => update(state, move), "told selected notice"],
  ["starting over", moved, (state) => update(state, { kind: "start over" }), "playback told selected notice compared"],
  ["entering a turn", moved, (state) => enterTurn(state, begun), "animation told selected notice compared"],
  ["opening the lesson", begun, beginFreePlay, "playback animation told selected notice compared side"],
  [
    "choosing a goal",
    moved,
    (state) => beginChallenge(state, "twoValues"),
    "playback told selected notice compared side",
  ],
])("what %s stops and clears", (_, turn, change, cleared) => expect(clearedBy(stateOf(turn), change)).toBe(cleared));

test("a change of rules starts a route over, instead of repeating its moves", () => {
  const { playback, cursor } = update(stateOf(withGoal(moved, hintAfter(1))), { kind: "replay", off: ["B3"] });
  expect([playback.kind, cursor < moved.cursor]).toEqual(["paused", true]);
});

test("a goal's healthy system is kept going for a while after the last move, until it is won", () => {
  const last = rewind(done, done.length - 1);
  const longAgo = { from: done.length - 150 };
  const turns = [
    withGoal(last),
    withGoal(last, {}, longAgo),
    withGoal(last, {}, { wonAt: 2 }),
    withGoal(last, {}, { showing: "goal" }),
    last,
  ];
  const isWoken = (turn: Turn) => update(stateOf(turn), { kind: "due", turn }).mode.turn.wokenAt === done.length;
  expect(turns.map(isWoken)).toEqual([true, false, false, false, false]);
});

test("a move keeps the old attempt for Compare only if it discards some of the reader's run", () => {
  const replacedBy = (turn: Turn) =>
    update(stateOf(turn), { kind: "move", move: { kind: "crash", node: "Rome" } }).replaced?.length;
  expect([rewound, moved, rewind(done, 3)].map(replacedBy)).toEqual([rested.length, undefined, undefined]);
});

describe("taking over", () => {
  test("keeps a still picture still, and a playing one playing", () =>
    expect([at(calm, 4), playing(at(calm, 4))].map(yourTurn).map(positionOf)).toEqual(["paused at 4", "playing at 4"]));

  test("keeps the story's conclusion on the card until something happens", () => {
    const state = yourTurn(at(calm, 9));
    const details = [state, update(state, move)].map((each) => upshotOf(each, presenter)?.detail);
    expect(details.map((detail) => detail === calm.scenario.claim)).toEqual([true, false]);
  });

  test("after the opening story, begins the first goal instead", () => {
    const opening = openFirstView(paxos, { lab: "paxos" });
    const turns = [opening, at(opening, opening.length), at(opening, 1)].map(yourTurn);
    expect(turns.map(({ mode }) => [mode.turn.challenge !== undefined, mode.conclusion])).toEqual([
      [true, undefined],
      [true, undefined],
      [false, undefined],
    ]);
  });

  test("a counterexample is a run that the checker has found with a rule off", () => {
    const found = asFound(failing);
    expect([found, failing, asFound(calm)].map(isCounterexample)).toEqual([true, false, false]);
  });

  test("a counterexample goes on from the cursor, and once it has failed becomes a goal from the start", () => {
    const turns = [4, 10].map((cursor) => turnIn(yourTurn(at(asFound(failing), cursor)))!);
    expect(turns.map(({ cursor, challenge, showing }) => [cursor, challenge !== undefined, showing])).toEqual([
      [4, true, undefined],
      [0, true, undefined],
    ]);
  });

  test("a scenario's goal begins once its script has played to the end", () => {
    const end = { ...at(calm, 9), scenario: { ...calm.scenario, goal: opened("goal-fewest").scenario.goal! } };
    const others = [at(calm, 9), at(end, 8), cluttered(end), asFound(end)];
    expect([end, ...others].map(awaitsGoal)).toEqual([true, false, false, false, false]);
  });

  test("the lesson offers Undo only for moves that were made outside it", () => {
    const turns = [moved, begun, act(lesson, crash)];
    expect(turns.map((turn) => beginFreePlay(stateOf(turn)).notice?.undo?.length)).toEqual([2, undefined, undefined]);
  });
});

describe("the pace", () => {
  test("lingers before a recorded move, except at the takeover or in a replay", () => {
    const before = rewind(act(advance(begun), crash), 2);
    const turns = [before, { ...before, ...replayTo(3) }, { ...before, length: 2 }, rewind(moved, 1), rewound];
    expect(turns.map((turn) => dwellOf(turn) > 0)).toEqual([true, false, false, false, false]);
  });

  test("idles when all is well, but not after a fault or during “Show me”", () =>
    expect([done, begun, act(done, crash), { ...done, showing: "goal" }].map(isIdling)).toEqual([
      true,
      false,
      false,
      false,
    ]));

  test("slows down for the latest line up to the cursor", () => {
    const lastLine = (turn: Turn) => accountOf(turn, presenter).at(-1)!.at;
    expect([moved, rewind(rested, 2), rested].map((turn) => latestNews(turn, presenter))).toEqual([
      2,
      2,
      lastLine(rested),
    ]);
  });

  test("the clock runs up to the next step, and is set only by a change of step or run", () => {
    const clock = new LiveClock();
    const start = done.run.schedules[3]!.now;
    clock.follow(done.run, 3);
    expect([clock.tick(0, start + 1), clock.now]).toEqual([false, start]);
    expect([clock.tick(60_000, start + 1), clock.now]).toEqual([true, start + 1]);
    clock.follow(done.run, 3);
    expect([clock.tick(16, start), clock.now]).toEqual([true, start + 1]);
    clock.follow(done.run.fork(3), 3);
    expect(clock.now).toBe(start);
  });
});

describe("records", () => {
  const before = withGoal(begun, { reached: () => true });
  const won = act(before, crash);

  test.each<[string, number | undefined, Turn, Turn, number | undefined]>([
    ["a first win sets one", undefined, before, won, 1],
    ["a shorter win improves it", 2, before, won, 1],
    ["an equal win does not", 1, before, won, undefined],
    ["nor does “Show me”", undefined, before, { ...won, wasShown: true }, undefined],
    ["nor a win that was already there", undefined, won, won, undefined],
    ["nor a change of goal", undefined, begun, won, undefined],
    ["nor following a route", undefined, before, withGoal(won, hintAfter(1)), undefined],
  ])("%s", (_, known, from, to, moves) => {
    const records = new Map(known ? [["goal", { moves: known }]] : []);
    const next = withNewWins(records, from, to);
    expect(next === records ? "unchanged" : next.get("goal")?.moves).toBe(moves ?? "unchanged");
  });

  test("the next goal has neither a record nor a win in this turn", () => {
    const first = nextGoal(paxos, new Map())!;
    const second = nextGoal(paxos, new Map([[first.id, { moves: 1 }]]))!;
    expect(second).not.toBe(first);
    expect(nextGoal(paxos, new Map(), [first.id])).toBe(second);
  });

  test("a move that leaves the lesson does not end it", () => {
    expect(endsLesson(act(lesson, crash))).toBe(false);
  });
});

describe("the card", () => {
  const voice = (state: TurnState, outcome: Partial<Outcome> = {}, hasGestures = true) => {
    const { turn } = state.mode;
    const account = { lines: accountOf(rewind(turn, turn.length), presenter), cursor: turn.cursor };
    return voiceOf(
      state,
      presenter,
      { tone: "plain", title: "", text: "", offers: [], ...outcome },
      account,
      hasGestures,
    );
  };
  const hinted = (turn: Turn) => update(stateOf(turn), { kind: "hint" });
  const text = "Try it.";
  const broken = turnFromPicture(at(failing, 10));
  const fault = expect.stringContaining("Lima");

  test("sums up only when the run is paused, at rest or has nothing moving", () => {
    const held = worldAt(begun).packets.reduce(
      (turn, { id }) =>
        act(
          turn,
          movesFor(turn, { kind: "packet", packet: id }).find(({ kind }) => kind === "hold")!,
        ),
      begun,
    );
    const states = [stateOf(begun), stateOf(begun, "paused"), stateOf(rested), stateOf(held)];
    expect(states.map(isLull)).toEqual([false, true, true, true]);
    expect(states.map((state) => upshotOf(state, presenter) !== undefined)).toEqual([false, true, true, true]);
  });

  test("explains the step that the reader has gone back to", () => {
    const headlines = [stateOf(rewound, "held"), stateOf(rewound, "paused"), stateOf(rested, "held")].map(
      (state) => upshotOf(state, presenter)?.headline,
    );
    expect(headlines).toEqual([
      stepAtCursor(rewound, presenter)!.what,
      outlookOf(rewound).headline,
      outlookOf(rested).headline,
    ]);
  });

  test.each<[string, TurnState, Partial<Outcome>, object]>([
    ["opens free play with the gestures", stateOf(begun), {}, { isOpening: true, fault: "", isHarm: false }],
    ["omits them under a prompt", stateOf(begun), { text }, { isOpening: false, said: text, more: "" }],
    ["keeps them under a goal", stateOf(withGoal(begun)), { text }, { isOpening: true }],
    ["omits them under a hint", hinted(withGoal(begun)), { text }, { isOpening: false }],
    ["omits them after “Show me”", stateOf(withGoal(begun, {}, { wasShown: true })), { text }, { isOpening: false }],
    ["omits them in a replay", stateOf(withGoal(begun, {}, replayTo(3))), { text }, { isOpening: false }],
    ["omits them under a goal at rest", stateOf(withGoal(done)), { text }, { isOpening: false }],
    ["puts the reader's fault first, and only there", stateOf(moved), {}, { isOpening: false, fault, said: "" }],
    ["puts it before a prompt", stateOf(moved), { text }, { fault, said: text }],
    ["puts it before a goal", stateOf(withGoal(moved)), { text }, { fault }],
    ["lets a verdict stand alone", stateOf(withGoal(moved)), { text, tone: "foiled" }, { fault: "" }],
    ["lets a hint stand alone", hinted(withGoal(moved)), { text }, { fault: "" }],
    [
      "adds a aside to how things stand",
      stateOf(done),
      { aside: "Odd." },
      { said: outlookOf(done).headline, more: "Odd.", isHarm: false },
    ],
    ["adds it to a goal at rest", stateOf(done), { text, aside: "Odd." }, { more: "Odd." }],
    ["withholds it from a goal while the run goes on", stateOf(begun), { text, aside: "Odd." }, { more: "" }],
    ["reports a violation at once", stateOf(broken), {}, { isHarm: true, said: outlookOf(broken).headline }],
    ["does not colour a prompt as harm", stateOf(broken), { text }, { isHarm: false }],
  ])("%s", (_, state, outcome, expected) => expect(voice(state, outcome)).toMatchObject(expected));

  test("follows the latest line up to the cursor with the situation, unless that line is an effect", () => {
    const lines = [
      { at: 1, kind: "effect", text: "Oslo asks" },
      { at: 2, kind: "move", text: "Ask “Why?”" },
      { at: 2, kind: "goal", text: "Won" },
      { at: 3, kind: "effect", text: "Later" },
    ] as const;
    const outcome = { tone: "plain", title: "", text: "", offers: [] } as const;
    expect([1, 2].map((cursor) => voiceOf(stateOf(begun), presenter, outcome, { lines, cursor }, true))).toMatchObject([
      { said: "Oslo asks.", more: "" },
      { said: "You: Ask “Why?”", more: outlookOf(begun).headline },
    ]);
  });

  test("drops a long opening's second sentence only to make room for the gestures", () => {
    const more = (length: number, hasGestures: boolean) => {
      const state = stateOf(turnFromPicture(at(calm, 9)));
      const conclusion = "x".repeat(length - outlookOf(state.mode.turn).headline.length);
      return voice({ ...state, mode: { ...state.mode, conclusion } }, {}, hasGestures).more !== "";
    };
    expect([more(149, true), more(150, true), more(150, false)]).toEqual([true, false, true]);
  });

  test("has no line of gestures where there are none", () =>
    expect(voice(stateOf(begun), {}, false).isOpening).toBe(false));
});

describe("what the card offers", () => {
  /** Marks the main button with a star. */
  function cardOf(state: TurnState, isPage = true): string {
    const { title, text, aside, offers } = outcomeOf(state, { ...presenter, rule: (id) => id }, isPage);
    const buttons = offers.map(({ event, isMain }) => event.kind + (isMain ? "*" : ""));
    return [title, text, aside, buttons.join(", ")].filter(Boolean).join(" | ").replace(statement, "…");
  }
  const { statement } = paxos.rules.find(({ id }) => id === "B3")!;
  const goal = (turn: Turn, terms: Partial<LabChallenge> = {}, changes: Partial<Turn> = {}, kind?: Playback["kind"]) =>
    stateOf(withGoal(turn, { hint: "Do this.", ...terms }, changes), kind);
  const hinted = (state: TurnState) => update(state, { kind: "hint" });
  const status = () => "Half way.";
  const allowed = () => "That is fine.";

  test.each<[string, TurnState, string]>([
    ["under a running goal", goal(begun, { status }), "Goal | hint"],
    ["at a takeover that is paused", goal(begun, { status }, {}, "paused"), "Goal | Half way. | toggle, hint"],
    ["when the reader takes every step", goal(begun, { manual: true }, {}, "held"), "Goal | hint"],
    [
      "when the goal has stopped the clock",
      goal(begun, pausesFrom(0), {}, "paused"),
      "Goal | Time has stopped, so that you can step in. | toggle, hint",
    ],
    ["when the reader has stopped it", goal(begun, pausesFrom(0), {}, "held"), "Goal | toggle, hint"],
    ["after a crash", goal(moved), "Goal | move, hint"],
    [
      "when the run is over",
      goal(done, { status }),
      "Goal | Half way. | Not this time: the run is over. | start over, hint",
    ],
    ["at a route's hint", goal(begun, hintAfter(1), {}, "paused"), "Your move | Do this. | hint"],
    ["for a hint", hinted(goal(begun)), "Goal | Do this. | show me, hint"],
    ["for a hint after a move", hinted(goal(moved)), "Goal | From the start: Do this. | start over, show me, hint"],
    [
      "for a hint that the checker solves",
      hinted(goal(moved, { property: "passed" })),
      "Goal | Do this. | solve, hint",
    ],
    ["for a hint on a route", hinted(goal(begun, hintAfter(1))), "Goal | move*, show me, hint"],
    [
      "for a hint that is not yet due",
      hinted(goal(begun, hintAfter(4, done))),
      "Goal | Let it run for now. | show me, hint",
    ],
    ["during “Show me”", goal(moved, {}, { showing: "goal" }), "One way to do it | stop showing"],
    ["during a replay", goal(moved, {}, replayTo(3)), "Replaying your moves"],
    ["during a replay with a rule back on", goal(moved, {}, replayTo(3, "B3")), "Replaying your moves | With “B3” on."],
    [
      "after that replay",
      goal(moved, {}, replayTo(2, "B3")),
      "“B3” prevents it | With the rule on, your moves no longer reach the goal. … | challenge*, start over",
    ],
    ["before a rule foils the attempt", goal(moved, {}, blockedAt(3)), "Goal | move, hint"],
    [
      "once it has",
      goal(moved, {}, blockedAt(2)),
      "One rule stopped you: “B3” | … Without it, the same moves win. | replay*, start over",
    ],
    ["for an apparent win", goal(moved, { allowed }), "Close, but that is allowed | That is fine. | start over*"],
    ["in a paused takeover", stateOf(begun, "paused"), "Your move | lesson, toggle*"],
    ["at the end of a takeover", stateOf(done), "Your move | lesson*"],
  ])("%s", (_, state, card) => expect(cardOf(state)).toBe(card));

  test.each<[string, Partial<LabChallenge>, Partial<Turn>, boolean, RegExp]>([
    ["leads to the next goal", {}, {}, true, /^Done: Goal .* challenge\*$/],
    ["leads nowhere within a text", {}, {}, false, /^Done: Goal .* start over$/],
    ["that was shown is left to repeat", {}, { wasShown: true }, true, /^Shown: Goal .*\| start over\*$/],
    ["on a route offers nothing", hintAfter(1), {}, true, /^You made it fail \|[^|]*$/],
  ])("a win %s", (_, terms, changes, isPage, card) => {
    const turn = act(withGoal(begun, { ...terms, reached: ({ cursor }) => cursor > 1 }, changes), crash);
    expect(cardOf(stateOf(turn), isPage)).toMatch(card);
  });

  test("within a text, has neither a Play button nor the lesson", () =>
    expect([goal(begun, {}, {}, "paused"), stateOf(done)].map((state) => cardOf(state, false))).toEqual([
      "Goal | hint",
      "Your move",
    ]));

  test("the reader has made a protocol fail only by winning on a route, or without a guarding rule", () => {
    const without = { setup: { ...moved.setup, off: ["B3"] }, wonAt: 2 };
    const guards = ["B3"];
    const turns = [
      withGoal(moved, hintAfter(1), { wonAt: 2 }),
      withGoal(moved, { guards }, without),
      withGoal(moved, hintAfter(1)),
      withGoal(moved, { guards }, { wonAt: 2 }),
      withGoal(moved, {}, without),
    ];
    expect(turns.map(hasMadeItFail)).toEqual([true, true, false, false, false]);
  });
});

describe("what a click does", () => {
  const brief = (...needed: Move["kind"][]): MoveSource => ({ ...begun, accepts: () => true, needed });

  test.each<[string, Turn, MoveSource, string]>([
    ["free play", begun, begun, "crash hold cut"],
    ["a goal that is played by hand", withGoal(begun, { manual: true }), begun, "crash deliver cut"],
    ["a route", withGoal(begun, hintAfter(1)), begun, "crash deliver cut"],
    ["a page, whatever its goal needs", begun, { ...begun, needed: [] }, "crash hold cut"],
    ["a text whose goal needs a restart", begun, brief("restart"), "crash"],
    ["a text whose goal needs a loss and a partition", begun, brief("drop", "isolate"), "hold cut"],
  ])("is explained for %s", (_, turn, source, verbs) =>
    expect(
      gesturesOf(turn, source)
        .map(({ verb }) => verb)
        .join(" "),
    ).toBe(verbs),
  );

  test("concerns the message that was clicked", () => {
    const [first, second] = worldAt(begun).packets.map(({ id }) =>
      verbsOf(begun, begun, { kind: "packet", packet: id }, presenter),
    );
    expect(first!.map(({ text }) => text)).toEqual(["Hold", "Deliver", "Drop"]);
    expect(act(begun, first![2]!.move).run.steps[1]!.action).toEqual({
      type: "drop",
      packet: worldAt(begun).packets[0]!.id,
    });
    expect(second).not.toEqual(first);
  });

  test("is never a node's request, which has a button", () => {
    const verbs = [{ text: "", move: suggestedMove(lesson)! }];
    expect([clickVerb(verbs, { kind: "node", node: "Oslo" }), clickVerb(verbs, { kind: "packet", packet: 1 })]).toEqual(
      [undefined, verbs[0]],
    );
  });

  test("is limited within a text to the basic moves and those that the goal needs", () => {
    const turn = withGoal(begun, {
      route: [{ step: done.run.steps[0]!, move: { kind: "pause", node: "Oslo" }, before: undefined }],
    });
    const offered = (source: MoveSource) =>
      (["crash", "pause", "isolate"] as const).filter((kind) => source.accepts?.({ kind, node: "Oslo" }) !== false);
    expect([turnSource(turn, true), turnSource(turn)].map(offered)).toEqual([
      ["crash", "pause"],
      ["crash", "pause", "isolate"],
    ]);
  });
});
