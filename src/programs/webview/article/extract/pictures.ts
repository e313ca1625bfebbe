// Finds the address of a picture, however the page defers loading it.
import { textOf } from "./dom";

/** In pixels. Anything smaller is an icon or a tracking pixel. */
const iconSizeMax = 32;
/** A shorter `data:` URL is a blank that a script replaces. */
const placeholderLengthMax = 300;

/** Matches the elements with which a page enlarges a picture. */
export const enlargements = "[class*=modal],[class*=lightbox],[class*=zoom]";

const sizeOf = (element: Element, name: string): number => {
  const value = element.getAttribute(name) ?? "";
  return value.endsWith("%") ? NaN : parseFloat(value) * (/e[mx]$/.test(value) ? 16 : 1);
};

/** Returns the address, possibly relative, or undefined if the image is not worth saving. */
export function imageSource(image: Element): string | undefined {
  if (sizeOf(image, "width") <= 2 || sizeOf(image, "height") <= 2) return undefined;
  const sets = [image, ...(image.closest("picture")?.children ?? [])].map(
    (each) => each.getAttribute("data-srcset") ?? each.getAttribute("srcset"),
  );
  return [
    ...["data-src", "data-lazy-src", "data-original", "src"].map((name) => image.getAttribute(name)),
    ...sets.map((set) => set?.split(/,\s+/).at(-1)?.trim().split(/\s/, 1)[0]),
  ]
    .map((source) => source?.trim())
    .find((source) => source && !(source.startsWith("data:") && source.length < placeholderLengthMax));
}

/** Returns an inline drawing as an image, in which it can neither run a script nor load a file. Skips icons. */
export function drawingSource(svg: Element): string | undefined {
  const [, , boxWidth = NaN, boxHeight = NaN] = (svg.getAttribute("viewBox") ?? "")
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  const width = sizeOf(svg, "width") || boxWidth;
  const isIcon =
    width <= iconSizeMax || svg.matches(":is([class*=icon],a *):not(figure > *),:has(> use:only-child),:not(:has(*))");
  if (isIcon || (textOf(svg) === "" && svg.childElementCount < 2)) return undefined;
  const copy = svg.cloneNode(true) as Element;
  if (boxWidth > 0 && boxHeight > 0) {
    copy.setAttribute("width", String(width));
    copy.setAttribute("height", String((width * boxHeight) / boxWidth));
  }
  return `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(copy))}`;
}
