// Compares policies for hot, warm and cold storage: age rules, an online learner and an oracle.
import {
  blue,
  formatCount,
  orange,
  rich,
  choiceOptions,
  type Choose,
  defineStudy,
  type Exhibit,
  parseGuide,
} from "../chart-kit";
import { coolingPicture } from "./cooling-picture";
import { placementCsvHeaders } from "../csv-headers";
import { type BlobType, blobTypes, shareOfDeletesYoungerThan, loadAtAge, shareOfReadsYoungerThan } from "./curves";
import { limitOf, regretOf } from "./one-volume";
import { volumeYearPicture } from "./picture";
import { evaluatePolicy, oraclePolicy, type PlacementPolicy, type PolicyCosts } from "./policies";
import { omittedFeatureTitles, policies, policyOf, type Settings } from "./settings";
import { generateVolumes, newBlobType, newTypeStartWeek, simulatedWeeks, warmUpWeeks } from "./volumes";

const policyCosts = (settings: Settings, choose: Choose): PolicyCosts =>
  evaluatePolicy(generateVolumes(settings, choose), policyOf(settings), warmUpWeeks, simulatedWeeks);
const weeksPerQuarter = 13;

const regret = (settings: Settings, choose: Choose): number =>
  regretOf(generateVolumes(settings, choose), policyOf(settings));

/** Returns the regret on the new type alone, over the quarter that starts `since` weeks after its first volumes. */
function newcomerRegret(settings: Settings, choose: Choose): number {
  const volumes = generateVolumes({ ...settings, newcomers: true }, choose);
  const from = newTypeStartWeek + 1 + settings.since;
  const cost = (policy: PlacementPolicy): number =>
    evaluatePolicy(volumes, policy, from, from + weeksPerQuarter, newBlobType).cost;
  return 100 * (cost(policyOf(settings)) / cost(oraclePolicy) - 1);
}

/** Annual growth in uploads. 20% reproduces the ages at which photos were read in 2014. */
const annualUploadGrowth = 1.2;
export const hotReadPercent = ({ days }: Pick<Settings, "days">): number =>
  100 * shareOfReadsYoungerThan(days, annualUploadGrowth);
export const hotDeletePercent = ({ days }: Pick<Settings, "days">): number => 100 * shareOfDeletesYoungerThan(days);
const atThreeMonths =
  (value: number) =>
  ({ days }: Settings): number | undefined =>
    days === 90 ? value : undefined;

const typeNames: Readonly<Record<BlobType, string>> = {
  profile: "Profile photos",
  photo: "Photos",
  hd: "HD photos",
  mobile: "Mobile sync",
  message: "Message attachments",
  group: "Group attachments",
};

function loadCurves({ days }: Settings): readonly Exhibit[] {
  const ages = [1, 2, 4, 7, 14, 30, 60, 90, 180, 365];
  return [
    {
      kind: "curves",
      title: "Read load by age and type",
      says: "Warm storage can serve up to 20 reads per second per terabyte. The curves are read off Figure 4 (§3).",
      x: { title: "Age", unit: "days", scale: "log" },
      y: { title: "Peak read load", unit: "reads/s per TB", scale: "log" },
      here: days,
      lines: [
        ...blobTypes.map((type) => ({
          title: typeNames[type],
          from: "paper" as const,
          points: ages.map((day) => [day, loadAtAge(type, day)] as const),
        })),
        {
          title: "Warm storage limit",
          points: [
            [1, 20],
            [365, 20],
          ],
        },
      ],
    },
  ];
}

