// Spanner's scenarios: commit wait, two-phase commit, reads, locks, leases and schema changes.
import {
  clockJump,
  crash,
  type FormerDefaults,
  type Moment,
  type NodeId,
  receives,
  request,
  responds,
  type Scenario,
} from "../lab-kit";
import { STORY_START } from "./album-part";
import { clientEventsIn, completedOperations, isExternallyConsistent } from "./properties";
import { type Entry, groupOf, type Request, type SpannerReplica, type SpannerTypes, type SpannerWorld } from "./state";

type SpannerScenario = Scenario<SpannerTypes>;
type Moments = Readonly<Record<string, Moment<SpannerTypes>>>;

const replicaAt = ({ states }: SpannerWorld, replica: NodeId): SpannerReplica | undefined => states[replica];
const entryAt = (world: SpannerWorld, replica: NodeId, id: string): Entry | undefined =>
  replicaAt(world, replica)?.log.entries.find((entry) => entry.id === id);
const isWorldConsistent = (world: SpannerWorld): boolean => isExternallyConsistent(clientEventsIn(world));

const slug = (id: string): string => id.toLowerCase().replace(".", "-");

const replyMoment = (id: string, title: string): Moments => ({
  [`${slug(id)}-told`]: { title, when: responds(id) },
});
const timestampChosenMoment = (replica: NodeId, id: string, title: string): Moments => ({
  [`${slug(id)}-chosen`]: {
    title,
    when: (after) => entryAt(after, replica, id) !== undefined,
    subjects: { shapes: [`flag ${groupOf(replica)}`] },
  },
});

/** A write at A1, followed `later` ms afterwards by a write at B1, whose clock is 8 ms behind A1's. */
const phoneCallSchedule = (later: number): NonNullable<SpannerScenario["schedule"]> => [
  request(STORY_START, "A1", { type: "write", groups: "A" }),
  request(STORY_START + later, "B1", { type: "write", groups: "B" }),
];
const phoneCallMoments: Moments = {
  ...replyMoment("A1.1", "Ann gets her reply and telephones Ben"),
  ...timestampChosenMoment("B1", "B1.1", "Ben's write gets its timestamp"),
  ...replyMoment("B1.1", "Ben's write commits"),
};
/** The transaction at B1 is the older one. */
const conflictingUpdates: NonNullable<SpannerScenario["schedule"]> = [
  request(100, "B1", { type: "update" }),
  request(100.2, "A1", { type: "update" }),
];

const commitTimestamps = (last: SpannerWorld): readonly [number, number] => [
  entryAt(last, "A1", "A1.1")?.at ?? 0,
  entryAt(last, "B1", "B1.1")?.at ?? 0,
];

const timestampOrderPredictions: NonNullable<SpannerScenario["predictions"]> = {
  "whose-is-earlier": {
    ask: "Ben writes at B1, whose clock is 8 ms behind A1's. Whose write gets the earlier timestamp?",
    when: ({ kind, node }) => kind === "request" && node === "B1",
    answers: [
      {
        text: "Ann's.",
        reason:
          "A1 replied only after Ann's timestamp had passed, and B1 takes the top of its interval, which is never earlier than the real time.",
        holds: (after) => (entryAt(after, "B1", "B1.1")?.at ?? 0) > (entryAt(after, "A1", "A1.1")?.at ?? 0),
      },
      {
        text: "Ben's.",
        reason: "A1 replied immediately, so Ann's timestamp is still in the future when B1 consults its clock.",
      },
    ],
  },
};

