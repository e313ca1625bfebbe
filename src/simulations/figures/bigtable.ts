// Bigtable's data model (§2), the lookup of a tablet (§5.1), the replacement of a server (§5.2), and the cluster.
import { bands, columns } from "#simulator/views/draw/bands";
import { type Box, centreOf } from "#simulator/views/draw/geometry";
import { pale } from "#simulator/views/draw/colours";
import { line, type Marks, path, rect, text } from "#simulator/views/draw/marks";
import { card, dashed, guideLine, label, outline, pen, type StaticFigure, step, tile } from "./figure";

const pages = [
  { key: "com.ant.www", crawls: ["7:00"], cells: ["en", "", "“Lunch”"] },
  { key: "com.bee.shop", crawls: ["8:00"], cells: ["", "“Honey”", ""] },
  { key: "com.bee.www", crawls: ["9:00", "6:00", "3:00"], cells: ["en", "“Bee”", "“Buzz”"] },
  { key: "org.cat.www", crawls: ["5:00", "2:00"], cells: ["fr", "", ""] },
];

/** As in the paper's Figure 1, each site that links to a page has a column for the text of its link. */
const tableColumns = [
  { x: 285, heading: ["language", ""] },
  { x: 358, heading: ["anchor:", "ant.com"] },
  { x: 440, heading: ["anchor:", "cat.org"] },
];

const TABLE_TOP = 126;
const ROW = 62;
const TABLET_COUNT = 59;

/** Draws the whole table as a shelf of tablets, one of which is magnified below. */
const wholeTable = (): Marks => [
  label({ x: 240, y: 10 }, "Billions of rows, in key order", { bold: true, size: 15, align: "middle" }),
  Array.from({ length: TABLET_COUNT }, (_, at) =>
    rect({ x: 4 + 8 * at, y: 26, width: 6.5, height: 34 }, { fill: pale("blue", at === 24 ? 1 : 0.25), radius: 1.5 }),
  ),
  path(`M196 60h6.5L478 ${TABLE_TOP - 40}H2z`, { fill: pale("blue", 0.14) }),
  rect({ x: 2, y: TABLE_TOP - 40, width: 476, height: 40 + pages.length * ROW }, { ...pen("blue"), radius: 4 }),
];

/** Draws a cell's versions as a pile of sheets, with the newest in front. */
const crawlPile = (crawls: readonly string[], y: number): Marks =>
  crawls
    .map((time, at) => {
      const x = 126 + 38 * at;
      const look = at === 0 ? tile("blue") : { ...outline, fill: "paper" as const };
      return [
        path("M0 0h32l10 10v38H0z", { ...look, x, y: y - 24 }),
        path("M7 9h18M7 16h28M7 23h28", { ...pen(at === 0 ? "blue" : "grey", 1), x, y: y - 24 }),
        text({ x: x + 22, y: y + 13 }, time, { align: "middle", bold: at === 0 }),
      ];
    })
    .toReversed();

export const sortedMapFigure: StaticFigure = {
  height: TABLE_TOP + pages.length * ROW + 4,
  altText:
    "Four of a table's billions of rows, sorted by row key. The contents column keeps each crawl under its timestamp, " +
    "newest first: three for com.bee.www. There is a column for the language, and an anchor column for each site " +
    "that links to a page. Many of those cells are empty.",
  draw: () => [
    wholeTable(),
    label({ x: 10, y: TABLE_TOP - 28 }, "Row key", { bold: true }),
    label({ x: 126, y: TABLE_TOP - 28 }, "contents", { bold: true }),
    tableColumns.map(({ x, heading: [family = "", qualifier = ""] }) => [
      label({ x, y: TABLE_TOP - 28 }, family, { bold: true, align: "middle" }),
      qualifier !== "" && label({ x, y: TABLE_TOP - 11 }, qualifier, { align: "middle" }),
    ]),
    pages.map(({ key, crawls, cells }, row) => {
      const y = TABLE_TOP + (row + 0.5) * ROW;
      return [
        line({ x: 2, y: y - ROW / 2 }, { x: 478, y: y - ROW / 2 }, guideLine),
        label({ x: 10, y }, key, { size: 15 }),
        crawlPile(crawls, y),
        tableColumns.map(({ x }, at) => (cells[at] ? card({ x, y }, at === 0 ? 40 : 68, [cells[at]], "teal") : [])),
      ];
    }),
  ],
};

const tablets = [
  ["Tablet 1", "ad to be"],
  ["Tablet 2", "bg to cn"],
  ["Tablet 3", "com to org"],
  ["Tablet 4", "pe to zw"],
];

