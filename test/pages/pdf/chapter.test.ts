// Weeks on something other than a paper with a guide: a book's chapter, a talk, and an alternative paper.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { openGuidePart, openPart } from "#test/e2e/path-bar";
import { step } from "#test/editor/step";
import { bookPdf, chapterPages } from "#test/support/papers/book";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { uriOf } from "#test/support/stand-in/window";
import { goToPage, highlighted, isInView, line, select, showNoteList, textIsRead } from "../paper-parts";
import { openReadIt, openSession, pdfPath, sessionFrom, type SessionOptions, shipped } from "../session-page";
import { takePicture } from "#test/editor/picture";

const week = (id: string, title: string, fields = "kind: paper"): string => `---
id: ${id}
number: 1
title: "${title}"
meeting: 2099-05-01
readings:
  - { id: ${id}, role: primary, title: "${title}", authors: [], ${fields} }
---
`;

const replication = sessionFrom(week("own", "A Book on Shops, chapter 5: Replication"));
const otherWeek = "/club/sessions/club/2-other.md";

/** The book is attached in another week. */
const withBook = (book: Buffer): SessionOptions => ({
  files: { [otherWeek]: week("other", "A Book on Shops, chapter 7: Transactions"), [pdfPath]: book },
  arrange: async ({ library, paperFiles }) =>
    paperFiles.attach((await library.session(uriOf(otherWeek).toString()))!, "other", uriOf(pdfPath)),
});

test("a week opens at its chapter of the book, and has only that chapter's sections and figures", async () => {
  const { page, storedNotes } = await openReadIt(replication, undefined, withBook(bookPdf()));
  await textIsRead(page);
  expect(await isInView(line(page, "Chapter 5. Replication"))).toBe(true);
  await page.locator(".path-bar").getByRole("button", { name: "Done with §5.1" }).waitFor();
  expect(await page.locator(".path-track > [aria-current]").textContent()).toBe("Chapter");
  await select(page, "case 5001");
  await page.getByRole("button", { name: "Highlight" }).click();
  await eventually(() => highlighted(page)).toHaveLength(1);
  await eventually(storedNotes).toHaveLength(1);

  await step("the rest of the book can be browsed, and a button leads back", async () => {
    await goToPage(page, "3");
    await page.getByRole("button", { name: "Back to the chapter" }).click();
    await eventually(() => isInView(line(page, "5.1 The Problem"))).toBe(true);
  });

  await step("the meeting has the chapter's figure and its related simulation", async () => {
    await openGuidePart(page);
    await page.getByRole("button", { name: "Lead the meeting" }).first().click();
    const meeting = page.getByRole("region", { name: "Meeting" });
    await meeting.getByText("An outline of replication").waitFor();
    expect(await meeting.getByText("An outline of").count()).toBe(1);
    await meeting.getByText("What in the chapter was new to you?").waitFor();
    await meeting.getByText("§5.1").first().waitFor();
    await takePicture(page, "chapter-agenda");
    await meeting.getByText("Primary").first().waitFor();
  });
});

test("beside a chapter with no guide, the pane shows its figures, and takes the reader's summary", async () => {
  const session = sessionFrom(week("own", "A Book on Shops, ch. 7"));
  const { page, storedNotes } = await openReadIt(session, bookPdf({ paragraphs: 4 }));
  await textIsRead(page);
  await page.locator(".cited canvas").first().waitFor();
  await showNoteList(page);
  await page.locator(".beside").getByRole("textbox", { name: "Summary" }).fill("All or nothing.");
  await page.keyboard.press("Control+Enter");
  await eventually(storedNotes).toMatchObject([{ body: "All or nothing." }]);
  await step("Notes has nothing for the pane, and leaves it out", async () => {
    await openPart(page, "Notes");
    await page.locator(".brief-lists").waitFor();
    expect(await page.locator(".beside:visible").count()).toBe(0);
  });
});

