// Repeats a turn with other rules switched off, to find out what the same moves would have led to.
import { runToEnd } from "../../base/generators";
import { deepEqual } from "../../kernel/canonical";
import { type NetStep, type Recording, RunError } from "../../kernel/recording";
import { timerKey } from "../../kernel/timing";
import { isDeliverable, type NetAction, type Packet, type World } from "../../kernel/world";
import { openScenario } from "../settings";
import { foulIn } from "./challenges";
import { flightsAt, heldIds } from "./flights";
import { worldAt } from "./lab-play";
import { isPossible, type LabPosition } from "./moves";
import { nextStep } from "./next-step";
import { beginTurn } from "./start";
import { challengeOf, extendTo, hasWon, movesOf, type Turn } from "./turn";

/** The other run, at its end. */
export interface Counterfactual extends LabPosition {
  /** For each step of the original run, the other run's length before and after repeating it. */
  readonly spans: readonly (readonly [number, number])[];
}

/** The limits on deliveries that the original run lacked, and on the steps that follow its last. */
const EXTRA_STEPS_MAX = 200;
const RUN_ON_STEPS = 60;

const typeOf = ({ message }: Packet<unknown>): unknown => (message as { type?: unknown } | null)?.type;
const isAlike = (a: Packet<unknown>, b: Packet<unknown>): boolean =>
  a.from === b.from && a.to === b.to && typeOf(a) === typeOf(b);

/** Finds an action of world `was` in world `is`. Messages match by their ends and type, except those in `excluded`. */
function counterpart(action: NetAction<unknown>, was: World, is: World, excluded: readonly number[]) {
  if (action.type === "fire") {
    const old = was.timers.find(({ id }) => id === action.timer);
    const twin = is.timers.find(({ node, timer }) => node === old?.node && timer === old.timer);
    return twin && { ...action, timer: twin.id };
  }
  if (!("packet" in action)) return action;
  const old = was.packets.find(({ id }) => id === action.packet);
  const alike = is.packets.filter((one) => old && isAlike(one, old) && !excluded.includes(one.id));
  const twin = alike.find(({ message }) => deepEqual(message, old?.message)) ?? alike[0];
  return twin && { ...action, packet: twin.id };
}

/** Appends the first of the steps that is possible, and returns the messages that it sent. */
function appendFirst(run: Recording, steps: readonly NetStep<unknown>[]): readonly Packet<unknown>[] {
  for (const step of steps)
    try {
      run.append(step);
      return run.events.at(-1)?.sent ?? [];
    } catch (error) {
      if (!(error instanceof RunError)) throw error;
    }
  return [];
}

/** Delivers the messages in `extras` that are due by `now`, and those that they cause. */
function deliverExtras(run: Recording, extras: Set<number>, now: number): void {
  for (let count = 0; count < EXTRA_STEPS_MAX && extras.size > 0; count++) {
    const [next] = flightsAt(run, run.length)
      .filter(({ packet, due }) => extras.has(packet.id) && due <= now)
      .filter(({ packet }) => isDeliverable(run.last, packet, run.model.channels))
      .toSorted((a, b) => a.due - b.due);
    if (!next) return;
    extras.delete(next.packet.id);
    const action = { type: "deliver", packet: next.packet.id } as const;
    for (const { id } of appendFirst(run, [{ action, at: Math.max(next.due, run.schedule.now) }])) extras.add(id);
  }
}

/** Returns whether the other run would not take a step: a request that it does not offer, or a timeout not yet due. */
function isUnnatural(at: LabPosition, { action, at: time }: NetStep<unknown>, wasForced: boolean): boolean {
  if (action.type === "input")
    return !isPossible(at, { kind: "request", node: action.node, request: action.input as object });
  return action.type === "fire" && !wasForced && (at.run.schedule.due.get(timerKey(action.timer))?.due ?? 0) > time;
}

/**
 * Repeats the steps up to the cursor, skipping those that no longer apply. A message that the original run never sent
 * arrives when it is due. Like the other generators here, it yields after each step, so that a page can keep drawing.
 */
