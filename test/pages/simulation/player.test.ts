// Layout-dependent behaviour of the player, in a real browser without an editor, at wide and narrow widths.
import type { Locator, Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import {
  eventually,
  options,
  act,
  breakRule,
  pauseAtMove,
  runName,
  showDiagram,
  tool,
  transport,
} from "#test/e2e/panels";
import { sharedBrowser } from "#test/editor/browser";
import { openPlayer } from "../player/open";
import { go, openLab } from "../lab-page";
import { findLab } from "#simulations/index";
import { step } from "#test/editor/step";

/** The narrowest wide layout, and a single column above and below the last breakpoint. */
const widths = [880, 600, 376] as const;

let page: Page;

async function open(asked: string, width: number): Promise<void> {
  page = (await openLab(asked, { width, height: width < 820 ? 1000 : 800 })).page();
}

const button = (name: string | RegExp): Locator => page.getByRole("button", { name });
const press = (name: string): Promise<void> => transport(page.mainFrame(), name).click();

/** Returns the page coordinates and sizes of the player's main parts, and the horizontal overflow. */
const places = (): Promise<string> =>
  page.evaluate(() => {
    const boxOf = (name: string): DOMRect => document.querySelector(name)?.getBoundingClientRect() ?? new DOMRect();
    const round = (...all: readonly number[]): string => all.map(Math.round).join(" ");
    return [
      `sideways ${document.documentElement.scrollWidth - document.documentElement.clientWidth}`,
      ...[
        ".lab-header",
        ".side-panel",
        ".pictures",
        ".stage-pane",
        ".space-time-scroll",
        ".timeline",
        ".transport",
      ].map((name) => {
        const { x, y, width, height } = boxOf(name);
        return `${name} ${round(x + scrollX, y + scrollY, width, height)}`;
      }),
    ].join("\n");
  });

test("a mouse that enters the page can answer a question immediately", async () => {
  const fresh = await openPlayer(await sharedBrowser(), "lab=paxos&scenario=two-presidents");
  onTestFinished(() => fresh.close());
  await fresh.emulateMedia({ reducedMotion: "reduce" });
  // Keep the grace period from expiring, however slow the machine is.
  await fresh.evaluate(() => {
    const now = performance.now.bind(performance);
    performance.now = () => now() + 3_600_000;
  });
  await fresh.keyboard.press("End");
  await fresh.getByRole("button", { name: "It votes." }).click();
  await eventually(() => fresh.locator(".caption.is-answer").count()).toBe(1);
});

test.each(widths)("at %i pixels, the layout never shifts", async (width) => {
  await open("lab=paxos&scenario=two-presidents", width);
  const lab = page.mainFrame();
  await step(
    "a question appears under the pointer, is not answered by a double click, and is then answered",
    async () => {
      const before = await places();
      const asked = page.getByRole("group", { name: "What happens next?" });
      for (let keyStep = 0; keyStep < 2; keyStep++) await press("Next");
      await page.locator("button.next").dblclick();
      await asked.waitFor();
      expect([await page.locator(".caption.is-answer").count(), await places()]).toEqual([0, before]);
      expect((await asked.getByRole("heading").boundingBox())?.y).toBeGreaterThanOrEqual(0);
      await asked.getByRole("button", { name: "It votes." }).click();
      await page.locator(".caption.is-answer").waitFor();
      expect(await places()).toBe(before);
    },
  );
  await step("stepping past the end, and back to the start", async () => {
    await go(lab, "lab=paxos&scenario=one-president");
    await page.keyboard.press("End");
    const before = await places();
    for (const key of ["ArrowRight", "Home"]) {
      await page.keyboard.press(key);
      expect(await places(), key).toBe(before);
    }
    expect(await page.locator(".notice").count()).toBe(0);
  });
  await step("the diagram's layers, its steps and a selected event", async () => {
    await go(lab, "lab=clocks&scenario=three-ask");
    await showDiagram(lab);
    const before = await places();
    for (const name of ["Happened before", "Total order"]) await button(new RegExp(`^${name}`)).click();
    for (const key of ["Escape", ...Array<string>(6).fill("ArrowRight"), "e"]) {
      await page.keyboard.press(key);
      expect(await places(), key).toBe(before);
    }
  });
});

test("a menu that opens under a resting pointer keeps its focus until the pointer moves", async () => {
  await open("lab=paxos&scenario=b3-bites&moment=b3-bites", 1100);
  const message = page.locator(".hit.for-packet").first();
  await message.press("Enter");
  await page.getByRole("menuitem").last().hover();
  await page.keyboard.press("Escape");
  await message.focus();
  await page.keyboard.press("Enter");
  const items = page.getByRole("menuitem");
  await items.first().waitFor();
  await eventually(() => items.first().evaluate((item) => item === document.activeElement)).toBe(true);
  await items.last().hover({ position: { x: 9, y: 9 } });
  await eventually(() => items.first().evaluate((item) => item === document.activeElement), "moved, it does").toBe(
    false,
  );
});

test("“About this simulation” links to the scenarios, inline and by keyboard", async () => {
  await open("lab=paxos&tab=guide", 1100);
  const { title } = findLab("paxos")!.scenarios.find(({ id }) => id === "b3-bites")!;
  const link = page.getByRole("link", { name: title });
  const lines = await link.evaluate(
    (element) => [getComputedStyle(element).display, element.closest("p")?.textContent?.length ?? 0] as const,
  );
  expect(lines[0]).toBe("inline");
  await link.focus();
  await page.keyboard.press("Enter");
  await eventually(() => runName(page.mainFrame()).textContent()).toBe(title);
  expect(await page.getByText(/replaced your previous run/).count(), "nothing of the reader's was replaced").toBe(0);
});

test("a measure's curve shows values on hover, seeks on click and announces its value while stepping", async () => {
  await open("lab=paxos&tab=measures", 1100);
  const curve = page.getByRole("slider", { name: "Messages sent, over the run" });
  expect(await curve.getAttribute("aria-valuetext")).toBe("0 messages, at the start, 0.0 min");
  await curve.scrollIntoViewIfNeeded();
  const box = await curve.boundingBox();
  if (!box) throw new Error("The curve is nowhere.");
  await page.mouse.move(box.x + box.width - 24, box.y + 60);
  await page.getByText(/^Values after step 17,/).waitFor();
  await page.locator("figure").filter({ hasText: "Messages sent" }).getByText("16 messages").waitFor();
  await page.mouse.click(box.x + box.width - 24, box.y + 60);
  await eventually(() => page.getByRole("slider", { name: "Position in the run" }).inputValue()).toBe("17");
  await curve.focus();
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  await eventually(() => curve.getAttribute("aria-valuetext")).toMatch(/^4 messages, after step 1, /);
});

test("a comparison exports as SVG, and its axis labels do not touch the divergence line", async () => {
  await open("lab=paxos&scenario=two-presidents&step=3", 1100);
  await act(page.mainFrame(), button(/^Message /).last(), /^Drop/);
  await pauseAtMove(page.mainFrame());
  await page.keyboard.press("c");
  await page.getByRole("group", { name: "Two runs compared" }).waitFor();
  const touching = await page.evaluate(() => {
    const boxes = (name: string): readonly DOMRect[] =>
      [...document.querySelectorAll(name)].map((each) => each.getBoundingClientRect());
    const lines = boxes(".one-picture .divergence");
    const touch = (a: DOMRect, b: DOMRect): boolean =>
      a.left - 8 < b.right && b.left < a.right + 8 && a.top < b.bottom && b.top < a.bottom;
    return {
      lines: lines.length,
      touching: boxes(".one-picture .axis text").filter((text) => lines.some((line) => touch(line, text))).length,
    };
  });
  expect(touching).toEqual({ lines: 2, touching: 0 });
  await options(page.mainFrame());
  await button("Share").click();
  await page.getByRole("menuitem", { name: /^Export Diagram as SVG/ }).click();
  await page.getByText("Saved paxos-two-presidents-compared.").waitFor();
  const { data } = await page.evaluate(
    () => (window as unknown as { readonly exported: { readonly data: string } }).exported,
  );
  for (const words of ["This run: Two presidents, no progress", "Other run: before"]) expect(data).toContain(words);
  expect(data).not.toMatch(/class=|var\(/);
});

test("a rule can be broken from its row, again and again, and only then does the card show a verdict", async () => {
  await open("lab=paxos&scenario=one-president", 1100);
  const lab = page.mainFrame();
  const verdict = page.locator("button.verdict");
  expect(await verdict.count()).toBe(0);
  for (const [id, name] of [
    ["B2", "Quorums overlap"],
    ["promise", "Keep your promise"],
  ] as const) {
    await breakRule(lab, id);
    await eventually(() => runName(lab).textContent()).toBe(`Without “${name}”: the shortest run that fails`);
    await page.locator(".player.narrated .caption.is-violation").waitFor();
    const slider = page.getByRole("slider", { name: "Position in the run" });
    expect(await slider.inputValue(), "at the violation").toBe(await slider.getAttribute("max"));
  }
  await page.locator(".story-card").getByRole("button", { name: "fails: “Consistency”" }).waitFor();
  await page.keyboard.press("Home");
  await verdict.waitFor({ state: "detached" });
});

test("a simulation without a network offers its actions by name, and shows their results", async () => {
  await open("lab=cleaner&scenario=your-turn", 421);
  const next = page.getByRole("group", { name: "Requests" });
  for (const happens of ["Let a month pass", "Save the report", "Run the cleaner"])
    await next.getByRole("button", { name: happens }).click();
  await page.getByRole("heading", { name: /^Done: / }).waitFor();
  const tables = await tool(page.mainFrame(), "Tables and charts");
  expect(await tables.getByRole("row", { name: /^day 0/ }).textContent()).toContain("removed");
  await tool(page.mainFrame(), "Check every run");
  await page.getByText("Searches every state of a small configuration,").waitFor();
});

test("a request that was just clicked does not become another under the pointer", async () => {
  await open("lab=one-copy&scenario=late&step=0&tab=rules", 700);
  const request = (name: string) => page.getByRole("group", { name: "Requests" }).getByRole("button", { name });
  await request("Cut the link").dblclick();
  expect(await request("Cut the link").isDisabled()).toBe(true);
  await page.mouse.move(0, 0);
  await request("Heal the link").waitFor();
});

test("a link to a rule plays a run that fails without it", async () => {
  await open("lab=spanner&moment=without-wait", 500);
  await runName(page)
    .getByText(/^Without “Commit wait”/)
    .waitFor();
  expect(await page.getByText("Looking for a run").count()).toBe(0);
});
