// The text of the built-in pictures, measured in a browser. It takes a fixed fifth of the frames.
// `npm run bench legibility` takes them all, and can save a picture of each fault.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { allFrames, isFlagship } from "../legibility/frames";
import { describeFinding, inspectFrames, openFramePage } from "../legibility/inspect";
import type { FramePage } from "../legibility/page";
import { isExhaustive, oneIn } from "#test/support/sample";

declare const framePage: FramePage;

const STRIDE = 5;
const LIMIT_MS = (isExhaustive ? STRIDE : 1) * 300_000;

let page: Page;
beforeAll(async () => void (page = await openFramePage(await sharedBrowser())));
afterAll(() => page.close());

test(
  "the text of Summer 2021 and Raft is always legible, and that of 99% of the other frames",
  { timeout: LIMIT_MS },
  async () => {
    const findings = await inspectFrames(page, oneIn(STRIDE, allFrames, 1));
    const faulty = findings.filter(({ faults }) => faults.length > 0);
    expect(faulty.filter(({ frame }) => isFlagship(frame)).map(describeFinding)).toEqual([]);
    const others = findings.filter(({ frame }) => !isFlagship(frame));
    expect(faulty.length, faulty.map(describeFinding).join("\n")).toBeLessThanOrEqual(others.length / 100);
    // A frame without text passes, so the pictures must really have been drawn. A few scenes show only a table.
    expect(findings.filter(({ textCount }) => textCount === 0).length).toBeLessThan(findings.length / 50);
  },
);

const word = '<text x="40" y="50" font-size="14" fill="black">covered</text>';

test.each([
  ["another text", `${word}<text x="70" y="55" font-size="14" fill="black">too</text>`, ["overlap"]],
  ["a plate", `${word}<rect x="70" y="30" width="60" height="30" fill="red"/>`, ["overlap"]],
  ["a plate that only touches it", `${word}<rect x="30" y="49.5" width="90" height="30" fill="red"/>`, ["overlap"]],
  ["the edge of a box beneath it", `<rect x="70" y="30" width="60" height="30" fill="red"/>${word}`, ["overlap"]],
  ["a line beneath it", `<path d="M63 0L66 90" stroke="black"/>${word}`, ["crossed"]],
  ["a line beneath its halo", `<path d="M63 0L66 90" stroke="black"/><g stroke="white">${word}</g>`, ["crossed"]],
  [
    "a ring",
    `${word}<rect x="30" y="46" width="90" height="30" fill="none" stroke="gold" stroke-width="4"/>`,
    ["crossed"],
  ],
  ["the pane's edge", `<g transform="translate(-70 0)">${word}</g>`, ["clipped"]],
  ["a scale", `<g transform="scale(0.75)">${word}</g>`, ["small"]],
  [
    "a plate that hides the line beneath it",
    `<path d="M63 0V90" stroke="black"/><rect x="30" y="30" width="90" height="30" fill="white"/>${word}`,
    [],
  ],
])("the check judges a text with %s", async (_, shapes, kinds) => {
  const { faults } = await page.evaluate((planted) => {
    const root = document.querySelector("#page")!;
    const stage = `<div class="guide-stage"><div class="stage-picture"><svg width="200" height="100">${planted}</svg></div></div>`;
    const shown = [...root.childNodes];
    root.innerHTML = stage;
    const found = framePage.inspect();
    root.replaceChildren(...shown);
    return found;
  }, shapes);
  expect(faults.map(({ kind }) => kind)).toEqual(kinds);
});
