// How each kind of reading is opened, and what the interface calls it.
import type { ReadingKind } from "./session";

/** Whether the reading is a web page, which is saved as a PDF in order to be read. */
export const isArticle = (kind: ReadingKind | undefined): boolean => kind === "article" || kind === "documentation";

/** Returns the word that follows “the” in labels such as “Get the paper”. */
export const readingNoun = (kind: ReadingKind | undefined): string => (isArticle(kind) ? "article" : "paper");
