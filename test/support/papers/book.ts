// A generated book, in which every chapter starts a page and has two sections and a figure.
import { makePdf } from "./make-pdf";
import { type Block, type Mark, preprint, setPaper } from "./set-paper";

const subjects = ["Basics", "Storage", "Encoding", "Queues", "Replication", "Partitioning", "Transactions"];

export const chapterName = (number: number): string => subjects[number - 1] ?? `Harbour ${"ABCDEFGHIJ"[number % 10]}`;

function chapterBlocks(number: number, paragraphs: number): readonly Block[] {
  const name = chapterName(number).toLowerCase();
  const prose = (section: number): readonly Block[] =>
    Array.from({ length: paragraphs }, (_, at) => ({
      kind: "text",
      text: `In the shop of case ${number * 1000 + section * 400 + at}, ${name} decides what the owner can promise to the people who wait at the counter. The ledger is copied at the end of the day, and the copy is taken to the other side of the harbour, where the clerk reads it by the light of a lamp and marks whatever differs from the copy of the day before.`,
    }));
  return [
    { kind: "title", text: `Chapter ${number}. ${chapterName(number)}` },
    { kind: "heading", text: `${number}.1 The Problem` },
    ...prose(0),
    { kind: "text", text: `Figure ${number}-1 shows the design.` },
    { kind: "figure", height: 120 },
    { kind: "caption", text: `Figure ${number}-1. An outline of ${name}.` },
    { kind: "heading", text: `${number}.2 The Remedy` },
    ...prose(1),
  ];
}

/** Returns the pages of one chapter. Twelve paragraphs in each section make about three pages. */
export const chapterPages = (number: number, paragraphs = 12): readonly (readonly Mark[])[] =>
  setPaper(chapterBlocks(number, paragraphs), { ...preprint, firstPage: number * 100 });

export function bookPdf({ chapters = subjects.length, paragraphs = 12, hasBookmarks = true } = {}): Buffer {
  const pages = [...setPaper([{ kind: "title", text: "A Book on Shops" }], preprint)];
  const outline: (readonly [string, number])[] = [];
  for (let number = 1; number <= chapters; number++) {
    outline.push([`${number} ${chapterName(number)}`, pages.length + 1]);
    pages.push(...chapterPages(number, paragraphs));
  }
  return makePdf(pages, { ...preprint, ...(hasBookmarks && { outline }) });
}
