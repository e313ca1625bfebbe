// Reads the labels of an SVG drawing, and works out where each one is.
import { Parser } from "htmlparser2";
import { collapseWhitespace } from "#base/text";
import { drawingAt } from "../scenes/drawing-steps";

/** In the view box's units, from its top left corner. `y` is the vertical centre. */
interface Placement {
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly bold: boolean;
  readonly align: "start" | "middle" | "end";
}

/** One line of text. */
export interface DrawingLabel {
  readonly text: string;
  /** Undefined if the label is rotated, scaled, drawn through `use`, or measured in other units than pixels. */
  readonly placement: Placement | undefined;
}

type Properties = Readonly<Record<string, string | undefined>>;

/** What an element passes on to its children. An offset is NaN if it is unknown. */
interface Context {
  readonly name: string;
  readonly left: number;
  readonly top: number;
  readonly size: number;
  readonly bold: boolean;
  readonly anchor: string | undefined;
  readonly baseline: string | undefined;
  readonly isHidden: boolean;
}

const outermost: Context = {
  name: "",
  left: 0,
  top: 0,
  size: 16,
  bold: false,
  anchor: undefined,
  baseline: undefined,
  isHidden: false,
};

/** The distance from a line's baseline to its centre, in ems. */
const centreHeight = 0.35;
/** The contents of these elements are not drawn at their own coordinates. */
const indirect = new Set(["defs", "symbol", "marker", "pattern", "mask", "clipPath"]);

const parseDeclarations = (css = ""): Properties =>
  Object.fromEntries([...css.matchAll(/([\w-]+)\s*:\s*([^;]*[^;\s])/g)].map(([, name = "", value]) => [name, value]));

/** Applies the style sheet's rules in their order. Only selectors such as "text", ".note" and "text.note" match. */
function propertiesOf(name: string, attributes: Properties, sheet: string): Properties {
  const classes = attributes["class"]?.split(/\s+/) ?? [];
  const own = new Set([name, ...classes.flatMap((each) => [`.${each}`, `${name}.${each}`])]);
  const rules = sheet.split("}").flatMap((rule) => {
    const [selectors = "", declarations] = rule.split("{");
    return selectors.split(",").some((selector) => own.has(selector.trim())) ? [declarations] : [];
  });
  return { ...attributes, ...parseDeclarations([...rules, attributes["style"]].join(";")) };
}

function lengthOf(value: string | undefined, em: number): number | undefined {
  if (value === undefined) return undefined;
  return value.endsWith("em") ? Number(value.slice(0, -2)) * em : Number(value.replace(/px$/, ""));
}

const numbersIn = (list: string): readonly number[] =>
  list
    .trim()
    .split(/[\s,]+/)
    .map(Number);

function offsetOf(name: string, { transform, viewBox = "0 0" }: Properties, parent: Context): readonly number[] {
  if (name === "svg" && parent === outermost) return numbersIn(viewBox).map((each) => -each);
  if (name === "svg" || indirect.has(name)) return [NaN];
  return transform === undefined ? [] : numbersIn(/^translate\(([^)]*)\)$/.exec(transform)?.[1] ?? "NaN");
}

function contextOf(name: string, properties: Properties, parent: Context): Context {
  const [left = 0, top = 0] = offsetOf(name, properties, parent);
  const { font } = properties;
  const weight = properties["font-weight"] ?? font;
  return {
    name,
    left: parent.left + left,
    top: parent.top + top,
    size: lengthOf(properties["font-size"] ?? font?.match(/[\d.]+px/)?.[0], parent.size) ?? parent.size,
    bold: weight === undefined ? parent.bold : /bold|\b[6-9]00\b/.test(weight),
    anchor: properties["text-anchor"] ?? parent.anchor,
    baseline: properties["dominant-baseline"] ?? parent.baseline,
    isHidden: parent.isHidden || properties["systemLanguage"] !== undefined || properties["display"] === "none",
  };
}

interface Line {
  text: string;
  readonly x: number;
  readonly y: number;
  readonly context: Context;
}

function placementOf({ x, y, context: { left, top, size, bold, anchor, baseline } }: Line): Placement | undefined {
  if (Number.isNaN(x + y + left + top + size)) return undefined;
  const rise = baseline === "hanging" ? -centreHeight : centreHeight;
  const centre = baseline === "middle" || baseline === "central" ? y : y - rise * size;
  const align = anchor === "middle" || anchor === "end" ? anchor : "start";
  return { x: left + x, y: top + centre, size, bold, align };
}

/** Returns the labels that are visible at a step, by default once every step has been taken. */
export function findDrawingLabels(svg: string, step?: number): readonly DrawingLabel[] {
  const sheet = /<style[^>]*>(?:\s*<!\[CDATA\[)?([^<]*)/.exec(svg)?.[1] ?? "";
  const open: Context[] = [];
  const lines: Line[] = [];
  const enter = (name: string, attributes: Properties): void => {
    const context = contextOf(name, propertiesOf(name, attributes, sheet), open.at(-1) ?? outermost);
    open.push(context);
    const [x, y, dx = 0, dy = 0] = ["x", "y", "dx", "dy"].map((key) => lengthOf(attributes[key], context.size));
    const previous = name === "tspan" ? lines.at(-1) : undefined;
    if (name === "text" || (previous && x !== undefined))
      lines.push({ text: "", x: (x ?? 0) + dx, y: (y ?? previous?.y ?? 0) + dy, context });
  };
  const addText = (text: string): void => {
    const line = lines.at(-1);
    const { name, isHidden } = open.at(-1) ?? outermost;
    if (line && !isHidden && /^(?:text|tspan|textPath)$/.test(name)) line.text += text;
    if (line && name === "textPath") lines.splice(-1, 1, { ...line, x: NaN });
  };
  new Parser({ onopentag: enter, ontext: addText, onclosetag: () => void open.pop() }, { xmlMode: true }).end(
    drawingAt(svg, step),
  );
  return lines
    .map((line) => ({ text: collapseWhitespace(line.text).trim(), placement: placementOf(line) }))
    .filter(({ text }) => text !== "");
}
