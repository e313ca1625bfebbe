// A *handle* lets the reader change a scene's run by dragging a setting or the time of one event. This module
// finds the values that each handle can take.
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import { matchesPacket } from "#simulator/kernel/timing";
import type { NetAction, Packet } from "#simulator/kernel/world";
import type { Lab, Parameter, Scenario } from "../lab";
import { replayRun } from "../runs/replay";
import type { SavedRun } from "../runs/run";
import { offeredParameters, narrowRange } from "../settings";

/** These two types duplicate those in `reading/model/scene.ts`, which this layer cannot import. */
export type HandleEvent = { readonly node: string; readonly nth: number } & (
  | { readonly type: "crash" | "restart" | "pause" | "resume" | "request" }
  | { readonly type: "arrival"; readonly message: string; readonly from: string }
);

export interface Handle {
  /** A setting's id, or an event of the scenario. */
  readonly moves: string | HandleEvent;
  readonly range?: readonly [number, number] | undefined;
  readonly name?: string | undefined;
  readonly hidesLanes?: true | undefined;
}

interface Stops {
  readonly handle: Handle;
  readonly stops: readonly ParameterValue[];
  readonly start: ParameterValue;
}

export interface SettingTrack extends Stops {
  readonly kind: "setting";
  readonly setting: Parameter;
}

/** For a scripted event, the stops are line numbers in the script. For any other event, they are times. */
export interface EventTrack extends Stops {
  readonly kind: "event";
  readonly event: HandleEvent;
  /** The event as it happens in the scenario's own run. */
  readonly action: NetAction<unknown>;
  readonly line: number | undefined;
  /** The event's entry in the scenario's schedule, if it has one. */
  readonly planned?: Scenario["schedule"][number] | undefined;
}

export type Track = SettingTrack | EventTrack;

/** A scenario with its handles. */
export interface Handled {
  readonly lab: Lab;
  readonly target: SavedRun;
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly tracks: readonly Track[];
  /** One sentence for each part of the target that the simulation does not have. */
  readonly changes: readonly string[];
}

/** One value for each handle. */
export type Position = readonly ParameterValue[];

export const startingPosition = ({ tracks }: Handled): Position => tracks.map(({ start }) => start);

const SETTING_STOPS_MAX = 100;
const TIME_STOPS_MAX = 60;

/** Returns at most `limit` + 1 evenly spaced numbers. The spacing is a multiple of `unit`. */
function spread([from, to]: readonly [number, number], unit: number, limit: number): readonly number[] {
  const step = unit * Math.max(Math.ceil((to - from) / unit / limit), 1);
  const count = Math.floor((to - from) / step + 1e-9) + 1;
  return Array.from({ length: count }, (_, at) => Number((from + at * step).toPrecision(12)));
}

function nearest(stops: readonly number[], value: number): number {
  const distances = stops.map((stop) => Math.abs(stop - value));
  return stops[distances.indexOf(Math.min(...distances))] ?? value;
}

function settingTrack(lab: Lab, { parameters }: RunSetup, handle: Handle, id: string): SettingTrack {
  const declared = offeredParameters(lab).find((each) => each.id === id);
  if (!declared) {
    const ids = offeredParameters(lab)
      .map((each) => each.id)
      .join(", ");
    throw new Error(`${lab.title} has no setting “${id}” to drag. It has ${ids}.`);
  }
  const setting = narrowRange(declared, parameters);
  const own = parameters[id] ?? setting.initial;
  const track = { kind: "setting", handle, setting } as const;
  if (setting.kind === "switch") return { ...track, stops: [false, true], start: own };
  if (setting.kind === "choice") return { ...track, stops: setting.options.map(({ value }) => value), start: own };
  const range = handle.range ?? [setting.min, setting.max];
  if (range[0] < setting.min || range[1] > setting.max)
    throw new Error(`“${id}” can be dragged only from ${setting.min} to ${setting.max}.`);
  if (setting.kind === "integer" && !range.every(Number.isInteger))
    throw new Error(`“${id}” takes only whole numbers.`);
  const stops = spread(range, setting.kind === "number" ? setting.step : 1, SETTING_STOPS_MAX);
  return { ...track, stops, start: nearest(stops, Number(own)) };
}

