// The proof of Lemma 3 in the FLP paper. As in the simulation's tree of futures, a disc is a configuration, coloured by
// the decisions that it can still reach, and an arrow leads to a later one.
import { arrow } from "#simulator/views/draw/curves";
import { distance, lerp, type Point, straightCurve } from "#simulator/views/draw/geometry";
import { circle, type Marks, path, text } from "#simulator/views/draw/marks";
import { figureWidth, label, pen, solid, type StaticFigure } from "./figure";

const RADIUS = 24;
const CLEARANCE = RADIUS + 5;
const words = { size: 15, align: "middle" } as const;
const initial = { size: 17, bold: true, align: "middle", colour: "paper" } as const;

const tea = (at: Point): Marks => [circle(at, RADIUS, solid("blue")), text(at, "T", initial)];
const coffee = (at: Point): Marks => [circle(at, RADIUS, solid("orange")), text(at, "C", initial)];
const bivalent = (at: Point): Marks => [
  circle(at, RADIUS, solid("blue")),
  path(`M0 ${-RADIUS}A${RADIUS} ${RADIUS} 0 0 1 0 ${RADIUS}z`, { ...solid("orange"), ...at }),
  text({ ...at, x: at.x - RADIUS / 2 }, "T", initial),
  text({ ...at, x: at.x + RADIUS / 2 }, "C", initial),
];
/** A configuration whose valency the proof does not need. */
const unknown = (at: Point): Marks => circle(at, RADIUS, pen("grey", 2));
const impossible = (at: Point): Marks => [
  circle(at, RADIUS, pen("red", 3)),
  text(at, "?", { ...initial, colour: "red" }),
];

const caption = ({ x, y }: Point, side: "above" | "below", content: string): Marks =>
  label({ x, y: y + (side === "above" ? -1 : 1) * (RADIUS + 16) }, content, { ...words, bold: true });

const contradiction = (y: number, content: string): Marks =>
  label({ x: figureWidth / 2, y }, content, { ...words, bold: true, colour: "red" });

/** Joins two discs, with a label beside the arrow. */
function edge(from: Point, to: Point, content = "", weight = 1.5): Marks {
  const along = (share: number): Point => ({ x: lerp(from.x, to.x, share), y: lerp(from.y, to.y, share) });
  const margin = CLEARANCE / distance(from, to);
  const { x, y } = along(0.5);
  const isLeft = to.x < from.x;
  return [
    arrow(straightCurve(along(margin), along(1 - margin)), pen("ink", weight)),
    content !== "" &&
      label({ x: x + (isLeft ? -10 : 10), y: y - 12 }, content, {
        ...words,
        align: isLeft ? "end" : "start",
        bold: weight > 2,
      }),
  ];
}

export const flippingStepFigure: StaticFigure = {
  height: 400,
  altText:
    "A series of four configurations, in each of which m is still pending. Delivering m in the first or second makes " +
    "tea certain, and in the third or fourth, coffee. The step from the second to the third flips the outcome.",
  draw() {
    const pending = (index: number): Point => ({ x: 130 + 96 * index, y: 54 + 66 * index });
    return [0, 1, 2, 3].map((index) => {
      const at = pending(index);
      const delivered = { x: at.x - 66, y: at.y + 92 };
      return [
        index === 0 && caption(at, "above", "m is on its way to P"),
        index === 2
          ? edge(pending(1), at, "This step flips it", 4)
          : index > 0 && edge(pending(index - 1), at, "a step"),
        edge(at, delivered, "m"),
        index < 2 ? [bivalent(at), tea(delivered)] : [unknown(at), coffee(delivered)],
        caption(delivered, "below", index < 2 ? "only tea" : "only coffee"),
      ];
    });
  },
};

const columns = { left: 50, middle: figureWidth / 2, right: figureWidth - 50 };
const before = { x: columns.middle, y: 54 };

export const eitherOrderFigure: StaticFigure = {
  height: 380,
  altText:
    "Two paths lead from one configuration to another. On the first, P receives m, which settles on tea, and then Q " +
    "takes its step. On the second, Q goes first, and m settles on coffee. Their common end would have to be both.",
  draw() {
    const delivered = { x: columns.left, y: 175 };
    const stepped = { x: columns.right, y: 175 };
    const both = { x: columns.middle, y: 296 };
    return [
      [bivalent(before), caption(before, "above", "Just before the flip")],
      [edge(before, delivered, "m"), tea(delivered), caption(delivered, "below", "only tea")],
      [edge(before, stepped, "Q's step"), unknown(stepped)],
      [edge(delivered, both, "Q's step"), edge(stepped, both, "m")],
      [coffee(both), caption(both, "below", "only coffee")],
      contradiction(366, "Impossible: “only tea” has led to “only coffee”"),
    ];
  },
};

export const pausedProcessFigure: StaticFigure = {
  height: 400,
  altText:
    "If P receives m at once, tea is certain, and if it takes its step first, coffee is. While P is paused, the others " +
    "run until they decide. P can still do either afterwards, so their one decision would have to be both tea and coffee.",
  draw() {
    const decided = { x: columns.middle, y: 240 };
    const sides = [
      { x: columns.left, move: "m", disc: tea, outcome: "only tea" },
      { x: columns.right, move: "step, m", disc: coffee, outcome: "only coffee" },
    ];
    return [
      [bivalent(before), caption(before, "above", "P pauses here")],
      [edge(before, decided, "the others run", 4), impossible(decided), caption(decided, "below", "decided")],
      sides.map(({ x, move, disc, outcome }) => {
        const early = { x, y: before.y + 76 };
        const late = { x, y: decided.y + 76 };
        return [
          edge(before, early, move),
          edge(early, late),
          edge(decided, late, move),
          disc(early),
          disc(late),
          caption(late, "below", outcome),
        ];
      }),
      contradiction(386, "Impossible: they have decided, yet either drink can win"),
    ];
  },
};
