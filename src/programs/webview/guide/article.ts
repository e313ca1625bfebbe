// The session text that is currently in the DOM. It is replaced when the session's file changes.
import { findIgnoringSpacing, compactText } from "#reading/anchors/match-ignoring-spacing";
import { indexPageText, type PageText } from "../notes/page-text";

export interface Article {
  readonly body: HTMLElement;
  readonly text: PageText;
  /** Releases the scroll position that is held while the layout settles. */
  readonly release: () => void;
}

export function createArticle(page: Element): Article {
  const body = page.querySelector<HTMLElement>(".body");
  if (!body) throw new Error("The page has no text.");
  return { body, text: indexPageText(body), release: () => {} };
}

/** Finds the words that a passage link quotes. Returns no ranges if they are not in the text. */
export function findPassageRanges({ text }: Article, exact: string): readonly StaticRange[] {
  const span = findIgnoringSpacing(compactText(text.searched.text), { exact, prefix: "", suffix: "", start: 0 }, true);
  return span ? text.ranges(span) : [];
}
