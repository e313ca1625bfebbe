// The reader is never stranded: Back crosses sessions, and each part of a session shows its own pane.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { isStarted } from "#reading/path/progress";
import { sharedBrowser } from "#test/editor/browser";
import { takePicture } from "#test/editor/picture";
import { standInPaxos } from "#test/e2e/picture-paper";
import { type EditorWindow, startEditor } from "../joined";
import { openReadIt, shipped } from "../session-page";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });

/** Opens the Paxos guide, and scrolls some way into it. */
async function readPaxos() {
  const editor = await startEditor({ guides: "all", viewport: { width: 1018, height: 676 } });
  const window = await editor.openWindow();
  const { page } = await window.openSession(shipped(2).uri);
  await window.act(() => page.evaluate(() => scrollTo(0, 2500)));
  return { window, page, line: await topLine(page) };
}

const topLine = (page: Page): Promise<string | undefined> =>
  page.evaluate(
    () =>
      [...document.querySelectorAll("#page [data-block]")].find((block) => block.getBoundingClientRect().bottom > 0)
        ?.textContent,
  );

const goBack = (window: EditorWindow): Promise<void> =>
  window.act(() => button(window.page, "Back to where you were").click());

test("Back returns from another session's simulations to the line that was being read", async () => {
  const { window, line } = await readPaxos();
  const whereabouts = async () => [window.activeTab.panel.title, await topLine(window.page)];
  await window.run("idsrg.runSimulation", "grpc");
  await window.act(() => window.page.keyboard.press("Escape"));
  await goBack(window);
  expect(await whereabouts(), "from a session that had never been opened").toEqual(["2. Paxos", line]);
  expect(isStarted(window.services.paperProgress.pathIn(shipped(6))), "the visit counts as reading").toBe(false);

  await window.run("idsrg.runSimulation", "grpc");
  await window.run("idsrg.goBack");
  expect(await whereabouts(), "by the key, from an open session").toEqual(["2. Paxos", line]);

  for (const lab of ["grpc", "raft"]) await window.run("idsrg.runSimulation", lab);
  await goBack(window);
  expect(await whereabouts(), "after two simulations in a row").toEqual(["2. Paxos", line]);

  const paxos = window.activeTab;
  await window.run("idsrg.runSimulation", "grpc");
  await window.act(() => paxos.panel.dispose());
  await window.reload();
  await goBack(window);
  expect(await whereabouts(), "after its tab was closed and the window reloaded").toEqual(["2. Paxos", line]);
});

test("Back goes straight to the reading after a long row of simulations", async () => {
  const { window, line } = await readPaxos();
  for (const lab of ["clocks", "grpc", "gfs", "transaction-commit"]) {
    await window.run("idsrg.runSimulation", lab);
    await window.page.locator(".simulation-beside .player:not(#first-paint *)").waitFor();
  }
  const shown = new Set<string>();
  for (const { panel } of window.tabs) panel.onDidChangeViewState(() => panel.active && shown.add(panel.title));
  await goBack(window);
  expect([[...shown], await topLine(window.page)]).toEqual([["2. Paxos"], line]);
});

test("a session that was left for the next simulation returns to its own place", async () => {
  const { window } = await readPaxos();
  await window.run("idsrg.runSimulation", "grpc");
  await button(window.page, "Back to where you were").waitFor();
  const visited = window.activeTab;
  await window.run("idsrg.runSimulation", "raft");
  await window.act(() => window.activeTab.panel.dispose());
  await window.act(() => visited.panel.reveal());
  const traces = () => window.page.locator(".path-back, .entry.is-running").count();
  expect([window.activeTab.panel.title, await traces()]).toEqual([visited.panel.title, 0]);
  await window.reload();
  expect([window.activeTab.panel.title, await traces()]).toEqual([visited.panel.title, 0]);
});

async function jumpTo(window: EditorWindow, section: string): Promise<void> {
  await window.page.locator(".outline summary").click();
  await window.act(() => window.page.locator(".outline").getByRole("link", { name: section }).click());
}

test("a jump with Contents puts the run away, and Back then returns to the later line", async () => {
  const { window, page } = await readPaxos();
  await window.run("idsrg.runSimulation", "paxos");
  await jumpTo(window, "A letter from an old ballot");
  expect(await page.locator(".simulation-beside, .path-back").count()).toBe(0);
  expect(await button(page, "Resume Paxos").count()).toBe(1);
  expect(await page.locator(".outline summary").getAttribute("data-here")).toBe("A letter from an old ballot");
  await window.act(() => page.evaluate(() => scrollBy(0, 300)));
  const line = await topLine(page);
  await window.run("idsrg.runSimulation", "paxos");
  await goBack(window);
  expect(await topLine(page)).toBe(line);
});

test("reading on from an entry leaves the text in place, and is where the next Back returns", async () => {
  const { window } = await readPaxos();
  await window.run("idsrg.runSimulation", "raft");
  const { page } = window;
  await button(page, "Back to where you were").waitFor();
  const block = await page.evaluate(() => {
    scrollBy({ top: 2 * innerHeight, behavior: "instant" });
    const blocks = [...document.querySelectorAll<HTMLElement>("#page [data-block]")];
    const first = blocks.find((each) => each.getBoundingClientRect().top > 0)!;
    return { number: first.dataset["block"], top: first.getBoundingClientRect().top };
  });
  await window.act(() => {});
  const box = await page.locator(`#page [data-block="${block.number}"]`).boundingBox();
  expect([await page.locator(".path-back").count(), box?.y]).toEqual([0, expect.closeTo(block.top, -1)]);
  const line = await topLine(page);
  await window.run("idsrg.runSimulation", "grpc");
  await goBack(window);
  expect([window.activeTab.panel.title, await topLine(window.page)]).toEqual(["Raft", line]);
});

test("each part shows its own pane, and offers to resume the run", async () => {
  const { window, page } = await readPaxos();
  await window.run("idsrg.runSimulation", "paxos");
  for (const part of ["Paper", "Discussion", "Notes", "Guide"]) {
    await window.act(() => button(page, part).click());
    expect(await page.locator(".simulation-beside").count(), part).toBe(0);
    expect(await page.locator(".beside:visible, .guide-stage:visible").count(), part).toBe(1);
    await button(page, /^Resume /).click();
    await page.locator(".simulation-beside .player").waitFor();
  }
});

test("beside a PDF, the way back to a run has its name", async () => {
  const pdf = await standInPaxos(await sharedBrowser());
  const { page, window } = await openReadIt(shipped(2), pdf, { viewport: { width: 790, height: 548 } });
  await page.locator(".read-paper[aria-busy=false]").waitFor();
  await window.run("idsrg.runSimulation", "paxos");
  await page.locator(".simulation-beside .player").waitFor();
  await window.act(() => page.keyboard.press("Escape"));
  await takePicture(page, "resume-beside-pdf");
  const label = button(page, "Resume Paxos").locator("span");
  expect(await label.evaluate(({ clientWidth, scrollWidth }) => scrollWidth - clientWidth)).toBe(0);
});
