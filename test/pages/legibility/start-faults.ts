// Finds what cannot be read on "Start here": in its picture, in its words, and in the room that its cards get.
import { findFaults, FONT_SIZE_MIN, inset, intersects } from "./text-faults";

/** Lists the lines of the page's words, outside its pictures. */
function linesOf(root: Element): readonly { readonly text: string; readonly box: DOMRect; readonly parent: Element }[] {
  return [...root.querySelectorAll("*:not(svg *, .stage-picture *, .visually-hidden, .visually-hidden *)")]
    .filter((parent) => parent.checkVisibility())
    .flatMap((parent) =>
      [...parent.childNodes].flatMap((node) => {
        if (!(node instanceof Text) || node.data.trim() === "") return [];
        const range = new Range();
        range.selectNodeContents(node);
        return [...range.getClientRects()].map((box) => ({ text: node.data.trim(), box, parent }));
      }),
    );
}

function isClipped(box: DOMRect, element: Element | null): boolean {
  if (!element) return box.right > document.documentElement.clientWidth;
  const clips = getComputedStyle(element).overflowX !== "visible";
  return (clips && box.right > element.getBoundingClientRect().right + 1) || isClipped(box, element.parentElement);
}

export function findStartFaults(): readonly string[] {
  const root = document.querySelector(".start-here")!;
  const lines = linesOf(root);
  const pictures = [...root.querySelectorAll(".shelf-picture")].map((each) => each.getBoundingClientRect());
  const inWords = lines.flatMap(({ text, box, parent }, at) => {
    // The letters do not fill a line's height.
    const ink = inset(box, box.height / 5);
    const other = lines.slice(at + 1).find((line) => intersects(inset(line.box, line.box.height / 5), ink));
    const faults = [
      other && `overlaps “${other.text}”`,
      pictures.some((picture) => intersects(picture, box)) && "touches a card's picture",
      isClipped(box, parent) && "is clipped",
      Number.parseFloat(getComputedStyle(parent).fontSize) < FONT_SIZE_MIN && "is too small",
    ];
    return faults.flatMap((fault) => (fault ? `“${text}” ${fault}` : []));
  });
  const [shelf = 0, cards = 0] = [".shelf", ".shelf > ol"].map((part) => root.querySelector(part)?.clientWidth);
  return [
    ...findFaults(root).faults.map(({ description }) => description),
    ...inWords,
    ...(cards < shelf ? [`The cards get ${cards} of ${shelf} px`] : []),
  ];
}
