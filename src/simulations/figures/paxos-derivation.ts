// The designs that “Paxos Made Simple” tries and discards, and its chain of conditions (§2.2).
import { bands } from "#simulator/views/draw/bands";
import { type Hue, pale } from "#simulator/views/draw/colours";
import { group, line, type Marks, path, rect, text } from "#simulator/views/draw/marks";
import { card, dotted, type StaticFigure, step } from "./figure";
import { centreOf } from "#simulator/views/draw/geometry";

// The three attempts are drawn like the runs that follow them: the bank above a column for each acceptor.

type Site = "east" | "west";
const hueOf = { east: "blue", west: "orange" } as const satisfies Record<Site, Hue>;
const columns = { A: 160, B: 286, C: 412 } as const;
type Acceptor = keyof typeof columns;
const COLUMN_WIDTH = 120;
const HEIGHT = 390;
const centred = { align: "middle", size: 15 } as const;
const note = (y: number, words: string): Marks => text({ x: 240, y }, words, centred);

function datacentre(site: Site, isChosen: boolean): Marks {
  const side = site === "east" ? 1 : -1;
  const x = 130 * side;
  const hue = hueOf[site];
  const racks = [-26, -7, 12].flatMap((left) => [20, 29, 38, 47].map((y) => `M${left} ${y}h14v6h-14z`)).join("");
  return [
    path("M-32 57v-42h8v-6h12v6h24v-6h12v6h8v42z", { x, fill: pale(hue, isChosen ? 1 : 0.35) }),
    path(racks, { x, fill: "paper" }),
    text({ x: x + 56 * side, y: 38 }, site, { ...centred, bold: true, colour: hue }),
    line(
      { x: 40 * side, y: 44 },
      { x: x - 36 * side, y: 44 },
      isChosen ? { stroke: hue, weight: 4 } : dotted({ stroke: "grey", weight: 1.4 }),
    ),
  ];
}

const bank = (chosen?: Site): Marks =>
  group(
    [
      path("M-34 19l34-17 34 17zM-31 21h62v4h-62zM-33 48h66v4h-66zM-37 53h74v4h-74z", { fill: "#c9a85c" }),
      path("M-28 26h8v21h-8zM-12 26h8v21h-8zM4 26h8v21h-8zM20 26h8v21h-8z", { fill: "#dfc88d" }),
      path("M0 8.5a4 4 0 1 0 .01 0z", { fill: "#7d6224" }),
      datacentre("west", chosen === "west"),
      datacentre("east", chosen === "east"),
      text({ x: 0, y: 69 }, chosen ? `The accounts go ${chosen}` : "The bank is shut", {
        ...centred,
        size: 13,
        bold: true,
      }),
    ],
    { x: 240, scale: 1.14 },
  );

const column = (acceptor: Acceptor, role = "acceptor"): Marks => [
  rect(
    { x: columns[acceptor] - COLUMN_WIDTH / 2, y: 104, width: COLUMN_WIDTH, height: HEIGHT - 108 },
    { fill: pale("ink", role === "crashed" ? 0.02 : 0.06), stroke: "faint", radius: 9 },
  ),
  text({ x: columns[acceptor], y: 124 }, acceptor, { ...centred, size: 17, bold: true }),
  text({ x: columns[acceptor], y: 143 }, role, { ...centred, size: 14, colour: role === "crashed" ? "red" : "muted" }),
];

const rowY = (row: number): number => 206 + 112 * row;

/** An accepted value is solid, and any other is dashed. */
function entry(acceptor: Acceptor, row: number, site: Site, state: string): Marks {
  const x = columns[acceptor];
  const y = rowY(row);
  const hue = hueOf[site];
  const isAccepted = state === "accepted";
  const look = isAccepted ? { fill: hue } : ({ fill: "paper", stroke: hue, weight: 1.5, dash: [4, 3] } as const);
  const words = { ...centred, colour: isAccepted ? "paper" : hue } as const;
  return [
    rect({ x: x - 52, y: y - 26, width: 104, height: 52 }, { ...look, radius: 7 }),
    text({ x, y: y - 9 }, site, { ...words, size: 17, bold: true }),
    text({ x, y: y + 11 }, state, { ...words, size: 14 }),
  ];
}

