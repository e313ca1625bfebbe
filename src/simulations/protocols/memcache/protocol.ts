// Nishtala et al., “Scaling Memcache at Facebook” (NSDI 2013), §2, §3.2.1, §3.3, §4.1 and §5, for a single key.
import type { Handlers, Run } from "../lab-kit";
import { why } from "./reasons";
import {
  type AwaitedReply,
  type Call,
  hasTwoWriters,
  type Here,
  initialHistory,
  isDatabase,
  isRemoteRegion,
  isWriter,
  logPosition,
  type MemcacheTypes,
  recordsHistory,
  type State,
  type Value,
  valueAt,
  valueName,
  versionOf,
  webServers,
} from "./state";

/** The minimum time between lease tokens for a key, in milliseconds, scaled down from the paper's 10 seconds. */
const tokenInterval = 600;
const gutterExpiry = 800;

/** §5: in a non-master region, a write sets a remote marker, and a miss checks for one. */
const usesRemoteMarkers = (run: Run<MemcacheTypes>): boolean => run.nodes.includes("Pool") && run.rules.remoteMarker;

// §2: a web server's reads and writes.

export const isAwaitingReply = (s: State, id: number): boolean => s.phase !== "idle" && id === s.id;

/** Sends a web server's next call and starts its timeout. */
function sendCall(s: State, phase: AwaitedReply, to: string, type: Call, here: Here): State {
  const isWrite = type === "Mark" || type === "Update";
  const write = s.writes === undefined ? s.version !== undefined && { version: s.version } : { write: s.writes };
  here.send(to, { type, id: s.id + 1, ...(isWrite && write) });
  return awaitReply(s, phase, here);
}

function sendPut(s: State, here: Here): State {
  here.send("Cache", { type: "Put", id: s.id + 1, value: valueAt(s.version) });
  return awaitReply(s, "delete", here);
}

function awaitReply(s: State, phase: AwaitedReply, here: Here): State {
  if (s.retries < here.settings.retries) here.setTimer("reply", 300);
  else here.clearTimer("reply");
  return { ...s, phase, id: s.id + 1 };
}

function queryDatabase(s: State, here: Here): State {
  const hasMarkers = here.nodes.includes("Pool");
  const local = isRemoteRegion(here) ? "Replica" : "DB";
  // [remoteMarker] A miss first checks for the remote marker that a write has set. While the marker is present, the
  // read goes to the master region instead of the local database.
  if (here.rules.remoteMarker && hasMarkers) return sendCall(s, "check", "Pool", "Check", here);
  return sendCall(s, "select", local, "Select", here);
}

function startRead(s: State, here: Here): State {
  const next = { ...s, reads: s.reads + 1, seen: null };
  if (recordsHistory(here)) here.invoke("read", null, "", `${here.self}'s read ${next.reads}`);
  return sendCall(next, "get", "Cache", "Get", here);
}

function startWrite(s: State, here: Here): State {
  const count = hasTwoWriters(here) ? { writes: (s.writes ?? 0) + 1 } : s.wrote && { version: (s.version ?? 1) + 1 };
  const next = { ...s, wrote: true, seen: null, ...count };
  if (recordsHistory(here)) here.invoke("write", valueName(valueAt(next.version)), "", `write ${next.version ?? 1}`);
  return usesRemoteMarkers(here)
    ? sendCall(next, "mark", "Pool", "Mark", here)
    : sendCall(next, "update", "DB", "Update", here);
}

/** Brings the caches up to date after the database has committed a web server's write. */
function invalidateCaches(s: State, here: Here): State {
  // The writer invalidates Cache itself, without waiting for the commit log.
  if (!here.rules.ownDelete) return finishOperation(s, here);
  // A write deletes the key. The proposal stores the new value instead.
  const next = here.rules.deleteOnWrite ? sendCall(s, "delete", "Cache", "Delete", here) : sendPut(s, here);
  if (!here.settings.gutterDeletes) return next;
  why.deletesFromGutter(here);
  here.send("Gutter", { type: "Delete", id: 0 });
  return next;
}

function finishOperation(s: State, here: Here): State {
  here.clearTimer("reply");
  if (recordsHistory(here) && s.phase !== "idle") {
    if (s.seen === null) here.respond(null, `write ${s.version ?? 1}`);
    else here.respond(s.seen === "old" ? null : valueName(s.seen), `${here.self}'s read ${s.reads}`);
  }
  return { ...s, phase: "idle", token: null, fill: null };
}

