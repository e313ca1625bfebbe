// Free play on the ring: what the latest lookup found, and which pointers are wrong.
import {
  type FirstMoves,
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  requestMove,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { firstLiveSuccessor, strandedNodes, successorCycles } from "./properties";
import { type ChordNode, type ChordTypes, latestLookup, type Request, ringIdOf, successorOf, timers } from "./state";
import { describeMissingSuccessor } from "./violations";

type ChordView = PlayView<ChordTypes>;
type Case = Outlook<Request> | undefined;

const lookUp = (node: NodeId, key = 54): Move<Request> => requestMove(node, { type: "lookup", key });
const hasLeft = ({ started, joined, joining }: ChordNode): boolean => started && !joined && !joining;
const membersOf = ({ nodes, stateOf }: ChordView): readonly NodeId[] => nodes.filter((id) => stateOf(id).joined);

/** Returns the owner that a lookup of the user's has just named, if it is the right one. */
function ownerFound(view: ChordView): NodeId | undefined {
  const lookup = view.played.some(({ request }) => request?.type === "lookup") ? latestLookup(view) : undefined;
  return lookup && !lookup.isJoin && lookup.found === successorOf(lookup.key, membersOf(view))
    ? lookup.found
    : undefined;
}

function lookupResult(view: ChordView): Case {
  const steps = view.recent.filter(
    ({ node, before, states }) => before[node ?? ""]?.lookup !== states[node ?? ""]?.lookup,
  );
  const asker = steps.at(-1)?.node;
  const lookup = asker === undefined ? null : view.stateOf(asker).lookup;
  if (!lookup) return undefined;
  const { key, found } = lookup;
  const owner = successorOf(lookup.key, membersOf(view));
  if (found === null) {
    if (strandedNodes(view.states).length > 0) return undefined;
    if (view.inFlight.length + view.timers.length === 0)
      return { headline: `${asker} has had no answer about key ${key}.`, tone: "warning" };
    const hasTimedOut = view.recent.some(({ timer }) => timer === timers.hop);
    return {
      headline: hasTimedOut
        ? "A node did not answer, so the lookup needs another route."
        : `${asker} is looking for key ${key}.`,
    };
  }
  if (found !== owner)
    return {
      headline: `${asker} was told that ${found} has key ${key}, but it belongs to ${owner}.`,
      detail: view.stateOf(found).joined ? "A successor pointer was wrong." : `${found} is not on the ring.`,
      tone: "bad",
      offer: wrongPointer(view)?.offer,
    };
  const route = latestLookup(view);
  const detour = view.recent.some(({ timer }) => timer === timers.hop)
    ? "A node did not answer, so the lookup went round it, and"
    : "The lookup";
  return {
    headline: `${asker} has found key ${key} at ${found}.`,
    ...(route && route.asker === asker && { detail: `${detour} visited ${formatCount(route.path.length, "node")}.` }),
    tone: "good",
    offer: { kind: "crash", node: found },
  };
}

function brokenRing(view: ChordView): Case {
  if (membersOf(view).length === 0) return { headline: "No node is left on the ring.", tone: "bad", isOver: true };
  if (successorCycles(view.states).length > 1)
    return {
      headline: "The ring has split.",
      detail: "Stabilisation only asks a node's own successor.",
      tone: "bad",
      isOver: true,
    };
  const [stranded] = strandedNodes(view.states);
  if (stranded === undefined) return undefined;
  return {
    headline: describeMissingSuccessor(view.states),
    tone: "bad",
    offer: requestMove(stranded, { type: "stabilize" }),
    isOver: view.stateOf(stranded).successors.length === 0,
  };
}

function wrongPointer(view: ChordView): Case {
  const members = membersOf(view);
  for (const id of members) {
    const [actual] = view.stateOf(id).successors;
    const proper = successorOf(ringIdOf(id) + 1, members) ?? id;
    if (actual === undefined || actual === proper) continue;
    // A newcomer has to notify its successor before its predecessor can hear of it.
    const isUnannounced = view.stateOf(actual).joined && [id, null].includes(view.stateOf(actual).predecessor);
    // Until check_predecessor clears a failed predecessor, stabilisation adopts it again and again.
    const misled = [proper, firstLiveSuccessor(view.states, id) ?? proper].find((successor) => {
      const { predecessor } = view.stateOf(successor);
      return predecessor !== null && !view.stateOf(predecessor).joined;
    });
    return {
      headline: `${id} still points to ${actual === id ? "itself" : actual} instead of ${proper}.`,
      detail: "Stabilisation is what corrects a successor pointer.",
      tone: "warning",
      offer: misled
        ? requestMove(misled, { type: "check" })
        : requestMove(isUnannounced ? proper : id, { type: "stabilize" }),
    };
  }
  return undefined;
}

function wholeRing(view: ChordView): Outlook<Request> {
  const { nodes, stateOf, settings } = view;
  const members = membersOf(view);
  const newcomer = nodes.find((id) => !stateOf(id).started && view.connected(id, id));
  const [stale] = members.flatMap((id) =>
    stateOf(id)
      .fingers.filter((to) => !members.includes(to))
      .map((to) => ({ id, to })),
  );
  const detail = stale && `${stale.id}'s finger to ${stale.to} is dead.`;
  return {
    headline: `Every node knows its successor, and key ${settings.key} belongs to ${successorOf(Number(settings.key), members)}.`,
    ...(detail && { detail }),
    tone: "good",
    offer:
      newcomer === undefined
        ? lookUp(stale?.id ?? members[0] ?? "", Number(settings.key))
        : requestMove(newcomer, { type: "join" }),
  };
}

/** The ring survives only while every successor list has a live entry. Anything else is a matter of retrying. */
function lookupWait(view: ChordView): Partial<Outlook<Request>> {
  const live = runningNodes(view).map(([, state]) => state);
  const isAsking = live.some(({ joining, lookup }) => joining || lookup?.found === null);
  const lacksSuccessor = live.some(({ joined, successors: [next] }) =>
    next === undefined ? joined : !view.stateOf(next).joined,
  );
  const settings = isAsking && !view.settings.retries ? { retries: true } : undefined;
  return { isUnfinished: isAsking || lacksSuccessor, section: "§IV.E.3", settings };
}

export function situation(view: ChordView): Outlook<Request> {
  const found = lookupResult(view) ?? brokenRing(view) ?? wrongPointer(view) ?? wholeRing(view);
  const outlook = { ...found, ...lookupWait(view) };
  const restarted = view.nodes.filter((id) => hasLeft(view.stateOf(id)) && view.connected(id, id));
  if (restarted.length === 0) return outlook;
  const [first = ""] = restarted;
  const note = `${joinList(restarted)} ${restarted.length > 1 ? "have" : "has"} restarted with no pointers, and can join like a new node.`;
  const offer = outlook.tone === "good" ? requestMove(first, { type: "join" }) : outlook.offer;
  return { ...outlook, detail: `${outlook.detail ?? ""} ${note}`.trim(), offer };
}

function describeDetour(view: ChordView): WinReport | undefined {
  const lookup = latestLookup(view);
  if (!lookup) return undefined;
  const silent = [...new Set(lookup.hops.filter(({ hasArrived }) => !hasArrived).map(({ to }) => to))];
  return {
    title: "The lookup takes a detour",
    text: `${joinList(silent) || "A node"} did not answer in time. The lookup went ${lookup.path.join(" → ")}, and still found key ${lookup.key} at ${lookup.found}.`,
    on: silent,
  };
}

function describeHeir(view: ChordView): WinReport {
  const heir = ownerFound(view) ?? "";
  const key = latestLookup(view)?.key;
  return {
    title: `${heir} owns key ${key}`,
    text: `${heir} is now the first node on the ring at or after ${key}, and ${latestLookup(view)?.asker}'s lookup has found it.`,
    on: [heir],
  };
}

/** Returns whether a node still points to a successor that has crashed. */
const hasGap = (view: ChordView): boolean =>
  membersOf(view).some((id) => view.down.includes(view.stateOf(id).successors[0] ?? id));

const isSettled = (view: ChordView): boolean => view.isAtRest && !brokenRing(view) && !wrongPointer(view);

/** Returns the latest lookup, if it has found the current owner of key 54. */
function successfulLookup(view: ChordView) {
  const lookup = latestLookup(view);
  return lookup?.key === 54 && ownerFound(view) !== undefined ? lookup : undefined;
}

const firstMoves: FirstMoves<ChordTypes> = [
  (view) =>
    isSettled(view) && {
      title: "Who has key 54?",
      text: "A key belongs to the first node at or after it on the ring. There is no directory: N8 knows only its neighbours and a few shortcuts, called fingers.",
      move: lookUp("N8"),
    },
  (view) => {
    const lookup = successfulLookup(view);
    return (
      isSettled(view) &&
      lookup?.found === "N56" && {
        title: "Key 54 is at N56",
        text: `The lookup went ${lookup.path.join(" → ")}. The last of these named its successor. Fingers double in reach, so it takes only about log N hops. What if the owner dies?`,
        move: { kind: "crash", node: "N56" },
      }
    );
  },
  (view) =>
    isSettled(view) &&
    view.down.includes("N56") && {
      title: "The ring has closed the gap",
      text: "Each node keeps a list of successors, so it can skip a dead one. Nobody has announced a new owner for key 54.",
      move: lookUp("N8"),
    },
  (view) => {
    const lookup = successfulLookup(view);
    return (
      view.down.includes("N56") &&
      lookup && {
        title: `Key 54 now belongs to ${lookup.found}`,
        text: "A dead node's keys fall to its successor, and no other key changes owner. Successor pointers make a lookup correct, and fingers make it fast.",
      }
    );
  },
];

export const play: FreePlay<ChordTypes> = {
  from: "lookup#0",
  requests: (node, { stateOf }) => (hasLeft(stateOf(node)) ? [{ type: "join" }] : undefined),
  values: { lookups: 99, rounds: 99, timeouts: 99 },
  // Nodes stabilise only when a neighbour crashes, so a partition or a pause would go unnoticed.
  faults: ["crash", "drop", "delay"],
  losesMessages: true,
  settings: ["nodes", "fingers", "key", "joins"],
  countdown: (timer, node, view) =>
    timer === timers.hop && view.arriving.every(({ from, to }) => from !== node && to !== node) ? "timeout" : undefined,
  firstMoves,
  challenges: {
    detour: {
      title: "Force a lookup to take a detour",
      hint: "N8's lookup went through N42. Crash N42, and look up the key from N8 again.",
      opening: [lookUp("N8")],
      reached: (view) => view.recent.some(({ timer }) => timer === timers.hop) && ownerFound(view) !== undefined,
      won: describeDetour,
      showMe: [{ kind: "crash", node: "N42" }, lookUp("N8")],
    },
    broken: {
      title: "Break the ring",
      hint: "Crash two neighbours, such as N32 and N38, before the ring can close the first gap.",
      settings: { nodes: 6, lookups: 0, rounds: 0 },
      opening: [{ kind: "crash", node: "N21" }],
      pausesAt: (view) => view.down.length > 1 && hasGap(view),
      reached: ({ states }) => strandedNodes(states).length > 0,
      showMe: [{ kind: "crash", node: "N32" }, () => ({ kind: "crash", node: "N38" })],
    },
    heir: {
      title: "Find key 54 at a new owner",
      hint: "Crash N56, let the ring settle, and look up the key from any node.",
      opening: [lookUp("N8")],
      settings: { key: "54", nodes: 10 },
      reached: (view) => latestLookup(view)?.key === 54 && (ownerFound(view) ?? "N56") !== "N56",
      won: describeHeir,
      showMe: [{ kind: "crash", node: "N56" }, lookUp("N8")],
    },
  },
};
