// The Spanner simulation: settings.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { invention } from "./invention";
import { albumPicture } from "./album-picture";
import { measures } from "./measures";
import { narration, presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { formerDefaults, scenarios } from "./scenarios";
import { groupOf, latencyOptions, replicaNames, type SpannerTypes, zoneCount } from "./state";
import { invariants } from "./violations";

export default protocol<SpannerTypes>({
  ...handlers,
  title: "Spanner",
  session: "s4",
  paper: "Corbett et al., “Spanner: Google’s Globally-Distributed Database”, OSDI 2012",
  summary:
    "Spanner keeps a worldwide database in order, although no two of its clocks agree. Each transaction takes a " +
    "TrueTime timestamp, and waits for it to pass before replying.",
  simplifications: [
    "Each Paxos group holds one row and processes one transaction at a time. A client is located at the replica " +
      "that it talks to, and fails with it.",
    "A blind write aborts if a row is locked. A read-write transaction reads and writes every row, so all locks are exclusive.",
    "A leader revokes an idle transaction's lock after one second. In the paper, clients send keepalives to retain their locks.",
    "Lease renewals and retries are limited by settings, so that every run ends.",
    "So that runs end, an idle leader renews its lease only if the settings, an election or a request call for it, and a failure detector reports crashes. In free play, leaders keep renewing, and the detector also suspects a leader that is paused or cut off.",
    "The paper does not say how a failed candidate rejoins its group. Here the leader renews its lease in a higher ballot, or votes for the candidate if the lease has expired.",
    "Two-phase commit and reads are retried after a timeout. Schema announcements and lease renewals are not, nor is a single-group write that can reach a majority despite one lost message.",
    "A read-only transaction always reads at TT.now().latest. In the paper, a single-group read can use the " +
      "timestamp of the last write if nothing is prepared.",
    "Every Paxos message carries the whole log. A follower asks its leader to advance safe time when a read " +
      "needs it; in the paper, leaders also do so every 8 seconds.",
    "The error bound ε is constant. The TrueTime simulation shows where it comes from.",
    "The checker tries events at only three times, a little more than 2ε apart, or 1 ms apart without the Start rule.",
  ],
  nodes: {
    setting: "machines",
    title: "Replicas per group",
    names: replicaNames,
    min: 1,
    initial: 3,
    select: {
      max: zoneCount,
      nodes: (count, { groups }) =>
        replicaNames.filter((replica) => Number(replica.slice(1)) <= count && (groups > 1 || groupOf(replica) === "A")),
    },
  },
  settings: {
    groups: {
      title: "Paxos groups",
      min: 1,
      initial: 2,
      max: 2,
      help: "Each group holds one row. A transaction may write to both.",
    },
    epsilon: {
      title: "Error bound ε (ms)",
      min: 0,
      initial: 4,
      max: 1000,
      help: "The largest clock error that TrueTime allows for.",
    },
    error: {
      title: "Actual clock error (% of ε)",
      min: 0,
      initial: 100,
      max: 100,
      help: "How far off each clock really is. Neighbouring clocks err in opposite directions, so 100 is the worst case.",
    },
    lease: {
      title: "Lease length (ms)",
      min: 1,
      initial: 10_000,
      max: 100_000,
      help: "How long a lease lasts unless it is renewed.",
    },
    distance: {
      title: "Distance between zones",
      initial: "near",
      help: "Determines the one-way message latency.",
      options: {
        near: "Near: 0.5 to 1 ms",
        far: "One continent: 20 to 40 ms",
        world: "Fifteen regions worldwide",
      },
    },
    past: {
      title: "Snapshot age (ms)",
      min: 0,
      initial: 0,
      max: 10_000,
      help: "How far in the past a snapshot read is taken. 0 disables snapshot reads.",
    },
    writes: {
      title: "Writes per leader",
      min: 0,
      initial: 5,
      max: 1000,
      help: "The number of writes that clients may submit to each leader.",
    },
    reads: {
      title: "Reads per replica",
      min: 0,
      initial: 2,
      max: 1000,
      help: "The number of reads that clients may submit to each replica.",
    },
    bids: {
      title: "Elections per replica",
      min: 0,
      initial: 2,
      max: 10,
      help: "How many times each replica may try to become leader.",
    },
    elections: {
      title: "Automatic elections",
      initial: true,
      help: "When a leader crashes, its followers wait for its lease to expire and then elect a successor.",
    },
    outbids: {
      title: "Leaders answer higher ballots",
      initial: true,
      help: "Off only in runs that were saved when a leader left a rival candidate to campaign for ever.",
      retired: true,
    },
    ownCounter: {
      title: "Without Start, ignore the clock",
      initial: false,
      help: "On only in runs that were saved when switching off the Start rule made leaders count instead.",
      retired: true,
    },
    // This is not marked as cosmetic, because a counterexample needs the picture that can show its requests.
    shows: {
      title: "Picture",
      options: { groups: "Paxos groups", privacy: "Album", move: "Folders", replicas: "One replicated write" },
      initial: "groups",
      // Each scenario chooses its own.
      applies: () => false,
    },
    schemas: {
      title: "Schema changes",
      min: 0,
      initial: 0,
      max: 1,
      help: "How many times each leader can change the schema.",
    },
    extensions: {
      title: "Lease renewals",
      min: 0,
      initial: 0,
      max: 1000,
      help: "How many times an idle leader may renew its lease. With 0, only writes extend it.",
    },
    retries: {
      title: "Retries per replica",
      min: 0,
      initial: 20,
      max: 1000,
      help: "How many times each replica may resend an unanswered request, at intervals of 2 seconds.",
    },
    updates: {
      title: "Read-write transactions per leader",
      min: 0,
      initial: 0,
      max: 20,
      help: "The number of transactions at each leader that read every row and then write it.",
    },
  },
  faults: { crashes: 1, drops: 2, cuts: 1, skews: 1 },
  copies: "unlimited",
  // The times are more than 2ε apart, so a timestamp chosen at one has certainly passed at the next.
  // Counterexamples about the clocks start when the scenarios do, so that no interval reaches back before time 0.
  times: ({ settings: { epsilon, lease, ownCounter }, rules }) => {
    const first = (rules.start && rules.wait && rules.bound && rules.waitOutError) || lease < 1000 ? 0 : 100;
    // Without the Start rule, a timestamp passes at once, and only a quick successor can get an earlier one.
    const commitWait = rules.waitOutError ? 2 * epsilon : epsilon;
    const step = rules.start || ownCounter ? commitWait + 1 : 1;
    return [first, first + step, first + 2 * step];
  },
  latency: ({ settings }) => latencyOptions[settings.distance],
  smallest: {
    machines: 1,
    groups: 2,
    epsilon: 1,
    error: 100,
    writes: 1,
    reads: 1,
    bids: 0,
    schemas: 0,
    past: 0,
    updates: 0,
    extensions: 0,
    retries: 0,
    elections: false,
  },
  bounds: ["extensions", "retries"],
  rules: { ...rules, ...proposals },

  historyVariables,
  project: ({ led, wonLate, served, assigned, log, holder, queue }, self) => ({
    group: groupOf(self),
    led,
    wonLate,
    served,
    assigned,
    log,
    holder,
    queue,
  }),
  assumptions,
  invariants,
  reachable: {
    both: {
      title: "Each group has committed a transaction",
      holds: (all) =>
        all.every((one) =>
          all.some(({ group, log }) => group === one.group && log.entries.some(({ applied }) => applied)),
        ),
    },
  },

  measures,
  ...presenter,
  narration,
  picture: (states, view) => albumPicture(view) ?? picture(states, view),
  situation,
  ending,
  play,
  invention,
  featured: ["telephone", "no-wait", "two-groups", "leader-dies", "older-wins", "a-read-waits"],
  tints: ["Ann", "Ben"],
  formerDefaults,
  scenarios,
});
