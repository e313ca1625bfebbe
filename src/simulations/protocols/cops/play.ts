// Free play: Alice and Bob read and write in their own datacentres, while the user holds up replication.
import {
  describeObstacles,
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type Outlook,
  type PlayView,
  repairAmong,
  repairOf,
  requestMove,
  type Run,
  type Trace,
  type WinReport,
} from "../lab-kit";
import {
  clients,
  type CopsTypes,
  type Entry,
  get,
  includesVersion,
  isInWestDatacentre,
  keysOf,
  type Operation,
  primaryFor,
  put,
  servers,
  visibleEntry,
} from "./state";

type Facts = PlayView<CopsTypes>;

const sideOf = (node: string): string => (isInWestDatacentre(node) ? "west" : "east");
const shown = (key: string, west: boolean, { stateOf }: Facts) => visibleEntry(stateOf(primaryFor(key, west)), key);
const links = [
  ["W1", "E1"],
  ["W2", "E2"],
] as const;

const values: Readonly<Record<string, readonly string[]>> = {
  photo: ["coast", "forest", "harbour", "bridge"],
  album: ["holiday", "summer", "travels"],
  event: ["8 pm", "10 pm", "7 pm", "6 pm", "11 pm"],
  ACL: ["friends only", "family only", "only me"],
  post: ["hello", "back home"],
};

/** Every write gets a fresh value. An album can link to a photo only if its writer has seen one. */
function nextWrite(client: string, key: string, { steps, stateOf }: Trace<CopsTypes>): Operation {
  const used = steps.flatMap(({ request }) => (request?.type === "put" ? request.value : []));
  const mayLink = key === "album" && stateOf(client).entries.some((entry) => entry.key === "photo");
  const choices = [...(mayLink ? ["has photo"] : []), ...(values[key] ?? [])];
  return put(key, choices.find((value) => !used.includes(value)) ?? `edit ${used.length + 1}`);
}

function requests(node: string, run: Run<CopsTypes> & Trace<CopsTypes>): readonly Operation[] {
  if (!clients.includes(node) || run.stateOf(node).operation) return [];
  const keys = keysOf[run.settings.workload];
  const writes = keys.map((key) => nextWrite(node, key, run));
  const reads = [...keys.map((key) => get(key)), ...(keys.length > 1 ? [get(...keys)] : [])];
  // The first requests get the buttons, and Bob is mostly a reader.
  return node === "Bob" ? [...reads, ...writes] : [...writes, ...reads];
}

function describeReplication(view: Facts): Outlook<Operation> {
  for (const node of servers)
    for (const { entry, needs } of view.stateOf(node).pending)
      return {
        headline: `The ${sideOf(node)} hides the new ${entry.key} until it is sure to have ${joinList([...new Set(needs.map(({ key }) => (key === entry.key ? `the previous ${key}` : `the ${key}`)))])}.`,
        offer: requestMove(isInWestDatacentre(node) ? "Alice" : "Bob", get(entry.key)),
      };
  const keys = keysOf[view.settings.workload];
  for (const key of keys) {
    const west = shown(key, true, view);
    const east = shown(key, false, view);
    if (west.version !== east.version)
      return {
        headline: `The ${key} is “${west.value}” in the west, but “${east.value}” in the east.`,
        tone: "warning",
        offer: repairOf(view),
      };
  }
  const writes = view.steps.filter(({ request }) => request?.type === "put").length;
  return {
    headline: "Both datacentres show the same data.",
    tone: "good",
    offer: requestMove("Alice", nextWrite("Alice", keys[writes % keys.length] ?? "", view)),
  };
}

/** Lists the two ends of every unanswered call. */
const openCalls = ({ stateOf, down }: Facts) =>
  [...clients.filter((id) => !down.includes(id)), ...servers].flatMap((from) => {
    const { operation, reads, pending, queue } = stateOf(from);
    const west = isInWestDatacentre(from);
    const local = [...(operation?.type === "put" ? [operation] : reads), ...pending.flatMap(({ needs }) => needs)];
    const ends = [...local.map(({ key }) => primaryFor(key, west)), ...queue.map(({ key }) => primaryFor(key, !west))];
    return ends.map((to) => [from, to] as const);
  });

/** A call over a working link can have been lost. A crashed node stands for a whole chain of replicas (§5.2). */
function findWait(view: Facts): Partial<Outlook<Operation>> {
  const calls = openCalls(view);
  if (calls.some(([from, to]) => !view.connected(from, to))) return { isUnfinished: true, section: "§5.2" };
  return { isUnfinished: calls.length > 0, settings: view.settings.retries ? undefined : { retries: true } };
}

