// The nodes, states and messages of primary-backup replication.
import type { Context, NodeId, Trace } from "../lab-kit";
import type { Instruction } from "./guest";

export type List = readonly string[];

/** Ann's request to see her list. `nth` counts her reloads from 0, and `known` is what she has been told is saved. */
interface Read {
  readonly nth: number;
  readonly known: List;
}

export interface State {
  /** A server's replica, or Ann's screen. */
  readonly list: List;
  /** The items that a server may show to readers, or that Ann knows to be saved. */
  readonly saved: List;
  /** A server's role. "alone" is a primary that carries on without the other server, after a failover. */
  readonly role: "primary" | "backup" | "alone" | "halted" | null;
  /** 1 until the failover, and then 2. */
  readonly epoch: number;
  /** The time at which the lease expires. */
  readonly until: number;
  /** At the follower: the reads that are waiting for a write to arrive. */
  readonly held: readonly Read[];
  /** At Ann: the numbers of her requests so far. */
  readonly adds: number;
  readonly reloads: number;
  /** At the arbiter: the server that may carry on alone. */
  readonly winner: NodeId | null;
  /** The servers that this node has declared dead. */
  readonly dead: readonly NodeId[];
  /** With timer interrupts: the instructions with which the server's guest served the latest request. */
  readonly executed?: readonly Instruction[];
  /** History variables at Ann, described in `properties.ts`. */
  readonly told: List;
  readonly expected: readonly List[];
  readonly missed: List;
}

export type Message =
  /** Ann's write, and its acknowledgement. */
  | { readonly type: "Add" | "Saved"; readonly item: string }
  | ({ readonly type: "Read" } & Read)
  | { readonly type: "Result"; readonly nth: number; readonly list: List }
  /** The primary's whole list, and the backup's confirmation. A log entry also says where an interrupt landed. */
  | { readonly type: "Copy" | "Ack"; readonly list: List; readonly epoch: number; readonly interruptAt?: number }
  | { readonly type: "Lease" | "Promote"; readonly until: number }
  | { readonly type: "Heartbeat" | "TestAndSet" | "Refuse" };

export interface Request {
  readonly type: "add" | "reload";
  readonly at: NodeId;
}

export type Design = "arbiter" | "lease" | "replica" | "vmware";

export interface BackupTypes {
  state: State;
  message: Message;
  request: Request;
  rule: "output" | "fencing" | "lease" | "session" | "testAndSet" | "exact";
  settings: {
    design: Design;
    shows: "lists" | "epochs" | "heartbeats";
    requests: number;
    interrupts: boolean;
    replays: boolean;
  };
}

export const servers: readonly NodeId[] = ["A", "B"];
/** The list starts with the first item, and Ann adds the others in order. */
export const items: List = ["milk", "bread", "tea"];
/** The servers are far apart, so a copy takes longer than a reply to Ann. */
export const serverDelayMs = 300;
export const heartbeatMs = 1000;
export const timeoutMs = 3000;
export const leaseMs = 8000;

export const otherServer = (server: NodeId): NodeId => (server === "A" ? "B" : "A");
export const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`;
/** Returns the wanted items that are not on the list. */
export const lacking = (list: List, wanted: List): List => wanted.filter((item) => !list.includes(item));
export const leads = ({ role }: State): boolean => role === "primary" || role === "alone";
/** Returns whether the backup executes each request itself, as VMware FT's does, instead of storing the result. */
export const isReplaying = ({ design, replays }: BackupTypes["settings"]): boolean => design === "vmware" && replays;
export const hasInterrupts = (settings: BackupTypes["settings"]): boolean =>
  isReplaying(settings) && settings.interrupts;
export const copyName = (settings: BackupTypes["settings"]): string => (isReplaying(settings) ? "log entry" : "copy");
export const servesReads = (design: Design): boolean => design === "lease" || design === "replica";

/** What leads the arbiter to promote a server. */
export type Occasion = "silence" | "flag" | "expiry" | "restart";

export type Here = Context<BackupTypes>;

/** Writes items as the history checker sees them: strings that are appended to the initial list. */
export const asAppended = (list: List): string =>
  lacking(items.slice(0, 1), list)
    .map((item) => `+${item}`)
    .join("");

/** The timeline of heartbeats leaves Ann out, so it suits only a run in which she makes no request. */
export const showsTimeline = ({ shows, design }: BackupTypes["settings"], { steps }: Trace<BackupTypes>): boolean =>
  shows === "heartbeats" && design !== "replica" && steps.every(({ kind }) => kind !== "request");
