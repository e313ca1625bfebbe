// The player's state in “Your turn”: entering it, acting, stepping, and returning to it by reload or link.
import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { isAtRest, movesOf } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { findLab } from "#simulations/index";
import { formatPhrase } from "#simulator/views/presenter";
import { runForLink } from "#programs/webview/player/share/share";
import { applyCommand } from "#programs/webview/player/state/keys";
import { seek } from "#programs/webview/player/state/moves";
import { followLink, openFirstView, openTarget } from "#programs/webview/player/state/opening";
import { isPlaying } from "#programs/webview/player/state/playback";
import { type PlayerState, recordingOf, type TurnState, turnIn } from "#programs/webview/player/state/player-state";
import { headlineOf } from "#programs/webview/player/story/headline";
import { picturedState, storyOf } from "#programs/webview/player/story/story";
import { actOnStory, yourTurn } from "#programs/webview/player/turn/entering";
import { update } from "#programs/webview/player/turn/state";
import { withOtherStep } from "#test/pages/player/other-step";

const raft = findLab("raft")!;
const poster = (lab: Lab = raft): PlayerState => openFirstView(lab, { lab: lab.id });
const crash = { kind: "crash", node: "S1" } as const;
const crashed = (): TurnState => update(yourTurn(poster()), { kind: "move", move: crash });

function playOn(start: TurnState, steps = 700): TurnState {
  let state = start;
  for (let step = 0; step < steps && !isAtRest(state.mode.turn); step++)
    state = update(state, { kind: "due", turn: state.mode.turn });
  return state;
}

it("acts on the state that the poster shows, and sets the run going", () => {
  const { cursor } = picturedState(poster());
  expect(cursor).toBeGreaterThan(0);
  expect(actOnStory(poster(), crash)).toMatchObject({
    playback: { kind: "playing" },
    cursor: cursor + 1,
    mode: { turn: { from: cursor } },
  });
});

it("ignores a step that fell due before the user paused or acted", () => {
  const state = crashed();
  for (const later of [update(state, { kind: "toggle" }), update(state, { kind: "undo" })])
    expect(update(later, { kind: "due", turn: state.mode.turn })).toBe(later);
});

it("keeps the abandoned attempt for Compare when the user acts at an earlier step", () => {
  const end = playOn(crashed());
  const next = update(applyCommand(end, "start") as TurnState, { kind: "move", move: { kind: "crash", node: "S2" } });
  expect([next.length, next.replaced?.length]).toEqual([end.mode.turn.from + 1, end.length]);
});

it("follows a link from a turn back to the story, which can be undone", () => {
  const state = crashed();
  const story = followLink(state, { lab: "raft", scenario: state.scenario.id, step: 3 });
  expect([story.mode.kind, story.cursor, story.notice?.undo?.mode]).toEqual(["story", 3, state.mode]);
});

describe("a pause", () => {
  const moves: readonly Move[] = [crash, { kind: "isolate", node: "S2" }];
  const make = (start: TurnState): TurnState =>
    moves.reduce((state, move) => update(state, { kind: "move", move }), start);

  it("holds through any number of moves, which happen at one instant, until the user presses Play", () => {
    const paused = update(yourTurn(poster()), { kind: "toggle" });
    const arranged = make(paused);
    const times = recordingOf(arranged)
      .steps.slice(paused.cursor)
      .map(({ at }) => at);
    expect([isPlaying(arranged), times.length > 1, new Set(times).size]).toEqual([false, true, 1]);
    expect(isPlaying(make(update(paused, { kind: "toggle" })))).toBe(true);
  });

  it("keeps one of the paper's figures still until the first move", () => {
    const figure = yourTurn(openTarget(raft, { lab: "raft", scenario: "seven-logs" }));
    expect([isAtRest(figure.mode.turn), isPlaying(figure)]).toEqual([false, false]);
    expect(isPlaying(update(figure, { kind: "move", move: crash }))).toBe(true);
  });

  it("lets the time slider cross a move of several steps in both directions", () => {
    const isolated = update(yourTurn(poster()), { kind: "move", move: { kind: "isolate", node: "S2" } });
    const back = update(isolated, { kind: "go to", cursor: isolated.cursor - 1 });
    expect(back.cursor).toBe(movesOf(isolated.mode.turn)[0]!.before);
    expect(update(back, { kind: "go to", cursor: back.cursor + 1 }).cursor).toBe(isolated.cursor);
  });
});

describe("a scenario's goal", () => {
  const paxos = findLab("paxos")!;
  const opened = (): TurnState => yourTurn(openTarget(paxos, { lab: "paxos", scenario: "goal-fewest" }));

  it("is a challenge in which the user takes every step, and is won at the step that reaches it", () => {
    let state = opened();
    for (let step = 0; step < 50 && state.mode.turn.won.length === 0; step++) {
      const moves = allMoves(state.mode.turn);
      const move = moves.find(({ kind }) => kind === "deliver") ?? moves.find(({ kind }) => kind === "request")!;
      state = update(state, { kind: "move", move });
      expect(isPlaying(state)).toBe(false);
    }
    const { decidedAt } = recordingOf(state)
      .verdicts()
      .find(({ property }) => property === "passed")!;
    expect([state.mode.turn.won, decidedAt]).toEqual([["goal:goal-fewest"], state.cursor]);
  });

  it("outlasts a link, and a rule that is switched off", () => {
    const changed = update(opened(), { kind: "change", changes: { off: [paxos.rules[0]!.id] } });
    const linked = turnIn(openTarget(paxos, runForLink(changed)));
    expect([linked?.challenge, linked?.setup.off]).toEqual(["goal:goal-fewest", [paxos.rules[0]!.id]]);
  });
});

describe("scripted text", () => {
  const { scenario } = poster();

  it.each([{ parameters: { servers: 5 } }, { seed: 99 }])(
    "goes with %o, and the run ends with an outcome",
    (change) => {
      const state = openTarget(raft, { lab: "raft", scenario: scenario.id, ...change });
      expect(formatPhrase(headlineOf(state, raft.presenter).phrase, raft.presenter)).toBe(
        "This run differs from the scenario.",
      );
      expect(storyOf(state).keySteps.size).toBe(0);
      expect(headlineOf(seek(state, Infinity), raft.presenter).label).toBe("Outcome");
    },
  );

  it("stays up to the step at which a shared run leaves the scenario", () => {
    const [first = 0] = [...storyOf(poster()).keySteps.keys()].toSorted((a, b) => a - b);
    const forked = withOtherStep({ ...poster(), cursor: first }, { type: "crash", node: "S3" });
    const run = recordingOf(forked);
    while (run.length < 60) run.append(run.choose()!);
    expect([...storyOf(openTarget(raft, runForLink(forked))).keySteps.keys()]).toEqual([first]);
  });
});
