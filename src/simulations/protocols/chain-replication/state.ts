// The state of the servers and the master, and their messages (van Renesse and Schneider, §3).
import { type Context, joinList, type NodeId, type Run } from "../lab-kit";

export interface ChainNode {
  /** Survives a crash, so that a restarted server does not resume its old place in the chain. */
  readonly started: boolean;
  /** How often the server has asked to rejoin, which tells messages for its former lives apart. Absent if never. */
  readonly life?: number;
  /** Set from a server's request to rejoin until it has received a copy of the history. */
  readonly joining?: "asked" | "admitted" | undefined;
  /** The life of a successor that is waiting for a copy which this server has yet to receive itself. */
  readonly successorLife?: number | undefined;
  /** The successor's life, if it has rejoined. Updates are addressed to that life. */
  readonly nextLife?: number | undefined;
  /** Under two proposals together, the updates that have left the Sent list before the tail's acknowledgement. */
  readonly unanswered?: readonly number[] | undefined;
  /** Whether the server believes that it is in the chain. */
  readonly member: boolean;
  /** The predecessor and successor; null at the head and the tail respectively. */
  readonly previous: NodeId | null;
  readonly next: NodeId | null;
  /** The applied updates, in order (see `nextUpdate`). */
  readonly history: readonly number[];
  /** Updates that have been applied but not yet forwarded. */
  readonly waiting: readonly number[];
  /** The paper's Sent list: updates that have been forwarded but not yet acknowledged by the tail. */
  readonly sent: readonly number[];
  /** The number of queries answered. */
  readonly reads: number;
  /** Under one proposal, how many updates at the end of the history its latest answer left out. */
  readonly withheld?: number;
  /** The master's view of the chain, from head to tail. Empty at a server. */
  readonly chain: readonly NodeId[];
  /** A history variable: each update that it accepted as the head after another head's, with its history until then. */
  readonly takeovers: readonly { readonly update: number; readonly follows: readonly number[] }[];
}

/** A rejoined successor's life: as `copyFor` if it still needs the whole history, and otherwise as `life`. */
type Lives = { readonly copyFor?: number; readonly life?: number };

export type Message =
  | { readonly type: "Update"; readonly updates: readonly number[]; readonly life?: number }
  | { readonly type: "Acknowledgement"; readonly update: number; readonly isReceipt?: true }
  /** The failure detector's notification to the master. */
  | { readonly type: "Crashed" }
  /** Messages 1 to 3 of Figure 3; a new head has no predecessor, and a new tail no successor. */
  | { readonly type: "NewPredecessor"; readonly previous: NodeId | null }
  | ({ readonly type: "LastUpdate"; readonly previous: NodeId; readonly last: number } & Lives)
  | ({ readonly type: "NewSuccessor"; readonly next: NodeId | null; readonly last: number } & Lives)
  /** Extending the chain (§3.1): a restarted server's request, the master's reply, and the predecessor's history. */
  | { readonly type: "Join"; readonly life: number }
  | { readonly type: "Admit"; readonly life: number; readonly previous: NodeId }
  | { readonly type: "Copy"; readonly life: number; readonly history: readonly number[] };

/** User actions: submit an update or a query, let a restarted server rejoin, or make the master remove a server. */
export type Request =
  | { readonly type: "update"; readonly update: number }
  | { readonly type: "read" | "rejoin" }
  /** The master removes a server that has not crashed. */
  | { readonly type: "remove"; readonly server: NodeId };

type Settings = {
  readonly updates: number;
  readonly reads: number;
  readonly rejoins: number;
  readonly distinct: boolean;
  readonly addressed: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "tailReads" | "tailReplies" | "missing" | "crashed";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals =
  | "tailAlone"
  | "tailKnowsFirst"
  | "tailAcknowledges"
  | "onlyMissing"
  | "wholeChain"
  | "tailAnswers";
export interface ChainTypes {
  state: ChainNode;
  message: Message;
  request: Request;
  rule: Rules | Proposals;
  settings: Settings;
  nodeSetting: "servers";
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<ChainTypes>;

export const master = "Master";

/** Returns the name under which a server's queries appear in the client history. */
export const readerName = (server: NodeId): string => `reader at ${server}`;

export const lastUpdate = ({ history }: Pick<ChainNode, "history">): number => history.at(-1) ?? 0;

export const serverNames = ["A", "B", "C", "D", "E"] as const;

/** An update's number holds its sequence number in the last two digits, and the head that accepted it in the rest. */
export const sequenceOf = (update: number): number => update % 100;

/** Returns the number for a head's next update. It differs from that of any update that an earlier head has lost. */
export function nextUpdate(head: ChainNode, self: NodeId, { nodes, settings }: Run<ChainTypes>): number {
  const origin = settings.distinct ? nodes.indexOf(self) + serverNames.length * (head.life ?? 0) : 0;
  return 100 * origin + sequenceOf(lastUpdate(head)) + 1;
}

/** The stages of an order, which name the first updates. */
const stages = ["buy tea", "paid", "packed", "shipped", "delivered", "returned", "refunded", "reviewed", "archived"];

/** Returns the name under which readers see an update: “paid”, or “paid (B)” if it entered at the later head B. */
export function updateName(update: number): string {
  const sequence = sequenceOf(update);
  const origin = Math.floor(update / 100);
  const name = stages[sequence - 1] ?? `update ${sequence}`;
  const head = serverNames[origin % serverNames.length];
  const life = Math.floor(origin / serverNames.length);
  return origin === 0 ? name : `${name} (${head}${"′".repeat(life)})`;
}

/** Formats a list of updates: “buy tea” and “paid”, or "updates 1 to 5" for a long one. */
export function updatesText(updates: readonly number[]): string {
  const sequence = updates.map(sequenceOf);
  const [first] = sequence;
  if (first === undefined) return "no updates";
  const last = sequence.at(-1) ?? first;
  if (updates.length > 3 && last - first === updates.length - 1) return `updates ${first} to ${last}`;
  return joinList(updates.map((update) => `“${updateName(update)}”`));
}

/** Returns the id of the cell in which the picture draws an update. */
export const slot = (node: NodeId, update: number): string => `${node} ${sequenceOf(update)}`;

/** Returns the updates that a server has just shown to a reader. */
export const queryResult = ({ history, withheld = 0 }: ChainNode): readonly number[] =>
  history.slice(0, history.length - withheld);
