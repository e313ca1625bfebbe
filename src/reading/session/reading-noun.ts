// What the interface calls a reading. A session's first screen uses `PathReading.noun`, to do without this parser.
import { chapterOf } from "../papers/books/chapter";
import { isArticle, isRecording } from "../model/reading-kind";
import type { Reading, ReadingKind } from "../model/session";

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

/** Returns the kind of a reading whose link has turned out to be a web page. A schedule calls most things papers. */
export const kindAsWebPage = ({ kind, title }: Reading): ReadingKind =>
  readingNoun(kind, title) === "paper" ? "article" : kind;
