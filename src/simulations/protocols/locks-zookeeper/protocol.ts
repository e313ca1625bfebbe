// Hunt, Konar, Junqueira and Reed, “ZooKeeper: Wait-free coordination for Internet-scale systems” (USENIX ATC 2010),
// §2.4, “Simple Locks without Herd Effect”. Line numbers are those of the recipe.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import { type Here, isSuperseded, type LockRecipeTypes, sessionTag, type State, type Znode } from "./state";

const sessionTimeout = 1800;

/** Sends the call on the client's current line of the recipe. Repeating that call serves as its heartbeat. */
function sendCurrentCall(s: State, here: Here): State {
  if (s.phase === "watch") here.send("ZK", { type: "Exists", p: s.p });
  else if (s.phase !== "holding")
    here.send("ZK", s.phase === "create" ? { type: "Create", ...sessionTag(s.session) } : { type: "GetChildren" });
  if (s.heartbeats < here.settings.heartbeats) here.setTimer("heartbeat", sessionTimeout / 3);
  return s;
}

function finishClient(s: State, phase: "done" | "expired", here: Here): State {
  here.clearTimer("heartbeat");
  return { ...s, phase, n: 0, p: 0 };
}

/** Renews a client's session, or tells the client that it has ended. Returns whether the session is alive. */
function renewSession(s: State, client: string, here: Here): boolean {
  if (s.ended.includes(client)) here.send(client, { type: "Expired", ...sessionTag(s.sessions?.[client]) });
  else if (s.timeouts < here.settings.timeouts) here.setTimer(client, sessionTimeout);
  return !s.ended.includes(client);
}

/** Deletes a client's ephemeral znode, notifies its watchers, and drops the client's own watches. */
function endSession(s: State, client: string, here: Here): State {
  here.clearTimer(client);
  for (const { n, watchers } of s.znodes.filter(({ owner }) => owner === client))
    for (const watcher of watchers) here.send(watcher, { type: "Gone", p: n });
  const znodes = s.znodes
    .filter(({ owner }) => owner !== client)
    .map((znode) => ({ ...znode, watchers: znode.watchers.filter((watcher) => watcher !== client) }));
  return { ...s, znodes, ended: [...new Set([...s.ended, client])].sort() };
}

/** If the client has moved on to a new session, ends its previous one. */
function openSession(s: State, client: string, session: number | undefined, here: Here): State {
  if (session === undefined || session === s.sessions?.[client]) return s;
  const ended = s.ended.filter((other) => other !== client);
  return { ...endSession(s, client, here), ended, sessions: { ...s.sessions, [client]: session } };
}

export const handlers: Handlers<LockRecipeTypes> = {
  init: (self) => ({
    phase: self === "ZK" ? "service" : "idle",
    n: 0,
    p: 0,
    heartbeats: 0,
    znodes: [],
    ended: [],
    timeouts: 0,
    heldIn: 0,
    owners: [],
    expired: [],
  }),
  onStart: (s, here) => {
    for (const { owner } of s.znodes) renewSession(s, owner, here);
    // A client that restarts has forgotten its session, which is left to time out.
    return s.phase === "service" || s.phase === "idle" ? s : finishClient(s, "done", here);
  },
  requests: ({ phase }) => (phase === "idle" ? [{ type: "lock" }] : phase === "holding" ? [{ type: "unlock" }] : []),
  onRequest: (s, { type }, here) => {
    if (type === "lock") {
      const session = s.phase === "idle" ? undefined : (s.session ?? 1) + 1;
      return sendCurrentCall({ ...s, ...sessionTag(session), phase: "create" }, here);
    }
    // Deleting the znode releases the lock or, if the client is still waiting, withdraws its request.
    here.send("ZK", { type: "Delete" });
    return finishClient(s, "done", here);
  },
  onMessage: {
    /** Line 1: creates an ephemeral, sequential znode. */
    Create: (before, { session }, from, here) => {
      if (isSuperseded(before, from, session)) return;
      const s = openSession(before, from, session, here);
      if (!renewSession(s, from, here)) return;
      const own = s.znodes.find(({ owner }) => owner === from);
      if (own) why.findsOwnZnode(from, here);
      // A repeated create first looks for the client's own znode, which carries its GUID, and returns that znode's
      // number (n). Without the rule, it adds another znode, with the next number.
      const n = here.rules.guid && own ? own.n : s.n + 1;

      here.send(from, { type: "Created", n, ...sessionTag(session) });
      return n <= s.n ? s : { ...s, n, znodes: [...s.znodes, { n, owner: from, watchers: [] }] };
    },
    GetChildren: (s, _, from, here) => {
      if (renewSession(s, from, here)) here.send(from, { type: "Children", children: s.znodes.map(({ n }) => n) });
    },
    /** Line 5: sets a watch on the znode `p`. */
    Exists: (s, { p }, from, here) => {
      if (!renewSession(s, from, here)) return;
      // Wait for the watch event only if `p` still exists.
      if (here.rules.checkExists && !s.znodes.some(({ n }) => n === p)) return here.send(from, { type: "Gone", p });
      const watched = (znode: Znode) => ({ ...znode, watchers: [...new Set([...znode.watchers, from])].sort() });
      return { ...s, znodes: s.znodes.map((znode) => (znode.n === p ? watched(znode) : znode)) };
    },
    Ping: (s, _, from, here) => void renewSession(s, from, here),
    Delete: (s, _, from, here) => endSession(s, from, here),
    Created: (s, { n, session }, _, here) =>
      s.phase === "create" && session === s.session ? sendCurrentCall({ ...s, phase: "list", n }, here) : s,
    /** Lines 2 to 4: the lowest znode holds the lock. */
    Children: (s, { children }, _, here) => {
      if (s.phase !== "list") return;
      const ahead = children.filter((n) => n < s.n);
      // Watch the znode just before the client's own.
      const p = ahead.at(here.rules.watchPrevious ? -1 : 0) ?? 0;
      // A client does not remember that it is next in the queue, so it always lists the children again.
      const place = !here.rules.alwaysList && { isNext: ahead.length === 1 };
      return sendCurrentCall({ ...s, ...place, phase: p === 0 ? "holding" : "watch", p }, here);
    },
    Gone: (s, { p }, _, here) => {
      if (s.phase !== "watch" || p !== s.p) return;
      const knowsItIsNext = !here.rules.alwaysList && s.isNext;
      if (knowsItIsNext) return sendCurrentCall({ ...s, phase: "holding", p: 0 }, here);
      if (here.rules.recheck) why.checksAgain(p, here);
      // [recheck] Line 6: a client whose predecessor is gone lists the znodes again, to see whether its own is the
      // lowest. Without the rule, it takes the lock straight away.
      const phase = here.rules.recheck ? "list" : "holding";
      return sendCurrentCall({ ...s, phase, p: 0 }, here);
    },
    Expired: (s, { session }, _, here) =>
      s.phase === "done" || session !== s.session ? s : finishClient(s, "expired", here),
  },
  onTimer: (s, timer, here) => {
    if (timer === "heartbeat") {
      if (s.phase === "holding") here.send("ZK", { type: "Ping" });
      return sendCurrentCall({ ...s, heartbeats: s.heartbeats + 1 }, here);
    }
    if (s.timeouts >= here.settings.timeouts) return;
    why.expires(here);
    return endSession({ ...s, timeouts: s.timeouts + 1 }, timer, here);
  },
};
