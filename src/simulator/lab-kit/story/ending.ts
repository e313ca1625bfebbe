// A run's *ending* is what it leaves people holding: an answer, beside the earlier one that it should agree with.
//
// A violation is not yet a harm, so a run is continued until somebody holds a wrong answer.
import { clamp } from "#base/numbers";
import { deepEqual } from "#simulator/kernel/canonical";
import { isRunning, type NetAction } from "#simulator/kernel/world";
import { applyVocabulary } from "#simulator/views/presenter";
import { actionsOf } from "../moves/moves";
import { nextStep } from "../moves/next-step";
import { appendWhile, nextDelivery } from "./replay-steps";
import type { Observation } from "../contract/contract";
import type { ScenarioRun } from "./story";

/** A run, up to state `to`. */
export type EndedRun = ScenarioRun & { readonly to: number };

export interface JudgedObservation extends Observation {
  /** The simulation reports it as wrong, but no invariant has been violated. */
  readonly isMishap?: boolean;
}

/** No observation is wrong in a run that violates no invariant, whatever the simulation reports. */
function observationsAt(
  { lab, setup, run }: Omit<ScenarioRun, "scenario">,
  cursor: number,
): readonly JudgedObservation[] {
  const observations = lab.ending?.observe({ run, setup, from: 0, cursor }) ?? [];
  const isViolated = run.violations().some(({ step }) => step <= cursor);
  return observations.map((one) => (one.isWrong && !isViolated ? { ...one, isWrong: false, isMishap: true } : one));
}

const isHarmedAt = (played: ScenarioRun, cursor: number): boolean =>
  observationsAt(played, cursor).some(({ isWrong }) => isWrong);

/** Returns the people who hold a wrong answer in a state, under the simulation's own names for them. */
export const victimsAt = (played: ScenarioRun, cursor: number): readonly string[] =>
  observationsAt(played, cursor).flatMap(({ who, isWrong }) => (isWrong ? who : []));

/** Returns the state since which a person has observed what they do at the end of a run. */
export function observedAt(played: EndedRun, who: string): number {
  const textAt = (cursor: number): string | undefined =>
    observationsAt(played, cursor).findLast((one) => one.who === who)?.text;
  const last = textAt(played.to);
  let cursor = played.to;
  while (cursor > 0 && textAt(cursor - 1) === last) cursor--;
  return cursor;
}

/**
 * Returns at most two observations, in the reader's words: the first, and the first wrong one or else the last. In a
 * run that `isStuck`, waiting is the harm.
 */
export function endingOf(played: Omit<EndedRun, "scenario">, isStuck = false): readonly JudgedObservation[] {
  const { presenter } = played.lab;
  const all = observationsAt(played, played.to).map((one) =>
    isStuck && one.isWaiting ? { ...one, isWrong: true } : one,
  );
  const others = all.slice(1);
  const second = others.find(({ isWrong }) => isWrong) ?? others.at(-1);
  return [...all.slice(0, 1), ...(second ? [second] : [])].map((one) => ({
    ...one,
    who: presenter.word(one.who),
    text: applyVocabulary(one.text, presenter),
  }));
}

export const sentenceOf = ({ who, text }: Observation): string => `${who} ${text}`.trim().replace(/\.$/, "");

/**
 * Returns the state at which a run's example is over. That is its end, unless a later request only starts another
 * story: then it is the first state, from `since` on, whose last observation is the one that the run ends with. An
 * observation that dates from before the decision settles nothing.
 */
export function settledAt(played: EndedRun, decidedAt: number, since: number): number {
  const { run, to } = played;
  const last = observationsAt(played, to).at(-1);
  const isSettled = (cursor: number): boolean => deepEqual(observationsAt(played, cursor).at(-1), last);
  if (isSettled(clamp(decidedAt - 1, 0, to))) return to;
  const lastRequest = run.events.slice(0, to).findLastIndex(({ action }) => action.type === "input");
  for (let cursor = Math.max(since, decidedAt); cursor <= lastRequest; cursor++) if (isSettled(cursor)) return cursor;
  return to;
}

/** Cuts a run short at the first state, from `since` on, that has a final observation. */
export function untilFinal(played: EndedRun, since: number): EndedRun {
  for (let to = since; to < played.to; to++)
    if (observationsAt(played, to).some(({ isFinal }) => isFinal)) return { ...played, to };
  return played;
}

/** Truncates a run at the first state, from `since` on, in which a client has a wrong answer. */
export function untilHarmed(played: EndedRun, since: number): EndedRun {
  for (let to = since; to < played.to; to++) if (isHarmedAt(played, to)) return { ...played, to };
  return played;
}

/** Returns an ending's text alternative. */
export const describeEnding = (ending: readonly Observation[]): string =>
  ending.map((one) => `${sentenceOf(one)}${one.isWrong ? " (wrong)" : ""}.`).join(" ");

/** Returns the actions of the simulation's next follow-up. Its request need not be one that free play offers. */
function followUpActions({ lab, setup, run }: ScenarioRun): readonly NetAction<unknown>[] {
  const position = { lab, setup, run, from: 0, cursor: run.length };
  const move = lab.ending?.followUp(position);
  if (!move) return [];
  if (move.kind !== "request") return actionsOf(position, move);
  return isRunning(run.last, move.node) ? [{ type: "input", node: move.node, input: move.request }] : [];
}

/** How far a run's own later steps are searched for a wrong answer. */
const LATER_STEPS_MAX = 16;
const FOLLOW_UPS_MAX = 3;

/**
 * A violation often comes before anybody notices it. Extends a run until somebody has a wrong answer, by its own later
 * steps or else by the simulation's follow-up moves. A harmless run gets those moves too.
 */
export function untilObserved(played: EndedRun): EndedRun {
  const { lab, setup } = played;
  if (!lab.ending) return played;
  const last = Math.min(played.to + LATER_STEPS_MAX, played.run.length);
  for (let to = played.to; to <= last; to++) if (isHarmedAt(played, to)) return { ...played, to };
  const run = played.run.fork(played.to);
  for (let count = 0; count < FOLLOW_UPS_MAX && !isHarmedAt({ ...played, run }, run.length); count++) {
    const actions = followUpActions({ ...played, run });
    if (actions.length === 0) break;
    const firstNew = run.last.nextPacket;
    for (const action of actions) run.append({ action, at: run.schedule.now });
    appendWhile(run, () => nextDelivery(run, ({ id }) => id >= firstNew));
    // The answer may have to wait for a retry, or for messages that were already in flight.
    const isWaiting = (): boolean => observationsAt({ ...played, run }, run.length).at(-1)?.isWaiting === true;
    appendWhile(run, () => (isWaiting() ? nextStep({ lab, setup, run, from: 0, cursor: run.length }) : undefined));
  }
  return run.length > played.to ? { ...played, run, to: run.length } : played;
}
