// Tours the controls that every simulation shares, on a few unlike protocols. The pictures and texts of all the others
// are checked in Node, under test/simulations/common.
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { openingScenario } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { cursor, eventually, stage, everyTool, showDiagram, situation, sideNames, sidePanel } from "#test/e2e/panels";
import { findings } from "../findings";
import { go, openLab, shot, sizes } from "../lab-page";

interface Layout {
  readonly sentence: string;
  /** The picture's offset and height, and the page's horizontal overflow, in pixels. */
  readonly top: number;
  readonly height: number;
  readonly overflow: number;
  /** The picture's labels that its edges cut off. The pure layout test has only estimates of their widths. */
  readonly clippedLabels: readonly string[];
  /** The frame's controls, apart from the scrubber and the links within the sentence. */
  readonly controls: number;
  /** Controls that appear only for a violation, the conclusion or work in progress. */
  readonly extraControls: number;
  /** Visible words outside the picture. Explanations of violations and conclusions are counted separately. */
  readonly words: number;
  readonly explanationWords: number;
  readonly conclusionWords: number;
}

const measure = (lab: Frame): Promise<Layout> =>
  lab.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    const box = document.querySelector(".pictures")?.getBoundingClientRect() ?? new DOMRect();
    const isVisible = (element: Element): boolean => {
      const { top, bottom, width, height } = element.getBoundingClientRect();
      return width > 2 && height > 2 && top < innerHeight && bottom > 0;
    };
    const controls = [...document.querySelectorAll("button, select, input, a[href]")].filter(
      (element) => isVisible(element) && !element.closest(".pictures, .timeline, h2, .caption-detail"),
    );
    const extraControls = controls.filter((element) => element.closest(".caption-actions, .verdict, .work-bar")).length;
    const clippedLabels = [...document.querySelectorAll<SVGTextElement>(".stage svg.scene text")].filter((label) => {
      const { x, width } = label.getBBox();
      return width > 0 && (x < -1 || x + width > (label.ownerSVGElement?.width.baseVal.value ?? 0) + 1);
    });
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    let words = 0;
    let explanationWords = 0;
    let conclusionWords = 0;
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      const parent = text.parentElement;
      if (!parent || parent.closest("script, style, option:not(:checked), .visually-hidden, .pictures")) continue;
      if (!isVisible(parent.closest("select") ?? parent)) continue;
      const count = (text.textContent ?? "").split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
      if (parent.closest(".is-violation")) explanationWords += count;
      else if (parent.closest(".is-conclusion")) conclusionWords += count;
      else words += count;
    }
    return {
      sentence: document.querySelector(".caption h2")?.textContent ?? "",
      top: Math.round(box.top),
      height: Math.round(box.height),
      overflow: document.documentElement.scrollWidth - document.documentElement.clientWidth,
      clippedLabels: clippedLabels.map(({ textContent }) => textContent),
      controls: controls.length - extraControls,
      extraControls,
      words,
      explanationWords,
      conclusionWords,
    };
  });

async function expectCalmFrame(lab: Frame, where: string): Promise<void> {
  const seen = await measure(lab);
  expect.soft(seen.sentence.length, `${where}: a sentence`).toBeGreaterThan(7);
  expect.soft(seen.top, `${where}: the picture comes first`).toBeLessThanOrEqual(60);
  expect.soft(seen.height, `${where}: half of the height`).toBeGreaterThanOrEqual(sizes.laptop.height / 2);
  expect.soft(seen.controls, `${where}: controls`).toBeLessThanOrEqual(13);
  expect.soft(seen.extraControls, `${where}: occasional controls`).toBeLessThanOrEqual(4);
  expect.soft(seen.words, `${where}: words`).toBeLessThanOrEqual(80);
  expect.soft(seen.explanationWords, `${where}: words of the explanation`).toBeLessThanOrEqual(90);
  expect.soft(seen.conclusionWords, `${where}: words of the conclusion`).toBeLessThanOrEqual(80);
  expect.soft(seen.overflow, `${where}: overflow`).toBe(0);
  expect.soft(seen.clippedLabels, `${where}: clipped labels`).toEqual([]);
}

