// Lists the built-in session files by season folder, because folders cannot be listed when the extension is served over
// the web. A test checks the list against the folders.

interface SeasonFiles {
  readonly folder: string;
  /** Session file names, excluding season.md, which every season has. */
  readonly sessions: readonly string[];
  /** The names of the files in its folder of remarks. */
  readonly remarks?: readonly string[];
}

export const builtInSeasons: readonly SeasonFiles[] = [
  {
    folder: "summer-2021",
    sessions: [
      "1-stochastic-parrots.md",
      "2-part-time-parliament.md",
      "3-fantastic-failures.md",
      "4-time.md",
      "5-anti-entropy-bandits.md",
      "6-grpc.md",
      "7-when-to-learn.md",
    ],
    remarks: ["f4.md", "grpc.md", "part-time-parliament.md", "spanner.md", "stochastic-parrots.md", "time-clocks.md"],
  },
  {
    folder: "classics",
    sessions: [
      "1-raft.md",
      "2-two-phase-commit.md",
      "3-dynamo.md",
      "4-pbft.md",
      "5-crdts.md",
      "6-snapshots.md",
      "7-chain-replication.md",
      "8-zab.md",
      "9-flp.md",
      "10-chord.md",
    ],
    remarks: ["dynamo.md", "raft.md"],
  },
  {
    folder: "systems",
    sessions: [
      "1-mapreduce.md",
      "2-gfs.md",
      "3-memcache.md",
      "4-locks.md",
      "5-kafka.md",
      "6-bitcoin.md",
      "7-spark.md",
      "8-cops.md",
    ],
    remarks: ["gfs.md", "mapreduce.md"],
  },
  {
    folder: "more-classics",
    sessions: [
      "1-paxos-made-simple.md",
      "2-paxos-made-live.md",
      "3-linearizability.md",
      "4-cap.md",
      "5-bayou.md",
      "6-vmware-ft.md",
      "7-bigtable.md",
      "8-zookeeper.md",
    ],
  },
];

/** The name of the notes subfolder for standalone papers. */
export const standaloneSeasonName = "pdfs";
