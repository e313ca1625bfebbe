// The history page: changing the model, and following an anomaly by mouse and keyboard.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { historyHostContract, historyPageContract } from "#programs/wire/history";
import { expectVisibleFocus, keysTo } from "#test/e2e/keys";
import { eventually } from "#test/e2e/panels";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { openAlone } from "../page-alone";

const verdict = (page: Page) => page.getByRole("region", { name: "Verdict" }).getByRole("status");
const bar = (page: Page, operation: number) =>
  page.locator(".bar", { has: page.locator("title").filter({ hasText: new RegExp(`^${operation}\\.`) }) });
const option = (page: Page, operation: number) => page.getByRole("option", { name: new RegExp(`^${operation} `) });

const example = (name: string) => ({
  name,
  text: readFileSync(join(projectRoot, "media/examples/histories", name), "utf8"),
});

test("three histories are checked and explored", async () => {
  const { page, call, close } = await openAlone(await sharedBrowser(), {
    app: "history",
    document: { title: "A history", page: "" },
    serves: historyHostContract,
    calls: historyPageContract,
    handlers: { ready: () => example("five-clients.log"), showLine: () => {} },
    viewport: { width: 1050, height: 800 },
  });
  onTestFinished(close);
  await wear(page, "Dark Modern");

  await step("a linearizable history can be sorted by order of effect", async () => {
    await verdict(page).getByText("This history is linearizable, as a register with compare-and-set.").waitFor();
    await page.getByLabel("Sort by order of effect").check();
    await page.getByRole("option", { name: /takes effect 1st/ }).waitFor();
    await takePicture(page, "history-3-holds");
    await page.getByLabel("Sort by order of effect").uncheck();
  });

  await step("a history can be navigated by keyboard", async () => {
    await call("show", example("appending.edn"));
    await verdict(page).getByText("This history is not linearizable, as a key-value store with append.").waitFor();
    await page.getByText("3 of 4 keys are linearizable on their own. Not linearizable: 2.").waitFor();
    const link = page.getByRole("button", { name: "operation 61 (2: read" }).first();
    await keysTo(page, link);
    await expectVisibleFocus(link);
    await page.keyboard.press("Enter");
    await bar(page, 61).and(page.locator(".selected")).waitFor();
    const bars = page.getByRole("application");
    await keysTo(page, bars);
    await page.keyboard.press("ArrowLeft");
    await eventually(() =>
      page.getByRole("listbox").getByRole("option", { selected: true }).getAttribute("id"),
    ).toMatch(/^operation-(?!60$)\d+$/);
    const before = await page.locator(".history-bars").getAttribute("viewBox");
    await page.keyboard.press("+");
    await eventually(() => page.locator(".history-bars").getAttribute("viewBox")).not.toBe(before);
    await takePicture(page, "history-2-keys");
    const list = page.getByRole("listbox");
    await keysTo(page, list);
    await page.keyboard.press("End");
    await option(page, 120).and(page.locator("[aria-selected=true]")).waitFor();
    await eventually(() => list.getAttribute("aria-activedescendant")).toBe("operation-119");
    await page.keyboard.press("Escape");
    await page.getByText("Select an operation in the list or in the timeline.").waitFor();
  });

  await step("a single key can be checked", async () => {
    await page.getByRole("combobox", { name: /^Key/ }).selectOption("1: linearizable");
    await verdict(page).getByText("This history is linearizable, as a key-value store with append.").waitFor();
  });

  await step(
    "a history shows its verdict, syncs the selection between timeline and list, and changes model",
    async () => {
      await call("show", example("late-reader.edn"));
      await verdict(page).getByText("This history is not linearizable, as a register with compare-and-set.").waitFor();
      await page.getByText("These operations form a cycle: each one has to come before the next.").waitFor();
      await takePicture(page, "history-1-violated");

      await page.getByRole("button", { name: "operation 3 (read → 2)" }).first().click();
      await option(page, 3).and(page.locator("[aria-selected=true]")).waitFor();
      await bar(page, 3).and(page.locator(".selected")).waitFor();
      await page.getByText("Operation 3: Client 1 read 2. Called at").waitFor();
      await bar(page, 4).locator(".body").click();
      await option(page, 4).and(page.locator("[aria-selected=true]")).waitFor();
      await option(page, 2).hover();
      await bar(page, 2).and(page.locator(".lit")).waitFor();

      await page.getByRole("combobox", { name: /^Model/ }).selectOption("Sequential consistency");
      await verdict(page).getByText("This history is sequentially consistent.").waitFor();
      await page.getByRole("combobox", { name: /^Model/ }).selectOption("Causal consistency");
      await verdict(page)
        .getByText(/causally consistent/)
        .waitFor();
    },
  );
});
