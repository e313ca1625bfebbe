// Free play: Ann keeps changing her status, and the user tries to get an old one cached.
import {
  describeObstacles,
  type FirstMoves,
  type FreePlay,
  type Move,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { displayNames, isWriter, type MemcacheTypes, type State, valueName, webServers } from "./state";

type Facts = PlayView<MemcacheTypes>;
type Request = MemcacheTypes["request"];

const ask = (node: string, type: Request["type"]): Move<Request> => requestMove(node, { type });
const quoted = (value: State["value"]): string => `“${valueName(value ?? "old")}”`;

const activities: Readonly<Record<State["phase"], string>> = {
  idle: "",
  get: "is waiting for the cache",
  wait: "has been told to wait, because a lease was issued a moment ago",
  gutter: "got no answer from the cache, and has turned to Gutter",
  check: "is checking for a remote marker",
  select: "is querying the database",
  mark: "is setting a remote marker",
  update: "is writing to the database",
  delete: "is deleting the key from the cache",
};

/** Says what a web server is waiting for, or what it has just read. */
function describeActivity(id: string, { stateOf, recent, rules }: Facts): string {
  const { phase, seen } = stateOf(id);
  if (phase === "delete" && !rules.deleteOnWrite) return `${id} is storing the new value in the cache.`;
  if (phase !== "idle") return `${id} ${activities[phase]}.`;
  const reply = recent.findLast(({ node, previous }) => node === id && previous.stateOf(id).phase !== "idle");
  return reply && seen
    ? `${id} read ${quoted(seen)} ${reply.message?.type === "Hit" ? `from ${reply.envelope?.from === "Gutter" ? "Gutter" : "the cache"}` : "from a database"}.`
    : "";
}

function describeReplay({ nodes, stateOf }: Facts): string {
  const [target] = nodes.flatMap((id) => stateOf(id).pending);
  return target ? `The commit log keeps its entry until ${target} has acknowledged it.` : "";
}

function describeCaches({ stateOf, down, connected, recent, rules }: Facts): Outlook<Request> {
  const cache = stateOf("Cache");
  const db = stateOf("DB");
  const holds = (id: string): boolean => !down.includes(id) && stateOf(id).value !== null;
  const stale = ["Cache", "Gutter"].find((id) => holds(id) && stateOf(id).value !== db.value);
  if (stale)
    return {
      headline: `${stale === "Cache" ? "The cache" : stale} still says ${quoted(stateOf(stale).value)}, but the database says ${quoted(db.value)}.`,
      tone: "warning",
    };
  if (holds("Gutter")) return { headline: `Gutter holds ${quoted(db.value)} until its entry expires.` };
  if (!connected("Cache", "Cache"))
    return {
      headline: connected("Gutter", "Gutter")
        ? "The cache is not answering, so reads fall back on Gutter."
        : "Neither the cache nor Gutter is answering.",
      tone: "warning",
    };
  if (holds("Cache")) return { headline: `The cache is up to date with ${quoted(db.value)}.`, tone: "good" };
  const refused = recent.findLast(({ cited }) => cited.includes("leases"))?.envelope?.from;
  if (refused)
    return {
      headline: `The cache has refused ${refused}'s value, because the lease was no longer valid.`,
      tone: "good",
    };
  const overtaken = webServers.find((id) => stateOf(id).token !== null && stateOf(id).token !== cache.token);
  if (overtaken)
    return {
      headline: `${overtaken}'s lease is no longer valid, ${rules.leases && rules.checkToken ? "so the cache will refuse the value" : "but the cache does not check"}.`,
      tone: "warning",
    };
  return {
    headline:
      cache.token === null
        ? `The database says ${quoted(db.value)}, and the cache is empty.`
        : "The cache is empty, and has issued a lease to fill it.",
  };
}

/** Says whether a web server's call, or else an entry in a commit log, is unanswered. */
function findWait(view: Facts): Partial<Outlook<Request>> {
  const running = runningNodes(view).map(([, state]) => state);
  if (running.some(({ phase }) => phase !== "idle")) return { isUnfinished: true, section: "§2" };
  return { isUnfinished: running.some(({ pending }) => pending.length > 0), section: "§4.1" };
}

export function situation(view: Facts): Outlook<Request> {
  const { stateOf, nodes, connected } = view;
  const busy = webServers.find((id) => stateOf(id).phase !== "idle");
  const obstacles = describeObstacles(view, busy ?? "Cache", nodes).replaceAll("DB", displayNames.DB);
  const detail =
    webServers
      .map((id) => describeActivity(id, view))
      .concat(view.isAtRest ? describeReplay(view) : [])
      .filter(Boolean)
      .join(" ") + obstacles;
  const isCached = connected("Cache", "Cache") && stateOf("Cache").value === stateOf("DB").value;
  const next = isCached ? ask("Ann", "write") : ask("Bob", "read");
  // Once a read has shown the effect of a fault, another would only repeat it.
  const repair = view.recent[0]?.request?.type === "read" ? repairOf(view) : undefined;
  const offer = busy ? repairOf(view) : (repair ?? next);
  return { ...describeCaches(view), detail: detail.trim(), offer, ...findWait(view) };
}

const fillIn = ({ inFlight }: Facts) => inFlight.find(({ to, message }) => to === "Cache" && message.type === "Set");

function describeGutterHit({ played }: Facts): WinReport {
  const step = played.at(-1);
  const reader = step?.node ?? "";
  return {
    title: "A hit from Gutter",
    text: `The cache did not answer, so ${reader} asked Gutter. It had ${quoted(step?.stateOf(reader).seen ?? null)} from an earlier read, which spared the database.`,
    on: ["Gutter"],
  };
}

const isIdle = (view: Facts): boolean => !repairOf(view) && webServers.every((id) => view.stateOf(id).phase === "idle");

/** Returns Bob's fill, if it is in flight with the database's current value. */
function freshFill(view: Facts) {
  const fill = fillIn(view);
  const isFresh = fill?.message.type === "Set" && fill.message.value === view.stateOf("DB").value;
  return isIdle(view) && isFresh && fill.from === "Bob" ? fill : undefined;
}

/** Long enough for a write and its delete to overtake a fill, in milliseconds. */
const fillDelay = 400;

const firstMoves: FirstMoves<MemcacheTypes> = [
  (view) =>
    isIdle(view) &&
    view.stateOf("Cache").value === null &&
    !fillIn(view) && {
      title: "Bob wants to see Ann's status",
      text: "He tries the cache first. On a miss, it gives him a lease, and he reads the database and fills the cache himself.",
      move: ask("Bob", "read"),
    },
  (view) => {
    const fill = freshFill(view);
    return (
      fill && {
        title: `Bob is about to cache ${quoted(view.stateOf("DB").value)}`,
        text: "That is what the database says, for now. What if his message is slow?",
        move: { kind: "delay", id: fill.id, by: fillDelay },
        label: "Delay Bob's message",
      }
    );
  },
  (view) =>
    freshFill(view) &&
    view.recent.some(({ kind }) => kind === "delay") && {
      title: "Meanwhile, Ann has news",
      text: "She updates the database, and deletes the key from the cache. If Bob's old value lands after that, it could stay there indefinitely.",
      move: ask("Ann", "write"),
    },
  ({ played, stateOf }) =>
    played.some(
      ({ message, node, stateOf: after }) =>
        node === "Cache" &&
        message?.type === "Set" &&
        message.value !== after("DB").value &&
        after(node).value === null,
    ) &&
    [null, stateOf("DB").value].includes(stateOf("Cache").value) && {
      title: "The cache refused the stale value",
      text: "The delete cancelled Bob's lease, so his late fill was turned away. A lease lets the cache spot this race without knowing anything about the database.",
    },
];

export const play: FreePlay<MemcacheTypes> = {
  from: "stale-set#0",
  requests: (node, view) => {
    if (!webServers.includes(node) || view.stateOf(node).phase !== "idle") return [];
    return isWriter(node, view) ? [{ type: "read" }, { type: "write" }] : [{ type: "read" }];
  },
  settings: ["gutterDeletes", "twoWriters"],
  faults: (node) =>
    node === "Gutter"
      ? ["crash", "isolate", "pause", "drop", "delay"]
      : ["crash", "isolate", "pause", "cut", "drop", "delay"],
  losesMessages: true,
  label: (move) => (move.kind === "request" ? `Let ${move.node} ${move.request.type}` : undefined),
  countdown: (timer, node, view) => {
    if (timer === "expiry") return "entry expires";
    return timer === "reply" && !view.connected(node, "Cache") ? "timeout" : undefined;
  },
  firstMoves,
  challenges: {
    refused: {
      title: "Leave a stale value stuck in the cache",
      hint: "Hold Bob's “store” message, and let Ann write. Once her delete has reached the cache, let his message through.",
      guards: ["leases", "mcsqueal"],
      opening: [ask("Bob", "read")],
      pausesAt: ({ arriving, stateOf }) =>
        arriving.some(
          ({ to, message }) => to === "Cache" && message.type === "Set" && message.value === stateOf("DB").value,
        ),
      reached: ({ violated }) => violated.includes("fresh"),
      showMe: [
        (view) => {
          const fill = fillIn(view);
          return fill && { kind: "hold", id: fill.id };
        },
        () => ask("Ann", "write"),
        ({ held: [id] }, isAtRest) => (isAtRest && id !== undefined ? { kind: "deliver", id } : undefined),
      ],
    },
    gutter: {
      title: "Get a cache hit while the cache is down",
      hint: "Crash the cache and let Bob read, which fills Gutter. Let Ann read before the entry expires.",
      opening: [ask("Bob", "read")],
      pausesAt: ({ stateOf }) =>
        stateOf("Gutter").value !== null && webServers.every((id) => stateOf(id).phase === "idle"),
      reached: ({ played, nodes }) =>
        played.some(
          ({ message, envelope, connected, previous, stateOf }) =>
            message?.type === "Hit" &&
            envelope?.from === "Gutter" &&
            previous.stateOf(envelope.to).phase !== stateOf(envelope.to).phase &&
            nodes.every((id) => id === "Cache" || !connected(id, "Cache")),
        ),
      won: describeGutterHit,
      showMe: [
        { kind: "crash", node: "Cache" },
        ask("Bob", "read"),
        ({ stateOf }) => (stateOf("Gutter").value ? ask("Ann", "read") : undefined),
      ],
    },
  },
};
