// Replays a turn with other rules or settings, to find out what the same moves would have led to.
import { runToEnd } from "#base/generators";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Recording } from "#simulator/kernel/recording";
import type { Move } from "../contract/contract";
import type { SetupOverrides } from "../settings";
import { heldIds } from "../moves/flights";
import { worldAt } from "../lab-play";
import { actionsOf, type LabPosition } from "../moves/moves";
import { nextStep } from "../moves/next-step";
import { isAlike, type ReplayedRun, replayStepwise, replyCount } from "../story/replay-steps";
import { beginTurn, startOver } from "./start";
import { act, advance, challengeOf, extendTo, hasWon, isManual, movesOf, type Turn, upcomingStep } from "./turn";

/** The replay of a turn, at its end. */
export type ReplayedTurn = ReplayedRun & LabPosition;

/** The limit on the steps that follow a replay's last. */
const RUN_ON_STEPS = 60;

/** Replays the steps up to the cursor. Like the other generators here, it yields after each step. */
export function* replayTurn(turn: Turn, off: readonly string[]): Generator<void, ReplayedTurn> {
  const moved = new Set(movesOf(turn).map(({ before }) => before));
  const isSpontaneous = (index: number): boolean => index >= turn.from && !moved.has(index);
  const replay = yield* replayStepwise(turn, off, {
    additions: "when due",
    length: turn.cursor,
    isSpontaneous,
    keepsPauses: true,
    awaitsReplies: true,
  });
  return { ...replay, from: replay.spans[turn.from - 1]?.[1] ?? 0, cursor: replay.run.length };
}

/**
 * Returns the state in which the other run first reaches the turn's goal, unless it needs no move to do so.
 * Lets that run go on a little if it has to.
 */
export function* findWin(turn: Turn, other: ReplayedTurn): Generator<void, number | undefined> {
  const goal = challengeOf(turn);
  const [first] = movesOf(turn);
  const { run } = other;
  const [start] = (first && other.spans[first.before]) ?? [];
  if (!goal || start === undefined) return undefined;
  for (let cursor = start; cursor <= other.cursor + RUN_ON_STEPS; cursor++) {
    const at = { ...other, cursor };
    if (goal.reached(at)) return cursor > start ? cursor : undefined;
    const step = cursor === run.length ? nextStep(at) : undefined;
    if (step) run.append(step);
    if (cursor === run.length) break;
    yield;
  }
  return undefined;
}

/** Returns the state in which the messages that step `index` caused, directly or not, have all arrived. */
function endOfEffects({ steps, events }: Recording, index: number): number {
  const caused = new Set<number>();
  let end = index;
  for (const [at, { action }] of steps.entries())
    if (at === index || (action.type === "deliver" && caused.has(action.packet))) {
      for (const { id } of events[at]?.sent ?? []) caused.add(id);
      end = at + 1;
    }
  return end;
}

/** Returns the state after the last repeated step or, if a rule has delayed the reply that won, after that reply. */
function endOfReplay(turn: Turn, { run, spans, from }: ReplayedTurn): number {
  const owed = hasWon(turn) ? replyCount(worldAt(turn)) : 0;
  return Math.max(
    spans.at(-1)?.[1] ?? from,
    run.worlds.findIndex((world) => replyCount(world) >= owed),
  );
}

/**
 * Returns a turn that is about to play the user's moves again with other rules off, as far as the goal or, if moves
 * follow that, until the last of them has had its effect.
 */
export function replayWithout(turn: Turn, off: readonly string[]): Turn {
  const other = runToEnd(replayTurn(turn, off));
  const { spans } = other;
  const wonAt = runToEnd(findWin(turn, other)) ?? endOfReplay(turn, other);
  const moves = movesOf(turn).map(({ move, before, cursor }) => ({
    move,
    from: spans[before]?.[0],
    to: spans[cursor - 1]?.[1] ?? 0,
  }));
  const later = moves.findLast(({ from = 0, to }) => wonAt <= from && from < to);
  const last = later ? endOfEffects(other.run, later.to - 1) : wonAt;
  const start = beginTurn({ ...other, run: other.run.fork(last), cursor: other.from }, turn.challenge);
  let next: Turn = { ...start, won: turn.won, wasShown: turn.wasShown };
  while (next.cursor < last) {
    const { cursor } = next;
    const made = moves.find(({ from, to }) => from === cursor && to > cursor);
    next = extendTo(next, Math.min(made?.to ?? cursor + 1, last), made?.move);
  }
  const restored = hasWon(turn) ? turn.setup.off.find((id) => !off.includes(id)) : undefined;
  return { ...next, cursor: movesOf(next)[0]?.before ?? next.from, replay: { to: last, restored } };
}

const timeAt = ({ run }: Turn, cursor: number): number => run.schedules[cursor]?.now ?? 0;

/** Returns the same move in another run, or undefined if it is about a message that has no counterpart there. */
function translateMove(move: Move, original: Turn, before: number, replay: Turn): Move | undefined {
  if (!("id" in move)) return move;
  const packet = original.run.worlds[before]?.packets.find(({ id }) => id === move.id);
  const wasHeld = heldIds(original.run, before).includes(move.id);
  const held = heldIds(replay.run, replay.cursor);
  const alike = worldAt(replay).packets.filter(
    (one) => packet !== undefined && isAlike(one, packet) && held.includes(one.id) === wasHeld,
  );
  const twin = alike.find(({ message }) => deepEqual(message, packet?.message)) ?? alike[0];
  return twin && { ...move, id: twin.id };
}

/** Counts the steps that happened by themselves at the very instant of the move made in state `before`. */
function tiedSteps(turn: Turn, before: number): number {
  const since = movesOf(turn).findLast(({ cursor }) => cursor <= before)?.cursor ?? turn.from;
  return turn.run.steps.slice(since, before).filter(({ at }) => at === timeAt(turn, before + 1)).length;
}

/** Lets the replay run until it is time for a move. A delivery or a timeout that is the move itself is left to it. */
function runUpTo(start: Turn, now: number, tied: number, moveIn: (replay: Turn) => Move | undefined): Turn {
  let replay = start;
  let tiesLeft = tied;
  for (let step = upcomingStep(replay); step && !isManual(replay); step = upcomingStep(replay)) {
    const move = moveIn(replay);
    if (step.at > now || (step.at === now && tiesLeft-- === 0)) break;
    if (move && deepEqual(actionsOf(replay, move), [step.action])) break;
    replay = advance(replay);
  }
  return replay;
}

/**
 * Returns a turn that is about to play the user's moves again, at the same times, with other settings. A setting may
 * change the timing, so the steps between the moves do not keep their order. Impossible moves are skipped.
 */
export function replayWithSettings(turn: Turn, changes: SetupOverrides): Turn {
  const isTakenOver = turn.challenge === undefined && startOver(turn).from !== turn.from;
  const fresh = startOver(turn, changes, isTakenOver);
  let next = fresh;
  for (const { move, before } of movesOf(turn)) {
    const now = timeAt(turn, before + 1) + (timeAt(fresh, fresh.from) - timeAt(turn, turn.from));
    const moveIn = (replay: Turn): Move | undefined => translateMove(move, turn, before, replay);
    next = runUpTo(next, now, tiedSteps(turn, before), moveIn);
    const translated = moveIn(next);
    if (translated) next = act(next, translated, now);
  }
  const [first] = movesOf(next);
  if (!first) return startOver(turn, changes, isTakenOver);
  return { ...next, wasShown: turn.wasShown, cursor: first.before, replay: { to: next.length, restored: undefined } };
}
