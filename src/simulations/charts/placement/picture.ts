// Draws one volume of photos as its load declines over a year, under a fixed policy and under the learning policy.
import * as kit from "../chart-kit";
import {
  followVolume,
  ordinaryPhotoLoads,
  overloadedWeeks,
  type Placement,
  volumeToFollow,
  weeksFollowed,
} from "./one-volume";
import { tiers } from "./policies";
import { policyOf, type Settings } from "./settings";
import { generateVolumes } from "./volumes";
import { type PolicyYear, yearPanel } from "./year-panel";

/** The reader sees ordinary photos under the rule, then the followed volume, and then the learner beneath it. */
const stages = ["ordinary", "rule", "learner"] as const;

interface VolumeYear {
  readonly stage: (typeof stages)[number];
  readonly famous: boolean;
  /** Reads per second per terabyte, by age in weeks. */
  readonly loads: readonly number[];
  readonly rule: PolicyYear;
  readonly learner: PolicyYear;
}

/** Returns the bytes of disk for each byte of photo, averaged over the year. */
const spaceOf = (placement: Placement): string =>
  `${kit.mean(placement.tiers.map((id) => tiers.find((tier) => tier.id === id)?.kept ?? 0)).toFixed(1)}×`;

function describeLearner({ loads, rule, learner }: VolumeYear): string {
  const weeks = overloadedWeeks(loads, learner);
  if (weeks > 0) return `Learning the demand overloads it for ${kit.formatCount(weeks, "week")}.`;
  if (overloadedWeeks(loads, rule) === 0) return "So does learning the demand.";
  return `Learning the demand avoids that, for ${spaceOf(learner)} the space instead of ${spaceOf(rule)}.`;
}

function describeMove(placement: Placement, subject: string): string {
  const week = placement.tiers.findIndex((tier) => tier !== "hot");
  return week < 0 ? `keeps ${subject} in hot storage` : `moves ${subject} after ${kit.formatCount(week, "week")}`;
}

function compute(settings: Settings, seed: number, { text: moves }: kit.PictureInput): VolumeYear {
  const volumes = generateVolumes(settings, kit.seededChoose(seed));
  const followed = volumeToFollow(volumes);
  const under = (policy: Settings["policy"], name: string, subject: string): PolicyYear => {
    const placement = followVolume(volumes, followed, policyOf({ ...settings, policy }));
    return { ...placement, name, action: describeMove(placement, subject) };
  };
  return {
    stage: stages[moves.length + (followed.famous ? 0 : 1)] ?? "learner",
    famous: followed.famous,
    loads: followed.loads.slice(0, weeksFollowed),
    rule:
      settings.policy === "oracle"
        ? under("oracle", "Oracle", "these photos")
        : under(settings.policy === "age" ? "age" : "curves", "Move by age", "all photos"),
    learner: under("learned", "Move by demand", "these photos"),
  };
}

const photosOf = ({ famous }: VolumeYear): string => (famous ? "a celebrity’s photos" : "ordinary photos");

function headline(data: VolumeYear): kit.Headline {
  const { loads, rule } = data;
  const byRule = overloadedWeeks(loads, rule);
  const policy = rule.name === "Oracle" ? "an oracle" : "a rule based on age";
  if (data.stage === "ordinary")
    return overloadedWeeks(ordinaryPhotoLoads, rule) === 0
      ? kit.rich`Under ${policy}, ordinary photos ${kit.blue("stay within the cheap storage’s limit")}. Would a celebrity’s?`
      : kit.rich`Under ${policy}, even ordinary photos ${kit.red("overload the cheap storage")}.`;
  const contrast = data.stage === "rule" ? "" : describeLearner(data);
  const overload = kit.red("overload the cheap storage");
  // An age rule ignores the owner, so it moves ordinary photos in the same weeks.
  if (byRule > 0 && data.famous && overloadedWeeks(ordinaryPhotoLoads, rule) === 0)
    return kit.rich`Moving by age works for ordinary photos, but a celebrity’s, kept together, ${overload}. ${contrast}`;
  return byRule > 0
    ? kit.rich`Under ${policy}, ${photosOf(data)} ${overload} for ${kit.formatCount(byRule, "week")}. ${contrast}`
    : kit.rich`${kit.upperFirst(policy)} stores ${photosOf(data)} ${kit.blue("without overloading the cheap storage")}. ${contrast}`;
}

const subjectOf = (data: VolumeYear) =>
  data.stage === "ordinary"
    ? {
        loads: ordinaryPhotoLoads.slice(0, weeksFollowed),
        name: "ordinary photos",
        comparesOrdinary: false,
        whatIf: { name: "A celebrity’s photos?", loads: data.loads },
      }
    : { loads: data.loads, name: photosOf(data), comparesOrdinary: data.famous };

function draw(data: VolumeYear, view: kit.PictureView<VolumeYear>): kit.Marks {
  const subject = subjectOf(data);
  const whole = { x: 0, y: 0, width: view.width, height: view.height };
  if (data.stage !== "learner") return yearPanel({ ...whole, height: view.height * 0.9 }, view, subject, data.rule);
  const gap = 16;
  const half = { ...whole, height: (view.height - gap) / 2 };
  return [
    yearPanel(half, { ...view, progress: 1 }, subject, data.rule),
    yearPanel({ ...half, y: half.height + gap }, view, { ...subject, comparesOrdinary: false }, data.learner),
  ];
}

export const volumeYearPicture = kit.definePicture<Settings, VolumeYear>({
  motion: { opening: 1500, change: 2000 },
  next: ({ stage }) =>
    stage === "learner" ? undefined : { label: stage === "rule" ? "Try a learner" : "Try a celebrity", move: "." },
  compute,
  headline,
  draw,
  describe: (data) => {
    const { loads, name } = subjectOf(data);
    return [
      `Reads of ${name} over a year, from ${kit.formatNumber(loads[0] ?? 0)} to ${kit.formatNumber(loads.at(-1) ?? 0)} per second per terabyte.`,
      ...(data.stage === "learner" ? [data.rule, data.learner] : [data.rule]).map(
        (year) =>
          `“${year.name}” ${year.action}, and overloads the storage for ${kit.formatCount(overloadedWeeks(loads, year), "week")}.`,
      ),
    ].join(" ");
  },
  table: ({ loads, rule, learner }) => ({
    columns: ["Age (weeks)", "Reads per second per TB", rule.name, learner.name],
    rows: loads.map((load, age) => [
      String(age),
      kit.formatNumber(load),
      ...[rule, learner].map((year) => year.tiers[age] ?? ""),
    ]),
  }),
});
