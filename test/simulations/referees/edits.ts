// Bugs to plant in copies of the protocols. They fire the referees that no rule can, and show whether an invariant
// trusts the bookkeeping of the code under test.

export interface Edit {
  readonly lab: string;
  /** The invariant that the bug must be seen to violate. */
  readonly breaks: string;
  readonly bug: string;
  /** Multiplies the number of random runs, for a violation that few of them show. */
  readonly rarity?: number;
  readonly replace: readonly [before: string, after: string];
}

export const edits: readonly Edit[] = [
  {
    lab: "locks",
    breaks: "ordered",
    bug: "a file server that forgets the highest sequencer",
    replace: ["return { ...s, generation: sequencer };", "return s;"],
  },
  {
    lab: "one-copy",
    breaks: "sequential",
    bug: "a replica that forgets an update once it has been read",
    replace: ["return state.sydney;", "return highestSeen(state.calls, who) > 0 ? 0 : state.sydney;"],
  },
  {
    lab: "cops",
    breaks: "causal",
    bug: "a client that attaches no dependencies",
    replace: ["dependenciesOf(s.entries)", "dependenciesOf([])"],
  },
  {
    lab: "crdts",
    breaks: "specified",
    bug: "an OR-Set that never removes",
    replace: ["!seen.includes(tag)", "true"],
  },
  {
    lab: "gfs",
    breaks: "fresh",
    bug: "a replica that serves an empty chunk",
    replace: ["read, chunk: s.chunk }", "read, chunk: [] }"],
  },
  {
    lab: "cops",
    breaks: "observed",
    bug: "a node that hides the photo",
    replace: [
      "visibleEntry(s, key) : s.entries",
      'visibleEntry(key === "photo" ? { ...s, entries: [] } : s, key) : s.entries',
    ],
  },
  {
    lab: "shards",
    breaks: "placed",
    bug: "a server that drops the keys that it should hand over",
    replace: ["if (theirs.length > 0)", 'if (theirs.length > 0 && type === "Store")'],
  },
  {
    lab: "shards",
    breaks: "found",
    bug: "a server that finds no key",
    replace: ["isFound: state.keys.includes(key)", "isFound: false"],
  },
  {
    lab: "grpc",
    breaks: "confirmed",
    bug: "a server that replies without charging",
    replace: ["? count + 1 : count", "? count : count"],
  },
  {
    lab: "physical-clocks",
    breaks: "stamps",
    bug: "a process that sends its crystal's reading",
    replace: ["stamp: here.now + process.ahead }", "stamp: here.now }"],
  },
  {
    lab: "spanner",
    breaks: "snapshot",
    bug: "a read that ignores its timestamp",
    replace: ["applied && at <= time ?", "applied ?"],
  },
  {
    lab: "training-step",
    breaks: "correct",
    bug: "an update that climbs the gradient",
    replace: ["weight - step *", "weight + step *"],
  },
  {
    lab: "training-step",
    breaks: "correct",
    bug: "an all-reduce that skips its last addition",
    replace: ["own && received < gpuCount", "own && received < gpuCount - 1"],
  },
  {
    lab: "paxos",
    breaks: "validity",
    bug: "a leader that invents a value",
    replace: ["latestValue ?? wish", '"ω"'],
  },
  {
    lab: "f4",
    breaks: "right",
    bug: "a router that uses the wrong key",
    replace: ["decrypt(sealed, key)", "decrypt(sealed, sealed)"],
  },
  {
    lab: "f4",
    breaks: "deleted",
    bug: "a key store that keeps a destroyed key",
    replace: ["disk: { ...copy.disk, keys }", "disk: copy.disk"],
  },
  {
    lab: "consistency",
    breaks: "writes-follow-reads",
    bug: "a client that misses every third reply",
    rarity: 20,
    replace: ['open.kind === "read" ? latest.value', 'open.kind === "read" ? (nth % 3 === 0 ? null : latest.value)'],
  },
  {
    lab: "clocks",
    breaks: "order",
    bug: "a process that ignores its queue",
    replace: ["queue.filter((other) => precedes(order, other, own))", "queue.slice(0, 0)"],
  },
  {
    lab: "anti-entropy",
    breaks: "forward",
    bug: "a write that resets the version counter",
    replace: ["(heard ?? replica.entries[key]?.count ?? 0) + 1", "writeCount"],
  },
  {
    lab: "raft",
    breaks: "leaderAppendOnly",
    bug: "a leader that overwrites its entries",
    replace: ["log: [...leader.log, entry]", "log: [...leader.log.slice(0, 1), entry]"],
  },
  {
    lab: "zab",
    breaks: "integrity",
    bug: "a leader that garbles its proposals",
    replace: [
      '{ type: "PROPOSE", epoch, transaction }',
      '{ type: "PROPOSE", epoch, transaction: { ...transaction, balance: 0 } }',
    ],
  },
  {
    lab: "fast-paxos",
    breaks: "validity",
    bug: "a coordinator that invents a value",
    replace: ["askForVotes(round, chosen.value, here)", 'askForVotes(round, "ω", here)'],
  },
  {
    lab: "epaxos",
    breaks: "proposed",
    bug: "a leader that changes the key",
    replace: ["on: ownAnswer.on,", 'on: "y",'],
  },
  {
    lab: "flp",
    breaks: "validity",
    bug: "a process that decides on a third value",
    replace: ["heard: [], decision }", "heard: [], decision: 2 }"],
  },
  {
    lab: "transaction-commit",
    breaks: "stability",
    bug: "a participant that forgets its outcome",
    replace: ['["ready", "reports",', '["participant", "ready", "reports",'],
  },
];
