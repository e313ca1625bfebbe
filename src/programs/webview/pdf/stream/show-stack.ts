// Makes one of pdf.js's page elements show a stack: sets its size, and copies its pixels into slices.
import { pointBox, widthOf } from "#reading/papers/layout/page-box";
import { placeIn, type Stack, type StackPart, stripsOf } from "#reading/papers/layout/stack";
import { htmlElement } from "../../platform/html-element";
import { lastingContext } from "../../platform/lasting-context";
import { isRendered, type PageView, pixelsPerUnit } from "../page-view";
import type { Rendering } from "./read-ink";

/** pdf.js's defaults. */
const partialUpdateMs = 500;
const canvasAreaCap = 200;

/** A CSS length that follows the zoom level. */
const scaled = (units: number): string => `calc(var(--total-scale-factor) * ${units.toFixed(3)}px)`;

/** Gives the page its stack's size. Without a stack, the page is as pdf.js made it. */
export function shapePage(view: PageView, stack: Stack | undefined): void {
  const { classList, style } = view.div;
  classList.toggle("shifted", stack?.isCut === false);
  classList.toggle("cut", stack?.isCut === true);
  view.enableDetailCanvas = !stack;
  // A page of two columns is much larger than a phone's screen, and the cap would blur it.
  view.capCanvasAreaFactor = stack?.isCut ? -1 : canvasAreaCap;
  // A cut page shows nothing until it is complete.
  view.minDurationToUpdateCanvas = stack?.isCut ? Infinity : partialUpdateMs;
  if (!stack?.isCut) discardSlices(view);
  if (!stack) return;
  const [part] = stack.parts;
  const properties = {
    "--stack-width": scaled(stack.width),
    "--stack-height": scaled(stack.height),
    "--sheet-width": style.width,
    "--sheet-height": style.height,
    "--sheet-left": scaled(placeIn(part, pointBox(0, 0)).left),
    "--sheet-scale": String(part.scale),
  };
  for (const [name, value] of Object.entries(properties)) style.setProperty(name, value);
}

/** The page's own canvas was emptied when its slices were copied, so it has to be rendered again. */
function discardSlices(view: PageView): void {
  const slices = view.div.querySelector(".slices");
  slices?.parentElement?.classList.remove("sliced");
  slices?.remove();
  if (slices) view.reset({ keepAnnotationLayer: true, keepTextLayer: true, keepCanvasWrapper: true });
}

/** A canvas, and the position of its upper left corner among the page's pixels. */
interface Tile {
  readonly canvas: HTMLCanvasElement;
  readonly left: number;
  readonly top: number;
}

type Density = Omit<Rendering, "canvas">;

const densities = new WeakMap<PageView, Density>();

/** Call this as rendering starts. The canvas's size is no guide, because pdf.js trims up to 8 pixels off the page. */
export function recordDensity(view: PageView): void {
  const { sx, sy } = view.outputScale;
  densities.set(view, { across: sx * pixelsPerUnit(view), down: sy * pixelsPerUnit(view) });
}

/** Returns the page's own canvas, from when it is complete until its slices have been copied. */
export function renderingOf(view: PageView): Rendering | undefined {
  const { canvas } = view;
  const density = densities.get(view);
  // A page may finish while the whole paper is detached.
  const hasPixels = canvas && view.div.contains(canvas) && canvas.width > 0;
  return density && hasPixels && isRendered(view) ? { canvas, ...density } : undefined;
}

interface Pixels extends Density {
  readonly tiles: readonly Tile[];
}

/** What each page's slices hold, so that they can be cut again without rendering the page. */
const copied = new WeakMap<Element, Pixels & Pick<Stack, "parts">>();

/** Copies the slices out of a freshly rendered page and releases its pixels, or else re-slices the earlier copies. */
export function copySlices(view: PageView, { parts }: Stack, label: string): void {
  const before = view.div.querySelector(".slices");
  const rendering = renderingOf(view);
  const fresh = rendering?.canvas;
  const source = rendering
    ? { ...rendering, tiles: [{ canvas: rendering.canvas, left: 0, top: 0 }] }
    : before && copied.get(before);
  if (!source || (!fresh && before && copied.get(before)?.parts === parts)) return;
  const number = before?.querySelector<HTMLElement>(".folio") ?? htmlElement("div", { className: "folio" });
  number.dataset["label"] = label;
  const tiles = parts.flatMap(stripsOf).map((strip) => copyOf(strip, source, view));
  const children = [...tiles.map((tile) => tile.canvas), number];
  const slices = before ?? htmlElement("div", { className: "slices", ariaHidden: "true" });
  // A canvas that is attached again is also uploaded again.
  if (children.length !== slices.children.length || children.some((child, at) => child !== slices.children[at]))
    slices.replaceChildren(...children);
  copied.set(slices, { ...source, tiles, parts });
  // pdf.js discards this parent with the page.
  if (!before) fresh?.parentElement?.append(slices);
  slices.parentElement?.classList.add("sliced");
  if (fresh) Object.assign(fresh, { width: 0, height: 0 });
}

function copyOf({ slice, x, y, scale }: StackPart, source: Pixels, view: PageView): Tile {
  const { across, down } = source;
  const left = Math.round(slice.left * across);
  const top = Math.round(slice.top * down);
  const width = Math.ceil(widthOf(slice) * across);
  const height = Math.max(Math.round(slice.bottom * down) - top, 1);
  const same = source.tiles.find(
    (tile) => tile.canvas !== view.canvas && tile.left === left && tile.top === top && tile.canvas.height === height,
  );
  const copy = same?.canvas ?? htmlElement("canvas", { width, height });
  if (!same)
    for (const tile of source.tiles) lastingContext(copy)?.drawImage(tile.canvas, tile.left - left, tile.top - top);
  const size = { width: scaled((scale * copy.width) / across), height: scaled((scale * copy.height) / down) };
  Object.assign(copy.style, size, { left: scaled(x), top: scaled(y) });
  copy.dataset["kind"] = slice.kind;
  return { canvas: copy, left, top };
}
