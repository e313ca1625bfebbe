// ZooKeeper's conditional writes (§4.1) and fuzzy snapshots (§4.3).
import { bands, columns } from "#simulator/views/draw/bands";
import { type Box, centreOf } from "#simulator/views/draw/geometry";
import { type Marks, rect, text } from "#simulator/views/draw/marks";
import { card, figureWidth, outline, pen, type StaticFigure, step } from "./figure";

const heading = { align: "middle", bold: true, size: 16 } as const;
const page: Box = { x: 2, y: 2, width: figureWidth - 4, height: 396 };

const request = { value: 9, version: 1 };

function conditionalWrite(area: Box, title: string, value: number, version: number): Marks {
  const rows = bands(area, { title: 1, client: 2, ask: 1, leader: 2, tell: 1, outcome: 2 });
  const { x } = centreOf(area);
  const width = area.width - 24;
  const down = (row: Box, words: string): Marks => step({ x, y: row.y - 10 }, { x, y: row.y + row.height + 10 }, words);
  const matches = version === request.version;
  const outcome = matches
    ? [`/x is ${request.value}, at version ${version + 1}`, "no “if” is left,", "so it is safe to repeat"]
    : ["Error: wrong version", `/x stays ${value},`, "and Ben reads again"];
  return [
    rect(area, { ...outline, radius: 8 }),
    text(centreOf(rows.title), title, heading),
    card(
      centreOf(rows.client),
      width,
      ["Ben", `set /x to ${request.value}`, `if at version ${request.version}`],
      "orange",
    ),
    down(rows.ask, "request"),
    card(centreOf(rows.leader), width, [
      "The leader",
      `/x is ${value}`,
      `at version ${version} ${matches ? "✓" : "×"}`,
    ]),
    down(rows.tell, "transaction"),
    card(centreOf(rows.outcome), width, outcome, matches ? "green" : "red"),
  ];
}

export const conditionalWriteFigure: StaticFigure = {
  height: page.height + 4,
  altText:
    "Ben asks to set /x to 9 if its version is 1. If it is, the leader broadcasts that /x is 9, at version 2. If " +
    "Ann has written again, the version is already 2, and the outcome is an error.",
  draw() {
    const { fresh, stale } = columns(page, { fresh: 1, stale: 1 }, 10);
    return [
      conditionalWrite(fresh, "Nothing has changed", 1, 1),
      conditionalWrite(stale, "Ann has written again", 2, 2),
    ];
  },
};

type Tree = Readonly<Record<"x" | "y", number>>;
const znodes = ["x", "y"] as const;
const transactions = [
  ["x", 9],
  ["y", 5],
] as const;
const initial: Tree = { x: 1, y: 1 };

const replay = (tree: Tree, count: number): Tree => ({ ...tree, ...Object.fromEntries(transactions.slice(0, count)) });

/** The copy reaches /x before the first transaction, and /y after the last. */
const snapshot: Tree = { x: initial.x, y: replay(initial, transactions.length).y };

/** Draws a tree before and after each transaction, as the frames of a film. */
function film(area: Box, title: string, start: Tree, captions: readonly string[]): Marks {
  const rows = bands(area, { title: 1, frames: 3.4, captions: 1 });
  const frames = Object.values(columns(rows.frames, { before: 1, between: 1, after: 1 }, 70));
  return [
    text(centreOf(rows.title), title, heading),
    frames.map((frame, count) => {
      const tree = replay(start, count);
      const places = bands(frame, { x: 1, y: 1 });
      const { x, y } = centreOf(frame);
      const applied = transactions[count - 1];
      return [
        rect(frame, { ...(start === snapshot && count === 0 ? pen("red", 2.5) : outline), radius: 8 }),
        znodes.map((name) =>
          card(
            centreOf(places[name]),
            88,
            [`/${name} = ${tree[name]}`],
            tree[name] === initial[name] ? "purple" : "teal",
          ),
        ),
        applied && step({ x: frame.x - 66, y }, { x: frame.x - 4, y }, `/${applied[0]} is ${applied[1]}`),
        text({ x, y: centreOf(rows.captions).y }, captions[count] ?? "", { align: "middle", bold: true }),
      ];
    }),
  ];
}

export const fuzzySnapshotFigure: StaticFigure = {
  height: page.height + 4,
  altText:
    "A snapshot copies /x while it is 1. Then /x becomes 9 and /y becomes 5, and it copies /y. No tree ever had " +
    "both 1 and 5, but replaying the two transactions on the snapshot gives the right tree.",
  draw() {
    const { live, recovery } = bands(page, { live: 1, recovery: 1 }, 24);
    return [
      film(live, "While the snapshot is written", initial, ["/x is copied", "", "/y is copied"]),
      film(recovery, "Recovery from that snapshot", snapshot, ["never existed", "", "the right tree"]),
    ];
  },
};
