// The objects that the store can hold, and the states and messages of its replicas and clients.
import type { Context, Latency, NodeId, Operation, Run, World } from "../lab-kit";

/** An everyday example of a stored object, such as a seat or a price, with the text that clients see. */
export interface Story {
  readonly title: string;
  /** The object's name in the history. */
  readonly object: string;
  /** The values of successive writes. Later writes get generated values. */
  readonly values: readonly string[];
  /** Whether clients compete for the object, with the first claim winning. */
  readonly takes?: true;
  /** The screen text after a read (`says`), and after a successful write (`done`). */
  says(value: string | null): string;
  done(value: string): string;
  /** For a story that is drawn on phones: who is in it, what its replicas hold at first, and what a mistake costs. */
  readonly scene?: { readonly roles: Readonly<Record<NodeId, string>>; readonly blank: string; readonly harm: string };
}

/** Returns the screen text for a completed operation. */
export function completedScreenText(
  story: Story,
  { kind, input, output }: Pick<Operation, "kind" | "input" | "output">,
): string {
  if (kind === "read") return story.says(output as string | null);
  if (output === false) return "Too late: somebody else was first.";
  return story.done(String(kind === "cas" ? (input as readonly string[])[1] : input));
}

/** Maps the values stored in saved runs and links to the text that readers see. */
const lawNames: Readonly<Record<string, string>> = {
  "no tax on olives": "no tax",
  "half a tax on olives": "5% tax",
  "a tax on olives": "10% tax",
};

/** Returns a stored text as readers see it. */
export const toDisplayText = (stored: string): string =>
  stored.replaceAll(/(?:no|half a|a) tax on olives/g, (law) => `${lawNames[law]} on olives`);

/** Returns a value in a word or two. The value of an object that clients compete for is its owner's name. */
export const shortText = (value: string | null): string =>
  value === null
    ? "blank"
    : (lawNames[value] ?? (/^\p{Lu}\p{Ll}+$/u.test(value) ? `for ${value}` : value.replace(" on olives", "")));

export type StoryName = "law" | "seat" | "fries" | "game" | "price" | "card";

/** Starts what a client's screen says about the law. A status line has no room for it. */
export const lawPrefix = "The law is: ";

export const stories: Readonly<Record<StoryName, Story>> = {
  law: {
    title: "A law",
    object: "the law",
    values: ["no tax on olives", "half a tax on olives", "a tax on olives"],
    says: (value) => (value === null ? "There is no law yet." : `${lawPrefix}${value}.`),
    done: (value) => `Passed: ${value}.`,
  },
  seat: {
    title: "The last seat",
    object: "seat 12A",
    values: [],
    takes: true,
    says: (value) => (value === null ? "Seat 12A is free." : `Seat 12A is ${value}'s.`),
    done: () => "Seat 12A is yours.",
    scene: {
      roles: { R2: "sells seats", R3: "sells seats" },
      blank: "12A is free",
      harm: " has a ticket, but no seat",
    },
  },
  fries: {
    title: "An order of fries",
    object: "the order",
    values: ["ready", "handed over"],
    says: (value) => (value === null ? "Your fries are being made." : `Your fries are ${value}.`),
    done: (value) => `Noted: the fries are ${value}.`,
    scene: { roles: { Ann: "Kitchen", R1: "delivery app" }, blank: "being made", harm: "'s fries are going cold" },
  },
  game: {
    title: "Who won",
    object: "the prize",
    values: [],
    takes: true,
    says: (value) => (value === null ? "Nobody has won yet." : `${value} has won.`),
    done: () => "You have won!",
    scene: { roles: { R2: "game server", R3: "game server" }, blank: "no winner", harm: "'s win is taken back" },
  },
  price: {
    title: "A price in the sale",
    object: "the price",
    values: Array.from({ length: 16 }, (_, at) => `${20 - at} euros`),
    says: (value) => (value === null ? "No price yet." : `Now only ${value}!`),
    done: (value) => `The price is ${value}.`,
    scene: {
      roles: { Ann: "Shop", R1: "takes changes", R3: "serves shoppers" },
      blank: "no price",
      harm: " is shown an old price",
    },
  },
  card: {
    title: "A gift card",
    object: "the card",
    values: ["50 euros", "spent"],
    says: (value) => (value === null ? "This card is not known." : `On this card: ${value}.`),
    done: (value) => `Stored: ${value}.`,
    scene: {
      roles: { Ann: "Till", R2: "point of sale", R3: "website" },
      blank: "no such card",
      harm: " cannot use the gift card",
    },
  },
};

