// Charts the cost of Elephant's retention policies, and whether they keep the version that a user needs (Santry et al.,
// “Deciding when to forget in the Elephant file system”, SOSP 1999).
import { blue, orange, rich, choiceOptions, type Choose, defineStudy, parseGuide } from "../chart-kit";
import { elephantCsvHeaders } from "../csv-headers";
import { isRetained } from "../../protocols/cleaner/protocol";
import { paperRetention, retentionPolicies } from "../../protocols/cleaner/state";
import { historyOf, now, type Settings } from "./history";
import { policyNames, versionsPicture } from "./picture";

const found = (settings: Settings, choose: Choose): number => {
  const versions = historyOf(settings, choose);
  return isRetained(versions, versions.length - 2, settings, now) ? 100 : 0;
};

const kept = (settings: Settings, choose: Choose): number => {
  const versions = historyOf(settings, choose);
  return (100 * versions.filter((_, index) => isRetained(versions, index, settings, now)).length) / versions.length;
};

export default defineStudy<Settings>({
  id: "elephant",
  csvHeaders: elephantCsvHeaders,
  title: "File version retention",
  session: "s3",
  paper: "Santry et al., “Deciding when to forget in the Elephant file system”, SOSP 1999",
  summary:
    "A file was damaged by mistake some days ago. Is the last good version still there, and how many versions had to be kept?",
  simplifications: [
    "The saving pattern is an assumption: up to eight versions within minutes, then none for up to three weeks.",
    "Every version takes the same space. In Elephant, versions share common blocks.",
    "Landmarks are chosen by time only. In Elephant, users can also choose them.",
  ],
  seeds: 200,
  parameters: {
    policy: {
      kind: "choice",
      title: "Retention policy",
      help: "Decides which old versions are kept.",
      initial: "safe",
      options: choiceOptions(retentionPolicies),
    },
    noticed: {
      kind: "integer",
      title: "Time until the mistake is noticed",
      unit: "days",
      help: "The file is not saved again in that time.",
      min: 0,
      max: 365,
      initial: 3,
    },
    interval: {
      kind: "integer",
      title: "Undo period",
      unit: "days",
      help: "How long every version is kept.",
      min: 0,
      max: 90,
      initial: paperRetention.interval,
    },
    window: {
      kind: "integer",
      title: "Minimum gap between month-old landmarks",
      unit: "minutes",
      help: "Month-old versions that are closer together than this count as one.",
      min: 0,
      max: 60,
      initial: paperRetention.window,
    },
    successor: {
      kind: "switch",
      title: "Count age from replacement",
      help: "When off, age counts from the moment a version was saved.",
      initial: true,
    },
    newest: {
      kind: "switch",
      title: "Keep the newest version of a burst",
      help: "When off, the oldest one is kept.",
      initial: true,
    },
  },
  measures: {
    found: { title: "Last good version still available", unit: "%", yes: 100, of: found },
    kept: { title: "Versions kept", unit: "%", of: kept },
  },
  findings: {
    thinning: {
      title: "Two years of one file",
      question: "Which old versions of a file are worth keeping?",
      claim: "“Keep Landmarks” deletes most of a file's versions, yet the last good one survives a mistake by months.",
      at: { policy: "landmarks", noticed: 60 },
      picture: versionsPicture,
      controls: ["policy", "noticed"],
      holds: (of) => of("kept") < 20 && of("found") > 95 && of("found", { policy: "safe" }) < 5,
    },
    spoilt: {
      title: "An old file damaged today",
      claim:
        "The age of a version has to count from the moment it was replaced. Counted from when it was saved, an old version would be deleted as soon as it is needed.",
      over: { parameter: "successor", measure: "found" },
      controls: ["noticed", "interval"],
      chart: { name: (successor) => (successor ? "Age counts from replacement" : "Age counts from saving") },
      headline: ({ value, print }) =>
        value({ successor: true }) > value({ successor: false }) &&
        rich`The last good version survives ${print({ successor: true })} of mistakes if its age counts ${blue("from its replacement", { x: true })}, but only ${print({ successor: false })} ${orange("from its saving", { x: false })}.`,
      holds: (of) => of("found") === 100 && of("found", { successor: false }) < 50,
    },
    later: {
      title: "A mistake noticed late",
      claim: "After the undo period, “Keep Safe” has deleted the old version. “Keep Landmarks” still has it.",
      at: { policy: "landmarks", noticed: 60 },
      over: { parameter: "noticed", measure: "found", by: "policy", values: [1, 3, 6, 8, 14, 30, 90, 365] },
      controls: ["interval"],
      chart: { x: { scale: "log" }, name: (policy) => policyNames[policy as Settings["policy"]] },
      headline: ({ value, print, setting }) =>
        value({ policy: "safe" }) === 0
          ? rich`${setting("noticed")} after a mistake, ${orange("Keep Safe", { series: "safe" })} has deleted the last good version. ${blue("Keep Landmarks", { series: "landmarks" })} still has it ${print({ policy: "landmarks" })} of the time.`
          : rich`${setting("noticed")} after a mistake, even ${orange("Keep Safe", { series: "safe" })} has the last good version ${print({ policy: "safe" })} of the time.`,
      holds: (of) =>
        of("found") > 95 &&
        of("found", { policy: "safe" }) === 0 &&
        of("found", { policy: "safe", noticed: 6 }) === 100,
    },
    price: {
      title: "The cost of keeping versions",
      claim:
        "“Keep Landmarks” keeps about an eighth of all versions, and the one you need is almost always among them.",
      at: { policy: "landmarks", noticed: 60 },
      over: { parameter: "policy", measure: "kept" },
      controls: ["window", "interval"],
      headline: ({ print }) =>
        rich`${blue("Keep Landmarks", { x: "landmarks" })} stores ${print({ policy: "landmarks" })} of a file’s versions. ${orange("Keep Safe", { x: "safe" })}, which cannot undo an old mistake, stores ${print({ policy: "safe" })}.`,
      holds: (of) => Math.abs(of("kept") - 12.5) < 1 && of("found") > 95 && of("kept", { policy: "all" }) === 100,
    },
    burst: {
      title: "Which version of a burst to keep",
      claim:
        "When several versions are saved within minutes, the last one is usually the good one. If only the first is kept, the good one is often lost.",
      at: { policy: "landmarks", noticed: 60 },
      over: { parameter: "newest", measure: "found" },
      controls: ["noticed", "window"],
      chart: { name: (newest) => `Keep the ${newest ? "last" : "first"} version of a burst` },
      headline: ({ value, print }) =>
        value({ newest: true }) > value({ newest: false }) &&
        rich`Keeping ${blue("the last version of each burst", { x: true })} saves the good one ${print({ newest: true })} of the time. Keeping ${orange("the first", { x: false })} saves it ${print({ newest: false })} of the time.`,
      holds: (of) => of("found") > 95 && of("found", { newest: false }) < 60,
    },
  },
  guide: parseGuide(`
# Forgetting on purpose
Elephant keeps every version at first, and a retention policy then [thins them out](thinning).

# When does a version start to age?
Keep Safe retains every version for a week, so it matters [when that week starts](spoilt): an old file that you damage
today was still good until today.

# Landmarks
If you [notice a mistake late](later), a week is not enough. After a month, people can no longer tell neighbouring
versions apart, so [a few landmarks](price) suffice, provided that they are [the right ones](burst).
`),
});
