// Replays a run with one rule switched the other way. The result, its *counterpart*, has the same requests, faults and
// order of deliveries, as far as they are still possible.
import { deepEqual } from "../../kernel/canonical";
import type { RunSetup } from "../../kernel/model";
import { type NetStep, type Recording, RunError } from "../../kernel/recording";
import { actionTime } from "../../kernel/timing";
import type { NetAction, Packet } from "../../kernel/world";
import { nextStep } from "../play/next-step";
import { isEnabled, packetName, translateAction } from "../runs/rules-on";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario } from "../settings";
import type { ScenarioRun } from "./story";

export interface Counterpart extends ScenarioRun {
  /** For each state of the original run, the corresponding state of this one. */
  readonly states: readonly number[];
}

/** The most steps that are added in a row, since a protocol with heartbeats never comes to rest. */
export const REPLIES_MAX = 30;
const UNATTENDED_STEPS_MAX = 100;

const dueStep = ({ schedule }: Recording, action: NetAction<unknown>): NetStep<unknown> => ({
  action,
  at: Math.max(actionTime(schedule, action), schedule.now),
});

function appendWhile(run: Recording, next: () => NetStep<unknown> | undefined, max = REPLIES_MAX): void {
  const limit = run.length + max;
  for (let step = next(); step && run.length < limit; step = next()) run.append(step);
}

/** Returns the earliest delivery of a message that `accepts` selects. */
function nextDelivery(run: Recording, accepts: (packet: Packet<unknown>) => boolean): NetStep<unknown> | undefined {
  const ids = run.last.packets.filter(accepts).map(({ id }) => id);
  if (ids.length === 0) return undefined;
  return run.model
    .enabled(run.last)
    .filter((action) => action.type === "deliver" && ids.includes(action.packet))
    .map((action) => dueStep(run, action))
    .toSorted((a, b) => a.at - b.at)[0];
}

const sentIn = ({ worlds, events }: Recording): readonly Packet<unknown>[] => [
  ...(worlds[0]?.packets ?? []),
  ...events.flatMap(({ sent }) => sent),
];

/** Returns a function that chooses the next step for a message or timer that the original run never had. */
function extraSteps({ lab, run: original }: ScenarioRun, run: Recording) {
  const names = sentIn(original).map((packet) => packetName(lab, packet));
  const verdicts = new Map<number, boolean>();
  const timers = new Set(original.worlds.flatMap((world) => world.timers.map(({ node, timer }) => `${node} ${timer}`)));
  // Each message uses up one of the original's that has the same name. Messages are judged in the order of sending.
  const isExtra = (packet: Packet<unknown>): boolean => {
    if (!verdicts.has(packet.id))
      for (const sent of sentIn(run).filter(({ id }) => !verdicts.has(id))) {
        const at = names.indexOf(packetName(lab, sent));
        verdicts.set(sent.id, at < 0);
        if (at >= 0) names.splice(at, 1);
      }
    return verdicts.get(packet.id) === true;
  };
  return (deadline: number): NetStep<unknown> | undefined =>
    nextDelivery(run, isExtra) ??
    run.last.timers
      .filter(({ node, timer }) => !timers.has(`${node} ${timer}`))
      .map(({ id }) => dueStep(run, { type: "fire", timer: id }))
      .find(({ action, at }) => at <= deadline && isEnabled(run, action));
}

/** Returns the time between a request and the step before it, if that step was a client's call or reply. */
export function pauseBefore({ events }: Recording, index: number): number | undefined {
  const before = events[index - 1];
  const event = events[index];
  return before?.recorded && event?.action.type === "input" ? event.at - before.at : undefined;
}

/**
 * Takes the original's steps in order, and skips those that cannot happen now. Messages and timers that the original
 * never had wait until its end or, with `isEager`, are handled as soon as they arise. With `isPrompt`, a request that
 * came right after a client's call or reply keeps its distance from that step, instead of its time.
 */
export function following(original: ScenarioRun, setup: RunSetup, isEager: boolean, isPrompt = false): Counterpart {
  const { lab, scenario } = original;
  const run = openScenario(lab, scenario, setup);
  const nextExtra = extraSteps(original, run);
  const states = [0];
  for (const [index, step] of original.run.steps.entries()) {
    const translate = (): NetAction<unknown> | undefined =>
      translateAction(lab, step, original.run, index, run, (a, b) => deepEqual(a.message, b.message) || a.id === b.id);
    if (isEager) appendWhile(run, () => nextExtra(translate() ? step.at : Infinity));
    const action = translate();
    const pause = isPrompt ? pauseBefore(original.run, index) : undefined;
    if (action) appendIfPossible(run, action, pause === undefined ? step : { ...step, at: run.schedule.now + pause });
    states.push(run.length);
  }
  appendWhile(run, () => nextExtra(Infinity));
  return { lab, scenario, setup, run, states };
}

/** Keeps the original's time, except for a timer, which expires when it is due. Also keeps its random choices. */
function appendIfPossible(run: Recording, action: NetAction<unknown>, original: NetStep<unknown>): void {
  const isListed = !["delay", "skew", "drift"].includes(action.type);
  if (isListed && !isEnabled(run, action)) return;
  const step = action.type === "fire" ? dueStep(run, action) : { action, at: Math.max(original.at, run.schedule.now) };
  const { picks } = original;
  run.append(picks && canTake(run, { ...step, picks }) ? { ...step, picks } : step);
}

/** Tries a step on a copy, because one that fails halfway leaves the run unusable. */
function canTake(run: Recording, step: NetStep<unknown>): boolean {
  try {
    run.fork(run.length).append(step);
    return true;
  } catch (error) {
    if (error instanceof RunError) return false;
    throw error;
  }
}

/** Plays the scenario again from its script, or from its plan and seed. Yields nothing if the script no longer fits. */
export function* rescheduled({ lab, scenario, run: original }: ScenarioRun, setup: RunSetup): Generator<Counterpart> {
  const run = openScenario(lab, scenario, setup);
  const script = new ScriptRunner(scenario);
  script.prepare(run);
  if (script.misfit.length > 0) return;
  yield { lab, scenario, setup, run, states: original.worlds.map((_, at) => Math.min(at, run.length)) };
}

/** Continues a copy of a run by delivering the messages that were sent since a state, and their replies. */
export function withReplies<T extends ScenarioRun>(played: T, since: number): T {
  const run = played.run.fork(played.run.length);
  const firstNew = run.worlds[since]?.nextPacket ?? run.last.nextPacket;
  appendWhile(run, () => nextDelivery(run, ({ id }) => id >= firstNew));
  return { ...played, run };
}

/** Continues a copy of a run with every delivery and timeout as it falls due, and no further requests or faults. */
export function leftToItself<T extends ScenarioRun>(played: T): T {
  const run = played.run.fork(played.run.length);
  appendWhile(run, () => nextStep({ ...played, run, from: 0, cursor: run.length }), UNATTENDED_STEPS_MAX);
  return { ...played, run };
}
