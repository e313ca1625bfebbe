// Notes under their paragraphs in one column, and the work that typing one costs.
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { MainThread } from "#test/editor/main-thread";
import { restyledElements } from "#test/editor/trace";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { longIsland } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { type Block, journal, setPaper } from "#test/support/papers/set-paper";
import { home } from "#test/support/stand-in/window";
import { noteOf } from "../lighthouse";
import { highlighted, isInView, isStream, line, select, sheet, shownPage, textIsRead, useTool } from "../paper-parts";
import { openPaper, openPdf, pdfPath } from "../session-page";

const viewport = { width: 520, height: 900 };
const paragraph = (first: string, last: string): Block => ({
  kind: "text",
  text: `${first} cross the sound twice a day, and carry the requests of both offices in one sealed bag, which nobody opens before the boat has tied up at the ${last}.`,
});
const opening: readonly Block[] = [
  { kind: "heading", text: "Crossings" },
  paragraph("Ferries", "quay"),
  paragraph("Barges", "wharf"),
  paragraph("Yachts", "jetty"),
];
const paperOf = (paragraphs: number) =>
  makePdf(setPaper([...opening, ...longIsland(paragraphs)], journal), {
    links: [1, 8].map((page) => ({ page, box: [60, 668, 140, 682], to: 3 })),
  });
const noteOn = (quotation: string, body: string) =>
  noteOf(`n-${quotation.toLowerCase()}`, body, {
    target: { session: "" },
    citation: { reading: "island", page: "133", quotation: `${quotation} cross the sound` },
  });
const notes = [noteOn("Ferries", "Who seals it?"), noteOn("Barges", "How slow are they?")];
const card = (page: Page, text: string) => page.locator(".inline-notes .note", { hasText: text });
const topOf = async (element: Locator) => (await element.boundingBox())!.y;
const bottomOf = (element: Locator) => element.evaluate((own) => own.getBoundingClientRect().bottom);

