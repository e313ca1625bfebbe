// A tiny key-value store with a write-ahead log, over a data file, an LSM tree or a B-tree.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { engine, groceries, type StorageTypes, TABLET_FILES_MAX } from "./state";
import { tabletScenarios } from "./tablet-scenarios";
import { invariants } from "./violations";

const isTablet = ({ design }: StorageTypes["settings"]): boolean => design === "tablet";

export default protocol<StorageTypes>({
  ...handlers,
  title: "Inside a storage engine",
  summary: "A storage engine keeps data in memory for speed, and must not lose it in a power cut.",
  simplifications: [
    "The workloads are fixed, and only a tablet deletes anything. Disk writes are atomic, and so is a page split.",
    "Except in the design that is about the log, or with group commit, a write and the flush of its log record are one step.",
    "Background tasks run one at a time. Ann's requests wait for them, except for a compaction or a flush of the log.",
    "The LSM tree has no levels, so a compaction merges every file, except in a tablet. Write amplification counts records, not bytes.",
    "The Bloom filter has ten bits and two hash functions, and “lime” was chosen because it collides. That workload has no writes or crashes.",
    "A tablet has four rows, one column and at most three files, and keeps one version of each page. Chubby and the master are left out, and “fr.owl.www” too was chosen to collide.",
    "Each compaction empties the tablet's log. Bigtable shares one log among a server's tablets, and records a redo point.",
    "The B-tree's root stays in memory and never splits, and its log is never trimmed.",
  ],
  nodes: [engine],
  tints: groceries,
  settings: {
    design: {
      title: "Design",
      initial: "log",
      options: {
        log: "Write-ahead log",
        checkpoint: "Log with checkpoints",
        lsm: "LSM tree",
        bloom: "LSM tree: a Bloom filter",
        amplification: "LSM tree: disk writes",
        "b-tree": "B-tree",
        pool: "B-tree: the buffer pool",
        tablet: "LSM tree: a Bigtable tablet",
      },
    },
    merged: {
      title: "Files merged",
      help: "How many of the newest SSTables a compaction merges with the memtable.",
      min: 0,
      max: TABLET_FILES_MAX,
      initial: 1,
      applies: isTablet,
    },
    groupCommit: {
      title: "Group commit",
      help: "Writes wait, and are appended to the log together.",
      initial: false,
      applies: isTablet,
    },
    filters: { title: "Bloom filters", initial: false, applies: isTablet },
  },
  rules,

  assumptions: {},
  invariants,
  reachable: {
    stored: {
      title: "A write is acknowledged, or a filter is built",
      holds: (_, { stateOf }) => {
        const { acknowledged, files } = stateOf(engine);
        return acknowledged.length > 0 || files.some(({ hashed, entries }) => hashed === entries.length);
      },
    },
  },

  narration,
  inspect: ({ unlogged, log, files, pages }) => [
    { label: "unflushed records", value: unlogged.length },
    { label: "log records", value: log.length },
    pages.length > 0 ? { label: "leaves", value: pages.length } : { label: "files", value: files.length },
  ],
  picture,
  situation,
  ending,
  play,
  featured: ["write-ahead-log", "lsm", "b-tree", "bloom"],
  scenarios: { ...scenarios, ...tabletScenarios },
});
