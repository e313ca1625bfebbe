// Recognising a chapter in a title, and finding it in its book.
import { describe, expect, it } from "vitest";
import { placeNamedIn } from "#reading/meeting/typed-line";
import { withoutLabel } from "#reading/papers/structure/captions";
import { areInSameBook, chapterLabel, chapterOf, withChapterFirst } from "#reading/papers/books/chapter";
import { findLabelledPages, matchEntries, spansBetween } from "#reading/papers/books/find-chapter";
import { findLocationMentions } from "#reading/papers/references/location";
import { canonicalFloatName } from "#reading/papers/references/reference";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { parseSession } from "#reading/session/parse-session";
import { known } from "../session/known-labs";
import { bookmarkedOutline } from "#reading/papers/books/book-outline";

it.each([
  ["A Book on Shops, chapter 5: Replication", "A Book on Shops", "Chapter 5", "Replication"],
  ["Shops: A Primer (Ch. 3–4)", "Shops: A Primer", "Chapters 3–4", ""],
  ["DDIA ch7 - Transactions (first half)", "DDIA", "Chapter 7", "Transactions (first half)"],
  ["Chapter 5 of A Book on Shops", "A Book on Shops", "Chapter 5", ""],
  ["Chapters 1, 2 and 3", "", "Chapters 1–3", ""],
  ["Chapter 2: 3 kinds of clock", "", "Chapter 2", "3 kinds of clock"],
  ["Chapter 2 - 3 kinds of clock", "", "Chapter 2", "3 kinds of clock"],
  ["Chapter 1 - Two Phase Locking", "", "Chapter 1", "Two Phase Locking"],
  ["Chapter 3 – 4 March", "", "Chapter 3", "4 March"],
  ["Chapter 3 - 10 Tips", "", "Chapter 3", "10 Tips"],
  ["Chapter 5 / 12", "", "Chapter 5", "/ 12"],
  ["Shops, ch. 4 - 5", "Shops", "Chapters 4–5", ""],
  ["Shops, ch. 2 and 5", "Shops", "Chapters 2 and 5", ""],
  ["Shops, ch. 5.1-5.4", "Shops", "Sections 5.1–5.4", ""],
  ["Shops, chapter 5.2", "Shops", "Section 5.2", ""],
  ["§5.1-4", "", "Sections 5.1–5.4", ""],
  ["Chapter 3: Logs (sections 1-2)", "", "Sections 3.1–3.2", "Logs"],
  ["Read CH09 to Ch. 11", "", "Chapters 9–11", ""],
  ["Preface & Chapter One", "", "Chapter 1", ""],
  ["Chapter IV (Logs)", "", "Chapter 4", "Logs"],
  ["Ch. 2: Logs; Ch. 6: Trees", "", "Chapters 2 and 6", "Logs; Ch. 6: Trees"],
  ["Chapter 3 (pp. 41-66)", "", "Chapter 3, pages 41–66", ""],
  ["Shops, pages 1 to 40", "Shops", "Pages 1–40", ""],
])("“%s” is a chapter", (title, ...expected) => {
  const chapter = chapterOf({ title })!;
  expect([chapter.book, chapterLabel(chapter), chapter.name]).toEqual(expected);
});

it("puts the chapter before a book's title, and leaves other titles alone", () => {
  expect(["A Book on Shops, ch. 4", "Chapter 4: Logs", "Raft"].map(withChapterFirst)).toEqual([
    "Ch. 4 · A Book on Shops",
    "Chapter 4: Logs",
    "Raft",
  ]);
});

it.each([
  "Research 5",
  "Epoch 3",
  "A New Chapter for Paxos",
  "Menus, CHI 2020",
  "Raft, sections 5.1-5.4",
  "Sections 4.1-4.3 of Dynamo",
  "Old Logs. CACM 21, pages 558-565",
])("“%s” is not a chapter", (title) => expect(chapterOf({ title })).toBeUndefined());

it("shares a file among the chapters of one book, unless each has its own", () => {
  const [five, seven] = [{ title: "Shops, chapter 5" }, { title: "shops (Ch. 7)" }];
  expect(areInSameBook(five, { ...seven, link: "https://a.example/book.pdf" }, false)).toBe(true);
  expect(areInSameBook({ ...five, link: "https://a.example/5" }, { ...seven, link: "https://a.example/7" }, true)).toBe(
    false,
  );
  expect(areInSameBook(five, { title: "Ships, chapter 7" }, true)).toBe(false);
  const unnamed = [true, false].map((same) => areInSameBook({ title: "Chapter 1" }, { title: "Chapter 2" }, same));
  expect(unnamed).toEqual([true, false]);
  expect(isSamePaper({ title: "Chapter 1: Introduction" }, { title: "Chapter 1: Introduction" })).toBe(false);
});

