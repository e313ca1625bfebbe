// Note drafts survive slow storage, failed saves and a closed page.
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import type { NoteDraft, Note } from "../../../src/wire/note";
import { eventually, unfoldDiscussion } from "../../e2e/panels";
import { island } from "../../papers/island";
import { makePdf } from "../../papers/make-pdf";
import { journal, setPaper } from "../../papers/set-paper";
import type { NoteChange } from "../../../src/reading/notes/note-change";
import { releasedNotes } from "../../../src/migrations/draft-formats";
import { textIsRead } from "../paper-parts";
import { openPaper, openSession, shipped } from "../session-page";

const entry = shipped(4);
const point = "s4.happened-before.2";
const noteOf = (id: string, body: string): Note => ({
  id,
  kind: "note",
  done: false,
  target: { session: entry.session.id, point },
  body,
  created: "",
  modified: "",
});
type Request = { readonly change: NoteChange };

const never = new Promise<never>(() => {});
const bodiesOf = (notes: readonly Note[]): readonly string[] => notes.map(({ body }) => body);

test("the note editor closes on save without waiting for the host, and reopens with its text if the save fails", async () => {
  let refuse = (_: Error): void => {};
  const sent: NoteChange[] = [];
  const intercept = {
    changeNote: ({ change }: Request) =>
      new Promise<never>((_, reject) => {
        sent.push(change);
        refuse = reject;
      }),
  };
  const { page } = await openSession(entry, { intercept });
  await unfoldDiscussion(page);
  await page.getByRole("button", { name: `Add note on point ${point}` }).click();
  const editor = page.getByRole("textbox", { name: "Note on this point" });
  await page.keyboard.type("One <thought>");
  await page.keyboard.press("Control+Enter");
  await page.getByRole("article").getByText("One <thought>", { exact: true }).waitFor();
  expect(await editor.count()).toBe(0);
  await eventually(() => sent.length).toBe(1);
  refuse(new Error("Could not save the note: no disk space left."));
  await page.getByText("no disk space left").waitFor();
  expect(await editor.inputValue()).toBe("One <thought>");
});

test("an interrupted save is resent with the same id, and a draft that was already saved is discarded", async () => {
  const target = { session: entry.session.id, point };
  const released = [
    { key: "saving n-late", kind: "note", target, text: "On its way", saving: "n-late" },
    { key: "n-old", kind: "note", target, text: "Written" },
  ];
  const { page, storedNotes } = await openSession(entry, {
    notes: [noteOf("n-1", "Written")],
    drafts: releasedNotes("", released, false),
  });
  await eventually(async () => (await storedNotes()).map(({ id, body }) => [id, body])).toEqual([
    ["n-1", "Written"],
    ["n-late", "On its way"],
  ]);
  await unfoldDiscussion(page);
  await page.getByRole("article").getByText("On its way").waitFor();
  expect(await page.locator(`[data-point="${point}"]`).getByRole("textbox").count()).toBe(0);
});

test("a restored draft opens the fold that would hide it, but only once", async () => {
  const released = [
    { key: "begun", kind: "note", target: { session: entry.session.id, point }, text: "Half a thought" },
  ];
  const { page } = await openSession(entry, { drafts: releasedNotes("", released, false) });
  const field = page.locator(`[data-point="${point}"] [data-draft] > textarea`);
  await field.waitFor({ state: "attached" });
  expect([await field.inputValue(), await field.isVisible()]).toEqual(["Half a thought", true]);
  await page.locator("details.folded > summary", { hasText: "Discussion" }).click();
  await page.locator(".session-notes").getByRole("button", { name: "Add note" }).click();
  await page.locator(".session-notes [data-draft] > textarea").waitFor();
  expect(await field.isVisible()).toBe(false);
});

