// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import { type ClocksTypes, paperSections, type Proposals, type Rules } from "./state";
import { causes } from "./violations";

const withoutResource = { events: 1, requests: 0 } as const;

export const rules: Readonly<Record<Rules, Rule<ClocksTypes>>> = {
  IR1: {
    title: "IR1: the clock advances",
    section: `${paperSections.clocks}, IR1`,
    inPaper: { phrase: "between any two successive events" },
    protects: "clock-condition",
    settings: { ...withoutResource, processes: 2, events: 2 },
    statement: "A process increments its clock between any two of its events.",
    withoutIt: "only a received message can advance the clock.",
    cause: causes.IR1,
  },
  IR2: {
    title: "IR2: a message moves the receiver's clock ahead",
    section: `${paperSections.clocks}, IR2`,
    inPaper: { phrase: "or equal to its present value", clause: "and greater than" },
    protects: "clock-condition",
    settings: { ...withoutResource, processes: 2, headStart: 4 },
    statement: "A message carries its sender's timestamp, and the receiver advances its own clock past it.",
    withoutIt: "the receiver ignores the timestamp.",
    cause: causes.IR2,
  },
  "tie-break": {
    title: "Ties are broken by process order",
    section: paperSections.order,
    inPaper: { phrase: "To break ties, we use any", before: "It is easy to see" },
    protects: "total-order",
    settings: { ...withoutResource, processes: 2 },
    statement: "An agreed order of the processes decides between events with equal timestamps.",
    withoutIt: "such events are unordered.",
    cause: causes["tie-break"],
  },
  fifo: {
    title: "Messages arrive in order",
    section: paperSections.order,
    inPaper: { phrase: "received in the same order" },
    protects: "exclusion",
    settings: { processes: 2 },
    statement: "Channels are FIFO: messages between two processes arrive in the order sent.",
    withoutIt: "they can overtake each other.",
    cause: causes.fifo,
  },
  arrival: {
    title: "Every message arrives",
    section: paperSections.order,
    inPaper: { phrase: "every message is eventually received" },
    protects: "exclusion",
    settings: { processes: 2 },
    statement: "Every message is eventually delivered.",
    withoutIt: "up to two messages can be lost.",
    cause: causes.arrival,
  },
  acknowledge: {
    title: "Rule 2: requests are acknowledged",
    section: `${paperSections.order}, rule 2`,
    inPaper: { phrase: "sends a (timestamped) acknowledgment message", clause: "and sends a" },
    protects: "progress",
    settings: { processes: 2 },
    applies: ({ requests }) => requests > 0,
    statement: "A process replies to each request with a timestamped acknowledgment.",
    withoutIt: "it sends no reply.",
    cause: causes.acknowledge,
  },
  "rule-5ii": {
    title: "Rule 5(ii): wait to hear from all",
    section: `${paperSections.order}, rule 5(ii)`,
    inPaper: { phrase: "from every other process timestamped later", clause: "(ii)" },
    protects: "exclusion",
    settings: { processes: 2 },
    applies: ({ requests }) => requests > 0,
    statement:
      "A process takes the resource only after receiving a later-timestamped message from every other process.",
    withoutIt: "being first in its own queue is enough.",
    cause: causes["rule-5ii"],
  },
  "by-hand": {
    title: "The caller passes on the timestamp",
    section: paperSections.anomaly,
    inPaper: { phrase: "his friend could specify that" },
    protects: "no-anomaly",
    settings: { processes: 2, calls: 1 },
    applies: ({ calls }) => calls > 0,
    statement: "The caller tells the friend the request's timestamp, and the friend's request gets a later one.",
    withoutIt: "the call carries no timestamp.",
    cause: causes["by-hand"],
  },
  merge: {
    title: "Vector clocks merge on receipt",
    section: "later than the paper, beside § Logical Clocks",
    protects: "vectors",
    settings: { ...withoutResource, processes: 2 },
    statement: "A receiver takes the element-wise maximum of the two vectors and increments its own entry.",
    withoutIt: "it only increments its own entry.",
    cause: causes.merge,
  },
};

// Changes that a reader might propose. Each is adopted by switching off the rule that it would replace.

export const proposals: Readonly<Record<Proposals, Rule<ClocksTypes>>> = {
  releaseToAll: {
    title: "A release goes to everyone",
    statement: "A process that releases the resource tells every other process.",
    section: "§ Ordering the Events Totally, rule 3",
    protects: "progress",
    settings: { askers: 3 },
    proposal: {
      text: "Only the next process in the queue can take the resource. Why not send the release to that process alone?",
      instead: "A release goes only to the first process in the sender's queue, or to everyone if that queue is empty.",
      verdict: "stuck",
      reason:
        "The others keep the finished request at the head of their queues. When one of them wants the resource, it waits behind that request for ever.",
      play: { requests: 999 },
    },
  },
  passTimestamp: {
    title: "A receipt is later than the send",
    statement: "A receiver advances its clock beyond the message's timestamp.",
    section: "§ Logical Clocks, IR2",
    protects: "clock-condition",
    settings: { events: 1, requests: 0, processes: 2 },
    proposal: {
      text: "A receiver ticks anyway. If it is still behind the message's timestamp, could it just catch up, without going past?",
      instead: "A receiver increments its clock, and then raises it to the message's timestamp if that is higher.",
      verdict: "breaks",
      reason:
        "The receipt can then have the same timestamp as the send that caused it. The Clock Condition needs the send's to be strictly smaller, or else the tie-break may order the effect before its cause.",
      changes: "IR2",
    },
  },
  answerEvery: {
    title: "Every request is acknowledged",
    statement: "A process replies to each request with a timestamped acknowledgment.",
    section: "§ Ordering the Events Totally, rule 2",
    protects: "exclusion",
    settings: { processes: 3 },
    proposal: {
      text: "Two requests have crossed, and mine has the later timestamp. Why should I acknowledge the other one at all?",
      instead:
        "A process sends no acknowledgment if it has already sent the requester any message with a later timestamp.",
      verdict: "works",
      reason:
        "The requester needs only some later message from each process, whatever its kind, and FIFO channels deliver any earlier request before it. The paper allows this in a footnote to rule 2.",
      changes: "acknowledge",
      play: { requests: 999 },
      unlike: ["acknowledge", "rule-5ii"],
    },
  },
};
