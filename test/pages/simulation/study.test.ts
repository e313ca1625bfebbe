// The study panel: each chart's first screen, and what a reader can do with a chart.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { startProgram } from "#programs/host/node/real-programs/start-program";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { studies } from "#simulations/index";
import type { LabTarget } from "#programs/wire/run";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { sharedBrowser } from "#test/editor/browser";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { type BareLab, openBareLab } from "../bare-lab";
import { sizes } from "../lab-page";
import { oneIn } from "#test/support/sample";

type Options = Parameters<typeof openBareLab>[1];

const untilDrawn = (page: Page): Promise<void> =>
  page.locator(".study-picture[aria-busy=false], .study-lead .exhibit").first().waitFor();

async function openStudy(options: Options): Promise<BareLab> {
  const prepare = (page: Page): Promise<void> => page.emulateMedia({ reducedMotion: "reduce" });
  const lab = await openBareLab(await sharedBrowser(), { viewport: sizes.laptop, prepare, ...options });
  await untilDrawn(lab.page);
  return lab;
}

/** Shows a study in an open panel, by default at its first finding. */
async function showIn({ page, call }: BareLab, target: LabTarget): Promise<void> {
  const { findings, title } = studies.find(({ id }) => id === target.lab)!;
  const finding = findings.find(({ id }) => id === target.scenario) ?? findings[0]!;
  await call("show", { ...target, scenario: finding.id });
  // Other settings may withdraw the finding's title.
  const name = target.parameters ? title : `: ${finding.title}`;
  await page.getByRole("group", { name }).and(page.locator(".study")).waitFor();
  await untilDrawn(page);
}

const headline = (page: Page): Promise<string | null> => page.locator(".study-stage > .study-headline").textContent();

/** Returns the picture's text alternative. */
const described = (page: Page): Promise<string | null> =>
  page.locator(".study-stage .chart-marks").getAttribute("aria-label");

async function openSettings(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Options" }).click();
  await page.getByRole("button", { name: "Settings and data", exact: true }).click();
}

const closeSettings = (page: Page): Promise<void> =>
  page.getByRole("button", { name: "Close “Settings and data”" }).click();

/** Runs in the page: measures the frame and lists the chart labels that are clipped. */
function measureFrame() {
  const study = document.querySelector(".study");
  const picture = study?.querySelector(".study-stage > :is(.study-lead, .study-picture)");
  const scroller = document.querySelector("#page");
  if (!study || !picture || !scroller) throw new Error("The study shows no picture.");
  const clipped = [...study.querySelectorAll(".study-stage .chart-marks text")].filter((text) => {
    const [box, chart] = [text, text.closest(".chart-marks")].map((element) => element?.getBoundingClientRect());
    return box && chart && (box.left < chart.left - 2 || box.right > chart.right + 2 || box.bottom > chart.bottom + 4);
  });
  return {
    top: picture.getBoundingClientRect().top,
    controls: study.querySelectorAll(".study-controls :is(select, fieldset), input:not([type=radio], .controls *)")
      .length,
    overflow: scroller.scrollWidth - scroller.clientWidth,
    clipped: clipped.map(({ textContent }) => textContent),
  };
}

describe("the first screen", () => {
  let shared: BareLab;
  beforeAll(async () => {
    shared = await openStudy({ target: { lab: "durability" }, viewport: { width: 360, height: 740 } });
    await wear(shared.page, "Dark Modern");
  });
  afterAll(() => shared.close());

  test.each(oneIn(3, withoutParts(studies), 0).map((study) => [study.id, study] as const))(
    "of %s has a headline, fits 360 pixels, offers its data as a table and is accessible",
    async (_, { id, findings: [finding] }) => {
      const { page } = shared;
      await showIn(shared, { lab: id });
      const { top, controls, ...faults } = await page.evaluate(measureFrame);
      expect((await headline(page))?.length).toBeGreaterThan(20);
      expect(top).toBeGreaterThan(0);
      // A slider that only moves through a picture changes no setting.
      expect(controls).toBeLessThanOrEqual(3);
      const handles = page.locator(":is(.study-stage, .tray) :is(select, input, textarea, button)");
      expect(await handles.count(), "something to try").toBeGreaterThan(0);
      expect(faults).toEqual({ overflow: 0, clipped: [] });
      await openSettings(page);
      if (finding!.picture || finding!.over) await page.getByText("Show as table").first().click();
      await page.locator(".study table").first().waitFor();
      await page.locator(".study-waiting").waitFor({ state: "detached" });
      expect((await page.evaluate(measureFrame)).overflow, "with the settings open").toBe(0);
      const pageRules = ["landmark-one-main", "page-has-heading-one", "region"];
      expect(await runAxe(page, { disabledRules: pageRules })).toEqual([]);
      await closeSettings(page);
    },
  );

  test("clips no long label in the narrowest panel", async () => {
    await shared.page.setViewportSize(sizes.narrow);
    for (const lab of ["durability", "stomping", "languages"]) {
      await showIn(shared, { lab });
      await eventually(() => shared.page.evaluate(measureFrame), lab).toMatchObject({ overflow: 0, clipped: [] });
    }
  });

  test("has its question, its controls and its result in view on a laptop", async () => {
    const { page } = shared;
    await page.setViewportSize({ width: 925, height: 630 });
    for (const lab of ["toxicity", "placement", "elephant", "existential", "grpc-real"]) {
      await showIn(shared, { lab });
      expect(await page.getByRole("heading", { level: 2 }).textContent()).toMatch(/\?$/);
      const parts = page.locator(".tray > *, .study-stage > *");
      const bottoms = await parts.evaluateAll((all) => all.map((part) => part.getBoundingClientRect().bottom));
      expect(Math.max(...bottoms), lab).toBeLessThanOrEqual(630);
    }
  });
});

