// Converts marks to SVG elements. A page and an SVG file differ only in how they resolve colours.
import { roundToHundredth as round } from "#base/numbers";
import type { ColourResolver } from "./colours";
import { flattenMarks, type Mark, type Marks, type MarkStyle, type TextMark, type Transform } from "./marks";
import { spansOf } from "./rich-text";
import { defaultFontSize, fontFamilies, measureText } from "./text-metrics";

type SvgAttributes = Readonly<Record<string, string | number>>;

export interface SvgNode {
  readonly tag: string;
  readonly attributes: SvgAttributes;
  readonly children?: readonly (SvgNode | string)[];
}

/** The attributes that marks expect of the group around them. */
export const inheritedAttributes = {
  fill: "none",
  "font-family": fontFamilies.sans,
  "stroke-linecap": "round",
  "stroke-linejoin": "round",
} as const;

/** Returns one group that holds all visible marks. */
export const marksToSvg = (marks: Marks, resolve: ColourResolver): SvgNode => ({
  tag: "g",
  attributes: inheritedAttributes,
  children: nodesOf(marks, resolve),
});

const nodesOf = (marks: Marks, resolve: ColourResolver): readonly SvgNode[] =>
  flattenMarks(marks).flatMap((mark) => markToSvg(mark, resolve) ?? []);

const opacityOf = ({ opacity = 1 }: Pick<MarkStyle, "opacity">): SvgAttributes =>
  opacity < 1 ? { opacity: round(opacity) } : {};

const styleOf = (style: MarkStyle, resolve: ColourResolver): SvgAttributes => ({
  ...(style.fill && { fill: resolve(style.fill) }),
  ...(style.translucent && { "fill-opacity": 0.26 }),
  ...(style.stroke && { stroke: resolve(style.stroke), "stroke-width": round(style.weight ?? 1) }),
  ...(style.dash && { "stroke-dasharray": style.dash.map(round).join(" ") }),
  ...(style.dash && !style.roundDashes && { "stroke-linecap": "butt" }),
  ...opacityOf(style),
});

function transformOf({ x = 0, y = 0, scale = 1, rotation = 0 }: Transform): SvgAttributes {
  const steps = [
    (x !== 0 || y !== 0) && `translate(${round(x)} ${round(y)})`,
    rotation !== 0 && `rotate(${rotation})`,
    scale !== 1 && `scale(${Number(scale.toPrecision(4))})`,
  ].filter(Boolean);
  return steps.length === 0 ? {} : { transform: steps.join(" ") };
}

/** Returns undefined for a mark that draws nothing. */
export function markToSvg(mark: Mark, resolve: ColourResolver): SvgNode | undefined {
  if (mark.kind === "target" || mark.kind === "slider" || (mark.opacity ?? 1) < 0.01) return undefined;
  switch (mark.kind) {
    case "rect": {
      const width = round(Math.max(mark.width, 0));
      const height = round(Math.max(mark.height, 0));
      const corners = mark.radius ? { rx: round(Math.min(mark.radius, width / 2, height / 2)) } : {};
      const box = { x: round(mark.x), y: round(mark.y), width, height };
      return { tag: "rect", attributes: { ...box, ...corners, ...styleOf(mark, resolve) } };
    }
    case "circle": {
      const disc = { cx: round(mark.x), cy: round(mark.y), r: round(Math.max(mark.radius, 0)) };
      return { tag: "circle", attributes: { ...disc, ...styleOf(mark, resolve) } };
    }
    case "path":
      return mark.d === ""
        ? undefined
        : { tag: "path", attributes: { d: mark.d, ...transformOf(mark), ...styleOf(mark, resolve) } };
    case "image": {
      const box = { x: round(mark.x), y: round(mark.y), width: round(mark.width), height: round(mark.height) };
      return { tag: "image", attributes: { ...box, href: mark.url, preserveAspectRatio: "none", ...opacityOf(mark) } };
    }
    case "text":
      return textNode(mark, resolve);
    case "group": {
      const { clip } = mark;
      const attributes = { ...transformOf(mark), ...opacityOf(mark) };
      const children = nodesOf(mark.marks, resolve);
      if (!clip) return { tag: "g", attributes, children };
      // A nested viewport clips without an id, which would have to be unique in the page.
      const width = round(Math.max(clip.width, 0));
      const height = round(Math.max(clip.height, 0));
      const box = { x: round(clip.x), y: round(clip.y), width, height };
      const viewport = { tag: "svg", attributes: { ...box, viewBox: Object.values(box).join(" ") }, children };
      return { tag: "g", attributes, children: [viewport] };
    }
  }
}

/** Centres the text vertically with an offset, because many SVG viewers ignore `dominant-baseline`. */
function textNode(mark: TextMark, resolve: ColourResolver): SvgNode {
  const { x, y, size = defaultFontSize, face = "sans", align = "start", family } = mark;
  // Fix the width of serif text, because a substitute for Times could overflow the boxes drawn behind words.
  const length = mark.length ?? (face === "serif" ? measureText(mark.text, mark) : undefined);
  const attributes = {
    x: round(x),
    y: round(y + size * 0.35),
    "font-size": round(size),
    fill: resolve(mark.colour ?? "ink"),
    ...(mark.bold && { "font-weight": "bold" }),
    ...(align !== "start" && { "text-anchor": align }),
    ...(face !== "sans" && { "font-family": fontFamilies[face] }),
    ...(family !== undefined && { "font-family": `${family}, ${fontFamilies[face]}` }),
    ...(length !== undefined && { textLength: round(length), lengthAdjust: "spacingAndGlyphs" }),
    ...(mark.halo && { stroke: resolve("paper"), "stroke-width": 3, "paint-order": "stroke" }),
    ...opacityOf(mark),
  };
  const children = spansOf(mark.text).map(({ text, colour, bold }): SvgNode | string => {
    const style = {
      ...(colour && { fill: resolve(colour) }),
      ...(bold !== undefined && { "font-weight": bold ? "bold" : "normal" }),
    };
    return Object.keys(style).length === 0 ? text : { tag: "tspan", attributes: style, children: [text] };
  });
  return { tag: "text", attributes, children };
}
