// Coordinates a client's reads and writes: quorums (§4.5), stand-ins (§4.6) and read repair (§5).
import { type NodeId, nodeList, nodeRef, phrase, type Phrase, ruleRef } from "../lab-kit";
import { historyInputOf } from "./explanations";
import { explainDiscarding } from "./replica";
import {
  type Context,
  type DynamoNode,
  type Message,
  type Operation,
  preferenceList,
  quorumSize,
  reconcile,
  replicaCount,
  replicasOf,
  type Request,
  wronglyDiscardedVersions,
} from "./state";
import { mergedCartItems, nextClock, subsumesAll, type Version } from "./versions";

/** How long a coordinator waits for replies before it turns to stand-ins, in milliseconds. */
const replyTimeout = 60;
/** Each operation has its own client id, so that one lost in a crash stays pending in the history. */
const clientOf = (self: NodeId, nth: number): string => `${self}.${nth}`;
const otherReplicas = (here: Context): readonly NodeId[] => replicasOf(here).filter((id) => id !== here.self);

function requestFor(owner: NodeId, { kind, found: [version] }: Operation, nth: number): Message {
  return kind === "write" && version ? { type: "Store", nth, version, owner } : { type: "Ask", nth };
}

/** Starts an operation, abandoning any late replies to the previous one. */
function beginOperation(
  node: DynamoNode,
  kind: Operation["kind"],
  versions: readonly Version[],
  here: Context,
): DynamoNode {
  const { self, rules } = here;
  const [targets, nth] = [otherReplicas(here), node.nth + 1];
  const replies = [{ by: self, versions }];
  const operation: Operation = { kind, asked: targets, heard: [self], found: versions, told: replies, done: false };
  for (const id of targets) here.send(id, requestFor(id, operation, nth));
  if (!rules.usual) here.setTimer("answers", replyTimeout);
  return advance({ ...node, nth }, operation, here);
}

export function coordinateRead(node: DynamoNode, here: Context): DynamoNode {
  here.invoke("read", null, "", clientOf(here.self, node.nth + 1));
  return beginOperation({ ...node, reads: node.reads + 1 }, "read", node.versions, here);
}

export function coordinateWrite(node: DynamoNode, request: Request, here: Context): DynamoNode {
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
  const versions = reconcile([version, ...node.versions], here);
  const stored: DynamoNode = { ...node, writes: node.writes + 1, seen: [version], versions };

  const reason = (): Phrase =>
    node.seen.length > 1
      ? phrase`${nodeRef(self)} takes the maximum of each counter and increments its own, so the new version supersedes the conflicting ones.`
      : phrase`${nodeRef(self)} coordinates the write, so it increments its own counter in the vector clock.`;
  here.invoke("write", historyInputOf(request), "", clientOf(self, node.nth + 1));
  here.explain(reason, { section: "§4.4" });
  return beginOperation(stored, "write", [version], here);
}

export function onReply(
  node: DynamoNode,
  from: NodeId,
  nth: number,
  versions: readonly Version[],
  here: Context,
): DynamoNode {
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
function advance(node: DynamoNode, operation: Operation, here: Context): DynamoNode {
  if (operation.heard.length < quorumSize(operation, here)) return { ...node, operation };
  const next = (operation.kind === "write" ? completeWrite : completeRead)(node, operation, here);
  if (!operation.asked.every((id) => operation.heard.includes(id))) return next;
  here.clearTimer("answers");
  return { ...next, operation: null };
}

function completeWrite(node: DynamoNode, operation: Operation, here: Context): DynamoNode {
  if (operation.done) return { ...node, operation };
  const { heard } = operation;
  const reason = (): Phrase =>
    phrase`Each write needs W = ${quorumSize(operation, here)} of the copies, and ${nodeList(heard)} ${heard.length === 1 ? "has" : "have"} stored it.`;
  here.respond(null, clientOf(here.self, node.nth));
  here.explain(reason, { section: "§4.5", rule: "overlap" });
  return { ...node, operation: { ...operation, done: true } };
}

/** Runs when the quorum is reached and again for each late reply, which may reveal another stale replica. */
function completeRead(node: DynamoNode, operation: Operation, here: Context): DynamoNode {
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
    const reason = (): Phrase => phrase`The client already has its result, but late replies still trigger read repair.`;
    if (stale.length > 0) here.explain(reason, { section: "§5" });
    return next;
  }
  const discarded = wronglyDiscardedVersions(operation.found, here);
  here.respond(mergedCartItems(found).join(", "), clientOf(here.self, node.nth));
  if (discarded.length > 0) explainDiscarding(discarded, here);
  here.explain(() => readReason(operation, found, here), { section: "§4.5", rule: "overlap" });
  return { ...next, seen: found };
}

function readReason(operation: Operation, found: readonly Version[], here: Context): Phrase {
  const { heard } = operation;
  const replied = phrase`${nodeList(heard)} ${heard.length === 1 ? "has" : "have"} replied`;
  const quorum = here.rules.overlap
    ? phrase`R is ${quorumSize(operation, here)}, and ${replied}.`
    : phrase`Only ${replied}, which is enough because ${ruleRef("overlap")} is off.`;
  return found.length > 1 ? phrase`${quorum} The versions conflict, so the client has to merge them.` : quorum;
}

/** Sloppy quorum: replaces each silent node with the next untried one on the preference list. */
export function askFallbackNodes(node: DynamoNode, here: Context): DynamoNode {
  const { operation, nth } = node;
  if (!operation) return node;
  const ring = preferenceList(here);
  const untried = ring.slice(Math.max(replicaCount, ...operation.asked.map((id) => ring.indexOf(id) + 1)));
  const silent = operation.asked.filter((id) => !operation.heard.includes(id));
  const targets = operation.asked.map((id) => untried[silent.indexOf(id)] ?? id);
  for (const [at, owner] of otherReplicas(here).entries()) {
    const standIn = targets[at];
    if (standIn !== undefined && standIn !== operation.asked[at]) here.send(standIn, requestFor(owner, operation, nth));
  }
  const reason = (): Phrase =>
    targets.some((id) => !operation.asked.includes(id))
      ? phrase`The sloppy quorum uses the first ${replicaCount} healthy nodes on the preference list.`
      : phrase`Every node on the preference list has been tried.`;
  if (untried.length > silent.length) here.setTimer("answers", replyTimeout);
  here.explain(reason, { section: "§4.6", rule: "usual" });
  return { ...node, operation: { ...operation, asked: targets } };
}