/** Returns whether an action is a fault or a request of the kind that an event names. */
const isActionOf = ({ type, node }: HandleEvent, action: { readonly type: string }): boolean =>
  action.type === (type === "request" ? "input" : type) && "node" in action && action.node === node;

/** Returns the message that an arrival event refers to, or undefined if it has not been sent yet. */
export function packetOf(event: HandleEvent, run: Recording): Packet<unknown> | undefined {
  if (event.type !== "arrival") return undefined;
  const pattern = { type: event.message, from: event.from, to: event.node };
  const matches = (packet: Packet<unknown>): boolean => matchesPacket(pattern, packet);
  const found = run.model.init.packets.filter(matches);
  for (const { sent } of run.events) {
    if (found.length >= event.nth) break;
    found.push(...sent.filter(matches));
  }
  return found[event.nth - 1];
}

/** Lists a run's events as a cue would name them. */
function draggableEvents({ events }: Recording): readonly string[] {
  const names = events.flatMap(({ action, packet }) => {
    if (action.type === "deliver" && packet)
      return `arrival ${String(Reflect.get(Object(packet.message), "type"))} ${packet.from} ${packet.to}`;
    if (action.type === "input") return `request ${action.node}`;
    return ["crash", "restart", "pause", "resume"].includes(action.type) && "node" in action
      ? `${action.type} ${action.node}`
      : [];
  });
  return [...new Set(names)];
}

function eventTrack(scenario: Scenario, run: Recording, handle: Handle, event: HandleEvent): EventTrack {
  const packet = packetOf(event, run);
  const own = packet
    ? run.events.find(({ action }) => action.type === "deliver" && action.packet === packet.id)
    : run.events.filter(({ action }) => isActionOf(event, action))[event.nth - 1];
  if (!own)
    throw new Error(`“${scenario.title}” has no such event to drag. It has: ${draggableEvents(run).join("; ")}.`);
  const track = { kind: "event", handle, event, action: own.action } as const;
  const lines = scenario.script?.length ?? 0;
  if (own.index < lines) {
    const [first = 0, last = lines - 1] = handle.range ?? [];
    if (last >= lines) throw new Error(`This event can be dragged only from step 0 to step ${lines - 1}.`);
    const stops = spread([first, last], 1, TIME_STOPS_MAX);
    return { ...track, line: own.index, stops, start: nearest(stops, own.index) };
  }
  const range = handle.range ?? [0, Math.max(Math.ceil(run.schedule.now), 1)];
  const unit = 10 ** Math.floor(Math.log10((range[1] - range[0]) / 10));
  const stops = spread(range, unit, TIME_STOPS_MAX);
  const scripted = run.events.slice(0, lines).filter(({ action }) => isActionOf(event, action)).length;
  const entries = scenario.schedule.filter(({ action }) => isActionOf(event, action)).toSorted((a, b) => a.at - b.at);
  const planned = entries[event.nth - 1 - scripted];
  if (!packet && !planned)
    throw new Error("This event happens by chance. Put it in the scenario's script or schedule.");
  return { ...track, line: undefined, planned, stops, start: nearest(stops, own.at) };
}

/** Throws, with a message for the guide's author, if a handle names something that the scenario lacks. */
export function openHandles(lab: Lab, target: SavedRun, handles: readonly Handle[]): Handled {
  const { scenario, setup, recording, changes } = replayRun(lab, target);
  const tracks = handles.map((handle) =>
    typeof handle.moves === "string"
      ? settingTrack(lab, setup, handle, handle.moves)
      : eventTrack(scenario, recording, handle, handle.moves),
  );
  return { lab, target, scenario, setup, tracks, changes };
}
