// DeCandia and others, “Dynamo: Amazon’s Highly Available Key-value Store”, SOSP 2007, §4.4 to §4.7, for one cart.
import type { Handlers, NodeId } from "../lab-kit";
import { why } from "./reasons";
import {
  type Config,
  type DynamoNode,
  type DynamoTypes,
  hasClient,
  type Here,
  historyInputOf,
  latestVersions,
  mergedCartItems,
  type Message,
  nextClock,
  type Operation,
  preferenceList,
  replicasOf,
  type Request,
  subsumesAll,
  type Version,
} from "./state";

// §4.4: data versioning.

/** Syntactic reconciliation (§4.4). */
export function reconcile(versions: readonly Version[], { rules }: Config): readonly Version[] {
  // A version is discarded only if another's vector clock supersedes it, so concurrent versions are all kept. Without
  // the rule, just one survives.
  const concurrent = latestVersions(versions);
  return rules.clocks ? withoutLosers(concurrent, versions, rules) : concurrent.slice(0, 1);
}

/** Under two of the proposals, a single version wins a conflict. `arrivals` lists the versions, the oldest first. */
function withoutLosers(
  concurrent: readonly Version[],
  arrivals: readonly Version[],
  rules: Config["rules"],
): readonly Version[] {
  // [keepSiblings] Concurrent versions are all kept. Under the proposal, the last to arrive wins.
  if (!rules.keepSiblings) return arrivals.filter((version) => concurrent.includes(version)).slice(-1);
  // Concurrent versions are all kept. Under the proposal, the one with the most items wins.
  if (!rules.keepSmaller) return concurrent.toSorted((a, b) => b.items.length - a.items.length).slice(0, 1);
  return concurrent;
}

/** Merges versions from another node into the local replica. */
function mergeVersions(node: DynamoNode, received: readonly Version[], here: Here): DynamoNode {
  const versions = reconcile([...node.versions, ...received], here);
  why.merges(node.versions, received, versions, here);
  return { ...node, versions };
}

// §4.5: execution of get() and put(), with read repair (§5).

/** Three of the proposals replace the configured quorums. */
function quorumsOf({ settings, rules }: Config): Pick<Config["settings"], "writeNodes" | "readNodes"> {
  // Under the proposal, W = 1 and R = N.
  if (!rules.writeTwice) return { writeNodes: 1, readNodes: settings.replicas };
  // Under the proposal, W = N and R = 1.
  if (!rules.readTwice) return { writeNodes: settings.replicas, readNodes: 1 };
  // Under the proposal, W = 1 and R is a majority.
  if (!rules.writeQuorum) return { writeNodes: 1, readNodes: Math.floor(settings.replicas / 2) + 1 };
  return settings;
}

/** Returns R or W. */
export function quorumSize({ kind }: Pick<Operation, "kind">, config: Config): number {
  const { settings, rules } = config;
  const { writeNodes: W, readNodes: R } = quorumsOf(config);
  const N = settings.replicas;
  // A write waits for W of the N replicas and a read for R, with R + W > N, so every read reaches a replica that has
  // the last write. Without the rule, R is too small for that.
  if (kind === "write") return W;
  return rules.overlap ? R : N - W;
}

/** How long a coordinator waits for replies before it turns to stand-ins, in milliseconds. */
const replyTimeout = 60;
/** Each operation has its own client id, so that one lost in a crash stays pending in the history. */
const clientOf = (self: NodeId, nth: number): string => `${self}.${nth}`;
const otherReplicas = (here: Here): readonly NodeId[] => replicasOf(here).filter((id) => id !== here.self);

function requestFor(owner: NodeId, { kind, found: [version] }: Operation, nth: number): Message {
  return kind === "write" && version ? { type: "Store", nth, version, owner } : { type: "Ask", nth };
}

/** Starts an operation, abandoning any late replies to the previous one. */
function beginOperation(
  node: DynamoNode,
  kind: Operation["kind"],
  versions: readonly Version[],
  here: Here,
): DynamoNode {
  const { self, rules } = here;
  const targets = otherReplicas(here);
  const nth = node.nth + 1;
  const replies = [{ by: self, versions }];
  const operation: Operation = { kind, asked: targets, heard: [self], found: versions, told: replies, done: false };
  for (const id of targets) here.send(id, requestFor(id, operation, nth));
  // §4.6: a strict quorum waits for the key's own replicas. A sloppy one sets a timer, and asks stand-ins when it
  // expires.
  const isSloppy = !rules.usual;
  if (isSloppy) here.setTimer("answers", replyTimeout);

  return advance({ ...node, nth }, operation, here);
}

/** get(): asks the other replicas for their versions. */
function coordinateRead(node: DynamoNode, here: Here): DynamoNode {
  here.invoke("read", null, "", clientOf(here.self, node.nth + 1));
  return beginOperation({ ...node, reads: node.reads + 1 }, "read", node.versions, here);
}

