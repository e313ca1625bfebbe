// The designs that “Paxos Made Simple” tries and discards, and its chain of conditions (§2.2).
import type { Hue } from "../../views/draw/colours";
import { type Marks, text } from "../../views/draw/marks";
import { card, type StaticFigure, step } from "./figure";

const hueOf = { east: "blue", west: "orange" } as const satisfies Record<string, Hue>;
const columns = [85, 240, 395] as const;
const note = (y: number, words: string): Marks => text({ x: 240, y }, words, { align: "middle", size: 15 });
const proposer = (x: number, value: keyof typeof hueOf, title = "Proposer"): Marks =>
  card({ x, y: 40 }, 136, [title, value], hueOf[value]);

export const oneAcceptorFigure: StaticFigure = {
  height: 300,
  altText:
    "Two proposers send east and west to a single acceptor, B. East arrives first, so B accepts it and ignores west.",
  draw: () => [
    proposer(columns[0], "east"),
    proposer(columns[2], "west"),
    step({ x: 100, y: 66 }, { x: 205, y: 172 }),
    step({ x: 380, y: 66 }, { x: 312, y: 134 }),
    text({ x: 135, y: 125 }, "first", { align: "end" }),
    text({ x: 350, y: 125 }, "too late"),
    card({ x: 240, y: 200 }, 136, ["Acceptor B", "accepted east"], "blue"),
    note(265, "Only one value can win. But what if B dies?"),
  ],
};

export const splitAcceptorsFigure: StaticFigure = {
  height: 300,
  altText:
    "Three acceptors each take the first value that arrives. A has accepted east and C has accepted west. B has " +
    "crashed, and may have accepted either, so nobody can tell which value has a majority.",
  draw: () => [
    proposer(columns[0], "east"),
    proposer(columns[2], "west"),
    [columns[0], columns[2]].map((x) => [
      step({ x, y: 66 }, { x, y: 172 }),
      step({ x: (5 * x + 240) / 6, y: 66 }, { x: (x + 4 * 240) / 5, y: 172 }),
    ]),
    card({ x: columns[0], y: 200 }, 136, ["Acceptor A", "accepted east"], "blue"),
    card({ x: columns[1], y: 200 }, 136, ["Acceptor B", "crashed"]),
    card({ x: columns[2], y: 200 }, 136, ["Acceptor C", "accepted west"], "orange"),
    note(265, "East, west or neither? Only B could say."),
  ],
};

export const unawareAcceptorFigure: StaticFigure = {
  height: 300,
  altText:
    "A and B have accepted proposal 1, east, so it is chosen. C has received nothing. Proposal 2, west, is on its way to C.",
  draw: () => [
    proposer(columns[0], "east", "Proposal 1"),
    proposer(columns[2], "west", "Proposal 2"),
    step({ x: columns[0], y: 66 }, { x: columns[0], y: 172 }),
    step({ x: 111, y: 66 }, { x: 209, y: 172 }),
    step({ x: columns[2], y: 66 }, { x: columns[2], y: 134 }, "on its way"),
    card({ x: columns[0], y: 200 }, 136, ["Acceptor A", "accepted 1: east"], "blue"),
    card({ x: columns[1], y: 200 }, 136, ["Acceptor B", "accepted 1: east"], "blue"),
    card({ x: columns[2], y: 200 }, 136, ["Acceptor C", "has heard nothing"]),
    text({ x: 162, y: 250 }, "east is chosen", { align: "middle", size: 15, bold: true }),
  ],
};

const conditions = [
  ["P2", "that is chosen has that value.", "Nobody's job"],
  ["P2a", "that is accepted has that value.", "Acceptors cannot know"],
  ["P2b", "that is issued has that value.", "A job for proposers"],
] as const;

export const paxosConditionsFigure: StaticFigure = {
  height: 350,
  altText:
    "Once a value is chosen, every higher-numbered proposal that is chosen (P2), accepted (P2a) or issued (P2b) has " +
    "that value. Each implies the one before. Acceptors cannot know enough for P2a, so it is a job for proposers.",
  draw: () => [
    note(20, "Once a value is chosen,"),
    note(42, "every higher-numbered proposal"),
    conditions.map(([name, condition, verdict], at) => {
      const y = 100 + 105 * at;
      return [
        card({ x: 150, y }, 280, [name, condition], name === "P2b" ? "teal" : undefined),
        text({ x: 302, y }, verdict, { bold: name === "P2b" }),
        at > 0 ? step({ x: 150, y: y - 26 }, { x: 150, y: y - 79 }, "implies") : [],
      ];
    }),
  ],
};