const rowHead = (row: number, title: string, site: Site, detail: string): Marks => [
  text({ x: 2, y: rowY(row) - 10 }, title, { size: 15, bold: true }),
  text({ x: 2, y: rowY(row) + 10 }, detail, { size: 14, colour: hueOf[site] }),
];

const proposers = [rowHead(0, "A proposer", "east", "suggests east"), rowHead(1, "Another", "west", "suggests west")];

export const oneAcceptorFigure: StaticFigure = {
  height: HEIGHT,
  altText:
    "Two proposers send east and west to a single acceptor, B. East arrives first, so B accepts it and ignores west.",
  draw: () => [
    bank("east"),
    column("B", "the only acceptor"),
    proposers,
    [0, 1].map((row) => step({ x: 104, y: rowY(row) }, { x: columns.B - 56, y: rowY(row) })),
    entry("B", 0, "east", "accepted"),
    entry("B", 1, "west", "too late"),
  ],
};

export const splitAcceptorsFigure: StaticFigure = {
  height: HEIGHT,
  altText:
    "Three acceptors each take the first value that arrives. A has accepted east and C has accepted west. B has " +
    "crashed, and may have accepted either, so nobody can tell which value has a majority.",
  draw: () => [
    bank(),
    [column("A"), column("B", "crashed"), column("C")],
    proposers,
    [entry("A", 0, "east", "accepted"), entry("B", 0, "east", "accepted?")],
    [entry("B", 1, "west", "accepted?"), entry("C", 1, "west", "accepted")],
  ],
};

export const unawareAcceptorFigure: StaticFigure = {
  height: HEIGHT,
  altText:
    "A and B have accepted proposal 1, east, so it is chosen. C has received nothing. Proposal 2, west, is on its way to C.",
  draw: () => [
    bank("east"),
    [column("A"), column("B"), column("C", "has heard nothing")],
    [rowHead(0, "Proposal 1", "east", "east is chosen"), rowHead(1, "Proposal 2", "west", "for west")],
    [entry("A", 0, "east", "accepted"), entry("B", 0, "east", "accepted")],
    step({ x: 104, y: rowY(1) }, { x: columns.C - 56, y: rowY(1) }),
    entry("C", 1, "west", "on its way"),
  ],
};

/** The stages of a proposal's life, each with the condition that stops west from reaching it. */
const stages = [
  { stage: "issued", condition: "P2b", duty: "A job for proposers" },
  { stage: "accepted", condition: "P2a", duty: "Acceptors cannot know" },
  { stage: "chosen", condition: "P2", duty: "Nobody's job" },
] as const;

/** Draws west's road as far as a barrier before the stage at index `barred`. */
function road(y: number, barred: number): Marks {
  const xOf = (at: number): number => 176 + 126 * at;
  const barrier = xOf(barred) - 58;
  return [
    step({ x: 70, y }, { x: barrier - 6, y }),
    card({ x: 36, y }, 66, ["west"], "orange"),
    stages.map(({ stage }, at) => [
      rect(
        { x: xOf(at) - 44, y: y - 19, width: 88, height: 38 },
        { radius: 7, ...(at < barred ? { fill: "orange" } : dotted({ stroke: "grey" })) },
      ),
      text({ x: xOf(at), y }, stage, { ...centred, bold: at < barred, colour: at < barred ? "paper" : "muted" }),
    ]),
    line({ x: barrier, y: y - 24 }, { x: barrier, y: y + 24 }, { stroke: "red", weight: 7 }),
  ];
}

export const paxosConditionsFigure: StaticFigure = {
  height: 430,
  altText:
    "Once east is chosen, a higher-numbered proposal for west must be stopped before it is chosen (P2), accepted " +
    "(P2a) or issued (P2b). Each implies the one before. Acceptors cannot know enough, so it is a job for proposers.",
  draw() {
    const rows = bands({ x: 2, y: 134, width: 476, height: 294 }, { P2: 1, P2a: 1, P2b: 1 }, 14);
    return [
      bank("east"),
      note(112, "Where can a higher proposal for west be stopped?"),
      stages.map(({ condition, duty }, at) => {
        const { title, way } = bands(rows[condition], { title: 1, way: 2 });
        return [
          text({ x: title.x, y: centreOf(title).y }, `${condition}: ${duty}`, { size: 15, bold: true }),
          road(centreOf(way).y, at),
        ];
      }),
    ];
  },
};
