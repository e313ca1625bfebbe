// Examples for the remarks on MapReduce: the wait for the last map task, locality, and a map task's two executions.
import type { Hue } from "#simulator/views/draw/colours";
import { arrow } from "#simulator/views/draw/curves";
import { straightCurve } from "#simulator/views/draw/geometry";
import { line, type Marks, rect, text } from "#simulator/views/draw/marks";
import { linearScale } from "#simulator/views/draw/scales";
import { largeCard, dashed, figureWidth, heading, note, outline, pen, type StaticFigure, largeStep } from "./figure";

/** Times are in arbitrary units. */
const mapTasks = [
  { input: "ant bee", end: 2.4 },
  { input: "ant cat", end: 3 },
  { input: "bee dog", end: 7 },
];
const lastMapEnd = Math.max(...mapTasks.map(({ end }) => end));
const otherMapsEnd = Math.max(...mapTasks.map(({ end }) => (end < lastMapEnd ? end : 0)));
const timeX = linearScale(0, 10, 84, figureWidth - 4);

const bar = (from: number, to: number, y: number, words: string, hue?: Hue): Marks =>
  largeCard({ x: timeX((from + to) / 2), y }, timeX(to) - timeX(from) - 4, [words], hue);

/** The pairs for a word that the map tasks have produced by a given time. */
const countBy = (word: string, time: number): number =>
  mapTasks.filter(({ input, end }) => end <= time && input.split(" ").includes(word)).length;

export const lastMapTaskFigure: StaticFigure = {
  height: 262,
  altText:
    "Two map tasks finish early, and a third, on “bee dog”, is slow. Both reducers wait for it. " +
    `Until it ends they have ${countBy("bee", otherMapsEnd)} pair for “bee”, whose true count is ${countBy("bee", lastMapEnd)}.`,
  draw: () => [
    text({ x: timeX(lastMapEnd), y: 12 }, "The last map task ends", { size: 16, bold: true, align: "middle" }),
    mapTasks.map(({ input, end }, nth) => [
      text({ x: 4, y: 46 + 36 * nth }, `Map m${nth}`, { size: 15 }),
      bar(0, end, 46 + 36 * nth, end === lastMapEnd ? `${input} (slow)` : input, "blue"),
    ]),
    ["ant", "bee"].map((word, nth) => {
      const y = 170 + 36 * nth;
      return [
        text({ x: 4, y }, `Reduce r${nth}`, { size: 15 }),
        bar(otherMapsEnd, lastMapEnd, y, `waits: ${word} ${countBy(word, otherMapsEnd)} so far`),
        bar(lastMapEnd, 10, y, `writes ${word} ${countBy(word, lastMapEnd)}`, "teal"),
      ];
    }),
    line({ x: timeX(lastMapEnd), y: 26 }, { x: timeX(lastMapEnd), y: 228 }, dashed(pen())),
    arrow(straightCurve({ x: timeX(0), y: 246 }, { x: figureWidth - 50, y: 246 }), pen()),
    note({ x: figureWidth - 24, y: 246 }, "time"),
  ],
};

const machineXs = [82, 240, 398];
/** The machine that runs the reduce task. */
const reducer = 1;

export const localityFigure: StaticFigure = {
  height: 280,
  altText:
    "Each of three machines runs a map task on a split from its own disk. A reduce task on the second machine " +
    "needs output from all three, so two of its three regions cross the network.",
  draw: () => [
    machineXs.map((x, nth) => {
      const isLocal = nth === reducer;
      const to = { x: x + (isLocal ? 0 : 106 * Math.sign(reducer - nth)), y: isLocal ? 196 : 212 };
      return [
        rect({ x: x - 70, y: 26, width: 140, height: isLocal ? 210 : 128 }, { ...outline, radius: 8 }),
        heading({ x, y: 12 }, `Machine ${nth + 1}`),
        largeCard({ x, y: 52 }, 124, [`Split ${nth} on disk`], "slate"),
        largeStep({ x, y: 70 }, { x, y: 110 }, "local"),
        largeCard({ x, y: 128 }, 100, [`Map m${nth}`], "blue"),
        isLocal
          ? [largeStep({ x, y: 146 }, to, "local"), largeCard({ x, y: 214 }, 100, ["Reduce r0"], "teal")]
          : [
              arrow(straightCurve({ x, y: 146 }, to), pen("orange", 3)),
              text({ x, y: 200 }, "network", { size: 15, bold: true, colour: "orange", align: "middle" }),
            ],
      ];
    }),
    note({ x: figureWidth / 2, y: 262 }, "With 2,000 machines, hardly any of r0’s input is local."),
  ],
};

const executions = [
  { title: "First execution of M", reader: "R1", fate: "Then M’s worker dies." },
  { title: "Second execution of M", reader: "R2", fate: "R1 has already committed." },
];

export const twoExecutionsFigure: StaticFigure = {
  height: 262,
  altText:
    "The first execution of map task M sends a record to R1, which commits. The second sends the same record to R2, " +
    "which also commits. The record is now in both output files.",
  draw: () => [
    executions.map(({ title, reader, fate }, nth) => {
      const x = 120 + 240 * nth;
      const regionX = (region: number): number => x + 108 * (region - 0.5);
      return [
        heading({ x, y: 12 }, title),
        executions.map((each, region) =>
          region === nth
            ? largeCard({ x: regionX(region), y: 56 }, 100, [`For ${each.reader}`, "the record"], "blue")
            : largeCard({ x: regionX(region), y: 56 }, 100, [`For ${each.reader}`, "nothing"]),
        ),
        largeStep({ x: regionX(nth), y: 82 }, { x: regionX(nth), y: 140 }, "read"),
        largeCard({ x, y: 166 }, 208, [`e(${reader}) commits`, `Output file ${nth + 1}: the record`], "blue"),
        note({ x, y: 210 }, fate),
      ];
    }),
    heading({ x: figureWidth / 2, y: 248 }, "No single run puts the record in both files."),
  ],
};
