// What the user reads: a sentence for each step, and the labels of priests and messages.
import {
  type Field,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Status,
  termRef,
  type Vocabulary,
} from "../lab-kit";
import {
  ballotPhrase,
  currentLaw,
  decreeNumbersPhrase,
  decreePhrase,
  decreeText,
  entryText,
  lawName,
  lawPhrase,
  type Message,
  type Parliament,
  type PassedDecree,
  type Priest,
  type Request,
  wordFor,
} from "./state";

const hasSent = ({ sent }: NodeStep<Parliament>, type: Message["type"]): boolean =>
  sent.some(({ message }) => message.type === type);

const newlyPassed = ({ before, after }: NodeStep<Parliament>): readonly PassedDecree[] =>
  after.ledger.passed.filter(({ number }) => !before.ledger.passed.some((one) => one.number === number));

const numbersOf = (decrees: readonly PassedDecree[]): Phrase =>
  decreeNumbersPhrase(decrees.map(({ number }) => number));

/** Names the receiver, and says first that it steps down if the message has deposed it. */
const receiverPhrase = ({ self, before, after }: NodeStep<Parliament>): Phrase =>
  before.reign?.answered === null && after.reign === null ? phrase`${self} steps down and` : phrase`${self}`;

function lastVotesSentence(from: NodeId, step: NodeStep<Parliament>): Phrase {
  const { self, before, after } = step;
  if (before.reign?.answered && after.reign?.answered === null)
    return phrase`${self} has a majority of promises and becomes leader with ballot ${ballotPhrase(after.reign.ballot)}.`;
  if (hasSent(step, "Success")) return phrase`${self} sends ${from} the entries that it missed.`;
  return before.reign === after.reign
    ? phrase`${self} no longer needs this promise from ${from}.`
    : phrase`${self} receives ${from}'s promise, but does not have a majority yet.`;
}

function describeDelivery(message: Message, from: NodeId, step: NodeStep<Parliament>): Phrase {
  const { self, before, after } = step;
  const passed = newlyPassed(step);
  switch (message.type) {
    case "NextBallot":
      return hasSent(step, "LastVotes")
        ? phrase`${receiverPhrase(step)} promises ${from} not to vote below ballot ${ballotPhrase(message.ballot)} on any entry.`
        : phrase`${self} ${hasSent(step, "HigherBallot") ? "rejects" : "ignores"} ${from}'s ballot ${ballotPhrase(message.ballot)}.`;
    case "LastVotes":
      return lastVotesSentence(from, step);
    case "BeginBallot": {
      const records = passed.length > 0 ? phrase` records ${numbersOf(passed)} and` : "";
      const verb = hasSent(step, "Voted") ? "votes for" : "refuses to vote for";
      return phrase`${receiverPhrase(step)}${records} ${verb} ${decreePhrase(message.decree)} as ${entryText(message.number)}.`;
    }
    case "Voted":
      if (passed[0])
        return phrase`${self} has a majority and adds ${decreePhrase(passed[0].decree)} as ${entryText(message.number)}.`;
      if (
        before.reign?.ballot !== message.ballot &&
        !before.ledger.passed.some(({ number }) => number === message.number)
      )
        return phrase`${self} has forgotten this ballot, so it ignores ${from}'s vote on ${entryText(message.number)}.`;
      return before.reign === after.reign
        ? phrase`${self} no longer needs ${from}'s vote on ${entryText(message.number)}.`
        : phrase`${self} counts ${from}'s vote on ${entryText(message.number)}.`;
    case "Success":
      if (passed.length === 0) return phrase`${self} already has ${numbersOf(message.passed)} in its ledger.`;
      return phrase`${self} records ${numbersOf(passed)} in its ledger${
        after.done.length === before.done.length ? ", but must wait for an earlier entry before executing anything" : ""
      }.`;
    case "Passed":
      return passed[0]
        ? phrase`${self} hears that ${entryText(message.number)} has passed, and records its own vote, ${decreePhrase(passed[0].decree)}.`
        : phrase`${self} hears that ${entryText(message.number)} has passed, and has no vote to record.`;
    case "HigherBallot":
      return before.reign === after.reign
        ? phrase`${self} ignores an outdated rejection from ${from}.`
        : phrase`${self} learns of ballot ${ballotPhrase(message.nextBal)} from ${from} and gives up its own.`;
    case "Absent":
      return phrase`${self} notices that ${from} has stopped responding.`;
    case "PreVote":
      return phrase`${self} ${hasSent(step, "PreVoteOK") ? "grants" : "denies"} ${from} a pre-vote.`;
    case "PreVoteOK":
      if (hasSent(step, "NextBallot"))
        return phrase`${self} has a majority of pre-votes and opens ballot ${ballotPhrase(after.ledger.lastTried)}.`;
      return before.backers === after.backers
        ? phrase`${self} no longer needs ${from}'s pre-vote.`
        : phrase`${self} counts ${from}'s pre-vote.`;
  }
}

function describeCandidacy(step: NodeStep<Parliament>): Phrase {
  if (hasSent(step, "NextBallot"))
    return phrase`asks to become leader with ballot ${ballotPhrase(step.after.ledger.lastTried)}`;
  return hasSent(step, "PreVote")
    ? phrase`asks whether it could become leader`
    : phrase`cannot ask to become leader yet`;
}

