// Data loss over ten years in an f4 cell of 6,300 disks (Muralidhar et al., OSDI 2014), and the effect of stripe
// placement, after Cidon et al., “Copysets: Reducing the Frequency of Data Loss in Cloud Storage”, USENIX ATC 2013.
import {
  blue,
  formatCount,
  orange,
  rich,
  choiceOptions,
  type Choose,
  defineStudy,
  parseGuide,
  type StudyMeasure,
} from "../chart-kit";
import { cellYearsCsvHeaders } from "../csv-headers";
import { diskCount, type LifetimeResult, type Settings, simulateLifetime } from "./cell";
import { cellLifePicture } from "./picture";

const lifetimeMeasure =
  (of: (life: LifetimeResult, settings: Settings) => number) =>
  (settings: Settings, choose: Choose): number =>
    of(simulateLifetime(settings, choose), settings);
const measure = (
  title: string,
  unit: string,
  of: (life: LifetimeResult, settings: Settings) => number,
  scale: "linear" | "log" = "linear",
): StudyMeasure<Settings> => ({ title, unit, scale, of: lifetimeMeasure(of) });

export default defineStudy<Settings>({
  id: "cell-years",
  featured: ["decade", "batch", "groups", "racks", "urgent"],
  csvHeaders: cellYearsCsvHeaders,
  title: "Long-term data loss",
  session: "s3",
  paper: "Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014, §6.4 and §7",
  summary: "How many of a cell's 6,300 disks fail in ten years, and is any data lost permanently?",
  simplifications: [
    "Each stripe has one block on each of 14 racks. With 4 TB disks and 1 GB blocks, there are 1.8 million stripes.",
    "A failed disk's blocks are rebuilt on the same rack after a fixed time.",
    "Disk failures are random. The number of lost stripes is averaged over all possible placements.",
    "Copies in other datacentres are ignored.",
  ],
  chartSeeds: 60,
  parameters: {
    rate: {
      kind: "number",
      title: "Annual disk failure rate",
      unit: "%",
      help: "The paper reports a typical rate of about 1 %, and over 60 % for one bad batch.",
      min: 0,
      max: 100,
      step: 1,
      initial: 1,
    },
    rebuild: {
      kind: "integer",
      title: "Rebuild time",
      unit: "days",
      help: "The time taken to rebuild all the blocks of a failed disk.",
      min: 1,
      max: 30,
      initial: 3,
    },
    outages: {
      kind: "integer",
      title: "Power cuts per year",
      help: "Some disks fail to restart after a power cut.",
      min: 0,
      max: 12,
      initial: 0,
    },
    dead: {
      kind: "number",
      title: "Disks lost in a power cut",
      unit: "% of all disks",
      help: "Typically 0.5 to 1 % (Copysets, §1).",
      min: 0,
      max: 5,
      step: 0.1,
      initial: 1,
    },
    placement: {
      kind: "choice",
      title: "Stripe placement",
      help: "Which disks can hold blocks of the same stripe.",
      initial: "any",
      options: choiceOptions({ any: "Any fourteen disks", groups: "Fixed groups of fourteen disks" }),
    },
    parity: {
      kind: "integer",
      title: "Parity blocks per stripe",
      help: "How many of the fourteen blocks can be lost without losing data.",
      min: 1,
      max: 8,
      initial: 4,
    },
    years: {
      kind: "integer",
      title: "Service life of the cell",
      unit: "years",
      help: "The period that is simulated.",
      min: 1,
      max: 20,
      initial: 10,
    },
  },
  measures: {
    chance: measure("Data loss", "probability", ({ lossProbability }) => lossProbability, "log"),
    stripes: measure("Expected number of lost stripes", "of 1.8 million", ({ stripes }) => stripes, "log"),
    together: measure(
      "Stripes lost when a loss occurs",
      "of 1.8 million",
      ({ lossProbability, stripes }) => (lossProbability === 0 ? 0 : stripes / lossProbability),
      "log",
    ),
    most: measure("Most disks down at the same time", `of ${diskCount.toLocaleString("en")}`, ({ events }) =>
      events.reduce((max, { down }) => Math.max(max, down), 0),
    ),
    failures: measure("Failed disks", "in total", ({ failures }) => failures),
  },
  findings: {
    decade: {
      title: "Ten years of a cell",
      question: "A disk fails about once a week. Is any data lost?",
      premise: "Data is lost only if five of a stripe's fourteen disks are down at once.",
      claim:
        "A disk fails about once a week, and data is safe. The danger is a power cut, in which dozens fail at once.",
      at: { outages: 1 },
      picture: cellLifePicture,
      controls: ["outages", "placement"],
      holds: (of) => of("chance", { outages: 0 }) < 1e-6 && of("most") > 60 && of("chance") > 0.8,
    },
    calm: {
      title: "Ten years of normal operation",
      claim: "About 630 disks fail in ten years, fewer than ten at a time, and no data is lost.",
      over: { parameter: "rate", measure: "chance", values: [1, 2, 5, 10, 20, 40, 60] },
      controls: ["rebuild"],
      chart: { x: { scale: "log" }, y: { title: "Chance of losing data" } },
      headline: ({ value, print, setting }) =>
        value() === 0
          ? rich`If ${setting("rate")} of the disks fail each year, too few are down at once in these runs to lose any data.`
          : rich`If ${setting("rate")} of the disks fail each year, the chance of losing any data in ${setting("years")} is ${print()}.`,
      holds: (of) => Math.abs(of("failures") - 630) < 30 && of("most") < 10 && of("chance") < 1e-6,
    },
    batch: {
      title: "A bad batch of disks",
      claim:
        "With an annual failure rate of 60 %, a few of the 1.8 million stripes are lost each year, unless another datacentre has a copy.",
      at: { rate: 60, years: 1 },
      over: { parameter: "rate", measure: "stripes", values: [1, 2, 5, 10, 20, 40, 60] },
      controls: ["rebuild"],
      chart: { x: { scale: "log" } },
      headline: ({ print, setting }) =>
        rich`If ${setting("rate")} of the disks fail each year, the cell loses ${print()} stripes in ${setting("years")}, on average.`,
      holds: (of) => of("stripes") > 2 && of("stripes") < 10,
    },
    outage: {
      title: "One power cut a year",
      claim: "Each power cut destroys 1 % of the disks at once. Within ten years, some data is almost certainly lost.",
      at: { outages: 1 },
      over: { parameter: "dead", measure: "chance", by: "placement", values: [0.2, 0.5, 1, 1.5, 2] },
      controls: ["outages"],
      chart: { y: { title: "Chance of losing data", scale: "linear" } },
      headline: ({ print, settings: { outages, dead, years } }) =>
        outages > 0 &&
        rich`If a power cut destroys ${String(dead)} % of the disks, the chance of losing data in ${formatCount(years, "year")} is ${print({ placement: "any" })} with ${orange("scattered stripes", { series: "any" })}, and ${print({ placement: "groups" })} with ${blue("fixed groups", { series: "groups" })}.`,
      holds: (of) => of("chance") > 0.8 && of("chance", { placement: "groups" }) < 0.01,
    },
    groups: {
      title: "Rare large losses or frequent small ones",
      claim:
        "With fixed groups of disks, only about one decade in a thousand sees any data loss, but each loss takes 4,000 stripes at once.",
      at: { outages: 1, placement: "groups" },
      over: { parameter: "dead", measure: "together", by: "placement", values: [0.2, 0.5, 1, 1.5, 2] },
      controls: ["outages"],
      headline: ({ value, print }) =>
        value({ placement: "groups" }) > value({ placement: "any" }) &&
        rich`${blue("Fixed groups", { series: "groups" })} make losses rare but large: ${print({ placement: "groups" })} stripes at a time, against ${print({ placement: "any" })} if stripes are ${orange("scattered", { series: "any" })}.`,
      holds: (of) =>
        of("chance") < 0.003 &&
        of("chance") > 0.0003 &&
        Math.abs(of("together") - 4000) < 100 &&
        of("together") > 100 * of("together", { placement: "any" }) &&
        Math.abs(of("stripes") / of("stripes", { placement: "any" }) - 1) < 1e-9,
    },
  },
  guide: parseGuide(`
# Routine failures
In a cell of this size, [about one disk fails every week](calm). That is harmless, because data is lost only when five
disks that share a stripe are down at once. [A bad batch](batch) of disks makes that likely, and then only another
datacentre can restore the data.

# Correlated failures
Simultaneous failures are [more dangerous than frequent ones](decade). [A power cut](outage) kills only a few dozen
disks, but with millions of stripes, one of them may well have five blocks on those disks.

Confining stripes to [fixed groups of disks](groups), or *copysets*, leaves far fewer fatal combinations. Losses become
rarer but larger, and the expected loss stays the same. Which kind would you rather explain to your users?
`),
});
