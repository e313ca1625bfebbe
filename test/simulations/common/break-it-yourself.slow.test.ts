// After a rule's counterexample, “Your turn” challenges the reader to cause the failure, and its hints must lead there.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { historyEvents } from "#simulator/kernel/client-history";
import { searchSafety } from "#simulator/lab-kit/checks/ablation";
import { isPossible, moveLabel } from "#simulator/lab-kit/moves/moves";
import { shownMove } from "#simulator/lab-kit/play/show-me";
import { hasLeftRoute, hintOf, isAtRest, outlookOf } from "#simulator/lab-kit/play/turn";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { violationsUpTo } from "#simulator/lab-kit/story/violations";
import { findLab } from "#simulations/index";
import { statedRules } from "#simulations/descriptions";
import { applyVocabulary, formatPhrase } from "#simulator/views/presenter";
import { breakRuleRequest, showRuleCounterexample } from "#programs/webview/player/search/searches";
import { runForLink } from "#programs/webview/player/share/share";
import { openFirstView } from "#programs/webview/player/state/opening";
import { openRun } from "#test/pages/player/open-run";
import { fromSavedLab, toSavedLab } from "#programs/webview/player/state/saved-state";
import { linkCharactersMax, writeRunLink } from "#programs/wire/link-text";
import { savedLabSchema } from "#programs/wire/run";
import { type PlayerState, recordingOf, type TurnState, plainStory } from "#programs/webview/player/state/player-state";
import { presenterWithVocabulary } from "#programs/webview/player/state/selectors";
import { describePosition, headlineOf } from "#programs/webview/player/story/headline";
import { yourTurn } from "#programs/webview/player/turn/entering";
import { hasMadeItFail, outcomeOf } from "#programs/webview/player/turn/outcome";
import { update } from "#programs/webview/player/turn/state";
import { isTested, testedRows } from "../selection";
import { isPlaying } from "#programs/webview/player/state/playback";

function counterexample(id: string, ruleId: string): PlayerState {
  const lab = findLab(id)!;
  const rule = lab.rules.find((one) => one.id === ruleId)!;
  const request = breakRuleRequest(lab, rule);
  const result = runToEnd(searchSafety(lab, request));
  return showRuleCounterexample(openFirstView(lab, { lab: id }), rule, request, result, 1);
}

/** A turn has higher limits than the checker, so it may set more timers, which changes their ids. */
const effectsOf = (state: PlayerState) =>
  recordingOf(state).events.map(({ action, at, node, sent }) => [action.type, at, node, sent]);

const outcomeIn = (state: TurnState) => outcomeOf(state, state.lab.presenter);
const hintIn = (state: TurnState) => outcomeIn(update(state, { kind: "hint" }));
const nextMoveIn = ({ mode }: TurnState) => hintOf(mode.turn)?.move;

/** Lets the clock run, and “Show me” move, until the player stops. */
function watch(start: TurnState): TurnState {
  let state = start;
  while (isPlaying(state)) {
    const { turn } = state.mode;
    const move = shownMove(turn);
    if (!move && isAtRest(turn)) break;
    state = update(state, move ? { kind: "shown move", move } : { kind: "due", turn });
  }
  return state;
}

/** Returns each state in which the player waits for a reader who takes every hint, however late. */
function followHints(state: TurnState): readonly TurnState[] {
  const move = nextMoveIn(state);
  if (!move || !isPossible(state.mode.turn, move)) return [state];
  return [state, ...followHints(watch(update(state, { kind: "move", move, now: 1e6 })))];
}

const hintsOf = (states: readonly TurnState[]): readonly string[] =>
  states.flatMap(({ mode: { turn } }) => (hintOf(turn) ? moveLabel(turn, hintOf(turn)!.move) : []));

/** Returns the turn as it comes back from a hidden pane, and from a stored run. */
const resumed = (state: TurnState) =>
  [
    fromSavedLab(state.lab, savedLabSchema.parse(JSON.parse(JSON.stringify(toSavedLab(state))))),
    openRun(state.lab, runForLink(state)),
  ] as readonly TurnState[];

