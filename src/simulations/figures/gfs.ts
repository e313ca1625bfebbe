// Examples for the remarks on GFS: two writes that mingle, data that is pipelined, and a snapshot's copy-on-write.
import { type Hue, pale } from "#simulator/views/draw/colours";
import { arrow } from "#simulator/views/draw/curves";
import { straightCurve } from "#simulator/views/draw/geometry";
import { line, type Marks, rect, text } from "#simulator/views/draw/marks";
import { linearScale } from "#simulator/views/draw/scales";
import { largeCard, dashed, figureWidth, heading, note, pen, type StaticFigure, largeStep } from "./figure";

const writers = { Ann: { bytes: "AA", hue: "blue" }, Bob: { bytes: "BB", hue: "orange" } } as const;
type Writer = keyof typeof writers;

/** The order in which each chunk's primary happens to receive the two halves. */
const orders: readonly (readonly [first: Writer, last: Writer])[] = [
  ["Bob", "Ann"],
  ["Ann", "Bob"],
];
const mingled = orders.map(([, last]) => writers[last].bytes).join("");

function drawChunk([first, last]: readonly [Writer, Writer], nth: number): Marks {
  const x = 205 + 180 * nth;
  const write = (writer: Writer, y: number): Marks =>
    largeCard({ x, y }, 160, [`${writer} writes ${writers[writer].bytes}`], writers[writer].hue);
  return [
    heading({ x, y: 12 }, nth === 0 ? "End of chunk 1" : "Start of chunk 2"),
    write(first, 48),
    write(last, 86),
    largeStep({ x, y: 104 }, { x, y: 134 }),
    [152, 186, 220].map((y) => largeCard({ x, y }, 160, [writers[last].bytes], writers[last].hue)),
  ];
}

export const mingledWriteFigure: StaticFigure = {
  height: 272,
  altText:
    "Ann writes AAAA and Bob writes BBBB across a chunk boundary. The first chunk applies Ann's half last, and the " +
    `second applies Bob's half last, so all three replicas hold ${mingled}.`,
  draw: () => [
    Object.entries({
      "Applied first": 48,
      "Applied last": 86,
      "Replica 1": 152,
      "Replica 2": 186,
      "Replica 3": 220,
    }).map(([name, y]) => text({ x: 4, y }, name, { size: 15 })),
    line({ x: 295, y: 2 }, { x: 295, y: 238 }, dashed(pen())),
    orders.map(drawChunk),
    heading({ x: figureWidth / 2, y: 259 }, `Every reader sees ${mingled}, which nobody wrote.`),
  ],
};

/** In milliseconds: 1 MB over a link of 100 Mbps, and the latency of one hop. */
const transfer = 80;
const hop = 1;
const replicas = ["S1", "S2", "S3"];
const timeX = linearScale(0, replicas.length * transfer, 104, figureWidth - 66);

function drawTransfers(title: string, top: number, hue: Hue, isChain: boolean): Marks {
  return [
    text({ x: 4, y: top }, title, { size: 16, bold: true }),
    replicas.map((replica, nth) => {
      const y = top + 30 + 28 * nth;
      const start = nth * (isChain ? hop : transfer);
      const bar = { x: timeX(start), y: y - 10, width: timeX(transfer) - timeX(0), height: 20 };
      return [
        text({ x: 4, y }, `${(isChain && replicas[nth - 1]) || "Client"} → ${replica}`, { size: 15 }),
        rect(bar, { fill: pale(hue, 0.55), radius: 3 }),
        nth === replicas.length - 1 &&
          text(
            { x: bar.x + bar.width + 6, y },
            `${isChain ? "just over " : ""}${isChain ? transfer : start + transfer} ms`,
            {
              size: 15,
              bold: true,
            },
          ),
      ];
    }),
  ];
}

export const pipelineFigure: StaticFigure = {
  height: 276,
  altText:
    `If the client sends 1 MB to three replicas over its own link, that takes ${replicas.length * transfer} ms. ` +
    `If each replica forwards the bytes as they arrive, three links work at once, and it takes just over ${transfer} ms.`,
  draw: () => [
    drawTransfers("The client sends every copy: one link", 12, "orange", false),
    drawTransfers("Each server forwards as it receives: three links", 136, "blue", true),
    arrow(straightCurve({ x: timeX(0), y: 250 }, { x: figureWidth - 66, y: 250 }), pen()),
    note({ x: figureWidth - 40, y: 250 }, "time"),
  ],
};

/** Draws the two files in the master's table, with the chunk that each refers to. */
function drawReferences(title: readonly string[], files: Readonly<Record<string, string>>, x: number): Marks {
  const chunks = [...new Set(Object.values(files))];
  const chunkX = (chunk: string): number => x + 112 * (chunks.indexOf(chunk) - (chunks.length - 1) / 2);
  return [
    title.map((words, row) => (row === 0 ? heading : note)({ x, y: 12 + 22 * row }, words)),
    Object.entries(files).map(([file, chunk], nth) => {
      const from = { x: x + 112 * (nth - 0.5), y: 80 };
      const to = { x: chunkX(chunk) + (from.x - chunkX(chunk)) / 4, y: 152 };
      return [largeCard(from, 104, [file]), arrow(straightCurve({ ...from, y: 98 }, to), pen())];
    }),
    chunks.map((chunk) => {
      const count = Object.values(files).filter((each) => each === chunk).length;
      const isCopy = chunk !== "C";
      const lines = [`Chunk ${chunk}`, isCopy ? "apples, pears" : "apples", `count: ${count}`];
      return largeCard({ x: chunkX(chunk), y: 187 }, 104, lines, isCopy ? "orange" : "blue");
    }),
  ];
}

export const copyOnWriteFigure: StaticFigure = {
  height: 226,
  altText:
    "After a snapshot, Ann's file and the snapshot both refer to chunk C, which holds “apples” and has a reference " +
    "count of 2. When Ann appends “pears”, her file gets a copy, C′, and the snapshot keeps C unchanged.",
  draw: () => [
    drawReferences(["After the snapshot", "Nobody has a lease on C."], { Snapshot: "C", "Ann’s file": "C" }, 116),
    drawReferences(
      ["Ann appends “pears”", "The master has C copied first."],
      { Snapshot: "C", "Ann’s file": "C′" },
      364,
    ),
  ],
};
