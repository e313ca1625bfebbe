import { crash, cue, cutLink, delay, receives, request, type Scenario, sends, type Step, type Trace } from "../lab-kit";
import type { MemcacheTypes } from "./state";

type Event = Step<MemcacheTypes>;

const read = (at: number, server: string) => request(at, server, { type: "read" } as const);
const write = (at: number) => request(at, "Ann", { type: "write" } as const);
const cached = ({ stateOf }: Event | Trace<MemcacheTypes>) => stateOf("Cache").value;
const queries = ({ steps }: Trace<MemcacheTypes>) => steps.filter(receives("Select", "DB")).length;
const bothRead = (value: string, { stateOf }: Trace<MemcacheTypes>) =>
  stateOf("Ann").seen === value && stateOf("Bob").seen === value;

const deletes = (node: string, { steps }: Trace<MemcacheTypes>) => steps.filter(receives("Delete", node)).length;

/** Only Bob has lost contact with Cache, so Ann has no reason to think that Gutter holds the key. */
const writeBetweenGutterReads = [cutLink(0, "Bob", "Cache"), read(10, "Bob"), write(500), read(720, "Bob")];

/** Bob misses and reads the database, which leaves his set in flight. */
const bobMisses = [
  cue.request("Bob", { type: "read" }),
  cue.deliver("Get", "Bob", "Cache"),
  cue.deliver("Miss", "Cache", "Bob"),
  cue.deliver("Select", "Bob", "DB"),
  cue.deliver("Row", "DB", "Bob"),
];
const annCommits = [cue.request("Ann", { type: "write" }), cue.deliver("Update", "Ann", "DB")];
const writeThenReload = [write(0), delay(0, 380, "DB", "Replica", "Replicate"), read(220, "Ann")];

