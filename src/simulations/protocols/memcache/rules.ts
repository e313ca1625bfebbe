// The rules that can be switched off, and the changes that a reader might propose.
import { cue, type Rule } from "../lab-kit";
import type { MemcacheTypes, Proposals } from "./state";

const proposals: Readonly<Record<Proposals, Rule<MemcacheTypes>>> = {
  deleteOnWrite: {
    title: "A write deletes the key",
    statement: "After a write, the web server deletes the key instead of updating it.",
    section: "§2",
    protects: "fresh",
    settings: { twoWriters: true, reads: 1, writerReads: false, crashes: 0 },
    proposal: {
      text: "A writer knows the new value. Why not put it in the cache, instead of deleting the key and causing a miss?",
      instead: "After its write commits, a web server stores the new value in the cache, which cancels any lease.",
      verdict: "breaks",
      reason:
        "Two writers can reach the database in one order and the cache in the other, and the older value then stays cached. Deletes are idempotent and all alike, so their order does not matter.",
      changes: "leases",
      play: { twoWriters: true },
      script: [
        ...["Ann", "Bob"].flatMap((writer) => [
          cue.request(writer, { type: "write" }),
          cue.deliver("Update", writer, "DB"),
          cue.deliver("Delete", "DB", "Cache"),
          cue.deliver("Updated", "DB", writer),
        ]),
        cue.deliver("Put", "Bob", "Cache"),
        cue.deliver("Put", "Ann", "Cache"),
      ],
    },
  },
  waitForLease: {
    title: "Readers without a lease wait",
    statement: "A client that misses while another holds the lease waits, and asks the cache again.",
    section: "§3.2.1",
    protects: "fresh",
    proposal: {
      text: "Somebody else has the lease, and I am told to wait. Could I query the database anyway, without one?",
      instead: "A client that is told to wait proceeds as after any miss, but does not fill the cache.",
      verdict: "works",
      reason:
        "Only a set can leave a stale value behind, and this reader sends none, so consistency is intact. The price is load: the database loses the protection against thundering herds that §3.2.1 describes.",
      changes: "tokenRate",
      unlike: ["mcsqueal", "remoteMarker"],
    },
  },
  checkToken: {
    title: "A set is checked against its lease",
    statement: "The cache accepts a set only with a token that no delete has invalidated.",
    section: "§3.2.1",
    protects: "fresh",
    settings: { crashes: 0, writerReads: false },
    proposal: {
      text: "Tokens seem like overkill. Why not accept a reader's set only if the key is absent, so that it never overwrites anything?",
      instead: "The cache ignores the token, and accepts a set exactly when it holds no value for the key.",
      verdict: "breaks",
      reason:
        "A delete also leaves the key absent. A slow reader's old value arrives after the last delete, is accepted, and stays.",
      changes: "leases",
    },
  },
  ownDelete: {
    title: "The writer deletes too",
    statement: "A web server that writes also deletes the key from its own cluster.",
    section: "§4.1",
    protects: "ownWrite",
    settings: { crashes: 0 },
    proposal: {
      text: "The database invalidates the cache from its commit log anyway. Could a web server save a round trip, and skip its own delete?",
      instead: "A write is complete once the database has committed it. Only the database sends a delete.",
      verdict: "breaks",
      reason:
        "The database's delete arrives some time later. Until then, the writer's next read can hit the old value, so users do not see their own writes.",
      changes: "mcsqueal",
    },
  },
};

export const rules: Readonly<Record<MemcacheTypes["rule"], Rule<MemcacheTypes>>> = {
  leases: {
    title: "A set needs a valid lease",
    statement: "A delete invalidates the lease token, and a set with that token is refused.",
    withoutIt: "every set is stored.",
    section: "§3.2.1",
    inPaper: { phrase: "has invalidated the lease token", after: "setting the value in the cache" },
    protects: "fresh",
    settings: { crashes: 0, writerReads: false },
    cause: ({ steps }) => {
      const reader = steps.find(({ message }) => message?.type === "Set")?.envelope?.from;
      return reader
        ? `${reader} read the row before the write, but the set reached Cache after the last delete. Without a lease to check, Cache could not tell that the value was out of date.`
        : "";
    },
  },
  tokenRate: {
    title: "One token every 10 seconds",
    statement: "Other clients that miss are told to wait.",
    withoutIt: "all of them get the token.",
    section: "§3.2.1",
    inPaper: { phrase: "regulates the rate at which it", before: "Typically" },
    protects: "noHerd",
    cause: () =>
      "The second miss came before the key had been refilled, and Cache did not tell that client to wait. On a hot key, every reader in that window would query the database.",
  },
  mcsqueal: {
    title: "Invalidate from the commit log",
    statement: "The database sends deletes and replays lost ones.",
    withoutIt: "only the web server sends one.",
    section: "§4.1",
    inPaper: { phrase: "Each daemon inspects the SQL statements" },
    protects: "fresh",
    cause: ({ steps }) =>
      steps.some(({ kind, node }) => kind === "crash" && node === "Ann")
        ? "Ann sent her update and crashed before she could send the delete. The database committed the write, but nothing else was responsible for invalidating the key."
        : "",
  },
  remoteMarker: {
    title: "Remote markers",
    statement: "While a marker is present, a miss goes to the master region.",
    withoutIt: "it goes to the local replica.",
    section: "§5",
    inPaper: { phrase: "We employ a remote marker mechanism", before: "In this situation" },
    protects: "ownWrite",
    settings: { nodes: 7, crashes: 0 },
    cause: () =>
      "The write committed in the master region, but Ann's next miss went to the local replica before replication had caught up. Nothing warned her that the replica was behind.",
  },
  ...proposals,
};
