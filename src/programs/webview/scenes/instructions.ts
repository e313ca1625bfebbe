// The words that tell the reader what to do with a picture: a bold sentence, or a clause such as “Drag the crash”. An
// instruction whose picture is not showing looks inactive, and pressing it brings the picture. Pressing an
// instruction to drag also moves the handle. The others set a task or leave a choice, so they name no single move.
import { labOf } from "#reading/model/scene";
import { findGesture, isDrag, isInstruction } from "../follow/invitation";
import { htmlElement } from "../platform/html-element";
import { nameOf } from "../platform/operate";
import { PARAGRAPH, passageOf, PHRASE, type ScenePassage } from "./passages";

export const INSTRUCTION = ".instruction";

/** The passage of each instruction. */
export type Instructions = ReadonlyMap<HTMLElement, ScenePassage>;

/** Gives each plain instruction an element. This splits text nodes, so call it before the text is indexed for notes. */
export function wrapGestures(page: HTMLElement): void {
  for (const paragraph of page.querySelectorAll(`.with-stage ${PARAGRAPH}`))
    for (const text of [...paragraph.childNodes].filter((node): node is Text => node.nodeType === node.TEXT_NODE)) {
      const found = findGesture(text.data);
      if (!found) continue;
      const clause = text.splitText(found.start);
      clause.splitText(found.end - found.start);
      clause.replaceWith(htmlElement("span", { className: "gesture" }, clause.data));
    }
}

/** Finds the instructions of the passages that run a simulation. */
export function prepareInstructions(page: HTMLElement, passages: readonly ScenePassage[]): Instructions {
  const found = [...page.querySelectorAll<HTMLElement>(`${PARAGRAPH} :is(strong, .gesture)`)]
    .filter((words) => words.matches(".gesture") || isInstruction(words.textContent))
    .filter((words) => !words.closest("a, .prediction, .side-note, [hidden]"))
    .flatMap((words) => {
      const passage = passageOf(passages, words);
      return passage && labOf(passage.scene.cue) !== undefined ? [[words, passage] as const] : [];
    });
  for (const [words] of found) {
    words.classList.add("instruction");
    words.classList.toggle("is-drag", isDrag(words.textContent));
    markInstruction(words, false);
  }
  return new Map(found);
}

function markInstruction(words: HTMLElement, isInactive: boolean): void {
  const hasMove = words.matches(".is-drag");
  words.classList.toggle("is-inactive", isInactive);
  words.title = hasMove ? "Make this move" : isInactive ? "Show this picture" : "";
  // Unlike a button, a link may contain a glossary term.
  words.role = hasMove || isInactive ? "link" : null;
  // An instruction with nothing left to do keeps the focus if it has just been pressed.
  words.tabIndex = hasMove || isInactive ? 0 : -1;
}

/** `shown` is the passage whose picture is in the pane, if any. */
export function markInstructions(instructions: Instructions, shown: ScenePassage | undefined): void {
  for (const [words, passage] of instructions)
    if (words.classList.contains("is-inactive") !== (passage !== shown)) markInstruction(words, passage !== shown);
}

/** Returns the phrase that completes a drag's instruction, as in “Drag the crash to [an earlier moment]”. */
export function destinationOf(instruction: HTMLElement): HTMLElement | undefined {
  if (!instruction.matches(".gesture.is-drag")) return undefined;
  const gap = instruction.nextSibling;
  const phrase = instruction.nextElementSibling;
  const isAdjacent = gap === phrase || (gap?.textContent?.trim() === "" && gap.nextSibling === phrase);
  return isAdjacent && phrase instanceof HTMLElement && phrase.matches(PHRASE) ? phrase : undefined;
}

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** Returns the handle in a picture whose name has the most words in common with the instruction. */
export function handleFor(instruction: string, picture: Element): HTMLElement | undefined {
  const asked = wordsOf(instruction).filter((word) => word !== "the" && word !== "s");
  const scoreOf = (handle: HTMLElement): number =>
    wordsOf(nameOf(handle)).filter((word) => asked.includes(word)).length;
  const handles = [...picture.querySelectorAll<HTMLElement>(":is(.chart-slider, .study-controls) input[type=range]")];
  return handles.toSorted((a, b) => scoreOf(b) - scoreOf(a))[0];
}
