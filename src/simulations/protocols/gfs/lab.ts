// The GFS simulation: its settings.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { inspect, messageLabel, narration, status } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { formerDefaults, scenarios } from "./scenarios";
import { chunkTint, fileSize, type GfsTypes, hasScanned, leaseTime, rangeSize } from "./state";
import { invariants } from "./violations";

const names = ["Master", "Ann", "S1", "S2", "Bob", "S3", "S4"];
const cluster = [...names, "S5", "S6", "S7", "S8"];

export default protocol<GfsTypes>({
  title: "GFS",
  summary: "GFS stores huge files on cheap servers, three replicas each, and lets many clients append.",
  paper: "Ghemawat, Gobioff, Leung, “The Google File System”, SOSP 2003",
  session: "gfs",
  simplifications: [
    "Mutations go to one chunk, which never fills up, and offsets count records. A chunkserver buffers one record per client, and a read returns the whole chunk.",
    "The whole file is only read. Its client asks about one chunk at a time, where a real one would ask about several, and the master's table survives a crash.",
    "A client caches the locations for its reads for two seconds, and the closest replica is the first in the list. For a mutation, it always asks the master.",
    "A lease lasts one second instead of 60 and is not extended. Clocks agree, and the master logs when the lease expires.",
    "There are no HeartBeats: the master notices failures, and re-replicates, only when it grants a lease.",
    "Only the last replica in the chain acknowledges the data. Errors are not reported, so a client times out and starts again at step 1.",
    "A secondary holds a write that arrives early for up to 200 ms, but applies an append at once. It refuses a serial number below the last one that it applied. The paper does not say how gaps are handled.",
    "If a replica does not confirm a version number, the master raises it again. The paper does not cover this case.",
  ],
  nodes: {
    title: "Nodes",
    names,
    initial: 7,
    min: 4,
    select: { max: names.length, nodes: (count, { wholeFile }) => (wholeFile ? cluster : names.slice(0, count)) },
  },
  settings: {
    wholeFile: {
      title: "Read a whole file",
      help: "Six chunks on eight chunkservers, instead of one chunk.",
      initial: false,
    },
    readSize: {
      title: "Length of the read",
      min: rangeSize,
      max: fileSize,
      step: rangeSize,
      unit: "MB",
      initial: fileSize,
      applies: ({ wholeFile }) => wholeFile,
    },
    mutation: {
      title: "Mutation",
      options: { append: "Record append", write: "Write at offset 0" },
      initial: "append",
    },
    reads: { title: "Reads per client", min: 0, max: 9, initial: 9 },
    attempts: {
      title: "Attempts per client",
      min: 1,
      max: 999,
      initial: 999,
      help: "A bound that keeps the search finite.",
    },
    fastNetwork: {
      title: "Fast network",
      help: "A message takes about 5 ms, and a writer retries after 300 ms instead of 700.",
      initial: false,
    },
    holdsWrites: {
      title: "Secondaries hold a write that arrives early",
      initial: true,
      help: "Off only in runs that were saved when a secondary applied such a write at once.",
      applies: ({ holdsWrites }) => !holdsWrites,
    },
    readsChecked: {
      title: "Replicas always check a reader's version",
      initial: false,
      help: "On only in runs that were saved when a stale replica refused reads even without stale replica detection.",
      retired: true,
    },
  },
  assumptions,
  faults: { crashes: 1, drops: 1, cuts: 1 },
  crashable: ["Master", "S1", "S2", "S3", "S4"],
  latency: ({ settings }) => (settings.fastNetwork ? [4, 6] : [15, 40]),
  bounds: ["attempts"],
  smallest: { nodes: 4, reads: 0, attempts: 2, crashes: 1 },
  times: [0, leaseTime],
  rules,
  ...handlers,

  historyVariables,
  invariants,
  reachable: {
    done: {
      title: "Ann's mutation succeeds, or the whole file's read does",
      holds: (_, run) => run.stateOf("Ann").offset !== null || hasScanned(run),
    },
  },

  status,
  inspect,
  legend: { colour: "client or chunk", dashed: "pushed to a buffer" },
  tints: ["Ann", "Bob", ...[0, 1, 2, 3, 4, 5].map(chunkTint)],
  picture,
  label: messageLabel,
  narration,
  situation,
  ending,
  play,
  scenarios,
  featured: ["figure-2", "whole-file", "duplicate", "stale", "stale-read"],
  formerDefaults,
});