test("a note sits under its paragraph, for the eye, the keyboard and a screen reader", async () => {
  const { page, editor, call } = await openPaper(paperOf(0), { viewport, notes });
  await editor.settled();
  const { cdp } = await MainThread.of(page);
  const first = card(page, "Who seals it?");

  await step("the card covers no text", async () => {
    expect(await topOf(first)).toBeGreaterThan(await bottomOf(line(page, "quay")));
    expect(await bottomOf(first)).toBeLessThan(await topOf(line(page, "Barges")));
    const mark = page.locator("[data-highlight=note-note][data-text^=Barges] > div");
    expect(Math.abs((await topOf(mark)) - (await topOf(line(page, "Barges"))))).toBeLessThan(4);
    expect(await runAxe(page.mainFrame())).toEqual([]);
  });

  await step("the accessibility tree has it there too", async () => {
    const { nodes } = await cdp.send("Accessibility.getFullAXTree");
    const byId = new Map(nodes.map((node) => [node.nodeId, node]));
    const spoken = (id: string): string => {
      const { role, name, childIds = [] } = byId.get(id) ?? {};
      return role?.value === "StaticText" ? String(name?.value) : childIds.map(spoken).join(" ");
    };
    const words = spoken(nodes[0]!.nodeId).match(/quay|Who seals|wharf|How slow|jetty/g);
    expect(words?.slice(0, 5)).toEqual(["quay", "Who seals", "wharf", "How slow", "jetty"]);
    await cdp.send("Accessibility.disable");
  });

  await step("Tab goes down the column, and Shift+Tab back up", async () => {
    const visit = async (key: string): Promise<readonly string[]> => {
      const stops = new Set<string>();
      for (let presses = 0; presses < 30; presses++) {
        await page.keyboard.press(key);
        const stop = await page.evaluate(async () => {
          await new Promise((resolve) => setTimeout(resolve));
          const focused = document.activeElement?.closest(".sheets *");
          return focused && (focused.closest<HTMLElement>("[data-note]")?.dataset["note"] ?? "link");
        });
        if (!stop) break;
        stops.add(stop);
      }
      return [...stops];
    };
    await page.locator(".sheets").focus();
    expect(await visit("Tab")).toEqual(["n-ferries", "link", "n-barges"]);
    expect(await visit("Shift+Tab")).toEqual(["n-barges", "link", "n-ferries"]);
  });

  await step("a click below an editor closes it without moving the clicked words", async () => {
    await page.locator(".sheets").evaluate((sheets) => sheets.scrollTo(0, 150));
    await card(page, "How slow").locator("[data-edit]").press("Enter");
    await page.keyboard.type(" Very.");
    await editor.settled();
    const before = await topOf(line(page, "jetty"));
    await line(page, "jetty").click();
    await editor.settled();
    expect(await page.locator(".note-editor").count()).toBe(0);
    expect(Math.abs((await topOf(line(page, "jetty"))) - before)).toBeLessThan(2);
  });

  await step("deleting a note closes its gap, and leaves the focus on the pages", async () => {
    await first.locator("[data-edit]").focus();
    await first.getByRole("button", { name: "Delete" }).press("Enter");
    await editor.settled();
    expect((await topOf(line(page, "Barges"))) - (await bottomOf(line(page, "quay")))).toBeLessThan(20);
    expect(await page.locator(".sheets:focus").count()).toBe(1);
  });

  await step("a digit highlights the selection in its colour, and Find starts from the selection", async () => {
    const words = await line(page, "Yachts").innerText();
    await select(page, "Yachts");
    await page.getByRole("toolbar", { name: "Selection" }).waitFor();
    await page.keyboard.press("2");
    await editor.settled();
    expect(await highlighted(page, "green")).toEqual([words]);
    await select(page, "Yachts");
    await page.keyboard.press("Control+f");
    await page.getByRole("search").getByText("1 of 1").waitFor();
    expect(await page.getByRole("searchbox").inputValue()).toBe(words);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Escape");
  });

  await step("an area is resized by a handle, and its note moves under it", async () => {
    const drag = async (x: number, y: number, across: number, down: number): Promise<void> => {
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move(x + across, y + down);
      await page.mouse.up();
      await editor.settled();
    };
    await useTool(page, "Write a note on an area");
    await drag(100, 500, 200, 60);
    await page.keyboard.type("Too short");
    await page.keyboard.press("Control+Enter");
    await editor.settled();
    const area = page.locator(".area-mark").first();
    const before = (await area.boundingBox())!;
    const topOnPage = before.y - (await topOf(sheet(page, 1)));
    await card(page, "Too short").getByRole("button", { name: "Adjust" }).press("Enter");
    await page.locator(".sheets").evaluate((sheets) => sheets.scrollBy(0, 40));
    await editor.settled();
    await drag(before.x + before.width, before.y + before.height - 40, 50, 200);
    const after = (await area.boundingBox())!;
    expect([after.x, after.width]).toEqual([expect.closeTo(before.x, -1), expect.closeTo(before.width + 50, -1)]);
    expect(after.y - (await topOf(sheet(page, 1)))).toBeCloseTo(topOnPage, -1);
    expect(after.height).toBeGreaterThan(before.height + 50);
    expect(await topOf(card(page, "Too short"))).toBeGreaterThan(after.y + after.height - 2);
  });

  await step("the mouse's Back and Forward buttons retrace a jump", async () => {
    await call("showPaper", { reading: "island", place: "p. 135" });
    await editor.settled();
    for (const [button, number] of [
      ["back", "133"],
      ["forward", "135"],
    ] as const) {
      for (const type of ["mousePressed", "mouseReleased"] as const)
        await cdp.send("Input.dispatchMouseEvent", { type, button, x: 250, y: 400, clickCount: 1 });
      await editor.settled();
      expect(await shownPage(page)).toBe(number);
    }
  });
});

test("a note that is opened from elsewhere is in view, although its paragraph runs on beyond the window", async () => {
  const text = `Ferries cross the sound twice a day, ${"and the bag stays sealed until the boat has tied up, ".repeat(42)}at last.`;
  const pdf = makePdf(
    setPaper(
      [
        { kind: "heading", text: "Crossings" },
        { kind: "text", text },
      ],
      journal,
    ),
  );
  const { page, editor, call } = await openPaper(pdf, {
    viewport: { width: 760, height: 420 },
    notes: notes.slice(0, 1),
  });
  await textIsRead(page);
  await editor.settled();
  expect(await isInView(card(page, "Who seals it?"))).toBe(false);
  await call("showPaper", { reading: "island", note: "n-ferries" });
  await editor.settled();
  expect(await isInView(card(page, "Who seals it?"))).toBe(true);
});

test("a passage stays in sight while its note is written, whatever cards its paragraph has", async () => {
  const sketch = '<svg xmlns="http://www.w3.org/2000/svg" width="600" height="400"><circle r="400" fill="teal"/></svg>';
  const { page, editor, call } = await openPaper(paperOf(2), {
    viewport: { width: 520, height: 520 },
    notes: [noteOn("Ferries", `Who seals it?\n\n![[sketch.svg]]\n\n${"- And then?\n".repeat(6)}`)],
    files: { [`${home}/sketch.svg`]: sketch },
  });
  await textIsRead(page);
  const picture = card(page, "Who seals it?").locator("img[src]");
  await picture.evaluate((image: HTMLImageElement) => image.decode());
  await editor.settled();
  expect.soft((await picture.boundingBox())!.height).toBeLessThan(150);

  await line(page, "quay").scrollIntoViewIfNeeded();
  await select(page, "quay");
  await call("compose", { kind: "note" });
  await page.locator(".note-editor > textarea").fill("Which one?");
  await editor.settled();
  await takePicture(page, "notes-second-editor");
  expect.soft(await isInView(line(page, "quay"))).toBe(true);
  expect.soft(await page.locator(".note-editor .note-quote", { hasText: "quay" }).isVisible()).toBe(true);
  expect.soft(await bottomOf(page.locator(".note-editor"))).toBeLessThan(await topOf(card(page, "Who seals it?")));

  await page.keyboard.press("Control+Enter");
  await editor.settled();
  expect(await topOf(card(page, "Which one?"))).toBeGreaterThan(await bottomOf(card(page, "Who seals it?")));
});

