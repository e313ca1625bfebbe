// Paints ranges with the CSS Custom Highlight API.
//
// A browser computes each `::highlight()` style for every element that its rule matches, which makes restyling a paper
// several times slower. The rules therefore match only a container, and its descendants inherit them. In a browser that
// does not inherit highlight styles, the class "no-highlight-inheritance" makes the rules match the descendants too.

let hasCheckedInheritance = false;

/** Replaces the document's highlight of this name. */
export function paintHighlight(name: string, highlight: Highlight): void {
  if (!hasCheckedInheritance && highlight.size > 0) {
    hasCheckedInheritance = true;
    document.documentElement.classList.toggle("no-highlight-inheritance", !inheritsHighlights());
  }
  CSS.highlights.set(name, highlight);
}

/** Tries a highlight that notes/highlights.css underlines. */
function inheritsHighlights(): boolean {
  const child = document.body.firstElementChild;
  return child !== null && getComputedStyle(child, "::highlight(note-note)").textDecorationLine === "underline";
}
