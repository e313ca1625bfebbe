// How each kind of reading is opened, and what the interface calls it.
import { chapterOf } from "../papers/chapter";
import type { ReadingKind } from "./session";

/** Whether the reading is a web page, which is saved as a PDF in order to be read. */
export const isArticle = (kind: ReadingKind | undefined): boolean => kind === "article" || kind === "documentation";

/** Whether the reading is a text, which the viewer shows once the reader has a copy. */
export const isText = (kind: ReadingKind | undefined): boolean => kind === "paper" || isArticle(kind);

/** Whether the reading is watched or heard elsewhere, while its notes are taken here. */
export const isRecording = (kind: ReadingKind | undefined): boolean => kind === "lecture" || kind === "podcast";

/** Returns the word that follows “the” in labels such as “Get the paper”. Only its title tells a chapter. */
export function readingNoun(kind: ReadingKind | undefined, title = ""): string {
  if (isRecording(kind)) return kind === "lecture" ? "talk" : "podcast";
  return isArticle(kind) ? "article" : chapterOf({ title }) ? "chapter" : "paper";
}

/** Returns the label of the link that leads to the reading on the web. */
export function openLabel(kind: ReadingKind, title: string): string {
  const verb = kind === "lecture" ? "Watch" : kind === "podcast" ? "Listen to" : "Open";
  return `${verb} the ${readingNoun(kind, title)}`;
}