test("Ctrl+Z undoes adding a note, and Undo restores a deleted one", async () => {
  const { page, storedNotes } = await openSession(entry);
  await unfoldDiscussion(page);
  await page.getByRole("button", { name: `Add note on point ${point}` }).click();
  await page.keyboard.type("A slip");
  await page.keyboard.press("Control+Enter");
  await page.getByText("Note saved.").waitFor();
  await page.keyboard.press("Control+z");
  await eventually(() => storedNotes().then(bodiesOf)).toEqual([]);
  await eventually(() => page.getByRole("article").count()).toBe(0);
  await unfoldDiscussion(page);
  await page.getByRole("button", { name: `Add note on point ${point}` }).click();
  await page.keyboard.type("Worth keeping");
  await page.keyboard.press("Control+Enter");
  await page.getByText("Note saved.").waitFor();
  await page.getByRole("button", { name: "Delete" }).click();
  await page.getByText("Note deleted.").getByRole("button", { name: "Undo" }).click();
  await eventually(() => storedNotes().then(bodiesOf)).toEqual(["Worth keeping"]);
});

test("a newly saved note is shown even if its point has many others", async () => {
  const { page } = await openSession(entry, {
    notes: Array.from({ length: 8 }, (_, index) => noteOf(`n-${index}`, `Older ${index}`)),
  });
  await unfoldDiscussion(page);
  await page.getByRole("button", { name: `Add note on point ${point}` }).click();
  await page.keyboard.type("The ninth");
  await page.keyboard.press("Control+Enter");
  await page.getByText("Note saved.").waitFor();
  expect(await page.getByRole("article").filter({ hasText: "The ninth" }).count()).toBe(1);
});

test("an unsaved draft is restored when the page is reopened, and saves itself when it is left", async () => {
  const { window, editor: app, storedNotes, storedDrafts } = await openSession(entry);
  await unfoldDiscussion(window.page);
  await window.page.getByRole("button", { name: `Add note on point ${point}` }).click();
  await window.page.keyboard.type("Half a thou");
  await app.settled();
  expect(await storedDrafts()).toMatchObject([{ text: "Half a thou" }]);
  // Only the host's copy is left.
  await window.page.evaluate(() => localStorage.clear());
  await window.close();
  await window.start();
  const { page } = await window.openSession(entry.uri);
  const editor = page.locator(`[data-point="${point}"]`).getByRole("textbox");
  expect(await editor.inputValue()).toBe("Half a thou");
  await editor.click();
  await page.getByRole("heading", { level: 1 }).first().click();
  await app.settled();
  expect(bodiesOf(await storedNotes())).toEqual(["Half a thou"]);
  expect(await storedDrafts()).toEqual([]);
});

test("note changes made just before a reload are applied after it", async () => {
  // The host dies with its window, and neither writes nor responds until the next page has loaded.
  let hasEnded = false;
  const unlessEnded = () => (hasEnded ? never : undefined);
  const { page, call, storedNotes, storedDrafts } = await openSession(entry, {
    notes: [noteOf("n-1", "First"), { ...noteOf("n-2", "Second"), kind: "todo" }],
    intercept: { ready: () => void (hasEnded = false), changeNote: unlessEnded, keepDraft: unlessEnded },
  });
  const reload = async (): Promise<void> => {
    await page.reload();
    await page.locator(".session-notes").waitFor({ state: "attached" });
  };
  const bodies = async () => (await storedNotes()).map(({ kind, done, body }) => `${kind} ${body} ${done}`);
  const card = (body: string): Locator => page.getByRole("article").filter({ hasText: body });

  await unfoldDiscussion(page);
  await page.getByRole("button", { name: `Add note on point ${point}` }).click();
  await page.keyboard.type("Thir");
  await eventually(storedDrafts).toMatchObject([{ text: "Thir" }]);
  hasEnded = true;
  await page.keyboard.type("d");
  await page.keyboard.press("Control+Enter");
  await reload();
  await eventually(bodies, "added").toEqual(["note First false", "todo Second false", "note Third false"]);
  await card("Third").getByRole("button", { name: "Edit" }).waitFor();
  expect(await page.locator(".note-editor").count(), "editors left open").toBe(0);

  await card("First").getByRole("button", { name: "Edit" }).click();
  await page.keyboard.press("End");
  hasEnded = true;
  await page.keyboard.type(" again");
  await page.keyboard.press("Control+Enter");
  await reload();
  await eventually(bodies, "edited").toEqual(["note First again false", "todo Second false", "note Third false"]);

  hasEnded = true;
  await card("Second").getByRole("checkbox").press("Space");
  await reload();
  await eventually(bodies, "ticked").toEqual(["note First again false", "todo Second true", "note Third false"]);

  hasEnded = true;
  await card("First").getByRole("button", { name: "Delete" }).click();
  await reload();
  await eventually(bodies, "deleted").toEqual(["todo Second true", "note Third false"]);

  await page.locator(".body > p[data-block]").first().selectText();
  hasEnded = true;
  await Promise.race([call("compose", { kind: "highlight" }), page.waitForTimeout(0)]);
  await eventually(() => page.getByRole("article", { name: "Your highlight" }).count()).toBe(1);
  await reload();
  await eventually(bodies, "highlighted").toEqual(["highlight  false", "todo Second true", "note Third false"]);
  await eventually(storedDrafts, "drafts left").toEqual([]);
});

