// The end of a server's row, which shows whatever its next decision rests on: the votes that it has collected or cast,
// the confirmations of a read, or its state machine.
import { draw, type Mark, type NodeId, type View } from "../lab-kit";
import { choicesOf, contestIn, settledTerm, votersOf } from "./elections";
import { tintOf, type Span } from "./marks";
import {
  commandName,
  configurationOf,
  isQuorum,
  isSameEntry,
  leadersIn,
  type NamedServer,
  type RaftTypes,
  replicatedValue,
  serverAt,
  serversIn,
  wasExecuted,
} from "./state";

type RaftView = View<RaftTypes>;

/** Gives each member a place of its own, so that two majorities visibly share a server, or share none. */
function count(id: string, ids: readonly NodeId[], noun: string, server: NamedServer, view: RaftView): Mark {
  const sets = configurationOf(server, view);
  const members = view.nodes.filter((node) => sets.some((set) => set.includes(node)));
  const [all, next] = sets.map((set) => [set.filter((node) => ids.includes(node)).length, set.length] as const);
  const isTwice = (node: NodeId): boolean => noun === "votes" && choicesOf(node, server.currentTerm, view).length > 1;
  const votes = members.map((node) =>
    ids.includes(node)
      ? { text: node, ...(isTwice(node) && { state: "wrong" as const }) }
      : { state: "empty" as const },
  );
  const counted = votes.filter((vote) => !("state" in vote)).length;
  return draw.quorum(id, {
    votes,
    needs: Math.min(isQuorum(ids, server, view) ? counted : counted + 1, members.length),
    tint: tintOf(server.currentTerm),
    text: next ? `${all?.join("/")} old, ${next.join("/")} new` : `${all?.join(" of ")} ${noun}`,
  });
}

/** Counts a server's votes in words, because five servers' dots have no room for names or a caption. */
function majorities(id: string, voters: readonly NodeId[], server: NamedServer, view: RaftView): Mark {
  const [first = "", second] = configurationOf(server, view).map((set) => {
    const age = set.length === view.settings.members ? "old" : "new";
    return `${set.filter((node) => voters.includes(node)).length} of ${age} ${set.length}`;
  });
  return draw.label(id, first, { detail: second ?? voters.toSorted().join(", "), tint: tintOf(server.currentTerm) });
}

function ballot(server: NamedServer, view: RaftView): Mark | undefined {
  const { id, role, currentTerm: term, votedFor } = server;
  const isOpen = term > settledTerm(view) || (view.resting !== undefined && contestIn(view)?.term === term);
  const hasRival = leadersIn(view).some((one) => one.id !== id && one.currentTerm === term);
  if (view.resting && view.switched === "joint" && role !== "follower")
    return majorities(`${id} votes`, votersOf(id, term, view), server, view);
  if (role === "candidate") return count(`${id} votes`, server.votes, "votes", server, view);
  if (role === "leader")
    return isOpen || hasRival ? count(`${id} votes`, votersOf(id, term, view), "votes", server, view) : undefined;
  const [first, second] = choicesOf(id, term, view);
  if (second !== undefined)
    return draw.label(`${id} vote`, "two votes", {
      short: "twice",
      detail: `for ${first}, then ${second}`,
      tone: "bad",
    });
  const crash = view.steps.findLast(({ kind, node }) => kind === "crash" && node === id);
  const disk = { shape: "cylinder", detail: "on disk" } as const;
  if (votedFor === null) {
    const hasForgotten = !view.rules.disk && term === 0 && (serverAt(crash?.previous, id)?.votedFor ?? null) !== null;
    return hasForgotten ? draw.cell(`${id} vote`, { ...disk, text: "nothing", short: "–", state: "empty" }) : undefined;
  }
  if (!isOpen) return undefined;
  const words = { text: `voted for ${votedFor}`, short: `for ${votedFor}` };
  // The disk is drawn only for a server whose memory is put to the test.
  const isTested = view.rules.disk && serverAt(crash?.previous, id)?.currentTerm === term;
  return isTested
    ? draw.cell(`${id} vote`, { ...disk, ...words, state: "context", tint: tintOf(term) })
    : draw.label(`${id} vote`, words.text, { short: words.short, detail: `in term ${term}` });
}