test("a chapter is found by its heading in a book without bookmarks, and another chapter's file is named", async () => {
  const book = bookPdf({ hasBookmarks: false, paragraphs: 4 });
  const { page, editor, window, entry } = await openReadIt(replication, book);
  await textIsRead(page);
  expect(await isInView(line(page, "Chapter 5. Replication"))).toBe(true);
  editor.disk.put("/downloads/seven.pdf", makePdf(chapterPages(7)));
  await window.act(({ paperFiles }) => paperFiles.attach(entry, "own", uriOf("/downloads/seven.pdf")));
  await page.getByText("Chapter 5 (Replication) could not be found in this PDF").waitFor();
});

test("the reader picks a chapter that was not found from the book's outline, and can pick again", async () => {
  const { page } = await openReadIt(sessionFrom(week("own", "A Book on Shops, ch. 12")), bookPdf({ paragraphs: 4 }));
  const pick = async (number: number, name: string): Promise<void> => {
    await page.getByRole("combobox", { name: "Heading of chapter 12" }).selectOption({ label: `${number} ${name}` });
    await page.getByRole("button", { name: "Open there" }).click();
    await page.getByRole("button", { name: `Done with §${number}.1` }).waitFor();
    await eventually(() => isInView(line(page, `${number}.1 The Problem`))).toBe(true);
  };
  await pick(3, "Encoding");
  await page.getByRole("button", { name: "Change…" }).click();
  await pick(6, "Partitioning");
});

test("a talk takes notes, and the organiser can remove the simulation that its title suggests", async () => {
  const talk = sessionFrom(
    week("own", "Consistent hashing in practice", "kind: lecture, link: 'https://example.org/v'"),
  );
  const { page, editor, storedNotes } = await openSession(talk);
  await page.locator(".stage-headline").getByText("A related simulation").first().waitFor();
  await page.locator(".header-reading a").click();
  await page.getByRole("link", { name: "Watch the talk" }).waitFor();
  await page.getByRole("textbox", { name: "My notes on" }).fill("At 12:40, the ring.");
  await openGuidePart(page);
  await eventually(storedNotes).toMatchObject([{ body: expect.stringContaining("At 12:40") }]);
  await page.getByRole("button", { name: "Remove it" }).click();
  await page.getByText("related simulation").first().waitFor({ state: "hidden" });
  expect(editor.disk.textsUnder("/club/sessions/club")).toSatisfy((files) =>
    /\nlabs: \[\]\n/.test(Object.values(files).join()),
  );
});

test("a session with two alternatives accepts the PDF of either", async () => {
  const title = "Spanner: Google's Globally-Distributed Database";
  const spanner = makePdf(
    setPaper(
      island.map((each) => (each.kind === "title" ? { ...each, text: title } : each)),
      journal,
    ),
  );
  const { page, window, entry } = await openReadIt(shipped(4), undefined, { files: { [pdfPath]: spanner } });
  await page.getByRole("button", { name: "Spanner", pressed: false }).waitFor();
  await window.act(({ paperFiles }) => paperFiles.attach(entry, "lamport-clocks", uriOf(pdfPath)));
  await page
    .locator(".read-paper")
    .getByRole("heading", { level: 1, name: /^Spanner/ })
    .waitFor({ state: "attached" });
  await textIsRead(page);
  expect(await page.locator(".read-other-paper").count()).toBe(0);
  expect([...(await window.services.paperFiles.attachedFiles(entry)).keys()]).toEqual(["corbett-spanner"]);
});

test("an open week shows the book as soon as its season has one", async () => {
  const { page, editor, window, entry } = await openReadIt(replication, undefined);
  await page.getByRole("button", { name: "Choose a PDF…" }).waitFor();
  const folder = new URL(entry.folder).pathname;
  editor.disk.put(`${folder}/book.pdf`, bookPdf({ paragraphs: 4 }));
  editor.disk.put(
    `${folder}/season.md`,
    "---\nid: club\ntitle: Club\nbook: A Book on Shops\nbookFile: book.pdf\n---\n",
  );
  await window.act(({ library }) => library.refresh());
  await textIsRead(page);
});
