// What this browser remembers about a book: its printed outline, which is slow to find, and the reader's own choice of
// headings for the chapters that were not found.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import * as z from "zod/mini";
import type { BookEntry } from "#reading/papers/books/book-outline";
import { type Chapter, chapterLabel } from "#reading/papers/books/chapter";
import type { EntryIndexes } from "#reading/papers/books/find-chapter";
import { type Stored, storedValue } from "../platform/stored";

/** "all" stands for the whole file. */
export type ChapterChoice = EntryIndexes | "all";

export interface BookMemory {
  readonly outline: Stored<readonly BookEntry[]>;
  readonly choice: Stored<ChapterChoice>;
}

const entrySchema = z.object({
  title: z.string(),
  depth: z.int(),
  number: z.optional(z.string()),
  target: z.array(z.unknown()),
});

export async function bookMemory(pdf: PDFDocumentProxy, chapter: Chapter): Promise<BookMemory> {
  const book = `book ${pdf.fingerprints[0]} ${(await pdf.getDownloadInfo()).length}` as const;
  return {
    outline: storedValue<readonly BookEntry[]>(book, z.array(entrySchema)),
    choice: storedValue<ChapterChoice>(
      `${book} ${chapterLabel(chapter)} ${chapter.name}`,
      z.union([z.literal("all"), z.record(z.string(), z.int())]),
    ),
  };
}
