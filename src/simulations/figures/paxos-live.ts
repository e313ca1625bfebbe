// What “Paxos Made Live” adds to Paxos, on one Chubby cell of five replicas.
import { bands, columns } from "#simulator/views/draw/bands";
import { type Box, centreOf } from "#simulator/views/draw/geometry";
import { type Hue, pale } from "#simulator/views/draw/colours";
import { line, type Marks, path, rect, text } from "#simulator/views/draw/marks";
import { card, dashed, outline, pen, type StaticFigure, step, tile } from "./figure";

const note = (y: number, words: string): Marks => text({ x: 240, y }, words, { align: "middle", size: 15 });

/** Draws a labelled period on a time line. */
const span = (from: number, to: number, y: number, words: string, hue?: Hue): Marks => [
  rect({ x: from, y: y - 17, width: to - from, height: 34 }, { ...(hue ? tile(hue) : outline), radius: 4 }),
  text({ x: (from + to) / 2, y }, words, { align: "middle" }),
];

type Replica = readonly [status: string, hue?: Hue];
const replicaX = (at: number): number => 52 + 94 * at;

/** Draws each replica as its disk. */
const cell = (y: number, replicas: readonly Replica[]): Marks =>
  replicas.map(([status, hue], at) => {
    const x = replicaX(at);
    return [
      path("M-42-22a42 11 0 0 1 84 0v40a42 10 0 0 1-84 0z", { ...(hue ? tile(hue) : outline), x, y }),
      path("M-42-22a42 11 0 0 0 84 0", { ...outline, x, y }),
      text({ x, y: y - 22 }, "ABCDE".charAt(at), { align: "middle", bold: true }),
      text({ x, y: y + 7 }, status, { align: "middle" }),
    ];
  });

/** Joins the replicas from `first` to `last` with a labelled line. */
const majority = (first: number, last: number, y: number, words: string, hue: Hue): Marks => [
  line({ x: replicaX(first) - 44, y }, { x: replicaX(last) + 44, y }, pen(hue, 4)),
  text({ x: (replicaX(first) + replicaX(last)) / 2, y: y + 18 }, words, { align: "middle", bold: true, size: 15 }),
];

export const chubbyLayersFigure: StaticFigure = {
  height: 360,
  altText:
    "Clients ask the master, A, for a lock. Inside each of five replicas, Chubby sits on a database, which sits on a " +
    "log. Only the logs talk to each other, using Paxos.",
  draw: () => [
    card({ x: 110, y: 28 }, 190, ["Ann and Ben", "both want the lock"]),
    step({ x: 80, y: 53 }, { x: 80, y: 118 }),
    [0, 1, 2, 3, 4].map((at) => {
      const x = replicaX(at);
      return [
        text({ x: at === 0 ? 42 : x, y: 106 }, at === 0 ? "A, master" : "ABCDE".charAt(at), {
          align: "middle",
          bold: true,
        }),
        span(x - 42, x + 42, 140, "Chubby", at === 0 ? "teal" : undefined),
        span(x - 42, x + 42, 180, "database"),
        span(x - 42, x + 42, 220, "log", "blue"),
        line({ x, y: 237 }, { x, y: 275 }, pen("blue", 2)),
      ];
    }),
    span(10, 470, 292, "Paxos keeps the five logs identical", "blue"),
  ],
};

const ann: Replica = ["Ann", "blue"];
const nothing: Replica = ["nothing"];
const firstChoice: Marks = [
  note(20, "Entry 7: who gets the lock?"),
  cell(70, [ann, ann, ann, nothing, nothing]),
  majority(0, 2, 104, "Ann is chosen", "blue"),
];

export const emptyDiskFigure: StaticFigure = {
  height: 340,
  altText:
    "A, B and C accept Ann for entry 7, so Ann is chosen. Then A and B are cut off, and C restarts with an empty disk. " +
    "D and E have accepted nothing.",
  draw: () => [
    firstChoice,
    note(190, "A moment later"),
    cell(240, [["cut off"], ["cut off"], ["empty disk", "red"], nothing, nothing]),
  ],
};

export const masterEpochsFigure: StaticFigure = {
  height: 320,
  altText:
    "A is master in epoch 5, B in epoch 6, and A again in epoch 7. Ann's request starts in epoch 5 and reaches the " +
    "database in epoch 7. A is master at both times, but the test of the epoch fails, so the request is aborted.",
  draw: () => [
    text({ x: 10, y: 20 }, "Who is master?", { bold: true, size: 15 }),
    card({ x: 86, y: 64 }, 150, ["A", "epoch 5"], "blue"),
    card({ x: 240, y: 64 }, 150, ["B", "epoch 6"], "orange"),
    card({ x: 394, y: 64 }, 150, ["A again", "epoch 7"], "blue"),
    [86, 394].map((x) => line({ x, y: 88 }, { x, y: 200 }, dashed(pen()))),
    span(86, 394, 140, "A handles Ann's request", "teal"),
    card({ x: 86, y: 232 }, 150, ["It arrives", "A is master", "note epoch 5"]),
    card({ x: 394, y: 232 }, 150, ["It is applied", "A is master", "still epoch 5?"]),
    text({ x: 394, y: 285 }, "No: abort", { align: "middle", bold: true, size: 15 }),
  ],
};

