// The runs that the guide's switches replay. In each, B misses a message and is then the first in line to lead.
import { crash, cue, drop, receives, request, type Scenario, type Step, type World } from "../lab-kit";
import { controller, type KafkaTypes } from "./state";

type Cluster = World<KafkaTypes>;

const produce = cue.request("A", { type: "produce" });
/** Delivers A's response to each follower, and then each follower's next fetch. */
const roundTrip = (...followers: readonly string[]) => [
  ...followers.map((follower) => cue.deliver("FetchResponse", "A", follower)),
  ...followers.map((follower) => cue.deliver("Fetch", follower, "A")),
];
const announceTo = (broker: string) => cue.deliver("LeaderAndIsr", controller, broker);
const failOver = [cue.crash("A"), cue.timer(controller, "A"), announceTo("B")];

/** The first message is committed. B is then cut off from the second, and A asks for its removal. */
const untilShrinkRequest = [
  produce,
  ...roundTrip("B", "C"),
  ...roundTrip("B", "C"),
  cue.cutLink("A", "B"),
  produce,
  cue.drop("FetchResponse", "A", "B"),
  ...roundTrip("C"),
  cue.timer("A", "lag"),
];

const isLeader = (broker: string) => (world: Cluster) => world.stateOf(broker).role === "leader";
const hasReceipt = (offset: number) => (world: Cluster) => world.stateOf("A").fetched["C"] === offset;
const stalling = {
  settled: {
    title: "Every broker knows that the first message is committed",
    when: (step: Step<KafkaTypes>) => step.stateOf("C").hw === 1 && step.stateOf("A").held.length === 2,
  },
  stalled: { title: "Only C has acknowledged the second message", when: hasReceipt(2) },
};

export const storyScenarios: Readonly<Record<string, Scenario<KafkaTypes>>> = {
  "early-crash": {
    title: "The leader fails before a commit",
    question: "Is a copy on two of three brokers enough?",
    watch: "B's copy is lost, and A crashes. Watch whom the controller elects.",
    steps: 7,
    script: [produce, cue.drop("FetchResponse", "A", "B"), ...roundTrip("C"), ...failOver],
    moments: {
      majority: { title: "A knows that two of the three brokers have the message", when: hasReceipt(1) },
      elected: { title: "B becomes the leader", when: isLeader("B") },
    },
    claim: "B leads without the message, but A had not committed it, so nobody was promised it.",
    shows: (run) => isLeader("B")(run) && run.stateOf("A").hw === 0,
    tryNext: { text: "Commit without waiting", breakRule: "allInSync" },
  },
  "lost-copy": {
    title: "The leader fails before a follower asks again",
    watch: "B's copy is lost. B will repeat its fetch with its next heartbeat, but A crashes first.",
    steps: 16,
    schedule: [request(800, "A", { type: "produce" }), drop(800, "A", "B"), crash(900, "A")],
    moments: { elected: { title: "B becomes the leader", when: isLeader("B") } },
    claim: "A was still waiting for B, so the message that B lacks had never been committed.",
    shows: (run) => isLeader("B")(run) && run.stateOf("B").log.length === 0 && run.stateOf("A").hw === 0,
    tryNext: { text: "Commit without waiting", breakRule: "allInSync" },
  },
  "left-behind": {
    title: "Only an outdated replica survives",
    question: "May a replica that has left the ISR lead?",
    watch: "B is cut off and leaves the ISR. Then both of the other brokers crash.",
    steps: 22,
    script: [
      ...untilShrinkRequest,
      cue.deliver("AlterIsr", "A", controller),
      announceTo("A"),
      cue.crash("C"),
      cue.crash("A"),
      cue.timer(controller, "C"),
      cue.timer(controller, "A"),
      announceTo("B"),
    ],
    moments: {
      ...stalling,
      committed: { title: "A commits without B", when: ({ stateOf }) => stateOf("A").hw === 2 },
      offline: { title: "B learns the result of the election", when: receives("LeaderAndIsr", "B") },
    },
    claim: "The partition has no leader, because the only live broker lacks a committed message.",
    shows: (run) => run.stateOf("A").hw === 2 && run.stateOf("B").partition.leader === null,
    tryNext: { text: "Allow an unclean election", breakRule: "clean" },
  },
  unrecorded: {
    title: "A follower's removal is never recorded",
    question: "Why does the leader wait for the controller's answer?",
    watch: "A asks for B to be removed from the ISR, but the request is lost and A crashes.",
    steps: 19,
    script: [...untilShrinkRequest, cue.drop("AlterIsr", "A", controller), ...failOver],
    moments: { ...stalling, elected: { title: "B becomes the leader", when: isLeader("B") } },
    claim: "B still counted as in sync, and was elected. A had gone on waiting for it, so nothing committed was lost.",
    shows: (run) => isLeader("B")(run) && run.stateOf("A").hw === 1,
    tryNext: { text: "Let the leader shrink the ISR on its own", breakRule: "recorded" },
  },
};
