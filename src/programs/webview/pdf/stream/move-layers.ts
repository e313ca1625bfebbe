// Moves a page's text and annotations to where its stack shows their ink. The text is grouped into strips, each of
// which moves by one transform, so that neither a growing note nor a zoom lays out any words.
import { memoize } from "#base/maps";
import { gapBetween, type PageBox, pointBox } from "#reading/papers/layout/page-box";
import { partAt, placeIn, type Stack } from "#reading/papers/layout/stack";
import type { Size } from "#simulator/views/draw/geometry";
import { htmlElement } from "../../platform/html-element";
import { type PageView, pixelsPerUnit, sizeOf } from "../page-view";
import { keepingSelection } from "../steady-selection";
import { textScale } from "../text-layer";

/** Text that lies further than this from every slice has been left out, in PDF units. */
const strayDistance = 4;

/** The stack and the scale for which each layer was last arranged. */
const arranged = new WeakMap<Element, { readonly stack: Stack | undefined; readonly unit: number }>();

/** Without a stack, the page is as printed. */
export function moveLayers(view: PageView, stack: Stack | undefined): void {
  const unit = pixelsPerUnit(view);
  for (const layer of view.div.children) {
    // After a change of scale, pdf.js hides the annotations until it has drawn the page again.
    if (!(layer instanceof HTMLElement && layer.matches(":is(.textLayer, .annotationLayer):not([hidden], :empty)")))
      continue;
    const before = arranged.get(layer);
    if (before?.unit === unit && before.stack === stack) continue;
    arranged.set(layer, { stack, unit });
    if (!layer.matches(".textLayer")) moveAnnotations(layer, sizeOf(view), stack, unit);
    else if (stack?.isCut && before?.stack === stack) layer.style.scale = String(unit / textScale);
    else moveText(layer, sizeOf(view), stack, unit);
  }
}

/** Follows a change of scale, and leaves the text arranged as it was. */
export function scaleLayers(view: PageView): void {
  const before = view.textLayer && arranged.get(view.textLayer.div);
  if (before) moveLayers(view, before.stack);
}

/** pdf.js positions elements in percentages of the page. A text span has no width, only a font size. */
const styleOf = memoize(({ style }: HTMLElement) =>
  ["left", "top", "width", "height", "--font-height"].map(
    (name) => Number.parseFloat(style.getPropertyValue(name)) || 0,
  ),
);

function placeOf(element: HTMLElement, page: Size, stack: Stack) {
  const [x = 0, y = 0, width = 0, height = 0, fontSize = 0] = styleOf(element);
  const left = (x * page.width) / 100;
  const top = (y * page.height) / 100;
  const right = left + ((width * page.width) / 100 || 2);
  const from: PageBox = { left, top, right, bottom: top + ((height * page.height) / 100 || fontSize) };
  const part = partAt(stack, from);
  // A running head is hidden at the top of the nearest part.
  const isLeftOut = gapBetween(part.slice, from) > strayDistance;
  return { part, isLeftOut, from, to: isLeftOut ? pointBox(part.x, part.y) : placeIn(part, from) };
}

const pixels = (length: number): string => `${length.toFixed(2)}px`;

function moveAnnotations(layer: HTMLElement, page: Size, stack: Stack | undefined, unit: number): void {
  for (const element of layer.querySelectorAll<HTMLElement>("section:not(.popupAnnotation)")) {
    const { style, classList } = element;
    const place = stack?.isCut && style.left.endsWith("%") ? placeOf(element, page, stack) : undefined;
    classList.toggle("left-out", place?.isLeftOut === true);
    style.marginLeft = place ? pixels(unit * (place.to.left - place.from.left)) : "";
    style.marginTop = place ? pixels(unit * (place.to.top - place.from.top)) : "";
    style.scale = place && place.part.scale !== 1 ? String(place.part.scale) : "";
  }
}

function moveText(layer: HTMLElement, page: Size, stack: Stack | undefined, unit: number): void {
  const isNew = !layer.style.scale;
  const crop = stack?.isCut === false ? stack.parts[0] : undefined;
  layer.style.scale = String(((crop?.scale ?? 1) * unit) / textScale);
  layer.style.translate = crop ? pixels(unit * placeIn(crop, pointBox(0, 0)).left) : "";
  if (stack?.isCut) {
    const runs = runsOf(layer, page, stack).toReversed();
    const move = (): void => runs.forEach(moveRun);
    // Reading the selection forces a layout, which a new layer must not get before its words have moved.
    const mayLoseSelection =
      !isNew && runs.some(({ elements: [first] }) => !first.matches(".text-strip > :first-child"));
    return mayLoseSelection ? keepingSelection(layer, move) : move();
  }
  for (const { style, classList } of layer.querySelectorAll<HTMLElement>(".text-strip, .left-out")) {
    style.transform = "";
    classList.remove("left-out", "footnote-text");
  }
}

/** Consecutive words and line breaks that move together. */
interface Run {
  readonly elements: [HTMLElement, ...HTMLElement[]];
  readonly transform: string;
  readonly isFootnote: boolean;
}

function runsOf(layer: HTMLElement, page: Size, stack: Stack): readonly Run[] {
  const runs: Run[] = [];
  let transform = "";
  let isFootnote = false;
  for (const element of layer.querySelectorAll<HTMLElement>("span[style], br")) {
    if (element instanceof HTMLSpanElement) {
      const { part, isLeftOut, from, to } = placeOf(element, page, stack);
      const shift = (side: "left" | "top"): string => pixels(textScale * (to[side] - part.scale * from[side]));
      element.classList.toggle("left-out", isLeftOut);
      transform = `translate(${shift("left")}, ${shift("top")}) scale(${part.scale})`;
      isFootnote = part.slice.kind === "footnotes";
    }
    const last = runs.at(-1);
    if (last?.transform === transform && last.elements.at(-1) === element.previousSibling) last.elements.push(element);
    else runs.push({ elements: [element], transform, isFootnote });
  }
  return runs;
}

/** Splits strips from their ends, and never joins them: a click that closes a note must not detach the clicked word. */
function moveRun({ elements, transform, isFootnote }: Run): void {
  const [first] = elements;
  let strip = first.closest<HTMLElement>(".text-strip");
  if (strip?.firstChild !== first) {
    const previous = strip ?? first;
    // pdf.js styles nested words only within marked content.
    strip = htmlElement("div", { className: "markedContent text-strip", role: "presentation" });
    previous.after(strip);
    strip.append(...elements);
  }
  strip.style.transform = transform;
  strip.classList.toggle("footnote-text", isFootnote);
}

/** pdf.js positions an annotation's comment only when it opens, so the comment is moved along at that time. */
export function moveCommentsWithAnnotations(pages: HTMLElement): void {
  const follow = ({ target }: Event): void => {
    const annotation = target instanceof Element && target.closest<HTMLElement>(".cut section:not(.popupAnnotation)");
    if (annotation) annotation.parentElement?.style.setProperty("--comment-drop", annotation.style.marginTop);
  };
  for (const event of ["pointerover", "focusin"]) pages.addEventListener(event, follow);
}
