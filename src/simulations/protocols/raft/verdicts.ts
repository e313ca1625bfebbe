// Why a server did what it did with a message, in a few words, and which two values it compared.
import type { BoardComparison, NodeId, Step, View } from "../lab-kit";
import { choicesOf } from "./elections";
import { entryId, namedColumnsMax } from "./marks";
import {
  commitIndex,
  configurationOf,
  isQuorum,
  isQuorumOf,
  isSameEntry,
  isUpToDate,
  lastPosition,
  type MessageOf,
  type RaftTypes,
  type Server,
  serverAt,
} from "./state";

type RaftStep = Step<RaftTypes>;

export interface Verdict {
  readonly text: string;
  readonly short: string;
  /** A refusal is the protocol at work, so only a decision that leads to harm is "bad". */
  readonly tone: "good" | "bad" | "strong" | "refusal";
  /** The receiver's mark that the message was compared with, and the outcome. */
  readonly against?: { readonly mark: string; readonly sign: BoardComparison["sign"] } | undefined;
  /** Whether it explains the state for longer than its own step. */
  readonly lasts?: boolean;
}

/** The receiver of a message, before and after it. */
interface Delivery {
  readonly step: RaftStep;
  readonly id: NodeId;
  readonly from: NodeId;
  readonly before: Server;
  readonly after: Server;
  readonly view: View<RaftTypes>;
}

export function isRefusal({ message, sent }: RaftStep): boolean {
  const isGranted = sent.some((one) => "granted" in one.message && one.message.granted);
  if (message?.type === "RequestVote" || message?.type === "PreVote") return !isGranted;
  return sent.some((one) => one.message.type === "Appended" && !one.message.success);
}

const refused = (reason: string, mark?: string): Verdict => ({
  text: `refused: ${reason}`,
  short: "refused",
  tone: "refusal",
  against: mark === undefined ? undefined : { mark, sign: "outranked" },
  lasts: true,
});

/** Points at one of the receiver's entries, unless that has been overwritten since. */
function entryAt(index: number, sign: BoardComparison["sign"], { id, before, view }: Delivery): Verdict["against"] {
  const isSame = isSameEntry(before.log[index - 1], serverAt(view, id)?.log[index - 1]);
  return index > 0 && isSame ? { mark: entryId(id, index), sign } : undefined;
}

function onVoteRequest({ type, term, last }: MessageOf<"RequestVote" | "PreVote">, delivery: Delivery): Verdict {
  const { step, id, from, before, after, view } = delivery;
  const own = lastPosition(before.log);
  const isBehind = !isUpToDate(last, own);
  if (isRefusal(step)) {
    if (type === "RequestVote" && after.currentTerm === term && after.votedFor !== null)
      return refused(`${id} has voted already`, after.role === "follower" ? `${id} vote` : undefined);
    if (!isBehind || (type === "RequestVote" && after.currentTerm < term))
      return refused(term > before.currentTerm ? `${id} still has a leader` : `term ${term} has begun`);
    const reason = last.index > 0 && last.term < own.term ? `term ${own.term} beats term ${last.term}` : undefined;
    return refused(reason ?? `${from}'s log is behind`, entryAt(own.index, "outranked", delivery)?.mark);
  }
  const granted = { short: "granted", tone: "good" } as const;
  const choices = choicesOf(id, term, view);
  if (type === "RequestVote" && choices.indexOf(from) > 0) {
    const cause = before.votedFor === null ? `it forgot its vote for ${choices[0]}` : `a second vote in term ${term}`;
    return { ...granted, text: `granted: ${cause}`, tone: "bad", lasts: true };
  }
  if (isBehind) {
    const against = entryAt(own.index, "failure", delivery);
    return { ...granted, text: "granted to a log that is behind", tone: "bad", against, lasts: true };
  }
  if (own.index === 0 || last.term === own.term) return { ...granted, text: "granted" };
  const against = entryAt(own.index, "success", delivery);
  return { ...granted, text: `granted: term ${last.term} beats term ${own.term}`, against, lasts: true };
}

function onVote({ before, after, id, view }: Delivery): Verdict | undefined {
  if (before.role !== "candidate") return undefined;
  if (after.role === "leader") return { text: `a majority, so ${id} leads`, short: "elected", tone: "good" };
  const [old, next] = configurationOf(after, view);
  if (!old || !next || !isQuorumOf(after.votes, [next])) return undefined;
  return { text: "no majority of the old members", short: "too few", tone: "refusal", lasts: true };
}