export function situation(view: Facts): Outlook<Operation> {
  const { stateOf, connected, recent } = view;
  for (const client of clients) {
    const { operation, reads } = stateOf(client);
    const needed = (operation?.type === "put" ? [operation] : reads).map(({ key }) =>
      primaryFor(key, isInWestDatacentre(client)),
    );
    const node = needed.find((id) => !connected(client, id));
    if (node)
      return {
        headline: `${client} is waiting for ${node}.`,
        detail: `Each node stands for a whole chain of replicas, so no other can take over.${describeObstacles(view, client, [client, node])}`,
        tone: "warning",
        offer: repairAmong(view, [client, node]),
        ...findWait(view),
      };
  }
  for (const client of clients)
    for (const { key, version } of stateOf(client).reads)
      if (version > 0 && view.isAtRest) {
        const isStored = includesVersion(stateOf(primaryFor(key, isInWestDatacentre(client))).entries, version);
        return {
          headline: `${client}'s read is waiting for the ${key}.`,
          detail: `One of its results depends on a newer ${key}${isStored ? "" : `, which has not reached the ${sideOf(client)}`}.`,
          tone: "warning",
          ...findWait(view),
        };
      }
  const reader = recent.findLast(({ message }) => message?.type === "Value")?.node;
  const results = reader && !stateOf(reader).operation ? stateOf(reader).results : [];
  const read =
    results.length > 0
      ? `${reader} read ${joinList(results.map(({ key, value }) => `“${value}” for the ${key}`))}.`
      : "";
  const obstacles = links.map((link) => describeObstacles(view, link[0], link)).join("");
  const queued = servers.some((id) => stateOf(id).queue.length > 0) && obstacles;
  const replication = queued ? " Each datacentre serves its own clients while replication waits." : "";
  const repair = read ? repairOf(view) : undefined;
  return {
    ...describeReplication(view),
    detail: (read + obstacles + replication).trim(),
    ...(repair && { offer: repair }),
    ...findWait(view),
  };
}

/** Returns the latest write if it has reached both datacentres, and neither shows it. */
function lostLastWrite(view: Facts): Entry | undefined {
  const stored = view.played.flatMap(({ sent, previous }) =>
    // The answer to a retry is no new write.
    sent.flatMap(({ from, message }) =>
      message.type === "Stored" && !includesVersion(previous.stateOf(from).entries, message.entry.version)
        ? message.entry
        : [],
    ),
  );
  const last = stored.at(-1);
  const isHiddenIn = (west: boolean): boolean =>
    last !== undefined &&
    includesVersion(view.stateOf(primaryFor(last.key, west)).entries, last.version) &&
    shown(last.key, west, view).version !== last.version;
  return isHiddenIn(true) && isHiddenIn(false) ? last : undefined;
}

function label(move: Move<Operation>): string | undefined {
  if ("links" in move && move.links.length > 1)
    return `${move.kind === "cut" ? "Separate" : "Reconnect"} the datacentres`;
  if (move.kind !== "request") return undefined;
  const { node, request } = move;
  // There is only one key in the conflict, and its buttons have little room.
  if (request.type === "put" && request.key === "event") return `Let ${node} pick ${request.value}`;
  if (request.type === "get" && request.keys[0] === "event") return `Let ${node} read`;
  if (request.type === "put" && request.key === "photo") return `Let ${node} upload “${request.value}”`;
  if (request.type === "put" && request.value === "has photo") return `Let ${node} add it to the album`;
  if (request.type === "put" && request.key === "album") return `Let ${node} edit the album`;
  if (request.type === "get" && request.keys.length > 1) return `Let ${node} read both`;
  return request.type === "put"
    ? `Let ${node} write “${request.value}” as the ${request.key}`
    : `Let ${node} read ${request.keys[0]}`;
}

const photoIn = ({ inFlight }: Facts) =>
  inFlight.find(({ message }) => message.type === "PutAfter" && message.entry.key === "photo");

