// Free play: the challenges, and what the current situation says and suggests.
import {
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  type Step,
  type WinReport,
} from "../lab-kit";
import { type AntiEntropyTypes, type Entry, isNewerEntry, peersOf, type Request, valueName } from "./state";

type GossipView = PlayView<AntiEntropyTypes>;
type Case = Outlook<Request> | undefined;

const quoted = ({ value }: Entry): string => `“${valueName(value)}”`;
const writeAt = (node: NodeId): Move<Request> => requestMove(node, { type: "write" });
const meet = (node: NodeId, peer: NodeId): Move<Request> => requestMove(node, { type: "meet", peer });

/** Returns the value whose last copy a session overwrote in this step, and the value that replaced it. */
function stompedBy({ kind, node = "", before, states }: Step<AntiEntropyTypes>) {
  if (kind !== "deliver") return undefined;
  for (const [key, lost] of Object.entries(before[node]?.entries ?? {})) {
    const winner = states[node]?.entries[key];
    if (winner && !Object.values(states).some(({ entries }) => entries[key]?.value === lost.value))
      return { lost, winner };
  }
  return undefined;
}

/** Returns whether the winner's writer never had the value that lost, so that it did not mean to replace it. */
const isConflict = ({ lost, winner }: Readonly<Record<"lost" | "winner", Entry>>, { steps }: GossipView): boolean =>
  lost.count === winner.count ||
  !steps.some(({ stateOf }) => Object.values(stateOf(winner.by).entries).some(({ value }) => value === lost.value));

/** Explains why no session can carry a value from its holders to the others. */
function obstacle(holders: readonly NodeId[], others: readonly NodeId[], view: GossipView): string {
  const isRunning = (id: NodeId): boolean => view.connected(id, id);
  if (!holders.some(isRunning)) return "No replica that has it is running.";
  return others.some(isRunning)
    ? "No working link leads there from a replica that has it."
    : "No replica that lacks it is running.";
}

/** Describes a key on which the replicas differ. */
function divergence(key: string, view: GossipView): Case {
  const { nodes, stateOf, rules, settings } = view;
  const entries = nodes.flatMap((id) => stateOf(id).entries[key] ?? []);
  const newest = entries.reduce((best, entry) => (isNewerEntry(entry, best, view) ? entry : best));
  const holders = nodes.filter((id) => stateOf(id).entries[key]?.value === newest.value);
  const others = nodes.filter((id) => !holders.includes(id));
  if (others.length === 0) return undefined;
  const [session] = holders.flatMap((id) =>
    peersOf(id, view)
      .filter((peer) => others.includes(peer) && view.connected(id, peer))
      .map((peer) => meet(id, peer)),
  );
  const offer = session ?? repairOf(view);
  const rival = entries.find(({ count, value }) => count === newest.count && value !== newest.value);
  if (rival?.by === newest.by)
    return {
      headline: `${rival.by} has given two values the same version, after going back to an earlier one.`,
      detail: "Sessions compare only versions, so neither value replaces the other.",
      tone: "bad",
      offer,
    };
  if (rival)
    return {
      headline: `${rival.by} and ${newest.by} have written the same key concurrently.`,
      detail: `Both values are version ${newest.count}. ${rules.alike ? "A tie-break will decide between them." : "Without a tie-break, each replica keeps its own."}`,
      tone: "warning",
      offer,
    };
  if (!session)
    return {
      headline: `${quoted(newest)} cannot reach ${others.length > 3 ? "the other replicas" : joinList(others, "or")} for now.`,
      detail: `${obstacle(holders, others, view)} Every running replica still accepts writes.`,
      tone: "warning",
      offer,
      // A replica that is down waits for nothing.
      isUnfinished: others.some((id) => view.connected(id, id)),
    };
  const how = !rules.push
    ? "Without pushes, a replica gets only the keys that it already knows."
    : settings.pause > 0
      ? "Any of them can pass it on in a session."
      : "Let one that has it call one that does not.";
  return {
    headline: `${quoted(newest)} has not reached every replica yet.`,
    detail: `It is on ${holders.length} of ${nodes.length} replicas. ${how}`,
    offer,
    // Real replicas would go on choosing partners until they agree, but the settings limit the sessions.
    isUnfinished: repairOf(view) !== undefined,
  };
}

export function situation(view: GossipView): Outlook<Request> {
  const { nodes, states, recent } = view;
  const mover = recent[0]?.node;
  const keys = [...new Set(Object.values(states).flatMap(({ entries }) => Object.keys(entries)))];
  const diverged = keys
    .toSorted((a, b) => Number(b === mover) - Number(a === mover))
    .map((key) => divergence(key, view))
    .find(Boolean);
  const running = nodes.filter((id) => view.connected(id, id));
  const writer = running.find((id) => !peersOf(id, view).some((peer) => view.connected(id, peer))) ?? running.at(-1);
  const offer = diverged?.offer ?? (writer === undefined ? repairOf(view) : writeAt(writer));
  const loss = recent.map(stompedBy).findLast((one) => one && isConflict(one, view));
  if (loss)
    return {
      headline: `${quoted(loss.lost)} has disappeared, and its client was never told.`,
      detail: `${quoted(loss.winner)} had ${loss.winner.count === loss.lost.count ? "the same version number" : `version ${loss.winner.count}`}, and overwrote its last copy.`,
      tone: "warning",
      offer,
    };
  if (keys.length === 0)
    return {
      headline: "Nothing has been written yet.",
      detail: "Each column is a replica. When one calls another, they compare versions and copy the newer value.",
      offer,
    };
  return (
    diverged ?? {
      headline: "All the replicas have the same values.",
      detail: "Any running replica can take a write, even one that is cut off from the rest.",
      tone: "good",
      offer,
    }
  );
}

