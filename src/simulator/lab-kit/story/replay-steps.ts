// Replays a run with other rules switched off. The replay has the same requests, faults and order of deliveries, as far
// as they are still possible, so with the same rules it is the same run. Switches, turns and comparisons all use it.
import { runToEnd } from "#base/generators";
import { deepEqual } from "#simulator/kernel/canonical";
import { historyEvents } from "#simulator/kernel/client-history";
import { type NetStep, type Recording, RunError } from "#simulator/kernel/recording";
import { actionTime, timerKey } from "#simulator/kernel/timing";
import { isDeliverable, isRunning, type NetAction, type Packet, type World } from "#simulator/kernel/world";
import { openScenario } from "../settings";
import type { ScenarioRun } from "./story";
import { isPossible } from "../moves/moves";

type Step = NetStep<unknown>;

export interface ReplayedRun extends ScenarioRun {
  /** For each step of the original, the replay's length before and after repeating it. Equal if it was skipped. */
  readonly spans: readonly (readonly [number, number])[];
}

export interface ReplayOptions {
  /**
   * When to handle the messages and timers that the original lacks: when the schedule has them due, before the next of
   * the original's steps, or after its last step.
   */
  readonly additions: "when due" | "at once" | "last";
  /** The number of steps to repeat. Defaults to all of them. */
  readonly length?: number;
  /** Whether a step happened only because it fell due. Such a timeout is skipped if it is not due in the replay. */
  readonly isSpontaneous?: (index: number) => boolean;
  /** Whether a request that follows a client's call or reply keeps its distance from that step, instead of its time. */
  readonly keepsPauses?: boolean;
  /** Whether a request waits for the replies that preceded it in the original, if the replay can still give them. */
  readonly awaitsReplies?: boolean;
}

/** The most steps that are added in a row, since a protocol with heartbeats never comes to rest. */
export const ADDED_STEPS_MAX = 30;
/** Steps that wait until they are due cannot go on for ever, unless messages take no time. */
const DUE_STEPS_MAX = 200;

/** Like `replaySteps`, but yields after each step, so that a page can keep drawing. */
export function* replayStepwise(
  original: ScenarioRun,
  off: readonly string[],
  options: ReplayOptions,
): Generator<void, ReplayedRun> {
  const { lab, scenario } = original;
  const { additions, length = original.run.length } = options;
  const setup = { ...original.setup, off };
  const run = openScenario(lab, scenario, setup);
  const replay = { lab, scenario, setup, run };
  const messages = new MessageMatcher(original.run, run, additions !== "when due");
  const timers = new Set(original.run.worlds.flatMap((world) => world.timers.map(timerName)));
  const nextAddition = (messagesBy: number, timersBy: number): Step | undefined => {
    const delivery = nextDelivery(run, (packet) => messages.isAddition(packet));
    if (delivery && delivery.at <= messagesBy) return delivery;
    return run.last.timers
      .filter((timer) => !timers.has(timerName(timer)) && isRunning(run.last, timer.node))
      .map(({ id }) => dueStep(run, { type: "fire", timer: id }))
      .find(({ at }) => at <= timersBy);
  };
  const spans: (readonly [number, number])[] = [];
  for (const [index, { at }] of original.run.steps.slice(0, length).entries()) {
    const translate = (): Step | undefined => translateStep(original, index, replay, messages, options);
    if (additions === "when due") appendWhile(run, () => nextAddition(at, at), DUE_STEPS_MAX);
    // A step that is not possible yet may be waiting for one of the added timers.
    if (additions === "at once") appendWhile(run, () => nextAddition(Infinity, translate() ? at : Infinity));
    if (options.awaitsReplies) for (const wait of stepsToReplies(original.run, index, run)) run.append(wait);
    const before = run.length;
    const step = translate();
    if (step) appendIfPossible(run, step);
    messages.pass(index, run.length > before);
    spans.push([before, run.length]);
    yield;
  }
  if (additions !== "when due") appendWhile(run, () => nextAddition(Infinity, Infinity));
  return { ...replay, spans };
}