const located = ["raft", "paxos", "dynamo", "gfs", "spanner"].flatMap((id) =>
  [...new Set(statedRules.flatMap((rule) => (rule.lab === id ? rule.id : [])))].map((rule) => [id, rule] as const),
);

it.each(testedRows(located))("leads to the failure of %s without %s, by hints and by “Show me”", async (id, rule) => {
  const end = counterexample(id, rule);
  const start = yourTurn({ ...end, cursor: 0 });
  expect([start.setup.off, isPlaying(start), violationsUpTo(start.mode.turn)]).toEqual([end.setup.off, false, []]);
  const failure = formatPhrase(
    end.lab.presenter.violation(
      violationsUpTo({ ...end, run: recordingOf(end), cursor: end.length })[0]!.property.id,
      recordingOf(end),
      end.length,
    ),
    end.lab.presenter,
  );
  expect(outcomeIn(start).text).toContain(failure);
  const shown = watch(update(start, { kind: "show me", id: "counterexample" }));
  const waits = followHints(start);
  const continued = resumed(waits.at(-2)!).map((state) => followHints(state).at(-1)!);
  expect((await writeRunLink("vscode://idsrg", runForLink(shown))).length).toBeLessThan(linkCharactersMax);
  for (const broken of [waits.at(-1)!, shown, ...continued]) {
    expect([outcomeIn(broken).title, outlookOf(broken.mode.turn).tone]).toEqual(["You made it fail", "bad"]);
    expect(effectsOf(broken)).toEqual(effectsOf(end));
  }
});

it.runIf(isTested("paxos"))("leads from a failure that has played to the simulation's own goal about that rule", () => {
  const end = counterexample("paxos", "promise");
  const start = yourTurn({ ...end, cursor: end.length });
  expect([start.mode.turn.challenge, start.setup.off]).toEqual(["twoValues", ["promise"]]);
  expect(hasMadeItFail(watch(update(start, { kind: "show me", id: "twoValues" })).mode.turn)).toBe(true);
});

describe("Dynamo without overlapping quorums", () => {
  const end = counterexample("dynamo", "overlap");
  const [start, waiting, broken] = followHints(yourTurn(end)) as [TurnState, TurnState, TurnState];

  it("leaves the requests to the reader, and says what the timing depends on", () => {
    expect(hintsOf([start, waiting, broken])).toEqual(["Add book at A", "Read at B"]);
    expect(hintIn(waiting).text).toContain("Act before A's message reaches B.");
  });

  it("does not fail for a reader who lets the moment pass, and offers a way back", () => {
    const late = watch(update(waiting, { kind: "toggle" }));
    const asked = update(late, { kind: "move", move: nextMoveIn(waiting)! });
    const read = watch(update(asked, { kind: "toggle" }));
    expect(isAtRest(read.mode.turn)).toBe(true);
    expect([hintIn(read).offers[0]?.label, violationsUpTo(read.mode.turn)]).toEqual(["Go back to that run", []]);
    expect(outcomeIn(update(read, { kind: "back to hint" }))).toEqual(hintIn(waiting));
    expect(hasMadeItFail(watch(update(read, { kind: "show me", id: "counterexample" })).mode.turn)).toBe(true);
  });

  it("says that the clock has stopped whenever it waits in the middle of a race", () => {
    expect([isPlaying(waiting), outcomeIn(waiting).title]).toEqual([false, "Your move"]);
  });

  it("waits for a reader who finds another order of moves, while their messages are in flight", () => {
    const other = update(start, { kind: "move", move: nextMoveIn(waiting)! });
    expect([hasLeftRoute(other.mode.turn), isPlaying(other), isAtRest(other.mode.turn)]).toEqual([true, false, false]);
  });

  it("waits at the hint again after Undo and Start over", () => {
    const undone = update(broken, { kind: "undo" });
    const again = update(broken, { kind: "start over" });
    expect([undone, again].map(hintIn)).toEqual([waiting, start].map(hintIn));
    expect([isPlaying(undone), isPlaying(again)]).toEqual([false, false]);
  });

  it("is the same challenge once it has been put away and resumed", () => {
    for (const state of [start, waiting, broken])
      for (const back of resumed(state)) {
        expect([outcomeIn(back), hintIn(back)]).toEqual([outcomeIn(state), hintIn(state)]);
        expect(hintIn(update(back, { kind: "start over" }))).toEqual(hintIn(start));
      }
  });

  it("resumes as free play, with its moves, if the counterexample no longer fits", () => {
    const saved = toSavedLab(waiting);
    const turn = { ...saved.turn!, route: saved.turn!.route!.slice(1) };
    const back = fromSavedLab(end.lab, { ...saved, turn }) as TurnState;
    expect([back.mode.turn.challenge, effectsOf(back)]).toEqual([undefined, effectsOf(waiting)]);
  });

  it("gives way to free play when the rule is switched back on", () => {
    const mended = update(broken, { kind: "change", changes: { off: [] } });
    expect([mended.mode.turn.challenge, mended.setup.off]).toEqual([undefined, []]);
  });

  it("keeps the steps already watched if the reader takes over in mid-run", () => {
    expect(yourTurn({ ...end, cursor: 3 }).cursor).toBe(3);
  });

  it("shows N and the R and W in force", () => {
    const { presenter } = end.lab;
    const diagram = diagramOfRun(start.mode.turn, { width: 700, height: 420 }, { presenter, live: true });
    expect(JSON.stringify(diagram).replaceAll("\u00a0", " ")).toMatch(/N = 3.*R = 1.*W = 2/);
  });
});

