// Ghemawat, Gobioff and Leung, “The Google File System” (SOSP 2003), §2.4, §3.1, §3.3, §4.3 and §4.5, for one chunk.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import { retryScan, scanHandlers, shareOfFile, startScan } from "./scan";
import {
  addToSet,
  attemptsPerMutation,
  chunkserversOf,
  clientsOf,
  type GfsTypes,
  type Here,
  idleReader,
  initialReplicas,
  isChunkserver,
  isMutating,
  leaseTime,
  type Mutation,
  type NumberedMutation,
  type Reader,
  readerName,
  recordName,
  recordOf,
  recordsIn,
  type State,
  triesOf,
  withRecordAt,
  writerOf,
} from "./state";

const retryTime = ({ settings }: Here): number => (settings.fastNetwork ? 300 : 700);
const gapTime = 200;
const grantTime = 150;
const logTime = 10;

const readTimeout = 300;
const cacheTime = 2000;

/** Asks a cached replica, or else the master. The first replica is the closest, and each retry moves on. */
function sendRead(s: State, reader: Reader, here: Here): State {
  const { cached, reads: read, tries } = reader;
  const replica = cached?.replicas[tries % cached.replicas.length];
  if (cached && replica) here.send(replica, { type: "Read", read, version: cached.version });
  else here.send("Master", { type: "Locate" });
  if (tries + 1 < here.settings.attempts) here.setTimer("read", readTimeout);
  return { ...s, reader };
}

function startRead(s: State, from: string | undefined, here: Here): State {
  const reader = s.reader ?? idleReader;
  const tries = Math.max(0, reader.cached?.replicas.indexOf(from ?? "") ?? 0);
  here.invoke("read", null, "chunk", readerName(here.self));
  if (reader.cached) why.readsCached(here);
  return sendRead(s, { ...reader, reads: reader.reads + 1, tries, waiting: true, result: null }, here);
}

function onReaderTimer(s: State, timer: "read" | "cache", here: Here): State {
  const reader = { ...(s.reader ?? idleReader), cached: null };
  here.clearTimer("cache");
  return timer === "read" ? sendRead(s, { ...reader, tries: reader.tries + 1 }, here) : { ...s, reader };
}

/** Begins an attempt at a mutation (step 1 of Figure 2). */
function startAttempt(s: State, here: Here): State {
  const attempt = s.attempt + 1;
  here.send("Master", { type: "FindLease", attempt });
  if (triesOf(attempt) < here.settings.attempts) here.setTimer("retry", retryTime(here));
  return { ...s, attempt, primary: null, version: 0 };
}

function startMutation(s: State, here: Here): State {
  const attempt = s.attempt === 0 ? 0 : s.attempt - triesOf(s.attempt) + attemptsPerMutation;
  here.invoke(here.settings.mutation, recordName(recordOf(here.self, attempt + 1)), "chunk");
  if (attempt === 0) return startAttempt(s, here);
  return startAttempt({ ...s, attempt, offset: null }, here);
}

/** Sends a client the replicas' locations, with the primary first (step 2 of Figure 2). */
function sendLease(s: State, { client, attempt }: Mutation, here: Here): void {
  const replicas = [s.primary ?? [], s.replicas.filter((one) => one !== s.primary)].flat();
  here.send(client, { type: "Lease", attempt, version: s.version, replicas });
}

/** Starts a new lease by raising the version number. Under one proposal, the master first writes it to its log. */
function raiseVersion(s: State, replicas: readonly string[], here: Here): State {
  // The replicas record a new version number before the master adopts it.
  if (here.rules.replicasFirst) return sendVersion(s, replicas, here);
  here.clearTimer("grant");
  here.setTimer("log", logTime);
  return { ...s, version: s.proposed + 1, primary: null, granting: { asked: replicas, answered: [] } };
}

/** Sends a new version number to these replicas. If they are too few, the first also clones the chunk to a spare. */
function sendVersion(s: State, replicas: readonly string[], here: Here): State {
  const version = s.proposed + 1;
  const spare = replicas.length < initialReplicas(here).length ? (s.spares[0] ?? null) : null;
  replicas.forEach((to, i) => here.send(to, { type: "NewVersion", version, cloneTo: i === 0 ? spare : null }));
  if (spare) why.clones(spare, here);
  here.setTimer("grant", grantTime);
  const granting = { asked: spare ? addToSet(replicas, spare) : replicas, answered: [] };
  return { ...s, proposed: version, primary: null, spares: s.spares.filter((one) => one !== spare), granting };
}

