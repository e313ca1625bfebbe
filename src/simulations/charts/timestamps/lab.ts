// Works Spanner's rules for timestamps on one number line, in the paper's symbols.
import { defineStudy, parseGuide } from "../chart-kit";
import { choicePicture } from "./choice-picture";
import { ARRIVAL, bounds, commitTimestamp, endOfWait, errors, firstInterval, replicas } from "./example";
import { safeTimesOf, ttAfter, ttNow } from "./example";
import { abdicationOf, abdicationPicture, apiPicture, readingAt, waitPicture } from "./interval-pictures";
import { lockExamples, lockPicture, lockRunOf } from "./lock-pictures";
import { proofOf, proofPicture } from "./proof-picture";
import { idlePicture, logPicture, safeTimePicture } from "./safe-time-pictures";
import { parameters, type Settings } from "./settings";
import { lockedGroups, sequences, twoPhasePicture } from "./two-phase-pictures";
import { isAnomalous, versionsOf, versionsPicture } from "./versions-picture";

const inMilliseconds = (title: string, of: (settings: Settings) => number) =>
  ({ title, unit: "ms", exact: true, of }) as const;

const count = (title: string, of: (settings: Settings) => number) => ({ title, unit: "", exact: true, of }) as const;

export default defineStudy<Settings>({
  id: "timestamps",
  partOf: "commit-wait",
  title: "Spanner's timestamps",
  session: "s4",
  paper: "Corbett et al., “Spanner: Google’s Globally-Distributed Database”, OSDI 2012",
  summary: "Follow the proof of external consistency, safe time and the choice of a timestamp on one number line.",
  simplifications: [
    "The times are our own example, in whole milliseconds. The error bound ε is always 4 ms.",
    "Clocks are fast or slow by a fixed amount, and do not drift.",
    "Every lock is exclusive, whereas Spanner lets readers share one. The steps of two-phase commit are a fixed example.",
  ],
  parameters,
  measures: {
    gap: inMilliseconds("s₂ less s₁", (settings) => {
      const { s1, s2 } = proofOf(settings);
      return s2 - s1;
    }),
    anomalies: count("Reads that see an effect without its cause", (settings) =>
      Number(isAnomalous(versionsOf(settings))),
    ),
    safe: inMilliseconds("Safe time", ({ decided }) => safeTimesOf(replicas[decided ? "committed" : "prepared"]).safe),
    idle: inMilliseconds(
      "An idle group's safe time",
      ({ promised }) => safeTimesOf(replicas[promised ? "promised" : "idle"]).safe,
    ),
    wait: inMilliseconds("Commit wait", ({ chosen }) => endOfWait(chosen) - ARRIVAL),
    successor: inMilliseconds(
      "A successor's first timestamp",
      (settings) => ttNow(abdicationOf(settings).now, errors.slow).latest,
    ),
    lost: count("Amount lost from the balance", (settings) => lockRunOf(lockExamples.deposits, settings).lost),
    deadlocks: count("Deadlocks", (settings) => Number(lockRunOf(lockExamples.crossed, settings).isDeadlocked)),
    locked: count("Groups that hold locks", ({ step }) => lockedGroups({ steps: sequences.takeover, step })),
  },
  findings: {
    proof: {
      title: "The proof of external consistency",
      claim: "Commit wait and the Start rule tie both timestamps to true time, which puts them in order.",
      picture: proofPicture,
      controls: [],
      holds: (of) => of("gap") > 0 && of("gap", { commit: 102 }) < 0 && of("gap", { broken: true }) < 0,
    },
    versions: {
      title: "A read at a timestamp",
      claim: "A read sees each row as it was at one timestamp, which is a state that really existed.",
      picture: versionsPicture,
      controls: [],
      holds: (of) => [107, 112, 116].every((read) => of("anomalies", { read }) === 0),
    },
    reversed: {
      title: "Timestamps in the wrong order",
      claim: "If a later transaction gets the earlier timestamp, a read between the two sees it without its cause.",
      at: { commit: 101, read: 107 },
      picture: versionsPicture,
      controls: [],
      holds: (of) => of("anomalies") === 1,
    },
    api: {
      title: "What a server knows of the time",
      claim: "A timestamp has certainly passed only once the whole TrueTime interval is beyond it.",
      at: { now: 104 },
      picture: apiPicture,
      controls: [],
      holds: () => [110, 111].map(readingAt).filter(({ interval, stamp }) => ttAfter(interval, stamp)).length === 1,
    },
    abdication: {
      title: "When a leader may abdicate",
      claim: "A leader that leaves before its highest timestamp has passed lets its successor use a lower one.",
      at: { now: 109 },
      picture: abdicationPicture,
      controls: [],
      holds: (of) => of("successor") > firstInterval.latest && of("successor", { now: 105 }) < firstInterval.latest,
    },
    "safe-time": {
      title: "Safe time",
      claim: "A transaction that is prepared at 110 holds safe time at 109, although the log has reached 113.",
      picture: safeTimePicture,
      controls: [],
      holds: (of) => of("safe") === 109 && of("safe", { decided: true }) > 113,
    },
    idle: {
      title: "A read in an idle group",
      claim: "Safe time stays at the last write, until the leader promises a minimum for its next timestamp.",
      picture: idlePicture,
      controls: [],
      holds: (of) => of("idle") === 103 && of("idle", { promised: true }) === 115,
    },
    choice: {
      title: "Choosing a commit timestamp",
      claim:
        "The coordinator takes the earliest timestamp that satisfies every participant, its clock and its own log.",
      picture: choicePicture,
      controls: [],
      holds: () => commitTimestamp === 110,
    },
    wait: {
      title: "Why commit wait takes 2ε",
      claim: "The timestamp is at or beyond one end of the interval, and the other end has to pass it.",
      picture: waitPicture,
      controls: [],
      holds: (of) => of("wait", { chosen: 108 }) === 9 && of("wait") === 11,
    },
    log: {
      title: "How far a replica is up to date",
      claim: "With no transaction prepared, a replica answers reads up to the timestamp of its last write.",
      at: { read: 116 },
      picture: logPicture,
      controls: [],
      holds: () => safeTimesOf(replicas.unprepared).safe === replicas.unprepared.applied,
    },
    locks: {
      title: "Why a transaction locks what it reads",
      claim: "Without a lock, another transaction can change a row between a read and a write, and its update is lost.",
      picture: lockPicture(lockExamples.deposits),
      controls: [],
      holds: (of) => of("lost") === 0 && of("lost", { locks: false }) === 5,
    },
    "wound-wait": {
      title: "Wound-wait",
      claim: "An older transaction aborts a younger one instead of waiting for it, so they cannot deadlock.",
      picture: lockPicture(lockExamples.crossed),
      controls: [],
      holds: (of) => of("deadlocks") === 0 && of("deadlocks", { older: false }) === 1,
    },
    "two-phase": {
      title: "The messages of two-phase commit",
      claim: "The coordinator collects the prepare timestamps, picks one timestamp for all, and waits for it to pass.",
      picture: twoPhasePicture(sequences.timestamps),
      controls: [],
      holds: () => commitTimestamp >= Math.max(bounds.f.time, bounds.g.time),
    },
    takeover: {
      title: "A coordinator that survives a crash",
      claim: "The coordinator is a Paxos group, so another replica can finish the commit and free the locks.",
      picture: twoPhasePicture(sequences.takeover),
      controls: [],
      holds: (of) => of("locked", { step: 3 }) === 3 && of("locked") === 0,
    },
  },
  guide: parseGuide(`
# Writes
Rows keep [timestamped versions](versions), which mislead a reader if they are [out of order](reversed). A server knows
the time only [as an interval](api), so it [chooses a late timestamp](choice) and [waits for it to pass](wait). That
[keeps the order](proof), provided that a leader also [waits before it abdicates](abdication).
# Reads
A replica answers reads as far as [its log](log) and its prepared transactions allow. That limit is its
[safe time](safe-time), which stands still in [an idle group](idle).
# Transactions
A transaction [locks what it reads](locks), and [wound-wait](wound-wait) prevents deadlock. Across groups, it needs
[two-phase commit](two-phase), whose coordinator [survives a crash](takeover).
`),
});
