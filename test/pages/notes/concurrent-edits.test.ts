// Editing, undo and redo while the notes file is also being changed elsewhere.
import { expect, test } from "vitest";
import type { NoteChange } from "../../../src/reading/notes/note-change";
import { NotesFiles } from "../../unit/drafts/notes-files";
import { sharedBrowser } from "../../editor/browser";
import { openBarePage, shipped } from "../bare-page";

const entry = shipped(4);
const point = "s4.happened-before.2";

function notesFiles() {
  const files = new NotesFiles(entry.session);
  const changeNote = async ({ change }: { readonly change: NoteChange }) => {
    const note = await files.change(entry, change);
    return { note: note && { ...note, html: `<p>${note.body}</p>` } };
  };
  return Object.assign(files, { answers: { changeNote }, bodies: () => files.all().map(({ body }) => body) });
}

test("neither an edit nor an undo discards text that was added in the file, and an undo can be redone", async () => {
  const files = notesFiles();
  const { page, close } = await openBarePage(await sharedBrowser(), entry, { answers: files.answers });
  const status = (text: string): Promise<void> => page.getByRole("status").getByText(text).waitFor();
  await page.getByRole("button", { name: `Add note on point ${point}` }).click();
  await page.keyboard.type("First");
  await page.keyboard.press("Control+Enter");
  await status("Note saved.");
  await page.keyboard.press("Control+z");
  await status("Undid adding a note.");
  expect(files.bodies()).toEqual([]);
  await page.keyboard.press("Control+Shift+z");
  await status("Redid adding a note.");
  expect(files.bodies()).toEqual(["First"]);

  await page.getByRole("article").getByRole("button", { name: "Edit" }).click();
  await page.locator(".note-editor textarea").first().fill("First, revised");
  files.texts = { ...files.texts, markdown: `${files.texts.markdown}\nAdded in the file.\n` };
  await page.keyboard.press("Control+Enter");
  await status("This note was changed elsewhere while you were editing it.");
  expect(files.bodies()).toEqual(["First, revised\n\nAdded in the file."]);

  await page.keyboard.press("Control+z");
  await status("Undid editing a note.");
  expect(files.bodies()).toEqual(["First\n\nAdded in the file."]);
  await page.keyboard.press("Control+z");
  await status("Could not undo adding a note. This note was changed elsewhere");
  await page.getByRole("article").getByText("Added in the file.").waitFor();
  await page.keyboard.press("Control+y");
  await status("Redid editing a note.");
  expect(files.bodies()).toEqual(["First, revised\n\nAdded in the file."]);
  await close();
});
