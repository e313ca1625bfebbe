// A card shows that its note is private, and a private note in a group's folder can be moved out with one click.
import { expect, test } from "vitest";
import { home, uriOf } from "#test/support/stand-in/window";
import { findings } from "../findings";
import { openSession, sessionFrom } from "../session-page";

const session = sessionFrom(
  "---\nid: own\nnumber: 1\ntitle: Locks\nwhen: soon\n---\n\n## Leases\n\nA lease is a lock that expires.\n",
);
const sharedFile = "club/notes/club/1-own.ada.md";
const notes = `# Notes

**Note** ^n-aaaaaaaaa1

For everyone.

**Note** ^n-aaaaaaaaa2

The proof is weak. %% For my review %%
`;

test("a note with a comment has a lock, and one click takes it out of the group's folder", async () => {
  const { page, editor } = await openSession(session, {
    files: { [`/${sharedFile}`]: notes },
    viewport: { width: 1280, height: 720 },
    arrange: ({ library }) => library.noteFolders.setSharing(uriOf("/club"), { isShared: true, member: "ada" }),
  });
  const card = page.locator('[data-note="n-aaaaaaaaa2"]');
  expect(await card.locator(".note-lock").textContent()).toContain("has a comment");
  expect(await page.locator('[data-note="n-aaaaaaaaa1"] .note-lock').count()).toBe(0);
  expect(await findings(page, "private notes", { within: ".session-notes" })).toEqual([]);

  await card.getByRole("button", { name: "Move to my folder" }).click();
  await editor.settled();
  expect(editor.disk.textsUnder("")[sharedFile]).toContain("For everyone.");
  expect(editor.disk.textsUnder("")[sharedFile]).not.toMatch(/weak|review/);
  expect(Object.values(editor.disk.textsUnder(home)).join()).toContain("The proof is weak. %% For my review %%");
  expect(await page.getByRole("button", { name: "Move to my folder" }).count()).toBe(0);
  expect(await card.locator(".note-lock").count()).toBe(1);
  expect(await page.getByRole("button", { name: "Undo" }).count()).toBe(0);
});

test("a note that a mark holds back stays in the group's folder, and its card says why", async () => {
  const { page } = await openSession(session, {
    files: { [`/${sharedFile}`]: `${notes}\n%%\n` },
    viewport: { width: 1280, height: 720 },
    arrange: ({ library }) => library.noteFolders.setSharing(uriOf("/club"), { isShared: true, member: "ada" }),
  });
  const card = page.locator('[data-note="n-aaaaaaaaa1"]');
  await card.getByText(/^Held back\..*a private mark/).waitFor();
  expect(await card.getByRole("button", { name: "Move to my folder" }).count()).toBe(0);
  expect(await findings(page, "held notes", { within: ".session-notes" })).toEqual([]);
});
