// What every simulation's free play must satisfy. Each function returns the problems that it finds.
import { deepEqual } from "#simulator/kernel/canonical";
import { traceHash } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { actionsOf, moveLabel } from "#simulator/lab-kit/moves/moves";
import { allMoves, holdMoves } from "#simulator/lab-kit/moves/offers";
import { restoreTurn, saveTurn } from "#simulator/lab-kit/play/saved-turn";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { advance, isAtRest, type JournalEntry, movesOf, rewind, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { shortRun } from "#simulator/lab-kit/runs/write-run";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { missingMarks } from "../drawn-board";
import { type Claim, falseStatements } from "./claims";

function journalLine(turn: Turn, entry: JournalEntry): string {
  switch (entry.kind) {
    case "move":
      return `${entry.before} > ${moveLabel({ ...turn, cursor: entry.before }, entry.move)}`;
    case "situation":
      return `${entry.cursor}   ${entry.outlook.headline} ${entry.outlook.detail ?? ""}`;
    case "dead end":
      return `${entry.cursor} ✗ ${entry.option}`;
    case "goal":
      return `${entry.cursor} ✓ ${entry.id}`;
  }
}

/** Lists the moves, headlines and wins, for the message of a failed test. */
export const journalLines = (turn: Turn): readonly string[] => turn.journal.map((entry) => journalLine(turn, entry));

function replayProblems(turn: Turn): readonly string[] {
  const shared = shortRun({ ...turn, recording: turn.run, step: turn.cursor, turn: saveTurn(turn) });
  const { recording: run, changes, ...replay } = replayRun(turn.lab, JSON.parse(JSON.stringify(shared)));
  if (changes.length > 0) return changes;
  if (traceHash(run) !== traceHash(turn.run)) return ["The shared run replays differently."];
  const restored = restoreTurn({ ...replay, lab: turn.lab, run, cursor: turn.cursor }, shared.turn!);
  const summary = (one: Turn) => [
    one.journal.map((entry) => (entry.kind === "situation" ? entry.outlook.headline : [entry.kind, entry.cursor])),
    one.won,
    isAtRest(one),
  ];
  return deepEqual(summary(restored), summary(turn)) ? [] : ["The shared run opens as a different turn."];
}

/** Checks every sentence of a finished turn, and that the turn can be drawn and shared. */
export function turnProblems(turn: Turn, claims: readonly Claim<never>[]): readonly string[] {
  diagramOfRun(turn, { width: 832, height: 552 }, { presenter: turn.lab.presenter, live: true });
  for (let cursor = turn.from; cursor <= turn.length; cursor++) {
    const at = rewind(turn, cursor);
    const statements = [...falseStatements(at, claims), ...missingMarks(at, true)];
    if (statements.length > 0) return statements;
  }
  return replayProblems(turn);
}

export const solve = (lab: Lab, id: string): Turn => demonstrate(startDemonstration(lab, id));

export function challengeProblems(solved: Turn, claims: readonly Claim<never>[]): readonly string[] {
  const challenge = solved.eligible.find(({ id }) => id === solved.challenge)!;
  let idle = startChallenge(solved.lab, challenge.id);
  while (!challenge.reached(idle) && !isAtRest(idle)) idle = advance(idle);
  if (challenge.reached(idle)) return [`The goal is met at step ${idle.cursor} without any move.`];
  if (!solved.won.includes(challenge.id)) return ["“Show me” does not reach the goal."];
  const hidden = movesOf(solved).filter(({ before, move }) => {
    const at = rewind(solved, before);
    const offered = [...allMoves(at), ...worldAt(at).packets.flatMap((one) => holdMoves(at, one))].flatMap((one) =>
      actionsOf(at, one),
    );
    // The user can reach any delay by repeating the one on offer.
    return move.kind === "delay"
      ? !offered.some(({ type }) => type === "delay")
      : !actionsOf(at, move).every((action) => offered.some((one) => deepEqual(one, action)));
  });
  return [
    ...hidden.map(({ move }) => `The user is not offered ${JSON.stringify(move)}.`),
    ...turnProblems(settle(solved), claims),
  ];
}