test("charts are changed, shared and compared with real programs", async () => {
  const given: { run?: LabTarget; data?: string }[] = [];
  const asked: string[] = [];
  const panel = await openStudy({
    target: { lab: "tokens" },
    answers: {
      share: ({ run }) => {
        given.push({ run });
        return { said: "Copied." };
      },
      exportAs: ({ data }) => {
        given.push({ data });
        return { said: "Saved." };
      },

      askReal: (request) => {
        if (request.kind !== "clock") return startProgram(request).result;
        asked.push(request.kind);
        return { at: 1008, corrected: 1000, offset: -0.0005, dispersion: 0.002, delay: 0.02 };
      },
      stopReal: () => {
        asked.push("stop");
        return {};
      },
    },
  });
  onTestFinished(panel.close);
  const { page, kept } = panel;
  const show = (target: LabTarget): Promise<void> => showIn(panel, target);
  /** Goes by way of another chart, so that the old picture is not mistaken for the new one. */
  const restart = (lab: string): Promise<void> => show({ lab: "durability" }).then(() => show({ lab }));

  await step("the user's sentence is tokenised with a real model's tokeniser", async () => {
    await page.getByRole("textbox", { name: "Your own sentence" }).fill("Parrots repeat.");
    await page.locator(".chart-marks").getByText("4 tokens", { exact: true }).waitFor();
    await page.locator(".chart-marks").getByText("rots", { exact: true }).waitFor();
  });

  await step("Runs lists the findings of a merged chart, and a new panel restores one", async () => {
    const { parts } = studies.find(({ id }) => id === "tokens")!;
    const [first] = parts![0]!.findings;
    await page.getByRole("button", { name: "Runs" }).click();
    await page.getByRole("menuitem", { name: first!.title }).click();
    const opened = { name: `: ${first!.title}` };
    await page.getByRole("group", opened).waitFor();
    await eventually(() => kept()?.scenario).toBe(first!.id);

    const restored = await openStudy({ saved: kept() });
    await restored.page.getByRole("group", opened).waitFor().finally(restored.close);
  });

  await step(
    "a setting that is changed by keyboard changes the headline, is restored in a new panel, and can be reset",
    async () => {
      await show({ lab: "durability", scenario: "cheaper" });
      const original = await headline(page);
      const slider = page.getByRole("slider", { name: "Average disk lifetime" });
      await slider.press("ArrowLeft");
      await eventually(() => headline(page), "the headline").not.toBe(original);
      const says = await slider.getAttribute("aria-valuetext");
      await eventually(() => kept()?.setup.parameters["life"] ?? 10_000, "what is kept").not.toBe(10_000);
      const after = await openStudy({ saved: kept() });
      onTestFinished(after.close);
      expect(
        await after.page.getByRole("slider", { name: "Average disk lifetime" }).getAttribute("aria-valuetext"),
      ).toBe(says);
      await after.page.getByRole("button", { name: "Start over" }).click();
      await eventually(() => headline(after.page), "the finding").toBe(original);
    },
  );

  await step("dragging the handle changes the setting", async () => {
    const handle = await page.locator(".axis-handle").boundingBox();
    await page.mouse.move(handle!.x + handle!.width / 2, handle!.y + handle!.height / 2);
    await page.mouse.down();
    await page.mouse.move(1, handle!.y - 60);
    await page.mouse.up();
    const slider = page.getByRole("slider", { name: "Average disk lifetime" });
    await eventually(() => slider.getAttribute("aria-valuetext")).toMatch(/^100\b/);
  });

  await step("the current settings are shared as a link, and exported as CSV and SVG", async () => {
    await show({ lab: "durability", scenario: "cheaper", parameters: { rebuild: 3 } });
    await page.getByRole("button", { name: "Options" }).click();
    for (const item of ["Copy Link", "Export Data as CSV…", "Export Chart as SVG…"]) {
      await page.getByRole("button", { name: "Share" }).click();
      await page.getByRole("menuitem", { name: item }).click();
    }
    await page.keyboard.press("Escape");
    await eventually(() => Promise.resolve(given.length), "three things").toBe(3);
    expect(given[0]!.run).toEqual({ lab: "durability", scenario: "cheaper", parameters: { rebuild: 3 } });
    expect(given[1]!.data).toMatch(/^A disk lives \(days\),.*\r\n100,/);
    expect(given[2]!.data).toMatch(/^<svg .*<title>.*Three copies/s);
  });

  await step("the parrot finishes the start that the user picks, and another way on request", async () => {
    await show({ lab: "parrots" });
    expect(await described(page)).toContain("“nobody may dance");
    await page.getByRole("radio", { name: "put the cake …" }).click();
    await eventually(() => described(page)).toContain("“put the cake");
    const sample = await described(page);
    await page.getByRole("button", { name: "Another ending" }).click();
    await eventually(() => described(page)).not.toBe(sample);
  });

  await step("the keyboard selects a part of the picture", async () => {
    await restart("parrots");
    const parts = page.getByRole("toolbar", { name: "Parts of the picture" }).getByRole("button");
    const before = await page.locator(".chart-marks").textContent();
    await parts.first().press("End");
    await page.keyboard.press("Enter");
    await eventually(() => parts.last().getAttribute("aria-pressed")).toBe("true");
    expect(await page.locator(".chart-marks").textContent()).not.toBe(before);
  });

  await step(
    "the parrot accepts the user's own text without persisting it, and rejects one that is too short",
    async () => {
      await restart("parrots");
      const before = await described(page);
      await openSettings(page);
      const choose = (text: string): Promise<void> =>
        page
          .locator("input[type=file]")
          .setInputFiles({ name: "own.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
      await choose("Too short.");
      await eventually(() => page.locator(".study .problem").textContent(), "what is wrong").toContain(
        "This text has 3 words",
      );
      await choose(
        Array.from({ length: 3000 }, (_, at) => `And the ${["cat", "dog", "parrot"][at % 3]} said nothing.`).join(" "),
      );
      await eventually(() => described(page), "what it writes").toMatch(/the (cat|dog|parrot) said nothing/);
      expect(JSON.stringify(kept() ?? null)).not.toContain("said nothing");
      await page.getByRole("button", { name: "Use the built-in text" }).click();
      await eventually(() => described(page), "ours again").toBe(before);
      await closeSettings(page);
    },
  );

  await step("a motion plays once, and ends on the still that reduced motion shows at once", async () => {
    await show({ lab: "grpc-retries" });
    expect(await page.locator(".study-picture.moving").count()).toBe(0);
    const still = await page.locator(".chart-marks").innerHTML();
    await show({ lab: "durability" });
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await panel.call("show", { lab: "grpc-retries" });
    await page.locator(".study-picture.moving").waitFor();
    await eventually(() => page.locator(".study-picture:not(.moving) .chart-marks").innerHTML()).toBe(still);
    await page.emulateMedia({ reducedMotion: "reduce" });
  });

  await step("a real gRPC call runs only on a click, and is compared with the model's prediction", async () => {
    await show({ lab: "grpc-real", scenario: "retry" });
    await openSettings(page);
    const table = page.locator(".study .exhibits");
    await page.locator(".chart-marks").getByText("HEADERS").first().waitFor();
    await page.getByRole("button", { name: "Run this call with real gRPC" }).click();
    await eventually(() => page.locator(".study-real [role=status]").textContent(), "the verdict").toMatch(
      /^Equal: .* the same 8 frames .* the status OK\.$/,
    );
    expect(await table.textContent()).toContain("grpc-previous-rpc-attempts 1");
    await page.getByRole("button", { name: "Runs" }).click();
    await page.getByRole("menu").locator("[role^=menuitem]").first().click();
    await eventually(
      async () => (await table.allTextContents()).join(),
      "another call is only predicted",
    ).not.toContain("grpc-previous-rpc-attempts");
    await closeSettings(page);
  });

  await step(
    "the local clock is read only on a click, is shown beside the model's bound and can be stopped",
    async () => {
      await show({ lab: "truetime" });
      await openSettings(page);
      await eventually(() => page.locator(".study .exhibits").textContent(), "the claims of others").toContain(
        "RFC 5905",
      );
      expect(asked).toEqual([]);
      await page.getByRole("button", { name: "Read this computer’s clock" }).click();
      await eventually(() => page.locator(".study-real [role=status]").textContent(), "the interval").toMatch(
        /this clock is at most 12\.5 ms fast or slow/,
      );
      await page.getByRole("button", { name: "Stop" }).click();
      await page.getByRole("button", { name: "Read it again" }).and(page.locator(":enabled")).waitFor();
      expect(asked).toEqual(["clock", "stop"]);
      expect(await page.locator(".study .exhibits").textContent()).toMatch(/this clock.*RFC 5905/s);
    },
  );
});

test("a chart is computed by its worker, without the protocols' engine", async () => {
  const requested: string[] = [];
  const { close } = await openStudy({
    target: { lab: "grpc-real" },
    prepare: async (page) => void page.on("request", (request) => requested.push(new URL(request.url()).pathname)),
  });
  onTestFinished(close);
  // If the worker failed, the page would load the engine to compute the chart itself.
  expect(requested.filter((path) => path.endsWith(".js"))).toEqual(["/lab.js", "/labs/grpc-real.js"]);
});

test("a choice that a picture draws is a radio group", async () => {
  const { page, close } = await openStudy({ target: { lab: "elections", scenario: "majorities" } });
  onTestFinished(close);
  const group = page.getByRole("radiogroup", { name: "Each loop holds" });
  const before = await described(page);
  await group.getByRole("radio", { name: "3 of 5", checked: true }).press("ArrowRight");
  await eventually(() => described(page)).not.toBe(before);
  await group.getByRole("radio", { name: "2 of 5", checked: true }).waitFor();
});

test("a later finding states its claim, until a setting changes", async () => {
  const { id, claim } = studies
    .find((one) => one.id === "parrots")!
    .findings.find((one, at) => at > 0 && one.controls?.includes("temperature"))!;
  const { page, close } = await openStudy({ target: { lab: "parrots", scenario: id } });
  onTestFinished(close);
  const sentence = page.locator(".study-summary").getByText(claim);
  await sentence.waitFor();
  await page.locator(".study-controls").getByRole("slider").first().press("End");
  await sentence.waitFor({ state: "hidden" });
});

test("a claim waits for the move that reveals it", async () => {
  const { page, close } = await openStudy({ target: { lab: "parrots", scenario: "numbers" } });
  onTestFinished(close);
  const claim = page.locator(".study-summary").getByText("score unchanged");
  const train = page.getByRole("button", { name: "Train on numbers" });
  await train.waitFor();
  expect(await claim.isVisible()).toBe(false);
  expect(await page.locator(".study-summary").innerText()).toContain("perplexity");
  await train.click();
  await claim.waitFor();
});

test("a lesson withholds each result until it has played, keeps the focus, and is restored in a new panel", async () => {
  const { page, close, kept } = await openStudy({ target: { lab: "bandits" }, prepare: () => Promise.resolve() });
  onTestFinished(close);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const title = page.locator(".tray h2");
  // The test's own click might arrive after the animation.
  await page.evaluate(() => {
    const observer = new MutationObserver(() => {
      const pause = document.querySelector<HTMLElement>("[aria-label=Pause]");
      if (pause) observer.disconnect();
      pause?.click();
    });
    observer.observe(document.body, { subtree: true, attributes: true, childList: true });
  });
  await page.getByRole("button", { name: "Call Sydney" }).click();
  await eventually(() => title.textContent()).toBe("Calling Sydney…");
  await page.getByRole("button", { name: "Skip" }).press("Enter");
  await eventually(() => title.textContent()).toBe("Sydney answers in 114 ms");
  expect(await page.locator(":focus").textContent()).toBe("Call Seoul");

  await eventually(() => kept()?.moves).toHaveLength(1);
  const restored = await openStudy({ saved: kept() });
  onTestFinished(restored.close);
  await restored.page.getByText("Sydney answers").waitFor();
  await restored.page.getByRole("button", { name: "Undo" }).click();
  await restored.page.getByText("You are Tokyo").waitFor();
});