export const scenarios: Readonly<Record<string, Scenario<MemcacheTypes>>> = {
  "figure-1": {
    title: "A look-aside cache (Figure 1)",
    question: "How does a cache find out that the database has changed?",
    premise: "Ann has written “married” to the database. The cache still says “single”.",
    spotlight: { on: "Cache value", text: "Readers still get the old value" },
    poster: "stale",
    watch: "A miss, a hit, a write and another miss. Cache never queries the database.",
    schedule: [read(0, "Bob"), read(250, "Ann"), write(400), read(700, "Bob")],
    moments: {
      filled: { title: "Bob fills the cache", when: receives("Set", "Cache") },
      hit: { title: "Ann's read hits", when: receives("Hit", "Ann") },
      stale: { title: "The write makes the cache stale", when: receives("Update", "DB") },
      deleted: { title: "The key is deleted", when: receives("Delete", "Cache") },
      refilled: { title: "The next miss refills it", when: (step) => cached(step) === "new" },
    },
    claim: "Three reads cost two database queries. The write only deleted the key, and the next reader refilled it.",
    shows: (run) => queries(run) === 2 && cached(run) === "new",
    tryNext: { text: "Let a write overtake a set", scenario: "stale-set" },
  },
  "stale-set": {
    title: "A write overtakes a set",
    question: "What if a write overtakes a reader that is filling the cache?",
    premise: "Bob read “single”, and is about to put it in the cache. Meanwhile Ann has changed it to “married”.",
    opens: true,
    poster: "refused",
    watch:
      "Bob reads Ann's status, “single”, from the database, but is slow to store it in the cache, and meanwhile she changes it to “married”.",
    schedule: [read(0, "Bob"), delay(0, 350, "Bob", "Cache", "Set"), write(170), read(700, "Ann")],
    moments: {
      leased: { title: "Bob receives a lease to fill the cache", when: receives("Miss", "Bob") },
      voided: { title: "A delete cancels the lease", when: receives("Delete", "Cache") },
      refused: {
        title: "Bob's set arrives",
        meanwhile: "Ann also sends a delete, and her write is complete.",
        when: receives("Set", "Cache"),
      },
      refilled: {
        title: "Ann refills the cache",
        meanwhile: "Ann reads the key, misses, and gets a new lease and the new value.",
        when: (step) => cached(step) === "new",
      },
    },
    predictions: {
      late: {
        ask: "Ann's write is complete and Cache is empty. Bob's set now arrives with the old value. What does Cache do?",
        when: receives("Set", "Cache"),
        answers: [
          { text: "It stores the old value", holds: (step) => cached(step) === "old" },
          {
            text: "It refuses the set and stays empty",
            reason:
              "The delete cancelled Bob's lease, so Cache can tell that a write came after his miss. Had it stored “single”, every later reader would have seen that.",
            holds: (step) => cached(step) === null,
          },
          { text: "It fetches the new value from the database", holds: sends("Select") },
        ],
      },
    },
    claim: "The delete cancelled Bob's lease, so his late set was refused and the old value never entered the cache.",
    shows: (run) => cached(run) === "new" && run.steps.every((step) => cached(step) !== "old"),
    tryNext: { text: "Accept sets without a lease", breakRule: "leases" },
  },
  "early-set": {
    title: "A set slips in before the delete",
    watch: "Bob's set arrives after the database has committed Ann's write, but before any delete.",
    script: [...bobMisses, ...annCommits, cue.deliver("Set", "Bob", "Cache"), cue.deliver("Delete", "DB", "Cache")],
    moments: {
      read: {
        title: "Bob reads “single”",
        meanwhile: "Bob misses, gets a lease and asks the database.",
        when: sends("Set"),
      },
      committed: { title: "The write commits", when: receives("Update", "DB") },
      stored: { title: "Bob's set is accepted", when: receives("Set", "Cache") },
      deleted: { title: "The delete removes it", when: receives("Delete", "Cache") },
    },
    claim: "The lease was still valid, so the old value was cached, but only until the delete arrived.",
    shows: (run) => run.steps.some((step) => cached(step) === "old") && cached(run) === null,
  },
  "two-deletes": {
    title: "A set arrives after both deletes",
    watch: "The database and Ann each send a delete. Bob's set is slower than either.",
    script: [
      ...bobMisses,
      ...annCommits,
      cue.deliver("Delete", "DB", "Cache"),
      cue.deliver("Updated", "DB", "Ann"),
      cue.deliver("Delete", "Ann", "Cache"),
      cue.deliver("Deleted", "Cache", "Ann"),
      cue.deliver("Deleted", "Cache", "DB"),
      cue.deliver("Set", "Bob", "Cache"),
    ],
    moments: { refused: { title: "Bob's set arrives", when: receives("Set", "Cache") } },
    claim: "No delete was left to remove the old value, but the first had already cancelled Bob's lease.",
    shows: (run) => deletes("Cache", run) === 2 && run.steps.every((step) => cached(step) === null),
    tryNext: { text: "Accept sets without a lease", breakRule: "leases" },
  },
  "writer-dies": {
    title: "A writer crashes before its delete",
    watch: "Ann's web server crashes as soon as the database has committed her write, so its own delete is lost.",
    script: [
      ...bobMisses,
      cue.deliver("Set", "Bob", "Cache"),
      cue.timer("Cache", "rate"),
      ...annCommits,
      cue.crash("Ann"),
      cue.deliver("Delete", "DB", "Cache"),
      cue.deliver("Deleted", "Cache", "DB"),
      ...bobMisses,
      cue.deliver("Set", "Bob", "Cache"),
    ],
    moments: {
      filled: {
        title: "Bob fills the cache",
        meanwhile: "Bob misses, and fetches “single”.",
        when: receives("Set", "Cache"),
      },
      writes: { title: "Ann writes", when: sends("Update") },
      crashed: { title: "Ann's web server crashes", when: ({ kind }) => kind === "crash" },
      deleted: { title: "The database's delete arrives", when: receives("Delete", "Cache") },
      refilled: {
        title: "Bob caches the new value",
        meanwhile: "Bob reads again, misses, and fetches “married”.",
        when: (step) => cached(step) === "new",
      },
    },
    claim: "The delete came from the commit log, so it did not depend on the writer.",
    shows: (run) => run.down.includes("Ann") && cached(run) === "new",
  },
  herd: {
    title: "Two readers miss at once",
    question: "What if many readers miss the same key at once?",
    premise: "Ann and Bob ask for the same key at almost the same time, and it is not in the cache.",
    watch: "Both web servers want the same missing key, but only one gets a lease.",
    schedule: [read(0, "Bob"), read(20, "Ann")],
    moments: {
      told: { title: "Cache tells Ann to wait", when: sends("Wait") },
      filled: { title: "Bob fills the cache", when: receives("Set", "Cache") },
      hit: { title: "Ann's retry hits", when: receives("Hit", "Ann") },
    },
    claim: "Two misses cost one database query. By the time Ann retried, Bob had filled the cache.",
    shows: (run) => queries(run) === 1 && bothRead("old", run),
    tryNext: { text: "Give every reader a token", breakRule: "tokenRate" },
  },
  "cache-dies": {
    title: "A read meets a dead cache server",
    watch: "Cache crashes just before Bob asks it for the key.",
    steps: 2,
    schedule: [crash(0, "Cache"), read(10, "Bob")],
    moments: { asked: { title: "Bob asks the dead server", when: sends("Get") } },
    claim: "No answer will come, so Bob's read has to go somewhere else.",
    shows: (run) => run.down.includes("Cache") && run.stateOf("Bob").phase === "get",
    tryNext: { text: "See where it goes", scenario: "gutter" },
  },
  gutter: {
    title: "Gutter replaces a failed server",
    question: "What protects the database when a cache server fails?",
    watch: "Cache is down. Count the queries that reach the database.",
    schedule: [crash(0, "Cache"), read(10, "Bob"), read(520, "Ann")],
    moments: {
      filled: { title: "Bob fills Gutter", when: receives("Set", "Gutter") },
      hit: { title: "Ann's read hits in Gutter", when: receives("Hit", "Ann") },
    },
    claim: "Gutter absorbed the second read. Its entry then expired, which limits staleness without any invalidations.",
    shows: (run) => queries(run) === 1 && bothRead("old", run) && run.stateOf("Gutter").value === null,
  },
  "gutter-stale": {
    title: "Gutter misses a write",
    question: "Can a spare cache serve an old value?",
    premise: "Bob cannot reach the cache, so he uses a spare, Gutter. Nobody has told it that Ann is now “married”.",
    poster: "stale",
    watch: "Bob cannot reach Cache and falls back on Gutter. Ann, who can, then writes.",
    schedule: writeBetweenGutterReads,
    moments: {
      filled: { title: "Bob fills Gutter", when: receives("Set", "Gutter") },
      deleted: { title: "Only Cache gets the delete", when: receives("Delete", "Cache") },
      stale: { title: "Bob reads the old value", when: receives("Hit", "Bob") },
      expired: { title: "The stale entry expires", when: ({ timer }) => timer === "expiry" },
    },
    claim:
      "Bob read a stale value, but only until the entry expired. In return, Gutter handled no deletes and the database only one query.",
    shows: (run) =>
      run.stateOf("Bob").seen === "old" &&
      run.stateOf("Gutter").value === null &&
      deletes("Gutter", run) === 0 &&
      queries(run) === 1,
    tryNext: { text: "Send the deletes to Gutter too", scenario: "gutter-deletes" },
  },
  "gutter-deletes": {
    title: "Deleting from Gutter too",
    question: "Why do writers not delete from Gutter?",
    watch: "The same reads and write, but every delete also goes to Gutter. Compare the counters.",
    settings: { gutterDeletes: true },
    schedule: writeBetweenGutterReads,
    moments: {
      filled: { title: "Bob fills Gutter", when: receives("Set", "Gutter") },
      deleted: { title: "Gutter gets the delete too", when: receives("Delete", "Gutter") },
      missed: {
        title: "Bob's next read falls on the database",
        when: (step) => receives("Select", "DB")(step) && step.stateOf("DB").value === "new",
      },
    },
    claim:
      "Bob's read was fresh, but the deletes and the database queries both doubled. Gutter is about 1% of the servers (§3.3), yet it would get as many deletes as all the others together.",
    shows: (run) =>
      run.stateOf("Bob").seen === "new" && deletes("Gutter", run) === deletes("Cache", run) && queries(run) === 2,
  },
  "no-marker": {
    title: "A reload overtakes replication",
    watch: "Without remote markers, Ann writes to the master database and reads straight afterwards.",
    settings: { nodes: 7 },
    without: ["remoteMarker"],
    schedule: writeThenReload,
    moments: {
      reloads: { title: "Ann reloads the page", when: sends("Get") },
      stale: { title: "Ann reads the old value", when: receives("Row", "Ann") },
    },
    claim: "Ann's miss went to the local replica, which did not have her write yet.",
    shows: (run) => run.stateOf("Ann").seen === "old",
  },
  "remote-marker": {
    title: "A write from a non-master region",
    question: "Can you read your own write while replication lags?",
    premise:
      "Ann wrote “married”, but her local replica still says “single”. A marker records that the key has just changed.",
    poster: "redirected",
    watch: "Ann writes to the master database and reads straight afterwards, while replication lags.",
    settings: { nodes: 7 },
    schedule: writeThenReload,
    moments: {
      marked: { title: "Pool sets the marker", when: receives("Mark", "Pool") },
      redirected: {
        title: "Ann finds the marker",
        meanwhile: "Ann writes, deletes the key, reloads the page and misses.",
        when: receives("Marker", "Ann"),
      },
      read: { title: "Ann reads her own write", when: receives("Row", "Ann") },
      cleared: { title: "The marker is removed", when: receives("Delete", "Pool") },
    },
    claim: "The marker sent Ann's miss to the master database, so she read her own write before the replica had it.",
    shows: ({ steps }) =>
      steps.some(({ states, stateOf }) => stateOf("Ann").seen === "new" && states["Replica"]?.value === "old"),
    tryNext: { text: "Do without the marker", breakRule: "remoteMarker" },
  },
};
