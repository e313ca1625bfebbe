// Locating a chapter in a PDF, and the plan that follows from it.
import { getDocument, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import { expect, it, onTestFinished } from "vitest";
import { chapterOf } from "#reading/papers/books/chapter";
import { locateChapter } from "#programs/webview/pdf/open-chapter";
import { makePdf } from "#test/support/papers/make-pdf";
import { type Block, preprint, setPaper } from "#test/support/papers/set-paper";
import { derivePlan } from "#reading/papers/plans/suggested-plan";
import { extractPaperText } from "#programs/webview/pdf/extract-text";
import { bookPdf } from "#test/support/papers/book";

async function open(file: Buffer, title: string) {
  const task = getDocument({ data: new Uint8Array(file), verbosity: VerbosityLevel.ERRORS });
  onTestFinished(() => task.destroy());
  const pdf = await task.promise;
  const located = await locateChapter(pdf, chapterOf({ title })!);
  const steps = async () =>
    derivePlan((await extractPaperText(pdf, located.extent)).lines, true).map(({ number }) => number);
  return { ...located, steps };
}

/** Both chapters and sections may have bare numbers. */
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
  const { extent } = await open(makePdf(pages, { ...preprint, outline }), title);
  expect(extent && { first: extent.first, last: extent.last }).toEqual(expected);
});

it.each([
  ["ch. 2 and 5", ["2.1", "2.2", "5.1", "5.2"]],
  ["ch. 4 - 5", ["4.1", "4.2", "5.1", "5.2"]],
  ["ch. 3.2-4.1", ["3.2", "4.1"]],
])("“%s” has the steps %j", async (title, expected) => {
  expect(await (await open(bookPdf({ hasBookmarks: false, paragraphs: 4 }), title)).steps()).toEqual(expected);
});

/** A book without bookmarks or the word “Chapter”, whose chapters have introductions and run on within a page. */
function runOnBook(numbers: readonly number[]): Buffer {
  const prose = (topic: string): Block => ({
    kind: "text",
    text: `The clerk copies the ledger of ${topic} at the end of the day. `.repeat(12),
  });
  const blocks = numbers.flatMap((number): readonly Block[] => {
    const name = ["Disks", "Logs", "Trees", "Queues"][number - 1]!;
    const sections = ["Old", "New"].flatMap((age, at): readonly Block[] => [
      { kind: "heading", text: `${number}.${at + 1} ${age} ${name}` },
      prose(age + name),
    ]);
    return [{ kind: "title", text: `${number} ${name}` }, prose(name), ...sections];
  });
  const pages = setPaper(blocks, preprint);
  return makePdf(
    Array.from({ length: 60 }, (_, at) => pages[at] ?? []),
    preprint,
  );
}

it("runs a chapter from its heading to the next, on a page that belongs to both", async () => {
  const book = runOnBook([1, 2, 3, 4]);
  const [two, three] = [await open(book, "ch. 2"), await open(book, "ch. 3")];
  expect(two.extent?.last).toBe(three.extent!.first);
  expect(three.extent?.headings[0]).toMatchObject({ title: "3 Trees", top: expect.any(Number) });
  expect(await two.steps()).toEqual(["2", "2.1", "2.2"]);
  expect(await three.steps()).toEqual(["3", "3.1", "3.2"]);
});

it("asks, if the heading at which the chapter ends is missing", async () => {
  const { extent, question } = await open(runOnBook([1, 2, 4]), "ch. 2");
  expect(extent).toBeUndefined();
  expect(question?.outline.map(({ title }) => title)).toContain("2 Logs");
});

it.each([
  ["Bibliography", 11],
  ["Index", 11],
  ["Index Structures", 60],
])("the last chapter, with “%s” on page 12, ends on page %i", async (text, last) => {
  const [back] = setPaper(
    [
      { kind: "title", text },
      { kind: "text", text: "Ledgers and clerks. ".repeat(30) },
    ],
    preprint,
  );
  const pages = Array.from({ length: 60 }, (_, at) => (at === 11 ? back! : []));
  expect((await open(makePdf(pages, { ...preprint, outline }), "ch. 4")).extent).toMatchObject({ first: 8, last });
});
