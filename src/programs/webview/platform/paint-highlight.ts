// Paints ranges with the CSS Custom Highlight API, except for those in a paper, whose viewer draws them itself.
//
// A browser computes each `::highlight()` style for every element that its rule matches, which makes restyling a paper
// several times slower. The rules therefore match only a container, and its descendants inherit them. In a browser that
// does not inherit highlight styles, the class "no-highlight-inheritance" makes the rules match the descendants too.

let hasCheckedInheritance = false;

/** Draws the ranges that it is responsible for, in place of the last ones of that name, and returns the others. */
type Painter = (name: string, ranges: readonly AbstractRange[], priority: number) => readonly AbstractRange[];

const painters: Painter[] = [];
const rangesByName = new Map<string, readonly AbstractRange[]>();

export const addPainter = (painter: Painter): void => void painters.push(painter);

export const paintedRanges = (name: string): readonly AbstractRange[] => rangesByName.get(name) ?? [];

/** Replaces the document's highlight of this name. Where two overlap, the higher priority wins. */
export function paintHighlight(name: string, ranges: readonly AbstractRange[], priority = 0): void {
  rangesByName.set(name, ranges);
  const rest = painters.reduce((unpainted, paint) => paint(name, unpainted, priority), ranges);
  if (rest.length === 0) return void CSS.highlights.delete(name);
  if (!hasCheckedInheritance) {
    hasCheckedInheritance = true;
    document.documentElement.classList.toggle("no-highlight-inheritance", !inheritsHighlights());
  }
  CSS.highlights.set(name, Object.assign(new Highlight(...rest), { priority }));
}

/** Tries a highlight that notes/highlights.css underlines. */
function inheritsHighlights(): boolean {
  const child = document.body.firstElementChild;
  return child !== null && getComputedStyle(child, "::highlight(note-note)").textDecorationLine === "underline";
}