test("a paper highlight interrupted by a reload is stored as a draft with its citation, and saved afterwards", async () => {
  let hasEnded = true;
  const { page, call, storedNotes, storedDrafts } = await openPaper(makePdf(setPaper(island, journal)), {
    intercept: { changeNote: () => (hasEnded ? never : undefined) },
  });
  await textIsRead(page);
  await call("showPaper", { reading: "island", query: "" });
  await page.keyboard.type("ferry between");
  await page.getByRole("status").getByText("1 of 1").waitFor();
  await call("compose", { kind: "highlight" });
  const citation = { reading: "island", quotation: "ferry between" };
  await eventually(storedDrafts).toMatchObject([{ change: { note: { kind: "highlight", citation } } }]);
  hasEnded = false;
  await page.reload();
  await eventually(storedNotes).toMatchObject([{ kind: "highlight", citation }]);
  await eventually(storedDrafts).toEqual([]);
});

test("drafts that earlier releases kept in the page's state are migrated to the host", async () => {
  const begun: NoteDraft = {
    key: `point ${point}`,
    kind: "note",
    target: { session: entry.session.id, point },
    text: "Half",
  };
  const { storedDrafts } = await openSession(entry, { state: { version: 1, session: entry.uri, drafts: [begun] } });
  await eventually(storedDrafts).toEqual([{ ...begun, type: "note" }]);
});

test("a highlight that could not be saved is kept for a retry", async () => {
  let isFull = true;
  const changeNote = (): void => {
    if (isFull) throw new Error("Free some space, then save the note again.");
  };
  const { page, call, sent, storedNotes } = await openSession(entry, { intercept: { changeNote } });
  await page.locator(".body > p[data-block]").first().selectText();
  await call("compose", { kind: "highlight" });
  await page.getByRole("alert").getByText("Free some space").waitFor();
  isFull = false;
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByText("Highlighted.").waitFor();
  const [stored, ...others] = await storedNotes();
  expect([stored?.kind, others]).toEqual(["highlight", []]);
  expect(sent("changeNote")[0]).toMatchObject({ change: { note: { target: { quote: stored?.target.quote } } } });
});

test("a highlight requested before the paper's text is extracted is created afterwards", async () => {
  const { page, call, storedNotes } = await openPaper(makePdf(setPaper(island, journal)), {
    // Holds back the last request that pdf.js makes of its worker before the notes are placed.
    prepare: async (loading) => {
      await loading.addInitScript(() => {
        const released = new Promise((release) => addEventListener("release", release));
        const post = Object.getOwnPropertyDescriptor(Worker.prototype, "postMessage")?.value as () => void;
        Worker.prototype.postMessage = function (this: Worker, ...args: [{ readonly action?: string }]): void {
          if (args[0].action === "GetPageLabels") void released.then(() => Reflect.apply(post, this, args));
          else Reflect.apply(post, this, args);
        };
      });
    },
  });
  await page.locator(".textLayer span", { hasText: "ferry between" }).selectText();
  await call("compose", { kind: "highlight" });
  await page.getByText("Your selection will be used").waitFor();
  await page.evaluate(() => {
    getSelection()?.removeAllRanges();
    dispatchEvent(new Event("release"));
  });
  await eventually(async () => (await storedNotes()).map(({ citation }) => citation?.quotation).join()).toContain(
    "ferry between",
  );
});
