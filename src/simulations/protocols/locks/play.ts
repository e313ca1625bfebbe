// Free play: two clients take turns at the lock, while the user lets leases run out.
import {
  describeObstacles,
  type FreePlay,
  type Move,
  type Outlook,
  type PlayView,
  repairAmong,
  repairOf,
  requestMove,
  type WinReport,
} from "../lab-kit";
import { clientRequests } from "./protocol";
import { type ChubbyTypes, clients, formatSeconds } from "./state";

type Facts = PlayView<ChubbyTypes>;
type Request = ChubbyTypes["request"];

const ask = (node: string, type: Request["type"]): Move<Request> => requestMove(node, { type });

const warn = (view: Facts, headline: string, detail: string): Outlook<Request> => ({
  headline,
  detail,
  tone: "warning",
  offer: repairAmong(view, ["Master", view.stateOf("Master").holder?.client ?? "Master"]) ?? repairOf(view),
});

/** Describes the write that has just reached the file server or, failing that, one that has outlived its lock. */
function describeWrite(view: Facts): Outlook<Request> | undefined {
  const { envelope, message, cited, previous } = view.recent.findLast((step) => step.message?.type === "Write") ?? {};
  const { holder, generation } = view.stateOf("Master");
  if (envelope && message?.type === "Write") {
    const seen = previous?.stateOf("Files").generation ?? 0;
    return {
      headline: `The file server has ${cited?.includes("sequencer") ? "rejected" : "applied"} ${envelope.from}'s write.`,
      detail: `It carried sequencer ${message.sequencer}${message.sequencer < seen ? `, and the file server had already seen ${seen}` : ""}. ${describeLock(view).headline}`,
      offer: repairOf(view) ?? (holder ? ask(holder.client, "release") : ask("A", "acquire")),
    };
  }
  const late = view.inFlight.find(
    ({ message }) => message.type === "Write" && (!holder || message.sequencer < generation),
  );
  if (!late) return undefined;
  const lock = describeLock(view);
  return {
    ...lock,
    headline: `${late.from}'s write has outlived its lock, and is still in flight.`,
    detail: lock.headline,
    tone: "warning",
    isUnfinished: true,
    section: "§2.4",
  };
}

function describeHolder(client: string, view: Facts): Outlook<Request> {
  const { until, generation } = view.stateOf("Master");
  const own = view.stateOf(client);
  const lease = `The lease runs until ${formatSeconds(until)}.${describeObstacles(view, client, [client, "Master"])}`;
  if (!view.connected(client, "Master"))
    return warn(view, `${client} has gone silent, but keeps the lock for now.`, lease);
  const isSent = (type: ChubbyTypes["message"]["type"]): boolean =>
    view.inFlight.some(({ from, to, message }) => message.type === type && [from, to].includes(client));
  if (own.phase === "asking" && isSent("Granted"))
    return { headline: `The master is granting ${client} the lock.`, detail: lease };
  if (own.phase !== "holding" && isSent("Release")) return { headline: `${client} is giving the lock back.` };
  if (own.phase !== "holding" || own.generation !== generation)
    return {
      headline: `The master lists ${client} as the holder, but ${client} is not using the lock.`,
      detail: lease,
    };
  const waiter = clients.find((id) => view.connected(id, id) && view.stateOf(id).phase === "asking");
  if (waiter)
    return {
      headline: `${client} holds the lock, so ${waiter} has to wait.`,
      detail: lease,
      offer: ask(client, "release"),
      isUnfinished: true,
      section: "§2.8",
    };
  const headline = `${client} holds the lock with sequencer ${generation}.`;
  if (!view.connected(client, "Files"))
    return {
      ...warn(view, headline, "For now, its writes cannot reach the file server."),
      ...(view.inFlight.some(({ to }) => to === "Files") && { isUnfinished: true, section: "§2.4" }),
    };
  return { headline, detail: `Its KeepAlives renew its session. ${lease}`, tone: "good", offer: ask(client, "write") };
}

function describeLock(view: Facts): Outlook<Request> {
  const { stateOf, connected, down, now } = view;
  const { holder, until } = stateOf("Master");
  const inPhase = (phase: string) => clients.find((id) => connected(id, id) && stateOf(id).phase === phase);
  const unsure = inPhase("jeopardy");
  const asking = inPhase("asking");
  if (unsure && holder?.client === unsure)
    return warn(
      view,
      `${unsure} cannot tell whether it still has the lock, so it stops using it.`,
      `Its local lease has ended, and its session is in jeopardy.${describeObstacles(view, unsure, ["Master"])}`,
    );
  if (!connected("Master", "Master"))
    return warn(
      view,
      `The lock cannot change hands while the master is ${down.includes("Master") ? "down" : "paused"}.`,
      "Chubby would elect another replica. Here the cell is one node, and a crash and restart stand for that fail-over.",
    );
  if (holder) return describeHolder(holder.client, view);
  const next = inPhase("idle") ?? inPhase("expired") ?? unsure ?? "A";
  const offer = repairAmong(view, [next, "Master"]) ?? ask(next, "acquire");
  if (now < until)
    return {
      headline: "The last holder's session has expired, and the lock-delay has begun.",
      detail: `The master grants the lock to nobody before ${formatSeconds(until)}.`,
      offer,
    };
  if (asking)
    return {
      headline: `The lock is free, and ${asking} is asking for it.`,
      detail: describeObstacles(view, asking, ["Master"]).trim(),
      offer: repairAmong(view, [asking, "Master"]),
      isUnfinished: true,
    };
  return {
    headline: "The lock is free.",
    detail: unsure
      ? `${unsure} has not heard that its session has ended.`
      : "The master grants it to one client at a time, on a lease.",
    offer,
  };
}