/** Repeats a run's steps with the rules in `off` switched off and all others on. Skips the steps that cannot happen. */
export const replaySteps = (original: ScenarioRun, off: readonly string[], options: ReplayOptions): ReplayedRun =>
  runToEnd(replayStepwise(original, off, options));

export const replyCount = (world: World | undefined): number =>
  historyEvents(world?.history ?? []).filter(({ type }) => type === "answer").length;

/** If the original's step `index` is a request, returns the steps after which the replay has given as many replies. */
function stepsToReplies(original: Recording, index: number, replay: Recording): readonly Step[] {
  const owed = original.steps[index]?.action.type === "input" ? replyCount(original.worlds[index]) : 0;
  const isWaiting = (run: Recording): boolean => replyCount(run.last) < owed;
  if (!isWaiting(replay)) return [];
  const ahead = replay.fork(replay.length);
  appendWhile(ahead, () => (isWaiting(ahead) ? ahead.nextEvent() : undefined));
  return isWaiting(ahead) ? [] : ahead.steps.slice(replay.length);
}

const timerName = ({ node, timer }: { readonly node: string; readonly timer: string }): string => `${node} ${timer}`;

const typeOf = ({ message }: Packet<unknown>): unknown => (message as { type?: unknown } | null)?.type;

export const isAlike = (one: Packet<unknown>, other: Packet<unknown>): boolean =>
  one.from === other.from && one.to === other.to && typeOf(one) === typeOf(other);

/**
 * Pairs each message of the replay, when it is sent, with one of the original's that has the same sender, receiver and
 * type. It prefers one that the same step sent, and then one with the same contents.
 */
class MessageMatcher {
  /** Maps the original's ids to the replay's. */
  readonly #ids = new Map<number, number>();
  readonly #matched = new Set<number>();
  /** The original's messages that have no match, and that a later step still delivers or leaves in flight. */
  readonly #open = new Map<number, Packet<unknown>>();
  /** The number of the replay's steps whose messages have been considered. */
  #seen = 0;

  /** With `acrossSteps`, a message may also match one that the original sent earlier or later. */
  constructor(
    readonly original: Recording,
    readonly replay: Recording,
    readonly acrossSteps: boolean,
  ) {
    const initial = original.worlds[0]?.packets ?? [];
    for (const packet of [...initial, ...original.events.flatMap(({ sent }) => sent)])
      this.#open.set(packet.id, packet);
    this.#match(replay.last.packets, initial);
  }

  /** Returns the replay's id for one of the original's messages. */
  idOf(originalId: number): number | undefined {
    this.#catchUp(this.replay.length);
    return this.#ids.get(originalId);
  }

  isAddition({ id }: Packet<unknown>): boolean {
    this.#catchUp(this.replay.length);
    return !this.#matched.has(id);
  }

  /** Moves past one of the original's steps. If it was repeated, it is the replay's last. */
  pass(index: number, wasRepeated: boolean): void {
    const { action, sent = [] } = this.original.events[index] ?? {};
    if (wasRepeated) {
      this.#catchUp(this.replay.length - 1);
      this.#match(this.replay.events[this.#seen++]?.sent ?? [], sent);
    }
    if (action?.type === "deliver" || action?.type === "drop") this.#open.delete(action.packet);
  }

  #catchUp(length: number): void {
    while (this.#seen < length) this.#match(this.replay.events[this.#seen++]?.sent ?? [], []);
  }

