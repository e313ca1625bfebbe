// The chart's findings. A test checks each claim against the numbers.
import { blue, formatCount, type Finding, formatNumber, type HeadlineWriter, orange, rich } from "../chart-kit";
import { linePicture, survivesAnyTwo } from "./line-picture";
import { redundancySchemes, type Settings, storageOverhead } from "./model";
import { remediesPicture } from "./remedies-picture";
import { survivesAnyOne, xorPicture } from "./xor-picture";

const assumption = ({ shared, years }: Settings): string =>
  `in ${formatCount(years, "year")}, ${shared === 0 ? "independent failures" : `${shared} % of failures correlated`}`;
/** Labels a scheme's line with its name and its storage overhead. */
const name = (value: unknown, settings: Settings): string => {
  const scheme = value as Settings["scheme"];
  return `${redundancySchemes[scheme]}, ${formatSpace({ ...settings, scheme })}`;
};
const formatSpace = (settings: Settings): string => `${Number(storageOverhead(settings).toFixed(1))}× space`;
const y = { title: "Chance of losing data" };
const lifetimes = [100, 200, 300, 450, 608, 1000, 1500, 2000, 3000, 5000, 7000, 10_000, 15_000, 25_000, 36_500];

const coded = { scheme: "coded" } as const;
const copies = { scheme: "copies" } as const;
const xor = { scheme: "xor" } as const;
const coding = orange("erasure coding", { series: "coded" });
const replication = blue("three copies", { series: "copies" });

const compareSchemes: HeadlineWriter<Settings> = ({ value, times, setting, settings }) => {
  const space = storageOverhead({ ...settings, ...coded }) / storageOverhead({ ...settings, ...copies });
  if (value(coded) > 1.1 * value(copies))
    return rich`With disks that last ${setting("life")}, ${coding} loses data ${times(coded, copies)} as often as ${replication}.`;
  return (
    space < 1 &&
    value(copies) > 1.1 * value(coded) &&
    rich`With disks that last ${setting("life")}, ${coding} is ${times(copies, coded)} as safe as ${replication}, in ${space < 0.5 ? "less than half the" : "less"} space.`
  );
};

const copiesAgainstCoding = {
  headline: compareSchemes,
  controls: ["parity"],
  over: { parameter: "life", measure: "loss", by: "scheme", among: ["copies", "coded"], values: lifetimes },
  chart: { assumption, name, y },
} as const;

/** A stripe has one block in each rack, so a rack's failure is no worse for it than a disk's. */
const causeName = (by: unknown): string => (by === "rack" ? "Independent: a rack per block" : "Whole batches fail");