const entries = (y: number, first: number, last: number): Marks =>
  Array.from({ length: last - first + 1 }, (_, at) => {
    const x = 10 + 46 * (first + at - 1);
    return span(x, x + 42, y, `${first + at}`, "blue");
  });

export const snapshotHandleFigure: StaticFigure = {
  height: 400,
  altText:
    "The database asks for a handle at entry 7. It writes its snapshot while the log grows to entry 10. Only when it " +
    "returns the handle does the log discard entries 1 to 7.",
  draw: () => [
    text({ x: 10, y: 20 }, "1. The database asks for a handle", { bold: true, size: 15 }),
    entries(56, 1, 7),
    span(340, 466, 56, "handle: up to 7"),
    text({ x: 10, y: 130 }, "2. It writes a snapshot, while the log grows", { bold: true, size: 15 }),
    entries(166, 1, 10),
    span(10, 328, 208, "snapshot, still being written"),
    text({ x: 10, y: 282 }, "3. It hands back the handle", { bold: true, size: 15 }),
    span(10, 328, 318, "snapshot up to 7, with its handle", "teal"),
    entries(318, 8, 10),
    text({ x: 10, y: 356 }, "Only now are entries 1 to 7 deleted."),
  ],
};

/** An illustration: the length of each replica's log when the faults stop, and what struck it. */
const storm = [
  [4, "crashed"],
  [4, "cut off"],
  [3, ""],
  [0, "corrupted"],
  [4, "delayed"],
] as const;
const operations = ["blue", "orange", "teal", "purple", "blue", "teal"] as const;

function testedLogs(area: Box, hasFaults: boolean): Marks {
  const rows = bands(area, { weather: 2, title: 1, logs: 6, safety: 1, progress: 1 });
  const logs = Object.entries(bands(rows.logs, { A: 1, B: 1, C: 1, D: 1, E: 1 }, 10));
  const verdict = { align: "middle", bold: true, size: 15 } as const;
  const sky = centreOf(rows.weather);
  return [
    rect(area, { ...outline, radius: 8 }),
    hasFaults
      ? [
          path("M-30 10a13 13 0 0 1 2-26a22 18 0 0 1 41-2a14 14 0 1 1 12 28z", { ...sky, fill: "grey" }),
          path("M2 0l-12 20h9l-4 16 17-22h-9l6-14z", { ...sky, fill: "#f2b824" }),
        ]
      : path("M0-14a14 14 0 1 0 .01 0M0-22v-6M0 22v6M22 0h6M-22 0h-6M16 16l4 4M-16 16l-4 4M16-16l4-4M-16-16l-4-4", {
          ...sky,
          fill: "#f2b824",
          stroke: "#f2b824",
          weight: 3,
        }),
    text(centreOf(rows.title), hasFaults ? "1. Safety mode" : "2. Liveness mode", { ...verdict, size: 17 }),
    logs.map(([name, row], at) => {
      const [length, fault] = (hasFaults && storm[at]) || [operations.length, ""];
      const { y } = centreOf(row);
      const xOf = (entry: number): number => row.x + 30 + 32 * entry;
      return [
        text({ x: row.x + 10, y }, name, { bold: true }),
        operations.slice(0, length).map((hue, entry) => span(xOf(entry), xOf(entry + 1) - 3, y, `${entry + 1}`, hue)),
        fault !== "" && text({ x: xOf(length) + 4, y }, fault, { colour: "red", bold: true }),
      ];
    }),
    text(centreOf(rows.safety), "✓ No entries conflict", { ...verdict, colour: "green" }),
    text(centreOf(rows.progress), hasFaults ? "5 and 6 may stall" : "✓ All six have finished", {
      ...verdict,
      colour: hasFaults ? "muted" : "green",
    }),
  ];
}

export const testModesFigure: StaticFigure = {
  height: 420,
  altText:
    "Five logs in a test. In safety mode, faults leave them at different lengths, and they need only be consistent. " +
    "The faults then stop, and after time to recover, liveness mode also requires every operation to complete.",
  draw() {
    const { safety, liveness } = columns({ x: 2, y: 2, width: 476, height: 416 }, { safety: 1, liveness: 1 }, 10);
    return [testedLogs(safety, true), testedLogs(liveness, false)];
  },
};

const up: Replica = ["up to date", "teal"];
const voter: Replica = ["votes", "teal"];
const healthyLooks: Marks = [note(20, "What the operators see"), cell(70, [up, up, up, up, up])];

