// The read rate of photos and other files by age, with values read off Figure 4 of the f4 paper.
import { circle, line, type MarkStyle, polyline } from "#simulator/views/draw/marks";
import { dashed, dotted, label, pen, solid, type StaticFigure } from "./figure";
import { drawAxes, type Plot, plotScale } from "./plot";

interface Kind {
  readonly name: string;
  readonly style: MarkStyle;
  /** Pairs of age in days and peak reads per second per terabyte. */
  readonly reads: readonly (readonly [number, number])[];
}

export const blobKinds: readonly Kind[] = [
  {
    name: "Photos",
    style: pen("blue", 2),
    reads: [
      [1, 1435],
      [2, 274],
      [7, 92],
      [30, 39],
      [90, 19],
      [180, 11],
      [365, 5.2],
    ],
  },
  {
    name: "HD photos",
    style: dashed(pen("orange", 2)),
    reads: [
      [1, 80],
      [2, 21],
      [7, 4.3],
      [30, 1.5],
    ],
  },
  {
    name: "Message attachments",
    style: dotted(pen("purple", 2)),
    reads: [
      [1, 67],
      [2, 5.1],
      [7, 1.6],
    ],
  },
];
/** The reads per second per terabyte that a disk in f4 can sustain. */
const diskReadLimit = 20;

/** Returns the day on which a curve falls below the limit, by log-log interpolation. */
export function daysUntilWarm({ reads }: Kind): number {
  const at = reads.findIndex(([, value]) => value < diskReadLimit);
  const [day, value] = reads[at - 1] ?? [1, diskReadLimit];
  const [next, lower] = reads[at] ?? [1, diskReadLimit];
  return day * (next / day) ** (Math.log(value / diskReadLimit) / Math.log(value / lower));
}

const plot: Plot = {
  height: 268,
  x: { from: 1, to: 365, isLog: true, title: "age", ticks: { 1: "day", 7: "week", 30: "month", 365: "year" } },
  y: {
    from: 1,
    to: 2000,
    isLog: true,
    title: "reads per second per terabyte",
    ticks: { 1: "1", 10: "10", 100: "100", 1000: "1000" },
  },
};

export const requestAgeFigure: StaticFigure = {
  height: plot.height,
  altText: `Reads fall with age. ${blobKinds.map((kind) => `${kind.name} fall below the limit of f4 after ${formatDays(daysUntilWarm(kind))}.`).join(" ")}`,
  draw() {
    const [photos] = blobKinds;
    const at = plotScale(plot);
    const crossing = at(photos ? daysUntilWarm(photos) : 1, diskReadLimit);
    return [
      drawAxes(plot),
      line(at(1, diskReadLimit), at(365, diskReadLimit), dashed(pen())),
      label(at(4.3, diskReadLimit * 1.5), "limit of a disk in f4"),
      blobKinds.map(({ reads, style }) =>
        polyline(
          reads.map((point) => at(...point)),
          style,
        ),
      ),
      label(at(3, 390), "Photos", { bold: true }),
      label(at(9, 6), "HD photos"),
      label(at(1.05, 2.75), "Message"),
      label(at(1.05, 1.6), "attachments"),
      circle(crossing, 4.5, solid("blue")),
      label({ x: crossing.x + 4, y: crossing.y + 16 }, "about 3 months", { bold: true, align: "end" }),
    ];
  },
};

function formatDays(days: number): string {
  return days > 60 ? `about ${Math.round(days / 30)} months` : `about ${Math.round(days)} days`;
}
