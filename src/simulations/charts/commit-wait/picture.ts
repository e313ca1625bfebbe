// One typical write: its replication and its commit wait, side by side in time.
import { barRows, blue, definePicture, formatNumber, orange, rich, seededChoose, strong } from "../chart-kit";
import { sampleTransactions, type Settings } from "./simulation";

/** In milliseconds, from the request's arrival at the leader. */
interface Timing {
  readonly replicated: number;
  readonly waitFrom: number;
  readonly wait: number;
  readonly replied: number;
}

const sampleCount = 101;
const ms = (time: number): string => `${formatNumber(time < 10 ? Math.round(time * 10) / 10 : Math.round(time))} ms`;

function medianLockTime(settings: Settings, seed: number): number {
  const times = sampleTransactions(settings, sampleCount, seededChoose(seed)).map(({ locked }) => locked);
  return times.sort((a, b) => a - b)[sampleCount >> 1] ?? 0;
}

export const twoWaitsPicture = definePicture<Settings, Timing>({
  motion: { opening: 1600 },
  compute(settings, seed) {
    const replicated = medianLockTime({ ...settings, wait: "no" }, seed);
    const wait = settings.wait === "yes" ? 2 * settings.epsilon : 0;
    return { replicated, waitFrom: settings.overlap ? 0 : replicated, wait, replied: medianLockTime(settings, seed) };
  },
  headline: ({ replicated, replied, wait }) =>
    wait === 0
      ? rich`Without commit wait, a write waits only for ${blue("replication")}.`
      : rich`A write waits for ${blue("replication")} and for its ${orange("timestamp to pass")}. ${replied > replicated ? `Here, the clock adds ${ms(replied - replicated)}` : "Here, replication takes longer, so the clock adds nothing"}.`,
  draw: ({ replicated, waitFrom, wait, replied }, { width, height, progress }) =>
    barRows(
      { x: 2, y: height * 0.1, width: width - 4, height: height * 0.85 },
      [
        { caption: rich`Replicate to a majority: ${blue(ms(replicated))}`, to: replicated, fill: "blue" },
        {
          caption: rich`Wait out the clock uncertainty: ${orange(ms(wait))}`,
          from: waitFrom,
          to: waitFrom + wait,
          fill: "orange",
        },
        { caption: rich`The leader replies after ${strong(ms(replied))}`, to: replied, fill: "grey" },
      ],
      progress,
    ),
  describe: ({ replicated, wait, replied }) =>
    `In the median write, replication takes ${ms(replicated)} and commit wait ${ms(wait)}. The leader replies after ${ms(replied)}.`,
  table: ({ replicated, wait, replied }) => ({
    columns: ["Replication", "Commit wait", "Until the reply"],
    rows: [[replicated, wait, replied].map(ms)],
  }),
});
