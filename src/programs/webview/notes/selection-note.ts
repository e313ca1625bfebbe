// Notes on selected text: the floating toolbar, and the conversion of a selection to a passage.
import { upperFirst } from "#base/text";
import { type HighlightColour, highlightColours } from "#reading/model/note";
import type { Note } from "#programs/wire/reader";
import { htmlElement } from "../platform/html-element";
import { digitOf, isTyping } from "../platform/shortcuts";
import { lastLineOf, showPopover } from "../ui/popover";
import { noteKindLabels } from "./note-kinds";
import type { NoteLocation, Passage } from "./note-location";
import { type PageText, selectedRange } from "./page-text";

/** Returns the selected passage, or undefined if none of the text is selected. */
export function selectedPassage(body: Element, text: PageText): Passage | undefined {
  const range = selectedIn(body);
  const span = range && text.span(range);
  return span && text.passageAt(span);
}

/**
 * Returns a note's location without a selection: the enclosing discussion point, or else `block`'s first sentence. A
 * block with nothing to quote, such as a question's answers or a drawing, belongs to the text that leads up to it.
 */
export function defaultLocation(block: Element | undefined, text: PageText): NoteLocation | undefined {
  if (!block) return undefined;
  const point = block.closest<HTMLElement>("[data-point]")?.dataset["point"];
  if (point !== undefined) return { kind: "point", point };
  const blocks = [...(block.closest(".body")?.querySelectorAll("[data-block]") ?? [block])];
  const next = blocks.indexOf(block) + 1;
  for (const each of [...blocks.slice(0, next).toReversed(), ...blocks.slice(next)]) {
    const passage = each.checkVisibility() && !each.closest(".with-stage [data-cue]") && firstSentenceOf(each, text);
    if (passage) return passage;
  }
  return undefined;
}

function firstSentenceOf(block: Element, text: PageText): Passage | undefined {
  const range = document.createRange();
  range.selectNodeContents(block);
  const span = text.span(range);
  if (!span) return undefined;
  const sentence = /^[^]{12,}?[.!?:]["”’)]*(?=\s|$)/.exec(text.searched.text.slice(span.start, span.end))?.[0];
  return text.passageAt({ start: span.start, end: sentence === undefined ? span.end : span.start + sentence.length });
}

function selectedIn(body: Element): Range | undefined {
  const range = selectedRange();
  return range?.intersectsNode(body) ? range : undefined;
}

/** Returns a getter for the focused discussion point. It keeps its value while the focus is outside the page. */
export function trackFocusedDiscussionPoint(): () => string | undefined {
  let point: string | undefined;
  document.addEventListener("focusin", ({ target }) => {
    point = target instanceof Element ? target.closest<HTMLElement>("[data-point]")?.dataset["point"] : undefined;
  });
  return () => point;
}

/**
 * Shows the toolbar while text is selected; commands offer the same actions by keyboard. Returns a function that checks
 * the selection again, for pages whose text loads later.
 */
export function installSelectionBar(
  body: () => Element,
  text: () => Pick<PageText, "span">,
  compose: (kind: Note["kind"], colour?: HighlightColour) => void,
  extraActions: readonly ToolbarAction[] = [],
): () => void {
  let closePopover: (() => void) | undefined;
  const hide = (): void => {
    closePopover?.();
    closePopover = undefined;
    bar.hidden = true;
  };
  const done = (act: () => void) => (): void => {
    hide();
    act();
  };
  const actionFor = (kind: Note["kind"]) => ({ name: noteKindLabels[kind], kind, act: done(() => compose(kind)) });
  // A to-do is made in the editor or by its shortcut.
  const bar = makeBar([
    actionFor("highlight"),
    ...highlightColours.map((colour) => ({
      name: upperFirst(colour),
      colour,
      act: done(() => compose("highlight", colour)),
    })),
    actionFor("note"),
    { ...actionFor("question"), name: "Ask" },
    ...extraActions.map(({ name, act }) => ({ name, act: done(act) })),
  ]);
  document.body.append(bar);
  let pressed = false;
  let wasVisible = false;
  const update = (): void => {
    if (bar.contains(document.activeElement)) return;
    const range = selectedIn(body());
    // Require focus, so that matches selected by VS Code's find widget do not show the toolbar.
    const isVisible = range !== undefined && !pressed && document.hasFocus() && text().span(range) !== undefined;
    hide();
    if (isVisible) closePopover = showBar(bar, range);
    // VS Code reads this attribute to choose the context menu's items. Leave it alone unless this toolbar is or was
    // visible, because another toolbar on the page may have set it.
    if (isVisible || wasVisible) document.body.dataset["vscodeContext"] = JSON.stringify({ idsrgSelected: isVisible });
    wasVisible = isVisible;
  };
  document.addEventListener("pointerdown", ({ target }) => {
    pressed = !(target instanceof Node && bar.contains(target));
  });
  document.addEventListener("pointerup", () => {
    pressed = false;
    update();
  });
  document.addEventListener("selectionchange", update);
  document.addEventListener("keydown", (event) => {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (key === "Escape") hide();
    const colour = highlightColours[(digitOf(event) ?? 0) - 1];
    if (!colour || bar.hidden || ctrlKey || metaKey || altKey || isTyping(document.activeElement)) return;
    event.preventDefault();
    done(() => compose("highlight", colour))();
  });
  return update;
}

/** An additional toolbar action. */
interface ToolbarAction {
  readonly name: string;
  readonly act: () => void;
}

function makeBar(all: readonly (ToolbarAction & Partial<Pick<Note, "kind" | "colour">>)[]): HTMLElement {
  const bar = htmlElement("div", { className: "selection-bar", role: "toolbar", ariaLabel: "Selection", hidden: true });
  const buttons = all.map(({ name, kind, colour, act }, index) => {
    const key = colour && String(highlightColours.indexOf(colour) + 1);
    const look = colour
      ? { className: `swatch colour-${colour}`, ariaLabel: name, title: `${name} (${key})` }
      : { className: "quiet", textContent: name };
    const button = htmlElement("button", { type: "button", tabIndex: index === 0 ? 0 : -1, onclick: act, ...look });
    if (kind !== undefined) button.dataset["kind"] = kind;
    return button;
  });
  bar.append(...buttons);
  // Prevent a button press from clearing the selection.
  bar.addEventListener("pointerdown", (event) => event.preventDefault());
  bar.addEventListener("keydown", (event) => {
    const step = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
    if (step === 0) return;
    event.preventDefault();
    const at = buttons.findIndex((button) => button === document.activeElement);
    const next = buttons[(at + step + buttons.length) % buttons.length];
    for (const button of buttons) button.tabIndex = button === next ? 0 : -1;
    next?.focus();
  });
  return bar;
}

/** Shows the toolbar below the end of the selection. Returns the function that closes its popover. */
function showBar(bar: HTMLElement, range: Range): () => void {
  const anchor = {
    contextElement: range.endContainer.parentElement ?? document.body,
    getBoundingClientRect: () => {
      const { right, top, height } = lastLineOf(range);
      return new DOMRect(right, top, 0, height);
    },
  };
  bar.hidden = false;
  return showPopover(bar, { anchor, placement: "bottom", mayCover: true });
}
