// Beside a paper, a protocol has few controls, legible text and a picture that stays put, whatever its job. The frame
// is shared, so three unlike protocols stand for all, or those that `LABS` names.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { followText, simulationBeside, takeControls } from "#test/e2e/panels";
import type { Lab } from "#simulator/lab-kit/lab";
import { labs } from "#simulations/index";
import { statedRules } from "#simulations/descriptions";
import { wear } from "../player/colours";
import { selectedIds } from "#test/simulations/selected-labs";
import { besideText, playBeside, printed, textIsRead, useTool } from "../paper-parts";
import { openReadIt, sessionFrom, stating } from "../session-page";
import { openingScenario } from "#simulator/lab-kit/settings";

/** The pages that the editor gives in windows of 1440×900 and 1000×700. */
const sizes = [
  { width: 1384, height: 780 },
  { width: 944, height: 582 },
] as const;

const session = sessionFrom(`---
id: own
number: 1
title: Locks
when: soon
readings:
  - { id: island, role: primary, kind: paper, title: The Lock Service of a Small Island, authors: [Nobody], plan: [{ read: "§1", text: Start here. }] }
---
`);

/** Returns a rule that a paper states, and that has a proposal, as far as the protocol has such a rule. */
function sampleRule({ id, rules, proposals }: Lab) {
  const stated = statedRules.flatMap((rule) => (rule.lab === id ? rule.id : []));
  const scoreOf = (rule: string): number =>
    2 * Number(proposals.some(({ changes }) => changes === rule)) + Number(stated.includes(rule));
  return rules.toSorted((one, other) => scoreOf(other.id) - scoreOf(one.id))[0];
}

/** Runs in the page, once it has been laid out for its size. */
async function survey() {
  for (const _ of [1, 2, 3]) await new Promise(requestAnimationFrame);
  const all = (selector: string): HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(`:is(.beside, .simulation-beside) :is(${selector})`)].filter(
      (one) => one.checkVisibility({ visibilityProperty: true }) && !one.closest(".sheets, .visually-hidden"),
    );
  const nameOf = (one: Element): string => (one.ariaLabel ?? one.textContent).slice(0, 60);
  const controls = all("button, input, select, textarea, summary").filter((one) => !one.closest(".pictures"));
  const isOutside = (one: Element): boolean => {
    const { top, left, bottom, right } = one.getBoundingClientRect();
    return top < 0 || left < 0 || bottom > innerHeight || right > innerWidth;
  };
  // A picture may be scaled, by its own transforms and by those of the elements around it.
  const sizeOf = (one: Element): number => {
    const stage = one.closest(".stage");
    const scale = one instanceof SVGGraphicsElement ? one.getScreenCTM()?.a : stage && getComputedStyle(stage).scale;
    return parseFloat(getComputedStyle(one).fontSize) * Number(scale ?? 1);
  };
  const texts = all("*").filter((one) => [...one.childNodes].some((child) => child.nodeValue?.trim()));
  const overflowing = all(".words, .caption, .turn-sentence, .run-name, .controls, .beside, .simulation-body").filter(
    (one) => one.scrollHeight > one.clientHeight + 2 || one.scrollWidth > one.clientWidth + 2,
  );
  const { x, y, width, height } = document
    .querySelector(".player > .pictures, .beside .stage-picture")!
    .getBoundingClientRect();
  const clipped = all(".stage text, .stage-picture text").filter((one) => {
    const { left, right, bottom } = one.getBoundingClientRect();
    return /\S…$/.test(one.textContent) || left < x - 2 || right > x + width + 2 || bottom > y + height + 2;
  });
  return {
    controls: controls.length,
    primary: all("button.primary").length,
    small: texts.filter((one) => sizeOf(one) < 11.99).map(nameOf),
    cut: [...overflowing, ...clipped, ...[...controls, ...all(".turn-prompt")].filter(isOutside)].map(nameOf),
    picture: [x, y, width, y + height].map(Math.round).join(" "),
  };
}

/** Returns a check of the screen at both sizes, which resizes the page only once. */
function checker(page: Page) {
  const pictures = new Map<string, string>();
  return async ({ id }: Lab, job: string): Promise<void> => {
    for (const size of page.viewportSize()?.width === sizes[0].width ? sizes : sizes.toReversed()) {
      await page.setViewportSize(size);
      const seen = await page.evaluate(survey);
      const where = `${id}, ${job}, ${size.width} px`;
      const isPlayer = await simulationBeside(page).isVisible();
      const frame = `${isPlayer} ${job === "turn"} ${size.width}`;
      if (!pictures.has(frame)) pictures.set(frame, seen.picture);
      expect.soft(seen.controls, `${where}: controls`).toBeLessThanOrEqual(20);
      expect.soft(seen, where).toMatchObject({ small: [], cut: [] });
      expect.soft(seen.primary, where).toBeLessThanOrEqual(1);
      if (isPlayer) expect.soft(seen.picture, where).toBe(pictures.get(frame));
    }
  };
}

test("a guide's protocol stays calm while it is watched, crossed out, played and questioned", async () => {
  const toured = selectedIds ?? ["raft", "spanner", "mapreduce"];
  const guided = labs.filter(({ id }) => toured.includes(id));
  const rules = guided.flatMap((lab) => {
    const { id, title } = sampleRule(lab) ?? {};
    return id ? [{ lab: lab.id, id, title: `${lab.id}: ${title}`, statement: "", phrase: "not in this paper" }] : [];
  });
  const { page } = await openReadIt(session, printed, {
    ...stating({ title: "The Lock Service of a Small Island", rules }),
    viewport: sizes[0],
  });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await wear(page, "Dark Modern");
  await textIsRead(page);
  // Drawing the pages again at every change of size would take most of the time.
  await page.locator(".sheets").evaluate(({ style }) => style.setProperty("display", "none"));
  const player = besideText(page).or(simulationBeside(page));
  const check = checker(page);
  const press = (name: string) => player.getByRole("button", { name, exact: true }).press("Enter");
  for (const lab of guided) {
    await playBeside(page, { lab: lab.id, scenario: openingScenario(lab)!.id });
    await player.getByText(openingScenario(lab)!.title).first().waitFor();
    await player.getByRole("slider").press("End");
    await check(lab, "watching");
    const rule = rules.find((one) => one.lab === lab.id);
    if (!rule) continue;
    await useTool(page, "Rules…");
    await page.getByRole("menuitem", { name: new RegExp(`^${lab.id}: `) }).press("Enter");
    await player.getByRole("button", { name: "Put the rule back" }).waitFor();
    await player.getByRole("slider").press("End");
    await check(lab, "crossed out");
    const hasProposal = lab.proposals.some(({ changes }) => changes === rule.id);
    if (hasProposal) {
      await press("Would this work?");
      await player.getByRole("button", { name: "It works" }).waitFor();
      await check(lab, "question");
      await press("It works");
      await check(lab, "answer");
      await followText(page);
    }
    await takeControls(page);
    await player.locator(".player.turn").waitFor();
    await check(lab, "turn");
    await followText(page);
  }
});