export const healthyCellFigure: StaticFigure = {
  height: 320,
  altText: "All five replicas, A to E, are running and up to date. The list of members reads A, B, C, D and EE.",
  draw: () => [healthyLooks, card({ x: 240, y: 190 }, 220, ["The list of members", "A, B, C, D, EE"])],
};

export const misspeltReplicaFigure: StaticFigure = {
  height: 320,
  altText:
    "All five replicas look up to date, but E is not a member and only listens. A majority is still three, so if A " +
    "and B crash, two voters are left and the cell stops.",
  draw: () => [
    healthyLooks,
    note(160, "What happens when two crash"),
    cell(210, [["crashed"], ["crashed"], voter, voter, ["only listens", "red"]]),
    majority(2, 3, 244, "2 votes, needs 3", "red"),
  ],
};

/** Table 1: writes of a five-byte file per second, by the number of workers. */
const throughput = [
  ["1 worker", 91, 75],
  ["10 workers", 490, 134],
  ["20 workers", 640, 178],
] as const;

const bar = (y: number, rate: number, name: string, hue?: Hue): Marks => [
  rect({ x: 100, y: y - 13, width: rate * 0.44, height: 26 }, hue ? tile(hue) : outline),
  text({ x: 108 + rate * 0.44, y }, `${rate} ${name}`, { bold: hue !== undefined }),
];

export const chubbyThroughputFigure: StaticFigure = {
  height: 320,
  altText:
    "Writes per second with Paxos and with the old database: 91 and 75 with one worker, 490 and 134 with ten, and 640 and 178 with twenty.",
  draw: () => [
    note(20, "Writes of a tiny file, per second"),
    throughput.map(([workers, paxos, old], at) => {
      const y = 70 + 90 * at;
      return [
        text({ x: 6, y: y + 15 }, workers, { bold: true }),
        bar(y, paxos, "Paxos", "blue"),
        bar(y + 30, old, "old"),
      ];
    }),
  ],
};

/** In the guide's order. The paper names protocol bugs in two of them (§6.3). */
const additions = [
  { name: "Lost disks", hadBugs: true },
  { name: "Master leases", hadBugs: false },
  { name: "Rising numbers", hadBugs: false },
  { name: "Epochs", hadBugs: false },
  { name: "Membership", hadBugs: true },
  { name: "Snapshots", hadBugs: false },
] as const;

const sheet = (x: number, y: number, hue: Hue): Marks => [
  path("M-20-26h30l10 10v42h-40z", { x, y, fill: pale(hue, 0.15), ...pen(hue) }),
  path("M-13-14h16M-8-6h20M-8 2h14M-8 10h20M-13 18h10", { x, y, ...pen(hue) }),
];

const beetle = (x: number, y: number): Marks =>
  path("M0-8a7 9 0 1 0 .01 0M-12-6L12 8M12-6L-12 8M-13 1h26M-2-8l-3-6M2-8l3-6", {
    x,
    y,
    fill: "red",
    stroke: "red",
    weight: 2,
  });

export const paxosAdditionsFigure: StaticFigure = {
  height: 420,
  altText:
    "The proof covers one page of Paxos. Around it is code that was only tested: for lost disks, master leases, rising " +
    "sequence numbers, epochs, membership and snapshots. Tests found bugs in the code for disks and membership.",
  draw() {
    const page = { x: 2, y: 2, width: 476, height: 416 };
    const rows = bands(page, { title: 1, above: 3, core: 3, below: 3, key: 1 });
    const places = [rows.above, rows.below].flatMap((row) =>
      Object.values(columns(row, { left: 1, middle: 1, right: 1 })),
    );
    const { proof } = columns(rows.core, { left: 1, proof: 1.1, right: 1 });
    const caption = { align: "middle", bold: true, size: 15 } as const;
    const core = centreOf(proof);
    const key = centreOf(rows.key);
    return [
      rect(page, { ...dashed(pen("orange")), radius: 10 }),
      text(centreOf(rows.title), "Tested: several thousand lines of C++", { ...caption, colour: "orange" }),
      rect({ ...proof, height: proof.height - 8 }, { ...pen("blue", 3), radius: 10 }),
      sheet(core.x, core.y - 16, "blue"),
      text({ x: core.x, y: core.y + 30 }, "Proved: one page", { ...caption, colour: "blue" }),
      additions.map(({ name, hadBugs }, at) => {
        const { x, y } = centreOf(places[at] ?? page);
        return [
          [8, 4, 0, -4].map((shift) => sheet(x + 2 * shift, y - 12 - shift, "orange")),
          hadBugs && beetle(x + 52, y - 8),
          text({ x, y: y + 34 }, `${at + 1}. ${name}`, caption),
        ];
      }),
      beetle(key.x - 130, key.y),
      text(key, "protocol bugs that the paper names", { align: "middle" }),
    ];
  },
};
