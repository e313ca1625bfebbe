// Finds the rules that decide an attempt at a challenge, by repeating the user's moves with each rule changed.
//
// The button that offers a replay shows the same run, so the claim cannot disagree with it.
import { runToEnd } from "#base/generators";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Recording } from "#simulator/kernel/recording";
import { rulesInUse } from "../settings";
import { findWin, type ReplayedTurn, replayTurn } from "./replay-turn";
import { worldAt } from "../lab-play";
import { nextStep } from "../moves/next-step";
import { canBeShown } from "./show-me";
import {
  advance,
  challengeOf,
  type BlockingRule,
  isAtRest,
  movesOf,
  rehearsalOf,
  rewind,
  settle,
  type Turn,
} from "./turn";

const FORECAST_STEPS = 120;

/** Returns the turn as it will end if the user makes no further move. What it would win on the way is not won yet. */
export const forecastOf = (turn: Turn): Turn => ({
  ...settle(rehearsalOf(rewind(turn, turn.length)), FORECAST_STEPS),
  won: turn.won,
});

/** Returns the ids of the rules that are off, although the challenge's scenario has them on. */
export const removedRules = ({ lab, scenario, setup }: Turn): readonly string[] =>
  lab.rules.map(({ id }) => id).filter((id) => setup.off.includes(id) && !scenario.off.includes(id));

/** Returns whether the rules in force make the turn's goal impossible. */
export function isGuarded(turn: Turn): boolean {
  const { lab, scenario, setup } = turn;
  const inForce = rulesInUse(lab, setup).filter(({ id }) => !setup.off.includes(id));
  return (
    challengeOf(turn)?.guards?.every((guard) => inForce.some(({ id }) => id === guard)) === true &&
    setup.off.every((id) => scenario.off.includes(id)) &&
    lab.assumes?.(setup) !== false
  );
}

const sentIn = ({ events }: Recording, index: number) => events[index]?.sent.map(({ to, message }) => [to, message]);

function cites({ events }: Recording, index: number, rule: string): boolean {
  const { cited = [], explanations = [] } = events[index] ?? {};
  return cited.includes(rule) || explanations.some((one) => one.rule === rule);
}

/** Returns the state in which a timer that step `index` set has expired, or 0 if none does. */
function endOfWait({ steps, worlds }: Recording, index: number): number {
  const isSet = (id: number, at: number): boolean => worlds[at]?.timers.some((timer) => timer.id === id) === true;
  return (
    steps.findIndex(
      ({ action }) => action.type === "fire" && isSet(action.timer, index + 1) && !isSet(action.timer, index),
    ) + 1
  );
}

/**
 * Returns the state after the last step before the win that cites the rule and sends something else without it. A rule
 * that only makes a node wait shows when the wait ends.
 */
function decisiveState(turn: Turn, other: ReplayedTurn, rule: string, wonAt: number): number {
  const { run, cursor } = turn;
  // The rule may also have acted during the opening.
  const from = movesOf(turn)[0]?.before ?? turn.from;
  const index = other.spans.findLastIndex(
    ([before, after], at) =>
      at >= from &&
      before < after &&
      after <= wonAt &&
      cites(run, at, rule) &&
      !deepEqual(sentIn(run, at), sentIn(other.run, before)),
  );
  if (index >= 0) return index + 1;
  const winning = other.spans.findIndex(([, after]) => after >= wonAt);
  if (!cites(run, winning, rule)) return winning + 1 || cursor;
  // A wait that ended just before the winning step has made that step too late.
  const hasDelayed = run.steps.some((_, at) => at < winning && cites(run, at, rule) && endOfWait(run, at) === winning);
  return hasDelayed ? winning : endOfWait(run, winning) || winning + 1;
}

/**
 * Returns a rule without which the user's moves win, provided that they can no longer win with it: either the rules
 * make the goal impossible, or the run settles in a state from which “Show me” cannot win. Yields after each step.
 */
export function* findBlockingRule(turn: Turn): Generator<void, BlockingRule | undefined> {
  let end = rehearsalOf(rewind(turn, turn.length));
  const goal = challengeOf(end);
  const { lab, setup } = end;
  if (!goal || movesOf(end).length === 0 || goal.route || goal.property !== undefined) return undefined;
  for (let count = 1; count <= FORECAST_STEPS && !isAtRest(end) && end.wonAt === undefined; count++) {
    end = advance(end);
    yield;
  }
  if (goal.allowed?.(end)) return undefined;
  const isImpossible = isGuarded(end);
  if (end.wonAt !== undefined || (!isImpossible && (!isAtRest(end) || canBeShown(end, goal.id)))) return undefined;
  const rules = rulesInUse(lab, setup).map(({ id }) => id);
  for (const rule of new Set([...(goal.guards ?? []), ...rules])) {
    if (setup.off.includes(rule)) continue;
    const other = yield* replayTurn(end, [...setup.off, rule]);
    // Most rules play no part in an attempt. One that orders messages changes no state, only what can arrive next.
    const isUnchanged = other.cursor === end.cursor && deepEqual(other.run.last, worldAt(end));
    if (isUnchanged && (nextStep(end) || !nextStep(other))) continue;
    const wonAt = yield* findWin(end, other);
    if (wonAt === undefined) continue;
    const decidedAt = decisiveState(end, other, rule, wonAt);
    return { rule, at: isImpossible ? decidedAt : end.cursor, decidedAt };
  }
  return undefined;
}

/** Returns the ids of the rules whose absence a win needed: with any of them back on, the same moves fail. */
export function rulesBehindWin(turn: Turn): readonly string[] {
  const { lab, setup, wonAt = turn.cursor } = turn;
  const won = rewind(turn, wonAt);
  const winsWith = (rule: string): boolean => {
    const restored = setup.off.filter((id) => id !== rule);
    return runToEnd(findWin(won, runToEnd(replayTurn(won, restored)))) !== undefined;
  };
  return lab.rules.map(({ id }) => id).filter((id) => setup.off.includes(id) && !winsWith(id));
}