function describeRequest(request: Request, step: NodeStep<Parliament>): Phrase {
  const { self } = step;
  if (request.type === "preside") return phrase`${self} ${describeCandidacy(step)}.`;
  const proposal = step.sent[0]?.message;
  if (proposal?.type === "BeginBallot")
    return phrase`At a client's request, ${self} proposes ${decreePhrase(proposal.decree)} as ${entryText(proposal.number)}.`;
  const law = currentLaw(step.after.done);
  return phrase`${self} tells a client that ${law === null ? "there is no entry yet" : phrase`the latest entry is ${lawPhrase(law)}`}.`;
}

function describeSend(message: Message, from: NodeId, to: readonly NodeId[]): Phrase {
  if (message.type === "BeginBallot")
    return phrase`${from} asks ${nodeList(to)} to vote on ${entryText(message.number)}.`;
  if (message.type === "Passed") return phrase`${from} announces only the number to ${nodeList(to)}.`;
  return message.type === "Success"
    ? phrase`${from} announces ${numbersOf(message.passed)} to ${nodeList(to)}.`
    : phrase`${from} sends ${termRef(message.type)} to ${nodeList(to)}.`;
}

export const narration: Narration<Parliament> = {
  delivered: describeDelivery,
  expired: (_, step) =>
    phrase`${step.self} times out waiting for ${step.before.reign ? "a majority" : "a leader"} and ${describeCandidacy(step)}.`,
  requested: describeRequest,
  sending: describeSend,
  timer: () => "takeover timeout",
  request: (request, self) => {
    switch (request.type) {
      case "preside":
        return {
          event: phrase`${self} tries to become leader.`,
          command: phrase`Let ${self} try to become leader`,
        };
      case "read":
        return {
          event: phrase`The client asks ${self} what the latest entry is.`,
          command: phrase`Ask ${self} what the latest entry is`,
        };
      case "pass":
        return {
          event: phrase`The client asks ${self} to add ${lawPhrase(request.law)}.`,
          command: phrase`Ask ${self} to add ${lawPhrase(request.law)}`,
        };
    }
  },
};

const text = (all: readonly PassedDecree[]): string =>
  all.map(({ number, decree }) => `${number} ${decreeText(decree)}`).join(", ");

export function status({ reign, done }: Priest): string | Status {
  if (reign)
    return {
      text: `${reign.answered ? "candidate" : "leader"}, ballot ${reign.ballot}`,
      tint: `ballot ${reign.ballot}`,
    };
  const law = currentLaw(done);
  return law === null ? "no entry yet" : lawName(law);
}

export const inspect = ({ ledger, reign }: Priest): readonly Field[] => [
  { label: "passed", value: text(ledger.passed) || "none" },
  { label: "votes", value: text(ledger.votes) || "none" },
  { label: "nextBal", value: ledger.nextBal, tint: `ballot ${ledger.nextBal}` },
  ...(reign
    ? [{ label: "being voted on", value: text(reign.polls) || "none", tint: `ballot ${reign.ballot}`, volatile: true }]
    : []),
];

export function label(message: Message): MessageLook {
  switch (message.type) {
    case "NextBallot":
      return {
        detail: String(message.ballot),
        says: `join ballot ${message.ballot}?`,
        tint: `ballot ${message.ballot}`,
      };
    case "LastVotes": {
      const { passed, votes, lacks } = message;
      const details = [text([...passed, ...votes]), lacks.length > 0 ? `lacks ${lacks.join(", ")}` : ""].filter(
        (part) => part !== "",
      );
      return {
        detail: details.join("; ") || "none",
        says: votes.length === 0 ? "promised" : `voted ${details.join("; ")}`,
        tint: `ballot ${message.ballot}`,
      };
    }
    case "BeginBallot":
      return {
        detail: `${message.number}: ${decreeText(message.decree)}`,
        says: `${wordFor(message.decree)}?`,
        tint: `ballot ${message.ballot}`,
      };
    case "Voted":
      return { detail: String(message.number), says: "voted", tint: `ballot ${message.ballot}` };
    case "Success":
      return { detail: text(message.passed), says: "agreed" };
    case "Passed":
      return { detail: String(message.number), says: `passed: ${message.number}` };
    case "Absent":
      return { says: "not responding" };
    case "PreVote":
      return { says: "no leader?" };
    case "PreVoteOK":
      return { says: "yes" };
    case "HigherBallot":
      return {
        detail: String(message.nextBal),
        says: `promised ${message.nextBal}`,
        tint: `ballot ${message.nextBal}`,
      };
  }
}

export const vocabularies: Readonly<Record<string, Vocabulary>> = {
  parliament: { title: "The parliament's words", words: {} },
  today: {
    title: "Today's words",
    words: {
      NextBallot: "Prepare",
      LastVotes: "Promise",
      BeginBallot: "Accept",
      Voted: "Accepted",
      Success: "Commit",
      HigherBallot: "Nack",
      law: "value",
      passed: "committed",
      votes: "accepted",
      nextBal: "promised",
      "being voted on": "in flight",
    },
    prose: {
      priest: "node",
      decree: "value",
      ballot: "round",
      ledger: "log",
      president: "leader",
      presides: "leads",
      preside: "lead",
      citizen: "client",
      messenger: "network",
      parliament: "cluster",
      law: "state",
      leave: "crash",
      leaves: "crashes",
      "has left": "has crashed",
      "comes back": "restarts",
      "come back": "restart",
      absent: "down",
    },
  },
};
