// "Start here" is legible in the common sizes of window, to a newcomer and to a reader who comes back.
import { join } from "node:path";
import { expect, test } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { pathNotStarted } from "#reading/path/progress";
import { progressChanges } from "#reading/path/progress-changes";
import { guideStep } from "#reading/path/steps";
import { bundle } from "../legibility/inspect";
import { wear } from "../player/colours";
import { type EditorWindow, startEditor } from "../joined";
import { shipped } from "../session-page";

/** The room for a tab in four common windows: between the sidebar and Chat, beside the sidebar alone, and without. */
const sizes = [
  [1138, 640],
  [1280, 720],
  [1366, 768],
  [1920, 1080],
].flatMap(([width = 0, height = 0]) => [648, 348, 48].map((bars) => ({ width: width - bars, height: height - 92 })));

/** With SHOTS=folder, also saves a picture of each size. */
async function faultsOf(window: EditorWindow, name: string): Promise<readonly string[]> {
  await window.run("idsrg.startHere");
  const { page } = window;
  await wear(page, "Light Modern");
  await page.locator(".opening-stage .stage-picture svg").first().waitFor();
  const script = await bundle("test/pages/legibility/start-faults.ts", "start");
  const faults: string[] = [];
  for (const size of sizes) {
    await page.setViewportSize(size);
    await window.act(() => page.evaluate(() => document.fonts.ready));
    const found = await page.evaluate<readonly string[]>(`${script}; start.findStartFaults()`);
    faults.push(...found.map((fault) => `At ${size.width}×${size.height}: ${fault}`));
    const folder = process.env["SHOTS"];
    if (folder) await page.screenshot({ path: join(folder, `start-${name}-${size.width}.png`) });
  }
  return faults;
}

test("a newcomer can read all of it, and its cards have the whole width", async () => {
  const window = await (await startEditor({ guides: "all" })).openWindow();
  expect(await faultsOf(window, "new")).toEqual([]);
});

test("so can a reader with sessions in progress and open questions", async () => {
  const window = await (await startEditor({ guides: "all" })).openWindow();
  await window.act(async ({ library, paperProgress, notes }) => {
    for (const number of [5, 4, 1, 2]) {
      const entry = (await library.session(shipped(number).uri))!;
      const begun = { ...pathNotStarted, at: guideStep.id };
      await paperProgress.change(entry, progressChanges(pathNotStarted, begun));
      await new GatheredNotes(notes, library).addAll(
        entry,
        (["note", "question", "question", "todo"] as const).map((kind, at) => ({
          id: `n-${number}${at}`,
          kind,
          body: `Why ${at}?`,
          done: false,
          created: "2021-07-01T10:00:00Z",
          modified: "2021-07-01T10:00:00Z",
          target: { session: entry.session.id },
        })),
      );
    }
  });
  expect(await faultsOf(window, "used")).toEqual([]);
  expect(await window.page.locator(".start-work").first().textContent()).toContain("2 open questions");
});

test("the picture's title gives way as soon as the rule is crossed out", async () => {
  const window = await (await startEditor({ guides: "all" })).openWindow();
  await window.run("idsrg.startHere");
  const { page } = window;
  await page.locator(".opening-stage .stage-frame:not(.scene-cover)").waitFor();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const titles = await page.getByRole("switch").evaluate((toggle: HTMLElement) => {
    const title = () => document.querySelector(".stage-headline")?.textContent;
    const before = title();
    toggle.click();
    return [before, title()];
  });
  expect(titles).toEqual(["Rome gives up its coffee", "The same run, without the rule"]);
});
