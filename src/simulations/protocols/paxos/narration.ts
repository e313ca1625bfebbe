// One sentence for each step, saying what changed. The handlers supply the reasons.
import {
  allRulesOn,
  type Field,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  nodeRef,
  type NodeStep,
  type Phrase,
  phrase,
  ruleRef,
  type Run,
  type Step,
  type StepSummary,
  valueRef,
  type Vocabulary,
} from "../lab-kit";
import { allBallots, isSuccessful, priestViews } from "./properties";
import { ballotPhrase, ballotText, type Message, type Priest, type Request, type Synod } from "./state";

type PriestStep = NodeStep<Synod>;

const hasSent = ({ sent }: PriestStep, type: Message["type"]): boolean =>
  sent.some(({ message }) => message.type === type);

const describeRecording = ({ self, after }: PriestStep): Phrase =>
  phrase`${self} records ${valueRef(after.ledger.outcome ?? "")} in its ledger.`;

function lastVoteSentence(from: NodeId, step: PriestStep): Phrase {
  const { self, before, after } = step;
  // Without the promise rule, nobody raises nextBal, not even the leader.
  const hasPromised = before.ledger.nextBal >= Math.max(before.ledger.lastTried, 1);
  const reply = hasPromised ? "promise" : "reply";
  const replies = hasPromised ? "promises" : "replies";
  const { wish, decree, status, lastVotes } = after.slip;
  if (lastVotes.length > before.slip.lastVotes.length)
    return phrase`${self} receives ${from}'s ${reply}, but does not have a quorum yet.`;
  if (status === before.slip.status) return phrase`${self} no longer needs this ${reply} from ${from}.`;
  if (after.ledger.outcome !== null) return describeRecording(step);
  if (decree === null) return phrase`${self} finds no value to finish, and abandons its ballot.`;
  if (wish === null) return phrase`${self} proposes ${valueRef(decree)} again and asks for votes.`;
  return wish === decree
    ? phrase`${self} has enough ${replies} and proposes ${valueRef(decree)}.`
    : phrase`${self} wants ${valueRef(wish)} but has to propose ${valueRef(decree)}.`;
}

function describeDelivery(message: Message, sender: NodeId, step: PriestStep): Phrase {
  const { before, after } = step;
  const self = nodeRef(step.self);
  const from = nodeRef(sender);
  const hasRecorded = before.ledger.outcome !== after.ledger.outcome;
  switch (message.type) {
    case "NextBallot":
      if (!hasSent(step, "LastVote")) return phrase`${self} rejects ${from}'s ballot ${ballotPhrase(message.ballot)}.`;
      return after.ledger.nextBal < message.ballot
        ? phrase`${self} answers ${from} without making a promise.`
        : phrase`${self} promises not to vote in any ballot below ${ballotPhrase(message.ballot)}${
            after.ledger.prevDec === null ? "" : phrase`, and reports its vote for ${valueRef(after.ledger.prevDec)}`
          }.`;
    case "LastVote":
      return lastVoteSentence(sender, step);
    case "BeginBallot":
      return phrase`${self} ${hasSent(step, "Voted") ? "votes for" : "does not vote for"} ${valueRef(message.decree)} in ballot ${ballotPhrase(message.ballot)}.`;
    case "Voted":
      if (hasRecorded) return describeRecording(step);
      if (before.slip.status === "idle" && before.ledger.outcome === null)
        return phrase`${self} has forgotten this ballot, so it ignores ${from}'s vote.`;
      return after.slip.voters.length > before.slip.voters.length
        ? phrase`${self} counts ${from}'s vote and waits for the rest of the quorum.`
        : phrase`${self} no longer needs this vote from ${from}.`;
    case "Success":
      return hasRecorded
        ? describeRecording(step)
        : phrase`${self} already has a value in its ledger and ignores ${from}'s announcement.`;
    case "HigherBallot":
      return phrase`${self} learns from ${from} that ballot ${ballotPhrase(message.nextBal)} has pre-empted ballot ${ballotPhrase(message.ballot)}.`;
  }
}

