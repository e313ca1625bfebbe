// `npm run bench activation` measures the activation time that the editor reports for each activation event, and the
// time until the sessions are listed, by the browser's clock.
import type { Page } from "playwright-core";
import { activationRows, benchWindows, print, type Row, RUNS } from "#test/editor/bench-windows";
import { type Activation, activationOf, openContainer, runCommand } from "#test/editor/drive";
import { DISPLAY_NAME, EXTENSION_ID } from "#test/editor/vsix";
import { drawn } from "#test/editor/workbench";
import { readerFrame, row } from "#test/e2e/panels";

/** How long a newly started editor takes to become idle. */
const REST_MS = 6000;

interface Clocked {
  clicked?: number;
  listed?: number;
}

const rows = await benchWindows(clock, async (inWindow): Promise<readonly Row[]> => {
  const commanded: Activation[] = [];
  const clicked: Activation[] = [];
  const restored: Activation[] = [];
  const listed: number[] = [];
  const drawnAgain: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    await inWindow(async (page) => {
      await runCommand(page, "IDSRG Reader: Open Session…", "Archeology");
      await readerFrame(page);
      commanded.push(await activationOf(page, EXTENSION_ID));
    });
    await inWindow(async (page) => {
      await page.waitForTimeout(REST_MS);
      await openContainer(page, DISPLAY_NAME);
      listed.push(await sessionsListed(page));
      clicked.push(await activationOf(page, EXTENSION_ID));
      await page.waitForTimeout(REST_MS); // gives the window time to persist its state
      await page.reload();
      await drawn(page);
      drawnAgain.push(await sessionsListed(page));
      restored.push(await activationOf(page, EXTENSION_ID));
    });
  }
  return [
    ...activationRows("by a command, while the editor starts", commanded),
    ...activationRows("by its icon, in an editor at rest", clicked),
    { what: "  from the click to the sessions listed", values: listed },
    ...activationRows("by its view in sight, as the editor starts", restored),
    { what: "  from the window's start to the sessions listed", values: drawnAgain },
  ];
});
print("activation, in ms", rows);

/** Returns the time until the sessions were listed, from the click or else from the window's start. */
async function sessionsListed(page: Page): Promise<number> {
  await row(page, "Summer 2021").waitFor();
  return page.evaluate(() => {
    const { clicked = performance.timeOrigin, listed = Number.NaN } = window as unknown as Clocked;
    return listed - clicked;
  });
}

/** Records the time of the last click, and when the first season appears in the sidebar. */
function clock(): void {
  const clocked = window as unknown as Clocked;
  const now = (): number => performance.timeOrigin + performance.now();
  window.addEventListener(
    "mousedown",
    () => {
      if (clocked.listed === undefined) clocked.clicked = now();
    },
    { capture: true },
  );
  const look = (): void => {
    const rows = [...document.querySelectorAll(".part.sidebar [role=treeitem]")];
    if (rows.some((each) => each.getAttribute("aria-label")?.startsWith("Summer 2021"))) clocked.listed = now();
    else requestAnimationFrame(look);
  };
  if (window.top === window) requestAnimationFrame(look);
}
