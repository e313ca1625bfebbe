// Locates a guide's scenes in its text. A scene's passage starts at a marked block, and lasts until the next one.
import { labOf, type Scene } from "#reading/model/scene";
import { lineAt, overlaps, type View } from "../follow/layout";
import { isInvitation } from "../follow/invitation";

/** The phrases that move a picture. Those in folds and footnotes are plain text. */
export const PHRASE = ".body .step-phrase:not(:is(.folded, .point, .side-note, .footnotes, .hover-card) *)";
export const PARAGRAPH = ".body p[data-block]:not(:is(.closing, .point, .folded) *)";

export interface ScenePassage {
  readonly scene: Scene;
  readonly start: HTMLElement;
  readonly phrases: readonly HTMLElement[];
  /** The heading of its section. */
  readonly topic?: string | undefined;
  readonly invitation?: Element | undefined;
}

/** The height of the bars that cover the text at the top and the bottom of the window. */
const BAR_HEIGHT = 46;

/** Returns the passages that are not hidden by the reader's choice of paper, in order. */
export function passagesIn(page: HTMLElement, scenes: readonly Scene[]): readonly ScenePassage[] {
  const marked = [...page.querySelectorAll<HTMLElement>(".body [data-scene]")];
  const [first] = scenes;
  const all = [...page.querySelectorAll<HTMLElement>(PHRASE)];
  const headings = [...page.querySelectorAll(".body h2[id]")];
  const invitations = [...page.querySelectorAll(PARAGRAPH)].filter((paragraph) =>
    isInvitation(
      paragraph.textContent,
      [...paragraph.querySelectorAll("strong")].map(({ textContent }) => textContent),
    ),
  );
  if (marked.length === 0 && first) return [{ scene: first, start: page, phrases: [] }];
  return marked.flatMap((start, at) => {
    const scene = scenes.find(({ id }) => id === start.dataset["scene"]);
    const end = marked[at + 1];
    const isWithin = (each: Element): boolean => !precedes(each, start) && !(end && !precedes(each, end));
    const phrases = scene?.phrases ? all.filter(isWithin) : [];
    if (!scene || start.closest("[hidden]")) return [];
    const topic = headings.findLast((heading) => !precedes(start, heading))?.textContent.trim();
    return {
      scene,
      start,
      phrases,
      topic,
      invitation: labOf(scene.cue) === undefined ? undefined : invitations.findLast(isWithin),
    };
  });
}

export const precedes = (one: Element, other: Element): boolean =>
  (other.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_PRECEDING) !== 0;

/** Returns the passage that holds an element, or else the first. */
export const passageOf = (passages: readonly ScenePassage[], element: Element): ScenePassage | undefined =>
  passages.findLast(({ start }) => !precedes(element, start)) ?? passages[0];

/** Returns the last block of the guide, which leaves out the discussion and the folds that close an article. */
export function lastBlockIn(page: Element): Element | undefined {
  const blocks = page.querySelectorAll(
    ".body [data-block]:not(:is(.closing, .point, [hidden]) *, #section-discussion)",
  );
  const last = [...blocks].at(-1);
  return last?.closest(".folded") ?? last;
}

export const topOf = (element: Element): number => element.getBoundingClientRect().top;

/** Whether the guide fills the lower half of the view. A borrowed one ends where the session's own text starts. */
export function isWithinGuide(page: Element, textEnd: number, view: View): boolean {
  const [body, ownText] = [".body", ".borrowed + .own-text"].map((each) => page.querySelector(each));
  return topOf(body ?? page) < lineAt(view, 0.5) && (ownText ? topOf(ownText) : textEnd) > view.bottom;
}

/**
 * In a narrow window, the pane covers the bottom of the text. The stage's scroll margin gives its usual height, so that
 * a run that raises the pane does not move the reading line.
 */
export function viewOf(stage: Element | null): View {
  const covered = stage ? parseFloat(getComputedStyle(stage).scrollMarginBottom) : 0;
  return { top: BAR_HEIGHT, bottom: innerHeight - BAR_HEIGHT - covered };
}

/** On a website, other parts of the page may fill the window. */
export function isStageAway(stage: Element | null): boolean {
  const article = stage?.parentElement;
  if (!article || getComputedStyle(article).getPropertyValue("--stage-display") === "none") return true;
  const { top, bottom } = article.getBoundingClientRect();
  return top > innerHeight || bottom < 0;
}

export const isInView = (element: Element, view: View): boolean => overlaps(element.getBoundingClientRect(), view);
