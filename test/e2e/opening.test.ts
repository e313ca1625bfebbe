// Whatever is clicked in the tree or named in the palette opens beside its own text, before and after a reload.
import type { Frame, Page } from "playwright-core";
import { expect, test } from "vitest";
import { runCommand, webviewFrame } from "#test/editor/drive";
import { UNATTENDED } from "#test/editor/settings";
import { step } from "#test/editor/step";
import { useSession } from "./fixture";
import { storedPanels } from "./memory";
import { clearWorkbench, eventually, openSidebar, row, simulationBeside, standing, unfold } from "./panels";
import { currentPart } from "./path-bar";

const session = useSession({
  // Start here greets only an empty editor, so it would race with the editor's own welcome page.
  settings: { ...UNATTENDED, "workbench.startupEditor": "none", "security.workspace.trust.banner": "never" },
  viewport: { width: 1366, height: 768 },
  files: {},
});

async function inFront(page: Page, number: number): Promise<Frame> {
  await page.locator(".tab.active", { hasText: `${number}. ` }).waitFor();
  return webviewFrame(page, `body:has(.kicker:has-text("Session ${number}")) #screen .path-bar`);
}

async function expectAtPassage(reader: Frame, lab: string, name: string): Promise<void> {
  await simulationBeside(reader).getByRole("heading", { name, exact: true, level: 2 }).first().waitFor();
  await simulationBeside(reader).locator("svg:has(text)").first().waitFor();
  const title = reader.locator(`.entry.is-running[open]:has([data-lab="${lab}"]) h3`);
  const describe = () =>
    title.evaluate((element) => ({
      isAtTop: Math.abs(element.getBoundingClientRect().top - 100) <= 100,
      // Closing Chat makes the editor focus the page anew.
      hasFocus: document.hasFocus() && [element, document.body].some((each) => each === document.activeElement),
      isBlurred: element.closest(".veiled, .solution") !== null,
    }));
  await eventually(describe).toEqual({ isAtTop: true, hasFocus: true, isBlurred: false });
}

const sessionRow = (page: Page, number: number) => row(page, new RegExp(`^Session ${number}:`));
const toggle = (page: Page, number: number) => sessionRow(page, number).locator(".monaco-tl-twistie").click();

const cutOffRows = (page: Page) =>
  page
    .locator(".part.sidebar .monaco-icon-label-container")
    .evaluateAll((labels) =>
      labels.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent),
    );

