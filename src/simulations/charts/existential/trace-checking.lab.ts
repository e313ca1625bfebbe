// Two anomalies that a checker misses if it looks only for stale reads, or traces only one object.
import { choiceOptions, defineStudy, parseGuide } from "../chart-kit";
import { traceCheckingCsvHeaders } from "../csv-headers";
import { anomaliesIn, type Settings } from "./histories";
import { historyPicture } from "./history-picture";

export default defineStudy<Settings>({
  id: "trace-checking",
  partOf: "existential",
  csvHeaders: traceCheckingCsvHeaders,
  title: "Checker blind spots",
  session: "s3",
  paper: "Lu et al., “Existential Consistency: Measuring and Understanding Consistency at Facebook”, SOSP 2015",
  summary: "Two short histories that violate consistency, and why a simple checker misses them.",
  simplifications: [
    "The histories are invented. The checker is based on the paper's abstract, talks and notes, not its full text.",
    "All clocks are exact.",
  ],
  parameters: {
    history: {
      kind: "choice",
      title: "History",
      help: "The recorded operations.",
      initial: "long-write",
      options: choiceOptions({ "long-write": "A slow write", "two-objects": "Two objects, three people" }),
    },
    merge: {
      kind: "switch",
      title: "Compare reads with each other",
      help: "When off, reads are compared with writes only.",
      initial: true,
    },
    traced: {
      kind: "choice",
      title: "Traced objects",
      help: "The objects whose requests are recorded.",
      initial: "both",
      options: choiceOptions({ x: "Only x", y: "Only y", both: "Both objects" }),
    },
    guarantee: {
      kind: "choice",
      title: "Consistency model",
      help: "The model that the checker tests.",
      initial: "linearizable",
      options: choiceOptions({ linearizable: "Linearizability", sequential: "Sequential consistency" }),
    },
  },
  measures: {
    found: { title: "Anomalies found", unit: "reads", exact: true, of: (settings) => anomaliesIn(settings).length },
  },
  findings: {
    merged: {
      title: "A new value followed by the old one",
      claim:
        "Q reads the old value after P has read the new one. The write has not finished yet, so a checker that only looks for stale reads finds nothing.",
      over: { parameter: "merge", measure: "found" },
      picture: historyPicture,
      controls: ["merge"],
      holds: (of) => of("found") === 1 && of("found", { merge: false }) === 0,
    },
    whole: {
      title: "An anomaly across two objects",
      claim:
        "C sees B's write but not the earlier write that B had read. Only a checker that traces both objects finds this.",
      at: { history: "two-objects", guarantee: "sequential" },
      over: { parameter: "traced", measure: "found" },
      picture: historyPicture,
      controls: ["traced", "guarantee"],
      holds: (of) => of("found") === 1 && of("found", { traced: "x" }) === 0 && of("found", { traced: "y" }) === 0,
    },
    "one-object": {
      title: "Objects can be checked one by one",
      claim: "If the store promises linearizability, a trace of x is enough to find the anomaly. A trace of y is not.",
      at: { history: "two-objects", traced: "x" },
      over: { parameter: "traced", measure: "found" },
      picture: historyPicture,
      controls: ["traced", "guarantee"],
      holds: (of) => of("found") === 1 && of("found", { traced: "y" }) === 0,
    },
  },
  guide: parseGuide(`
# Reads constrain other reads
Under linearizability, once any client has read the new value, no later read may return the old one, even if the write
is still in progress. A checker detects this only if it [merges each read with the write that it observed](merged).

# Sampling by object
The paper traces every request to a sample of objects. [That is enough for linearizability](one-object), which is a
local property and can be checked one object at a time. Sequential consistency is not local, so its violations can [span
several objects](whole).
`),
});