export const tabletLookupFigure: StaticFigure = {
  height: 300,
  altText:
    "A client looks for the row org.cat.www. It reads a file in Chubby, which locates the root tablet. That locates the " +
    "second of two METADATA tablets, which locates the third of the table's four tablets, where the row is.",
  draw: () => [
    card({ x: 240, y: 18 }, 150, ["1. A file in Chubby"], "blue"),
    step({ x: 240, y: 33 }, { x: 240, y: 72 }, "where the root is"),
    card({ x: 240, y: 88 }, 300, ["2. Root tablet"], "blue"),
    line({ x: 120, y: 103 }, { x: 120, y: 143 }, outline),
    step({ x: 300, y: 103 }, { x: 300, y: 142 }, "where the row is listed"),
    card({ x: 120, y: 166 }, 228, ["METADATA tablet", "lists tablets 1 and 2"]),
    card({ x: 360, y: 166 }, 228, ["3. METADATA tablet", "lists tablets 3 and 4"], "blue"),
    [60, 180, 420].map((x) => line({ x, y: 189 }, { x, y: 229 }, outline)),
    step({ x: 300, y: 189 }, { x: 300, y: 228 }, "its server"),
    tablets.map((lines, at) => card({ x: 60 + 120 * at, y: 252 }, 108, lines, at === 2 ? "purple" : undefined)),
    label({ x: 240, y: 291 }, "The web table, cut into ranges of rows", { colour: "muted", align: "middle" }),
  ],
};

export const tabletLockFigure: StaticFigure = {
  height: 236,
  altText:
    "A timeline. Server A holds its lock and serves a tablet, and goes on serving after it is cut off. When its lease " +
    "ends, A stops, and the master takes the lock and deletes its file. Only then does server B replay the log and " +
    "serve the tablet.",
  draw: () => [
    rect({ x: 226, y: 26, width: 176, height: 184 }, dashed(outline)),
    line({ x: 130, y: 26 }, { x: 130, y: 38 }, pen("red", 2)),
    label({ x: 130, y: 14 }, "A is cut off", { align: "middle" }),
    label({ x: 226, y: 14 }, "A's lease ends", { align: "middle" }),
    ["Server A", "Master", "Server B"].map((name, row) => label({ x: 2, y: 62 + 57 * row }, name, { bold: true })),
    card({ x: 147, y: 62 }, 154, ["serves the tablet", "holds its lock"], "blue"),
    label({ x: 236, y: 62 }, "stops serving"),
    card({ x: 177, y: 119 }, 94, ["tries A's lock", "and fails"]),
    card({ x: 281, y: 119 }, 102, ["takes the lock", "deletes its file"], "purple"),
    card({ x: 368, y: 176 }, 62, ["replays", "the log"]),
    card({ x: 441, y: 176 }, 74, ["serves", "the tablet"], "blue"),
    label({ x: 314, y: 224 }, "nobody serves the tablet", { colour: "muted", align: "middle" }),
    label({ x: 2, y: 224 }, "time →", { colour: "muted" }),
  ],
};

/** Draws a server's lock, its memory and its files, one above the other. */
function serverColumn(name: string, x: number, rows: Readonly<Record<"chubby" | "bigtable" | "gfs", Box>>): Marks {
  const lock = centreOf(rows.chubby).y + 14;
  const memory = centreOf(rows.bigtable).y + 10;
  const files = centreOf(rows.gfs).y + 10;
  return [
    line({ x, y: lock }, { x, y: memory - 23 }, pen("purple")),
    path("M-9-6v-7a9 9 0 0 1 18 0v7", { x, y: lock, ...pen("purple", 3) }),
    rect({ x: x - 15, y: lock - 7, width: 30, height: 24 }, { fill: "purple", radius: 4 }),
    text({ x, y: lock + 5 }, name, { align: "middle", bold: true, colour: "paper" }),
    card({ x, y: memory }, 96, [`Server ${name}`, "memtables"], "yellow"),
    step({ x, y: memory + 23 }, { x, y: files - 46 }),
    [10, 5, 0].map((shift) =>
      rect(
        { x: x - 44 + shift, y: files - 32 - shift, width: 82, height: 64 },
        { fill: "paper", ...pen("blue"), radius: 3 },
      ),
    ),
    text({ x: x - 3, y: files - 12 }, "commit log", { align: "middle" }),
    text({ x: x - 3, y: files + 12 }, "SSTables", { align: "middle" }),
  ];
}

const layerTitle = ({ x, y }: Box, name: string, job: string): Marks => [
  text({ x: x + 12, y: y + 22 }, name, { bold: true, size: 17 }),
  text({ x: x + 12, y: y + 43 }, job),
];

export const bigtableClusterFigure: StaticFigure = {
  height: 420,
  altText:
    "Bigtable lies between two other systems. Chubby does the consensus, and holds a lock for each of servers A, B " +
    "and C. GFS replicates their logs and SSTables. The servers keep only what can be rebuilt, and the master assigns tablets.",
  draw() {
    const page = { x: 2, y: 2, width: 476, height: 416 };
    const rows = bands(page, { chubby: 2, bigtable: 3, gfs: 3 }, 16);
    const { names, ...servers } = columns(page, { names: 1.4, A: 1, B: 1, C: 1 });
    return [
      rect(rows.chubby, { fill: pale("purple", 0.12), radius: 10 }),
      rect(rows.bigtable, { ...pen("ink", 2.5), radius: 10 }),
      rect(rows.gfs, { fill: pale("blue", 0.12), radius: 10 }),
      layerTitle(rows.chubby, "Consensus", "is left to Chubby"),
      layerTitle(rows.bigtable, "Bigtable", "keeps what can be rebuilt"),
      layerTitle(rows.gfs, "Replication", "is left to GFS"),
      card({ x: centreOf(names).x, y: centreOf(rows.bigtable).y + 10 }, 126, ["Master", "assigns tablets"]),
      Object.entries(servers).map(([name, column]) => serverColumn(name, centreOf(column).x, rows)),
    ];
  },
};