function describeTimeout(timer: string, { self, before, after }: PriestStep): Phrase {
  const number = after.ledger.lastTried;
  if (number === before.ledger.lastTried) return phrase`${self} times out but opens no new ballot.`;
  return timer === "takeover"
    ? phrase`${self} has not learnt the outcome, so it takes over with ballot ${ballotPhrase(number)}${after.slip.wish === null ? "" : phrase`, and the client repeats the request for ${valueRef(after.slip.wish)}`}.`
    : phrase`${self} times out and tries again with ballot ${ballotPhrase(number)}.`;
}

const describeRequest = ({ decree }: Request, { self, after }: PriestStep): Phrase =>
  phrase`${self} wants ${valueRef(decree)}, and opens ballot ${ballotPhrase(after.ledger.lastTried)}.`;

/** Describes a step from outside the Chamber. Unlike a priest, the narrator can see when a decree becomes chosen. */
function summarise(step: Step<Synod>, { rules }: Run<Synod>): StepSummary | undefined {
  const earlier = allBallots(priestViews(step.previous)).filter(isSuccessful);
  const passed = allBallots(priestViews(step)).find(
    (one) => isSuccessful(one) && !earlier.some(({ number }) => number === one.number),
  );
  if (passed) {
    const { decree, voters } = passed;
    const isRepeat = earlier.some((one) => one.decree === decree);
    const off = (["B1", "B2", "B3", "promise", "ledger"] as const).find((rule) => !rules[rule]);
    return {
      sentence: phrase`With the votes of ${nodeList(voters)}, ${valueRef(decree)} is ${isRepeat ? "chosen again" : "now chosen"}.`,
      reason: off
        ? phrase`A quorum has voted for it, but ${ruleRef(off)} is off, so another value may still pass.`
        : !allRulesOn(rules)
          ? phrase`A quorum has voted for it in one ballot.`
          : phrase`A quorum has voted for it, so no other value can ever pass, even if no voter knows this yet.`,
      section: "§2.1",
    };
  }
  const { node: self, message, envelope, request: asked, sent } = step;
  if (self === undefined) return undefined;
  if (!rules.promiseToAll && message?.type === "NextBallot" && sent.some((one) => one.message.type === "LastVote"))
    return { sentence: phrase`${self} answers ballot ${ballotPhrase(message.ballot)}, and will answer no lower one.` };
  if (step.kind === "crash") {
    const saved = [rules.promise && rules.durablePromise && "promises", rules.durableVote && "votes"].filter(Boolean);
    const ledger = rules.ledger
      ? phrase`Its ${saved.join(" and ") || "ballot numbers"} are safe in its ledger.`
      : phrase`Its ledger is lost, because ${ruleRef("ledger")} is off.`;
    return {
      sentence: phrase`${self} crashes.`,
      reason: phrase`${ledger} Any messages it has sent are still in flight.`,
      section: "§2.3",
    };
  }
  const change = { self, before: step.previous.stateOf(self), after: step.stateOf(self), sent };
  const sentence = asked
    ? describeRequest(asked, change)
    : message && envelope && describeDelivery(message, envelope.from, change);
  const [why] = step.reasons;
  // Leave `usual` unset, so that this sentence is shown instead of the key step's less specific title.
  return sentence && why && { sentence, reason: why.sentence, section: why.section.replace(/ step.*/, "") };
}

export const narration: Narration<Synod> = {
  delivered: describeDelivery,
  expired: describeTimeout,
  requested: describeRequest,
  summary: summarise,
  request: ({ decree }, self) => ({
    event: phrase`A client asks ${self} to pass ${valueRef(decree)}.`,
    command: phrase`Ask ${self} to pass ${valueRef(decree)}`,
  }),
  timer: (timer) => (timer === "takeover" ? "takeover timeout" : "timeout"),

  time: (amount) => `${amount < 10 ? amount.toFixed(1) : Math.round(amount)} min`,
};

