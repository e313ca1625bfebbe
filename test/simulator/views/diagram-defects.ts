// Finds layout defects in a diagram (a laid-out diagram), and describes each in a line that names the labels involved.
import type { Scenario } from "#simulator/lab-kit/lab";
import type { RunPosition } from "#simulator/lab-kit/story/diagram-of-run";
import { beatKeyframe } from "#simulator/lab-kit/story/keyframes";
import { beatLeadingTo, tellRun } from "#simulator/lab-kit/story/story";
import { inflateRect, type Rect, type Size } from "#simulator/views/draw/geometry";
import { type Diagram, diagramShapes } from "#simulator/views/diagram/diagram";
import { textBounds, type TextShape } from "#simulator/views/diagram/shapes";
import { missingMarks } from "#test/simulations/drawn-board";

/** Letters do not fill their boxes, so each label may intrude by this many pixels. */
const TOLERANCE = 1;
const SMALLEST_FONT = 12;

const overlap = (a: Rect, b: Rect): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

const isFinite = (value: unknown): boolean =>
  typeof value === "object" && value !== null
    ? Object.values(value).every(isFinite)
    : typeof value !== "number" || Number.isFinite(value);

/** The words with which a screen tells its owner to wait end in an ellipsis of their own. */
const waitingWords = /^(?:(?:Still )?[Pp]aying|Loading|Deleting|Adding|Moving|Opening|(?:Making )?(?:it )?private)…$/;

const isCutShort = ({ text, key }: TextShape): boolean =>
  /\S…$/.test(text) && !waitingWords.test(text) && !/^(wave|message) /.test(key);

const quoted = ({ text, key }: TextShape): string => `“${text}” [${key}]`;

/** `start` is the diagram of the same run's initial state. */
export function defectsOf(diagram: Diagram, start: Diagram): readonly string[] {
  const shapes = diagramShapes(diagram);
  const { width, height } = diagram.size;
  const isClipped = (rect: Rect): boolean =>
    Math.abs(rect.x - width / 2) > (width - rect.width) / 2 ||
    Math.abs(rect.y - height / 2) > (height - rect.height) / 2;
  const labels = shapes
    .filter((shape) => shape.kind === "text")
    .filter(({ text, opacity = 1 }) => text.trim() !== "" && opacity > 0.01)
    .map((shape) => ({ shape, rect: inflateRect(textBounds(shape), -TOLERANCE) }));
  const lastWithKey = new Map(shapes.map(({ key }, index) => [key, index]));
  return [
    ...shapes.flatMap((shape, index) => [
      ...(lastWithKey.get(shape.key) === index ? [] : [`duplicate key [${shape.key}]`]),
      ...(isFinite(shape) ? [] : [`[${shape.key}] has a number that is not finite`]),
      ...(shape.kind === "box" && Math.min(shape.width, shape.height) < 0 ? [`[${shape.key}] has negative size`] : []),
    ]),
    ...labels.flatMap(({ shape, rect }, index) => [
      ...(isClipped(rect) ? [`${quoted(shape)} is clipped`] : []),
      ...(/undefined|NaN|\[object/.test(shape.text) ? [`${quoted(shape)} shows a missing value`] : []),
      ...(shape.size < SMALLEST_FONT - 0.01 ? [`${quoted(shape)} is under ${SMALLEST_FONT} px`] : []),
      ...(isCutShort(shape) ? [`${quoted(shape)} is cut short`] : []),
      ...labels
        .slice(index + 1)
        .filter((other) => overlap(rect, other.rect))
        .map((other) => `${quoted(shape)} overlaps ${quoted(other.shape)}`),
    ]),
    ...diagram.nodes.flatMap(({ node, anchor }) => {
      const { x, y } = start.nodes.find((first) => first.node === node)?.anchor ?? anchor;
      return [
        ...(isClipped(inflateRect(anchor, -TOLERANCE)) ? [`node ${node} is clipped`] : []),
        ...(Math.hypot(anchor.x - x, anchor.y - y) > 0.5 ? [`node ${node} has moved since step 0`] : []),
      ];
    }),
  ];
}

type Run = Omit<RunPosition, "cursor">;

/** Returns a function that draws a run at any step, with its callout and its named messages. */
export function drawerOf(position: Run, scenario: Scenario, size: Size): (cursor: number) => Diagram {
  const story = tellRun({ ...position, scenario });
  const framing = { presenter: position.lab.presenter, size, showsLegend: false };
  return (cursor) => beatKeyframe(story, beatLeadingTo(story, cursor), framing);
}

/** Returns the distinct defects at any step of a counterexample in a narrow panel, and at its end in a wide one. */
export function defectsOfRun(position: Run): readonly string[] {
  const scenario = { ...(position.lab.scenarios[0] as Scenario), moments: [] };
  const defectsAt = (size: Size, cursors: readonly number[]): readonly string[] => {
    const drawAt = drawerOf(position, scenario, size);
    const start = drawAt(0);
    return cursors.flatMap((cursor) => defectsOf(drawAt(cursor), start));
  };
  const narrow = defectsAt({ width: 336, height: 480 }, [...position.run.worlds.keys()]);
  const missing = [...position.run.worlds.keys()].flatMap((cursor) => missingMarks({ ...position, cursor }));
  return [...new Set([...missing, ...narrow, ...defectsAt({ width: 612, height: 540 }, [position.run.length])])];
}
