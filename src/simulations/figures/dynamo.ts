// Examples for the remarks on Dynamo: virtual nodes, a truncated vector clock, and partitions dealt to a new node.
import { sum } from "#base/numbers";
import { type Hue, pale } from "#simulator/views/draw/colours";
import { arcPath } from "#simulator/views/draw/curves";
import { type Marks, path, rect, text } from "#simulator/views/draw/marks";
import { largeCard, figureWidth, heading, note, type StaticFigure, largeStep } from "./figure";

const machines = ["A", "B", "C", "D"] as const;
type Machine = (typeof machines)[number];
const hues: Readonly<Record<Machine, Hue>> = { A: "blue", B: "purple", C: "orange", D: "teal" };

/** The keys from the previous token up to one of `owner`'s. Its size is a share of the ring. */
interface Arc {
  readonly owner: Machine;
  readonly size: number;
}

/** `order` has the owners' initials, clockwise. The arcs' relative lengths repeat as often as needed. */
function ringOf(order: string, lengths: readonly number[]): readonly Arc[] {
  const owners = [...order].flatMap((letter) => machines.filter((machine) => machine === letter));
  const arcs = owners.map((owner, at) => ({ owner, size: lengths[at % lengths.length] ?? 1 }));
  const total = sum(arcs.map(({ size }) => size));
  return arcs.map(({ owner, size }) => ({ owner, size: size / total }));
}

const failed: Machine = "B";
const survivors = machines.filter((machine) => machine !== failed);
const oneToken = ringOf("ABCD", [22, 29, 31, 18]);
const sixTokens = ringOf("ABCDBACBDACDBADCABCADBDC", [3, 5, 3, 5, 5]);

/** Gives each of the failed machine's arcs to the next machine clockwise. */
const afterFailure = (ring: readonly Arc[]): readonly Arc[] =>
  ring.map((arc, at) => ({
    ...arc,
    owner: [...ring.slice(at), ...ring].find(({ owner }) => owner !== failed)?.owner ?? failed,
  }));

const percentOf = (ring: readonly Arc[], machine: Machine): number =>
  Math.round(100 * sum(ring.map(({ owner, size }) => (owner === machine ? size : 0))));

function drawRing(title: string, ring: readonly Arc[], x: number): Marks {
  const centre = { x, y: 112 };
  const heirs = afterFailure(ring);
  const arcs = ring.map(({ owner, size }, at) => {
    const start = sum(ring.slice(0, at).map((arc) => arc.size));
    const band = (radius: number, machine: Machine): Marks =>
      path(arcPath(centre, radius, start + 0.008, size - 0.016), {
        stroke: machine === failed ? pale("grey", 0.6) : hues[machine],
        weight: 8,
      });
    return [band(60, owner), owner === failed && band(74, heirs[at]?.owner ?? owner)];
  });
  const loads = survivors.map((machine, row) => {
    const y = 210 + 22 * row;
    const before = percentOf(ring, machine);
    const after = percentOf(heirs, machine);
    const bar = { x: x - 90, y: y - 7, height: 14 };
    return [
      text({ x: x - 108, y }, machine, { size: 15, bold: true, colour: hues[machine] }),
      rect({ ...bar, width: 1.7 * after }, { fill: pale(hues[machine], 0.4) }),
      rect({ ...bar, width: 1.7 * before }, { fill: hues[machine] }),
      text({ x: bar.x + 1.7 * after + 6, y }, before === after ? `${after}%` : `${before}% → ${after}%`, { size: 15 }),
    ];
  });
  return [heading({ x, y: 12 }, title), arcs, note(centre, `${failed} fails`), loads];
}

const describeLoads = (ring: readonly Arc[]): string =>
  survivors.map((machine) => `${machine} has ${percentOf(afterFailure(ring), machine)}%`).join(", ");

export const virtualNodesFigure: StaticFigure = {
  height: 292,
  altText:
    `Four machines share a ring, and B fails. With one token each, ${describeLoads(oneToken)} of the keys afterwards. ` +
    `With six tokens each, ${describeLoads(sixTokens)}.`,
  draw: () => [
    drawRing("One token each", oneToken, 120),
    drawRing("Six tokens each", sixTokens, 360),
    note({ x: figureWidth / 2, y: 281 }, "Beside each of B’s grey arcs is the colour of its new owner."),
  ],
};