export function* repeatSteps(turn: Turn, off: readonly string[]): Generator<void, Counterfactual> {
  const { lab, scenario, run: original } = turn;
  const setup = { ...turn.setup, off };
  const run = openScenario(lab, scenario, setup);
  const end = (): LabPosition => ({ lab, setup, run, from: 0, cursor: run.length });
  const extras = new Set<number>();
  const moved = new Set(movesOf(turn).map(({ before }) => before));
  const spans: (readonly [number, number])[] = [];
  for (const [index, step] of original.steps.slice(0, turn.cursor).entries()) {
    deliverExtras(run, extras, step.at);
    const before = run.length;
    const { action: old } = step;
    const wasHeld = "packet" in old && heldIds(original, index).includes(old.packet);
    const excluded = [...extras, ...(wasHeld ? [] : heldIds(run, before))];
    const action = counterpart(old, worldAt({ run: original, cursor: index }), run.last, excluded);
    const wasEarly =
      old.type === "fire" && (original.schedules[index]?.due.get(timerKey(old.timer))?.due ?? 0) > step.at;
    const wasForced = wasEarly || index < turn.from || moved.has(index);
    if (action && !isUnnatural(end(), { ...step, action }, wasForced)) {
      // The recorded random choices may not fit the other run.
      const sent = appendFirst(run, [
        { ...step, action },
        { action, at: step.at },
      ]);
      const expected = original.events[index]?.sent ?? [];
      for (const packet of sent) if (!expected.some((one) => isAlike(one, packet))) extras.add(packet.id);
    }
    spans.push([before, run.length]);
    yield;
  }
  return { ...end(), from: spans[turn.from - 1]?.[1] ?? 0, spans };
}

/**
 * Returns the state in which the other run first reaches the turn's goal fairly, unless it needs no move to do so.
 * Lets that run go on a little if it has to.
 */
export function* findWin(turn: Turn, other: Counterfactual): Generator<void, number | undefined> {
  const goal = challengeOf(turn);
  const [first] = movesOf(turn);
  const { run } = other;
  const [start] = (first && other.spans[first.before]) ?? [];
  if (!goal || start === undefined) return undefined;
  for (let cursor = start; cursor <= other.cursor + RUN_ON_STEPS; cursor++) {
    const at = { ...other, cursor };
    if (goal.reached(at)) return cursor > start && !foulIn(goal, at) ? cursor : undefined;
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

/**
 * Returns a turn that is about to play the user's moves again with other rules off, as far as the goal or, if moves
 * follow that, until the last of them has had its effect.
 */
export function replayWithout(turn: Turn, off: readonly string[]): Turn {
  const other = runToEnd(repeatSteps(turn, off));
  const { spans } = other;
  const wonAt = runToEnd(findWin(turn, other)) ?? spans.at(-1)?.[1] ?? other.from;
  const moves = movesOf(turn).map(({ move, before, cursor }) => ({
    move,
    from: spans[before]?.[0],
    to: spans[cursor - 1]?.[1] ?? 0,
  }));
  const later = moves.findLast(({ from = 0, to }) => wonAt <= from && from < to);
  const last = later ? endOfEffects(other.run, later.to - 1) : wonAt;
  const start = beginTurn(
    { ...other, scenario: turn.scenario, run: other.run.fork(last), cursor: other.from },
    turn.challenge,
  );
  let next: Turn = { ...start, won: turn.won };
  while (next.cursor < last) {
    const { cursor } = next;
    const made = moves.find(({ from, to }) => from === cursor && to > cursor);
    next = extendTo(next, Math.min(made?.to ?? cursor + 1, last), made?.move);
  }
  const restored = hasWon(turn) ? turn.setup.off.find((id) => !off.includes(id)) : undefined;
  return { ...next, cursor: movesOf(next)[0]?.before ?? next.from, replay: { to: last, restored } };
}
