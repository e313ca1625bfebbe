// Notes and their drafts survive slow storage, failed saves, changes to their file and a closed page.
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { openGuidePart, openPoint } from "#test/e2e/path-bar";
import { releasedNotes } from "#programs/migrations/draft-formats";
import type { NoteDraft } from "#programs/wire/note";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { home } from "#test/support/stand-in/window";
import { addNotes, clearNotes, lighthouse, lighthouseText, noteOf, otherPoint, point } from "../lighthouse";
import { openSession, sessionFrom } from "../session-page";

const never = new Promise<never>(() => {});

test("no edit, undo, deletion or failed save discards any text", async () => {
  /** Stands in for the host's saving of a note, unless it returns undefined. */
  let save = (): Promise<never> | undefined => undefined;
  const opened = await openSession(lighthouse, { intercept: { changeNote: () => save() } });
  const { page, call, editor, sent, storedNotes } = opened;
  const bodies = async () => (await storedNotes()).map(({ body }) => body);
  const status = (text: string): Promise<void> => page.getByRole("status").getByText(text).waitFor();
  const write = async (text: string): Promise<void> => {
    await openPoint(page, point);
    await page.getByRole("button", { name: `Add note on point ${point}` }).click();
    await page.keyboard.type(text);
    await page.keyboard.press("Control+Enter");
  };

  await step("adding a note is undone and redone", async () => {
    await write("First");
    await status("Note saved.");
    await page.keyboard.press("Control+z");
    await status("Undid adding a note.");
    expect(await bodies()).toEqual([]);
    expect(await page.getByRole("article").count()).toBe(0);
    await page.keyboard.press("Control+Shift+z");
    await status("Redid adding a note.");
    expect(await bodies()).toEqual(["First"]);
  });

  await step("Undo restores a deleted note", async () => {
    await page.getByRole("button", { name: "Delete" }).click();
    await page.getByText("Note deleted.").getByRole("button", { name: "Undo" }).click();
    await editor.settled();
    expect(await bodies()).toEqual(["First"]);
  });

  await step("text that was added in the file outlasts an edit, its undo and a deletion", async () => {
    await page.getByRole("article").getByRole("button", { name: "Edit" }).click();
    await page.locator(".note-editor textarea").first().fill("First, revised");
    const [name, markdown] = Object.entries(editor.disk.textsUnder(home)).find(([path]) => path.endsWith(".md"))!;
    editor.disk.put(`${home}/${name}`, `${markdown}\nAdded in the file.\n`, "unnoticed");
    await page.keyboard.press("Control+Enter");
    await status("This note was changed elsewhere while you were editing it.");
    expect(await bodies()).toEqual(["First, revised\n\nAdded in the file."]);

    await page.keyboard.press("Control+z");
    await status("Undid editing a note.");
    expect(await bodies()).toEqual(["First\n\nAdded in the file."]);
    await page.keyboard.press("Control+z");
    await status("Could not undo adding a note. This note was changed elsewhere");
    await page.getByRole("article").getByText("Added in the file.").waitFor();
    await page.keyboard.press("Control+y");
    await status("Redid editing a note.");
    expect(await bodies()).toEqual(["First, revised\n\nAdded in the file."]);

    await editor.settled();
    editor.disk.put(`${home}/${name}`, `${editor.disk.textsUnder(home)[name]}\nNot seen yet.\n`, "unnoticed");
    await page.getByRole("button", { name: "Delete" }).click();
    await status("This note was changed elsewhere, so it has been kept.");
    await clearNotes(editor);
  });

  await step("a highlight that could not be saved is kept for a retry", async () => {
    save = () => Promise.reject(new Error("Free some space, then save the note again."));
    await openGuidePart(page);
    await page.locator(".body > p[data-block]").first().selectText();
    await call("compose", { kind: "highlight" });
    await page.getByRole("alert").getByText("Free some space").waitFor();
    save = () => undefined;
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByText("Highlighted.").waitFor();
    const [stored, ...others] = await storedNotes();
    expect([stored?.kind, others]).toEqual(["highlight", []]);
    expect(sent("changeNote").at(-2)).toMatchObject({ change: { note: { target: { quote: stored?.target.quote } } } });
    await clearNotes(editor);
  });

  await step(
    "the editor closes without waiting for the host, and reopens with its text if the save fails",
    async () => {
      const held = new Promise<(error: Error) => void>(
        (asked) => (save = () => new Promise((_, refuse) => asked(refuse))),
      );
      const field = page.getByRole("textbox", { name: "Note on this point" });
      await write("One <thought>");
      await page.getByRole("article").getByText("One <thought>", { exact: true }).waitFor();
      expect(await field.count()).toBe(0);
      (await held)(new Error("Could not save the note: no disk space left."));
      await page.getByText("no disk space left").waitFor();
      expect(await field.inputValue()).toBe("One <thought>");
      save = () => undefined;
    },
  );

  await step("the note is saved later, and shown although its point now has many others", async () => {
    await addNotes(
      opened,
      Array.from({ length: 8 }, (_, index) => noteOf(`n-${index}`, `Older ${index}`)),
    );
    await page.getByRole("button", { name: "Save" }).click();
    await editor.settled();
    expect(await bodies()).toContain("One <thought>");
    expect(await page.getByRole("article").filter({ hasText: "One <thought>" }).count()).toBe(1);
  });
});