it.each([
  ["A Book on Shops (ch. 1-2)", "A Book on Shops (ch. 12)", false],
  ["A Book on Shops (chap. 3)", "A Book on Shops (chs. 3-4)", false],
  ["A Book on Shops (ch. 1-2)", "A Book on Shops, ch. 1–2", true],
])("whether “%s” shares its notes with “%s” is %s", (title, other, expected) => {
  expect(isSamePaper({ title }, { title: other })).toBe(expected);
});

it("reads a session's chapter and pages, and warns of a range that is none", () => {
  const parse = (fields: string) =>
    parseSession(
      `---\nid: s\nnumber: 1\ntitle: S\nwhen: soon\nreadings:\n  - { id: b, role: primary, kind: paper, title: Shops, authors: [], ${fields} }\n---\n`,
      "1-s.md",
      known,
    );
  const { session, problems } = parse("chapter: 5, pages: 151–197");
  expect(problems).toEqual([]);
  expect(session.readings[0]).toMatchObject({ title: "Shops, chapter 5", pages: { first: 151, last: 197 } });
  expect(parse("chapter: 5, pages: 9-2").problems).toMatchObject([{ message: expect.stringContaining("151-197") }]);
});

describe("a chapter's bookmarks", () => {
  interface Node {
    readonly title: string;
    readonly target: string;
    readonly children: readonly Node[];
  }
  const node = (title: string, ...children: readonly Node[]): Node => ({ title, target: "", children });
  const find = (outline: readonly Node[], title: string) => {
    const [entries, chapter] = [bookmarkedOutline(outline), chapterOf({ title })!];
    return spansBetween(entries, chapter, matchEntries(entries, chapter, true))?.flatMap(({ own, next }) => [
      own.flatMap((each) => (each.depth === own[0]?.depth ? each.title : [])).join(),
      next?.title,
    ]);
  };
  const parts = [
    node("Part I", node("Chapter 1. Basics", node("2 Kinds of Shop")), node("Chapter Two")),
    node("Part II", node("CHAPTER III"), node("Chapter 4")),
  ];

  it.each([
    ["Chapter 1", ["Chapter 1. Basics", "Chapter Two"]],
    ["Chapter 2", ["Chapter Two", "Part II"]],
    ["Chapters 2-3", ["Chapter Two,CHAPTER III", "Chapter 4"]],
    ["Chapter 4", ["Chapter 4", undefined]],
    ["Chapter 9", undefined],
    ["Chapters 4-5", undefined],
    ["Chapters 1 and 3", ["Chapter 1. Basics", "Chapter Two", "CHAPTER III", "Chapter 4"]],
  ])("are found for %s in a book with parts", (title, expected) => expect(find(parts, title)).toEqual(expected));

  it("are numbered by LaTeX's destinations, unless those are serial numbers", () => {
    const book = (second: string) => [
      { ...node("Disks"), target: "chapter.1" },
      { ...node("Logs"), target: second },
    ];
    expect(find(book("chapter.2"), "Ch. 2")).toEqual(["Logs", undefined]);
    expect(find(book("chapter.7"), "Ch. 7")).toBeUndefined();
  });

  it("are not guessed if each part counts from 1, or this edition has the chapter elsewhere", () => {
    const restarting = [node("Part I", node("1 Disks"), node("2 Logs")), node("Part II", node("1 Trees"))];
    expect(find(restarting, "Ch. 1")).toBeUndefined();
    expect(find(restarting, "Ch. 1: Trees")).toEqual(["1 Trees", undefined]);
    expect(find([node("5 Encoding"), node("6 Replication")], "Ch. 5: Replication")).toBeUndefined();
  });

  it("are found by a bare number or by name, and never by a section's number", () => {
    expect(find([node("4 Queues", node("5.1 Odd")), node("5 Copies"), node("Index")], "Ch. 5")).toEqual([
      "5 Copies",
      "Index",
    ]);
    const unnumbered = [node("Basics", node("Replication")), node("Replication"), node("Index")];
    expect(find(unnumbered, "Chapter 2: Replication")).toEqual(["Replication", "Index"]);
  });
});

it("takes given pages for printed ones, if the file labels its pages", () => {
  const pages = { first: 2, last: 3 };
  expect(findLabelledPages(pages, ["i", "ii", "1", "2", "3", "4"], 6)).toEqual({ first: 4, last: 5 });
  expect(findLabelledPages(pages, undefined, 6)).toEqual(pages);
  expect(findLabelledPages(pages, undefined, 1)).toBeUndefined();
});

it("reads “5-1” as a figure's number, but not in a range of figures", () => {
  expect(canonicalFloatName(placeNamedIn("why is fig 5-1 so?") ?? "")).toBe("Figure 5.1");
  expect(withoutLabel("Figure 5-1. An outline")).toBe("An outline");
  const places = (text: string) => findLocationMentions(text).map(({ place }) => place);
  expect(places("Figures 5-1 and 5-2")).toEqual(["Figure 5-1", "Figure 5-2"]);
  expect(places("Figures 3-5")).toEqual(["Figure 3"]);
  expect(placeNamedIn("see page 10-12")).toBe("p. 10");
});
