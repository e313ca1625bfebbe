// The logical-clocks simulation: settings and goals. One protocol covers plain events, mutual
// exclusion and telephone calls; a setting limits each, possibly to zero.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { measures } from "./measures";
import { presenter, relationLayers, vocabularies } from "./narration";
import { picture } from "./picture";
import { firstMoves } from "./lesson";
import { play, situation } from "./play";
import { assumptions, projectNode, updateHistory } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { type ClocksTypes, telephone } from "./state";
import { invariants } from "./violations";

const processes = Array.from({ length: 16 }, (_, at) => `P${at}`);

export default protocol<ClocksTypes>({
  ...handlers,
  title: "Logical clocks",
  session: "s4",
  paper: "Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, CACM 21(7), 1978",
  summary:
    "Lamport clocks let computers agree on an order of events without knowing the time. Compare timestamps with “happened before”, " +
    "use them for mutual exclusion, and cause an anomaly with a telephone call.",
  simplifications: [
    "Each step of a process, such as receiving a request and acknowledging it, is one event with one timestamp.",
    "The resource is drawn as a shared photo album. A process holds it for 20 ms, and has at most one request outstanding.",
    "Vector clocks came after the paper and are shown only for comparison.",
    "A telephone call passes through a node outside the system and counts only towards the bold arrow. The friend makes a request immediately.",
    "A failed process keeps its state, and messages to it wait until it restarts. As the paper assumes, no " +
      "message is lost unless you switch that rule off.",
  ],
  nodes: {
    setting: "processes",
    title: "Processes",
    names: processes,
    initial: 3,
    extra: ({ calls }) => (calls > 0 ? [telephone] : []),
  },
  settings: {
    events: {
      title: "Events per process",
      min: 0,
      initial: 0,
      max: 999,
      help: "The number of internal events and ordinary messages that each process may initiate.",
    },
    requests: {
      title: "Requests per process",
      min: 0,
      initial: 2,
      max: 999,
      help: "How many times each process may request the resource. With 0, there is no resource.",
    },
    askers: {
      title: "Requesting processes",
      min: 1,
      initial: processes.length,
      max: processes.length,
      help: "The number of processes, counting from P0, that may request the resource.",
      most: ({ processes }) => Number(processes),
    },
    calls: {
      title: "Calls per process",
      min: 0,
      initial: 0,
      max: 999,
      help: "The number of telephone calls that each process's user may make about a pending request.",
    },
    headStart: {
      title: "P0's initial clock",
      min: 0,
      initial: 0,
      max: 99,
      help: "The paper lets a clock start at any value.",
      applies: ({ headStart }) => headStart > 0,
    },
    ties: {
      title: "Tie-breaking",
      initial: "fixed",
      help: "Decides which of two events with the same timestamp comes first.",
      options: {
        fixed: "Fixed process order",
        rotating: "Rotating order (footnote 3)",
        random: "Hash of the timestamp (not in the paper)",
      },
    },
    sparing: {
      title: "Omit redundant acknowledgments",
      initial: false,
      help: "Skip the acknowledgment if the requester has already been sent a message with a later timestamp.",
    },
    latency: {
      title: "Message delay",
      initial: "uneven",
      help: "The one-way latency of a message.",
      options: { uneven: "10 to 60 ms, at random", even: "Always 30 ms" },
    },
    // Only the picture beside the paper reads this, for the passages that come before queues and the total order.
    messagesOnly: { title: "Draw only the messages", initial: false, applies: () => false },
  },
  faults: { drifts: 0, crashes: 0 },
  faultRates: ({ rules }) => (rules.arrival ? {} : { drops: 0.05 }),
  copies: "unlimited",
  latency: ({ settings }) => (settings.latency === "uneven" ? [10, 60] : { kind: "constant", each: 30 }),
  smallest: { processes: 3, askers: 2, events: 0, requests: 1, calls: 0 },

  rules: { ...rules, ...proposals },

  historyVariables: { history: updateHistory },
  project: projectNode,
  assumptions,
  invariants,
  reachable: {
    granted: { title: "A request is granted", holds: (all) => all.some(({ served }) => served) },
  },
  eventually: {
    served: {
      title: "Every requesting process is granted the resource",
      // Requests are finite, so a process that is not served waits for ever.
      recurrence: "eventually always",
      holds: (up) => up.every(({ asks, granted }) => granted || !asks),
    },
  },

  measures,
  ...presenter,
  vocabularies,
  scenarios,

  tints: processes.slice(0, 3),
  picture,
  situation,
  ending,
  play: { ...play, firstMoves },
  featured: ["space-time", "three-ask", "telephone", "one-silent", "telephone-by-hand"],
  layers: relationLayers,
});
