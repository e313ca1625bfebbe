// Locating a chapter in a file whose bookmarks have bare numbers, as both chapters and sections do.
import { getDocument, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import { expect, it, onTestFinished } from "vitest";
import { chapterOf } from "../../../../src/reading/papers/chapter";
import { locateChapter } from "../../../../src/webview/pdf/open-chapter";
import { makePdf } from "../../../papers/make-pdf";
import { preprint, setPaper } from "../../../papers/set-paper";

const outline = ["1 Basics", "2 Storage", "3 Encoding", "4 Queues"].map((title, at) => [title, 2 * at + 2] as const);

it.each([
  ["Thesis, chapter 3", "Chapter 3. Ferries", 10, { first: 1, last: 10 }],
  ["Thesis, chapter 3", "Chapter 3. Ferries", 70, { first: 1, last: 70 }],
  ["Ferries paper and ch. 4 of the thesis", "Counting Ferries", 10, undefined],
  ["Thesis, chapter 3", "Counting Ferries", 70, { first: 6, last: 7 }],
  ["Thesis, chapter 3: Encoding", "A Primer on Encoding", 10, { first: 6, last: 7 }],
])("“%s”, in a file that opens with “%s” and has %i pages, is at %j", async (title, text, length, expected) => {
  const opening = setPaper([{ kind: "title", text }], preprint);
  const pages = Array.from({ length }, (_, at) => opening[at] ?? []);
  const data = new Uint8Array(makePdf(pages, { ...preprint, outline }));
  const task = getDocument({ data, verbosity: VerbosityLevel.ERRORS });
  onTestFinished(() => task.destroy());
  expect((await locateChapter(await task.promise, chapterOf({ title })!))?.pages).toEqual(expected);
});
