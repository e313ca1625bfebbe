// A lesson's first screen has few controls, and the others appear when they are first of use.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { options, showAllControls, simulationBeside } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { wear } from "../player/colours";
import { startEditor } from "../joined";

/** The page of a 1366×768 editor. */
const viewport = { width: 1018, height: 671 };

/** Half of the 41 that Raft's first screen once had. */
const CONTROLS_MAX = 20;

/** Names the links, buttons and fields in the window, including the transparent buttons over the picture. */
const controlsOn = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll<HTMLElement>("a[href], button, input, select, textarea, summary")]
      .filter((control) => {
        const { top, bottom, width } = control.getBoundingClientRect();
        return control.checkVisibility({ visibilityProperty: true }) && width > 0 && bottom > 0 && top < innerHeight;
      })
      .map((control) => (control.ariaLabel ?? control.textContent).trim()),
  );

async function runCommand(lab: string) {
  const editor = await startEditor({ guides: "all", viewport });
  const window = await editor.openWindow();
  await window.inHost(() => window.execute(`idsrg.runSimulation.${lab}`));
  const page = await window.activeTab.loaded();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await wear(page, "Dark Modern");
  await page.locator("#first-paint").waitFor({ state: "detached" });
  await page.locator(".run-column .turn-suggestion").waitFor();
  await editor.settled();
  return { page, pane: simulationBeside(page), article: page.locator(".run-column") };
}

const tools = ["Runs", "Rules", "Write a value"];
const transport = ["Position in the run", "Undo", "Start over"];

test("Raft's first screen has few controls, and the lesson adds the others as it goes", async () => {
  const { page, pane, article } = await runCommand("raft");
  await takePicture(page, "first-screen");
  const first = await controlsOn(page);
  expect(first.length, first.join(", ")).toBeLessThanOrEqual(CONTROLS_MAX);
  expect(first).toEqual(expect.arrayContaining(["Make it work", "Break it", "Invent it", "Write x=2", "Close"]));
  const picture = await pane.locator(".pictures").boundingBox();

  await article.getByRole("button", { name: "Write x=2" }).click();
  await pane.getByRole("button", { name: "Undo" }).waitFor();
  await takePicture(page, "first-move");
  const second = await controlsOn(page);
  expect(second).toEqual(expect.arrayContaining([...transport, "Link S1–S2", "Find"]));
  expect(second.filter((name) => tools.includes(name))).toEqual([]);
  expect(await pane.locator(".pictures").boundingBox()).toEqual(picture);

  const main = article.locator(".turn-suggestion:not(:text('Play on'))").last();
  while ((await main.textContent()) !== "Now break it") {
    expect((await controlsOn(page)).filter((name) => tools.includes(name))).toEqual([]);
    const passages = await article.locator(".lesson-passage").count();
    await main.click();
    await article.locator(".lesson-passage").nth(passages).waitFor();
  }
  expect(await controlsOn(page)).toEqual(expect.arrayContaining(tools));
});

test("the ⋯ menu leads to every control before the first move", async () => {
  const { page, pane } = await runCommand("raft");
  await (await options(pane)).getByRole("button", { name: "Rules", exact: true }).waitFor();
  await showAllControls(pane);
  expect(await controlsOn(page)).toEqual(expect.arrayContaining([...tools, ...transport, "Link S1–S2"]));
});

test("a move of the reader's own ends the lesson's restraint", async () => {
  const { page, pane } = await runCommand("raft");
  await pane.getByRole("button", { name: /^Node S3/ }).click();
  await pane.getByRole("button", { name: "Undo" }).waitFor();
  expect(await controlsOn(page)).toEqual(expect.arrayContaining([...tools, ...transport]));
});

test.each([
  ["kafka", "Produce a message"],
  ["f4", "Read the photo"],
])("%s has one button for its first move", async (lab, move) => {
  const { page, pane } = await runCommand(lab);
  expect(await page.getByRole("button", { name: move }).count()).toBe(1);
  expect(await pane.locator(".request-row button, .turn-prompt").count()).toBe(0);
});
