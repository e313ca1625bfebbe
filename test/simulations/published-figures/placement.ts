import { type BlobType, ageWhenLoadBelow } from "#simulations/charts/placement/curves";
import { hotDeletePercent, hotReadPercent } from "#simulations/charts/placement/lab";
import type { Figure } from "./figure";

/** Days after which each type's load is low enough for warm storage. */
const cool: readonly (readonly [BlobType, day: number])[] = [
  ["profile", 215],
  ["photo", 85],
  ["mobile", 2.6],
  ["hd", 2],
  ["message", 1.4],
  ["group", 1.2],
];
/** The percentage of reads that go to objects younger than `days`. */
const young: readonly (readonly [days: number, published: number])[] = [
  [1, 17],
  [7, 25],
  [30, 37],
  [90, 51],
  [180, 63],
  [365, 77],
];

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const placement: readonly Figure[] = [
  ...cool.map(([type, published]): Figure => ({
    what: `Day from which there are fewer than 20 reads a second a terabyte, ${type}`,
    source: "f4, §3, Figure 4, read off the drawing",
    published,
    ours: () => ageWhenLoadBelow(type, 20),
    within: { share: 0.1 },
    differs:
      "Between points read off the drawing we take a straight line. For profile photos the text says a year; the drawing crosses 20 sooner.",
  })),
  ...young.map(([days, published]): Figure => ({
    what: `Reads of objects younger than ${days} days, %`,
    source: "f4, §6.2, Figure 11b, read off the drawing",
    published,
    ours: () => hotReadPercent({ days }),
    within: { amount: days === 1 ? 3.5 : 3 },
    differs:
      "Ours follows from how photographs alone are read as they age (Figure 3), with a fifth more uploads each year. That fifth is fitted.",
  })),
  {
    what: "Deletes of objects younger than three months, %",
    source: "f4, §6.2, Figure 11c, read off the drawing",
    published: 76,
    ours: () => hotDeletePercent({ days: 90 }),
    within: { amount: 3 },
    differs: "It is the drawing's own point: how objects are deleted is an input here.",
  },
];
