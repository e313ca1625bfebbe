// Process state and messages of Ben-Or's protocol, for three processes of which one may crash.
import type { Context, NodeId, Run, World } from "../lab-kit";

export type Value = 0 | 1;
type Phase = "Preference" | "Vote";

export const binaryValues: readonly Value[] = [0, 1];
/** Readers see words in place of the paper's 0 and 1, which look like counts and round numbers. */
export const valueName = (value: Value): string => (value === 0 ? "tea" : "coffee");

/** `round` is 0 until the process has started. */
interface InRound {
  readonly round: number;
}

export interface Process extends InRound {
  readonly preference: Value;
  readonly phase: Phase;
  /** The vote cast in this round. Null is an abstention. */
  readonly vote: Value | null;
  /** Unprocessed messages for this phase or a later one. */
  readonly heard: readonly ReceivedValue[];
  readonly decision: Value | null;
  /** A history variable: every value on which the process has decided. */
  readonly decisions: readonly Value[];
}

export interface ReceivedValue extends InRound {
  readonly type: Phase;
  readonly from: NodeId;
  readonly value: Value | null;
}

export type Message =
  | ({ readonly type: "Preference"; readonly value: Value } & InRound)
  | ({ readonly type: "Vote"; readonly value: Value | null } & InRound)
  | { readonly type: "Decision"; readonly value: Value };

/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "equal" | "two";

export interface FlpTypes {
  readonly state: Process;
  readonly message: Message;
  readonly rule: Rules;
  /** `start` holds the inputs, one digit per process. */
  readonly settings: {
    readonly start: string;
    readonly assumptions: "paper" | "coin" | "timeouts" | "no-crash";
    readonly rounds: number;
    readonly shows: "rounds" | "futures";
  };
}
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<FlpTypes>;
/**
 * The part of the context that the handlers use. It is kept small so that the valency search (valency.ts)
 * can call them outside a run.
 */
export type Here = Config & Pick<Context<FlpTypes>, "peers" | "choose" | "broadcast" | "setTimer" | "clearTimer">;
export type FlpWorld = Pick<World<FlpTypes>, "states" | "down" | "inFlight">;

/** Numbers the phases of all rounds consecutively. */
export const phaseIndex = ({ round, type }: InRound & { readonly type: Phase }): number =>
  2 * round + (type === "Vote" ? 1 : 0);

export const phaseOf = ({ round, phase }: Process): number => phaseIndex({ round, type: phase });

/** Returns whether the process ignores the message, having already decided or finished its phase. */
export const isStaleMessage = ({ round, phase, decision }: Process, message: Message): boolean =>
  decision !== null || (message.type !== "Decision" && phaseIndex(message) < phaseIndex({ round, type: phase }));

/** Returns whether the process has voted or abstained in round 1. */
export const hasVoted = ({ round, phase }: Process): boolean => round > 1 || phase === "Vote";

export const processes: readonly NodeId[] = ["P1", "P2", "P3"];

export const waitsForBothPeers = ({ assumptions }: FlpTypes["settings"]): boolean =>
  assumptions === "timeouts" || assumptions === "no-crash";
