// axe-core finds no violations in a session or in the UI shared by all simulations, and pop-ups stay where they belong.
// scenarios.test.ts checks each simulation's own diagram.
import { expect, test } from "vitest";
import { openGuidePart, openPoint } from "#test/e2e/path-bar";
import { eventually, everyTool, nodes, options, showDiagram, sideNames, sidePanel } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { findings, themes } from "../findings";
import { openLab, sizes } from "../lab-page";
import { lighthouse, noteOf, onPassage, otherPoint } from "../lighthouse";
import { openSession } from "../session-page";

test("a session is accessible, and its pop-ups stay in place", async () => {
  const notes = [
    noteOf(
      "n-one",
      "# Why\n\n**Half** of the joke, see [the wick](point:own.lamp.2) and $n > 2f$:\n\n- one `x`\n- two #tag\n\n> quoted\n\n| a |\n|--:|\n| 1 |",
    ),
    noteOf("n-two", "Buy oil. #shop", { kind: "todo", target: { session: "own" } }),
    noteOf("n-three", "Which?", { kind: "question", done: true, ...onPassage("A keeper lights the lamp") }),
    noteOf("n-four", "", { kind: "highlight", ...onPassage("Nothing that was written") }),
    noteOf("n-five", "Lost.", onPassage("words that stand nowhere")),
  ];
  const { page, call } = await openSession(lighthouse, { notes });

  await step("with every kind of note and an open editor, in every kind of theme", async () => {
    await openPoint(page, otherPoint);
    await page.locator("[data-note=n-one]").waitFor();
    await page.getByRole("button", { name: `Add note on point ${otherPoint}` }).click();
    await page.getByRole("textbox", { name: "Note on this point" }).fill("Half a thought");
    expect(await findings(page, "the discussion")).toEqual([]);
    await openGuidePart(page);
    expect(await findings(page, "the session")).toEqual([]);
    // axe cannot see CSS custom highlights, so check their contrast here.
    const highlights = ["note-composing", "note-pointed", "note-found"];
    for (const [theme, highlight] of themes.flatMap((theme) => highlights.map((name) => [theme, name] as const))) {
      await wear(page, theme);
      const [letters = 0, ground = 0] = await page
        .locator(".body > p")
        .first()
        .evaluate((words, name) => {
          const { color, backgroundColor } = getComputedStyle(words, `::highlight(${name})`);
          const partsOf = (colour: string): number[] => (colour.match(/[\d.]+/g) ?? []).map(Number);
          const brightness = (colour: string): number =>
            partsOf(colour)
              .slice(0, 3)
              .reduce((sum, part) => sum + part);
          const opacity = partsOf(backgroundColor)[3] ?? 1;
          const paper = getComputedStyle(document.body).backgroundColor;
          return [brightness(color), opacity * brightness(backgroundColor) + (1 - opacity) * brightness(paper)];
        }, highlight);
      expect(Math.abs(letters - ground), `${theme}: red, green and blue of the words in ${highlight}`).toBeGreaterThan(
        250,
      );
    }
    await page.keyboard.press("Escape");
  });

  await step(
    "a card that outgrows the room below its link moves above it, inside a narrow window, until a press outside",
    async () => {
      await page.setViewportSize({ width: 380, height: 700 });
      const link = page.locator(".body p > a[data-lab]:visible").first();
      await page.keyboard.press("Shift");
      await link.evaluate((element) => {
        scrollBy(0, element.getBoundingClientRect().bottom - innerHeight + 120);
        element.focus({ preventScroll: true });
      });
      const card = page.locator(".hover-card:popover-open");
      await card.locator("svg").first().waitFor();
      const fit = () =>
        card.evaluate((element) => {
          const { left, right, top, bottom } = element.getBoundingClientRect();
          const isAbove = bottom < element.previousElementSibling!.getBoundingClientRect().bottom;
          return { isAbove, isInside: left >= 0 && right <= innerWidth && top >= 0 };
        });
      await eventually(fit).toEqual({ isAbove: true, isInside: true });
      await takePicture(page, "popover");
      await page.locator("body").dispatchEvent("pointerdown");
      expect([await card.count(), await link.getAttribute("aria-describedby")]).toEqual([0, null]);
    },
  );

  await step("the selection's toolbar does not follow the reader onto the path", async () => {
    await page.getByText("During watch 3 ").click({ clickCount: 3, position: { x: 9, y: 9 } });
    const toolbar = page.getByRole("toolbar", { name: "Selection" });
    await toolbar.waitFor();
    await call("path", { isOpen: true, done: [] });
    await toolbar.waitFor({ state: "hidden" });
  });
});

test("a simulation's diagram, menus, panels and tools are accessible", async () => {
  const lab = await openLab("lab=paxos&scenario=two-presidents&step=1", sizes.laptop);
  const page = lab.page();
  const check = async (where: string, within?: string): Promise<void> =>
    void expect.soft(await findings(page, where, within === undefined ? {} : { within })).toEqual([]);

  await nodes(lab).first().click();
  await lab.getByRole("menu").waitFor();
  await check("a node's menu");
  await page.keyboard.press("Escape");
  await lab.getByRole("menu").waitFor({ state: "detached" });

  await (await options(lab)).getByRole("button", { name: "Share" }).click();
  await lab.getByRole("menu", { name: "Share" }).waitFor();
  await check("the options and the Share menu");
  await page.keyboard.press("Escape");

  for (const name of sideNames) {
    await sidePanel(lab, name);
    await check(name, ".side-panel");
  }
  for await (const name of everyTool(lab)) await check(name, ".tool-sheet");

  await page.setViewportSize(sizes.wide);
  await showDiagram(lab);
  await check("the diagram in a wide panel");
});