// §4.1: a database invalidates the caches from its commit log.

/** Applies the write. Each region's caches are invalidated by that region's own database (§5). */
function commitWrite(s: State, value: Value, here: Here): State {
  if (versionOf(s.value) >= versionOf(value)) return s;
  if (here.self === "DB" && isRemoteRegion(here)) return resendCommitLog({ ...s, value, pending: ["Replica"] }, here);
  const caches = [
    "Cache",
    ...(here.settings.gutterDeletes ? ["Gutter"] : []),
    ...(usesRemoteMarkers(here) ? ["Pool"] : []),
  ];
  // mcsqueal reads the database's commit log, and sends the delete to every cache until it is acknowledged. Without it,
  // only the web server sends one.
  if (!here.rules.mcsqueal) return { ...s, value };
  why.logsInvalidation(here);
  return resendCommitLog({ ...s, value, pending: caches }, here);
}

/** Sends whatever is unacknowledged in a database's commit log. */
function resendCommitLog(s: State, here: Here): State {
  for (const to of s.pending) here.send(to, { type: to === "Replica" ? "Replicate" : "Delete", id: logPosition(s) });
  if (s.pending.length > 0 && s.retries < here.settings.retries) here.setTimer("replay", 500);
  return s;
}

function onAcknowledgement(s: State, id: number, from: string, here: Here): State {
  if (id !== logPosition(s)) return s;
  const pending = s.pending.filter((node) => node !== from);
  if (pending.length === 0) here.clearTimer("replay");
  return { ...s, pending };
}

