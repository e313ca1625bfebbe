// Turns the pointer's and the keyboard's events in a guide's text into the reader's intentions.
import { pagingDirection } from "../follow/keys";
import type { View } from "../follow/layout";
import { debounce } from "../platform/debounce";
import { INSTRUCTION } from "./instructions";
import { wordAt } from "./names";
import { isInView, PHRASE } from "./passages";

/** What moves the picture when it is pointed at or focused. */
export const STOP = `${PHRASE}, .prediction:not(.answered)`;
/** The pointer must rest on a stop for this long, so that crossing the text moves nothing. */
const DWELL_MS = 160;
/** A click on words waits this long, in case it is the first of several that select them. */
const DOUBLE_CLICK_MS = 300;
const OWNS_KEYS = "input, select, :read-write, dialog, details[open], .hover-card, .rule-code, .player";

export interface TextHandlers {
  /** `word` is undefined if the pointer is not on one. */
  readonly pointAtWord: (word: string | undefined, within: Element) => void;
  /** The pointer has rested on a stop that is not blurred. */
  readonly dwell: (stop: HTMLElement) => void;
  /** The focus or the selection has moved to a node. */
  readonly enter: (node: Node | null | undefined) => void;
  /** The keyboard has reached a stop. */
  readonly focusStop: (stop: HTMLElement) => void;
  /** `choice` is null if the question is skipped. */
  readonly answer: (question: HTMLElement, choice: HTMLElement | null) => void;
  readonly followLink: (link: HTMLElement, event: MouseEvent) => void;
  readonly toggle: (sentence: HTMLElement) => void;
  readonly pressPhrase: (phrase: HTMLElement) => void;
  readonly pressInstruction: (instruction: HTMLElement) => void;
  /** A click on plain text. */
  readonly pressText: (block: HTMLElement) => void;
  /** Space, Page Down or Page Up. Returns false to leave the key to the browser. */
  readonly turnPage: (direction: 1 | -1) => boolean;
}

export function listenToText(page: HTMLElement, handlers: TextHandlers): void {
  let hovered: HTMLElement | null = null;
  const dwellSoon = debounce(() => {
    if (hovered && !hovered.closest(".veiled, .solution")) handlers.dwell(hovered);
  }, DWELL_MS);
  const hover = (event: PointerEvent): void => {
    const target = event.target as Element;
    const isPointing = event.type === "pointermove" && event.pointerType !== "touch" && event.buttons === 0;
    handlers.pointAtWord(isPointing && target.closest(".body") ? wordAt(event) : undefined, target);
    hovered = isPointing ? target.closest<HTMLElement>(STOP) : null;
    dwellSoon();
  };
  page.addEventListener("pointermove", hover);
  page.addEventListener("pointerleave", hover);
  page.addEventListener("click", (event) => press(event, handlers));
  page.addEventListener("focusin", ({ target }) => focus(target as HTMLElement, handlers));
  document.addEventListener("selectionchange", () => handlers.enter(getSelection()?.anchorNode));
  addEventListener("keydown", (event) => {
    const { key, target, defaultPrevented, ctrlKey, metaKey, altKey } = event;
    if (defaultPrevented || ctrlKey || metaKey || altKey || !(target instanceof HTMLElement)) return;
    const isPress = key === "Enter" && target.matches(`${PHRASE}, ${INSTRUCTION}`);
    const direction = pagingOf(event, target, page);
    if (isPress) (target.matches(PHRASE) ? handlers.pressPhrase : handlers.pressInstruction)(target);
    if (isPress || (direction && handlers.turnPage(direction))) event.preventDefault();
  });
}

/** Whether the keyboard is on a phrase, the reader is selecting text or writing a note, or the page is hidden. */
export function isReaderBusy(view: View): boolean {
  const selection = getSelection();
  const selected = selection?.isCollapsed === false ? selection.anchorNode?.parentElement : undefined;
  const element = selected ?? document.querySelector(".step-phrase:focus-visible, :read-write:focus");
  return document.hidden || (element !== null && isInView(element, view));
}

/** Whether the keyboard is in a note's editor that is on screen. */
export function isWritingNote(view: View): boolean {
  const editor = document.activeElement?.closest(".note-editor");
  return Boolean(editor && isInView(editor, view));
}

/** Returns the direction in which a key pages the text. A control keeps its keys. */
function pagingOf(event: KeyboardEvent, target: Element, page: Element): 1 | -1 | undefined {
  const isInText = target.contains(page) || page.contains(target) || target.closest(".path-bar");
  if (!isInText || target.closest(OWNS_KEYS)) return undefined;
  return pagingDirection(event, target.closest("button, summary") !== null);
}

function focus(target: HTMLElement, handlers: TextHandlers): void {
  handlers.enter(target);
  const stop = target.closest<HTMLElement>(STOP);
  // Focusing may scroll the page first.
  if (stop && target.matches(":focus-visible")) requestAnimationFrame(() => handlers.focusStop(stop));
}

/** The next click or Enter, wherever it lands, supersedes a click that is still waiting. */
function unlessSelecting(act: () => void): void {
  const timer = setTimeout(() => getSelection()?.isCollapsed === false || act(), DOUBLE_CLICK_MS);
  addEventListener("click", () => clearTimeout(timer), { capture: true, once: true });
  addEventListener("keydown", ({ key }) => key === "Enter" && clearTimeout(timer), { capture: true, once: true });
}

/** The click that ends a selection of text presses neither a sentence nor a phrase. */
function press(event: MouseEvent, handlers: TextHandlers): void {
  const { target } = event;
  if (!(target instanceof Element)) return;
  const selectors = ["button", "[data-prediction]", "a", ".body .rule-sentence", PHRASE, ".body [data-block]"];
  const [button, question, link, sentence, phrase, block] = selectors.map((each) => target.closest<HTMLElement>(each));
  const instruction = target.closest<HTMLElement>(INSTRUCTION);
  const isSelecting = !button && getSelection()?.isCollapsed === false;
  if (question && button) handlers.answer(question, target.closest("[data-choice]"));
  else if (link) handlers.followLink(link, event);
  else if (sentence && !isSelecting) handlers.toggle(sentence);
  else if (phrase && !isSelecting) unlessSelecting(() => handlers.pressPhrase(phrase));
  else if (instruction && !isSelecting) unlessSelecting(() => handlers.pressInstruction(instruction));
  else if (block && !button && !isSelecting) unlessSelecting(() => handlers.pressText(block));
}