function onAppendEntries({ previous, entries }: MessageOf<"AppendEntries">, delivery: Delivery): Verdict | undefined {
  const { step, id, before, after } = delivery;
  const own = before.log[previous.index - 1]?.term;
  const differs = entryAt(previous.index, "disagrees", delivery);
  if (isRefusal(step))
    return refused(
      own === undefined ? `no entry ${previous.index}` : `term ${own} is not term ${previous.term}`,
      differs?.mark,
    );
  if (own !== undefined && own !== previous.term)
    return { text: "accepted unchecked", short: "taken", tone: "bad", against: differs, lasts: true };
  const overwrites = before.log.some((entry, at) => !isSameEntry(entry, after.log[at]));
  // Only a follower that truncates without a conflict loses entries to a heartbeat.
  if (overwrites && entries.length === 0)
    return { text: `so ${id} cuts off its log`, short: "cuts", tone: "bad", lasts: true };
  if (entries.length > 0) {
    // Between many logs, the card and its comparison would crowd the entry that has been struck out.
    const isCrowded = overwrites && delivery.view.nodes.length > 3 && before.log.length <= namedColumnsMax;
    const against = isCrowded ? undefined : entryAt(previous.index, "agrees", delivery);
    return { text: "accepted", short: "stored", tone: "good", against, lasts: overwrites && !isCrowded };
  }
  if (commitIndex(after) > commitIndex(before))
    return { text: `so ${id} applies entry ${commitIndex(after)}`, short: "applied", tone: "good" };
  return before.role === "follower"
    ? undefined
    : { text: `so ${id} becomes a follower`, short: "follows", tone: "strong" };
}

function onAppended(
  { index, success }: MessageOf<"Appended">,
  { id, before, after, view }: Delivery,
): Verdict | undefined {
  if (before.role === "leader" && after.role !== "leader")
    return after.currentTerm > before.currentTerm
      ? { text: `a later term, so ${id} steps down`, short: "deposed", tone: "strong" }
      : { text: `committed, so ${id} steps down`, short: "leaves", tone: "strong" };
  if (commitIndex(after) > commitIndex(before))
    return { text: `a majority, so ${id} commits`, short: "commits", tone: "good", lasts: true };
  const term = after.log[index - 1]?.term;
  const hasMajority = ({ followers }: Server): boolean =>
    isQuorum([id, ...followers.filter(({ matchIndex }) => matchIndex >= index).map((one) => one.id)], after, view);
  if (!success || index <= commitIndex(after) || hasMajority(before) || !hasMajority(after)) return undefined;
  return { text: `cannot commit: term ${term} is over`, short: "not yet", tone: "refusal", lasts: true };
}

function onClientRequest({ serial }: MessageOf<"ClientRequest">, { step, id, before }: Delivery): Verdict {
  const against = { mark: `${id} state`, sign: "agrees" } as const;
  if (step.sent.some(({ message }) => message.type === "ClientReply"))
    return { text: `a retry, so ${id} only replies`, short: "a retry", tone: "good", against, lasts: true };
  if (before.role !== "leader") return refused(`${id} does not lead`);
  return before.log.some((entry) => entry.serial === serial)
    ? { text: "appended again", short: "again", tone: "bad", lasts: true }
    : { text: "appended", short: "stored", tone: "good" };
}

/** Returns undefined if the delivery decided nothing. */
export function verdictOf(step: RaftStep, view: View<RaftTypes>): Verdict | undefined {
  const { message, envelope } = step;
  const before = serverAt(step.previous, step.node);
  const after = serverAt(step, step.node);
  if (!message || !envelope || !before || !after) return undefined;
  const delivery = { step, id: envelope.to, from: envelope.from, before, after, view };
  if (isRefusal(step) && "term" in message && message.term < before.currentTerm)
    return refused(`term ${message.term} is over`, `${envelope.to} term`);
  switch (message.type) {
    case "RequestVote":
    case "PreVote":
      return onVoteRequest(message, delivery);
    case "Vote":
      return onVote(delivery);
    case "AppendEntries":
      return onAppendEntries(message, delivery);
    case "InstallSnapshot":
      return (after.snapshot ?? 0) > (before.snapshot ?? 0) || after.log.length !== before.log.length
        ? { text: "installed", short: "stored", tone: "good", lasts: true }
        : { text: "nothing new", short: "old", tone: "strong", lasts: true };
    case "Appended":
      return onAppended(message, delivery);
    case "ClientRequest":
      return onClientRequest(message, delivery);
    case "PreVoteReply":
    case "ClientReply":
    case "NotLeader":
      return undefined;
  }
}
