import {
  crash,
  cutLink,
  drop,
  healLink,
  pause,
  request,
  restart,
  resume,
  type Scenario,
  type Step,
  type Trace,
} from "../lab-kit";
import { controller, type KafkaTypes } from "./state";

type Event = Step<KafkaTypes>;
type Point = Event | Trace<KafkaTypes>;

const produce = (at: number, broker: string) => request(at, broker, { type: "produce" } as const);
const partitionRecord = ({ stateOf }: Point) => stateOf(controller).partition;
const logOf = (broker: string, { stateOf }: Point) => stateOf(broker).log.join();
const reaches =
  (broker: string, hw: number) =>
  ({ states }: Point) =>
    (states[broker]?.hw ?? 0) >= hw;
const leads =
  (broker: string) =>
  ({ stateOf }: Point) =>
    stateOf(broker).role === "leader";
const truncates = ({ node, previous, stateOf }: Event) =>
  !!node && stateOf(node).log.length < previous.stateOf(node).log.length;
const rejoins = ({ node, message }: Event) => node === "B" && message?.type === "LeaderAndIsr";
const isRefused = ({ request: sent, node, previous, stateOf }: Event) =>
  !!sent && !!node && stateOf(node).log.length === previous.stateOf(node).log.length;
const isSentToLoneLeader = (step: Event) => !!step.request && partitionRecord(step).isr.length === 1;
const epochChanges = (step: Event) => partitionRecord(step).epoch > 0;

/** B acknowledges the second message and restarts before it hears of the commit. Meanwhile, A fails. */
const restartThenElection = [produce(0, "A"), produce(200, "A"), crash(245, "B"), crash(320, "A"), restart(400, "B")];

