// Exports a diagram as a self-contained SVG, with the theme's colours and fonts inlined as attributes, or as a PNG that
// the browser rasterises from that SVG.
import { render, type VNode } from "preact";
import { clamp } from "#base/numbers";
import { htmlElement } from "../../platform/html-element";

const styleProperties = [
  "fill",
  "stroke",
  "stroke-width",
  "stroke-dasharray",
  "stroke-linecap",
  "stroke-linejoin",
  "opacity",
  "paint-order",
  "font-family",
  "font-size",
  "font-weight",
  "font-style",
  "text-anchor",
] as const;

/** Default values, which are omitted from the output. */
const styleDefaults: Readonly<Record<string, string>> = {
  stroke: "none",
  "stroke-width": "1px",
  "stroke-dasharray": "none",
  "stroke-linecap": "butt",
  "stroke-linejoin": "miter",
  opacity: "1",
  "paint-order": "normal",
  "font-weight": "400",
  "font-style": "normal",
  "text-anchor": "start",
};

/** Serialises a picture as SVG. It is rendered off screen for a moment, so that the page's stylesheet applies. */
export function renderToSvg(picture: VNode): string {
  const container = htmlElement("div", { className: "picture-place" });
  document.body.append(container);
  try {
    render(picture, container);
    const svg = container.querySelector("svg");
    if (!svg) throw new Error("Nothing to export.");
    inlineStyles(svg);
    return `${new XMLSerializer().serializeToString(svg)}\n`;
  } finally {
    render(null, container);
    container.remove();
  }
}

/** Replaces classes with attributes. Reads all styles first, because removing a class changes descendants' styles. */
function inlineStyles(svg: SVGElement): void {
  const all = [...svg.querySelectorAll<SVGElement>("*")];
  const styles = all.map((element) => attributesOf(element));
  svg.removeAttribute("class");
  all.forEach((element, index) => {
    const look = styles[index];
    element.removeAttribute("class");
    if (look === undefined) return element.remove();
    for (const [name, value] of look) element.setAttribute(name, value);
  });
}

const textTags = new Set(["text", "tspan"]);
const unpaintedTags = new Set(["title", "desc", "g", "svg"]);

/** Returns an element's presentation attributes, or undefined if it is invisible, such as a hit area. */
function attributesOf(element: SVGElement): readonly (readonly [string, string])[] | undefined {
  const style = getComputedStyle(element);
  const tag = element.localName;
  if (unpaintedTags.has(tag))
    return style.opacity === "1" || tag === "title" || tag === "desc" ? [] : [["opacity", style.opacity]];
  const look = styleProperties
    .filter((name) => textTags.has(tag) || (!name.startsWith("font") && name !== "text-anchor"))
    .map((name) => [name, style.getPropertyValue(name)] as const)
    .flatMap(([name, value]) =>
      name === "fill" || name === "stroke"
        ? colourAttributes(name, value)
        : [[name, value.replace(/px\b/g, "")] as const],
    )
    .filter(([name, value]) => value !== "" && value !== styleDefaults[name] && `${value}px` !== styleDefaults[name]);
  const painted = new Map(look);
  return painted.get("fill") === "none" && !painted.has("stroke") ? undefined : look;
}

/** Converts a colour to a hex value and a separate opacity, which all SVG viewers support. */
function colourAttributes(name: string, value: string): readonly (readonly [string, string])[] {
  const colour = parseCssColour(value);
  if (!colour) return [[name, value]];
  const [red, green, blue, alpha] = colour;
  if (alpha === 0) return [[name, "none"]];
  const hex = [red, green, blue]
    .map((part) =>
      Math.round(clamp(part, 0, 255))
        .toString(16)
        .padStart(2, "0"),
    )
    .join("");
  return [
    [name, `#${hex}`],
    ...(alpha === 1 ? [] : [[`${name}-opacity`, String(Math.round(alpha * 1000) / 1000)] as const]),
  ];
}

/** Parses a computed colour: rgb(), rgba() or, for mixed colours, color(srgb …). */
export function parseCssColour(value: string): readonly [number, number, number, number] | undefined {
  const [, name, body = ""] = /^(rgba?|color)\((.*)\)$/.exec(value) ?? [];
  if (name === undefined) return undefined;
  const mixed = name === "color";
  if (mixed && !body.startsWith("srgb ")) return undefined;
  const [red = 0, green = 0, blue = 0, alpha = 1] = body
    .replace("srgb ", "")
    .split(/[\s,/]+/)
    .filter(Boolean)
    .map(Number);
  const scale = mixed ? 255 : 1;
  return [red, green, blue, alpha].some((part) => Number.isNaN(part))
    ? undefined
    : [red * scale, green * scale, blue * scale, alpha];
}

/** The maximum canvas side in pixels. Browsers draw nothing on a canvas that is too large. */
const sideMax = 8192;

/** Rasterises an SVG to a base64 PNG, at up to twice the page's resolution so that it prints well. */
export async function svgToPng(
  svg: string,
  { width, height }: { readonly width: number; readonly height: number },
): Promise<string> {
  const scale = Math.min(2, sideMax / Math.max(width, height));
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = htmlElement("canvas", { width: Math.round(width * scale), height: Math.round(height * scale) });
  const context = canvas.getContext("2d");
  if (!context) throw new Error("PNG export is not available here. Export the diagram as SVG instead.");
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.toDataURL("image/png").replace(/^data:image\/png;base64,/, "");
}