// Presents priests and messages, in the paper's vocabulary and in today's.

export function inspect({ ledger: { outcome, lastTried, prevBal, prevDec, nextBal }, slip }: Priest): readonly Field[] {
  const notes = {
    status: slip.status,
    ...(slip.status === "trying" && {
      wish: slip.wish ?? "none",
      LastVotes: slip.lastVotes.map(({ priest }) => priest).join(" "),
    }),
    ...(slip.status === "polling" && {
      decree: slip.decree ?? "",
      quorum: slip.quorum.map((id) => (slip.voters.includes(id) ? `${id}✓` : id)).join(" "),
    }),
  };
  return [
    { label: "outcome", value: outcome ?? "blank" },
    { label: "nextBal", value: ballotText(nextBal) },
    { label: "prevVote", value: prevDec === null ? "none" : `${prevDec} in ${prevBal}` },
    { label: "lastTried", value: ballotText(lastTried) },
    ...Object.entries(notes).map(([name, value]) => ({ label: name, value, volatile: true })),
  ];
}

export function label(message: Message): MessageLook {
  switch (message.type) {
    case "NextBallot":
      return { detail: String(message.ballot), says: `join ballot ${message.ballot}?` };
    case "Voted":
      return { detail: String(message.ballot), says: "my vote" };
    case "LastVote": {
      const { vote, ballot } = message;
      const says = vote ? `voted ${vote.decree} in ${vote.ballot}` : "not voted yet";
      return {
        detail: `${ballot}, ${vote ? `${vote.decree} in ${vote.ballot}` : "no vote"}`,
        says,
        ...(vote && { tint: vote.decree }),
      };
    }
    case "BeginBallot":
      return {
        detail: `${message.ballot}, ${message.decree}`,
        says: `vote for ${message.decree}?`,
        tint: message.decree,
      };
    case "Success":
      return {
        detail: message.decree,
        says: `${message.decree} is chosen`,
        tint: message.decree,
      };
    case "HigherBallot":
      return { detail: `${message.nextBal} > ${message.ballot}`, says: `no, promised ${message.nextBal}` };
  }
}

/** Returns the most important fact about a priest, as a short status. */
export function status({ ledger: { outcome, lastTried, nextBal, prevBal, prevDec }, slip }: Priest): string {
  if (outcome !== null) return `has recorded ${outcome}`;
  switch (slip.status) {
    case "trying":
      return `opens ballot ${lastTried}${slip.wish === null ? "" : `, wants ${slip.wish}`}`;
    case "polling":
      return `proposes ${slip.decree} in ballot ${lastTried}`;
    case "idle":
      return prevDec !== null
        ? `voted ${prevDec} in ballot ${prevBal}`
        : nextBal > 0
          ? `promised ballot ${nextBal}`
          : "has not voted";
  }
}

export const vocabularies: Readonly<Record<string, Vocabulary>> = {
  parliament: { title: "The parliament's words", words: { disk: "Ledger", memory: "Slip" } },
  today: {
    title: "Today's words",
    words: {
      NextBallot: "Prepare",
      LastVote: "Promise",
      BeginBallot: "Accept",
      Voted: "Accepted",
      Success: "Decided",
      HigherBallot: "Nack",
      disk: "Stable storage",
      memory: "Memory",
      decree: "value",
      outcome: "decided",
      nextBal: "promised",
      prevVote: "accepted",
      lastTried: "last proposed",
      status: "status",
      wish: "client's value",
      LastVotes: "promises from",
      quorum: "quorum",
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
      "ballot numbers are unique": "proposal numbers are unique",
      "quorums overlap": "majorities overlap",
      "adopt the latest earlier vote": "adopt the highest-numbered proposal",
      "keep your promise": "acceptors keep promises",
      "remember votes after a crash": "acceptors remember",
      "b1: every ballot": "every round",
      "b2: the quorums": "the quorums",
      "b3: every ballot": "every round",
      "without b3": "ignoring earlier votes",
    },
  },
};
