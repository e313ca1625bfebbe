// Every protocol's challenges as the reader meets them: the opening, the picture, and the verdicts on random attempts.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { firstChallenge } from "#simulator/lab-kit/play/challenges";
import { findBlockingRule, isGuarded, rulesBehindWin } from "#simulator/lab-kit/play/blocking-rule";
import { isWaitingForUser } from "#simulator/lab-kit/play/opening";
import { replayTurn } from "#simulator/lab-kit/play/replay-turn";
import { canBeShown } from "#simulator/lab-kit/play/show-me";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { isAtRest, isManual, latestMove, movesOf, rewind, type Turn } from "#simulator/lab-kit/play/turn";
import { openTurn } from "#programs/webview/player/state/opening";
import { update } from "#programs/webview/player/turn/state";
import { isExhaustive } from "#test/support/sample";
import { coveringProblems, fillOf, layoutsOf, namingProblems, panes } from "../play/live-problems";
import { journalLines, solve } from "../play/problems";
import { randomSession } from "../play/random-session";
import { testedLabs } from "../selection";
import { inexactReplays } from "./inexact-replays";

const SEEDS = Number(process.env["PLAY_SESSIONS"] ?? (isExhaustive ? 2 : 1));
const STATES_MAX = 12;

/** Returns up to `STATES_MAX` states of a turn, evenly spaced, and its last. */
function statesOf(turn: Turn): readonly Turn[] {
  const stride = Math.ceil((turn.length - turn.from) / STATES_MAX) || 1;
  const count = Math.ceil((turn.length - turn.from) / stride) + 1;
  return Array.from({ length: count }, (_, at) => rewind(turn, turn.from + at * stride));
}

/** Presses one of the buttons that replay the user's moves, and returns the turn at the replay's end. */
function replayed(turn: Turn, off: readonly string[]): Turn {
  const { turn: replay } = update(openTurn(turn), { kind: "replay", off }).mode;
  return rewind(replay, replay.length);
}

/** Checks whatever the player would say about an attempt against what its buttons would then show. */
function verdictProblems(turn: Turn): readonly string[] {
  const { off } = turn.setup;
  if (turn.wonAt !== undefined)
    return [
      ...(isGuarded(turn) ? ["The goal was reached, although its guards are on."] : []),
      ...rulesBehindWin(turn)
        .filter(
          (rule) =>
            replayed(
              turn,
              off.filter((id) => id !== rule),
            ).wonAt !== undefined,
        )
        .map((rule) => `The win is credited to the absence of ${rule}, but does not need it.`),
    ];
  const blockedBy = runToEnd(findBlockingRule(turn));
  if (!blockedBy) return [];
  const problems = {
    "the same moves do not win without it": replayed(turn, [...off, blockedBy.rule]).wonAt === undefined,
    "“Show me” can still win from there":
      blockedBy.at >= latestMove(turn)!.cursor && canBeShown(rewind(turn, blockedBy.at), turn.challenge!),
  };
  return Object.entries(problems).flatMap(([text, holds]) =>
    holds ? `${blockedBy.rule} is blamed, but ${text}.` : [],
  );
}

describe.each(testedLabs.map((lab) => [lab.id, lab] as const))("the goals of %s:", (_, lab) => {
  it("open without being won, and with the clock at rest or waiting if they set themselves up", () => {
    for (const { id, opening, reached } of lab.play.challenges) {
      const opened = startChallenge(lab, id);
      const isReady = !opening || isAtRest(opened) || isWaitingForUser(opened);
      expect([opened.won, reached(opened), isReady], id).toEqual([[], false, true]);
    }
  });

  it("stop the clock wherever their solution catches a message", () => {
    for (const { id } of lab.play.challenges) {
      const solved = solve(lab, id);
      const catches = movesOf(solved).filter(({ move }) => move.kind === "hold" || move.kind === "drop");
      const rushed = catches.filter(({ before }) => !isManual(solved) && !isWaitingForUser(rewind(solved, before)));
      expect(rushed, id).toEqual([]);
    }
  });

  it("fill the stage, and cover no label or control", () => {
    const { id } = firstChallenge(lab)!;
    const opening = [startChallenge(lab, id)];
    const solution = statesOf(solve(lab, id));
    for (const [name, pane] of Object.entries(panes)) {
      const layouts = [...layoutsOf(opening, pane), ...layoutsOf(solution, pane)];
      expect([...new Set(layouts.flatMap(coveringProblems))], name).toEqual([]);
      const fill = fillOf(layouts);
      // A ring leaves room above and below for its nodes' roles.
      const least = lab.id === "chord" ? 0.8 : 0.85;
      expect([Math.max(...fill) >= least, Math.min(...fill) >= 0.65], `${name}: ${fill}`).toEqual([true, true]);
    }
  });

  it("call each message what the picture calls it", () => {
    const states = lab.play.challenges.flatMap(({ id }) => statesOf(solve(lab, id)));
    const layouts = layoutsOf(states, panes["1000×700"]);
    expect([...new Set(layouts.flatMap((layout, at) => namingProblems(layout, states[at]!)))]).toEqual([]);
  });

  it("replay exactly and give true verdicts, for the solution and for random attempts", () => {
    for (const { id } of lab.play.challenges) {
      const random = Array.from({ length: SEEDS }, (_unused, seed) =>
        randomSession(lab, seed, startChallenge(lab, id)),
      );
      for (const turn of [solve(lab, id), ...random]) {
        const journal = [id, ...journalLines(turn)].join("\n");
        const steps = turn.run.steps.slice(0, turn.cursor);
        expect(runToEnd(replayTurn(turn, turn.setup.off)).run.steps, journal).toEqual(steps);
        expect(inexactReplays(turn, turn.cursor), journal).toEqual([]);
        expect(verdictProblems(turn), journal).toEqual([]);
      }
    }
  });
});