/** put(): stores a version that descends from the client's context, and sends it to the other replicas. */
function coordinateWrite(node: DynamoNode, request: Request, here: Here): DynamoNode {
  const { self, nodes } = here;
  const cart = mergedCartItems(node.seen);
  const items =
    request.type === "add"
      ? [...cart, request.item]
      : request.type === "remove"
        ? cart.filter((item) => item !== request.item)
        : cart;
  // Only this node's client writes through this node, so its context (`seen`) includes this node's latest counter.
  const version: Version = { items, clock: nextClock(node.seen, self, nodes) };
  const versions = reconcile(here.rules.keepSiblings ? [version, ...node.versions] : [version], here);
  const stored: DynamoNode = { ...node, writes: node.writes + 1, seen: [version], versions };

  here.invoke("write", historyInputOf(request), "", clientOf(self, node.nth + 1));
  why.coordinatesWrite(node, here);
  return beginOperation(stored, "write", [version], here);
}

function onReply(node: DynamoNode, from: NodeId, nth: number, versions: readonly Version[], here: Here): DynamoNode {
  const { operation } = node;
  if (!operation || nth !== node.nth || operation.heard.includes(from)) return node;
  const responders = here.nodes.filter((id) => id === from || operation.heard.includes(id));
  const replies = [...operation.told, { by: from, versions }];
  return advance(
    node,
    { ...operation, heard: responders, told: replies, found: [...operation.found, ...versions] },
    here,
  );
}

/** Responds to the client once a quorum has replied, and closes the operation once every node has. */
function advance(node: DynamoNode, operation: Operation, here: Here): DynamoNode {
  if (operation.heard.length < quorumSize(operation, here)) return { ...node, operation };
  const next = (operation.kind === "write" ? completeWrite : completeRead)(node, operation, here);
  if (!operation.asked.every((id) => operation.heard.includes(id))) return next;
  here.clearTimer("answers");
  return { ...next, operation: null };
}

function completeWrite(node: DynamoNode, operation: Operation, here: Here): DynamoNode {
  if (operation.done) return { ...node, operation };
  here.respond(null, clientOf(here.self, node.nth));
  why.completesWrite(operation.heard, quorumSize(operation, here), here);
  return { ...node, operation: { ...operation, done: true } };
}

/** Runs when the quorum is reached and again for each late reply, which may reveal another stale replica. */
function completeRead(node: DynamoNode, operation: Operation, here: Here): DynamoNode {
  const found = reconcile(operation.found, here);
  const stale = otherReplicas(here).filter((id) =>
    operation.told.some(({ by, versions }) => by === id && !subsumesAll(versions, found)),
  );
  if (!operation.done) here.clearTimer("answers");
  for (const id of stale) here.send(id, { type: "Repair", versions: found });
  const replies = operation.heard.map((by) => ({ by, versions: found }));
  const next: DynamoNode = {
    ...node,
    versions: reconcile([...node.versions, ...found], here),
    operation: { ...operation, found, told: replies, done: true },
  };
  if (operation.done) {
    if (stale.length > 0) why.repairsLate(here);
    return next;
  }
  here.respond(mergedCartItems(found).join(", "), clientOf(here.self, node.nth));
  why.completesRead(operation, found, quorumSize(operation, here), here);
  return { ...next, seen: found };
}

// §4.6: sloppy quorum and hinted handoff.

/** Sloppy quorum: replaces each silent node with the next untried one on the preference list. */
function askFallbackNodes(node: DynamoNode, here: Here): DynamoNode {
  const { operation, nth } = node;
  if (!operation) return node;
  const ring = preferenceList(here);
  const untried = ring.slice(Math.max(here.settings.replicas, ...operation.asked.map((id) => ring.indexOf(id) + 1)));
  const silent = operation.asked.filter((id) => !operation.heard.includes(id));
  const targets = operation.asked.map((id) => untried[silent.indexOf(id)] ?? id);
  for (const [at, owner] of otherReplicas(here).entries()) {
    const standIn = targets[at];
    if (standIn !== undefined && standIn !== operation.asked[at]) here.send(standIn, requestFor(owner, operation, nth));
  }
  if (untried.length > silent.length) here.setTimer("answers", replyTimeout);
  why.asksStandIns(operation.asked, targets, here);
  return { ...node, operation: { ...operation, asked: targets } };
}

const startHandoffTimer = (here: Here): void => here.setTimer("handoff", 300);

function onStore(
  node: DynamoNode,
  message: Message & { readonly type: "Store" },
  from: NodeId,
  here: Here,
): DynamoNode {
  const { nth, version, owner } = message;
  here.send(from, { type: "Stored", nth });
  if (owner === here.self) return mergeVersions(node, [version], here);
  startHandoffTimer(here);
  why.keepsHint(owner, here);
  return { ...node, hints: [...node.hints, { owner, version }] };
}