  #match(sent: readonly Packet<unknown>[], expected: readonly Packet<unknown>[]): void {
    const pairUp = (candidates: readonly Packet<unknown>[], needsSameContents: boolean): void => {
      for (const packet of sent.filter(({ id }) => !this.#matched.has(id))) {
        const match = candidates.find(
          (one) =>
            this.#open.has(one.id) &&
            isAlike(one, packet) &&
            (!needsSameContents || deepEqual(one.message, packet.message)),
        );
        if (!match) continue;
        this.#open.delete(match.id);
        this.#ids.set(match.id, packet.id);
        this.#matched.add(packet.id);
      }
    };
    pairUp(expected, true);
    pairUp(expected, false);
    if (this.acrossSteps && sent.some(({ id }) => !this.#matched.has(id))) pairUp([...this.#open.values()], false);
  }
}

/** Returns the step that would repeat the original's step `index` at the end of the replay, if there is one. */
function translateStep(
  original: ScenarioRun,
  index: number,
  replay: ScenarioRun,
  messages: MessageMatcher,
  { isSpontaneous, keepsPauses }: ReplayOptions,
): Step | undefined {
  const step = original.run.steps[index];
  if (!step) return undefined;
  const { action } = step;
  const { now } = replay.run.schedule;
  const at = Math.max(step.at, now);
  if (action.type === "fire") return translateTimeout(original.run, index, replay.run, isSpontaneous?.(index) === true);
  if ("packet" in action) {
    const packet = messages.idOf(action.packet);
    return packet === undefined ? undefined : { ...step, action: { ...action, packet }, at };
  }
  if (action.type !== "input") return { ...step, at };
  const move = { kind: "request", node: action.node, request: action.input as object } as const;
  const accepts = (played: ScenarioRun, cursor: number): boolean => isPossible({ ...played, from: 0, cursor }, move);
  if (!accepts(replay, replay.run.length) && accepts(original, index)) return undefined;
  const hasShifted = now !== original.run.steps[index - 1]?.at;
  const pause = keepsPauses && hasShifted ? pauseBefore(original.run, index) : undefined;
  return { ...step, at: pause === undefined ? at : now + pause };
}

/** A timeout keeps its time if it was forced early or has the same due time. Otherwise it must fall due. */
function translateTimeout(
  original: Recording,
  index: number,
  replay: Recording,
  isSpontaneous: boolean,
): Step | undefined {
  const step = original.steps[index];
  const was = original.worlds[index]?.timers.find(({ id }) => step?.action.type === "fire" && id === step.action.timer);
  const timer = was && replay.last.timers.find((other) => timerName(other) === timerName(was));
  if (!step || !timer) return undefined;
  const wasDue = original.schedules[index]?.due.get(timerKey(was.id))?.due ?? 0;
  const due = replay.schedule.due.get(timerKey(timer.id))?.due ?? 0;
  const keepsTime = wasDue > step.at || due === wasDue;
  if (!keepsTime && isSpontaneous && due > step.at) return undefined;
  const at = Math.max(keepsTime ? step.at : due, replay.schedule.now);
  return { ...step, action: { type: "fire", timer: timer.id }, at };
}

/** Returns the time between a request and the step before it, if that step was a client's call or reply. */
export function pauseBefore({ events }: Recording, index: number): number | undefined {
  const before = events[index - 1];
  const event = events[index];
  return before?.recorded && event?.action.type === "input" ? event.at - before.at : undefined;
}

/** Keeps the step's random choices if they fit, and otherwise draws new ones. */
function appendIfPossible(run: Recording, step: Step): void {
  const attempts = step.picks ? [step, { action: step.action, at: step.at }] : [step];
  for (const attempt of attempts)
    try {
      run.append(attempt);
      return;
    } catch (error) {
      if (!(error instanceof RunError)) throw error;
    }
}

const dueStep = ({ schedule }: Recording, action: NetAction<unknown>): Step => ({
  action,
  at: actionTime(schedule, action),
});

/** Appends the steps that `next` chooses, up to `max` of them. */
export function appendWhile(run: Recording, next: () => Step | undefined, max = ADDED_STEPS_MAX): void {
  const limit = run.length + max;
  for (let step = next(); step && run.length < limit; step = next()) run.append(step);
}

/** Returns the earliest delivery of a message that `accepts` selects. */
export const nextDelivery = (run: Recording, accepts: (packet: Packet<unknown>) => boolean): Step | undefined =>
  run.last.packets
    .filter((packet) => accepts(packet) && isDeliverable(run.last, packet, run.model.channels))
    .map(({ id }) => dueStep(run, { type: "deliver", packet: id }))
    .toSorted((a, b) => a.at - b.at)[0];
