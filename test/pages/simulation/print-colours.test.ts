// Drawings are laid out and written to files without a browser, so their colours and widths must agree with the page's.
import { expect, onTestFinished, test } from "vitest";
import { type Hue, mix, pale, themeColour } from "#simulator/views/draw/colours";
import { printColour, printHues } from "#simulator/views/draw/print-colours";
import { measureText } from "#simulator/views/draw/text-metrics";
import { sharedBrowser } from "#test/editor/browser";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { openBareLab } from "../bare-lab";

const themes = [
  ["light", "Light Modern"],
  ["dark", "Dark Modern"],
] as const;

test("drawings in files agree with the page", async () => {
  const { page, close } = await openBareLab(await sharedBrowser(), {
    target: { lab: "paxos", scenario: "one-leader" },
  });
  onTestFinished(close);

  /** Returns the labels whose width is not the measured one. Hinting may round each letter to whole pixels. */
  async function misfits() {
    await page.locator(".shapes text").first().waitFor();
    await page.evaluate(() => document.fonts.ready);
    const labels = await page.locator(".shapes text").evaluateAll((all: SVGTextElement[]) =>
      all.map((label) => ({
        text: label.textContent,
        size: Number(label.getAttribute("font-size")),
        bold: label.hasAttribute("font-weight"),
        width: label.getComputedTextLength(),
      })),
    );
    expect(labels.length).toBeGreaterThan(5);
    return labels
      .map(({ text, width, ...font }) => ({
        text,
        ratio: width / measureText(text, font),
        error: width - measureText(text, font),
      }))
      .filter(({ text, error }) => Math.abs(error) > 1 + text.length / 2);
  }

  await step("in the page's font, a board's labels fit the measured width, and nearly fill it", async () => {
    expect((await misfits()).filter(({ ratio }) => ratio > 1 || ratio < 0.85)).toEqual([]);
  });

  await step("in a file's font, they are as wide as they were measured", async () => {
    await page.locator("svg [font-family]").evaluateAll((all) => {
      for (const one of all) one.style.fontFamily = one.getAttribute("font-family")!;
    });
    expect(await misfits()).toEqual([]);
  });

  for (const [name, theme] of themes)
    await step(`the colours of ${name} SVG files are those of ${theme}`, async () => {
      await wear(page, theme);
      const colours = (Object.keys(printHues[name]) as Hue[]).flatMap((hue) => [
        hue,
        pale(hue, 0.18),
        mix(hue, 0.85, "bright"),
      ]);
      const pairs = colours.map((colour) => ({ screen: themeColour(colour), file: printColour(name)(colour) }));
      const differences = await page.evaluate((all) => {
        const shapes = document.querySelector(".shapes");
        const canvas = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
        if (!shapes || !canvas) throw new Error("There is no scene.");
        const channelsOf = (colour: string): readonly number[] => {
          const shape = shapes.appendChild(document.createElementNS("http://www.w3.org/2000/svg", "rect"));
          shape.setAttribute("fill", colour);
          canvas.reset();
          Object.assign(canvas, { fillStyle: getComputedStyle(shape).fill }).fillRect(0, 0, 1, 1);
          return [...canvas.getImageData(0, 0, 1, 1).data];
        };
        return all.filter(({ screen, file }) => {
          const printed = channelsOf(file);
          // The copy rounds after each mix, and the browser only at the end.
          return channelsOf(screen).some((value, at) => Math.abs(value - (printed[at] ?? 0)) > 2);
        });
      }, pairs);
      expect(differences).toEqual([]);
    });
});
