// What the user reads: a sentence for each step, and the labels of servers and messages. Messages carry the paper's
// names, with a plain-language label for the picture.
import {
  type ActionText,
  allRulesOn,
  type Definition,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Run,
  type Step,
  type StepSummary,
} from "../lab-kit";
import {
  type CommitTypes,
  isLogged,
  type Message,
  type Request,
  type Server,
  type StoredVote,
  usesPaxos,
  type Votes,
} from "./state";

type ServerStep = NodeStep<CommitTypes>;

/** Ends a sentence, mentioning the decision if this step reached one. */
const sentenceEnding = ({ before, after }: ServerStep): string =>
  before.decision === null && after.decision !== null
    ? ` and decides to ${after.decision}.`
    : before.participant === "prepared" && after.participant === "committed"
      ? " and commits."
      : ".";

/** "Prepared for A and B, and Aborted for C". */
function votesPhrase(votes: Votes): Phrase {
  const groups = (["prepared", "aborted"] as const).flatMap((vote) => {
    const ids = Object.keys(votes).filter((id) => votes[id] === vote);
    return ids.length === 0 ? [] : [phrase`${vote === "prepared" ? "Prepared" : "Aborted"} for ${nodeList(ids)}`];
  });
  return groups.flatMap((group, at) => (at === 0 ? group : phrase`, and ${group}`));
}

function describeDelivery(message: Message, from: NodeId, step: ServerStep): Phrase {
  const { self, before, after } = step;
  switch (message.type) {
    case "Prepare":
      return before.participant === "working"
        ? phrase`${self} prepares and votes to commit.`
        : phrase`${self} has already ${before.participant}, so it ignores the request to prepare.`;
    case "Prepared":
    case "Aborted":
      return before.decision === null
        ? phrase`${self} learns that ${from} ${message.type === "Prepared" ? "is prepared" : "has aborted"}${sentenceEnding(step)}`
        : phrase`${from}'s vote arrives after ${self} has decided to ${before.decision}.`;
    case "Decision":
      if (before.participant === after.participant)
        return phrase`${self} receives ${from}'s decision, but has already ${before.participant}.`;
      return phrase`${self} learns the decision from ${from} and ${message.outcome}s.`;
    case "Inquire":
      if (before.participant === "working" && after.participant === "aborted" && after.decision === null)
        return phrase`${self} has not voted when ${from} asks for the outcome, so it aborts.`;
      if (step.sent[0]?.message.type === "Prepared") return phrase`${self} tells ${from} that it has voted yes too.`;
      return before.decision === null
        ? phrase`${self} receives ${from}'s inquiry${sentenceEnding(step)}`
        : phrase`${self} answers ${from}'s inquiry: the decision is to ${before.decision}.`;
    case "AskVotes":
      return message.ballot > before.promised
        ? phrase`${self} joins ballot ${message.ballot} and reports its stored votes to ${from}.`
        : phrase`${self} ignores ballot ${message.ballot}, having already joined ballot ${before.promised}.`;
    case "Report":
      return reportPhrase(from, step);
    case "StoreVotes":
      if (message.ballot < before.promised) return phrase`${self} rejects ${from}'s message from an earlier ballot.`;
      return message.ballot === 0
        ? phrase`${self}, as an acceptor, stores ${from}'s vote${sentenceEnding(step)}`
        : phrase`${self} accepts the votes that ${from} proposed in ballot ${message.ballot}.`;
    case "StoredVotes":
      return after.storedAt.length > before.storedAt.length
        ? phrase`${self} learns that ${from} has stored every vote${sentenceEnding(step)}`
        : phrase`${self} no longer needs ${from}'s acknowledgement.`;
  }
}

function reportPhrase(from: NodeId, { self, before, after, sent }: ServerStep): Phrase {
  const proposal = sent[0]?.message;
  if (proposal?.type === "StoreVotes")
    return phrase`${self} has heard from a majority of the acceptors and proposes ${votesPhrase(proposal.votes)}.`;
  return after.reports.length > before.reports.length
    ? phrase`${self} records the votes that ${from} has stored, and waits for more acceptors.`
    : phrase`${self} no longer needs ${from}'s report.`;
}

function describeTimeout(_timer: string, step: ServerStep): Phrase {
  const { self, before, after } = step;
  if (after.ballot > before.ballot)
    return phrase`${self} times out and takes over as leader of ballot ${after.ballot}.`;
  if (after.decision !== before.decision) return phrase`${self} times out${sentenceEnding(step)}`;
  if (after.participant !== before.participant) return phrase`${self} times out and aborts on its own.`;
  return phrase`${self} times out, still prepared and without a decision.`;
}