function stateMachine(server: NamedServer, view: RaftView): Mark | undefined {
  const id = `${server.id} state`;
  const serials = server.executed.filter(wasExecuted).flatMap(({ serial }) => serial ?? []);
  const serial = serials.at(-1);
  if (serial !== undefined) {
    const { length } = serials.filter((one) => one === serial);
    const times = ["once", "twice"][length - 1] ?? `${length} times`;
    return draw.label(id, `ran #${serial} ${times}`, {
      short: times,
      detail: "",
      tone: length > 1 ? "bad" : undefined,
    });
  }
  const names = server.executed.filter(wasExecuted).map(({ command }) => commandName(command));
  // Servers that have applied different commands may still end with the same value.
  if (view.switched === "match" && names.length > 1) return draw.label(id, names.join(", "), { detail: "applied" });
  const value = replicatedValue(server);
  if (value === null) return undefined;
  return draw.label(id, commandName(value).replace("=", " is "), { short: commandName(value), detail: "applied" });
}

/** Whether the latest step made the last of Figure 7's logs equal to the others. */
export function isFigureRepaired(view: RaftView): boolean {
  const areEqual = (states: RaftView["states"]): boolean =>
    serversIn({ states }).every(
      ({ log }, _, [first]) => log.length === first?.log.length && isSameEntry(log.at(-1), first.log.at(-1)),
    );
  return (
    !view.live &&
    view.settings.logs === "figure 7" &&
    areEqual(view.states) &&
    !areEqual(view.step?.before ?? view.states)
  );
}

/** Returns the latest leader's nextIndex and matchIndex for a follower (Figure 2), or where its repair began. */
function progress({ id, log }: NamedServer, view: RaftView): Mark | undefined {
  const [leader] = leadersIn(view).toSorted((a, b) => b.currentTerm - a.currentTerm);
  const known = leader?.followers.find((follower) => follower.id === id);
  if (!leader || !known) return undefined;
  const first = serverAt(view.steps[0]?.previous, id)?.log ?? log;
  const kept = first.filter((entry, at) => isSameEntry(entry, log[at])).length;
  return isFigureRepaired(view)
    ? draw.label(`${id} next`, "mended", { short: "fixed", detail: `from ${kept + 1}` })
    : draw.label(`${id} next`, `next ${known.nextIndex}`, { detail: `match ${known.matchIndex}` });
}

/** Points out that a follower which has just refused a candidate for its log has not reset its election timer. */
function runningTimer({ id, role, votedFor, currentTerm }: NamedServer, view: RaftView): Mark | undefined {
  const { node, message } = view.step ?? {};
  const hasRefused =
    node === id && message?.type === "RequestVote" && message.term === currentTerm && votedFor === null;
  return hasRefused && role === "follower" && !view.live && !view.resting && view.nodes.length <= 3
    ? draw.label(`${id} still waiting`, "timer", { detail: "runs on" })
    : undefined;
}

export function statusOf(server: NamedServer, { size }: Span, view: RaftView): Mark | undefined {
  const { id, reads, preVotes, active } = server;
  if (reads[0]) return count(`${id} confirmations`, reads[0].confirmed, "confirm", server, view);
  if (preVotes) return count(`${id} votes`, preVotes, "pre-votes", server, view);
  const vote = ballot(server, view) ?? runningTimer(server, view);
  if (vote) return vote;
  if (active) return count(`${id} confirmations`, active, "heard", server, view);
  return size === "tiny" ? progress(server, view) : stateMachine(server, view);
}
