// The Chord simulation: a ring of nodes, each of which knows only a few others.
import { messagesSent, protocol } from "../lab-kit";
import { ending } from "./ending";
import { presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables, successorCycles } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type ChordTypes, figure4Ring, joiningNode, keys, sortByRingId } from "./state";
import { storyScenarios } from "./story-scenarios";
import { invariants } from "./violations";

export default protocol<ChordTypes>({
  title: "Chord",
  session: "chord",
  paper: "Stoica and others, “Chord: A Scalable Peer-to-peer Lookup Protocol”, IEEE/ACM ToN, 2003",
  summary: "Chord finds which machine holds a key, although each machine knows only a few of the others.",
  simplifications: [
    "Identifiers run from 0 to 63, and successor lists have two entries.",
    "So that runs end, nodes stabilise when a neighbour fails or when you tell them to, rather than periodically. The messages Failed and Changed stand in for the timer. Until the repair, a lookup can name a node that has failed.",
    "Fingers are never refreshed, and nodes store no data.",
    "As in §IV.E.3, a node that times out tries its next best finger or successor. The acknowledgements that this needs are our addition, as is falling back on a finger when the whole successor list has failed.",
    "The answer to a lookup goes straight to its origin, whereas in the paper it retraces the query's path (§IV.C).",
    "A node can time out on a neighbour that is merely slow, a case that the paper's theorems do not cover.",
    "A failed node rejoins only when you tell it to, and has no fingers afterwards. The checker does not try rejoining.",
  ],
  nodes: {
    title: "Nodes on the ring",
    names: sortByRingId([...figure4Ring, joiningNode]),
    min: 3,
    initial: 10,
    select: {
      max: figure4Ring.length,
      nodes: (count, { joins }) => sortByRingId([...figure4Ring.slice(0, count), ...(joins > 0 ? [joiningNode] : [])]),
    },
  },
  settings: {
    joins: {
      title: "New nodes",
      min: 0,
      max: 1,
      initial: 0,
      help: "Set to 1 to add N26, which starts outside the ring and can join it.",
    },
    fingers: { title: "Fingers", initial: true, help: "Each node keeps shortcuts to distant nodes." },
    retries: {
      title: "Lookup retries",
      initial: true,
      help: "After a timeout, a lookup tries another route.",
    },
    repair: {
      title: "Automatic repair",
      initial: true,
      help: "When a node fails, its neighbours stabilise and close the gap.",
    },
    key: {
      title: "Key",
      help: "The key that clients look up.",
      initial: "54",
      options: Object.fromEntries(keys.map((key) => [key, `${key}`])),
    },
    lookups: {
      title: "Lookups per node",
      min: 0,
      max: 99,
      initial: 9,
      help: "The most lookups that clients can start at each node.",
    },
    rounds: {
      title: "Stabilisation rounds per node",
      min: 0,
      max: 99,
      initial: 9,
      help: "The most times that each node can check its successor or predecessor.",
    },
    timeouts: {
      title: "Timeouts per node",
      min: 0,
      max: 99,
      initial: 9,
      help: "The most times that each node can time out waiting for a reply.",
    },
  },
  latency: [10, 30],
  copies: "unlimited",
  assumptions,
  faults: { crashes: 2, drops: 2, cuts: 2 },
  bounds: ["rounds", "timeouts"],
  smallest: { nodes: 3, joins: 1, lookups: 0, rounds: 1, timeouts: 0, retries: false, repair: false, crashes: 1 },
  rules,
  ...handlers,
  historyVariables,
  invariants,
  reachable: {
    whole: {
      title: "All nodes are on the ring",
      holds: (all, { states }) => successorCycles(states)[0]?.length === all.length,
    },
  },
  measures: { messages: messagesSent("Messages sent") },
  picture,
  tints: ["lookup", "key"],
  ...presenter,
  situation,
  formerDefaults: [
    {
      settings: { retries: false, repair: false },
      scenarios: { lookup: { steps: 4 }, "no-fingers": { steps: 10 }, "failed-finger": { steps: 12 } },
    },
  ],
  ending,
  play,
  scenarios: { ...scenarios, ...storyScenarios },
  featured: ["lookup", "no-fingers", "failed-finger", "join", "real-failures"],
});
