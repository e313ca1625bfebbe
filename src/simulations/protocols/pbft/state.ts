// State and messages for agreement on one sequence number (Castro and Liskov, §4).
import {
  type Context,
  type NodeId,
  type Phrase,
  phrase,
  type Renaming,
  type Run,
  valueRef,
  type World,
} from "../lab-kit";

/** The two requests that compete for the sequence number. */
export const operations = ["x", "y"] as const;
export type Operation = (typeof operations)[number];
const payees: Readonly<Record<string, string>> = { x: "Ann", y: "Bob" };
/** Returns the name under which readers see a request. Stored runs hold x and y. */
export const requestName = (operation: Operation): string => `pay ${payees[operation]}`;
/** Returns the name of a request's result, which a Byzantine replica may also make up. */
export const resultName = (result: string): string => (result in payees ? `paid ${payees[result]}` : "paid Eve");
/** Mentions a request in the colour that it has in the picture. */
export const operationPhrase = (operation: Operation): Phrase =>
  phrase`“${valueRef(requestName(operation), operation)}”`;

/** A claim that a request was prepared in a view. `proof` stands for the signed messages that back the claim. */
export interface PreparedCertificate {
  readonly view: number;
  readonly operation: Operation;
  readonly proof: boolean;
}

/** A received view-change message. */
export interface ViewChangeReport {
  readonly view: number;
  readonly from: NodeId;
  readonly prepared: PreparedCertificate | null;
}

export interface Vote {
  readonly type: "Prepare" | "Commit";
  readonly view: number;
  readonly operation: Operation;
  readonly from: NodeId;
}

export interface Replica {
  readonly role: "replica";
  readonly view: number;
  /** False while the replica is waiting for `view` to begin. */
  readonly active: boolean;
  /** The request in the pre-prepare that it has accepted in this view. */
  readonly accepted: Operation | null;
  readonly votes: readonly Vote[];
  readonly prepared: PreparedCertificate | null;
  readonly executed: Operation | null;
  /** Set once a backup has received the request from the client before any pre-prepare. */
  readonly pending?: true;
  readonly reports: readonly ViewChangeReport[];
  /** History variables: every request that the replica has prepared, and every one that it has executed. */
  readonly certificates: readonly Omit<PreparedCertificate, "proof">[];
  readonly executions: readonly Operation[];
  /** A history variable: the other requests that it has accepted in this view, before `accepted`. */
  readonly displaced: readonly Operation[];
}

/** A pre-prepare from a Byzantine primary. */
export interface Proposal {
  readonly view: number;
  readonly to: NodeId;
  readonly operation: Operation;
}

export interface ByzantineReplica {
  readonly role: "liar";
  readonly told: readonly Proposal[];
  /** The latest view for which it has sent a view-change message. */
  readonly reported: number;
  readonly reports: readonly ViewChangeReport[];
  readonly replied: boolean;
  /** Set once it holds the signed request of the single client, without which it cannot propose that request. */
  readonly hasRequest?: true;
}

export interface Client {
  readonly role: "client";
  readonly asked: boolean;
  readonly replies: readonly { readonly from: NodeId; readonly result: string }[];
  /** The result that it has accepted. */
  readonly result: string | null;
}

export type PbftNode = Replica | ByzantineReplica | Client;

export type Message =
  | { readonly type: "Request"; readonly operation: Operation }
  | { readonly type: "PrePrepare"; readonly view: number; readonly operation: Operation }
  | { readonly type: Vote["type"]; readonly view: number; readonly operation: Operation }
  | { readonly type: "ViewChange"; readonly view: number; readonly prepared: PreparedCertificate | null }
  /** Includes the new view's pre-prepare. */
  | {
      readonly type: "NewView";
      readonly view: number;
      readonly operation: Operation;
      readonly reports: readonly ViewChangeReport[];
    }
  | { readonly type: "Reply"; readonly result: string };

/** User actions: submit a request ("ask"), or choose a move for the Byzantine replica. */
export type Request =
  | { readonly type: "ask" }
  /** Send a pre-prepare ("tell"), a false view-change message ("report") or a wrong result ("reply"). */
  | ({ readonly type: "tell" } & Proposal)
  | { readonly type: "report"; readonly view: number; readonly operation: Operation | null }
  | { readonly type: "reply" };