/** The oldest pair comes first. */
type Clock = readonly (readonly [node: string, counter: number])[];

const ancestor: Clock = [["Sx", 2]];
const descendant: Clock = [...ancestor, ["Sy", 1]];

const formatClock = (clock: Clock): string => `[${clock.map((pair) => `(${pair.join(", ")})`).join(", ")}]`;
const covers = (later: Clock, earlier: Clock): boolean =>
  earlier.every(([node, counter]) => (new Map(later).get(node) ?? 0) >= counter);

function drawComparison(title: string, clock: Clock, x: number): Marks {
  const isReplaced = covers(clock, ancestor);
  return [
    heading({ x, y: 12 }, title),
    largeCard({ x, y: 56 }, 200, ["Old cart: book", formatClock(ancestor)], "slate"),
    largeStep({ x: x - 70, y: 82 }, { x: x - 70, y: 120 }, "book out, pen in"),
    largeCard({ x, y: 146 }, 200, ["New cart: pen", formatClock(clock)], "blue"),
    note({ x, y: 192 }, isReplaced ? "The new clock covers the old." : "Each is ahead on one node."),
    isReplaced
      ? largeCard({ x, y: 236 }, 200, ["A read returns: pen", "The old cart is dropped."], "green")
      : largeCard({ x, y: 236 }, 200, ["Merged: book, pen", "The book is back."], "red"),
  ];
}

export const truncatedClockFigure: StaticFigure = {
  height: 264,
  altText:
    `An old cart with a book has the clock ${formatClock(ancestor)}. Its descendant has only a pen, and the clock ` +
    `${formatClock(descendant)}, so it replaces the old cart. If that clock is truncated to ` +
    `${formatClock(descendant.slice(1))}, the two seem to conflict, and merging them brings the book back.`,
  draw: () => [
    drawComparison("With the whole clock", descendant, 120),
    drawComparison("Without its oldest pair", descendant.slice(1), 360),
  ],
};

const partitionCount = 12;
const newcomer: Machine = "D";
const founders = machines.filter((machine) => machine !== newcomer);
const dealt = Array.from({ length: partitionCount }, (_, at) => founders[at % founders.length] ?? newcomer);
/** With three founders, every fourth partition belongs to a different one. */
const redealt = dealt.map((owner, at) => (at % machines.length === machines.length - 1 ? newcomer : owner));

const cellWidth = 38;
const cellX = (at: number): number => (figureWidth - cellWidth * partitionCount) / 2 + cellWidth * (at + 0.5);

const drawPartitions = (owners: readonly Machine[], y: number): Marks =>
  owners.map((owner, at) => largeCard({ x: cellX(at), y }, cellWidth - 4, [owner], hues[owner]));

const tokensEach = (owners: readonly Machine[]): number => partitionCount / new Set(owners).size;

export const dealtPartitionsFigure: StaticFigure = {
  height: 220,
  altText:
    `The ring is cut into ${partitionCount} equal partitions, and A, B and C have ${tokensEach(dealt)} each. ` +
    `D joins and takes one from each of them, which leaves every node with ${tokensEach(redealt)}. No boundary moves.`,
  draw: () => [
    heading(
      { x: figureWidth / 2, y: 12 },
      `With S = ${founders.length}, each node has ${tokensEach(dealt)} partitions`,
    ),
    drawPartitions(dealt, 46),
    redealt.map((owner, at) => owner !== dealt[at] && largeStep({ x: cellX(at), y: 66 }, { x: cellX(at), y: 116 })),
    drawPartitions(redealt, 136),
    heading({ x: figureWidth / 2, y: 172 }, `D joins, and each node has ${tokensEach(redealt)}`),
    note({ x: figureWidth / 2, y: 204 }, `Each row is the ring, unrolled and cut into Q = ${partitionCount} parts.`),
  ],
};
