// The timing of a run as data: latencies, fault rates, planned requests, and a snapshot of what is due when.
import type { Clock, ClockErrors } from "./clocks";
import type { Latency } from "./latency";
import type { NetAction, Packet } from "./world";
import type { NodeId } from "./protocol";

/** Latencies, fault rates and planned actions, in the simulation's unit of time. */
export interface Timing<I> {
  readonly latency: Latency;
  readonly faults: FaultRates;
  readonly plan: readonly PlanEntry<I>[];
  /** Keeps a paused node paused even when nothing else can happen. */
  readonly lastingPauses?: true;
  /** The initial clock errors. Clocks are exact by default. */
  readonly clocks?: ClockErrors;
}

/** The probability, at each step, of attempting a fault or repair of each kind. Faults stay within the fault budget. */
export interface FaultRates {
  readonly crash: number;
  readonly restart: number;
  readonly drop: number;
  readonly duplicate: number;
  readonly cut: number;
  readonly heal: number;
  readonly skew: number;
  readonly drift: number;
}

export const zeroFaultRates: FaultRates = {
  crash: 0,
  restart: 0,
  drop: 0,
  duplicate: 0,
  cut: 0,
  heal: 0,
  skew: 0,
  drift: 0,
};

/** A request or a fault that happens at a given time, or as soon afterwards as it is enabled. */
export interface PlannedAction<I> {
  readonly at: number;
  readonly action: NetAction<I>;
}

/** Selects messages whose ids are not known yet. Without `type`, every message on the channel matches. */
interface MessagePattern {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type?: string;
}

/** A fault that strikes the first matching message in flight at or after `at`. */
interface PlannedMessageFault {
  readonly at: number;
  readonly action: { readonly matching: MessagePattern } & (
    | { readonly type: "drop" | "duplicate" }
    | { readonly type: "delay"; readonly by: number }
  );
}

export type PlanEntry<I> = PlannedAction<I> | PlannedMessageFault;

export const matchesPacket = ({ from, to, type }: MessagePattern, packet: Packet<unknown>): boolean =>
  packet.from === from &&
  packet.to === to &&
  (type === undefined || (packet.message as { readonly type?: unknown }).type === type);

export interface DueTime {
  /** When the message was sent or the timer armed. */
  readonly from: number;
  readonly due: number;
}

/** A snapshot of the schedule. `due` is keyed by `packetKey` and `timerKey`. */
export interface ScheduleState<I> {
  readonly now: number;
  readonly due: ReadonlyMap<string, DueTime>;
  /** The plan entries that have not happened yet. */
  readonly pending: readonly PlanEntry<I>[];
  /** The nodes' own clocks. */
  readonly clocks: Readonly<Record<NodeId, Clock>>;
}

export const packetKey = (id: number): string => `p${id}`;
export const timerKey = (id: number): string => `t${id}`;

/** Returns when an action would happen: a delivery or a timeout at its due time, and anything else immediately. */
export function actionTime<I>(schedule: ScheduleState<I>, action: NetAction<I>): number {
  const key =
    action.type === "deliver" ? packetKey(action.packet) : action.type === "fire" ? timerKey(action.timer) : undefined;
  return Math.max(schedule.now, (key === undefined ? undefined : schedule.due.get(key)?.due) ?? schedule.now);
}

/** The delay that holds a message. It outlasts any run, so a hold is saved, shared and undone like any other delay. */
export const HOLD = 9e8;