test("an answered question folds into a pin, and opens by click and by keyboard", async () => {
  const question = { ...noteOn("Ferries", "Who seals it?"), kind: "question" } as const;
  const { page, editor } = await openPaper(paperOf(0), { viewport, notes: [question] });
  const slot = page.locator("[id^=paper-slot]", { hasText: "Who seals it?" });
  const opacity = () => slot.evaluate((own) => getComputedStyle(own).opacity);
  const gap = async () => (await topOf(line(page, "Barges"))) - (await bottomOf(line(page, "quay")));
  const leave = async (): Promise<void> => {
    await page.locator(".sheets").focus();
    await eventually(opacity).toBe("0");
  };
  await card(page, "Who seals it?").getByRole("checkbox", { name: "Answered" }).click();
  await editor.settled();
  await leave();
  expect(await gap()).toBeLessThan(20);
  await takePicture(page, "notes-answered");

  await page.locator(".note-pin.answered").click();
  await eventually(opacity).toBe("1");
  await leave();
  for (let presses = 0; presses < 10 && (await opacity()) === "0"; presses++) await page.keyboard.press("Tab");
  expect(await opacity()).toBe("1");

  await slot.getByRole("checkbox", { name: "Answered" }).press("Space");
  await card(page, "Who seals it?").waitFor();
  await eventually(gap).toBeGreaterThan(40);
});

test("an annotated paper reopens without moving, and in the layout that was chosen", async () => {
  // Records every place in which a line below the note is ever shown.
  const prepare = (page: Page) =>
    page.addInitScript(() => {
      const places = new Set<string>();
      Object.assign(window, { places });
      new MutationObserver(() =>
        requestAnimationFrame(() => {
          const word = [...document.querySelectorAll(".textLayer span")].find((each) =>
            each.textContent.includes("jetty"),
          );
          const box = word?.checkVisibility({ visibilityProperty: true }) && word.getBoundingClientRect();
          if (box) places.add([box.x, box.y, box.width].map(Math.round).join());
        }),
      ).observe(document, { subtree: true, childList: true, attributes: true });
    });
  const { page, window, editor, call } = await openPdf(paperOf(0), { viewport, prepare });
  await select(page, "Ferries");
  await call("compose", { kind: "note" });
  await page.locator(".note-editor > textarea").fill("Who seals it?\n\nAnd who checks the seal?");
  await page.keyboard.press("Control+Enter");
  await editor.settled();
  await card(page, "Who seals")
    .getByText("And who")
    .evaluate((element) => element.scrollIntoView());
  await editor.settled();
  const { x, y, width } = (await line(page, "jetty").boundingBox())!;
  await window.reload();
  const places = await window.page.evaluate(() => [...Reflect.get(globalThis, "places")]);
  expect(places).toEqual([[x, y, width].map(Math.round).join()]);
  expect(await card(window.page, "Who seals").isVisible()).toBe(true);

  await useTool(window.page, "Whole pages");
  await editor.settled();
  await window.act(() => window.activeTab.panel.dispose());
  expect(await isStream((await window.openFile(pdfPath)).page)).toBe(false);
});

test("a new page's text is moved into the column before it is first laid out", async () => {
  const { page, editor } = await openPaper(paperOf(140), { viewport, notes });
  await textIsRead(page);
  await editor.settled();
  const measured = await sheet(page, 8).evaluateHandle((element) => {
    const seen = new Set<string>();
    HTMLSpanElement.prototype.getBoundingClientRect = function (this: HTMLElement) {
      if (element.contains(this) && this.style.left) seen.add(this.closest(".text-strip") ? "moved" : "as printed");
      return Element.prototype.getBoundingClientRect.call(this);
    };
    element.scrollIntoView();
    return seen;
  });
  await sheet(page, 8).locator(".textLayer [aria-owns]").waitFor({ state: "attached" });
  expect(await measured.evaluate((seen) => [...seen])).toEqual(["moved"]);
});

