// Hunt, Konar, Junqueira and Reed, “ZooKeeper: Wait-free coordination for Internet-scale systems” (USENIX ATC 2010),
// §2.3 and §4.4. Reads are served by the client's own server, while writes and sync go through the leader.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  annsServer,
  configurationAt,
  type DataTypes,
  type Here,
  isClosed,
  isWatching,
  leader,
  type Reading,
  reconfiguration,
  type Request,
  type State,
  treeAt,
  treeOf,
  type Txn,
} from "./state";

/** Tests a request against the state that the pending transactions will produce (§4.1), and broadcasts the outcome. */
function propose(s: State, request: Txn, here: Here): State {
  const isTaken = request.op === "create" && treeOf(s.log).master !== null;
  const isExpired = request.op === "write" && isClosed(s.log);
  if (isExpired && here.rules.session) why.refusesWrite(here);
  // [session] Once the leader has expired a session, it turns that session's writes into errors.
  const isError = isTaken || (here.rules.session && isExpired);
  const txn: Txn = isError ? { ...request, isError } : request;

  here.broadcast({ type: "Propose", zxid: s.log.length + 1, txn });
  return { ...s, log: [...s.log, txn] };
}

function read(s: State, here: Here): State {
  const value = treeAt(s).x;
  // A history's register begins as null.
  here.respond(value === 0 ? null : value);
  return { ...s, waiting: null, result: { type: "read", value } };
}

/** Ben checks that ready exists, and then reads `a` (§2.3). */
function readA(s: State): Reading {
  const { isReady, a } = configurationAt(s);
  return isReady ? { a } : {};
}

/** Ben reads `b`, unless a notification makes him start again. */
function readB(s: State, here: Here): Reading {
  const { b } = configurationAt(s);
  if (!s.reading?.isNotified) return { ...s.reading, b };
  why.startsAgain(here);
  const again = readA(s);
  return { ...again, ...(again.a && { b }), hasRestarted: true };
}

/** A server notifies its client as it applies a change, and so before it serves any read of the result (§2.3). */
function notify(before: State, after: State, here: Here): State {
  const isDeleted = after.log.slice(before.zxid, after.zxid).some(({ op }) => op === "delete ready");
  // [watch] Ben sets a watch when he checks ready, so he hears of its deletion before he can read a changed setting.
  if (!here.rules.watch || !isDeleted || !isWatching(after.reading)) return after;
  return { ...after, reading: { ...after.reading, isNotified: true } };
}

/** Ann changes the configuration once. Ben may read it repeatedly, and each attempt counts as one call. */
function configurationRequests({ calls, reading }: State, self: string, callsMax: number): readonly Request[] {
  if (self === leader) return [];
  if (self === annsServer) return calls === 0 ? [{ type: "reconfigure" }] : [];
  if (reading?.a && !reading.b) return [{ type: "readB" }];
  return calls < callsMax ? [{ type: "readA" }] : [];
}

/** Applies committed transactions, and answers the client if one of them is its own. */
function apply(s: State, zxid: number, here: Here): State {
  const own = s.log.slice(s.zxid, zxid).find(({ op }) => op === s.waiting);
  const applied = { ...s, zxid: Math.max(s.zxid, Math.min(zxid, s.log.length)) };
  if (!own) return notify(s, applied, here);
  const { op, ...outcome } = own;
  const type = op === "write" ? op : "create";
  if (type === "write" && !own.isError) here.respond();
  return { ...applied, waiting: null, result: { type, ...outcome } };
}

export const handlers: Handlers<DataTypes> = {
  init: () => ({ log: [], zxid: 0, calls: 0, waiting: null, result: null }),
  requests: (s, self, { settings }) => {
    if (settings.znodes === "ready") return configurationRequests(s, self, settings.calls);
    if (self === leader) return isClosed(s.log) ? [] : [{ type: "expire" }];
    if (s.waiting || s.calls >= settings.calls) return [];
    const reads = [{ type: "read" }, { type: "sync" }] as const;
    if (self !== annsServer) return treeAt(s).master === "Ben" ? reads : [...reads, { type: "create" }];
    return [{ type: "write", value: treeAt(s).x + 1 }, ...reads];
  },
  onRequest: (before, request, here) => {
    if (request.type === "expire") return propose(before, { op: "close" }, here);
    if (request.type === "readB") return { ...before, reading: readB(before, here) };
    const s = { ...before, calls: before.calls + 1, result: null };
    if (request.type === "readA") return { ...s, reading: readA(s) };
    if (request.type === "reconfigure") {
      for (const op of reconfiguration) here.send(leader, { type: "Forward", txn: { op } });
      return s;
    }
    if (request.type === "write" || request.type === "create") {
      const txn: Txn = request.type === "write" ? { op: "write", value: request.value } : { op: "create" };
      if (request.type === "write") here.invoke("write", request.value);
      here.send(leader, { type: "Forward", txn });
      return { ...s, waiting: request.type };
    }
    // Once Ann's server has applied the expiry, it refuses her reads.
    if (here.self === annsServer && isClosed(s.log.slice(0, s.zxid)))
      return { ...s, result: { type: "read", isError: true } };
    here.invoke("read", request.type === "sync" ? "after sync" : null);
    if (request.type === "read") why.readsLocally(here);
    // A read is answered at once, but one after sync waits until the sync has been to the leader and back.
    if (request.type === "read" || !here.rules.sync) return read(s, here);
    here.send(leader, { type: "Sync" });
    return { ...s, waiting: "sync" };
  },
  onMessage: {
    Forward: (s, { txn }, _, here) => propose(s, txn, here),
    Propose: (s, { zxid, txn }, _, here) => {
      if (zxid !== s.log.length + 1) return;
      here.send(leader, { type: "Ack", zxid });
      return { ...s, log: [...s.log, txn] };
    },
    // The leader and one follower are a majority.
    Ack: (s, { zxid }, _, here) => {
      if (zxid <= s.zxid) return;
      here.broadcast({ type: "Commit", zxid });
      return { ...s, zxid };
    },
    Commit: (s, { zxid }, _, here) => apply(s, zxid, here),
    Sync: (s, _, from, here) => {
      why.answersSync(here);
      here.send(from, { type: "Synced", zxid: s.zxid });
    },
    Synced: (s, { zxid }, _, here) => (s.waiting === "sync" && zxid <= s.zxid ? read(s, here) : s),
  },
};