const leaseScenarios: Readonly<Record<string, SpannerScenario>> = {
  "idle-leader": {
    title: "An idle leader renews its lease",
    question: "How does an idle leader keep its lease?",
    settings: { groups: 1, extensions: 2 },
    schedule: [request(25_000, "A1", { type: "write", groups: "A" })],
    watch: "No client writes for 25 seconds, but a lease lasts only ten. Watch what A1 does before it expires.",
    moments: {
      asks: {
        title: "A1 asks to renew its lease",
        when: (after) => replicaAt(after, "A1")?.done.extensions === 1,
      },
      "leads-on": {
        title: "A majority renews the lease",
        when: (after) => (replicaAt(after, "A1")?.lease?.to ?? 0) > 10_000,
      },
      ...replyMoment("A1.1", "A1 still accepts writes"),
    },
    claim: "With no writes to extend its lease, A1 renews it twice and is still leader when the write arrives.",
    tryNext: { text: "Crash the leader", scenario: "leader-dies" },
    shows: (last) => entryAt(last, "A1", "A1.1")?.applied === true && replicaAt(last, "A1")?.done.extensions === 2,
  },

  "leader-dies": {
    title: "A leader crashes",
    question: "How soon can a crashed leader be replaced?",
    premise:
      "Ann's data is on three servers. Their leader, A1, has crashed, but holds a lease: the sole right to lead for another 9.8 s.",
    spotlight: { on: "lease A2", text: "Until this runs out, nobody can write" },
    poster: "too-early",
    settings: { groups: 1, crashes: 1 },
    steps: 60,
    watch: "A1 crashes, and A2 immediately tries to take over. Watch how long the group goes without a leader.",
    schedule: [
      crash(100, "A1"),
      request(200, "A2", { type: "lead" }),
      request(10_100, "A2", { type: "write", groups: "A" }),
    ],
    moments: {
      dies: { title: "A1 crashes", when: ({ kind }) => kind === "crash" },
      "too-early": { title: "A2 has to wait", when: (after) => replicaAt(after, "A2")?.done.bids === 1 },
      leads: { title: "A2 is leader", when: (after) => replicaAt(after, "A2")?.lease !== null },
      ...replyMoment("A2.1", "The group accepts writes again"),
    },
    claim:
      "The group is unavailable for ten seconds, until A1's lease has certainly expired. That is the price of never having two leaders at once.",
    tryNext: { text: "Elect a leader before the lease expires", breakRule: "leases" },
    shows: (last) =>
      entryAt(last, "A2", "A2.1")?.applied === true &&
      (replicaAt(last, "A1")?.lease?.to ?? Infinity) <= (replicaAt(last, "A2")?.lease?.from ?? 0),
  },
};