/**
 * Returns the scene of a run that has Ann and Ben alone. A price without a backlog is about its replicas' versions. The
 * leader joins the scene if every write goes to it.
 */
export function sceneOf({ nodes, rules, settings: { story, pace } }: Run<StoreTypes>): Story["scene"] {
  const { scene } = stories[story];
  if (!scene || nodes.length > replicas.length + 2 || (story === "price" && pace === 0)) return undefined;
  return rules.oneLeader ? { ...scene, roles: { R1: "leader", ...scene.roles } } : scene;
}

export interface Version {
  readonly value: string | null;
  readonly number: number;
  readonly writer: NodeId;
}

/** The ways in which a client's operation has had an earlier version than one that should precede it. */
export interface Lapses {
  readonly missedOwnWrite: boolean;
  readonly wentBack: boolean;
  readonly missedNews: boolean;
  readonly wroteBehind: boolean;
  /** A write's number did not exceed that of a version read earlier, so a session token cannot tell the two apart. */
  readonly reusedNumber: boolean;
}

export interface Session {
  /** The latest versions that the client has written and read. */
  readonly wrote: Version | null;
  readonly read: Version | null;
  /** The highest version number that others have told it: so far, and before its latest operation began. */
  readonly told: number;
  readonly toldBefore: number;
  readonly lapses: Lapses;
  /** Those of the story's values that it has written, and that it has read. All other values are unique. */
  readonly valuesWritten: readonly string[];
  readonly valuesRead: readonly string[];
}

export const emptySession: Session = {
  wrote: null,
  read: null,
  told: 0,
  toldBefore: 0,
  lapses: { missedOwnWrite: false, wentBack: false, missedNews: false, wroteBehind: false, reusedNumber: false },
  valuesWritten: [],
  valuesRead: [],
};

export interface Accepted {
  /** The latest write that the replica has accepted from each client, whether or not the client has heard so. */
  readonly writes: Readonly<Record<NodeId, { readonly nth: number; readonly version: Version }>>;
  /** Whether it has given an old value a new version that may overwrite a later write. */
  readonly hasReissued: boolean;
}

export const nothingAccepted: Accepted = { writes: {}, hasReissued: false };

export const readPolicies = {
  log: "Through the log, which a majority has to record",
  leader: "From the leader",
  quorum: "From a quorum of two, taking the newer version",
  own: "Always from the nearest replica",
  another: "From a different replica each time",
  session: "From any replica, with a session token",
} as const;

/** A client's request. "take" is a compare-and-set that writes the client's name if the object is still empty. */
export type Request =
  /** `at` overrides the replica that the read policy would choose. */
  | { readonly type: "read"; readonly at?: NodeId }
  | { readonly type: "write" | "take"; readonly value: string }
  | { readonly type: "tell"; readonly friend: NodeId };
export type ClientOperation = Exclude<Request, { readonly type: "tell" }>;

/** A write that has not reached a majority yet. */
export interface Pending {
  readonly client: NodeId;
  readonly nth: number;
  readonly version: Version;
  readonly has: readonly NodeId[];
}
/** A read that is deferred until the replica catches up with the client's session token. */
interface EarlyRequest {
  readonly client: NodeId;
  readonly nth: number;
  readonly after: number;
}