test("beside ten dense pages, a key changes no text layer and restyles only a few elements", async () => {
  const { page, editor, call } = await openPaper(paperOf(140), { viewport, notes });
  await textIsRead(page);
  // Unrelated `:has()` rules can combine to restyle a page's text, so the player's styles must be loaded too.
  const styles = await page.evaluate(() =>
    [...document.styleSheets].flatMap((each) => [...each.cssRules].map((rule) => rule.cssText)).join(),
  );
  expect(styles.includes(".pictures")).toBe(true);
  for (const number of [2, 3, 4, 5, 6, 7, 8, 9, 10, 1]) {
    await sheet(page, number).evaluate((element) => element.scrollIntoView());
    await sheet(page, number).locator(".endOfContent").waitFor({ state: "attached" });
  }
  await editor.settled();
  expect(await page.locator(".textLayer span").count()).toBeGreaterThan(900);
  await select(page, "Yachts");
  await call("compose", { kind: "note" });
  const thread = await MainThread.of(page);
  await thread.press("a");
  await editor.settled();
  const changes = await page.evaluateHandle(() => {
    const seen: string[] = [];
    const observer = new MutationObserver((records) => seen.push(...records.map(({ type }) => type)));
    for (const layer of document.querySelectorAll(".pdfViewer, .marks"))
      observer.observe(layer, { subtree: true, childList: true, attributes: true });
    return seen;
  });
  const typing = await thread.trace(() => thread.press("b").then(() => editor.settled()));
  expect(await page.locator(".note-editor > textarea").inputValue()).toBe("ab");
  expect(await changes.jsonValue()).toEqual([]);
  const repainted = await page.evaluate(
    () =>
      [...CSS.highlights.values()]
        .flatMap((each) => [...each])
        .filter((range) => range.startContainer.parentElement?.closest(".textLayer")).length,
  );
  expect(repainted, "a CSS highlight would repaint its page at every key").toBe(0);
  expect(restyledElements(typing)).toBeLessThan(30);

  const growing = await thread.trace(async () => {
    await page.keyboard.insertText("\n".repeat(6));
    await editor.settled();
  });
  const onPage = await sheet(page, 1).locator(".textLayer *").count();
  expect(await changes.jsonValue()).not.toEqual([]);
  expect(restyledElements(growing), "a taller editor moves the text without restyling it").toBeLessThan(onPage / 2);

  const zooming = await thread.trace(() => page.keyboard.press("Control+-").then(() => editor.settled()));
  expect(Math.max(...zooming.map((event) => restyledElements([event]))), "so does a zoom").toBeLessThan(onPage / 2);
  const laidOut = Math.max(...zooming.map(({ args }) => args?.beginData?.dirtyObjects ?? 0));
  expect(laidOut, "a zoom lays out the pages, but not their text").toSatisfy(
    (count: number) => count > 0 && count < onPage / 2,
  );

  // The zoomed pages are drawn again after a delay.
  await thread.quiet();
  const appending = await thread.trace(async () => {
    await sheet(page, 1)
      .locator(".textLayer")
      .evaluate((layer) => layer.append(document.createElement("br")));
    await thread.nextFrame();
  });
  expect(restyledElements(appending), "a change in a page restyles only itself").toSatisfy(
    (count: number) => count > 0 && count < 30,
  );
});

test("moving the cards, or inserting an element above the paper, restyles neither cards nor text", async () => {
  const { page, editor } = await openPaper(paperOf(20), { viewport, notes });
  await card(page, "Who seals it?").waitFor();
  await editor.settled();
  const thread = await MainThread.of(page);
  const restyledBy = async (change: () => void) =>
    restyledElements(await thread.trace(() => page.evaluate(change).then(() => thread.nextFrame())));
  const moving = await restyledBy(() => {
    for (const { style } of document.querySelectorAll<HTMLElement>(".inline-notes > .notes-slot"))
      style.setProperty("--lead-height", "1px");
  });
  expect(moving).toSatisfy((count: number) => count > 0 && count <= 4 * notes.length);
  const inserting = await restyledBy(() => document.querySelector(".sheets")!.before(document.createElement("div")));
  const onPage = await sheet(page, 1).locator(".textLayer span").count();
  expect(inserting).toSatisfy((count: number) => count > 0 && count < onPage / 2);
});

test("a link on a card keeps the page's colour under the pointer, although the theme's is paler", async () => {
  const { page } = await openPaper(paperOf(0), { viewport, notes: [noteOn("Ferries", "Who seals it? #post")] });
  await page.evaluate(() => document.body.style.setProperty("--vscode-textLink-activeForeground", "lightblue"));
  const tag = card(page, "Who seals it?").getByRole("link", { name: "#post" });
  const colour = () => tag.evaluate((link) => getComputedStyle(link).color);
  const atRest = await colour();
  await tag.hover();
  expect(await colour()).toBe(atRest);
});