export const scenarios: Readonly<Record<string, Scenario<KafkaTypes>>> = {
  replicate: {
    title: "Two messages are replicated",
    question: "When is a message committed?",
    premise: "All three replicas have “buy tea”, and the consumer can read it. So far, only the leader knows that.",
    poster: "committed",
    watch: "Each follower learns of a commit one round trip after it has the message.",
    steps: 18,
    schedule: [produce(0, "A"), produce(300, "A")],
    moments: {
      committed: { title: "A commits the first message", when: reaches("A", 1) },
      known: { title: "B learns of the commit", when: reaches("B", 1) },
      second: { title: "A commits the second message", when: reaches("A", 2) },
    },
    claim:
      "A committed each message once both followers had fetched past it. The followers learnt of the commit only afterwards.",
    shows: (run) => reaches("C", 2)(run) && run.steps.some((step) => reaches("A", 2)(step) && !reaches("B", 2)(step)),
    tryNext: { text: "Cut off a follower", scenario: "slow-follower" },
  },
  "slow-follower": {
    title: "A follower falls behind",
    question: "What happens to writes when one follower falls behind?",
    premise: "“paid” has reached A and B, but C is cut off. The producer is waiting for its confirmation.",
    opens: true,
    watch: "C will be cut off from the leader, A. Watch what that does to the next message.",
    steps: 34,
    schedule: [produce(0, "A"), cutLink(200, "A", "C"), produce(250, "A"), healLink(1750, "A", "C")],
    moments: {
      stalled: { title: "Only B has acknowledged the message", when: ({ stateOf }) => stateOf("A").fetched["B"] === 2 },
      shrunk: {
        title: "C no longer counts as in sync",
        subjects: { shapes: ["C"] },
        meanwhile: "C's fetches never arrive, so A asks the controller to drop it from the in-sync replicas (ISR).",
        when: (step) => partitionRecord(step).version === 1,
      },
      committed: { title: "A commits without C", when: reaches("A", 2) },
      rejoined: {
        title: "C has caught up, so commits wait for it again",
        subjects: { shapes: ["C"] },
        meanwhile: "The link is restored. C fetches again, and A asks the controller to take it back.",
        when: (step) => partitionRecord(step).version === 2,
      },
    },
    predictions: {
      majority: {
        ask: "B's fetch is about to tell A that two of the three replicas have “paid”. Does A commit it?",
        when: ({ stateOf }) => stateOf("A").fetched["B"] === 2,
        answers: [
          { text: "Yes, because a majority has it", holds: reaches("A", 2) },
          {
            text: "No, A waits for C",
            reason:
              "C still counts as in sync, so it could be the next leader. A must wait until C has the message or has been removed.",
          },
        ],
      },
    },
    claim:
      "One slow follower held up the commit until the controller had removed it from the ISR. It rejoined once it had caught up.",
    shows: (run) =>
      partitionRecord(run).isr.length === 3 &&
      run.steps.find(reaches("A", 2))?.stateOf(controller).partition.isr.join() === "A,B",
    tryNext: { text: "Let the leader shrink the ISR on its own", breakRule: "recorded" },
  },
  "two-failures": {
    title: "Two of three brokers fail",
    question: "Can three replicas survive two failures?",
    watch: "With majority quorums, it would stop here. Watch C carry on alone.",
    steps: 20,
    schedule: [produce(0, "A"), crash(200, "A"), crash(210, "B"), produce(2500, "C")],
    moments: {
      failed: { title: "A and B have both crashed", when: ({ down }) => down.length === 2 },
      committed: {
        title: "C commits on its own",
        meanwhile: "A and B miss their heartbeats, so the controller makes C the leader.",
        when: reaches("C", 2),
      },
    },
    claim:
      "Three replicas survived two failures without losing a message, because the controller chose the leader and C needed no votes.",
    shows: (run) => run.down.length === 2 && reaches("C", 2)(run),
  },
  "old-leader": {
    title: "An old leader returns",
    question: "What does a returning leader do with its extra messages?",
    watch: "A crashes with a message that B never received, and B writes another at the same offset.",
    settings: { nodes: 3 },
    steps: 28,
    schedule: [
      produce(0, "A"),
      produce(200, "A"),
      drop(200, "A", "B"),
      crash(220, "A"),
      produce(2400, "B"),
      restart(2500, "A"),
    ],
    moments: {
      appended: { title: "A appends a second message", when: (step) => logOf("A", step) === "0,0" },
      diverged: {
        title: "The logs differ",
        meanwhile: "A crashes before B has a copy, and the controller makes B the leader.",
        when: (step) => logOf("B", step) === "0,1",
      },
      truncated: { title: "A truncates its log", when: truncates },
    },
    claim: "A discarded only the message that had never been committed, and the two logs are identical again.",
    shows: (run) => logOf("A", run) === "0,1" && logOf("B", run) === "0,1",
    tryNext: { text: "Restart a follower just before an election", scenario: "kip-101" },
  },
  "kip-101": {
    title: "A restart, then an election",
    question: "Can a restart lose a message that was already read?",
    premise:
      "The consumer has read “paid”, but B crashed before learning that it was committed. The leader, A, may fail next.",
    spotlight: { on: "B 1", text: "Keep it or discard it on restart?" },
    poster: "committed",
    watch: "B has the second message, which is committed, but its own high watermark does not say so yet.",
    settings: { nodes: 3 },
    steps: 18,
    schedule: restartThenElection,
    moments: {
      committed: { title: "A commits the second message", when: reaches("A", 2) },
      rejoins: { title: "B resumes as a follower", when: rejoins },
      elected: { title: "B becomes the leader", when: leads("B") },
    },
    predictions: {
      beyond: {
        ask: "B has restarted with a message beyond its own high watermark. What does it do with that message?",
        when: rejoins,
        answers: [
          { text: "It discards it, and will fetch it again", holds: truncates },
          {
            text: "It keeps it, and asks the leader",
            reason:
              "Each follower's high watermark lags behind the leader's, so the message may well be committed. Here it is.",
          },
        ],
      },
    },
    claim:
      "B would not truncate without an answer from the leader, so it still had the committed message when it was elected.",
    shows: (run) => leads("B")(run) && reaches("B", 2)(run),
    tryNext: { text: "Play the same failures before KIP-101", scenario: "before-kip-101" },
  },
  "before-kip-101": {
    title: "The same failures before KIP-101",
    question: "Is it safe to truncate to the high watermark?",
    watch: "This time B truncates to its own high watermark when it restarts.",
    settings: { nodes: 3 },
    without: ["epochs"],
    steps: 18,
    schedule: restartThenElection,
    moments: {
      truncated: { title: "B truncates its log", when: truncates },
      lost: { title: "B leads without the message", when: leads("B") },
    },
    claim: "B discarded a committed message and then became the leader, so the message is lost.",
    shows: (run) => leads("B")(run) && run.stateOf("B").log.length < run.stateOf("A").hw,
  },
  "last-replica": {
    title: "The last in-sync replica fails",
    question: "What if the only live replica is out of date?",
    premise: "A has crashed with the only copy of “buy tea”. B could take over, but the message would be lost.",
    spotlight: { on: "B", text: "Take over without “buy tea”, or wait for A?" },
    poster: "offline",
    watch: "B is alive, but it has left the ISR and lacks a committed message.",
    settings: { nodes: 3 },
    steps: 32,
    schedule: [cutLink(0, "A", "B"), produce(10, "A"), crash(1500, "A"), restart(3400, "A"), healLink(3400, "A", "B")],
    moments: {
      alone: { title: "A commits alone", when: reaches("A", 1) },
      offline: { title: "A's session expires", when: epochChanges },
      recovered: { title: "B catches up", when: reaches("B", 1) },
    },
    claim: "The partition was unavailable until A returned, which was the price of keeping the committed message.",
    shows: (run) => run.steps.some((step) => partitionRecord(step).leader === null) && reaches("B", 1)(run),
    tryNext: { text: "Allow an unclean election", breakRule: "clean" },
  },
  "acks-1": {
    title: "acks=1 loses a message",
    question: "What can a producer lose with acks=1?",
    watch: "A acknowledges the second message as soon as it has appended it, and crashes before B has fetched it.",
    settings: { nodes: 3, acks: "leader" },
    steps: 23,
    schedule: [produce(0, "A"), produce(200, "A"), drop(200, "A", "B"), crash(220, "A"), restart(2500, "A")],
    moments: {
      acknowledged: { title: "A acknowledges the second message", when: (step) => logOf("A", step) === "0,0" },
      lost: { title: "B leads without it", when: leads("B") },
      truncated: { title: "A discards the only copy", when: truncates },
    },
    claim:
      "The producer had its acknowledgement, but the message was never committed, and now no broker has it. With acks=all, the producer would have known to retry.",
    shows: (run) =>
      run.stateOf("A").acknowledged?.log.length === 2 && logOf("A", run) === "0" && logOf("B", run) === "0",
    tryNext: { text: "Require two in-sync replicas", scenario: "min-isr" },
  },
  "min-isr": {
    title: "min.insync.replicas=2",
    question: "Does acks=all mean that several brokers have the message?",
    watch: "Both followers fail, so “all in-sync replicas” comes to mean A alone.",
    settings: { minIsr: 2 },
    steps: 22,
    schedule: [crash(0, "B"), crash(0, "C"), produce(2400, "A"), restart(2500, "B"), produce(2800, "A")],
    moments: {
      alone: {
        title: "The ISR shrinks to A",
        meanwhile: "B and C crash, and the controller drops them from the in-sync replicas.",
        when: ({ stateOf }) => stateOf("A").partition.isr.length === 1,
      },
      refused: { title: "A refuses a message", when: isRefused },
      rejoined: { title: "B returns to the ISR", when: (step) => step.stateOf("A").partition.version === 3 },
      committed: { title: "A commits on two brokers", when: reaches("A", 1) },
    },
    predictions: {
      alone: {
        ask: "A is the only in-sync replica, and a producer sends it a message with acks=all. What does A do?",
        when: isSentToLoneLeader,
        answers: [
          { text: "It commits the message alone", holds: reaches("A", 1) },
          {
            text: "It appends the message and waits for a follower",
            holds: (step) => !isRefused(step) && !reaches("A", 1)(step),
          },
          {
            text: "It refuses the message",
            reason:
              "The ISR is smaller than min.insync.replicas. With the default of 1, A would have committed it alone.",
            holds: isRefused,
          },
        ],
      },
    },
    claim:
      "A refused to write until B was back in the ISR, so the acknowledged message is on two brokers. The setting trades availability for durability.",
    shows: (run) => run.steps.some(isRefused) && reaches("A", 1)(run) && logOf("B", run) === "0",
    tryNext: { text: "Let the last replica lose its data", scenario: "kip-966" },
  },
  "kip-966": {
    title: "The last replica standing loses data",
    question: "Can one power failure lose a message that two brokers have?",
    watch: "Both brokers have the message. B pauses and drops out of the ISR, and then A loses power.",
    settings: { nodes: 3, minIsr: 2, pageCache: true },
    steps: 27,
    schedule: [produce(0, "A"), pause(200, "B"), crash(2300, "A"), restart(2400, "A"), resume(2600, "B")],
    moments: {
      committed: { title: "The message is committed on both brokers", when: reaches("B", 1) },
      alone: { title: "B drops out of the ISR", when: (step) => partitionRecord(step).isr.length === 1 },
      erased: { title: "A restarts with an empty log", when: ({ kind }) => kind === "restart" },
      lost: { title: "A leads again", when: (step) => leads("A")(step) && step.stateOf("A").partition.epoch > 0 },
      truncated: { title: "B discards the last copy", when: (step) => step.node === "B" && truncates(step) },
    },
    claim:
      "A was the last in-sync replica, so it was elected with an empty log, and B truncated to match. One power failure lost a committed message, despite acks=all and min.insync.replicas=2 (KIP-966).",
    shows: (run) => run.steps.some(reaches("B", 1)) && logOf("A", run) === "" && logOf("B", run) === "",
  },
};