export default defineStudy<Settings>({
  id: "placement",
  featured: ["overload", "cooling", "ordinary", "features", "new-type"],
  csvHeaders: placementCsvHeaders,
  title: "Storage tiering",
  session: "s3",
  paper: "Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014, §3 and §6.2",
  summary:
    "Each week, a policy moves volumes between hot, warm and cold storage. How close do age rules and an online learner come to an oracle's cost?",
  simplifications: [
    "The load by age comes from the paper. The mix of types, the effect of celebrities and the decay of rediscovered volumes are assumptions.",
    "Each volume holds one type and belongs either to celebrities or to ordinary users. In f4, volumes mix ages and owners, which evens out their load.",
    "f4 has no cold storage. Here it has a storage overhead of 1.4 and serves one read per second per terabyte.",
    "Exceeding a tier's read limit for a week incurs a penalty equal to a storage overhead of 6. Moving data is free.",
  ],
  seeds: 3,
  parameters: {
    policy: {
      kind: "choice",
      title: "Placement policy",
      help: "Decides each week where a volume is stored.",
      initial: "curves",
      options: choiceOptions(policies),
    },
    days: {
      kind: "integer",
      title: "Age limit for hot storage",
      unit: "days",
      help: "Used by the policy “One age limit”. In production it was about three months.",
      min: 1,
      max: 365,
      initial: 90,
    },
    without: {
      kind: "choice",
      title: "Feature hidden from the learner",
      help: "Shows how much this feature is worth.",
      initial: "all",
      options: choiceOptions(omittedFeatureTitles),
    },
    creators: {
      kind: "integer",
      title: "Volumes owned by celebrities",
      unit: "%",
      help: "They are read ten times as often at every age.",
      min: 0,
      max: 50,
      initial: 0,
    },
    revivals: {
      kind: "integer",
      title: "Rediscovered volumes",
      unit: "per 1,000 volumes per week",
      help: "An old volume's load suddenly rises a hundredfold, then halves every week.",
      min: 0,
      max: 50,
      initial: 0,
    },
    newcomers: {
      kind: "switch",
      title: "New type of data",
      help: "The new type appears after a year and cools a third as fast as photos.",
      initial: false,
    },
    since: {
      kind: "integer",
      title: "Weeks since the new type appeared",
      help: "The time at which the new type's cost is measured.",
      min: 0,
      max: 90,
      initial: 13,
    },
  },
  measures: {
    regret: { title: "Extra cost compared with the oracle", unit: "%", of: regret },
    kept: {
      title: "Storage overhead",
      unit: "bytes per byte",
      of: (settings, choose) => policyCosts(settings, choose).kept,
    },
    late: {
      title: "Reads from a tier that is too cold",
      unit: "%",
      of: (settings, choose) => policyCosts(settings, choose).late,
    },
    newcomer: { title: "Extra cost of the new type compared with the oracle", unit: "%", of: newcomerRegret },
    reads: {
      title: "Reads served by hot storage",
      unit: "%",
      exact: true,
      of: hotReadPercent,
      paper: {
        figure: "more than 50 %",
        source: "f4, §6.2; Figure 11b shows 51 %",
        value: atThreeMonths(51),
        differs: "The value is derived from the load on photos by age, assuming that uploads grow by 20 % a year.",
      },
    },
    deletes: {
      title: "Deletes handled by hot storage",
      unit: "%",
      exact: true,
      of: hotDeletePercent,
      paper: {
        figure: "over 70 %",
        source: "f4, §6.2; Figure 11c shows 76 %",
        value: atThreeMonths(76),
      },
    },
  },
  exhibits: loadCurves,
  findings: {
    overload: {
      title: "A celebrity's photos",
      question: "Is it safe to move every old photo to cheap disks?",
      premise: "A rule based on age moves every photo after the same number of weeks, however often it is read.",
      claim:
        "An age rule works for ordinary photos, but if a celebrity's photos had volumes to themselves, unlike in f4, they would overload the cheap storage. A learner keeps them hot.",
      at: { creators: 10 },
      picture: volumeYearPicture,
      controls: ["creators"],
      holds: (of) =>
        of("late", { creators: 0 }) === 0 && of("late") > 10 && of("late", { policy: "learned" }) < of("late") / 3,
    },
    cooling: {
      title: "A photo cools down",
      question: "When can a photo move to cheaper disks?",
      premise:
        "A photo is read less often as it ages. It can move to cheaper storage once the disks there can keep up.",
      claim: "After about three months, photos are read rarely enough for f4, which needs far less disk space.",
      picture: coolingPicture,
      holds: () => loadAtAge("photo", 60) > limitOf("warm") && loadAtAge("photo", 90) < limitOf("warm"),
    },
    ordinary: {
      title: "Simple rules for ordinary users",
      claim:
        "An age limit for each type costs at most 2 % more than an oracle that knows the future, and a learner does no better.",
      over: { parameter: "policy", measure: "regret" },
      controls: ["creators", "revivals"],
      headline: ({ value, print }) =>
        value({ policy: "curves" }) < value({ policy: "learned" })
          ? rich`${blue("An age limit for each type", { x: "curves" })} costs ${print({ policy: "curves" })} more than knowing the future. ${orange("A learner", { x: "learned" })} does no better, at ${print({ policy: "learned" })}.`
          : rich`${orange("An age limit for each type", { x: "curves" })} now costs ${print({ policy: "curves" })} more than knowing the future, and ${blue("a learner", { x: "learned" })} only ${print({ policy: "learned" })}.`,
      holds: (of) => of("regret") < 2 && of("regret", { policy: "learned" }) > of("regret"),
    },
    creators: {
      title: "Celebrities' volumes",
      claim:
        "Age rules become costlier as more volumes belong to celebrities. A learner that knows the owners and recent reads stays close to the oracle.",
      at: { creators: 10 },
      over: { parameter: "creators", measure: "regret", by: "policy", values: [0, 5, 10, 20] },
      controls: ["without"],
      headline: ({ print, setting }) =>
        rich`If celebrities own ${setting("creators")} of the volumes, ${orange("an age limit for each type", { series: "curves" })} costs ${print({ policy: "curves" })} more than the ideal. ${blue("A learner", { series: "learned" })} adds ${print({ policy: "learned" })}.`,
      holds: (of) => of("regret") > 10 && of("regret", { policy: "learned" }) < of("regret") / 3,
    },
    revivals: {
      title: "Rediscovered old volumes",
      claim:
        "No policy can predict which old volume becomes popular again. The learner reacts after a week; the age rules never do.",
      at: { revivals: 10 },
      over: { parameter: "revivals", measure: "late", by: "policy", values: [0, 5, 10, 20] },
      controls: ["without"],
      headline: ({ value, print }) =>
        value({ policy: "learned" }) < value({ policy: "curves" }) &&
        rich`When old volumes become popular again, ${print({ policy: "curves" })} of reads hit overloaded storage under ${orange("an age rule", { series: "curves" })}, and ${print({ policy: "learned" })} under ${blue("a learner", { series: "learned" })}.`,
      holds: (of) => of("late") > of("late", { policy: "learned" }) && of("late", { policy: "learned" }) > 5,
    },
    features: {
      title: "The value of each feature",
      question: "Which features does the learner need?",
      claim:
        "Hiding last week's reads, the owner or the age from the learner raises its extra cost by about half. Hiding the type lowers it a little.",
      at: { policy: "learned", creators: 5, revivals: 2 },
      over: { parameter: "without", measure: "regret" },
      controls: ["creators", "revivals"],
      chart: {
        name: (hidden) =>
          hidden === "all" ? "Nothing hidden" : `${omittedFeatureTitles[hidden as Settings["without"]]} hidden`,
      },
      headline: ({ value, differs, print }) => {
        const [hidden = "age", runnerUp = "age"] = (["age", "type", "owner", "reads"] as const).toSorted(
          (one, other) => value({ without: other }) - value({ without: one }),
        );
        const name = { age: "the age", type: "the type", owner: "the owner", reads: "last week’s reads" }[hidden];
        const verdict = differs({ without: hidden }, { without: runnerUp })
          ? "hurts the learner most"
          : "hurts, but no single feature stands out";
        return (
          value({ without: hidden }) > value({ without: "all" }) &&
          rich`Hiding ${orange(name, { x: hidden })} ${verdict}. The extra cost rises from ${blue(print({ without: "all" }), { x: "all" })} to ${print({ without: hidden })}.`
        );
      },
      holds: (of) =>
        (["reads", "owner", "age"] as const).every(
          (feature) => Math.abs(of("regret", { without: feature }) / of("regret") - 1.5) < 0.15,
        ) && Math.abs(of("regret", { without: "type" }) / of("regret") - 0.8) < 0.1,
    },
    "new-type": {
      title: "A new type of data",
      question: "What happens when a new type of data arrives?",
      claim:
        "The new type cools slowly, so rules designed for photos overload warm storage for months. The learner " +
        "avoids that, but keeps the data in hot storage for too long.",
      at: { policy: "age", newcomers: true, since: 26 },
      over: { parameter: "since", measure: "newcomer", by: "policy", values: [0, 13, 26, 39, 52, 65, 78, 90] },
      controls: ["days"],
      headline: ({ print, settings: { since } }) =>
        rich`${since === 0 ? "Right" : formatCount(since, "week")} after a slowly cooling type appears, it costs ${print({ policy: "age" })} more than the ideal under ${orange("an age rule", { series: "age" })}, and ${print({ policy: "learned" })} more under ${blue("a learner", { series: "learned" })}.`,
      holds: (of) =>
        of("newcomer") > 30 &&
        of("newcomer", { policy: "learned" }) < 5 &&
        of("newcomer", { policy: "learned", since: 52 }) > 5,
    },
    "three-months": {
      title: "The three-month limit",
      claim: "With a limit of three months, hot storage serves half of the reads and three quarters of the deletes.",
      over: { parameter: "days", measure: "reads", values: [1, 7, 30, 60, 90, 180, 270, 365] },
      controls: [],
      chart: { x: { scale: "linear" } },
      headline: ({ print, setting }) =>
        rich`If photos stay in hot storage for ${setting("days")}, it serves ${print()} of all reads.`,
      holds: (of) => Math.abs(of("reads") - 51) < 3 && Math.abs(of("deletes") - 76) < 3,
    },
  },
  guide: parseGuide(`
# How good is a rule of thumb?
The authors of f4 measured [how quickly each type of BLOB cools](cooling), and derived an age limit from that. [For ordinary
users](ordinary), such a rule is almost as good as knowing the future. The limit also determines [how much load reaches
warm storage](three-months).

# Where age is not enough
Age says nothing about who owns a photo, so volumes of nothing but a celebrity's photos would [overload warm storage](overload), and the rule's cost
[grows with their share](creators). Nor does age predict when an old photo will [become popular again](revivals). A
learner can use those signals, and you can measure [what each feature contributes](features).

# New types of data
A [new type](new-type) fits none of the measured curves, and it takes three months to learn how it behaves at that age.
Until then, a policy must either pay for hot storage or risk overloading warm storage.
`),
});
