// `npm run bench studies` times the first screen of every chart in headless Chromium: from the request to open it until
// something is drawn, and from a change of its first control until the page shows progress or the new result.
// `STUDIES=parrots,existential/rare` picks charts or findings.
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { labDescriptions } from "#simulations/descriptions";
import { launchBrowser } from "#test/editor/browser";
import { openBareLab } from "#test/pages/bare-lab";

const targetsMs = { drawing: 500, response: 100 };

interface Timing {
  /** In milliseconds, until the page first reacts and until it has stopped computing. */
  readonly first: number;
  readonly done: number;
}

/** Runs in the page. Times the opening of the finding with this title, or without one a change of the first control. */
async function time(finding: string | undefined): Promise<Timing | undefined> {
  const find = (selector: string): Element | null => document.querySelector(`.study ${selector}`);
  const result = (): string | undefined => find(":is(.chart-marks, .exhibit)")?.innerHTML;
  const isComputing = (): boolean => find(":is(.study-progress, .study-waiting)") !== null;
  const until = async (isMet: () => boolean): Promise<number> => {
    do {
      await new Promise(requestAnimationFrame);
      if (performance.now() - start > 60_000) throw new Error(`A minute passed without ${String(isMet)}`);
    } while (!isMet());
    return performance.now() - start;
  };
  const before = result();
  const start = performance.now();
  if (finding === undefined) {
    const control =
      find(".study-controls :is(select, [type=range], [type=radio]:not(:checked))") ?? find("[type=range]");
    if (control instanceof HTMLSelectElement) control.selectedIndex = control.selectedIndex === 0 ? 1 : 0;
    else if (!(control instanceof HTMLInputElement)) return undefined;
    else if (control.type === "radio") control.checked = true;
    else control.value = control.value === "0" ? control.max : "0";
    for (const type of ["input", "change"]) control.dispatchEvent(new Event(type, { bubbles: true }));
  }
  const first = await until(() =>
    finding === undefined
      ? isComputing() || result() !== before
      : document.querySelector(".study")?.ariaLabel?.endsWith(`: ${finding}`) === true &&
        Boolean(find(":is(.chart-marks text, .exhibit)")),
  );
  return { first, done: isComputing() ? await until(() => !isComputing()) : first };
}

const columns = (timing: Timing | undefined, target: number): string =>
  timing
    ? `${timing.first.toFixed(0).padStart(8)}${timing.first > target ? "!" : " "}${timing.done.toFixed(0).padStart(8)}`
    : "";

const charts = withoutParts(labDescriptions).filter(({ kind }) => kind === "study");
const browser = await launchBrowser();
try {
  // The panel is open already, so each chart's time includes loading its code and starting its worker.
  const { page, call } = await openBareLab(browser, {
    target: { lab: "register" },
    viewport: { width: 640, height: 820 },
    prepare: (opening) => opening.emulateMedia({ reducedMotion: "reduce" }),
  });
  await page.locator(".player").waitFor();
  console.log(`Milliseconds. Targets: ${targetsMs.drawing} to draw, ${targetsMs.response} to respond; ! marks a miss.`);
  console.log(`${"".padEnd(30)}   drawn complete responds complete`);
  for (const name of process.env["STUDIES"]?.split(",") ?? charts.map(({ id }) => id)) {
    const [lab = "", scenario = labDescriptions.find(({ id }) => id === lab)?.scenarios[0]?.id ?? ""] = name.split("/");
    const { title } = labDescriptions.find(({ id }) => id === lab)!.scenarios.find(({ id }) => id === scenario)!;
    const [opening] = await Promise.all([page.evaluate(time, title), call("show", { lab, scenario })]);
    const response = await page.evaluate(time, undefined);
    console.log(`${name.padEnd(30)}${columns(opening, targetsMs.drawing)} ${columns(response, targetsMs.response)}`);
  }
} finally {
  await browser.close();
}