test("a simulation opens beside its own text, and a row opens what it names", async () => {
  const { page, shot, reload } = session();
  await step("no row of Summer 2021 is cut off", async () => {
    await openSidebar(page);
    await (await webviewFrame(page, ".start-here")).getByRole("link", { name: "Get the season’s readings" }).waitFor();
    for (const number of [1, 2, 3, 4, 5, 6]) {
      await toggle(page, number);
      await row(page, /^Simulations/).waitFor();
      for (const folder of [row(page, /^Related/), row(page, /^Simulations/)])
        if (await folder.isVisible()) await unfold(folder);
      await row(page, /, simulation$/)
        .first()
        .waitFor();
      await shot(`tree-${number}`);
      expect.soft(await cutOffRows(page)).toEqual([]);
      await toggle(page, number);
      await row(page, /^Simulations/).waitFor({ state: "hidden" });
    }
  });
  await step("from the palette, with no session open", async () => {
    await runCommand(page, "Simulation: 3. f4");
    await expectAtPassage(await inFront(page, 3), "f4", "f4");
    await shot("opened-f4");
  });
  await step("by ▷, with another session in front", async () => {
    await sessionRow(page, 2).hover();
    await sessionRow(page, 2).getByRole("button", { name: "Run Simulation" }).click();
    await expectAtPassage(await inFront(page, 2), "paxos", "Paxos");
    expect(await sessionRow(page, 2).getAttribute("aria-label")).not.toMatch(/left|progress/);
  });
  await step("the reader's earlier place is one click away", async () => {
    const reader = await inFront(page, 2);
    await page.keyboard.press("Escape");
    await reader.getByRole("button", { name: "Back to where you were" }).click();
    await inFront(page, 3);
    await page.locator(".tab", { hasText: "2. Paxos" }).click();
    await inFront(page, 2);
    await reader.getByRole("button", { name: /Tea, although/ }).click();
    await reader
      .locator(".body [data-scene]")
      .nth(9)
      .evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
    await row(page, /^Session 2:.* min left/).waitFor();
    await reader.locator(".path-back").waitFor({ state: "detached" });
    const place = await standing(reader);
    await toggle(page, 2);
    await unfold(row(page, /^Simulations/));
    await row(page, /^Multi-Paxos/).click();
    await expectAtPassage(reader, "multi-paxos", "Multi-Paxos");
    await shot("opened-multi-paxos");
    await reader.getByRole("button", { name: "Back to where you were" }).click();
    await eventually(() => standing(reader)).toEqual({
      block: place.block,
      offset: expect.closeTo(place.offset, -0.5),
    });
  });
  await step("Paper wins over the place in the guide, and Space scrolls it", async () => {
    await runCommand(page, "View: Close Editor");
    await inFront(page, 3);
    await row(page, /^Paper.*not downloaded/).click();
    const reader = await inFront(page, 2);
    await reader.locator(".split-text:focus").waitFor();
    await page.keyboard.press("Space");
    await eventually(() => reader.locator(".split-text").evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
    expect(await currentPart(reader).textContent()).toBe("Paper");
  });
  await step("after a reload, the session is still unfolded, and a hidden tab is reused", async () => {
    await reload("2-part-time-parliament");
    await inFront(page, 2);
    await row(page, /^Guide, \d+ min left/).waitFor();
    await runCommand(page, "Simulation: Erasure coding");
    await expectAtPassage(await inFront(page, 3), "durability", "Erasure coding");
    expect(await page.locator(".tab").count()).toBe(2);
  });
});

const sample = [
  { command: "Simulation: In-context learning", lab: "in-context", name: "In-context learning", number: 1 },
  { command: "Simulation: 4. Spanner", lab: "spanner", name: "Spanner", number: 4 },
  { command: "Simulation: TrueTime", lab: "truetime", name: "TrueTime", number: 4 },
];

test.each(sample)("$name opens at the same screen from everywhere", async ({ command, lab, name, number }) => {
  const { page, shot, reload } = session();
  const screen = async (): Promise<readonly string[]> => {
    const reader = await inFront(page, number);
    await simulationBeside(reader).getByRole("heading", { name, exact: true, level: 2 }).first().waitFor();
    await simulationBeside(reader).locator("svg:has(text)").first().waitFor();
    return reader
      .locator(".simulation-beside, .run-column")
      .locator(".lab-header [aria-current], .turn-suggestion, label")
      .allTextContents();
  };
  const launch = async (): Promise<readonly string[]> => {
    await runCommand(page, command);
    await expectAtPassage(await inFront(page, number), lab, name);
    return screen();
  };
  await openSidebar(page);
  await clearWorkbench(page);
  const first = await launch();
  expect(first).not.toEqual([]);
  await shot(`opened-${lab}`);
  await step("from the top of its own session", async () => {
    await (await inFront(page, number)).getByRole("button", { name: "Start of the guide" }).click();
    expect(await launch()).toEqual(first);
  });
  await step("from another session", async () => {
    await sessionRow(page, 6).click();
    const other = await inFront(page, 6);
    // The editor hands a new tab the focus a little later, and might otherwise do so after the command has run.
    await other.waitForFunction(() => document.hasFocus() && !document.querySelector("#first-paint"));
    expect(await launch()).toEqual(first);
  });
  await step("after a reload", async () => {
    // The run may have been stored while the other tab was in front, so wait for the order of the tabs as well.
    await eventually(() => storedPanels(page)).toContain(`"lab":"${lab}"`);
    await reload(`"mru":[0,1]`);
    expect(await screen()).toEqual(first);
    await (await inFront(page, number)).locator(".entry.is-running[open]").waitFor();
    expect(await launch()).toEqual(first);
  });
  expect(await sessionRow(page, number).getAttribute("aria-label")).not.toMatch(/left|progress/);
});
