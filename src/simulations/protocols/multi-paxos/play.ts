// The parliament's free play: a sentence for any state, and the challenges. The cases are tried in order of importance.
import {
  type FirstMoves,
  formatCount,
  type FreePlay,
  joinList,
  majority,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { majoritiesIn } from "./picture";
import { latinise } from "./settings";
import {
  currentLaw,
  decreeText,
  isSameDecree,
  lawName,
  lawOf,
  missedLaw,
  type Parliament,
  type Request,
} from "./state";

type ParliamentView = PlayView<Parliament>;
type Case = Outlook<Request> | undefined;

const hasMajority = (id: NodeId, view: ParliamentView): boolean =>
  reachableFrom(view, id, view.nodes).length >= majority(view.nodes);

/** Returns the running priests that believe that they preside, highest ballot first. */
const presidentsIn = (view: ParliamentView): readonly NodeId[] =>
  runningNodes(view)
    .filter(([, { reign }]) => reign?.answered === null)
    .toSorted(([, a], [, b]) => (b.reign?.ballot ?? 0) - (a.reign?.ballot ?? 0))
    .map(([id]) => id);

const addAt = (node: NodeId, { stateOf }: ParliamentView): Move<Request> =>
  requestMove(node, { type: "pass", law: `${node}${stateOf(node).asked + 1}` });

function reading({ recent: [move], operations }: ParliamentView): Case {
  const read = operations.at(-1);
  if (move?.request?.type !== "read" || read?.returned === undefined) return undefined;
  const law = lawOf(read);
  const item = law === undefined ? "nothing" : lawName(law);
  const headline = `The read at ${move.node} returns ${item}`;
  if (move.sent.length > 0)
    return { headline: `${headline}.`, detail: "It went through the log, like a write.", tone: "good" };
  const missed = missedLaw(read, operations);
  return missed
    ? {
        headline: `${headline}, which is stale.`,
        detail: `Another server's list already ended with ${lawName(missed)}.`,
        tone: "bad",
      }
    : { headline: `${headline}.`, detail: "The server answered from its own log, without asking anyone." };
}

function vacancy(view: ParliamentView): Outlook<Request> {
  const { nodes } = view;
  const viable = nodes.filter((id) => hasMajority(id, view));
  const [stranded] = presidentsIn(view);
  const [node] = viable;
  if (node === undefined)
    return {
      headline: "Without a majority, nothing new can be added.",
      detail: `Paxos needs ${majority(nodes)} of the ${nodes.length} servers in contact.`,
      tone: "warning",
      offer: repairOf(view),
    };
  const candidates = viable.filter((id) => view.stateOf(id).reign?.answered);
  if (candidates.length > 0)
    return {
      headline: `${joinList(candidates)} ${candidates.length > 1 ? "are" : "is"} standing for election.`,
      detail: "The replies also report the votes on any unfinished entries.",
    };
  return {
    headline:
      stranded === undefined
        ? "No running server is the leader."
        : `${stranded} still thinks it leads, but has lost its majority.`,
    detail: "Nothing new can be added until a majority backs a leader.",
    tone: "warning",
    offer: requestMove(node, { type: "preside" }),
  };
}

function inOffice(id: NodeId, view: ParliamentView): Outlook<Request> {
  const { reign, ledger, done } = view.stateOf(id);
  const [poll] = reign?.polls ?? [];
  if (reign && poll)
    return {
      headline:
        poll.number <= reign.from
          ? `${id} must first finish entry ${poll.number}, left open by an earlier ballot.`
          : `${id} is collecting votes on entry ${poll.number}.`,
      detail: `It proposes “${decreeText(poll.decree)}”, and has counted ${formatCount(poll.voters.length, "vote")} of the ${majority(view.nodes)} that it needs.`,
    };
  const old = presidentsIn(view).find((other) => other !== id);
  const offer = addAt(id, view);
  if (old !== undefined)
    return {
      headline: `${id} has taken over, but ${old} still thinks it leads.`,
      detail: `Most servers have promised ${id}'s higher ballot, and will refuse anything new from ${old}.`,
      tone: "warning",
      offer: repairOf(view) ?? offer,
    };
  const isOnItsWay = (to: NodeId): boolean =>
    view.connected(id, to) && view.inFlight.some((envelope) => envelope.to === to);
  const behind = view.nodes.filter(
    (other) => view.stateOf(other).ledger.passed.length < ledger.passed.length && !isOnItsWay(other),
  );
  const law = currentLaw(done);
  const before = view.recent[0]?.stateOf(id).reign;
  return {
    headline: `${id} ${before?.answered === null ? "leads" : "has been elected"}, and its list ${law === null ? "is empty" : `ends with ${lawName(law)}`}.`,
    detail:
      behind.length > 0
        ? `${joinList(behind)} ${behind.length > 1 ? "are" : "is"} behind, but a majority is enough.`
        : "While it keeps its majority, each entry takes one round trip.",
    tone: "good",
    offer: repairOf(view) ? offer : { kind: "isolate", node: id },
  };
}

/** Says whether the priests that lack a president or the outcome of a decree could get one from a majority. */
function findWait(view: ParliamentView): Partial<Outlook<Request>> | undefined {
  const all = Object.values(view.states);
  if (all.every(({ ledger }) => ledger.lastTried === 0)) return undefined;
  const executed = Math.max(...all.map(({ done }) => done.length));
  const isVacant = presidentsIn(view).length === 0;
  const waiters = runningNodes(view).filter(
    ([, { ledger, done }]) => isVacant || ledger.votes.length > 0 || done.length < executed,
  );
  if (!isVacant && waiters.length === 0) return undefined;
  if (!waiters.some(([id]) => hasMajority(id, view))) return { isUnfinished: true, section: "§2.4" };
  const isAutomatic = view.settings.takeover && view.settings.detection;
  return {
    isUnfinished: true,
    section: "§3.1",
    ...(!isAutomatic && { settings: { takeover: true, detection: true } }),
  };
}

export function situation(view: ParliamentView): Outlook<Request> {
  const { nodes, stateOf } = view;
  const backers = (id: NodeId) =>
    reachableFrom(view, id, nodes).filter((other) => stateOf(other).ledger.nextBal <= (stateOf(id).reign?.ballot ?? 0));
  const president = presidentsIn(view).find((id) => backers(id).length >= majority(nodes));
  const outlook = reading(view) ?? (president === undefined ? vacancy(view) : inOffice(president, view));
  return {
    ...outlook,
    ...findWait(view),
    headline: latinise(outlook.headline),
    detail: latinise(outlook.detail ?? ""),
  };
}

/** Returns whether one server has recorded an item, and another something else under the same number. */
function hasLostItem({ states }: ParliamentView): boolean {
  const passed = Object.values(states).flatMap(({ ledger }) => ledger.passed);
  return passed.some(
    ({ number, decree }) =>
      decree.set !== null && passed.some((other) => other.number === number && !isSameDecree(other.decree, decree)),
  );
}

const addItem = (view: ParliamentView): Move<Request> => addAt(presidentsIn(view)[0] ?? "A", view);

/** Returns the messages of a type that will arrive unless the user steps in. */
const arriving = (view: ParliamentView, type: Parliament["message"]["type"]) =>
  view.arriving.filter(({ message }) => message.type === type);

/** Returns an item that one leader got agreed, although another server had been asked to add it. */
const inheritedPassage = ({ played }: ParliamentView) =>
  majoritiesIn({ steps: played }).passages.find(({ decree, president }) => decree.set?.startsWith(president) === false);

function describeInheritance(view: ParliamentView): WinReport | undefined {
  const passage = inheritedPassage(view);
  if (!passage) return undefined;
  const { president, number, decree, voters } = passage;
  return {
    title: `${president} finishes entry ${number}`,
    text: `Another server had proposed “${decreeText(decree)}” as entry ${number}. ${president} learnt of it in its election, and ${joinList(voters)} voted for it.`,
  };
}

function describeTwoLeaders(view: ParliamentView): WinReport {
  const [latest = "", old = ""] = presidentsIn(view);
  const ballotOf = (id: NodeId): number | undefined => view.stateOf(id).reign?.ballot;
  return {
    title: `${old} still thinks it leads`,
    text: `${latest} has been elected with ballot ${ballotOf(latest)}, while ${old} still leads with ballot ${ballotOf(old)}.`,
    on: [old],
  };
}

/** Returns whether a leader is collecting votes on a new entry, as opposed to one that it has inherited. */
const isPolling = (view: ParliamentView): boolean =>
  runningNodes(view).some(([, { reign }]) => reign?.polls.some(({ number }) => number > reign.from));

/** Returns whether only one server knows of the latest agreed entry, and its announcement can still arrive. */
function isAboutToAnnounce(view: ParliamentView): boolean {
  const lengths = view.nodes.map((id) => view.stateOf(id).ledger.passed.length);
  const informed = lengths.filter((length) => length === Math.max(...lengths));
  return informed.length === 1 && arriving(view, "Success").length > 0;
}

/** Returns the only leader while it is idle, whether it was elected in this turn, and whether it has added an item. */
function idleLeader(view: ParliamentView) {
  const [id, rival] = presidentsIn(view);
  const reign = id === undefined ? undefined : view.stateOf(id).reign;
  if (id === undefined || rival !== undefined || !reign || !hasMajority(id, view)) return undefined;
  if (reign.polls.length > 0 || arriving(view, "Success").length > 0) return undefined;
  const own = view.played.filter(({ node }) => node === id);
  return {
    id,
    isNew: own.some(({ previous }) => previous.stateOf(id).reign?.ballot !== reign.ballot),
    hasAdded: own.some(
      ({ request, previous }) => request?.type === "pass" && previous.stateOf(id).reign?.ballot === reign.ballot,
    ),
  };
}

const firstMoves: FirstMoves<Parliament> = [
  (view) => {
    const leader = idleLeader(view);
    return (
      leader &&
      !leader.hasAdded && {
        title: "One list, agreed entry by entry",
        text: "Each entry is a separate run of Paxos. But the leader already has its promises, so watch how few messages the next one takes.",
        move: addAt(leader.id, view),
      }
    );
  },
  (view) => {
    const leader = idleLeader(view);
    return (
      leader?.hasAdded &&
      !repairOf(view) && {
        title: "One round trip. What if the leader dies?",
        text: "The leader went straight to the vote. A successor will need promises of its own.",
        move: { kind: "crash", node: leader.id },
      }
    );
  },
  (view) => {
    const leader = idleLeader(view);
    return (
      leader?.isNew && {
        title: latinise(`${leader.id} has been elected`),
        text: "It asked a majority for promises, and for their votes on any open entries. Must it ask again for the next item?",
        move: addAt(leader.id, view),
      }
    );
  },
  (view) => {
    const leader = idleLeader(view);
    return (
      leader?.isNew &&
      leader.hasAdded && {
        title: "Ask for promises once, then just vote",
        text: "One round of promises covers every later entry. For as long as a leader keeps its majority, each entry takes a single round trip.",
      }
    );
  },
];

export const play: FreePlay<Parliament> = {
  values: ({ nodes }) => ({ ballotMax: 9999, writes: 999, reads: 999, presidents: nodes.length }),
  settings: ["priests", "reading", "site", "detection"],
  losesMessages: true,
  suspectsAfter: 100,
  firstMoves,
  challenges: {
    twoLeaders: {
      title: "Get two leaders at once",
      hint: "Cut both of the leader's lines, and wait for the others to hold an election.",
      reached: (view) => presidentsIn(view).length > 1,
      won: describeTwoLeaders,
      showMe: [{ kind: "isolate", node: "A" }],
    },
    lost: {
      title: "Make the list lose an agreed item",
      hint: "Add an item. When the clock stops, cut both of the leader's lines, so that the others elect a new one.",
      guards: ["latestVote"],
      pausesAt: isAboutToAnnounce,
      reached: hasLostItem,
      showMe: [addItem, (view) => (arriving(view, "Success").length > 0 ? { kind: "isolate", node: "A" } : undefined)],
    },
    inherited: {
      title: "Make one leader finish another's work",
      hint: "Add an item, and crash the leader before the votes come back.",
      pausesAt: isPolling,
      reached: (view) => inheritedPassage(view) !== undefined,
      won: describeInheritance,
      showMe: [addItem, () => ({ kind: "crash", node: "A" })],
    },
    staleRead: {
      title: "Read an out-of-date list",
      hint: "Cut both of C's lines and add an item. Then read at C.",
      settings: { reading: "any" },
      reached: ({ violated }) => violated.includes("linearizable"),
      showMe: [
        { kind: "isolate", node: "C" },
        addItem,
        ({ operations }) =>
          operations.at(-1)?.returned === undefined ? undefined : requestMove("C", { type: "read" }),
      ],
    },
  },
};
