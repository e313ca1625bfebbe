// Runs a scenario with its handles in a given position. Everything else happens as scripted or planned wherever
// possible.
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import { chooseByCue, type ScriptCue } from "#simulator/kernel/step-choosers";
import { HOLD } from "#simulator/kernel/timing";
import type { Scenario } from "../lab";
import { isQuiet } from "../moves/rest";
import { clampParameters, openScenario } from "../settings";
import type { EndedRun } from "../story/ending";
import { type EventTrack, type Handled, packetOf, type Position } from "./handle";

type Step = NetStep<unknown>;
type Line = ScriptCue<unknown, unknown, unknown>;

export interface HandledRun extends EndedRun {
  /** Each step's place on the dragged event's track: either a time or a number of script lines. */
  readonly places: readonly number[];
  /** The index of the dragged event's step. Undefined if there is none, or it never became possible. */
  readonly struckAt: number | undefined;
  /** Whether the run was cut off before the dragged event's place. */
  readonly isCutShort: boolean;
}

/** A run that never comes to rest is cut off here. */
const STEPS_MAX = 400;

/** `flipped` is a rule that the reader has switched, whether off or on. */
export function setupAt({ lab, setup, tracks }: Handled, position: Position, flipped?: string): RunSetup {
  const dragged = tracks.flatMap((track, at) =>
    track.kind === "setting" ? [[track.setting.id, position[at] ?? track.start] as const] : [],
  );
  const parameters = clampParameters(lab.parameters, { ...setup.parameters, ...Object.fromEntries(dragged) });
  const others = setup.off.filter((id) => id !== flipped);
  const off = flipped === undefined || setup.off.includes(flipped) ? others : [...others, flipped];
  return { ...setup, parameters, off };
}

/** Returns a position with each setting clamped to the range that the others allow, as in the run itself. */
export function allowedPosition(handled: Handled, position: Position): Position {
  const { parameters } = setupAt(handled, position);
  return handled.tracks.map(
    (track, at) => (track.kind === "setting" ? parameters[track.setting.id] : position[at]) ?? track.start,
  );
}

function withoutEvent(scenario: Scenario, track: EventTrack | undefined): Scenario {
  if (!track) return scenario;
  const { line, planned } = track;
  if (line !== undefined) return { ...scenario, script: scenario.script?.toSpliced(line, 1) ?? [] };
  return { ...scenario, schedule: scenario.schedule.filter((entry) => entry !== planned) };
}

/** Appends steps to a run, and triggers the dragged event when the run reaches its place. */
class Player {
  readonly places: number[] = [];
  struckAt: number | undefined;
  /** Script lines that could not run before the event, and may become possible after it. */
  readonly #skipped: Line[] = [];
  #isHeld = false;

  constructor(
    readonly run: Recording,
    readonly track: EventTrack | undefined,
    readonly place: number,
  ) {
    this.#hold();
  }

  get isWaiting(): boolean {
    return this.track !== undefined && this.struckAt === undefined;
  }

  take(step: Step, line = 0): void {
    const previous = this.places.at(-1) ?? -1;
    this.#append(step, this.track?.line === undefined ? step.at : Math.max(line, previous + 1));
    this.#hold();
  }

  follow(cue: Line, line: number): void {
    const step = chooseByCue(this.run, cue);
    if (step) this.take(step, line);
    else if (this.isWaiting) this.#skipped.push(cue);
  }

  /** Triggers the event if it is pending and currently possible. Returns whether it happened. */
  strike(): boolean {
    const { run, track } = this;
    if (!track || !this.isWaiting) return false;
    const packet = packetOf(track.event, run);
    const wanted = track.event.type === "arrival" ? { type: "deliver", packet: packet?.id } : track.action;
    const step = chooseByCue(run, { matches: (action) => deepEqual(action, wanted) });
    if (!step) return false;
    const at = track.line === undefined ? Math.max(this.place, run.schedule.now) : step.at;
    const { nextPacket } = run.last;
    this.struckAt = run.length;
    this.take({ ...step, at }, this.place);
    // A handler decides and sends in one step, so a crash between the two is modelled by dropping its messages.
    // Notifications caused by the crash itself are newer and are kept.
    const sent = run.last.packets.filter(({ id, from }) => from === track.event.node && id < nextPacket);
    const lost = track.event.type === "crash" ? sent : [];
    for (const { id } of lost) this.#append({ action: { type: "drop", packet: id }, at });
    for (const cue of this.#skipped) this.follow(cue, 0);
    return true;
  }

  #append(step: Step, place = this.places.at(-1) ?? 0): void {
    this.run.append(step);
    this.places.push(place);
  }

  /** Keeps the scheduler from delivering the dragged message. Scripted events do not need this. */
  #hold(): void {
    const { run, track } = this;
    if (!track || track.line !== undefined || this.#isHeld || !this.isWaiting) return;
    const packet = packetOf(track.event, run);
    if (!packet || !run.last.packets.some(({ id }) => id === packet.id)) return;
    this.#isHeld = true;
    this.#append({ action: { type: "delay", packet: packet.id, by: HOLD }, at: run.schedule.now });
  }
}

/** The run ends the first time the cue's moment occurs at or after the dragged event, or else when it comes to rest. */
export function runAt(handled: Handled, position: Position, flipped?: string): HandledRun {
  const { lab, target, scenario, tracks } = handled;
  const track = tracks.find((each) => each.kind === "event");
  const place = track ? Number(position[tracks.indexOf(track)]) : 0;
  const setup = setupAt(handled, position, flipped);
  const rest = withoutEvent(scenario, track);
  const run = openScenario(lab, rest, setup);
  const player = new Player(run, track, place);
  const moment = scenario.moments.find(({ id }) => id === target.moment);
  let checked = 0;
  const hasReachedMoment = (): boolean => {
    const unchecked = player.isWaiting ? [] : run.events.slice(Math.max(checked, player.struckAt ?? 0));
    checked = run.length;
    const { worlds, last } = run;
    return unchecked.some((event) => moment?.when(event, worlds[event.index + 1] ?? last, worlds[event.index] ?? last));
  };
  const ended = (): HandledRun => {
    const { places, struckAt } = player;
    return {
      lab,
      scenario,
      setup,
      run,
      to: run.length,
      places,
      struckAt,
      isCutShort: player.isWaiting && run.length >= STEPS_MAX,
    };
  };
  for (const [line, cue] of (rest.script ?? []).entries()) {
    if (track?.line !== undefined && line >= place) player.strike();
    if (hasReachedMoment()) return ended();
    player.follow(cue, line);
  }
  let newsAt = run.length;
  while (run.length < STEPS_MAX && !hasReachedMoment()) {
    const step = run.choose();
    // Only timers keep a run going for ever, so check whether it is at rest only when a timer is about to fire.
    const isDue = !step || track?.line !== undefined || step.at > place;
    if (isDue && player.strike()) newsAt = run.length;
    else if (!step || (isDue && step.action.type === "fire" && isAtRest(run, newsAt))) break;
    else {
      player.take(step);
      if (step.action.type !== "deliver" && step.action.type !== "fire") newsAt = run.length;
    }
  }
  return ended();
}

const isAtRest = (run: Recording, newsAt: number): boolean =>
  run.schedule.pending.every(({ at }) => at <= run.schedule.now) && isQuiet(run, newsAt);

/** Returns the same steps under the scenario's own plan, as required for a link to the run. */
export function underOwnPlan({ lab, scenario, setup, run: played, to }: EndedRun): EndedRun {
  const run = openScenario(lab, scenario, setup);
  for (const step of played.steps) run.append(step);
  return { lab, scenario, setup, run, to };
}