it("leads to unbroken free play without the rule if the run has no violation to cause", () => {
  const { setup, mode } = yourTurn({ ...counterexample("clocks", "IR2"), length: 1, cursor: 1 });
  expect([setup.off, mode.turn.challenge, violationsUpTo(mode.turn)]).toEqual([["IR2"], undefined, []]);
});

it("leaves the reordering of GFS's two mutations to the reader", () => {
  expect(hintsOf(followHints(yourTurn(counterexample("gfs", "serialOrder")))).at(-1)).toMatch(
    /^Deliver (?!Push).* to S2$/,
  );
});

it("loses a write that Raft's client has seen acknowledged, without the election restriction", () => {
  const end = counterexample("raft", "upToDate");
  expect(historyEvents(recordingOf(end).history).map(({ type }) => type)).toEqual(["call", "answer"]);
  expect(formatPhrase(headlineOf(end, end.lab.presenter).phrase, end.lab.presenter)).toBe(
    "The new leader, S2, lacks “x=1”, which was already committed.",
  );
});

it.each(["B2", "B3"])("never names a rule by its label beside Paxos Made Simple, without %s", (rule) => {
  const end = counterexample("paxos", rule);
  const presenter = presenterWithVocabulary(end.lab, "today");
  const captions = recordingOf(end).steps.map((_, at) =>
    describePosition({ ...end, mode: plainStory, cursor: at + 1 }, presenter),
  );
  const titles = [...recordingOf(end).model.properties, ...end.lab.scenarios.filter(({ off }) => off.includes(rule))];
  const texts = [...captions, ...titles.map(({ title }) => applyVocabulary(title, presenter))];
  expect(texts.filter((text) => /\bB[123]\b/.test(text))).toEqual([]);
});

describe("GFS without waiting for the old lease", () => {
  const states = followHints(yourTurn(counterexample("gfs", "leaseExpiry")));

  it("lets the client retry more often than the checker did", () => {
    expect(states[0]!.setup.parameters["attempts"]).toBe(999);
  });

  it("names a message in its hints as the picture does", () => {
    expect(hintsOf(states)).toContain("Deliver “who is primary?” to Master");
  });

  it("still shows the old holder as a primary, and both leases", () => {
    const { mode, lab } = states.at(-1)!;
    const diagram = diagramOfRun(mode.turn, { width: 700, height: 420 }, { presenter: lab.presenter, live: true });
    const drawn = JSON.stringify(diagram).replaceAll("\u00a0", " ");
    expect(["stale primary", "S1's lease", "S2's lease"].filter((words) => !drawn.includes(words))).toEqual([]);
  });
});