function withHeld({ held: _, ...s }: State, held: readonly NumberedMutation[], here: Here): State {
  if (held.length > 0) return { ...s, held };
  here.clearTimer("gap");
  return s;
}

/** Applies a mutation at a secondary and acknowledges it, and then any held writes that follow it without a gap. */
function applyInOrder(s: State, { primary, serial, offset, record }: NumberedMutation, here: Here): State {
  here.send(primary, { type: "Applied", version: s.version, serial });
  const applied = { ...s, serial, chunk: withRecordAt(s.chunk, offset, record) };
  if (!s.held) return applied;
  const held = s.held.filter((one) => one.serial > serial);
  const [next] = held;
  return next?.serial === serial + 1 ? applyInOrder(applied, next, here) : withHeld(applied, held, here);
}

/** Gives up on the missing write, so that one lost message does not stop every later write. */
function skipGap(s: State, here: Here): State {
  const [next] = s.held ?? [];
  why.skipsGap(here);
  here.setTimer("gap", gapTime);
  return next ? applyInOrder(s, next, here) : withHeld(s, [], here);
}

/** Starts afresh under a new version number, whose primary numbers its mutations from 1. */
const withVersion = (s: State, version: number, here: Here): State => ({
  ...(s.held ? withHeld(s, [], here) : s),
  version,
  serial: 0,
  lease: null,
  open: [],
});