/** Offers each hinted replica to its owner. The hint stays until the owner acknowledges it. */
function offerHints(node: DynamoNode, here: Here): DynamoNode {
  for (const { owner, version } of node.hints) here.resend(owner, { type: "Handoff", versions: [version] });
  startHandoffTimer(here);
  why.offersHints(here);
  return node;
}

function releaseHints(node: DynamoNode, acknowledged: readonly Version[], from: NodeId, here: Here): DynamoNode {
  const hints = node.hints.filter(({ owner, version }) => owner !== from || !subsumesAll(acknowledged, [version]));
  if (hints.length === 0) here.clearTimer("handoff");
  return { ...node, hints };
}

// §4.7: replica synchronisation.

const startSyncTimer = (here: Here): void => here.setTimer("sync", 400, 600);

/** Arms the background timers, at the start of a run and after a restart. */
function startTimers({ hints }: DynamoNode, here: Here): void {
  if (hints.length > 0) startHandoffTimer(here);
  if (here.settings.antiEntropy && replicasOf(here).includes(here.self)) startSyncTimer(here);
}

/** Starts a push-pull exchange with the next replica. Of three replicas, any two survivors are still neighbours. */
function startAntiEntropy(node: DynamoNode, here: Here): DynamoNode {
  const replicas = replicasOf(here);
  const peer = replicas[(replicas.indexOf(here.self) + 1) % here.settings.replicas] ?? here.self;
  here.resend(peer, { type: "Sync", versions: node.versions });
  startSyncTimer(here);
  why.startsAntiEntropy(here);
  return node;
}

function answerAntiEntropy(node: DynamoNode, versions: readonly Version[], from: NodeId, here: Here): DynamoNode {
  const merged = reconcile([...node.versions, ...versions], here);
  const isAhead = !subsumesAll(versions, merged);
  // The exchange goes both ways: a replica that is ahead sends its versions back.
  if (isAhead && here.rules.syncBothWays) here.resend(from, { type: "SyncReply", versions: merged });
  if (isAhead) why.isAhead(here);
  return mergeVersions(node, versions, here);
}

/** The items that each node's client adds, in order. No two clients add the same item. */
const shoppingLists = [["book", "lamp", "hat"], ["pen", "mug"], ["cup", "map"], ["bag"], ["key"], ["tea"], ["jam"]];

export function clientRequests(node: DynamoNode, self: NodeId, config: Config): readonly Request[] {
  const { settings, nodes } = config;
  if (!hasClient(self, config)) return [];
  const cart = mergedCartItems(node.seen);
  const list = shoppingLists[settings.oneList ? 0 : nodes.indexOf(self)];
  const nextItem = list?.find((item) => !cart.includes(item));
  const [oldest] = cart;
  return [
    ...(node.reads < settings.reads ? [{ type: "read" } as const] : []),
    ...(node.writes >= settings.writes
      ? []
      : [
          ...(nextItem === undefined ? [] : [{ type: "add", item: nextItem } as const]),
          ...(oldest === undefined || settings.writes < 2 ? [] : [{ type: "remove", item: oldest } as const]),
          ...(node.seen.length > 1 ? [{ type: "merge" } as const] : []),
        ]),
  ];
}

export const handlers: Handlers<DynamoTypes> = {
  init: () => ({ versions: [], hints: [], seen: [], operation: null, nth: 0, writes: 0, reads: 0 }),
  // Carts and hints are on disk. Under the proposal, a crash loses them.
  volatile: ({ rules }) => (rules.persistCarts ? ["operation"] : ["operation", "versions", "hints"]),
  requests: (node, self, config) => (node.operation?.done === false ? [] : clientRequests(node, self, config)),
  onStart: (node, here, restarted) => {
    why.starts(restarted, here);
    startTimers(node, here);
  },
  onRequest: (node, request, here) =>
    request.type === "read" ? coordinateRead(node, here) : coordinateWrite(node, request, here),
  onTimer: (node, timer, here) =>
    (timer === "answers" ? askFallbackNodes : timer === "handoff" ? offerHints : startAntiEntropy)(node, here),
  onMessage: {
    Store: onStore,
    Stored: (node, { nth }, from, here) => onReply(node, from, nth, [], here),
    Ask: (node, { nth }, from, here) =>
      here.send(from, {
        type: "Versions",
        nth,
        versions: [...node.versions, ...node.hints.map(({ version }) => version)],
      }),
    Versions: (node, { nth, versions }, from, here) => onReply(node, from, nth, versions, here),
    Repair: (node, { versions }, _, here) => mergeVersions(node, versions, here),
    Handoff: (node, { versions }, from, here) => {
      here.resend(from, { type: "HandedOff", versions });
      return mergeVersions(node, versions, here);
    },
    HandedOff: (node, { versions }, from, here) => releaseHints(node, versions, from, here),
    Sync: (node, { versions }, from, here) => answerAntiEntropy(node, versions, from, here),
    SyncReply: (node, { versions }, _, here) => mergeVersions(node, versions, here),
  },
};
