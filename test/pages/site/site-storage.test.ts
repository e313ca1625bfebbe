// What a website keeps in a member's browser: data from version 0.3, and one record per paper across pages and tabs.
import { cpSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { type PreviewServer, startPreviewServer } from "#programs/site/preview-server";
import { prepareSite } from "#programs/site/publishing";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { WAIT_MS } from "#test/editor/timeouts";
import { expectReleasedWork, releasedFolder, releasedText } from "#test/support/released/samples";
import { moveAsOrganiser } from "#test/programs/site/publishable";
import { siteProject } from "#test/support/site-project";
import { eventually } from "#test/e2e/panels";
import { openGuidePart, openPart, openRow } from "#test/e2e/path-bar";

const { root, season, out } = siteProject();
let preview: PreviewServer;

beforeAll(async () => {
  cpSync(releasedFolder, root, { recursive: true });
  const folders = [season, join(root, "sessions/ferries")];
  for (const folder of folders) await moveAsOrganiser(folder, Date.now(), folders);
  await (await prepareSite({ folders, out, installation: projectRoot })).write();
  preview = await startPreviewServer(out);
});
afterAll(() => {
  preview.dispose();
  rmSync(root, { recursive: true });
});

/** Returns a function that opens a tab. The keys of `stored` are those of a site at /club/. */
async function browserWith(stored: Readonly<Record<string, string>>): Promise<(path: string) => Promise<Page>> {
  const { origin, pathname } = new URL(preview.url);
  const localStorage = Object.entries(stored).map(([key, value]) => ({ name: key.replace("/club/", pathname), value }));
  const storageState = { cookies: [], origins: [{ origin, localStorage }] };
  const context = await (await sharedBrowser()).newContext({ storageState, reducedMotion: "reduce" });
  context.setDefaultTimeout(WAIT_MS);
  onTestFinished(() => context.close());
  return async (path) => {
    const page = await context.newPage();
    await page.goto(preview.url + path);
    return page;
  };
}

test("storage from version 0.3 opens with every note, answer, draft and tick", async () => {
  const stored = JSON.parse(releasedText("local-storage.json")) as Record<string, string>;
  const page = await (await browserWith(stored))("sessions/ferries/f1.html#/path");
  const notes = JSON.parse(stored["idsrg /club/sessions/ferries/f1.html notes"]!) as readonly { id: string }[];
  await expectReleasedWork(
    page.mainFrame(),
    notes.map(({ id }) => id),
  );
  expect(await page.getByRole("textbox", { name: "Question on this point" }).inputValue()).toBe("Half a sent");
});

test("a group's session and its paper's guide share their progress and notes, in two tabs", async () => {
  const earlier = JSON.stringify({ isOpen: false, done: ["read:ongaro-raft/5.2"] });
  const aside = { id: "n-1", kind: "note", done: false, target: { session: "" }, body: "SECRET #private" };
  const open = await browserWith({
    "idsrg /club/guides/classics/raft.html path": earlier,
    "idsrg /club/sessions/spring/consensus.html notes": JSON.stringify([{ ...aside, created: "", modified: "" }]),
  });
  const session = await open("sessions/spring/consensus.html#/path");
  await openPart(session, "Paper");
  await session.getByRole("heading", { name: /§5\.2.*done/ }).waitFor();

  const guide = await open("guides/classics/raft.html#/path");
  await openRow(guide, "question 1");
  await guide.getByRole("textbox", { name: "My answer" }).fill("A majority is not enough.");
  await guide.getByRole("button", { name: "Show our answer" }).press("Enter");
  await openRow(session, "question 1, done");
  await eventually(() => session.getByRole("textbox", { name: "My answer" }).inputValue()).toBe(
    "A majority is not enough.",
  );

  await openGuidePart(session);
  const [download] = await Promise.all([
    session.waitForEvent("download"),
    session.getByRole("button", { name: "Export my notes" }).click(),
  ]);
  expect(readFileSync(await download.path(), "utf8")).toContain("A majority is not enough.");
  expect(readFileSync(await download.path(), "utf8")).not.toContain("SECRET");
  await session.getByText("Leaves out 1 private note.").waitFor();
});

test("a member's own note is rendered like a shared one", async () => {
  const note = { id: "n-1", kind: "note", done: false, target: { session: "f1" }, created: "", modified: "" };
  const body = String.raw`**Half** is $\frac{n}{2}$ ![Far](https://example.org/a.png)`;
  const open = await browserWith({ "idsrg /club/sessions/ferries/f1.html notes": JSON.stringify([{ ...note, body }]) });
  const shown = (await open("sessions/ferries/f1.html#/brief")).locator(".brief .note-body");
  await shown.locator("mfrac").waitFor();
  expect([await shown.locator("strong").textContent(), await shown.locator("img").count()]).toEqual(["Half", 0]);
});
