// The state of a process with a physical clock, and the quantities of Lamport's theorem. Times are in milliseconds.
import type { Context, NodeId } from "../lab-kit";

export const paperSection = "§ Physical Clocks";

/**
 * An event with an earlier timestamp than its cause, which lies inside the system (`order`) or outside it (`anomaly`).
 */
export interface CausalityViolation {
  readonly claim: "order" | "anomaly";
  readonly stamp: number;
  readonly cause: number;
}

/** What has happened at a process, by its own clock. */
export interface Timeline {
  /** The timestamps of the latest event, and of a call that has been made but not yet sent. */
  readonly latest: number | null;
  readonly call: number | null;
  /** Whether a message has carried an earlier timestamp than the event that it reports. */
  readonly hasUnderstated: boolean;
  readonly wasSetForward: boolean;
  readonly violations: readonly CausalityViolation[];
}

export interface Process {
  /** The clock's offset from its crystal. */
  readonly ahead: number;
  /** The timestamp of the latest event. */
  readonly stamp: number | null;
  /** A call that is being held back until it has taken long enough. */
  readonly calling: { readonly to: NodeId; readonly since: number; readonly stamp: number } | null;
  /** The remaining budget for each kind of action. */
  readonly left: { readonly messages: number; readonly events: number; readonly calls: number };
  /** History variable. */
  readonly timeline: Timeline;
}

/** `stamp` is the sender's clock reading. For a call, only the properties read it. */
export type Message = { readonly type: "time" | "call"; readonly stamp: number };
/** User actions: a local event ("act"), or a telephone call, which bypasses the system. */
export type Request = { readonly type: "act" } | { readonly type: "call"; readonly to: NodeId };

/** The parameters that the user can change. Each is described under `settings` in the main file, lab.ts. */
export type Settings = {
  readonly apart: number;
  readonly drift: number;
  readonly every: number;
  readonly least: number;
  readonly spread: number;
  readonly links: "all" | "line";
  readonly messages: number;
  readonly events: number;
  readonly calls: number;
  readonly refuse: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "never-back" | "forward" | "strong";

export interface PhysicalTypes {
  readonly state: Process;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules;
  readonly settings: Settings;
  readonly nodeSetting: "processes";
}
export type Here = Context<PhysicalTypes>;

/** κ: the maximum drift rate, as a fraction. */
export const maxDriftRate = ({ drift }: Settings): number => drift / 1e6;

/** d: the largest number of hops between two processes. */
export const diameter = ({ links }: Settings, processes: number): number => (links === "line" ? processes - 1 : 1);

/** The theorem's bound on the skew between two clocks: d(2κτ + ξ). */
export const skewBound = (settings: Settings, processes: number): number =>
  diameter(settings, processes) * (2 * maxDriftRate(settings) * settings.every + settings.spread);

/** Compares an event's timestamp with those of the process's previous event and of the message received. */
export function violationsOf(
  stamp: number,
  previous: number | null,
  received?: Message,
): readonly CausalityViolation[] {
  const causes = [
    ...(previous === null ? [] : [{ claim: "order", cause: previous } as const]),
    ...(received ? [{ claim: received.type === "time" ? "order" : "anomaly", cause: received.stamp } as const] : []),
  ];
  return causes.filter((one) => stamp < one.cause).map((one) => ({ ...one, stamp }));
}

/** Whether the settings make a process ignore this message, whose receipt is then no event. */
export const isRefused = ({ stamp }: Message, localTime: number, { refuse, least }: Settings): boolean =>
  refuse && stamp + least - localTime > maxAcceptedSkew;

export const hour = 3_600_000;

/** Five minutes, in ms. */
export const maxAcceptedSkew = 300_000;

/** Formats a clock reading in seconds since the start. */
export const formatClock = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;

/** Formats a duration in a suitable unit. */
export function formatSpan(ms: number): string {
  if (Math.round(Math.abs(ms) / 60_000) >= 60) return `${Number((ms / hour).toFixed(2))} h`;
  if (Math.abs(ms) >= 60_000) return `${Number((ms / 60_000).toFixed(1))} min`;
  return Math.abs(ms) >= 1000 ? `${Number((ms / 1000).toFixed(2))} s` : `${Number(ms.toFixed(2))} ms`;
}
