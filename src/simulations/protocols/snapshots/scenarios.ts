// The snapshot scenarios. Figure numbers refer to the paper.
import { cue, type Moment, type NodeId, receives, request, type Scenario, type World } from "../lab-kit";
import { recordedTotal } from "./properties";
import { isSnapshotComplete, type SnapshotTypes } from "./state";

type SnapshotWorld = World<SnapshotTypes>;
type SnapshotMoment = Moment<SnapshotTypes>;

const completeMoment = (title: string): SnapshotMoment => ({
  subjects: { shapes: ["channels"] },
  title,
  when: (after) => isSnapshotComplete(Object.values(after.states)),
});
const isIn = ({ stateOf }: SnapshotWorld, id: NodeId, state: string): boolean => stateOf(id).state === state;
/** Returns whether the recorded global state is the one in Figure 8. */
const isFigure8 = (world: SnapshotWorld): boolean => {
  const [p, q] = Object.values(world.states);
  return (
    p?.recorded === "A" &&
    q?.recorded === "D" &&
    q.underWay.length === 0 &&
    p.underWay.map(({ content }) => content).join() === "M′"
  );
};

const requestRecord = (id: NodeId) => cue.request(id, { type: "record" });
const requestSend = (id: NodeId) => cue.request(id, { type: "send" });
const deliverMessage = (from: NodeId, to: NodeId) => cue.deliver("Message", from, to);
const deliverMarker = (from: NodeId, to: NodeId) => cue.deliver("Marker", from, to);

const figure7 = [
  requestRecord("P"),
  requestSend("P"),
  requestSend("Q"),
  deliverMessage("Q", "P"),
  deliverMarker("P", "Q"),
  deliverMarker("Q", "P"),
];

