// A group's folder, the editor's state for it, and its website's storage, as the code of commit 4a5eeb88 wrote them.
// Never regenerate these files.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame } from "playwright-core";
import { expect } from "vitest";
import { eventually } from "#test/e2e/panels";
import { projectRoot } from "#test/editor/paths";
import { countDoneQuestions, openGuidePart, openPart, openRow } from "#test/e2e/path-bar";

export const releasedFolder = join(projectRoot, "test/support/released/club");

export const releasedText = (name: "memory.json" | "local-storage.json"): string =>
  readFileSync(join(releasedFolder, "..", name), "utf8");

/** Checks that the session "One Timetable" shows its reader's ticks, answers and notes, and ends on its guide. */
export async function expectReleasedWork(reader: Frame, noteIds: readonly string[]): Promise<void> {
  const answer = reader.getByRole("textbox", { name: "My answer" });
  await eventually(() => answer.inputValue()).toBe("Half an ans");
  // Four of the nine ticks are on the stops that now make up the guide.
  expect(await countDoneQuestions(reader)).toBe(1);
  expect(await reader.locator(".path-track .to-guide").textContent()).toMatch(/, done$/);
  await openRow(reader, "question 1, done");
  await eventually(() => reader.getByRole("textbox", { name: "My answer" }).inputValue()).toBe(
    "So that one of them remembers.",
  );
  await openPart(reader, "Paper");
  await eventually(() => reader.locator(".plan-notes").getByRole("img", { name: "done" }).count()).toBe(3);
  await openGuidePart(reader);
  await reader.locator(".prediction .right", { hasText: /The time that was reported.*Right\./s }).waitFor();
  await reader.getByRole("button", { name: /^Show \d+ more/ }).click();
  const shown = () => reader.locator("[data-note]").evaluateAll((cards) => cards.map(({ dataset }) => dataset["note"]));
  expect(noteIds.length).toBeGreaterThan(10);
  await eventually(shown).toEqual(expect.arrayContaining([...noteIds]));
}