function describeSend(message: Message, from: string, receivers: readonly string[]): Phrase {
  const to = nodeList(receivers);
  switch (message.type) {
    case "Prepare":
      return phrase`${from} asks ${to} to prepare.`;
    case "Prepared":
    case "Aborted":
      return phrase`${from} sends its vote to ${to}.`;
    case "Decision":
      return phrase`${from} tells ${to} to ${message.outcome}.`;
    case "Inquire":
      return phrase`${from} asks ${to} for the outcome.`;
    case "AskVotes":
      return phrase`${from} asks ${to} for any stored votes.`;
    case "Report":
      return phrase`${from} reports its stored votes to ${to}.`;
    case "StoreVotes":
      return phrase`${from} asks ${to} to store ${message.ballot === 0 ? "its vote" : "the proposed votes"}.`;
    case "StoredVotes":
      return phrase`${from} tells ${to} that it has stored every vote.`;
  }
}

const requestText = ({ type }: Request, self: NodeId): ActionText =>
  type === "commit"
    ? {
        event: phrase`A client asks ${self} to commit the transaction.`,
        command: phrase`Ask ${self} to commit`,
      }
    : { event: phrase`${self} cannot commit, so it aborts.`, command: phrase`Let ${self} abort` };

function summarizeRestart(step: Step<CommitTypes>, run: Run<CommitTypes>): StepSummary | undefined {
  const { rules } = run;
  const { kind, node, previous, stateOf } = step;
  if (kind !== "restart" || node === undefined) return undefined;
  const stored = previous.stateOf(node).decision;
  if (stored !== null && (usesPaxos(run) || isLogged(stored, rules))) {
    const sentence = phrase`${node} restarts, finds the decision to ${stored} on its disk, and announces it again.`;
    return step.sent.length > 0 ? { sentence, usual: true } : undefined;
  }
  if (stateOf(node).decision === "commit")
    return { sentence: phrase`${node} restarts, finds no decision on its disk, and presumes a commit.`, usual: true };
  if (stateOf(node).decision !== "abort") return undefined;
  const sentence = phrase`${node} restarts, finds no decision on its disk, and aborts.`;
  if (!allRulesOn(rules, ["logAbort", "askCoordinator", "inquire"])) return { sentence, usual: true };
  return { sentence, reason: "Nobody can have been told to commit, so aborting is safe.", usual: true };
}

const narration: Narration<CommitTypes> = {
  delivered: describeDelivery,
  expired: describeTimeout,
  sending: describeSend,
  request: requestText,
  requested: (request, { self }) => requestText(request, self).event,
  timer: () => "decision timeout",
  timeout: (_, self) => ({
    event: phrase`${self} times out waiting for the decision.`,
    command: phrase`Let ${self}'s timeout expire`,
  }),
  summary: summarizeRestart,
};

const plainVote = { prepared: "yes", aborted: "no" } as const;
const list = (votes: readonly Pick<StoredVote, "by" | "vote">[]): string =>
  votes.map(({ by, vote }) => `${by} ${plainVote[vote]}`).join(", ") || "none";

const statusOf = ({ participant, begun, decision, ballot }: Server): string =>
  begun && decision === null && participant === "prepared"
    ? ballot === 0
      ? "prepared, collecting votes"
      : `prepared, leading ballot ${ballot}`
    : participant;

function label(message: Message): MessageLook {
  switch (message.type) {
    case "Prepare":
      return { name: "Prepare", says: "can you commit?" };
    case "Prepared":
      return { name: "Prepared", says: "yes", tint: "committed" };
    case "Aborted":
      return { name: "Aborted", says: "no", tint: "aborted" };
    case "Decision":
      return message.outcome === "commit"
        ? { name: "Commit", says: "commit", tint: "committed" }
        : { name: "Abort", says: "abort", tint: "aborted" };
    case "Inquire":
      return { name: "Inquiry", says: "what was decided?" };
    case "AskVotes":
      return { name: "Phase 1a", detail: `ballot ${message.ballot}`, says: "which votes?" };
    case "Report": {
      const votes = list(message.votes);
      return { name: "Phase 1b", detail: votes, says: message.votes.length > 0 ? votes : "no votes stored" };
    }
    case "StoreVotes": {
      const votes = list(Object.entries(message.votes).map(([by, vote]) => ({ by, vote })));
      return { name: "Phase 2a", detail: votes, says: message.ballot === 0 ? `store: ${votes}` : "store these votes" };
    }
    case "StoredVotes":
      return { name: "Phase 2b", detail: `ballot ${message.ballot}`, says: "all stored" };
  }
}

const tintOf = ({ participant }: Server) => (participant === "prepared" ? "committed" : participant);

export const presenter = {
  status: (server) => ({ text: statusOf(server), tint: server.participant === "working" ? undefined : tintOf(server) }),
  inspect: (server) => {
    const { participant, begun, decision, ready, votes } = server;
    return [
      { label: "participant", value: participant, tint: tintOf(server) },
      ...(begun ? [{ label: "decision", value: decision ?? "none yet" }] : []),
      ...(votes.length > 0 ? [{ label: "stored votes", value: list(votes) }] : []),
      ...(ready.length > 0 ? [{ label: "votes received", value: ready.join(", "), volatile: true }] : []),
    ];
  },
  tints: ["committed", "aborted"],
  label,
  narration,
} satisfies Partial<Definition<CommitTypes>>;
