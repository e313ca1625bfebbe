// Plays a foiled attack on, until it shows what people are left holding instead of the harm.
import { deepEqual } from "#simulator/kernel/canonical";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import { isRunning } from "#simulator/kernel/world";
import { appendWhile, nextDelivery } from "../story/replay-steps";
import { leftToItself } from "../story/continuations";
import { type EndedRun, endingOf, untilObserved } from "../story/ending";
import type { ScenarioRun } from "../story/story";

const ended = (played: ScenarioRun, run: Recording): EndedRun => ({ ...played, run, to: run.length });

function oldestFirst(played: ScenarioRun): ScenarioRun {
  const run = played.run.fork(played.run.length);
  appendWhile(run, () => nextDelivery(run, () => true));
  return { ...played, run };
}

/** Delivers the newest message first, which finishes one exchange before it returns to an older one. */
function newestFirst(played: ScenarioRun): ScenarioRun {
  const run = played.run.fork(played.run.length);
  const deliveryOf = (id: number) => nextDelivery(run, (packet) => packet.id === id);
  appendWhile(run, () => run.last.packets.flatMap(({ id }) => deliveryOf(id) ?? []).at(-1));
  return { ...played, run };
}

/** Returns the last state before a violation that comes after `start`, or else the run's last state. */
const lastSafeState = (run: Recording, start: number): number =>
  Math.min(run.length, ...run.violations().flatMap(({ step }) => (step > start ? step - 1 : [])));

/** Returns the step that would repeat the original's step `index` at the end of another run, if there is one. */
function repetitionOf(original: Recording, index: number, run: Recording): NetStep<unknown> | undefined {
  const step = original.steps[index];
  const event = original.events[index];
  if (!step || !event) return undefined;
  const { action } = step;
  const at = Math.max(step.at, run.schedule.now);
  if (action.type === "fire") {
    const name = original.worlds[index]?.timers.find(({ id }) => id === action.timer)?.timer;
    const timer = run.last.timers.find((one) => one.node === event.node && one.timer === name);
    return timer && isRunning(run.last, timer.node) ? { action: { type: "fire", timer: timer.id }, at } : undefined;
  }
  const { packet } = event;
  if (!packet) return { action, at };
  const envelope = [packet.from, packet.to, packet.message];
  const delivery = nextDelivery(run, ({ from, to, message }) => deepEqual([from, to, message], envelope));
  return delivery && action.type === "deliver" ? { ...delivery, at } : undefined;
}

/** Returns the run without one step, or undefined if a later step depends on it. */
function withoutStep(original: Recording, index: number): Recording | undefined {
  const run = original.fork(index);
  for (let later = index + 1; later < original.length; later++) {
    const step = repetitionOf(original, later, run);
    if (!step) return undefined;
    run.append(step);
  }
  return run;
}

/** Removes the deliveries and timeouts after `start` that make no difference to the ending. */
function pruned(played: EndedRun, start: number): EndedRun {
  const ending = endingOf(played);
  let { run } = played;
  for (let index = run.length - 1; index >= start; index--) {
    const isRequest = run.steps[index]?.action.type === "input";
    const precedesRequest = run.steps.slice(index + 1).some(({ action }) => action.type === "input");
    // A request may be possible only because of an earlier step, which the ending would not reveal.
    const mayGo = !precedesRequest || (!isRequest && run.events[index]?.sent.length === 0 && !changesState(run, index));
    const shorter = mayGo ? withoutStep(run, index) : undefined;
    if (!shorter || lastSafeState(shorter, start) < shorter.length) continue;
    if (deepEqual(endingOf(ended(played, shorter)), ending)) run = shorter;
  }
  return ended(played, run);
}

const changesState = ({ worlds }: Recording, index: number): boolean =>
  !deepEqual(worlds[index]?.nodes, worlds[index + 1]?.nodes);

function hasAnswer(played: EndedRun): boolean {
  const ending = endingOf(played);
  return ending.length > 0 && ending.every(({ isWaiting }) => !isWaiting);
}

/**
 * Continues a run in the first way that gives people an answer and violates nothing. If each way runs into another of
 * the design's flaws, the run stops short of it, because that belongs to a later attack.
 */
export function goodOutcome(foiled: ScenarioRun): EndedRun {
  const start = foiled.run.length;
  const candidates = [oldestFirst, newestFirst, leftToItself].map((continued) => {
    const { run } = untilObserved(ended(foiled, continued(foiled).run));
    const end = lastSafeState(run, start);
    return { outcome: ended(foiled, run.fork(end)), isSafe: end === run.length };
  });
  const answered = candidates.filter(({ outcome }) => hasAnswer(outcome));
  const best = answered.find(({ isSafe }) => isSafe) ?? answered[0];
  return best ? pruned(best.outcome, start) : ended(foiled, foiled.run);
}
