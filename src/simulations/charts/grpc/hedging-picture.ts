// One slow call from a run, overtaken by its hedged request, and what hedging cost in that run.
import { barRows, blue, definePicture, orange, rich, seededChoose, strong } from "../chart-kit";
import { callCount, type Settings, simulateCalls } from "./hedged-calls";

/** Times are in milliseconds since the call began. */
interface Example {
  readonly delay: number;
  readonly original: number;
  /** Undefined if no hedged request overtook its original. */
  readonly hedged: number | undefined;
  /** The extra requests served, in per cent. */
  readonly extra: number;
}

const ms = (time: number): string => `${Math.round(time)} ms`;

/** Of the calls whose hedged request won, picks the one with the median saving. */
function compute(settings: Settings, seed: number): Example {
  const { took, served, overtaken } = simulateCalls(settings, seededChoose(seed));
  const typical = overtaken.toSorted((a, b) => a.original - a.hedged - (b.original - b.hedged))[overtaken.length >> 1];
  const times = typical ?? { original: Math.max(...took), hedged: undefined };
  return { ...times, delay: settings.delay, extra: Math.round(100 * (served / callCount - 1)) };
}

export const hedgingPicture = definePicture<Settings, Example>({
  motion: { opening: 1800 },
  compute,
  headline: ({ original, hedged, extra }) =>
    hedged === undefined
      ? rich`No call in this run was overtaken by a second request. The slowest took ${blue(ms(original))}.`
      : rich`This call is slow, so the client ${orange("asks a second server")} and saves ${ms(Math.round(original) - Math.round(hedged))}. Hedging all such calls adds ${strong(`${extra} %`)} more requests.`,
  draw: ({ delay, original, hedged }, { width, height, progress }) =>
    barRows(
      { x: 2, y: height * 0.1, width: width - 4, height: height * 0.85 },
      [
        { caption: rich`The first server answers at ${blue(ms(original))}`, to: original, fill: "blue" },
        ...(hedged === undefined
          ? []
          : [
              {
                caption: rich`A second is asked at ${orange(ms(delay))}`,
                from: delay,
                to: hedged,
                fill: "orange",
              } as const,
            ]),
        { caption: rich`The client waits ${strong(ms(hedged ?? original))}`, to: hedged ?? original, fill: "grey" },
      ],
      progress,
    ),
  describe: ({ delay, original, hedged }) =>
    `The first server answers after ${ms(original)}.${hedged === undefined ? "" : ` A second, asked at ${ms(delay)}, answers at ${ms(hedged)}.`}`,
  table: ({ delay, original, hedged }) => ({
    columns: ["Request", "Sent at", "Answered at"],
    rows: [["Original", ms(0), ms(original)], ...(hedged === undefined ? [] : [["Hedged", ms(delay), ms(hedged)]])],
  }),
});