export const handlers: Handlers<MemcacheTypes> = {
  init: (self) => ({
    value: isDatabase(self) ? "old" : null,
    token: null,
    issued: 0,
    limited: false,
    marker: false,
    pending: [],
    retries: 0,
    phase: "idle",
    id: 0,
    fill: null,
    reads: 0,
    wrote: false,
    seen: null,
    ...initialHistory(self),
  }),
  // `value` is durable in a database but not in a cache, so caches clear it in `onStart`.
  volatile: ["token", "limited", "phase", "fill"],
  onStart: (s, here) => (isDatabase(here.self) ? resendCommitLog(s, here) : { ...s, value: null, marker: false }),
  requests: (s, self, run) => {
    if (!webServers.includes(self) || s.phase !== "idle") return [];
    const read =
      s.reads < run.settings.reads && (self !== "Ann" || run.settings.writerReads) ? [{ type: "read" as const }] : [];
    return isWriter(self, run) && !s.wrote ? [...read, { type: "write" }] : read;
  },
  onRequest: (s, { type }, here) => (type === "read" ? startRead(s, here) : startWrite(s, here)),
  onMessage: {
    /** §2, Figure 1: a read asks the cache first. A miss comes with a lease token (§3.2.1). */
    Get: (s, { id }, from, here) => {
      if (s.value !== null) return here.send(from, { type: "Hit", id, value: s.value });
      if (here.self === "Gutter") return here.send(from, { type: "Miss", id, token: null });
      // The cache issues only one lease token per key in each interval, and tells other readers to wait and retry.
      if (s.limited && here.rules.tokenRate) {
        why.rationsTokens(here);
        return here.send(from, { type: "Wait", id });
      }

      const token = s.limited && s.token !== null ? s.token : s.issued + 1;
      here.send(from, { type: "Miss", id, token });
      here.setTimer("rate", tokenInterval);
      return { ...s, token, issued: token, limited: true };
    },
    Hit: (s, { id, value }, _, here) => (isAwaitingReply(s, id) ? finishOperation({ ...s, seen: value }, here) : s),
    Wait: (s, { id }, _, here) => {
      if (!isAwaitingReply(s, id)) return;
      // A client that is told to wait asks Cache again later, instead of querying the database.
      return here.rules.waitForLease ? { ...s, phase: "wait" } : queryDatabase(s, here);
    },
    Miss: (s, { id, token }, from, here) =>
      isAwaitingReply(s, id) ? queryDatabase({ ...s, token, fill: from === "Gutter" ? "Gutter" : "Cache" }, here) : s,
    Select: (s, { id }, from, here) => here.send(from, { type: "Row", id, value: s.value ?? "old" }),
    Row: (s, { id, value }, _, here) => {
      if (!isAwaitingReply(s, id)) return;
      if (s.fill) here.send(s.fill, { type: "Set", value, token: s.token });
      return finishOperation({ ...s, seen: value }, here);
    },
    /** §3.2.1: leases prevent stale sets. */
    Set: (s, { value, token }, _, here) => {
      if (here.self === "Gutter") {
        here.setTimer("expiry", gutterExpiry);
        return { ...s, value, token: null };
      }
      // The proposal ignores the token, and stores a value only if the key is absent.
      if (!here.rules.checkToken) return s.value === null ? { ...s, value, token: null } : s;
      // A delete invalidates the key's lease token, and the cache refuses a set whose token is no longer valid.
      if (token !== s.token && here.rules.leases) {
        why.refusesSet(token, here);
        return;
      }
      return { ...s, value, token: null };
    },
    /** §2, Figure 1: a write goes to the database, and then deletes the key from the cache. */
    Update: (s, { id, version, write }, from, here) => {
      if (write === undefined) {
        here.send(from, { type: "Updated", id });
        return commitWrite(s, valueAt(version), here);
      }
      const last = s.committed?.[from];
      const entry = last && last.write >= write ? last : { write, version: versionOf(s.value) + 1 };
      here.send(from, { type: "Updated", id, version: entry.version });
      return commitWrite({ ...s, committed: { ...s.committed, [from]: entry } }, valueAt(entry.version), here);
    },
    Updated: (s, { id, version }, _, here) =>
      isAwaitingReply(s, id) ? invalidateCaches({ ...s, ...(version !== undefined && { version }) }, here) : s,
    Delete: (s, { id }, from, here) => {
      here.send(from, { type: "Deleted", id });
      if (here.self === "Gutter") here.clearTimer("expiry");
      if (here.self !== "Pool") return { ...s, value: null, token: null };
      // As §5 admits, one write's delete can remove the marker that a later write still needs.
      return { ...s, marker: false };
    },
    Deleted: (s, { id }, from, here) => {
      if (isDatabase(here.self)) return onAcknowledgement(s, id, from, here);
      return isAwaitingReply(s, id) ? finishOperation(s, here) : s;
    },
    /** Only under the proposal to update the cache on a write. */
    Put: (s, { id, value }, from, here) => {
      here.send(from, { type: "Stored", id });
      return { ...s, value, token: null };
    },
    Stored: (s, { id }, _, here) => (isAwaitingReply(s, id) ? finishOperation(s, here) : s),
    /** §5: remote markers, and replication from the master region. */
    Mark: (s, { id }, from, here) => {
      here.send(from, { type: "Marked", id });
      return { ...s, marker: true };
    },
    Marked: (s, { id }, _, here) => (isAwaitingReply(s, id) ? sendCall(s, "update", "DB", "Update", here) : s),
    Check: (s, { id }, from, here) => here.send(from, { type: "Marker", id, present: s.marker }),
    Marker: (s, { id, present }, _, here) => {
      if (!isAwaitingReply(s, id)) return;
      if (present) why.redirects(here);
      return sendCall(s, "select", present ? "DB" : "Replica", "Select", here);
    },
    Replicate: (s, { id }, from, here) => {
      here.send(from, { type: "Applied", id });
      return commitWrite(s, valueAt(id + 1), here);
    },
    Applied: (s, { id }, from, here) => onAcknowledgement(s, id, from, here),
  },
  onTimer: (s, timer, here) => {
    if (timer === "rate") return { ...s, limited: false };
    if (timer === "expiry") return { ...s, value: null };
    const next = { ...s, retries: s.retries + 1 };
    if (timer === "replay") return resendCommitLog(next, here);
    switch (s.phase) {
      case "wait":
        return sendCall(next, "get", "Cache", "Get", here);
      case "get":
        why.turnsToGutter(here);
        return sendCall(next, "gutter", "Gutter", "Get", here);
      case "gutter":
        return sendCall({ ...next, fill: "Gutter" }, "select", "DB", "Select", here);
      case "check":
      case "select":
        return sendCall(next, "select", "DB", "Select", here);
      case "mark":
      case "update":
        return sendCall(next, "update", "DB", "Update", here);
      case "delete": // The web server's own delete is only an optimisation (§4.1).
      case "idle":
        return finishOperation(next, here);
    }
  },
};
