// Navigation within the text: from a highlight to its note, to search results, and to simulation links.
import { labHref } from "#reading/model/destination";
import { debounce } from "../platform/debounce";
import { unfoldAncestors } from "../ui/folded-parts";
import { labTargetOf } from "../platform/clicks";
import { setHighlights } from "../notes/note-highlights";
import type { NotesView } from "../notes/notes-view";

/** Reveals a note when its highlight is clicked. Ignores clicks on controls and clicks that end a selection. */
export function revealNotesOnClick(body: () => Element, notes: NotesView): void {
  document.addEventListener("click", ({ target, clientX, clientY }) => {
    if (
      !(target instanceof Element) ||
      !body().contains(target) ||
      target.closest("a, button, input, label, .notes-slot, .lab-stage, .drawing")
    )
      return;
    if (getSelection()?.isCollapsed === false) return;
    const caret = document.caretRangeFromPoint(clientX, clientY);
    const note = caret && notes.noteAt(caret.startContainer, caret.startOffset);
    if (note) notes.reveal(note.id);
  });
}

const markedMs = 6000;
const unmarkLater = debounce(() => setHighlights({ found: [] }), markedMs);

/** Scrolls to a block and briefly highlights the given words in it. */
export function revealWords(body: Element, block: number, words: readonly string[]): void {
  const element = body.querySelector<HTMLElement>(`[data-block="${block}"]`);
  if (!element) return;
  scrollAndFocus(element);
  markFound(words.flatMap((word) => rangesOf(element, word)));
}

/** Scrolls to the ranges and briefly highlights them. */
export function revealRanges(ranges: readonly StaticRange[]): void {
  const element = ranges[0]?.startContainer.parentElement;
  if (element) scrollAndFocus(element);
  markFound(ranges);
}

export function findRunLink(body: Element, href: string): HTMLElement | undefined {
  return [...body.querySelectorAll<HTMLElement>("[data-lab]")].find((each) => {
    const target = each.closest(".notes-slot") ? undefined : labTargetOf(each);
    return target !== undefined && labHref(target) === href;
  });
}

/** Scrolls to and highlights the link or figure that points to `href`. Returns false if there is none. */
export function revealRunLink(body: Element, href: string): boolean {
  const found = findRunLink(body, href);
  if (!found) return false;
  scrollAndFocus(found);
  const words = found.querySelector(".run-caption") ?? found;
  markFound([
    new StaticRange({ startContainer: words, startOffset: 0, endContainer: words, endOffset: words.childNodes.length }),
  ]);
  return true;
}

/** Centres the element in the window and focuses its block. */
function scrollAndFocus(element: Element): void {
  unfoldAncestors(element);
  element.scrollIntoView({ block: "center", behavior: "instant" });
  const block = element.closest<HTMLElement>("[data-block]");
  if (!block) return;
  if (block.tabIndex < 0) block.tabIndex = -1;
  block.focus({ preventScroll: true });
}

function markFound(found: readonly StaticRange[]): void {
  setHighlights({ found });
  unmarkLater();
}

function rangesOf(element: Element, word: string): readonly StaticRange[] {
  const found: StaticRange[] = [];
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node && word !== ""; node = walker.nextNode()) {
    const text = (node.textContent ?? "").toLowerCase();
    for (let at = text.indexOf(word.toLowerCase()); at >= 0; at = text.indexOf(word.toLowerCase(), at + word.length)) {
      found.push(
        new StaticRange({ startContainer: node, startOffset: at, endContainer: node, endOffset: at + word.length }),
      );
    }
  }
  return found;
}
