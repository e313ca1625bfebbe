// A match score on two replicas, judged by whether a single copy could have given the same answers.
import { type NumberSetting, protocol } from "../lab-kit";
import { ending } from "./ending";
import { narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, invariants } from "./properties";
import { handlers } from "./protocol";
import { formerDefaults, scenarios } from "./scenarios";
import { type OneCopyTypes, score, store } from "./state";

const dot = (who: string, step: number): NumberSetting<OneCopyTypes> => ({
  title: `${who}'s dot`,
  help: "How far along its bar the latest call takes effect.",
  unit: "%",
  min: step,
  max: 100 - step,
  step,
  initial: 50,
  applies: ({ workload, byHand }) => workload === "overlap" && byHand,
});

export default protocol<OneCopyTypes>({
  title: "Two replicas, one copy",
  summary:
    "A match score is kept in London and Sydney, and should look like a single copy. Ann updates it while Ben and Cat read it.",
  simplifications: [
    "Ann is the only writer, so the replicas can lag but never conflict. Each client makes at most three calls.",
    "Both replicas and their FIFO link are one node. Nothing crashes, and the link is cut only in the partition workload.",
    "A read that asks the primary takes one step, unless the link is cut.",
    "To compare two read policies in one run, Ben follows the weaker and Cat the stronger.",
    "The queue histories are fixed inputs, from Figure 1 of Herlihy and Wing's paper. No queue is simulated.",
  ],
  nodes: [store],
  tints: [score(0), score(1), score(2)],
  settings: {
    workload: {
      title: "Workload",
      initial: "overlap",
      options: {
        overlap: "A slow write",
        stale: "A quick write",
        session: "Readers change replica",
        partition: "A link that can be cut",
        converge: "Two writes",
        queues: "Four queue histories",
      },
    },
    reads: {
      title: "Read policy",
      initial: "primary",
      options: { primary: "Ask the primary", local: "Nearest replica" },
      applies: ({ workload }) => workload !== "queues",
    },
    byHand: {
      title: "Place the dots by hand",
      help: "Otherwise, a search places them.",
      initial: false,
      applies: ({ workload }) => workload === "overlap",
    },
    annsDot: dot("Ann", 2),
    bensDot: dot("Ben", 10),
    catsDot: dot("Cat", 10),
  },
  rules: {
    session: {
      title: "Wait for the session",
      statement: "A replica answers Cat only once it has every write that she has seen.",
      withoutIt: "it answers at once.",
      applies: ({ workload, reads }) => workload === "session" && reads === "local",
      protects: "monotonic",
      settings: { workload: "session", reads: "local" },
      cause: () => "Cat saw the new score in London. Sydney then answered her before the same update had reached it.",
    },
    confirm: {
      title: "Check with London first",
      statement: "Sydney checks with London before it answers a read.",
      withoutIt: "it answers from its own replica.",
      applies: ({ workload }) => workload === "partition",
      protects: "linearizable",
      settings: { workload: "partition" },
      cause: () => "London had confirmed Ann's write. Sydney had not heard of it, and answered without asking.",
    },
  },
  assumptions,
  ...handlers,

  invariants,
  reachable: {
    replicated: {
      title: "A write reaches Sydney, or the first queue history is judged",
      holds: (_, { stateOf, settings }) =>
        settings.workload === "queues" ? stateOf(store).now > 1 : stateOf(store).sydney > 0,
    },
  },

  narration,
  inspect: ({ london, sydney, link }) => [
    { label: "London", value: score(london), tint: score(london) },
    { label: "Sydney", value: score(sydney), tint: score(sydney) },
    { label: "link", value: link },
  ],
  picture,
  situation,
  ending,
  play,
  featured: ["linearizability", "sequential", "cap", "eventual"],
  formerDefaults,
  scenarios,
});