test("a page finishes or restores what earlier pages left unfinished", async () => {
  const [target, otherTarget] = [point, otherPoint].map((id) => ({ session: "own", point: id }));
  const released = [
    { key: "saving n-late", kind: "note", target, text: "On its way", saving: "n-late" },
    { key: "n-old", kind: "note", target, text: "Written" },
  ];
  const inPageState: NoteDraft = { key: `point ${otherPoint}`, kind: "note", target: otherTarget!, text: "Half" };
  // A discussion that has more than points and paragraphs stays in the guide.
  const withFold = sessionFrom(lighthouseText.replace("## Discussion", "## Discussion\n\n- Apologies"));
  const { page, window, editor, storedNotes, storedDrafts } = await openSession(withFold, {
    notes: [noteOf("n-1", "Written")],
    drafts: releasedNotes("", released, false),
    state: { version: 1, session: lighthouse.uri, drafts: [inPageState] },
  });
  const fieldOn = (id: string): Locator => window.page.locator(`[data-slot-point="${id}"] [data-draft] > textarea`);
  await editor.settled();

  await step(
    "an interrupted save is resent with the same id, and a draft that was already saved is discarded",
    async () => {
      expect((await storedNotes()).map(({ id, body }) => [id, body])).toEqual([
        ["n-1", "Written"],
        ["n-late", "On its way"],
      ]);
      await page.locator("[data-note=n-late]").getByText("On its way").waitFor({ state: "attached" });
      expect(await fieldOn(point).count()).toBe(0);
    },
  );

  await step("a draft that an earlier release kept in the page's state is migrated to the host", async () => {
    expect(await storedDrafts()).toEqual([{ ...inPageState, type: "note" }]);
  });

  await step("a restored draft opens the fold that would hide it, but only once", async () => {
    expect([await fieldOn(otherPoint).inputValue(), await fieldOn(otherPoint).isVisible()]).toEqual(["Half", true]);
    await page.locator("details.folded > summary", { hasText: "Discussion" }).click();
    await page.locator(".session-notes").getByRole("button", { name: "Add note" }).click();
    await page.locator(".session-notes [data-draft] > textarea").waitFor();
    expect(await fieldOn(otherPoint).isVisible()).toBe(false);
  });

  await step("the host's copy of a draft is restored in a new window, and saves itself when it is left", async () => {
    await page.keyboard.type("Half a thou");
    await editor.settled();
    await page.evaluate(() => localStorage.clear());
    await window.close();
    await window.start();
    await window.openSession(lighthouse.uri);
    const field = window.page.locator(".session-notes [data-draft] > textarea");
    expect(await field.inputValue()).toBe("Half a thou");
    await field.click();
    await window.page.getByRole("heading", { level: 1 }).first().click();
    await editor.settled();
    expect((await storedNotes()).map(({ body }) => body)).toContain("Half a thou");
    expect(await storedDrafts()).toMatchObject([{ text: "Half" }]);
  });
});

test("every kind of change made just before a reload is applied after it", async () => {
  // The host dies with its window, and neither writes nor responds until the next page has loaded.
  let hasEnded = false;
  const unlessEnded = () => (hasEnded ? never : undefined);
  const { page, call, editor, storedNotes, storedDrafts } = await openSession(lighthouse, {
    notes: [noteOf("n-1", "Edited"), noteOf("n-2", "Ticked", { kind: "todo" }), noteOf("n-3", "Deleted")],
    intercept: { ready: () => void (hasEnded = false), changeNote: unlessEnded, keepDraft: unlessEnded },
  });
  const card = (body: string): Locator => page.getByRole("article").filter({ hasText: body });
  await openPoint(page, otherPoint);
  await page.getByRole("button", { name: `Add note on point ${otherPoint}` }).click();
  await page.keyboard.type("Adde");
  await eventually(storedDrafts).toMatchObject([{ text: "Adde" }]);

  hasEnded = true;
  // The reload could come at any moment, so whatever the page puts off never happens.
  await page.evaluate(() => {
    const { setTimeout } = window;
    Object.assign(window, { setTimeout: (task: () => void, ms = 0) => (ms > 0 ? 0 : setTimeout(task)) });
  });
  await page.keyboard.type("d");
  await page.keyboard.press("Control+Enter");
  await card("Edited").getByRole("button", { name: "Edit" }).click();
  await page.keyboard.press("End");
  await page.keyboard.type(" again");
  await page.keyboard.press("Control+Enter");
  await card("Ticked").getByRole("checkbox").press("Space");
  await card("Deleted").getByRole("button", { name: "Delete" }).click();
  await openGuidePart(page);
  await page.locator(".body > p[data-block]").first().selectText();
  await Promise.race([call("compose", { kind: "highlight" }), page.waitForTimeout(0)]);
  await eventually(() => page.getByRole("article", { name: "Your highlight" }).count()).toBe(1);

  await page.reload();
  await editor.settled();
  expect((await storedNotes()).map(({ kind, done, body }) => `${kind} ${body} ${done}`).toSorted()).toEqual([
    "highlight  false",
    "note Added false",
    "note Edited again false",
    "todo Ticked true",
  ]);
  expect([await page.locator(".note-editor").count(), await storedDrafts()], "editors and drafts left").toEqual([
    0,
    [],
  ]);
});
