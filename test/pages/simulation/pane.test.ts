// Every protocol and chart fits the pane beside a text, at rest, in mid-run and at its endings. One page shows them
// all.
import type { Locator } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { groupFindings, withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { framesOf } from "#simulator/lab-kit/charts/study-picture";
import type { Lab } from "#simulator/lab-kit/lab";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { choose, isDeadEnd, leaveDeadEnd } from "#simulator/lab-kit/play/choices";
import { promptAt, showsIdea } from "#simulator/lab-kit/play/first-moves";
import { saveTurn } from "#simulator/lab-kit/play/saved-turn";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { startLesson } from "#simulator/lab-kit/play/start";
import { act, advance, type Turn } from "#simulator/lab-kit/play/turn";
import { plainText } from "#simulator/views/draw/rich-text";
import { labTarget } from "#programs/wire/run";
import { sharedBrowser } from "#test/editor/browser";
import { showAllControls } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { sampleOf, testedLabs, testedStudies } from "#test/simulations/selection";
import { wear } from "../player/colours";
import { type BareLab, openBareLab } from "../bare-lab";
import { paneFaults, smallText } from "./pane-faults";

let lab: BareLab;
beforeAll(async () => {
  lab = await openBareLab(await sharedBrowser(), {
    target: { lab: "paxos" },
    prepare: (page) => page.emulateMedia({ reducedMotion: "reduce" }),
  });
  await lab.page.locator(".player").waitFor();
  await wear(lab.page, "Dark Modern");
});
afterAll(() => lab.close());

/** Clicks the first match of each selector that has one. Playwright's own click would take most of the test's time. */
const press = (...selectors: readonly string[]): Promise<void> =>
  lab.page.evaluate(async (all) => {
    for (const selector of all) {
      document.querySelector<HTMLElement>(selector)?.click();
      await new Promise((rendered) => setTimeout(rendered));
    }
  }, selectors);

const steps = (count: number): readonly string[] => Array<string>(count).fill(".controls [aria-label=Step]");

const playerOf = (title: string): Locator => lab.page.locator(`.player[aria-label^=${JSON.stringify(`${title}:`)}]`);

const expectLegible = async (moment: string): Promise<void> =>
  expect.soft(await lab.page.evaluate(smallText, undefined), moment).toEqual([]);

/** Returns the end of “Make it work”, and the win of each goal. */
function endingsOf(one: Lab): readonly Turn[] {
  let led = startLesson(one);
  for (let step = 0; step < 1000 && !showsIdea(led); step++) {
    const prompt = promptAt(led);
    const option = prompt?.options.at(-1);
    if (isDeadEnd(prompt)) led = leaveDeadEnd(led);
    else if (option) led = choose(led, option);
    else led = prompt?.move ? act(led, prompt.move) : advance(led);
  }
  const goals = listedChallenges(one).filter(({ property }) => property === undefined);
  const wins = goals.map(({ id }) => ({ ...demonstrate(startDemonstration(one, id)), wasShown: false }));
  return [led, ...wins];
}

describe.each([
  { width: 500, height: 600 },
  { width: 400, height: 500 },
])("at $width×$height", (size) => {
  beforeAll(() => lab.page.setViewportSize(size));

  async function check(id: string, moment: string): Promise<void> {
    const faults = await lab.page.evaluate(paneFaults);
    expect.soft(faults.length, `${id}, ${moment}: ${faults.join("; ")}`).toBe(0);
    if (size.width >= 500) await expectLegible(`${id}, ${moment}`);
    await takePicture(lab.page, `pane-${size.width}-${moment}-${id}`);
  }

  test.each(testedLabs.map((one) => [one.id, one] as const))("%s fits", async (id, { title, invention }) => {
    const { page, call } = lab;
    await call("show", { lab: id });
    await playerOf(title).locator(".stage").waitFor();
    await check(id, "rest");
    const position = (): Promise<string | null> => page.locator(".player").getAttribute("data-step");
    const before = await position();
    await press(".turn-suggestion", ...steps(3));
    expect(await position()).not.toBe(before);
    await check(id, "running");
    await press(".acts > :nth-child(2)");
    await page.locator(".goals-toggle").waitFor();
    await check(id, "goal");
    await press(".goals-toggle");
    await check(id, "goals");
    await press(".goals-toggle");
    await page.getByText("Hint", { exact: true }).dispatchEvent("click");
    await check(id, "hint");
    if (!invention) return;
    await press(".acts > :nth-child(3)");
    await page.locator(".invent-tray").waitFor();
    await check(id, "invent");
    await press(".turn-suggestion");
    await page.getByText("Skip to the end").dispatchEvent("click");
    await page.locator(".invent-hand").waitFor();
    await page.evaluate(() =>
      document
        .querySelector(".invent-hand")!
        .getAnimations({ subtree: true })
        .forEach((one) => one.finish()),
    );
    await check(id, "repairs");
  });

  test.each(testedLabs.map((one) => [one.id, one] as const))("%s's endings fit", async (id, one) => {
    for (const [index, turn] of endingsOf(one).entries()) {
      const { scenario, setup, run, cursor, challenge = "idea" } = turn;
      const target = { ...setup, scenario: scenario.id, steps: run.steps.slice(0, cursor), step: cursor };
      await lab.call(
        "show",
        labTarget.parse({ ...target, defaults: one.formerDefaults?.length, turn: saveTurn(turn) }),
      );
      // Two wins may end at the same step, so only the notice shows that one has replaced the other.
      await playerOf(one.title)
        .locator(index === 0 ? ".stage" : ".notices .notice")
        .waitFor();
      await lab.page.locator(`.player[data-step="${cursor}"] .outcome:is(.is-won, .is-guided)`).waitFor();
      await press(".notices [aria-label=Dismiss]");
      await check(id, `won-${challenge}`);
    }
  });

  test.each(withoutParts(testedStudies).map((one) => [one.id, one] as const))("%s fits", async (id, study) => {
    const { page, call } = lab;
    const [first, ...others] = groupFindings(study).featured;
    for (const finding of [first!, ...sampleOf(id, 4, others, size.width / 100 + 1)]) {
      await call("show", { lab: id, scenario: finding.id });
      const shown = page.locator(`.study[aria-label$=${JSON.stringify(`: ${finding.title}`)}]`);
      await shown.locator(".chart-marks, .study-lead .exhibit").first().waitFor();
      await showAllControls(page);
      await press(...steps(1));
      await check(id, finding === first ? "chart" : `chart-${finding.id}`);
    }
  });

  test.each(testedStudies.filter(({ acts }) => acts))("$id's lesson and goal fit", async ({ id, acts, findings }) => {
    for (const { id: scenario, picture } of findings.filter((one) => Object.values(acts!).includes(one.id))) {
      await lab.call("show", { lab: id, scenario });
      for (const [index, frame] of framesOf(picture!, {}).entries()) {
        await lab.page
          .locator(".tray")
          .getByText(plainText(picture!.headline(frame)))
          .waitFor();
        await check(id, `${scenario}-${index}`);
        await showAllControls(lab.page);
        await press(...steps(1));
      }
    }
  });
});

test("a narrow pane shows a simulation's whole name, beside or above its acts", async () => {
  const { page, call } = lab;
  for (const [id, title] of [
    ["spanner", "Spanner"],
    ["chain-replication", "Chain replication"],
    ["transaction-commit", "Two-phase commit"],
  ] as const) {
    await call("show", { lab: id });
    const name = page.locator(".simulation-name", { hasText: title });
    await name.waitFor();
    await showAllControls(page);
    for (const width of [380, 400, 470]) {
      await page.setViewportSize({ width, height: 540 });
      const isCut = await name.evaluate((box) =>
        [box, box.parentElement!].some(
          (one) => one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 3,
        ),
      );
      expect.soft(isCut, `${title} at ${width}`).toBe(false);
    }
  }
});

test("at 500×600, Rules, the menus and the verbs on a picture are legible", async () => {
  const { page, call } = lab;
  await page.setViewportSize({ width: 500, height: 600 });
  await call("show", { lab: "paxos" });
  await page.getByRole("button", { name: /^Node Oslo/ }).waitFor();
  await showAllControls(page);
  await page.getByRole("button", { name: /^Node Oslo/ }).hover();
  await page.locator(".verbs").waitFor();
  await expectLegible("verbs");
  for (const name of ["Runs", "Options", "Rules"]) {
    await page.getByRole("button", { name, exact: true }).click();
    await page.locator(".menu, .side-panel").waitFor();
    await expectLegible(name);
    await page.keyboard.press("Escape");
  }
});