export function situation(view: Facts): Outlook<Request> {
  const { connected, stateOf, down } = view;
  const needy = down.includes("Master") ? ["asking", "jeopardy", "expired"] : ["asking", "jeopardy"];
  const isStranded = clients.some(
    (id) => connected(id, id) && needy.includes(stateOf(id).phase) && !connected(id, "Master"),
  );
  return isStranded && view.isAtRest
    ? { ...describeLock(view), isUnfinished: true, section: down.includes("Master") ? "§2.9" : "§2.8" }
    : (describeWrite(view) ?? describeLock(view));
}

const writeIn = ({ inFlight }: Facts) => inFlight.find(({ message }) => message.type === "Write");

/** Holds up A's write while the lock passes to B. */
const handOver = [
  (view: Facts): Move<Request> | undefined => {
    const write = writeIn(view);
    return write && { kind: "hold", id: write.id };
  },
  () => ask("A", "release"),
  ({ stateOf }: Facts) => (stateOf("Master").holder ? undefined : ask("B", "acquire")),
];

function describeUnfencedWrite({ played, stateOf }: Facts): WinReport {
  const writer = played.at(-1)?.envelope?.from;
  return {
    title: `${writer}'s old write gets through`,
    text: `The lock has moved on to sequencer ${stateOf("Master").generation}, but the file server has applied ${writer}'s write with sequencer ${stateOf("Files").generation}.`,
  };
}

const takeLockAndWrite = [ask("A", "acquire"), () => ask("A", "write")];

const isWriteArriving = ({ arriving, held }: Facts): boolean =>
  held.length === 0 && arriving.some(({ message }) => message.type === "Write");

export const play: FreePlay<ChubbyTypes> = {
  requests: (node, { stateOf, settings }) =>
    clientRequests({ ...stateOf(node), wrote: false }, { ...settings, sessions: Infinity }),
  from: "keep-alive#0",
  settings: ["grace", "lockDelay"],
  label: (move) =>
    move.kind === "request"
      ? `Let ${move.node} ${move.request.type}${move.request.type === "write" ? "" : " the lock"}`
      : undefined,
  countdown: (timer, node, view) => {
    const client = node === "Master" ? view.stateOf(node).holder?.client : node;
    if (timer !== "lease" || client === undefined || view.connected(client, "Master")) return undefined;
    return view.stateOf(node).phase === "jeopardy" ? "grace period" : "lease";
  },
  challenges: {
    grace: {
      title: "Keep A's lock after its lease runs out",
      hint: "Crash the master, and restart it once A is unsure of its lock.",
      from: "keep-alive#blocked",
      pausesAt: ({ stateOf, connected }) => stateOf("A").phase === "jeopardy" && !connected("A", "Master"),
      reached: ({ played }) =>
        played.some(
          ({ previous, stateOf }) => previous.stateOf("A").phase === "jeopardy" && stateOf("A").phase === "holding",
        ),
      won: ({ stateOf }) => ({
        title: "A keeps its lock",
        text: `A's own lease ran out, and it waited in its grace period. The master has renewed the session in time, so A holds the lock with sequencer ${stateOf("A").generation}.`,
        on: ["A"],
      }),
      showMe: [
        { kind: "crash", node: "Master" },
        (view) => (view.stateOf("A").phase === "jeopardy" ? repairOf(view) : undefined),
      ],
    },
    "late-write": {
      title: "Overwrite the next lock holder's data",
      hint: "Hold A's write and let A release the lock. Let B acquire it and write, and then let A's write through.",
      guards: ["sequencer"],
      settings: { shows: "writes" },
      opening: takeLockAndWrite,
      pausesAt: isWriteArriving,
      reached: ({ violated }) => violated.includes("ordered"),
      showMe: [
        ...handOver,
        () => ask("B", "write"),
        ({ stateOf, held: [id] }) =>
          stateOf("Files").generation === stateOf("Master").generation && id !== undefined
            ? { kind: "deliver", id }
            : undefined,
      ],
    },
    unfenced: {
      title: "Slip an old write past the sequencer check",
      hint: "Hold A's write and let A release the lock. Let B acquire it, and let A's write through before B writes.",
      settings: { shows: "writes" },
      opening: takeLockAndWrite,
      pausesAt: isWriteArriving,
      reached: ({ played }) =>
        played.some(
          ({ message, envelope, stateOf }) =>
            message?.type === "Write" &&
            envelope?.from !== stateOf("Master").grants.at(-1)?.client &&
            message.sequencer === stateOf("Files").generation &&
            message.sequencer < stateOf("Master").generation,
        ),
      won: describeUnfencedWrite,
      showMe: [
        ...handOver,
        ({ stateOf, held: [id] }) =>
          stateOf("B").phase === "holding" && id !== undefined ? { kind: "deliver", id } : undefined,
      ],
    },
  },
};
