// A cell's disks over its whole life: a bad day, a power cut, and the number of disks down at every moment.
import { blue, definePicture, formatCount, type Headline, red, rich, seededChoose } from "../chart-kit";
import { diskCount, type FailureEvent, lossProbabilityWithout, type Settings, simulateLifetime } from "./cell";
import { type CellLife, drawCellLife, featuredMoments, formatChance, type Moment } from "./cell-view";
import { disksDownOn, failureLog } from "./disks";

/** The cell's life is divided into this many periods, each shown at its worst moment. */
const periodCount = 240;

function compute(settings: Settings, seed: number): CellLife {
  const life = simulateLifetime(settings, seededChoose(seed));
  const log = failureLog(life, settings.rebuild);
  const periodDays = (365 * settings.years) / periodCount;
  const peaks: (FailureEvent | undefined)[] = [];
  for (const event of life.events) {
    const period = Math.floor(event.day / periodDays);
    if (event.down > (peaks[period]?.down ?? 0)) peaks[period] = event;
  }
  // A power cut that destroys no disk is not shown.
  const cuts = settings.dead > 0 ? life.events.filter(({ isPowerCut }) => isPowerCut) : [];
  const moments = Array.from({ length: periodCount }, (_, period): Moment => {
    const start = period * periodDays;
    const peak = peaks[period];
    const day = peak && peak.down >= disksDownOn(log, start).length ? peak.day : start;
    const disks = disksDownOn(log, day);
    const followsCut = cuts.some((cut) => cut.day <= day && day < cut.day + settings.rebuild);
    return { day, disks, followsCut, risk: lossProbabilityWithout(disks, settings) };
  });
  const withoutCuts = cuts.length === 0 ? life : simulateLifetime({ ...settings, outages: 0 }, seededChoose(seed));
  return {
    settings,
    moments,
    cuts: cuts.length,
    singleFailures: life.events.filter(({ isPowerCut }) => !isPowerCut).length,
    risk: life.lossProbability,
    riskWithoutCuts: withoutCuts.lossProbability,
  };
}

function failureRate({ settings, singleFailures }: CellLife): string {
  if (singleFailures === 0) return "No disk fails on its own";
  const days = (365 * settings.years) / singleFailures;
  if (days < 2 / 3) return `${Math.round(1 / days)} disks fail every day`;
  return `A disk fails every ${days < 1.5 ? "day" : formatCount(Math.round(days), "day")}`;
}

/** The lifetime probability of data loss from which a headline calls a setup dangerous. */
const dangerous = 0.01;

function headline(life: CellLife): Headline {
  const failures = blue(failureRate(life));
  const [, worst] = featuredMoments(life);
  if (life.riskWithoutCuts >= dangerous)
    return rich`${failures}. Even without power cuts, the chance of losing data is ${red(formatChance(life.riskWithoutCuts))}.`;
  const down = worst?.disks.length ?? 0;
  if (!worst?.followsCut)
    return down === 0
      ? rich`${failures}, so no data is lost.`
      : rich`${failures}, yet data is safe, because at most ${formatCount(down, "disk")} ${down === 1 ? "is" : "are"} down at once.`;
  const cut = red(`${formatCount(down, "disk")} down at once`);
  return life.risk >= dangerous
    ? rich`${failures}, and data is safe. The danger is a power cut, with ${cut}.`
    : rich`${failures}, and data is safe. It almost always survives even ${cut}.`;
}

export const cellLifePicture = definePicture<Settings, CellLife>({
  seed: 2,
  motion: { opening: 4000 },
  compute,
  headline,
  draw: drawCellLife,
  describe: (life) =>
    [
      `The ${diskCount.toLocaleString("en")} disks of a cell over ${formatCount(life.settings.years, "year")}, with ${formatCount(life.singleFailures, "single failure")} and ${formatCount(life.cuts, "power cut")}.`,
      ...featuredMoments(life).map((moment) =>
        moment
          ? `With ${formatCount(moment.disks.length, "disk")} down, the chance of losing data is ${formatChance(moment.risk)}.`
          : "",
      ),
      `Over the whole time it is ${formatChance(life.risk)}.`,
    ].join(" "),
  table: ({ moments, settings }) => ({
    columns: ["Year", "Most disks down at once", "After a power cut", "Chance of losing data then"],
    rows: Array.from({ length: settings.years }, (_, year) => {
      const inYear = moments.filter(({ day }) => Math.floor(day / 365) === year);
      const worst = inYear.reduce((one, other) => (other.disks.length > one.disks.length ? other : one));
      return [year + 1, worst.disks.length, worst.followsCut ? "yes" : "no", formatChance(worst.risk)];
    }),
  }),
});
