// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { Proposals, Rules, SnapshotTypes } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<SnapshotTypes>>> = {
  order: {
    title: "Channels are FIFO",
    section: "§2",
    inPaper: { phrase: "deliver messages in the order sent", clause: "and to deliver" },
    protects: "total",
    statement: "A channel delivers messages in the order in which they were sent.",
    withoutIt: "a marker can overtake earlier messages.",
    cause: causes.order,
  },
  first: {
    title: "The marker goes first",
    section: "§3.2",
    inPaper: { phrase: "before p sends further messages", clause: "and before p sends" },
    protects: "total",
    statement: "After recording its state, a process sends its markers before any other message.",
    withoutIt: "other messages can go first.",
    cause: causes.first,
  },
  underWay: {
    title: "In-flight messages are recorded",
    section: "§3.2",
    inPaper: { phrase: "before q received the marker", clause: "else q records" },
    protects: "total",
    statement:
      "After recording its state, a process records each incoming channel until that channel's marker arrives.",
    withoutIt: "only process states are recorded.",
    cause: causes.underWay,
  },
};

// Changes that a reader might propose. Each is adopted by switching off the rule that it would replace.

export const proposals: Readonly<Record<Proposals, Rule<SnapshotTypes>>> = {
  markAtOnce: {
    title: "Markers go out at once",
    statement: "In this simulation, a process sends its markers right after recording its state.",
    section: "§3.2",
    protects: "total",
    settings: { nodes: 3, sends: 1 },
    proposal: {
      text: "Why the hurry about markers? Couldn't each one wait, as long as it goes before the next message on its own channel?",
      instead:
        "A process may delay each marker for any finite time, but sends it before any other message to that receiver.",
      verdict: "works",
      reason:
        "A marker only has to separate the messages sent before the recording from those sent after it, which is all that the marker-sending rule in §3.2 asks. Delaying it prolongs the snapshot without moving that boundary.",
      changes: "first",
      play: { nodes: 3 },
      unlike: ["first", "markSender"],
    },
  },
  markSender: {
    title: "A marker on every channel",
    statement: "A process that records its state sends a marker on each of its outgoing channels.",
    section: "§3.2",
    protects: "completes",
    settings: { sends: 0 },
    proposal: {
      text: "The process that sent me the marker has already recorded its state. Why should I send one back to it?",
      instead: "A process that records because of a marker sends markers to every process except the sender.",
      verdict: "stuck",
      reason:
        "That process is still recording the channel from you, and only your marker tells it to stop. The snapshot never completes.",
      changes: "underWay",
    },
  },
  closeEach: {
    title: "Each marker closes one channel",
    statement: "A process records a channel until the marker on that channel arrives.",
    section: "§3.2",
    protects: "total",
    settings: { nodes: 3 },
    proposal: {
      text: "Another marker shows that the snapshot has spread. Could a process stop recording all its channels when that one arrives?",
      instead:
        "Once a process has recorded its state, the next marker that it receives ends the recording of every incoming channel.",
      verdict: "breaks",
      reason:
        "A marker flushes only its own channel. A message that was sent before the cut may still be in flight on another, and then appears nowhere in the snapshot.",
      changes: "underWay",
      play: { nodes: 3 },
    },
  },
};