type Settings = {
  readonly liar: "none" | (typeof replicaNames)[number];
  readonly clients: "one" | "two";
  readonly views: number;
  readonly insists: boolean;
  readonly perSender: boolean;
  readonly shows: "votes" | "messages";
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "quorum" | "once" | "commit" | "carry" | "proof" | "replies" | "signature";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "checkNewView" | "ownCertificate";
export interface PbftTypes {
  state: PbftNode;
  message: Message;
  request: Request;
  rule: Rules | Proposals;
  settings: Settings;
  nodeSetting: "replicas";
}
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<PbftTypes>;
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<PbftTypes>;

export const replicaNames = ["R0", "R1", "R2", "R3"] as const;
/** The paper's f. */
export const maxFaulty = 1;
export const client = "C";
/** The request that the single client sends. A correct replica's result is the name of the request it executed. */
export const clientRequest: Operation = "x";
export const wrongResult = "wrong";

export const primaryOf = (view: number, nodes: readonly NodeId[]): NodeId => nodes[view % nodes.length] ?? "";

export const isSigned = (operation: Operation, { settings }: Config): boolean =>
  settings.clients === "two" || operation === clientRequest;

/** The request that a primary proposes if it is free to choose. With two clients, successive primaries differ. */
export const preferredRequest = (view: number, { settings }: Config): Operation =>
  settings.clients === "two" && view % 2 === 1 ? "y" : "x";

/** Lists are kept sorted, so that states do not depend on the order of arrival. */
export const sortBySender = <T extends { readonly from: NodeId }>(all: readonly T[]): readonly T[] =>
  sortedBy(all, ["from"]);
export const sortVotes = (votes: readonly Vote[]): readonly Vote[] =>
  sortedBy(votes, ["view", "type", "operation", "from"]);
export const sortProposals = (proposals: readonly Proposal[]): readonly Proposal[] =>
  sortedBy(proposals, ["view", "to", "operation"]);

function sortedBy<T>(all: readonly T[], keys: readonly (keyof T)[]): readonly T[] {
  const key = (one: T): string => keys.map((name) => String(one[name])).join(" ");
  return all.toSorted((a, b) => (key(a) < key(b) ? -1 : 1));
}

/** Correct replicas that never become primary are interchangeable. */
export function symmetricBackups({ nodes, settings }: Config): readonly NodeId[] {
  const primaries = Array.from({ length: settings.views + 1 }, (_, view) => primaryOf(view, nodes));
  return nodes.filter((id) => id !== settings.liar && !primaries.includes(id));
}

export const renaming: Renaming<PbftTypes> = {
  message: (message, name) =>
    message.type === "NewView" ? { ...message, reports: sortBySender(renameSenders(message.reports, name)) } : message,
  state: (state, name) => {
    switch (state.role) {
      case "replica":
        return {
          ...state,
          votes: sortVotes(renameSenders(state.votes, name)),
          reports: sortBySender(renameSenders(state.reports, name)),
        };
      case "liar":
        return {
          ...state,
          told: sortProposals(state.told.map((one) => ({ ...one, to: name(one.to) }))),
          reports: sortBySender(renameSenders(state.reports, name)),
        };
      case "client":
        return { ...state, replies: sortBySender(renameSenders(state.replies, name)) };
    }
  },
};

const renameSenders = <T extends { readonly from: NodeId }>(
  all: readonly T[],
  name: (node: NodeId) => NodeId,
): readonly T[] => all.map((one) => ({ ...one, from: name(one.from) }));

export const initialReplica: Replica = {
  role: "replica",
  view: 0,
  active: true,
  accepted: null,
  votes: [],
  prepared: null,
  executed: null,
  reports: [],
  certificates: [],
  executions: [],
  displaced: [],
};

export const isPrepared = ({ prepared, view, accepted }: Replica): boolean =>
  prepared?.view === view && prepared.operation === accepted;

export const initialByzantineReplica: ByzantineReplica = {
  role: "liar",
  told: [],
  reported: 0,
  reports: [],
  replied: false,
};

export const initialClient: Client = { role: "client", asked: false, replies: [], result: null };

export const honestReplicas = ({ states }: World<PbftTypes>): readonly (Replica & { readonly id: NodeId })[] =>
  Object.entries(states).flatMap(([id, state]) => (state.role === "replica" ? [{ ...state, id }] : []));