export const handlers: Handlers<GfsTypes> = {
  init: (self, run) => ({
    version: self === "Master" || initialReplicas(run).includes(self) ? 1 : 0,
    proposed: 1,
    expires: leaseTime,
    primary: null,
    replicas: [],
    spares: [],
    granting: null,
    waiting: [],
    chunk: [],
    serial: 0,
    buffer: [],
    lease: null,
    open: [],
    attempt: 0,
    offset: null,
    succeeded: [],
    ordered: {},
    leased: null,
    ...(run.settings.wholeFile && shareOfFile(self)),
  }),
  volatile: ["primary", "replicas", "spares", "granting", "waiting", "buffer", "lease", "open"],
  onStart: (s, here, restarted) => {
    if (here.settings.wholeFile) return s.scan ? startScan(s, here) : s;
    const servers = chunkserversOf(here);
    const replicas = initialReplicas(here);
    if (!restarted) {
      // As in Figure 2, the first lease has already been granted.
      if (here.self === "Master") return { ...s, primary: "S1", replicas, spares: servers.slice(replicas.length) };
      return here.self === "S1" ? { ...s, lease: { from: 0, until: leaseTime, secondaries: replicas.slice(1) } } : s;
    }
    if (isChunkserver(here.self)) {
      here.send("Master", { type: "Report", version: s.version });
      return s.held ? withHeld(s, [], here) : s;
    }
    if (here.self !== "Master") {
      const client = s.reader ? { ...s, reader: { ...idleReader, reads: s.reader.reads } } : s;
      return isMutating(s) ? startAttempt(client, here) : client;
    }
    why.polls(here);
    for (const server of servers) here.send(server, { type: "Poll" });
    // The lease's expiry is in the master's log, so a restarted master still waits for it.
    return here.rules.rememberLease ? s : { ...s, expires: 0 };
  },
  requests: ({ attempt, reader = idleReader, scan }, self, run) => {
    if (run.settings.wholeFile) return self === "Bob" && !scan ? [{ type: "scan" }] : [];
    if (!clientsOf(run).includes(self)) return [];
    const mutation = attempt === 0 ? [{ type: run.settings.mutation }] : [];
    return reader.waiting || reader.reads >= run.settings.reads ? mutation : [...mutation, { type: "read" }];
  },
  onRequest: (s, { type, from }, here) => {
    if (type === "scan") return startScan(s, here);
    return type === "read" ? startRead(s, from, here) : startMutation(s, here);
  },
  onMessage: {
    ...scanHandlers,
    /** §2.4, Figure 1: a client gets the chunk's locations from the master, caches them and reads from one replica. */
    Locate: ({ version, replicas }, _, client, here) => {
      if (replicas.length > 0) here.send(client, { type: "Locations", version, replicas });
    },
    Locations: (s, { version, replicas }, _, here) => {
      if (!s.reader?.waiting || s.reader.cached) return;
      here.setTimer("cache", cacheTime);
      return sendRead(s, { ...s.reader, cached: { version, replicas } }, here);
    },
    /** §4.5: a replica refuses a client that knows of a later version. */
    Read: (s, { read, version }, client, here) => {
      const checksVersion = here.rules.staleDetection || here.settings.readsChecked;
      if (!checksVersion || s.version >= version) return here.send(client, { type: "Data", read, chunk: s.chunk });
      why.refusesRead(version, here);
    },
    Data: (s, { read, chunk }, from, here) => {
      if (!s.reader?.waiting || read !== s.reader.reads) return;
      here.clearTimer("read");
      here.respond(recordsIn(chunk), readerName(here.self));
      return { ...s, reader: { ...s.reader, waiting: false, result: { from, chunk } } };
    },
    /** §3.1, Figure 2, steps 1 and 2: the master names the primary, and grants a lease first if no replica has one. */
    FindLease: (s, { attempt }, client, here) => {
      const isRetry = triesOf(attempt) > 1;
      // The master grants a new lease only after the old one has expired. Without the rule, a client's retry is enough.
      const hasExpired = here.now >= s.expires;
      const mayGrant = here.rules.leaseExpiry ? hasExpired : hasExpired || isRetry;
      // After the first lease, the expiry decides whether the master may grant another.
      if (s.granting === null && s.expires > 0 && (mayGrant || isRetry)) why.weighsLease(here);

      if (s.granting === null && !mayGrant) {
        if (s.primary !== null) sendLease(s, { client, attempt }, here);
        return;
      }
      if (s.granting === null && s.replicas.length === 0) return;
      const next = { ...s, waiting: [...s.waiting.filter((one) => one.client !== client), { client, attempt }] };
      return s.granting ? next : raiseVersion(next, s.replicas, here);
    },
    /** Step 3: the client pushes its data to all replicas, along a chain (§3.2). */
    Lease: (s, { attempt, version, replicas: [primary, ...rest] }, _, here) => {
      if (!primary || attempt !== s.attempt || s.offset !== null) return;
      // The data may travel along any chain. Here it starts at the primary.
      const [first = primary, ...chain] = here.rules.primaryFirst ? [primary, ...rest] : [...rest, primary];
      here.send(first, { type: "Push", client: here.self, attempt, rest: chain });
      return { ...s, primary, version };
    },
    Push: (s, { client, attempt, rest: [next, ...rest] }, _, here) => {
      if (next) here.send(next, { type: "Push", client, attempt, rest });
      else here.send(client, { type: "Pushed", attempt });
      return {
        ...s,
        buffer: addToSet(
          s.buffer.filter((record) => writerOf(record) !== client),
          recordOf(client, attempt),
        ),
      };
    },
    /** Step 4: once every replica has the data, the client sends the write request to the primary. */
    Pushed: (s, { attempt }, _, here) => {
      if (attempt === s.attempt && s.primary) here.send(s.primary, { type: "Write", attempt, version: s.version });
    },
    /** Steps 4 and 5: the primary assigns a serial number, applies the mutation and forwards the request. */
    Write: (s, { attempt, version }, client, here) => {
      const record = recordOf(client, attempt);
      if (!s.lease || here.now >= s.lease.until || version !== s.version || !s.buffer.includes(record)) return;
      const serial = s.serial + 1;
      // §3.3: for a record append, the primary chooses the offset.
      const offset = here.settings.mutation === "append" ? s.chunk.length : 0;
      const missing = s.lease.secondaries;
      why.orders(here);
      for (const to of missing)
        here.send(to, { type: "Apply", version, serial, offset, client, ...(record !== client && { record }) });
      const next = { ...s, serial, chunk: withRecordAt(s.chunk, offset, record) };
      const waiting = { ...next, open: [...s.open, { client, attempt, serial, offset, missing }] };
      // The primary reports success only when no secondary's acknowledgement is missing. Until then, the client waits.
      if (missing.length > 0 && here.rules.allReplicas) return waiting;
      here.send(client, { type: "Success", attempt, offset });
      return next;
    },
    /** Steps 5 and 6: a secondary applies the mutation and acknowledges it. */
    Apply: (s, { version, serial, offset, client, record = client }, from, here) => {
      if (version !== s.version || !s.buffer.includes(record)) return;
      // A secondary applies mutations in the order of the primary's serial numbers, so it skips one that was overtaken.
      if (serial < s.serial && here.rules.serialOrder) {
        why.keepsOrder(here);
        return;
      }
      // Writes may overlap, so one that comes early waits its turn. An append has an offset of its own, and need not.
      const mutation = { primary: from, serial, offset, record };
      const isEarly = serial > s.serial + 1 && here.settings.mutation === "write" && here.settings.holdsWrites;
      if (isEarly && here.rules.serialOrder) {
        why.holds(s.serial + 1, here);
        if (!s.held) here.setTimer("gap", gapTime);
        const others = (s.held ?? []).filter((one) => one.serial !== serial);
        return { ...s, held: [...others, mutation].toSorted((one, other) => one.serial - other.serial) };
      }
      why.applies(here);
      return applyInOrder(s, mutation, here);
    },
    /** Step 7: the primary replies to the client. */
    Applied: (s, { version, serial }, from, here) => {
      if (version !== s.version) return;
      const open = s.open.map((one) =>
        one.serial === serial ? { ...one, missing: one.missing.filter((m) => m !== from) } : one,
      );
      // Success waits for every secondary, not just for a majority.
      const mayLag = here.rules.lastReplica ? 0 : Math.floor((s.lease?.secondaries.length ?? 0) / 2);
      for (const { client, attempt, offset, missing } of open)
        if (missing.length <= mayLag) here.send(client, { type: "Success", attempt, offset });
      if (open.some(({ missing }) => missing.length === 0)) why.succeeds(here);
      return { ...s, open: open.filter(({ missing }) => missing.length > mayLag) };
    },
    Success: (s, { attempt, offset }, _, here) => {
      if (attempt !== s.attempt) return;
      here.clearTimer("retry");
      if (s.offset === null) here.respond(offset);
      return { ...s, offset, primary: null, version: 0 };
    },
    /** §4.5: the replicas record a new version number before a lease is granted. */
    NewVersion: (s, { version, cloneTo }, from, here) => {
      if (version <= s.version) return;
      here.send(from, { type: "Recorded", version });
      if (cloneTo) here.send(cloneTo, { type: "Clone", version, chunk: s.chunk });
      return withVersion(s, version, here);
    },
    /** §4.3: re-replication. */
    Clone: (s, { version, chunk }, _, here) => {
      if (version <= s.version) return;
      here.send("Master", { type: "Recorded", version });
      return { ...withVersion(s, version, here), chunk };
    },
    /** Once every replica that was asked has recorded the version, the master grants the lease. */
    Recorded: (s, { version }, from, here) => {
      if (!s.granting || version !== s.proposed || version < s.version) return;
      const answered = addToSet(s.granting.answered, from);
      if (answered.length < s.granting.asked.length) return { ...s, granting: { ...s.granting, answered } };
      const [primary = from, ...secondaries] = answered;
      const next = {
        ...s,
        version,
        primary,
        replicas: answered,
        expires: here.now + leaseTime,
        granting: null,
        waiting: [],
      };
      here.clearTimer("grant");
      why.grants(here);
      here.send(primary, { type: "Grant", version, until: next.expires, secondaries });
      for (const one of s.waiting) sendLease(next, one, here);
      return next;
    },
    Grant: (s, { version, until, secondaries }, _, here) =>
      version === s.version && here.now < until ? { ...s, lease: { from: here.now, until, secondaries } } : s,
    /** §2.6.2: the master learns the chunk's locations from the chunkservers. */
    Poll: (s, _, from, here) => here.send(from, { type: "Report", version: s.version }),
    /** §4.5: stale replica detection. */
    Report: (s, { version }, from, here) => {
      // [staleDetection] The master lists a replica only if it reports the current version number. Without the rule,
      // any version will do.
      const isListed = here.rules.staleDetection ? version >= s.version : version > 0;
      if (isListed) return { ...s, replicas: addToSet(s.replicas, from) };

      if (s.replicas.includes(from)) return; // A new version overtook this report.
      if (version > 0) why.findsStale(from, version, s, here);
      return { ...s, spares: addToSet(s.spares, from) };
    },
  },
  onTimer: (s, timer, here) => {
    if (timer === "retry") return startAttempt(s, here);
    if (timer === "gap") return skipGap(s, here);
    if (timer === "scan") return retryScan(s, here);
    if (timer === "log") return sendVersion(s, s.granting?.asked ?? [], here);
    if (timer === "read" || timer === "cache") return onReaderTimer(s, timer, here);
    const answered = s.granting?.answered ?? [];
    if (answered.length === 0) return { ...s, granting: null, waiting: [] };
    why.raisesAgain(here);
    return raiseVersion(s, answered, here);
  },
};
