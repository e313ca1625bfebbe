// Draws every write of 600 conflicts by region, as kept or "stomped" (overwritten by a concurrent write).
import {
  blue,
  cloudRegions,
  definePicture,
  formatAmount,
  type Headline,
  plainText,
  red,
  rich,
  sum,
  wholePercent,
} from "../chart-kit";
import { type ConflictRule, rankOf } from "./conflict";
import { conflictCount, type Settings, shareKept, tallyOf } from "./tally";
import { comparesVersions, drawWrites, type RegionRow, type WritesByRegion } from "./writes-view";

/** A chi-squared statistic with 14 degrees of freedom exceeds this by chance once in a thousand runs. */
const chanceLimit = 36.1;

/** Returns whether the regions' results differ by no more than chance. */
function isFair(rows: readonly RegionRow[], writers: number): boolean {
  const deviations = rows.map(({ kept, stomped }) => {
    const expected = (kept + stomped) / writers;
    return (kept - expected) ** 2 / (expected * (1 - 1 / writers));
  });
  return sum(deviations) < chanceLimit;
}

const hasFixedIds = ({ rule }: Settings): boolean => rule === "precedence" || rule === "id";

const oppositeNumberings: Partial<Record<Settings["numbering"], Settings["numbering"]>> = {
  authors: "reversed",
  reversed: "authors",
};

function compute(settings: Settings, seed: number): WritesByRegion {
  const { numbering, writers } = settings;
  const { regions, apart, example } = tallyOf(settings, seed);
  const rank = (region: number): number => rankOf(region, numbering === "keys" ? "authors" : numbering);
  const opposite = hasFixedIds(settings) ? oppositeNumberings[numbering] : undefined;
  const reversed = opposite && tallyOf({ ...settings, numbering: opposite }, seed).regions.map(shareKept);
  const rows = regions
    .map((tally, region): RegionRow => {
      const id = numbering === "keys" ? undefined : rank(region) + 1;
      return { ...tally, region, name: cloudRegions[region]?.name ?? "", id, shareIfReversed: reversed?.[region] };
    })
    .toSorted((one, other) => rank(other.region) - rank(one.region));
  const best = rows.reduce((one, other) => (shareKept(other) > shareKept(one) ? other : one));
  const worst = rows.find(({ region }) => region === example?.stomped.region);
  return { settings, rows, apart, example, ...(!isFair(rows, writers) && { best, worst }) };
}

const winners: Readonly<Record<Exclude<ConflictRule, "coin">, string>> = {
  precedence: "the higher ID",
  id: "the higher ID",
  rotating: "the next ID in rotation",
  hashed: "the higher hash",
  busier: "the busier replica",
  clock: "the later timestamp",
  value: "the larger value",
  first: "the first to reach Virginia",
  last: "the last to reach Virginia",
};

function headline({ settings, rows, apart, best, worst }: WritesByRegion): Headline {
  const { rule, writers, within, cheat, where } = settings;
  if (rule === "coin")
    return rich`Each replica flips its own coin, so ${red("the replicas disagree")} after ${wholePercent(apart)} of conflicts.`;
  const regions = `When ${writers === 2 ? "two" : writers} regions write`;
  const superseded = sum(rows.map((row) => row.superseded));
  const stomped = sum(rows.map((row) => row.stomped));
  const versionsDecide = comparesVersions(settings) && superseded > stomped / 4;
  const opening = versionsDecide
    ? `${regions} within ${formatAmount(within, "ms")}, the newer version wins.`
    : `${regions} at once, ${winners[rule]} wins.`;
  if (!best || !worst)
    return rich`${opening} Every region ${blue(`keeps about ${writers === 2 ? "half" : wholePercent(100 / writers)}`)} of its writes.`;
  const keeps = blue(`keeps ${wholePercent(shareKept(best))}`);
  if (cheat && best.name === where) return rich`${opening} ${where} cheats, and ${keeps} of its writes.`;
  const lost = worst.kept === 0 ? "all" : `${wholePercent(100 - Math.round(shareKept(worst)))} of`;
  return hasFixedIds(settings) && worst.id === 1 && !versionsDecide
    ? rich`${opening} ${worst.name} has the lowest, so ${red(`${lost} its writes get stomped`)}.`
    : rich`${opening} ${best.name} ${keeps} of its writes, and ${worst.name} ${red(worst.kept === 0 ? "none" : `only ${wholePercent(shareKept(worst))}`)}.`;
}

export const writesPicture = definePicture<Settings, WritesByRegion>({
  motion: { opening: 1800, change: 800 },
  compute,
  headline,
  draw: drawWrites,
  describe: (data) => {
    const shares = data.rows.map((row) => `${row.name} ${wholePercent(shareKept(row))}`).join(", ");
    return `The writes of ${conflictCount} conflicts, kept or stomped. ${plainText(headline(data))} Share kept: ${shares}.`;
  },
  table: ({ rows }) => ({
    columns: ["Region", "ID", "Writes kept", "Writes stomped", "Share kept"],
    rows: rows.map((row) => [
      row.name,
      String(row.id ?? "varies"),
      row.kept,
      row.stomped,
      wholePercent(shareKept(row)),
    ]),
  }),
});
