// The physical-clocks simulation: settings.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { measures } from "./measures";
import { narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, updateTimeline } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { formatClock, formatSpan, maxDriftRate, type PhysicalTypes } from "./state";
import { invariants } from "./violations";

const processes = ["P0", "P1", "P2", "P3", "P4", "P5"];

export default protocol<PhysicalTypes>({
  ...handlers,
  title: "Physical clocks",
  session: "s4",
  paper: "Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, CACM 21(7), 1978",
  summary:
    "Computers keep their drifting clocks close by telling each other the time. See how large their skew can grow, and when it puts an effect before its cause.",
  simplifications: [
    "Each crystal has a constant drift rate, chosen at random for the run.",
    "An event takes no time, and two events of one process may have equal timestamps.",
    "The checker tries events only at 0, 1 and 2 ms. It ignores drift, so the clocks differ only in their initial offsets.",
    "The option to ignore clocks that are far ahead is not in the paper.",
  ],
  nodes: { setting: "processes", title: "Processes", names: processes, initial: 3 },
  settings: {
    apart: {
      title: "Initial skew (ms)",
      min: 0,
      initial: 0,
      max: 100_000,
      help: "The largest difference between two clocks at the start of the run.",
    },
    drift: {
      title: "Clock drift κ (µs per second)",
      min: 1,
      initial: 200,
      max: 100_000,
      help: "The most that a crystal can gain or lose per second. Lamport assumes 1 µs, and TrueTime 200 µs.",
    },
    every: {
      title: "Message interval τ (ms)",
      min: 10,
      initial: 30_000,
      max: 1_000_000,
      help: "How often each process sends its clock reading to its neighbours.",
    },
    least: {
      title: "Minimum message delay μ (ms)",
      min: 0,
      initial: 10,
      max: 100_000,
      help: "The known part of the delay, which a receiver adds to each timestamp.",
    },
    spread: {
      title: "Unpredictable delay ξ (ms)",
      min: 0,
      initial: 1,
      max: 10_000,
      help: "Jitter: the most that a message can be delayed beyond the minimum. A receiver cannot correct for it.",
    },
    links: {
      title: "Network",
      initial: "all",
      help: "Determines which processes exchange clock readings.",
      options: { all: "Fully connected", line: "A line" },
    },
    messages: {
      title: "Messages per process",
      min: 0,
      initial: 20,
      max: 1000,
      help: "How many times each process sends its clock reading.",
    },
    events: {
      title: "Events per process",
      min: 0,
      initial: 0,
      max: 20,
      help: "The number of internal events that each process may have.",
    },
    calls: {
      title: "Calls per process",
      min: 0,
      initial: 0,
      max: 999,
      help: "The number of telephone calls that each process's user may make.",
    },
    refuse: {
      title: "Ignore clocks far ahead",
      initial: false,
      help: "Ignore messages from a clock that is more than five minutes ahead.",
    },
  },
  faults: { skews: 0, drifts: 0 },
  copies: "unlimited",
  times: [0, 1, 2],
  latency: ({ settings: { least, spread } }) => [least, least + spread],
  clockErrors: ({ settings }) => ({ skew: 0, drift: maxDriftRate(settings) }),
  bounds: ["messages"],
  smallest: { processes: 2, apart: 2, least: 0, spread: 0, drift: 1, messages: 1, events: 1, calls: 1 },
  rules,

  historyVariables: { timeline: updateTimeline },
  assumptions,
  invariants,
  reachable: {
    forward: {
      title: "A clock is set forward",
      holds: (all) => all.some(({ timeline }) => timeline.wasSetForward),
    },
  },

  measures,
  narration,
  tints: processes,
  // The reading at the latest event, because a node's state does not know the current time.
  status: ({ stamp, calling }) =>
    calling ? `waits to telephone ${calling.to}` : stamp === null ? "" : `showed ${formatClock(stamp)}`,
  inspect: ({ ahead, stamp }) => [
    { label: "offset", value: formatSpan(ahead) },
    { label: "latest event", value: stamp === null ? "–" : formatClock(stamp) },
  ],
  label: ({ type, stamp }) => (type === "time" ? { detail: formatClock(stamp), says: "my time" } : ""),
  picture,
  formerDefaults: [
    {
      scenarios: {
        "goal-anomaly": { settings: { processes: 2, apart: 2, spread: 0, drift: 1, calls: 1, messages: 0 } },
      },
    },
  ],
  situation,
  ending,
  play,
  featured: ["two-clocks", "an-hour-ahead", "telephone", "set-back", "patience"],
  scenarios,
});
