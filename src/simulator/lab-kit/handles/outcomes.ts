// Names the outcome of each handle position. A handle's *strip* lists the outcome at each of its stops, and
// adjacent stops with the same outcome form a *zone*.
import { memoize } from "#base/maps";
import { applyVocabulary } from "#simulator/views/presenter";
import type { Lab, ProtocolRule } from "../lab";
import type { HandleOutcome } from "../contract/contract";
import type { SavedRun } from "../runs/run";
import { type EndedRun, endingOf, sentenceOf } from "../story/ending";
import { type Handle, type Handled, openHandles, type Position, startingPosition } from "./handle";
import { type HandledRun, runAt, setupAt } from "./handled-run";

/** The name uses the simulation's own vocabulary, because a worker does not know the guide's cast. */
export interface Outcome {
  readonly name: string;
  readonly tone: NonNullable<HandleOutcome["tone"]> | "bad";
}

/** A move needs this for both the outcome and the caption. The result is wrapped, because it may be undefined. */
const ownOutcome = memoize(({ lab, run, setup, to }: EndedRun): { readonly own: HandleOutcome | undefined } => ({
  own: lab.ending?.outcome({ run, setup, from: 0, cursor: to }),
}));

/** An outcome is bad if, and only if, its run violates an invariant. */
export function outcomeOf(played: HandledRun): Outcome {
  const { own } = ownOutcome(played);
  if (played.run.violations().length > 0) return { name: own?.name ?? "goes wrong", tone: "bad" };
  if (played.isCutShort) return { name: "not reached", tone: "plain" };
  if (own) return { name: own.name, tone: own.tone ?? "good" };
  const isWaiting = endingOf(played).some((one) => one.isWaiting);
  return isWaiting ? { name: "waits", tone: "waiting" } : { name: "safe", tone: "good" };
}

/** Returns the caption of a run, in the guide's words. */
export function describeOutcome(played: HandledRun): string {
  const { lab, run } = played;
  if (played.isCutShort) return `The run is stopped after ${run.length} steps, before the event.`;
  const { own } = ownOutcome(played);
  if (own) return applyVocabulary(own.sentence, lab.presenter);
  const observed = endingOf(played).map((one) => `${sentenceOf(one)}.`);
  if (observed.length > 0) return observed.join(" ");
  const violated = run.model.properties.find(({ id }) => id === run.violations()[0]?.property);
  return violated ? `Violated: ${applyVocabulary(violated.title, lab.presenter)}` : "No invariant is violated.";
}

/** Returns whether the scene's run depends on a schedule, which it cannot if no node sends a message. */
export const hasSchedule = (handled: Handled): boolean =>
  runAt(handled, startingPosition(handled)).run.events.some(({ sent }) => sent.length > 0);

/** Returns the positions of one handle's strip, with the other handles held fixed. */
export const positionsAlong = ({ tracks }: Handled, position: Position, handle: number): readonly Position[] =>
  (tracks[handle]?.stops ?? []).map((stop) => position.with(handle, stop));

export const stripOf = (handled: Handled, position: Position, handle: number, flipped?: string): readonly Outcome[] =>
  positionsAlong(handled, position, handle).map((each) => outcomeOf(runAt(handled, each, flipped)));

export interface Zone extends Outcome {
  /** The indices of its first and last stops. */
  readonly first: number;
  readonly last: number;
}

export function zonesOf(strip: readonly Outcome[]): readonly Zone[] {
  const zones: Zone[] = [];
  for (const [at, { name, tone }] of strip.entries()) {
    const continues = zones.at(-1)?.name === name && zones.at(-1)?.tone === tone;
    const first = continues ? (zones.pop()?.first ?? at) : at;
    zones.push({ name, tone, first, last: at });
  }
  return zones;
}

/** One run of a strip. */
export interface Trial {
  readonly position: Position;
  readonly flipped: string | undefined;
}

/** Asks a worker for outcomes. */
export interface OutcomesRequest {
  readonly target: SavedRun;
  readonly handles: readonly Handle[];
  readonly trials: readonly Trial[];
}

export function* findOutcomes(lab: Lab, request: OutcomesRequest): Generator<number, readonly Outcome[], void> {
  const handled = openHandles(lab, request.target, request.handles);
  const outcomes: Outcome[] = [];
  for (const { position, flipped } of request.trials) yield outcomes.push(outcomeOf(runAt(handled, position, flipped)));
  return outcomes;
}

/** Returns the positions that differ from `position` in a single handle, nearest first. */
function neighboursOf(handled: Handled, position: Position): readonly Position[] {
  const candidates = handled.tracks.flatMap(({ stops }, handle) => {
    const here = stops.indexOf(position[handle] ?? "");
    return positionsAlong(handled, position, handle).map((each, at) => ({ each, distance: Math.abs(at - here) }));
  });
  // On a tie, prefer moving the later handle.
  return candidates
    .toReversed()
    .toSorted((a, b) => a.distance - b.distance)
    .map(({ each }) => each);
}

/** Returns whether a position's settings meet a rule. Only a rule with `isMetBy` depends on them. */
export const meetsRule = (handled: Handled, position: Position, rule: ProtocolRule): boolean =>
  rule.isMetBy?.(setupAt(handled, position).parameters) ?? true;

/**
 * Returns a position that breaks a rule if `position` meets it, or meets the rule if it does not. It is the one nearest
 * to the scene's start, because that is the comparison which the guide's text describes.
 */
export function positionThatFlips(handled: Handled, position: Position, rule: ProtocolRule): Position | undefined {
  if (!rule.isMetBy) return undefined;
  const isMet = meetsRule(handled, position, rule);
  const flips = (each: Position): boolean => meetsRule(handled, each, rule) !== isMet;
  // The nearest neighbour is the start itself. Starting from any other moves a second handle too.
  for (const near of neighboursOf(handled, startingPosition(handled))) {
    const found = neighboursOf(handled, near).find(flips);
    if (found) return found;
  }
  return undefined;
}

/** Limits the search, because it blocks the page. */
const POSITIONS_TRIED_MAX = 64;

/** A range is entered by looking this many positions past its edge. It is wide if this many of them lie in it. */
const POSITIONS_PAST_EDGE = 12;
const WIDE_RANGE_MIN = 5;

/**
 * Returns a nearby position at which flipping a rule decides whether an invariant is violated. A handle that has to
 * move goes some way into a wide range, because at its edge two events coincide.
 */
export function positionThatNeeds(handled: Handled, position: Position, rule: string): Position | undefined {
  const isBad = (each: Position, flipped?: string): boolean =>
    runAt(handled, each, flipped).run.violations().length > 0;
  const needsRule = (each: Position): boolean => isBad(each) !== isBad(each, rule);
  const neighbours = neighboursOf(handled, position).slice(0, POSITIONS_TRIED_MAX);
  const edge = neighbours.findIndex(needsRule);
  if (edge < 0 || needsRule(position)) return neighbours[edge];
  const inside = neighbours.slice(edge, edge + POSITIONS_PAST_EDGE).filter(needsRule);
  return inside[inside.length < WIDE_RANGE_MIN ? 0 : WIDE_RANGE_MIN - 1];
}

/** Returns the position at which a flipped switch shows what its rule is for. `own` is where the reader has dragged. */
export function positionForSwitch(handled: Handled, rule: string, own?: Position): Position {
  const start = startingPosition(handled);
  return (own && positionThatNeeds(handled, own, rule)) ?? positionThatNeeds(handled, start, rule) ?? start;
}
