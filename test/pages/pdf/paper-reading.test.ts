// Reading aids on a paper's page: previews, copying, area notes, export, citation cards and dark figures.
import { getDocument, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { exportNotes, openPart } from "#test/e2e/path-bar";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { column, ledger } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { clearNotes } from "../lighthouse";
import {
  besideText,
  highlighted,
  line,
  openContents,
  select,
  sheet,
  showNoteList,
  shownPage,
  useTool,
} from "../paper-parts";
import { openWholePages, pdfPath } from "../session-page";
import { replacePdf } from "./replace-pdf";

test("passages and areas are annotated, and exported in the PDF and the brief", async () => {
  const exported: Uint8Array[] = [];
  const { page, call, editor, sent, storedNotes } = await openWholePages(ledger(), {
    intercept: {
      exportNotebook: () => ({}),
      saveExport: ({ bytes }) => {
        exported.push(bytes);
        return { said: "Exported." };
      },
    },
  });
  await editor.settled();

  await step(
    "copied text is one line, and a highlight skips the figure and uses the selection at the key press",
    async () => {
      await select(page, "[2] argues", "matically");
      const copied = await line(page, "matically").evaluate((element) => {
        const clipboardData = new DataTransfer();
        element.dispatchEvent(new ClipboardEvent("copy", { clipboardData, bubbles: true, cancelable: true }));
        return clipboardData.getData("text/plain");
      });
      expect(copied).toMatch(/^\[2\] argues .* and automatically extinguished .* with it\.$/);
      await select(page, "A correction is", "the entry that it");
      await page.keyboard.press("Control+k");
      await page.keyboard.press("h");
      await select(page, "Figure 8 shows");
      await call("compose", { kind: "highlight" });
      await eventually(() => highlighted(page)).toEqual([
        expect.stringMatching(/^A correction .* identifies$/),
        expect.stringMatching(/^the entry .* mistaken\.$/),
      ]);
      const opacity = () =>
        page
          .locator(".notes-column .notes-slot:has(.kind-highlight)")
          .evaluate((slot) => getComputedStyle(slot).opacity);
      await eventually(opacity).toBe("0");
      await page.evaluate(() => getSelection()?.removeAllRanges());
      await line(page, "A correction is").click();
      await eventually(opacity).toBe("1");
      await clearNotes(editor);
    },
  );

  await step(
    "an area is annotated by pointer or keyboard, and all but private notes are exported into the PDF",
    async () => {
      const write = async (text: string, count: number): Promise<void> => {
        await page.getByRole("textbox", { name: "Note on this area" }).fill(text);
        await page.keyboard.press("Control+Enter");
        await eventually(() => page.getByRole("button", { name: "Show the note on this area" }).count()).toBe(count);
        await eventually(async () => (await storedNotes()).map(({ body }) => body)).toContain(text);
      };
      await select(page, "[2] argues", "matically");
      await call("compose", { kind: "highlight" });
      await useTool(page, "Write a note on an area");
      const { x, y, width } = (await sheet(page, 1).boundingBox()) ?? expect.fail();
      const at = (left: number, top: number) => [x + (left * width) / 612, y + ((792 - top) * width) / 612] as const;
      await page.mouse.move(...at(540, 580));
      await page.mouse.down();
      await page.mouse.move(...at(340, 660));
      await page.mouse.up();
      await write("Which tower? 塔", 1);
      const area = (await storedNotes()).find(({ citation }) => citation?.area);
      const near = (value: number): unknown => expect.closeTo(value, -0.8);
      expect(area?.citation?.area).toEqual({ left: near(340), bottom: near(580), right: near(540), top: near(660) });
      expect(area?.citation?.picture).toBe(`../pictures/${area?.id ?? ""}.png`);
      await useTool(page, "Write a note on an area");
      for (const key of [...Array<string>(12).fill("ArrowUp"), "Shift+ArrowRight", "Enter"])
        await page.keyboard.press(key);
      await write("By keyboard", 2);
      await call("compose", { kind: "note" });
      await page.getByRole("textbox", { name: "Note on this page" }).fill("Dull. #private");
      await page.keyboard.press("Control+Enter");
      await eventually(storedNotes).toHaveLength(4);

      await useTool(page, "Export PDF with notes");
      await page.getByText("Exported. Leaves out 1 private note.").waitFor();
      const task = getDocument({ data: exported[0] ?? expect.fail(), verbosity: VerbosityLevel.ERRORS });
      expect(await (await (await task.promise).getPage(1)).getAnnotations()).toMatchObject([
        { subtype: "Highlight", overlaidText: expect.stringMatching(/^\[2\] argues[^]*with it\.$/) },
        { subtype: "Square", contentsObj: { str: "Which tower? 塔" } },
        { subtype: "Square", contentsObj: { str: "By keyboard" } },
      ]);
      await task.destroy();
    },
  );

  await step(
    "in another version, an area follows its caption, and what has changed says so until accepted",
    async () => {
      const card = (text: string) => page.locator(".notes-column .note", { hasText: text });
      const stored = await storedNotes();
      editor.disk.put(pdfPath, ledger(undefined, undefined, true));
      await page.getByText("This is another version of the PDF: 2 notes kept, 1 reworded, 1 to check.").waitFor();
      await editor.settled();
      expect(await storedNotes()).toEqual(stored);
      const paper = (await sheet(page, 1).boundingBox())!;
      const mark = (await page.locator(".area-mark:not(.changed)").boundingBox())!;
      expect(792 - ((mark.y - paper.y) * 612) / paper.width).toBeCloseTo(460, -0.8);
      expect(await card("Which tower?").locator(".note-lost").count()).toBe(0);

      await card("This passage has been reworded.").getByRole("button", { name: "Keep it here" }).press("Enter");
      await eventually(async () => JSON.stringify(await storedNotes())).toContain("but one keeper agrees");
      await card("By keyboard").getByRole("img", { name: "The area as it was" }).waitFor({ state: "attached" });
      await card("By keyboard").getByRole("button", { name: "Draw it again" }).press("Enter");
      await page.keyboard.press("Enter");
      await editor.settled();
      expect(await page.locator(".notes-column .note-lost").count()).toBe(0);
      await eventually(
        () => editor.disk.paths.filter((path) => /pictures\/n-.*\.png$/.test(path)),
        "the old picture stays, for Undo",
      ).toHaveLength(3);
    },
  );

  await step("a note on an area shows its picture in the outline, in the brief and in its export", async () => {
    const picture = { name: "An area of the page" };
    await showNoteList(page);
    await besideText(page).getByRole("img", picture).first().waitFor();
    await openPart(page, "Notes");
    await page.locator(".brief-entry").getByRole("img", picture).first().waitFor();
    await page.locator(".brief-entry").getByText("Figure 8, p. 1").first().waitFor();
    await exportNotes(page);
    await eventually(() => JSON.stringify(sent("exportNotebook"))).toContain('"picture":"data:image/png;base64,');
  });
});

/** Returns the brightness, from 0 to 255, of points on the first page, given as fractions of its size. */
async function brightness(page: Page, points: readonly (readonly [number, number])[]): Promise<readonly number[]> {
  const png = [...(await sheet(page, 1).screenshot())];
  return page.evaluate(
    async ([bytes, at]) => {
      const image = await createImageBitmap(new Blob([Uint8Array.from(bytes)]));
      const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
      context?.drawImage(image, 0, 0);
      return at.map(([x, y]) =>
        Math.max(...(context?.getImageData(x * image.width, y * image.height, 1, 1).data.slice(0, 3) ?? [])),
      );
    },
    [png, points] as const,
  );
}

test("figures, citations and sections are previewed", async () => {
  const followed: string[] = [];
  const record = (target: string): Record<string, never> => {
    followed.push(target);
    return {};
  };
  const opened = await openWholePages(ledger(), {
    intercept: {
      cited: ({ entry }) => (entry.includes("Müller") ? { guide: "lamps" } : {}),
      openSession: ({ session }) => record(session),
      openExternal: ({ href }) => record(href),
    },
  });
  const { page, call, editor } = opened;
  await editor.settled();

  await step("without the pane, figures and citations have cards, and a pinned figure covers nothing", async () => {
    await page.locator(".sheets").press("w");
    await line(page, "[2] argues").hover({ position: { x: 8, y: 7 } });
    await page.getByRole("note").getByText("Transactions on Lighthouses.").waitFor();
    await line(page, "Figure 8 shows").hover({ position: { x: 20, y: 7 } });
    await page
      .getByRole("note")
      .getByRole("img", { name: /^Figure 8: The tower/ })
      .waitFor();
    await page.getByRole("button", { name: "Pin", exact: true }).click();
    const dock = await page.getByRole("complementary", { name: "Figure 8, pinned" }).boundingBox();
    const pages = await page.locator(".sheets").boundingBox();
    expect((pages?.x ?? NaN) + (pages?.width ?? NaN)).toBeLessThanOrEqual((dock?.x ?? NaN) + 1);
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await page.getByRole("button", { name: "Unpin" }).click();
    await openContents(page, "Figures");
    await page.getByRole("button", { name: "Pin Figure 8" }).press("Enter");
    await page.getByRole("complementary", { name: "Figure 8, pinned" }).waitFor();
    await page.getByRole("button", { name: "Unpin" }).first().click();
    await page.locator(".sheets").press("w");
  });

  await step("a dark page leaves the ground of a figure white", async () => {
    for (const _ of [1, 2, 3]) await useTool(page, "Zoom out"); // shows the margins
    await useTool(page, "Dark pages");
    const [figure, margin] = await brightness(page, [
      [500 / 612, 1 - 570 / 792],
      [0.04, 0.2],
    ]);
    expect(figure).toBeGreaterThan(240);
    expect(margin).toBeLessThan(50);
    await useTool(page, "Fit width");
  });

  await step("the zoom keys zoom the pages, and are kept from the editor", async () => {
    const scale = () =>
      page.locator(".pdfViewer").evaluate(({ style }) => Number(style.getPropertyValue("--scale-factor")));
    await page.evaluate(() => addEventListener("keydown", ({ key }) => key.length === 1 && (document.title = "seen")));
    const fitted = await scale();
    await page.keyboard.press("ControlOrMeta+=");
    const enlarged = await scale();
    expect(enlarged).toBeGreaterThan(fitted);
    await page.keyboard.press("ControlOrMeta+-");
    expect(await scale()).toBeLessThan(enlarged);
    await page.keyboard.press("ControlOrMeta+0");
    expect(await scale()).toBe(fitted);
    expect(await page.title()).not.toBe("seen");
  });

  await step("the pages are drawn again whenever the screen's resolution changes", async () => {
    const screen = await page.context().newCDPSession(page);
    const density = () =>
      page
        .locator(".page canvas[width]:not([width='0'])")
        .evaluateAll((all: HTMLCanvasElement[]) =>
          all.slice(0, 1).map((canvas) => Math.round(canvas.width / canvas.clientWidth)),
        );
    const { width, height } = page.viewportSize()!;
    for (const deviceScaleFactor of [2, 1]) {
      await screen.send("Emulation.setDeviceMetricsOverride", {
        width,
        // An emulated screen updates media queries only when its size changes too.
        height: height + deviceScaleFactor - 1,
        deviceScaleFactor,
        mobile: false,
      });
      await eventually(density).toEqual([deviceScaleFactor]);
    }
  });

  await step(
    "a citation leads to its guide and link, a section is a link, and Find ignores detached accents",
    async () => {
      const file = makePdf(
        [
          column(54, 700, ["[1] says so, as we will see.", "", "Section 2 has the proof."]),
          [
            ...column(54, 740, ["2 Proof"], 14, "Times-Bold"),
            ...column(54, 715, ["The lamp is lit by the keeper."]),
            ...column(54, 680, ["References"], 14, "Times-Bold"),
            ...column(54, 660, ["[1] A. M¨uller. Lamps. https://example.org/lamps."]),
          ],
        ],
        { outline: [["Lamps", 1]] },
      );
      await replacePdf(opened, file);
      await line(page, "[1] says").hover({ position: { x: 8, y: 7 } });
      for (const name of ["Open guide", "Open link"])
        await page.getByRole("note").getByRole("button", { name }).click();
      await eventually(() => followed).toEqual(["lamps", "https://example.org/lamps"]);
      await page.keyboard.press("Escape");
      await line(page, "Section 2").hover({ position: { x: 20, y: 7 } });
      await page.getByRole("note").getByText("The lamp is lit").waitFor();
      await line(page, "Section 2").click({ position: { x: 20, y: 7 } });
      await eventually(() => shownPage(page)).toBe("2");
      await openContents(page, "Cited");
      await page.getByRole("button", { name: "cited once" }).press("Enter");
      await page.locator(".read-outline").getByRole("button", { name: "Open guide" }).waitFor();
      await call("showPaper", { reading: "island", query: "Müller" });
      await page.getByText("1 of 1").waitFor();
      expect((await call("extractText", { bytes: new Uint8Array(file) }))?.pages[1]).toEqual({
        label: "2",
        text: expect.stringContaining("Müller"),
      });
    },
  );
});