/** Delivers the first message of the run with the keyboard: Enter opens its menu, and Enter takes the first entry. */
async function expectMessageDelivered(lab: Frame, where: string): Promise<void> {
  const { keyboard } = lab.page();
  const inTransit = lab.locator(".hit.for-packet[aria-label$='in transit']");
  for (let step = 0; step < 20 && (await inTransit.count()) === 0; step++) await keyboard.press("ArrowRight");
  const before = await cursor(lab);
  await lab.locator(".stage [data-thing][tabindex='0']").press("Enter");
  await lab.getByRole("menu").waitFor();
  await keyboard.press("Enter");
  await situation(lab).waitFor();
  expect(await cursor(lab)).toBeGreaterThan(before);
  await eventually(() => lab.locator(".stage :focus").count(), `${where}: the picture keeps the focus`).toBe(1);
}

async function checkScenario(lab: Frame, described: Lab, scenario: Scenario): Promise<void> {
  const { id, presenter } = described;
  const page = lab.page();
  const where = `${id}/${scenario.id}`;
  // A link to a step switches the questions off, so that N reaches every key step.
  await go(lab, `lab=${id}&scenario=${scenario.id}&step=0`);
  await stage(lab).waitFor();
  await expectCalmFrame(lab, where);
  for (let nth = 1; nth <= scenario.moments.length; nth++) {
    await page.keyboard.press("n");
    await expectCalmFrame(lab, `${where}, key step ${nth}`);
  }
  expect.soft(await findings(page, where)).toEqual([]);
  await page.setViewportSize(sizes.narrow);
  await eventually(async () => (await measure(lab)).clippedLabels, `${where}: clipped labels when narrow`).toEqual([]);
  await page.keyboard.press("Home");
  const narrow = await measure(lab);
  expect.soft(narrow.overflow, `${where}: overflow in the narrowest panel`).toBe(0);
  expect.soft(narrow.height, `${where}: the picture in the narrowest panel`).toBeGreaterThanOrEqual(300);
  await page.setViewportSize(sizes.laptop);
  if (scenario.steps > 0 && !presenter.alone) await expectMessageDelivered(lab, where);
}

/** Opens each page of the side panel, every tool and the space-time diagram, and then the wide layout. */
async function checkTurn(lab: Frame, { id, presenter }: Lab): Promise<void> {
  await go(lab, `lab=${id}&goal`);
  await lab.page().keyboard.press("ArrowRight");
  await shot(lab, `panel-${id}`);
  for (const name of sideNames) {
    await sidePanel(lab, name);
    const { overflow, height } = await measure(lab);
    expect.soft(overflow, `${id}: overflow on ${name}`).toBe(0);
    expect.soft(height, `${id}: the picture above ${name}`).toBeGreaterThanOrEqual(320);
  }
  const permanent = lab.locator(":is(.lab-header, .controls) button:not(.verdict)");
  expect.soft(await permanent.count(), `${id}: permanent controls`).toBeLessThanOrEqual(11);
  for await (const name of everyTool(lab))
    expect.soft((await measure(lab)).overflow, `${id}: overflow on ${name}`).toBe(0);
  if (!presenter.alone) {
    await showDiagram(lab);
    expect.soft((await measure(lab)).overflow, `${id}: overflow with the diagram`).toBe(0);
  }
  await lab.page().setViewportSize(sizes.wide);
  await lab.locator(".player.with-column .stage").waitFor();
  const wide = await measure(lab);
  expect.soft(wide.overflow, `${id}: overflow in a wide panel`).toBe(0);
  expect.soft(wide.height, `${id}: the picture in a wide panel`).toBeGreaterThanOrEqual(300);
}

test.each(["paxos", "f4", "cleaner"])("%s: the panel is uncluttered, fits its width and is accessible", async (id) => {
  const described = findLab(id)!;
  const lab = await openLab(`lab=${id}`, sizes.laptop);
  await checkScenario(lab, described, openingScenario(described)!);
  await checkTurn(lab, described);
});