export const scenarios: Readonly<Record<string, Scenario<SnapshotTypes>>> = {
  "one-token": {
    title: "One token",
    question: "Can a snapshot find a token that is on the move?",
    premise: "P sends Q the only token during a backup. Both record “no token”, so restoring the backup could lose it.",
    poster: "in-channel",
    watch:
      "A snapshot records a system without pausing it, so it should find exactly one token. Q starts one while P's token is on its way, by sending a marker that means “record now”.",
    steps: 5,
    schedule: [request(0, "P", { type: "send", to: "Q", content: "token" }), request(5, "Q", { type: "record" })],
    moments: {
      started: {
        title: "Q records that it has no token",
        when: (after) => after.stateOf("Q").recorded === "no token",
      },
      "in-channel": {
        title: "The snapshot catches the token in flight from P to Q",
        when: receives("Message", "Q"),
      },
      complete: completeMoment("The snapshot is complete, with one token"),
    },
    predictions: {
      late: {
        ask: "Q has recorded that it has no token. Now the token arrives. What happens to the snapshot?",
        when: receives("Message", "Q"),
        answers: [
          {
            text: "Nothing, because the token arrived too late.",
            holds: (after) => recordedTotal(Object.values(after.states)) === 0,
          },
          {
            text: "The token is recorded as in flight.",
            reason: "The token arrived ahead of P's marker, so P must have sent it before recording its own state.",
            holds: (after) => recordedTotal(Object.values(after.states)) === 1,
          },
        ],
      },
    },
    claim:
      "Neither process held the token when it recorded its state, but Q recorded it as in flight. A snapshot includes the messages in flight.",
    tryNext: { text: "Record only the processes' states", breakRule: "underWay" },
    shows: (last) => isSnapshotComplete(Object.values(last.states)) && last.stateOf("Q").underWay.length === 1,
  },

  "any-moment": {
    title: "A snapshot starts as the token leaves",
    watch: "P sends the token, and Q starts a snapshot a moment later. Watch which reaches Q first.",
    steps: 5,
    schedule: [request(100, "P", { type: "send", to: "Q", content: "token" }), request(110, "Q", { type: "record" })],
    moments: { complete: completeMoment("The snapshot is complete, with one token") },
    claim: "The token was ahead of P's marker, so Q recorded it as in flight.",
    tryNext: { text: "Record only the processes' states", breakRule: "underWay" },
    shows: (last) => isSnapshotComplete(Object.values(last.states)) && last.stateOf("Q").underWay.length === 1,
  },

  "three-processes": {
    title: "Markers spread among three processes",
    poster: "spread",
    question: "Can a backup lose a token that nobody is holding?",
    premise: "P has sent the only token to R. While it travels, Q starts a backup, and all three record “no token”.",
    spotlight: { on: "channels", text: "The token is in none of the three records" },
    settings: { nodes: 3, crashes: 1 },
    watch: "P passes the token to R while Q starts a snapshot. Watch one marker travel along each of the six channels.",
    steps: 9,
    schedule: [request(0, "P", { type: "send", to: "R", content: "token" }), request(5, "Q", { type: "record" })],
    moments: {
      started: { title: "Q sends a marker on each outgoing channel", when: ({ node }) => node === "Q" },
      spread: {
        title: "Every process has recorded its state",
        when: (after) => Object.values(after.states).every(({ recorded }) => recorded !== null),
      },
      complete: completeMoment("A marker has arrived on every channel"),
    },
    claim: "The snapshot contains exactly one token. It cost one marker per channel, and no process had to pause.",
    tryNext: { text: "Record a state that never existed", scenario: "never-was" },
    shows: (last) => isSnapshotComplete(Object.values(last.states)) && recordedTotal(Object.values(last.states)) === 1,
  },

  "never-was": {
    title: "A state that never existed (Figures 7 and 8)",
    poster: "both-sent",
    question: "Did the recorded state ever really exist?",
    premise: "P recorded its state and moved on. Q has moved on too, and has yet to record anything.",
    settings: { system: "letters" },
    watch:
      "P starts a snapshot while both processes keep running. Compare the result with each state that the system passes through.",
    steps: 6,
    script: figure7,
    moments: {
      "both-sent": {
        title: "P is in B, and Q is in D",
        when: (after) => isIn(after, "P", "B") && isIn(after, "Q", "D"),
      },
      recorded: completeMoment("The snapshot has P in A, Q in D and M′ in flight"),
    },
    predictions: {
      channel: {
        ask: "P sent its marker and then M. The marker is about to reach Q, with M still in flight. Will the snapshot include M?",
        when: receives("Marker", "Q"),
        answers: [
          {
            text: "Yes, Q keeps recording the channel until M arrives.",
            holds: ({ stateOf }) => stateOf("Q").open.includes("P"),
          },
          {
            text: "No, Q records the channel as empty.",
            reason: "P sent M after recording its state, so from the snapshot's point of view M has not been sent yet.",
          },
        ],
      },
    },
    claim:
      "The system was never in the recorded state (Figure 8). A snapshot shows a state that could have occurred, not necessarily one that did.",
    tryNext: { text: "Swap two concurrent events", scenario: "swapped" },
    shows: (last) =>
      isFigure8(last) &&
      !last.steps.some(
        (world) =>
          isIn(world, "P", "A") &&
          isIn(world, "Q", "D") &&
          world.inFlight.some(({ message: sent, to }) => to === "P" && sent.type === "Message"),
      ),
  },

  crossing: {
    title: "Two messages cross, and one is recorded",
    question: "Does a snapshot include every message that is in flight?",
    settings: { system: "letters" },
    watch: "This is Figure 7, continued until M arrives. Watch which side of the marker each message is on.",
    steps: 7,
    script: [...figure7, deliverMessage("P", "Q")],
    moments: { recorded: completeMoment("The snapshot has M′ in flight, but not M") },
    claim: "M was sent after P recorded its state, so it travelled behind the marker and is no part of the snapshot.",
    tryNext: { text: "Swap two concurrent events", scenario: "swapped" },
    shows: (last) => isFigure8(last) && last.inFlight.length === 0,
  },

  swapped: {
    title: "The same events in another order (Example 4.1)",
    question: "In what sense could the recorded state have occurred?",
    settings: { system: "letters" },
    watch: "This time Q sends M′ before P sends M. Watch the system pass through the recorded state.",
    steps: 6,
    script: [
      requestRecord("P"),
      requestSend("Q"),
      requestSend("P"),
      deliverMessage("Q", "P"),
      deliverMarker("P", "Q"),
      deliverMarker("Q", "P"),
    ],
    moments: {
      appears: {
        title: "P is in A, Q is in D, and M′ is in flight",
        when: (after) => isIn(after, "P", "A") && isIn(after, "Q", "D"),
      },
      recorded: completeMoment("The snapshot records that very state"),
    },
    claim:
      "Swapping two concurrent events leaves the snapshot unchanged, and this time the recorded state really occurs. Theorem 1 says that such a reordering always exists.",
    tryNext: { text: "Use a snapshot to detect termination", scenario: "finished" },
    shows: (last) => isFigure8(last),
  },

  "out-of-order": {
    title: "The marker overtakes the token",
    poster: "violated",
    question: "What if messages arrive out of order during a backup?",
    premise: "P sends Q the only token, and then a marker to start a backup. The marker arrives first.",
    spotlight: { on: "channels", text: "The backup has no token at all" },
    without: ["order"],
    watch:
      "P sends the token and then starts a snapshot, but the channel is no longer FIFO. Watch which message arrives first.",
    steps: 5,
    script: [
      requestSend("P"),
      requestRecord("P"),
      deliverMarker("P", "Q"),
      deliverMarker("Q", "P"),
      deliverMessage("P", "Q"),
    ],
    moments: {
      violated: completeMoment("The snapshot is complete, without a token"),
    },
    claim:
      "The marker overtook the token, so Q closed the channel too early and the snapshot has no token. The algorithm depends on FIFO channels.",
    tryNext: { text: "Send the marker late instead", scenario: "late-marker" },
    shows: (last) => recordedTotal(Object.values(last.states)) === 0,
  },

  "late-marker": {
    title: "The marker is sent late",
    question: "Can a backup count one token twice?",
    premise: "P records that it has the only token. It passes the token to Q, and only then tells Q to record.",
    spotlight: { on: "Q copy", text: "One token, but the backup has two" },
    poster: "violated",
    without: ["first"],
    watch: "P records that it holds the token, then sends the token ahead of its marker. Watch what Q records.",
    steps: 7,
    script: [
      requestRecord("P"),
      requestSend("P"),
      cue.request("P", { type: "mark" }),
      deliverMessage("P", "Q"),
      deliverMarker("P", "Q"),
      cue.request("Q", { type: "mark" }),
      deliverMarker("Q", "P"),
    ],
    moments: {
      violated: completeMoment("The snapshot is complete, with two tokens"),
    },
    claim:
      "P and Q both recorded the same token. The marker must be the first message that a process sends after recording its state.",
    tryNext: { text: "Try to break the snapshot yourself", scenario: "goal-wrong" },
    shows: (last) => recordedTotal(Object.values(last.states)) === 2,
  },

  "either-side": {
    title: "The token follows the marker",
    question: "What if the token moves just after it was recorded?",
    watch: "P records that it holds the token, and then passes it on. Watch which reaches Q first.",
    steps: 5,
    script: [
      requestRecord("P"),
      requestSend("P"),
      deliverMarker("P", "Q"),
      deliverMessage("P", "Q"),
      deliverMarker("Q", "P"),
    ],
    moments: { complete: completeMoment("The snapshot is complete, with the token at P") },
    claim: "The token travelled behind the marker, so Q had recorded before it arrived. Only P's record contains it.",
    tryNext: { text: "Send the marker late instead", scenario: "late-marker" },
    shows: (last) => last.stateOf("P").recorded === "token" && recordedTotal(Object.values(last.states)) === 1,
  },

  finished: {
    title: "Is the task finished?",
    question: "What can a snapshot say about termination?",
    settings: { system: "task" },
    watch:
      "P starts a snapshot to detect termination, and finishes the task just afterwards. Watch what the snapshot reports.",
    steps: 4,
    script: [
      requestRecord("P"),
      cue.request("P", { type: "finish" }),
      deliverMarker("P", "Q"),
      deliverMarker("Q", "P"),
    ],
    moments: {
      done: { title: "The task is finished", when: (after) => isIn(after, "P", "finished") },
      outdated: completeMoment("The snapshot reports the task as unfinished"),
    },
    claim:
      "The snapshot reports an unfinished task that has since finished. For a stable property, “no” can be out of date, but “yes” cannot.",
    tryNext: { text: "Let the marker overtake a message", scenario: "out-of-order" },
    shows: (last) => isIn(last, "P", "finished") && last.stateOf("P").recorded === "task",
  },

  "goal-wrong": {
    title: "Goal: a snapshot without the token",
    steps: 0,
    watch: "You control this run. Choose who starts the snapshot, who sends the token, and when each message arrives.",
    settings: { sends: 2 },
    goal: {
      title: "Complete a snapshot that contains no token, or two.",
      property: "total",
      hint: "Try it by hand, then run the checker. If it proves impossible, switch off a rule and try again.",
    },
    claim: "Nothing has been recorded yet, and the rest is up to you.",
    tryNext: { text: "Allow messages to overtake each other", breakRule: "order" },
    shows: (last) => last.steps.length === 0 && Object.values(last.states).every(({ recorded }) => recorded === null),
  },
};