export const findings: Readonly<Record<string, Finding<Settings>>> = {
  cheaper: {
    title: "Less space and fewer losses",
    question: "Can half the disks lose less data?",
    claim:
      "With long-lived disks, erasure coding takes less than half the space of three copies and loses data less often.",
    ...copiesAgainstCoding,
    holds: (of) =>
      of("overhead") < of("overhead", { scheme: "copies" }) / 2 && of("loss") < of("loss", { scheme: "copies" }),
  },
  "short-lived": {
    title: "Short-lived disks",
    claim: "With an average disk lifetime of 1,000 days, three copies are safer than erasure coding.",
    at: { life: 1000 },
    ...copiesAgainstCoding,
    holds: (of) => of("loss") > of("loss", { scheme: "copies" }),
  },
  "sixty-times": {
    title: "Sixty times the failures",
    claim:
      "When the annual failure rate rises from 1 % to 60 %, data loss becomes hundreds of millions of times more likely.",
    at: { life: 608, rebuild: 3 },
    over: { parameter: "life", measure: "loss", values: lifetimes },
    chart: { assumption, y },
    controls: ["parity"],
    headline: ({ value, times, settings }) =>
      value() > 2 * value({ life: 36_500 }) &&
      rich`When disks fail ${formatNumber(Number((36_500 / settings.life).toPrecision(2)))} times as often, data loss becomes ${orange(rich`${times({}, { life: 36_500 })} as likely`, {})}.`,
    holds: (of) => Math.floor(Math.log10(of("loss") / of("loss", { life: 36_500 }))) === 8,
  },
  together: {
    title: "Correlated failures within a batch",
    claim:
      "If just 1 % of disk failures take out a whole batch, erasure coding goes from safer than three copies to about nine times as likely to lose data.",
    at: { shared: 1 },
    over: {
      parameter: "shared",
      measure: "loss",
      by: "scheme",
      among: ["copies", "coded"],
      values: [0, 1, 2, 3, 4, 5],
    },
    chart: { name, y },
    controls: ["batch"],
    headline: ({ value, times, setting }) =>
      value(coded) > 1.1 * value(copies) &&
      rich`If just ${setting("shared")} of disk failures take out a whole batch, ${coding} loses data ${times(coded, copies)} as often as ${replication}.`,
    holds: (of) =>
      of("loss") > 2000 * of("loss", { shared: 0 }) &&
      Math.abs(of("loss") / of("loss", { scheme: "copies" }) - 9) < 0.5 &&
      of("loss", { shared: 0 }) < of("loss", { scheme: "copies", shared: 0 }),
  },
  racks: {
    title: "Correlated failures within a rack",
    claim:
      "If whole racks fail instead of single disks, the risk stays the same, because each rack holds only one block of a stripe.",
    at: { shared: 100, by: "rack" },
    over: { parameter: "shared", measure: "loss", by: "by", values: [0, 1, 2, 5, 10, 20, 50, 100] },
    chart: { y, name: causeName },
    controls: ["batch"],
    headline: ({ value, times }) =>
      value({ by: "rack" }) === value({ by: "rack", shared: 0 }) &&
      value({ by: "batch" }) > 1.1 * value({ by: "rack" }) &&
      rich`Losing ${blue("whole racks", { series: "rack" })} adds no risk, but losing ${orange("whole batches", { series: "batch" })} makes data loss ${times({ by: "batch" }, { by: "rack" })} as likely.`,
    holds: (of) => of("loss") === of("loss", { shared: 0 }) && of("loss", { by: "batch" }) > 1000 * of("loss"),
  },
  elsewhere: {
    title: "More parity or another datacentre?",
    premise: "The same extra space can buy more parity in one datacentre, or an XOR that is kept in another.",
    claim:
      "For the same space, more parity protects about as well against a bad batch as an XOR elsewhere. Only the XOR survives the loss of the datacentre.",
    at: { shared: 10 },
    picture: remediesPicture,
    over: { parameter: "parity", measure: "loss", by: "scheme", among: ["coded", "xor"] },
    chart: { assumption, y },
    controls: ["shared"],
    headline: ({ value, times }) =>
      value(coded) > 1.1 * value(xor) &&
      rich`Adding ${orange("an XOR in another datacentre", { series: "xor" })} makes data ${times(coded, xor)} as safe as ${blue("parity alone", { series: "coded" })}, for half as much space again.`,
    holds: (of) =>
      Math.abs(of("overhead", { parity: 11 }) - of("overhead", xor)) < 1e-9 &&
      Math.abs(Math.log(of("loss", { parity: 11 }) / of("loss", xor))) < Math.log(1.5),
  },
  line: {
    title: "Parity as points on a line",
    question: "How many points give back the line?",
    premise: "Each of the four points is stored on a disk of its own.",
    claim: "Two values and two more points on the line through them: any two of the four give back the rest.",
    picture: linePicture,
    holds: () => survivesAnyTwo(),
  },
  xor: {
    title: "One XOR protects two blocks",
    question: "Which blocks can be recovered?",
    premise: "Two datacentres hold a photo each, and a third holds their XOR.",
    claim: "Of two blocks and their XOR, any two give back the third.",
    picture: xorPicture,
    holds: (of) => survivesAnyOne() && Math.abs(of("overhead", xor) - 2.1) < 1e-9,
  },
  faster: {
    title: "Repair twice as fast",
    claim:
      "With independent failures, halving the rebuild time makes data loss sixteen times less likely. It hardly " +
      "helps when whole batches fail at once.",
    at: { shared: 10, rebuild: 5 },
    over: { parameter: "rebuild", measure: "loss", by: "by", values: [1, 2, 3, 5, 7, 10, 15, 20, 30, 50, 100] },
    chart: { y, name: causeName },
    controls: ["shared"],
    headline: ({ value, times, setting, settings }) => {
      const rack = { by: "rack" } as const;
      const batch = { by: "batch" } as const;
      return (
        settings.rebuild < 10 &&
        value({ ...batch, rebuild: 10 }) < 1.2 * value(batch) &&
        rich`Repairing in ${setting("rebuild")} instead of 10 makes data ${blue(rich`${times({ ...rack, rebuild: 10 }, rack)} as safe`, { series: "rack" })}, but hardly helps when ${orange("whole batches fail", { series: "batch" })}.`
      );
    },
    holds: (of) => {
      const gain = (by: Settings["by"]): number => of("loss", { by, rebuild: 10 }) / of("loss", { by });
      return Math.abs(gain("rack") - 16) < 1 && Math.abs(gain("batch") - 1) < 0.1;
    },
  },
  production: {
    title: "Comparison with a real cluster",
    claim:
      "In a real cluster, 0.05 % of damaged stripes had three or more blocks missing. Independent failures explain less than half of that.",
    at: { life: 360, rebuild: 1, repair: "all", shared: 1, batch: 5 },
    over: { parameter: "shared", measure: "several", values: [0, 1, 2, 3, 4, 5] },
    chart: { y: { scale: "linear" } },
    controls: ["batch"],
    headline: ({ value, print, setting }) =>
      value() > value({ shared: 0 }) &&
      rich`A real cluster had 0.05\u00A0% of its damaged stripes missing three blocks. Independent failures give ${print({ shared: 0 })}, and ${setting("shared")} correlated ones ${print()}.`,
    holds: (of) => of("several") > 2 * of("several", { shared: 0 }) && Math.abs(of("several") - 0.05) < 0.01,
  },
  keys: {
    title: "Lost encryption keys",
    claim:
      "With only two copies of each key, losing the key becomes the main risk, even if the data spans three datacentres.",
    at: { scheme: "xor", keys: 2 },
    over: { parameter: "keys", measure: "unreadable", by: "scheme", among: ["coded", "xor"] },
    chart: { assumption, y: { title: "Chance of losing data or its key" } },
    controls: ["life"],
    headline: ({ value, times, settings }) =>
      value(xor) > 10 * value({ ...xor, keys: 5 }) &&
      rich`With ${String(settings.keys)} ${settings.keys === 1 ? "copy" : "copies"} of each key instead of 5, data in ${orange("three datacentres", { series: "xor" })} is lost ${times(xor, { ...xor, keys: 5 })} as often.`,
    holds: (of) =>
      of("unreadable") > 1000 * of("loss") &&
      of("unreadable") > 1000 * of("unreadable", { keys: 5 }) &&
      of("unreadable", { scheme: "coded" }) < 1.01 * of("unreadable"),
  },
};