export const scenarios: Readonly<Record<string, SpannerScenario>> = {
  "one-write": {
    title: "A write that waits",
    question: "When may a leader with an uncertain clock confirm a write?",
    settings: { groups: 1, error: 50, shows: "replicas" },
    schedule: [request(100, "A1", { type: "write", groups: "A" })],
    watch:
      "A1 knows only that its clock is within 4 ms of true time. Watch which timestamp it gives the write, and when it replies.",
    moments: {
      ...timestampChosenMoment("A1", "A1.1", "The write gets a timestamp"),
      waits: {
        title: "A majority has the write, but A1 waits",
        when: (after) => after.timers.some(({ node }) => node === "A1"),
      },
      ...replyMoment("A1.1", "Ann gets her reply"),
    },
    predictions: {
      "told-now": {
        ask: "A majority of the group now has the write. Does A1 reply to the client?",
        when: ({ node, message, previous }) =>
          node === "A1" && message?.type === "accepted" && replicaAt(previous, "A1")?.agreed.length === 1,
        answers: [
          { text: "Yes. The write can no longer be lost.", holds: responds("A1.1") },
          {
            text: "No. Its timestamp may still be in the future.",
            reason:
              "If the client got its reply before the timestamp had passed, its next transaction could get an earlier one.",
          },
        ],
      },
    },
    claim:
      "The write is replicated quickly, but A1 replies only after 8 ms, which is 2ε. By then its timestamp is certainly in the past.",
    tryNext: { text: "See what the wait is for", scenario: "telephone" },
    shows: (run) => {
      const event = run.steps.find(responds("A1.1"));
      return event !== undefined && event.at - 100 >= 8 && event.at - 100 < 9.5;
    },
  },

  "three-replicas": {
    title: "A write to three replicas",
    question: "What does a replicated write wait for?",
    settings: { groups: 1, shows: "replicas" },
    schedule: [request(100, "A1", { type: "write", groups: "A" })],
    watch: "A1 needs a majority of its group, and its timestamp has to pass. Watch when each wait begins.",
    moments: {
      ...timestampChosenMoment("A1", "A1.1", "The write gets a timestamp"),
      ...replyMoment("A1.1", "Ann gets her reply"),
    },
    claim: "Both waits began as soon as the write had its timestamp, so Ann paid only for the longer one.",
    tryNext: { text: "Spread the replicas over the world", scenario: "world" },
    shows: (run) => Math.round((run.steps.find(responds("A1.1"))?.at ?? 0) - 100) === 8,
  },

  world: {
    title: "Fifteen regions worldwide",
    question: "Which takes longer, commit wait or replication?",
    settings: { machines: 15, groups: 1, distance: "world" },
    schedule: [request(100, "A1", { type: "write", groups: "A" })],
    watch:
      "A1 is in Virginia, and its followers are in fourteen other regions. Which takes longer, commit wait or replication?",
    moments: {
      ...timestampChosenMoment("A1", "A1.1", "The write gets a timestamp"),
      sure: {
        title: "The timestamp has passed, but there is no majority yet",
        when: ({ at: time }) => time > 108,
      },
      ...replyMoment("A1.1", "Ann gets her reply"),
    },
    claim:
      "Reaching eight of the fifteen replicas takes 73 ms. The 8 ms commit wait runs at the same time, so it adds no latency.",
    tryNext: { text: "Write to two groups at once", scenario: "two-groups" },
    shows: (run) => Math.round((run.steps.find(responds("A1.1"))?.at ?? 0) - 100) === 73,
  },

  "two-groups": {
    title: "One transaction in two groups",
    question: "Whose clock dates a write that spans two sets of servers?",
    premise:
      "Ann's write changes data in server groups A and B, whose clocks disagree. Readers must see both changes or neither.",
    spotlight: { on: "interval B", text: "B must use 108 too" },
    poster: "a1-1-chosen",
    schedule: [request(100, "A1", { type: "write", groups: "A and B" })],
    watch:
      "A1 coordinates a transaction that writes to both groups. Watch B1 prepare it, and A1 choose one timestamp for both.",
    moments: {
      prepared: {
        title: "B1 has locked its row",
        when: (after) => replicaAt(after, "B1")?.task?.id === "A1.1",
      },
      ...timestampChosenMoment("A1", "A1.1", "A1 chooses the timestamp"),
      ...replyMoment("A1.1", "Ann gets her reply"),
      applied: {
        title: "B1 applies the transaction too",
        when: (after) => entryAt(after, "B1", "A1.1")?.applied === true,
      },
    },
    claim:
      "Two-phase commit gives the transaction the same timestamp in both groups, so a read at any timestamp sees all of it or none of it.",
    tryNext: { text: "Crash the coordinator", scenario: "coordinator-dies" },
    shows: (last) => {
      const [one, other] = ["A3", "B3"].map((replica) => entryAt(last, replica, "A1.1"));
      return one?.applied === true && other?.applied === true && one.at === other.at;
    },
  },

  telephone: {
    title: "A telephone call after a commit",
    question: "Can a later write get an earlier timestamp?",
    premise: "Ann writes first, at a server whose clock is fast. Ben will write second, at one whose clock is slow.",
    spotlight: { on: "stamp A1.1", text: "If Ben wrote now, Ann would seem to come second" },
    poster: "a1-1-chosen",
    opens: true,

    settings: { machines: 1, shows: "privacy" },
    schedule: phoneCallSchedule(9),
    moments: { ...timestampChosenMoment("A1", "A1.1", "A1 takes the latest possible time"), ...phoneCallMoments },
    predictions: timestampOrderPredictions,
    watch:
      "Each server knows the time only as an interval, called TrueTime; Ann will write, and then telephone Ben. Ben then writes at B1, whose clock is slow.",
    claim:
      "Because A1 waited, Ben's write gets the later timestamp even though B1's clock is 8 ms behind A1's. " +
      "Without this commit wait, a quick call would have put his write before the one that prompted it.",
    tryNext: { text: "Skip the commit wait", scenario: "no-wait" },
    shows: (run) => commitTimestamps(run)[0] < commitTimestamps(run)[1] && isWorldConsistent(run),
  },
  "no-wait": {
    title: "A fast clock confirms too soon",
    question: "What if a server with a fast clock confirms at once?",
    premise:
      "Ann's write is confirmed with timestamp 108, and she calls Ben. His write comes later, so it needs a higher timestamp.",
    spotlight: { on: "interval B", text: "Ben's server has not reached 108 yet" },
    settings: { machines: 1, shows: "privacy" },
    without: ["wait"],
    schedule: phoneCallSchedule(4),
    moments: phoneCallMoments,
    predictions: timestampOrderPredictions,
    watch: "Without commit wait, A1 replies immediately. Compare the two timestamps.",
    claim:
      "Ben's transaction began after Ann's had committed, yet it has the earlier timestamp. Accurate " +
      "error bounds are not enough without commit wait.",
    tryNext: { text: "Make the call take longer", scenario: "slow-call" },
    shows: (run) =>
      commitTimestamps(run)[1] < commitTimestamps(run)[0] && commitTimestamps(run)[1] > 0 && !isWorldConsistent(run),
  },

  "slow-call": {
    title: "No commit wait, but a slow call",
    question: "When is it safe to skip commit wait?",
    settings: { machines: 1, shows: "privacy" },
    without: ["wait"],
    schedule: phoneCallSchedule(12),
    moments: phoneCallMoments,
    watch: "There is still no commit wait, but this time the call takes 12 ms, longer than the 8 ms TrueTime interval.",
    claim:
      "The timestamps are in order, because the call itself outlasted the uncertainty. Only a call that takes 2ε or less can break the order.",
    tryNext: { text: "Let a clock exceed its error bound", scenario: "wrong-clock" },
    shows: (run) => commitTimestamps(run)[0] < commitTimestamps(run)[1] && isWorldConsistent(run),
  },

  "wrong-clock": {
    title: "A clock that exceeds its error bound",
    question: "What if a clock is wrong by more than TrueTime claims?",
    settings: { machines: 1, skews: 1, shows: "privacy" },
    moments: {
      "set-back": { title: "B1's clock jumps back", when: ({ kind }) => kind === "clock" },
      ...phoneCallMoments,
    },
    watch: "Every rule is on, but B1's clock jumps back by 20 ms, far more than TrueTime allows for.",
    schedule: [clockJump(50, "B1", -20), ...phoneCallSchedule(9)],
    claim:
      "Ben's transaction gets the earlier timestamp, and no replica notices. External consistency is only as reliable as ε.",
    tryNext: { text: "Read without locks", scenario: "follower-read" },
    shows: (run) => commitTimestamps(run)[1] < commitTimestamps(run)[0] && !isWorldConsistent(run),
  },

  "a-read-waits": {
    title: "A read that has to wait",
    question: "Why might a lock-free read have to wait?",
    premise: "A read will reach a replica at which a transaction is prepared, but has yet to commit or abort.",
    settings: { machines: 1, shows: "move" },
    steps: 60,
    watch:
      "A read reaches B1 while a transaction is prepared there. B1 does not yet know whether the read should see it.",
    schedule: [request(100, "A1", { type: "write", groups: "A and B" }), request(104, "B1", { type: "read" })],
    moments: {
      waits: { title: "The read waits", when: (after) => (replicaAt(after, "B1")?.waiting.length ?? 0) > 0 },
      ...replyMoment("A1.1", "The transaction commits"),
      ...replyMoment("B1.r1", "The read is answered"),
    },
    claim:
      "A prepared transaction holds back safe time, so B1 serves the read only after it has learnt the commit timestamp.",
    tryNext: { text: "Serve the read without waiting", breakRule: "safe" },
    shows: (run) => run.steps.findIndex(responds("B1.r1")) > run.steps.findIndex(responds("A1.1")),
  },

  "half-a-write": {
    title: "A read just after a commit",
    question: "Can a read see half of a transaction?",
    settings: { machines: 1, shows: "move" },
    watch: "Ann writes to both groups. Ben reads after she has her reply, but before B1 has heard the outcome.",
    schedule: [request(100, "A1", { type: "write", groups: "A and B" }), request(108.2, "B1", { type: "read" })],
    moments: {
      ...timestampChosenMoment("A1", "A1.1", "A1 chooses the timestamp"),
      ...replyMoment("A1.1", "Ann gets her reply"),
      waits: { title: "The read waits", when: (after) => (replicaAt(after, "B1")?.waiting.length ?? 0) > 0 },
      ...replyMoment("B1.r1", "The read is answered"),
    },
    claim: "B1 holds the read until it knows the outcome, so Ben sees the write in both rows.",
    tryNext: { text: "Serve the read without waiting", breakRule: "safe" },
    shows: (last) =>
      completedOperations(clientEventsIn(last)).some(({ found }) => found?.["A"] === 108 && found["B"] === 108),
  },
  "half-private": {
    title: "A photo and its lock in one transaction",
    question: "Can a reader find the photo before the album is private?",
    settings: { machines: 1, shows: "privacy" },
    watch:
      "Ben adds the photo and makes the album private in one transaction. Ann looks before A1 has heard the outcome.",
    schedule: [request(100, "B1", { type: "write", groups: "A and B" }), request(108.2, "A1", { type: "read" })],
    moments: {
      ...replyMoment("B1.1", "Ben gets his reply"),
      waits: { title: "The read waits", when: (after) => (replicaAt(after, "A1")?.waiting.length ?? 0) > 0 },
      ...replyMoment("A1.r1", "The read is answered"),
    },
    claim: "A1 holds the read until it knows the outcome, so nobody finds the photo in a public album.",
    tryNext: { text: "Serve the read without waiting", breakRule: "safe" },
    shows: (last) =>
      completedOperations(clientEventsIn(last)).some(({ found }) => found && found["A"] !== 0 && found["B"] !== 0),
  },

  "follower-read": {
    title: "A read at a follower",
    question: "When may a follower serve a read?",
    poster: "behind",
    schedule: [request(100, "A1", { type: "write", groups: "A" }), request(120, "A2", { type: "read" })],
    watch:
      "After a write has committed, a client reads both rows at follower A2. Watch what A2 needs from its leader before it can answer.",
    moments: {
      ...replyMoment("A1.1", "The write commits"),
      behind: {
        title: "A2's safe time is behind the read's timestamp",
        when: (after) => replicaAt(after, "A2")?.waiting.length === 1,
      },
      ...replyMoment("A2.r1", "The followers serve the read"),
    },
    claim:
      "The followers serve the read without taking a lock, and it sees the write. They only need their leaders' promise that nothing will commit at an earlier timestamp.",
    tryNext: { text: "Read while a transaction is prepared", scenario: "a-read-waits" },
    shows: (last) => completedOperations(clientEventsIn(last)).some(({ found }) => found?.["A"] === 108),
  },
  "older-wins": {
    title: "Two transactions want each other's rows",
    question: "What if two transactions want each other's rows?",
    premise: "Two transactions will each lock one row and then ask for the other's. If both wait, neither can finish.",
    settings: { machines: 1, updates: 1 },
    schedule: conflictingUpdates,
    watch: "Two transactions each lock one row and then request the other. Watch which of them gets both.",
    moments: {
      wounded: {
        title: "The older transaction takes the lock",
        when: (after) => replicaAt(after, "A1")?.holder?.id === "B1.u1",
      },
      ...replyMoment("B1.u1", "The older transaction commits"),
    },
    claim:
      "The older transaction wounds the younger and commits. Because no transaction waits for a younger one that " +
      "is still reading, they cannot deadlock.",
    tryNext: { text: "Let both transactions wait", scenario: "both-wait" },
    shows: (last) =>
      entryAt(last, "A1", "B1.u1")?.applied === true &&
      entryAt(last, "A1", "A1.u1") === undefined &&
      replicaAt(last, "A1")?.open === null,
  },

  "both-wait": {
    title: "Two transactions wait for each other",
    question: "What happens without wound-wait?",
    settings: { machines: 1, updates: 1 },
    without: ["older"],
    schedule: conflictingUpdates,
    steps: 5,
    watch: "The same two transactions run without wound-wait, so neither can take a lock from the other.",
    moments: {
      stuck: {
        title: "Each waits for the other",
        when: (after) => ["A1", "B1"].every((node) => replicaAt(after, node)?.queue.length === 1),
      },
    },
    claim: "The transactions deadlock, and neither row can be written until a lock times out a second later.",
    tryNext: { text: "Read without taking locks", scenario: "lost-write" },
    shows: (run) => run.steps.some(({ at: time, kind }) => kind === "timer" && time >= 1100),
  },

  "lost-write": {
    title: "A lost update",
    question: "Are timestamps enough, without locks?",
    settings: { machines: 1, updates: 1, distance: "far" },
    without: ["locks"],
    watch:
      "A transaction reads both rows without locking them. Another client changes one of the rows before the transaction commits.",
    schedule: [request(100, "A1", { type: "update" }), request(141, "B1", { type: "write", groups: "B" })],
    moments: {
      read: { title: "The transaction reads B’s row", when: receives("lock") },
      ...replyMoment("B1.1", "Another client writes the row"),
      lost: {
        title: "The transaction overwrites that write",
        when: (after) => entryAt(after, "A1", "A1.u1")?.applied === true,
      },
    },
    claim:
      "The transaction overwrites a change that it never saw. Timestamps alone do not prevent a lost update, so " +
      "read-write transactions also need locks.",
    tryNext: { text: "See how a leader keeps its lease", scenario: "idle-leader" },
    shows: (last) => entryAt(last, "B1", "B1.1")?.applied === true && entryAt(last, "B1", "A1.u1")?.read === 0,
  },

  ...leaseScenarios,

  "coordinator-dies": {
    title: "The coordinator crashes during two-phase commit",
    question: "Does two-phase commit block if the coordinator crashes?",
    steps: 120,
    schedule: [request(100, "A1", { type: "write", groups: "A and B" }), crash(106, "A1")],
    watch:
      "A1 crashes after choosing a timestamp, while B1 is prepared and holds its lock. Plain two-phase commit would block until A1 came back.",
    moments: {
      ...timestampChosenMoment("A1", "A1.1", "A1 chooses the commit timestamp"),
      dies: { title: "The coordinator crashes", when: ({ kind }) => kind === "crash" },
      leads: { title: "A2 takes over", when: (after) => replicaAt(after, "A2")?.lease !== null },
      applied: {
        title: "B1 commits and releases its lock",
        when: (after) => entryAt(after, "B1", "A1.1")?.applied === true,
      },
    },
    claim:
      "A2 finds the transaction in the replicated log and completes it. Because the coordinator is a Paxos group, a crash delays two-phase commit but does not block it.",
    tryNext: { text: "Change the schema without blocking", scenario: "schema" },
    shows: (last) =>
      last.down.includes("A1") && ["A2", "B1"].every((replica) => entryAt(last, replica, "A1.1")?.applied === true),
  },
  schema: {
    title: "A non-blocking schema change",
    question: "Can a schema change without stopping the writes?",
    settings: { machines: 1, schemas: 1 },
    steps: 80,
    watch:
      "The schema change is scheduled for a future timestamp. Watch one write commit before it and another after it.",
    schedule: [
      request(100, "A1", { type: "schema" }),
      request(110, "B1", { type: "write", groups: "B" }),
      request(170, "B1", { type: "write", groups: "B" }),
    ],
    moments: {
      announced: {
        title: "B1 registers the change",
        when: (after) => replicaAt(after, "B1")?.log.schema !== null,
      },
      ...replyMoment("B1.1", "A write commits under the old schema"),
      ...replyMoment("B1.2", "A write commits under the new schema"),
    },
    claim: "Both groups switch schema at the same timestamp, and neither write is delayed by the change.",
    tryNext: { text: "Violate external consistency yourself", scenario: "goal-inconsistent" },
    shows: (last) => {
      const schema = replicaAt(last, "B1")?.log.schema ?? 0;
      return (entryAt(last, "B1", "B1.1")?.at ?? Infinity) < schema && (entryAt(last, "B1", "B1.2")?.at ?? 0) > schema;
    },
  },

  "goal-inconsistent": {
    title: "Goal: an effect before its cause",
    settings: { machines: 1, epsilon: 1, writes: 1, reads: 0, bids: 0, elections: false, shows: "privacy" },
    without: ["wait"],
    steps: 0,
    watch: "You control every step, and commit wait is off. A1's clock is 1 ms fast, and B1's is 1 ms slow.",
    goal: {
      title: "Make a transaction start after a commit without getting a later timestamp.",
      property: "external",
      hint: "Write at one leader and then at the other. Which has to go first?",
    },
    claim: "Without commit wait, two writes are enough to violate external consistency.",
    tryNext: { text: "See how commit wait prevents this", scenario: "telephone" },
    shows: ({ steps }) => steps.length === 0,
  },
};

// The defaults that earlier runs were saved with.

const electAt = (at: number) => request<Request>(at, "A2", { type: "lead" });

export const formerDefaults: readonly FormerDefaults<SpannerTypes>[] = [
  {
    settings: { elections: false },
    scenarios: {
      "leader-dies": {
        schedule: [
          crash(100, "A1"),
          electAt(200),
          electAt(10_050),
          request(10_100, "A2", { type: "write", groups: "A" }),
        ],
      },
      "coordinator-dies": {
        schedule: [request(100, "A1", { type: "write", groups: "A and B" }), crash(106, "A1"), electAt(10_200)],
      },
    },
  },
  { settings: { outbids: false } },
  { settings: { ownCounter: true } },
];