/** Returns the write that the last step lost, if it was made after the one that replaced it. */
function laterLoss({ steps }: GossipView): ReturnType<typeof stompedBy> {
  const last = steps.at(-1);
  const stomped = last && stompedBy(last);
  const writtenAt = ({ by, value }: Entry): number =>
    steps.findIndex(({ stateOf }) => stateOf(by).entries["x"]?.value === value);
  return stomped && writtenAt(stomped.lost) > writtenAt(stomped.winner) ? stomped : undefined;
}

function describeLaterLoss(view: GossipView): WinReport | undefined {
  const { lost, winner } = laterLoss(view) ?? {};
  if (!lost || !winner) return undefined;
  const reason =
    lost.count === winner.count
      ? `Both were version ${lost.count}, and the tie went to ${winner.by}.`
      : `It was version ${lost.count}, and ${quoted(winner)} was version ${winner.count}.`;
  return {
    title: `${quoted(lost)} came later, but lost`,
    text: `${lost.by} wrote ${quoted(lost)} after ${winner.by} wrote ${quoted(winner)}. ${reason}`,
    told: [
      { who: `${lost.by}'s client`, face: "long hair", text: `wrote ${quoted(lost)} last` },
      { who: "No replica", text: `has ${quoted(lost)} any more`, isWrong: true },
    ],
  };
}

const describeRelay = ({ steps }: GossipView): WinReport => ({
  title: "The tea arrives without Canada",
  text: `Canada wrote the tea, and is down. Seoul got it from ${steps.at(-1)?.envelope?.from}, which had a copy.`,
});

/** Returns the newest value, and the replicas with and without it, while no session is in progress. */
function spreadOf(view: GossipView) {
  const entryAt = (id: NodeId) => view.stateOf(id).entries["x"];
  const entries = view.nodes.flatMap((id) => entryAt(id) ?? []);
  if (entries.length === 0 || view.inFlight.length > 0) return undefined;
  const newest = entries.reduce((best, entry) => (isNewerEntry(entry, best, view) ? entry : best));
  const holders = view.nodes.filter((id) => entryAt(id)?.value === newest.value);
  return { newest, holders, others: view.nodes.filter((id) => !holders.includes(id)) };
}

const firstMoves: FirstMoves<AntiEntropyTypes> = [
  ({ played }) =>
    played.every(({ request }) => request?.type !== "write") && {
      title: "Three replicas, and nobody in charge",
      text: "Any replica takes a write at once, without asking the others. Two writes can therefore get the same version number. The higher “Tie-break” then wins, and the other write is “Stomped”, which means lost. One write is enough for now.",
      move: writeAt("Canada"),
    },
  (view) => {
    const spread = spreadOf(view);
    if (spread?.holders.length !== 1) return undefined;
    const [holder = ""] = spread.holders;
    const peer = spread.others.find((id) => view.connected(holder, id));
    return (
      peer !== undefined && {
        title: `Only ${holder} has ${quoted(spread.newest)}`,
        text: "Now and then, a replica calls another. The two compare version numbers, and both keep the newer value.",
        move: meet(holder, peer),
      }
    );
  },
  (view) => {
    const spread = spreadOf(view);
    const relay = spread?.holders.find((id) => id !== spread.newest.by);
    const last = spread?.others[0];
    return (
      relay !== undefined &&
      last !== undefined &&
      view.connected(relay, last) && {
        title: `Now ${relay} can pass it on`,
        text: `${last} is still behind, and it need not hear from the writer.`,
        move: meet(relay, last),
      }
    );
  },
  (view) => {
    const spread = spreadOf(view);
    return (
      spread?.others.length === 0 && {
        title: `All three have ${quoted(spread.newest)}, with no leader`,
        text: "A write spreads like a rumour, one pair at a time. How soon every replica has it depends on whom each one calls, and that is what the paper's bandits learn.",
      }
    );
  },
];

export const play: FreePlay<AntiEntropyTypes> = {
  from: "handed-on#0",
  values: ({ settings }) => ({ writes: 999, meetings: 9999, pause: settings.pause || 5000 }),
  settings: ["nodes", "topology", "own", "strategy"],
  losesMessages: true,
  isMinor: ({ message }) => ["Connect", "Connected", "Taken"].includes(message.type),
  label: (move) =>
    move.kind === "request" && move.request.type === "meet" ? `Call ${move.request.peer} from ${move.node}` : undefined,
  countdown: (timer, _, view) => (timer === "give up" && view.arriving.length === 0 ? "gives up" : undefined),
  firstMoves,
  challenges: {
    stomped: {
      title: "Make the later write lose",
      hint: "Write at Seoul, which wins every tie, and then at Canada. Now let one call the other.",
      from: "handed-on#pushed",
      settings: { pause: 0 },
      opening: [meet("Tokyo", "Seoul")],
      reached: (view) => laterLoss(view) !== undefined,
      won: describeLaterLoss,
      showMe: [writeAt("Seoul"), writeAt("Canada"), meet("Canada", "Seoul")],
    },
    relayed: {
      title: "Get the tea to Seoul while Canada is down",
      hint: "Crash Canada, and let Tokyo call Seoul. A session covers only the keys that the caller has.",
      settings: { pause: 0 },
      opening: [writeAt("Canada"), meet("Canada", "Tokyo")],
      reached: ({ played }) =>
        played.some(
          ({ down, before, states, envelope }) =>
            down.includes("Canada") &&
            envelope?.from !== "Canada" &&
            before["Seoul"]?.entries["x"]?.value !== "Canada 1" &&
            states["Seoul"]?.entries["x"]?.value === "Canada 1",
        ),
      won: describeRelay,
      showMe: [{ kind: "crash", node: "Canada" }, meet("Tokyo", "Seoul")],
    },
  },
};