function describeLostWrite(view: Facts): WinReport | undefined {
  const lost = lostLastWrite(view);
  if (!lost) return undefined;
  const west = shown(lost.key, true, view).value;
  const east = shown(lost.key, false, view).value;
  const winners = west === east ? `both show “${west}”` : `they show “${west}” and “${east}”`;
  return {
    title: `“${lost.value}” came last, but lost`,
    text: `“${lost.value}” was the last write, and has reached both datacentres, but ${winners}.`,
    told: [
      { who: "The last writer", face: "long hair", text: `chose “${lost.value}”` },
      { who: "Neither datacentre", text: `shows “${lost.value}”`, isWrong: true },
    ],
  };
}

const isIdle = (view: Facts): boolean => !repairOf(view) && clients.every((id) => !view.stateOf(id).operation);
const isAlbumHidden = ({ stateOf }: Pick<Facts, "stateOf">): boolean =>
  stateOf("E2").pending.some(({ entry, needs }) => entry.key === "album" && needs.some(({ key }) => key === "photo"));
const eastLacksPhoto = (view: Facts): boolean =>
  shown("photo", false, view).version < shown("photo", true, view).version;

const firstMoves: FirstMoves<CopsTypes> = [
  (view) =>
    isIdle(view) &&
    shown("photo", true, view).version === 0 && {
      title: "Two datacentres, and nobody waits",
      text: "Alice uses the west, and Bob the east. Each datacentre answers by itself, and copies its writes to the other in the background.",
      move: requestMove("Alice", nextWrite("Alice", "photo", view)),
      label: "Let Alice upload a photo",
    },
  (view) => {
    const photo = photoIn(view);
    return (
      isIdle(view) &&
      eastLacksPhoto(view) &&
      photo?.to === "E1" && {
        title: "Alice is done, but the east has no photo",
        text: "W1 answered her at once, and the copy is still on its way to E1. What if it is slow?",
        move: { kind: "hold", id: photo.id },
        label: "Hold up the photo",
      }
    );
  },
  (view) =>
    isIdle(view) &&
    eastLacksPhoto(view) &&
    view.held.includes(photoIn(view)?.id ?? -1) && {
      title: "Can the album overtake its photo?",
      text: "The album lives on W2, and travels east separately. If it gets there first, Bob could open it and find a link to nothing.",
      move: requestMove("Alice", put("album", "has photo")),
    },
  (view) => {
    if (isAlbumHidden(view) && eastLacksPhoto(view))
      return {
        title: "The album waits for its photo",
        text: "The new album names the photo as a dependency, so E2 hides it until E1 has that too. Bob may read an old album, but never a broken link: that is causal consistency.",
      };
    return (
      view.played.some(isAlbumHidden) &&
      shown("album", false, view).value === "has photo" && {
        title: "The album waited for its photo",
        text: "E2 showed the new album only once E1 had the photo that it depends on. No client had to wait, and no effect appeared before its cause: that is causal consistency.",
      }
    );
  },
];

export const play: FreePlay<CopsTypes> = {
  requests,
  from: "photo#0",
  settings: ["workload"],
  losesMessages: ({ settings }) => settings.retries,
  alwaysConnected: clients,
  faults: (node) =>
    clients.includes(node) ? ["drop", "delay"] : ["crash", "isolate", "pause", "cut", "drop", "delay"],
  moves: () => [
    { kind: "cut", links },
    { kind: "heal", links },
  ],
  label,
  firstMoves,
  challenges: {
    overtaken: {
      title: "Get an album shown without its photo",
      hint: "Hold the photo on its way from W1 to E1, and then let Alice add it to the album.",
      settings: { workload: "photo" },
      guards: ["depCheck", "exactVersion"],
      opening: [requestMove("Alice", put("photo", "coast"))],
      pausesAt: ({ arriving, stateOf }) =>
        arriving.some(({ message }) => message.type === "PutAfter" && message.entry.key === "photo") &&
        clients.every((id) => !stateOf(id).operation),
      reached: ({ violated }) => violated.includes("causal"),
      showMe: [
        (view) => {
          const photo = photoIn(view);
          return photo && { kind: "hold", id: photo.id };
        },
        () => requestMove("Alice", put("album", "has photo")),
      ],
    },
    "last-loses": {
      title: "Make the last writer lose",
      hint: "Separate the datacentres, and write in both. If the Lamport clocks are equal, the east wins.",
      from: "conflict#0",
      reached: (view) => lostLastWrite(view) !== undefined,
      won: describeLostWrite,
      showMe: [
        { kind: "cut", links },
        requestMove("Bob", put("event", "8 pm")),
        requestMove("Alice", put("event", "10 pm")),
        { kind: "heal", links },
      ],
    },
  },
};
