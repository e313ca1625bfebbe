// A reader's notes travel through an export and an import, and links lead to them.
import { expect, test } from "vitest";
import { step } from "#test/editor/step";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { home, sharingAs } from "#test/support/stand-in/window";
import { lighthouseText } from "../lighthouse";
import { folder, openWorkspace } from "./workspace";

const stem = "notes/coast/1-lamp";
const index = "notes/coast/papers.json";
const notes = `# Notes

## Note on own.lamp.1 ^n-one

> — keepers, p. 7

Four ways to read the law. #law

## [ ] Question on own.lamp.2 ^n-two

Who keeps the clocks? #clock

## Note on a passage ^n-lost

> Words that no session has ever had in it, of quinces

Where did this go?

## Highlight on a passage ^n-lit

> a dark tower
`;

test("notes in the group's folder are exported, imported, linked to and saved", async () => {
  const files = {
    "sessions/coast/1-lamp.md": lighthouseText,
    [`${stem}.md`]: notes,
    [index]: '{ "version": 1, "papers": { "keepers": "../../papers/gone.pdf" } }\n',
    "mine.pdf": "%PDF-1.4\n",
  };
  const { editor, window, read } = await openWorkspace(files, {
    guides: "none",
    settings: sharingAs(""),
  });

  await step("they round-trip through the export and import dialogs", async () => {
    world.answer = choosing(["private notes too"], { path: "/downloads/1-lamp.annotations.jsonld" });
    await window.run("idsrg.exportAnnotations", { session: "own" });
    const path = editor.disk.paths.find((each) => each.endsWith(".jsonld")) ?? expect.fail(world.messages.join());
    for (const end of [".md", ".anchors.json"]) editor.disk.remove(`${folder}/${stem}${end}`);
    await editor.settled();
    world.answer = choosing([], { path });
    await window.run("idsrg.importAnnotations");
    expect(world.messages.join()).toContain("Notes imported: 4.");
    // Imported notes are personal until the reader shares them.
    expect(Object.values(editor.disk.textsUnder(home)).join()).toContain("> a dark tower");
    expect(read(`${stem}.md`)).toBe("");
  });

  for (const [link, target] of [
    ["note?id=n-two", "n-two"],
    ["point?id=own.lamp.1&season=coast", "own.lamp.1"],
  ])
    await step(`the link ${link} focuses its target`, async () => {
      world.answer = () => `vscode://idsrg.reading-group/${link}`;
      await window.run("idsrg.openLink");
      const focused = () =>
        document.activeElement?.closest<HTMLElement>("[data-note]")?.dataset["note"] ??
        document.activeElement?.closest(".think-point")?.querySelector<HTMLElement>("[data-slot-point]")?.dataset[
          "slotPoint"
        ];
      expect(await window.page.evaluate(focused)).toBe(target);
    });

  const { page } = window;
  await page.getByText("Four ways to read the law.").waitFor();

  await step("a note that cannot be saved names its folder, and stays in its editor until it can be", async () => {
    const text = "Linearizable by decree, causal by number.";
    editor.disk.readOnly.push(`${folder}/notes`);
    await page.getByRole("button", { name: "Add note on point own.lamp.1" }).click();
    const field = page.getByRole("textbox", { name: "Note on this point" });
    await field.fill(text);
    await page.getByRole("button", { name: "Done", exact: true }).click();
    await page
      .getByRole("alert")
      .filter({ hasText: /Could not save the note: .*notes\// })
      .waitFor();
    expect([await field.inputValue(), read(`${stem}.md`)]).toEqual([text, expect.not.stringContaining(text)]);

    editor.disk.readOnly.pop();
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByRole("article", { name: "Your note" }).getByText(text).waitFor();
    await editor.settled();
    expect(read(`${stem}.md`)).toContain(text);
  });

  await step("a missing attached PDF is reported, and another can be chosen", async () => {
    await page.locator("[data-note=n-one] .note-cited").getByRole("button").click();
    await page.getByRole("alert").getByText("Could not open your PDF at").waitFor();
    world.answer = choosing([], { path: `${folder}/mine.pdf` });
    await page.getByRole("button", { name: "Choose a PDF…" }).first().click();
    await editor.settled();
    expect(read(index)).toContain('"../../mine.pdf"');
  });
});
