// Reading follows the person from one folder to another, and from an earlier release to this one.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { expectReleasedWork, releasedFolder, releasedText } from "#test/support/released/samples";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { startEditor } from "../joined";
import { folder, openWorkspace } from "./workspace";
import { exportNotes, countDoneQuestions, openPart, openRow } from "#test/e2e/path-bar";

async function answer(reader: Frame, question: number, text: string): Promise<void> {
  await openRow(reader, `question ${question}`);
  await reader.getByRole("textbox", { name: "My answer" }).fill(text);
  await reader.getByRole("button", { name: "Show our answer" }).press("Enter");
  await reader.getByText("Saved to your notes").waitFor();
}

async function expectAnswer(reader: Frame, question: number, text: string): Promise<void> {
  await openRow(reader, `question ${question}, done`);
  await eventually(() => reader.getByRole("textbox", { name: "My answer" }).inputValue()).toBe(text);
}

test("a reader starts Raft in one folder, and continues in two windows on another", async () => {
  const { editor, window, read } = await openWorkspace({ "main.c": "" });
  await window.run("idsrg.startRoute", { session: "raft" });
  await answer(window.page.mainFrame(), 1, "A majority is not enough.");
  expect(read(`${home}/classics/1-raft.md`)).toContain("A majority is not enough.");
  await window.close();
  expect(Object.keys(editor.disk.textsUnder(folder))).toEqual(["main.c"]);

  editor.machine.boot("/elsewhere");
  const first = await editor.openWindow();
  const second = await editor.openWindow();
  for (const each of [first, second]) await each.run("idsrg.startRoute", { session: "raft" });
  const one = first.page.mainFrame();
  const other = second.page.mainFrame();
  await other.locator(".path-track .to-check[aria-current]").waitFor();
  await expectAnswer(other, 1, "A majority is not enough.");
  await answer(other, 3, "Terms order the leaders.");
  await answer(one, 4, "Logs never diverge.");
  await first.focus();
  expect(await countDoneQuestions(one)).toBe(3);
  await expectAnswer(one, 3, "Terms order the leaders.");

  await step("the brief is exported with its picture and the reader's answer", async () => {
    await openPart(one, "Notes");
    await one.locator(".brief-printed svg").first().waitFor({ state: "attached" });
    await editor.settled();
    world.answer = choosing(["(brief)"]);
    await exportNotes(one);
    await editor.settled();
    expect(read(`${home}/1-raft (brief).html`)).toMatch(
      /<svg.*My answers.*A majority is not enough.*What to remember/s,
    );
  });
});

test("a profile and a folder from version 0.3 open with every note, answer, draft and tick", async () => {
  const files = Object.fromEntries(
    readdirSync(releasedFolder, { recursive: true, encoding: "utf8" })
      .filter((path) => /\.\w+$/.test(path))
      .map((path) => [`${folder}/${path.replaceAll("\\", "/")}`, readFileSync(join(releasedFolder, path))]),
  );
  const editor = await startEditor({ folder, files, guides: "all" });
  editor.machine.workspaceState.values = JSON.parse(
    releasedText("memory.json").replaceAll(/(?<=file:\/\/)[^"]*\/club/g, folder),
  );
  const notes = editor.disk.textsUnder(`${folder}/notes/ferries`);
  const window = await editor.openWindow();
  world.answer = choosing(["One Timetable"]);
  await window.run("idsrg.openSession");
  await expectReleasedWork(
    window.page.mainFrame(),
    Object.values(notes)
      .join()
      .match(/(?<=\^)n-\w+/g) ?? [],
  );
  expect(editor.disk.textsUnder(`${folder}/notes/ferries`)).toEqual(notes);
  world.answer = choosing(["Night Boats"]);
  await window.run("idsrg.openSession");
  expect(await window.page.getByRole("textbox", { name: "Question on this point" }).inputValue()).toBe("Half a sent");

  // Progress on a built-in guide has moved from the folder to the person.
  await window.close();
  editor.machine.boot("/elsewhere");
  const { library, paperProgress } = (await editor.openWindow()).services;
  expect(paperProgress.pathIn((await library.session("summer-2021/s2"))!).done).not.toEqual([]);
});
