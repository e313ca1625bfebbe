// The read-policy simulation: a replicated store whose histories are checked against eight consistency models.
import { protocol } from "../lab-kit";
import { measures } from "./measures";
import { inspect, label, narration } from "./narration";
import { phonesPicture } from "./phones-picture";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables, isConverging } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import {
  clientNames,
  readPolicies,
  regionLatency,
  replicas,
  type StoreTypes,
  stories,
  type StoryName,
  toDisplayText,
  lawPrefix,
} from "./state";
import { describeDivergence, models } from "./violations";

const storyTitles = Object.fromEntries(Object.entries(stories).map(([name, { title }]) => [name, title])) as Record<
  StoryName,
  string
>;

export default protocol<StoreTypes>({
  title: "Consistency models",
  session: "s2",
  paper: "Lamport, “The Part-Time Parliament”, TOCS 16(2), 1998, §3.3.4",
  summary:
    "Three replicas keep the same value, so that people can read whichever one is nearby. Compare six ways to read it, and see which anomalies each exposes.",
  simplifications: [
    "The leader is never replaced, so the simulation cannot show that reading through the log also guards against a deposed leader.",
    "The consistency models judge only what clients observe. A client that goes back to an older write by somebody else may be unable to tell; the session guarantee is then reported as no longer checked. Equal values can hide an anomaly too, with the same verdict.",
    "Clients always retry at the same replica, so they wait for one that is down.",
    "There is only one object, so the ordering of writes to different objects is not shown.",
  ],
  nodes: {
    title: "Replicas (three) and people",
    min: 4,
    initial: 5,
    names: [...replicas, ...clientNames],
  },
  settings: {
    reads: {
      title: "Read policy",
      help: "Which replicas a reader asks.",
      initial: "leader",
      options: readPolicies,
    },
    story: {
      title: "Object",
      help: "What the people read and change.",
      initial: "law",
      options: storyTitles,
    },
    operations: { title: "Operations per person", min: 1, initial: 20, max: 2000 },
    unasked: {
      title: "Automatic operations",
      min: 0,
      initial: 0,
      max: 2000,
      help: "How many operations each person performs automatically.",
      most: ({ operations }) => Number(operations),
    },
    pace: {
      title: "Replication time per write (ms)",
      min: 0,
      initial: 0,
      max: 1000,
      help: "Writes that arrive faster than this wait in a queue.",
    },
    retries: {
      title: "Retry lost messages",
      initial: true,
      help: "Requests and updates are resent every 500 ms until they are acknowledged. Replicas ignore duplicates.",
    },
  },
  assumptions,
  faults: { crashes: 1, drops: 2, cuts: 2 },
  copies: "resend",
  // The other read policies give up some of the guarantees.
  assumes: ({ reads }) => reads === "log" || reads === "leader",
  smallest: { nodes: 5, reads: "leader", operations: 1, retries: false },
  rules,
  latency: regionLatency,
  ...handlers,
  historyVariables,
  project: (state, id) =>
    state.role === "replica" ? state : { role: state.role, id, nth: state.nth, session: state.session },
  invariants: {
    ...models,
    eventual: {
      title: "Eventual: once replication has finished, the replicas agree",
      whenQuiet: true,
      violated: (_, world) => describeDivergence(world),
      holds: isConverging,
    },
  },
  reachable: {
    read: {
      title: "A read returns a value",
      history: (events) => events.some((event) => event.type === "answer" && typeof event.output === "string"),
    },
  },
  measures,
  narration,
  status(state) {
    if (state.role === "replica") return toDisplayText(state.copy.value ?? "no value yet");
    if (state.open) return "waiting";
    return state.screen === "" ? "has not looked" : `“${toDisplayText(state.screen).replace(lawPrefix, "")}”`;
  },
  inspect,
  label,
  picture: (states, view) => phonesPicture(view) ?? picture(states, view),

  formerDefaults: [{ settings: { retries: false } }],
  situation,
  play,
  featured: ["back-in-time", "nearest-ledger", "number-told", "seat-sold-twice"],
  scenarios,
});
