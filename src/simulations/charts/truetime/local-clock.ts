// Derives a TrueTime-style error bound for the user's own clock from chrony, and plots it against the model's ε.
import {
  clockErrorBound,
  type ClockReading,
  dispersionGrowthRate,
  type Exhibit,
  formatAmount,
  type ProgramComparison,
  type ProgramExperiment,
} from "../chart-kit";
import {
  assumedDriftTable,
  epsilonAt,
  sawtoothPoints,
  type SyncSettings,
  timeSyncImplementations,
} from "./error-bound";

/** Samples for one minute, which is two of TrueTime's polling intervals. */
const samplingPlan = { times: 31, every: 2 };

const lengthText = (seconds: number): string =>
  Math.abs(seconds) < 0.001 ? formatAmount(1e6 * seconds, "µs") : formatAmount(1e3 * seconds, "ms");

function compare(settings: SyncSettings, last: ClockReading, before: readonly ClockReading[]): ProgramComparison {
  const readings = [...before, last];
  const growth = dispersionGrowthRate(readings);
  const interval = `According to chrony, this clock is at most ${lengthText(clockErrorBound(last))} fast or slow.`;
  const grows =
    growth === undefined
      ? ""
      : ` Until the next correction, this bound grows by ${formatAmount(1e6 * growth, "µs")} per second. TrueTime's grows by 200 µs.`;
  return {
    verdict: interval + grows,
    exhibits: [comparisonExhibit(settings, readings), breakdownExhibit(last), assumedDriftTable],
  };
}

function comparisonExhibit(settings: SyncSettings, readings: readonly ClockReading[]): Exhibit {
  const began = readings[0]?.at ?? 0;
  const rounds = Math.max(1, Math.round((samplingPlan.times * samplingPlan.every) / settings.poll));
  return {
    kind: "curves",
    title: "Uncertainty of this clock and of the model",
    says: "Both curves are worst cases, not actual errors.",
    x: { title: "Time", unit: "s" },
    y: { title: "Bound", unit: "ms" },
    lines: [
      {
        title: `ε, drift assumed by ${timeSyncImplementations[settings.keeper].title}`,
        points: sawtoothPoints(settings.poll, rounds, (seconds) => epsilonAt(settings, seconds)),
      },
      {
        title: "this clock",
        points: readings.map((reading) => [reading.at - began, 1e3 * clockErrorBound(reading)] as const),
      },
    ],
  };
}

const breakdownExhibit = (reading: ClockReading): Exhibit => ({
  kind: "table",
  title: "Components of the uncertainty",
  says: "The bound holds as long as chrony's time source is correct (chronyc manual, “tracking”).",
  columns: ["Part", "Now"],
  rows: [
    ["Known offset", lengthText(Math.abs(reading.offset))],
    ["Accumulated uncertainty (root dispersion)", lengthText(reading.dispersion)],
    ["Half of the round trip to the source (root delay)", lengthText(reading.delay / 2)],
    ["Total", lengthText(clockErrorBound(reading))],
    ["Last corrected", `${formatAmount(Math.max(0, Math.round(reading.at - reading.corrected)), "s")} ago`],
  ],
});

export const localClockProbe: ProgramExperiment<SyncSettings, "clock"> = {
  title: "Read this computer’s clock",
  repeatTitle: "Read it again",
  statusText: "Reading the clock…",
  help: "Reads this computer's clock accuracy from chrony for one minute, without changing anything.",
  watch: samplingPlan,
  request: () => ({ kind: "clock" }),
  compare,
};