/** Bookkeeping for retries. Absent unless the `retries` setting is on. */
export interface RetryState {
  /** The latest unacknowledged message to each node. */
  readonly outbox: readonly { readonly to: NodeId; readonly message: Message }[];
  /** Each client's latest request, and the reply once there is one. */
  readonly sessions: Readonly<Record<NodeId, { readonly nth: number; readonly reply?: Message }>>;
}

export interface Replica {
  readonly role: "replica";
  readonly retries?: RetryState;
  readonly copy: Version;
  readonly pending: readonly Pending[];
  readonly early: readonly EarlyRequest[];
  /** The versions waiting to be replicated, if `pace` is positive. */
  readonly queue: readonly Version[];
  /** History variable. */
  readonly accepted: Accepted;
}
export interface Client {
  readonly role: "person";
  readonly retries?: RetryState;
  /** The session token: the highest version number seen or heard of. */
  readonly seen: number;
  /** The number of the current or last operation. Replies to earlier ones are ignored. */
  readonly nth: number;
  readonly open: { readonly kind: ClientOperation["type"]; readonly heard: readonly Version[] } | null;
  /** The text displayed for the last reply. */
  readonly screen: string;
  /** History variable. */
  readonly session: Session;
}
export type StoreNode = Replica | Client;

export type Message =
  | { readonly type: "Read"; readonly nth: number; readonly after: number }
  | { readonly type: "Decide"; readonly nth: number; readonly wish: ClientOperation }
  | { readonly type: "Answer"; readonly nth: number; readonly version: Version; readonly refused: boolean }
  | { readonly type: "Copy"; readonly version: Version }
  | { readonly type: "Copied" | "Told"; readonly number: number };

/** The parameters that the user can change. Each is described under `settings` in the main file, lab.ts. */
export type Settings = {
  readonly reads: keyof typeof readPolicies;
  readonly story: StoryName;
  readonly operations: number;
  /** The number of automatic operations per client. */
  readonly unasked: number;
  /** The time to replicate one write, in milliseconds. With 0, nothing is queued. */
  readonly pace: number;
  readonly retries: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "oneLeader" | "majority" | "carryNumber";

export interface StoreTypes {
  readonly state: StoreNode;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules;
  readonly settings: Settings;
  readonly projection: Replica | (Pick<Client, "role" | "nth" | "session"> & { readonly id: NodeId });
}
export type StoreWorld = World<StoreTypes>;
/** The part of the context that the handlers use. `trackRetries` substitutes its own, to see what they send. */
export type Here = Pick<
  Context<StoreTypes>,
  "self" | "settings" | "rules" | "send" | "setTimer" | "choose" | "explain" | "cite" | "invoke" | "respond"
>;

export const replicas = ["R1", "R2", "R3"] as const;
export const isReplica = (node: NodeId): boolean => (replicas as readonly NodeId[]).includes(node);
export const laterVersion = (a: Version, b: Version): Version =>
  a.number < b.number || (a.number === b.number && a.writer < b.writer) ? b : a;

export const clientNames = ["Ann", "Ben", "Cleo", "Dan", "Eva", "Finn", "Gia", "Hal", "Ida", "Jan"] as const;
const names: readonly NodeId[] = clientNames;

/** Returns the replica in a client's region, or the one `hop` regions further on. */
export const nearbyReplica = (client: NodeId, hop = 0): NodeId =>
  replicas[(names.indexOf(client) + 1 + hop) % replicas.length] ?? replicas[0];

/** Three regions, each with one replica. A round trip between regions takes about 58 ms, as in TAO (§8). */
export const regionLatency: Latency = {
  kind: "regions",
  sigma: 0.2,
  home: Object.fromEntries(
    [...replicas, ...clientNames].map((node) => [node, isReplica(node) ? node : nearbyReplica(node)]),
  ),
  between: Object.fromEntries(
    replicas.map((from) => [from, Object.fromEntries(replicas.map((to) => [to, from === to ? 3 : 29]))]),
  ),
};
