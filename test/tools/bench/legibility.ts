// `npm run bench legibility` draws every frame of test/pages/legibility/frames.ts in Chromium at two window sizes, and
// counts those with text that overlaps something, is crossed by a line, is clipped or is under 11 px.
//
// ONLY=pattern keeps the frames whose names match, and SIZE=790x550 tries another window.
// SHOTS=folder saves a picture of each faulty frame, with its faults outlined, and with CLEAN=1 of the others too.
import { join } from "node:path";
import { launchBrowser } from "#test/editor/browser";
import { allFrames, isFlagship } from "#test/pages/legibility/frames";
import { describeFinding, type Finding, inspectFrames, openFramePage } from "#test/pages/legibility/inspect";

const { ONLY = "", SHOTS, CLEAN } = process.env;
const browser = await launchBrowser();
const page = await openFramePage(browser);

async function report(finding: Finding): Promise<void> {
  const { frame, height, faults } = finding;
  if (faults.length > 0) console.log(describeFinding(finding));
  if (SHOTS === undefined || (faults.length === 0 && CLEAN === undefined)) return;
  const outlines = faults.map(
    ({ box: { left, top, right, bottom } }) =>
      `<div style="position: fixed; z-index: 9999; outline: 1px solid magenta; outline-offset: 4px; ` +
      `left: ${left}px; top: ${top}px; width: ${right - left}px; height: ${bottom - top}px"></div>`,
  );
  const mark = (html: string, opacity: string): Promise<void> =>
    page.evaluate(
      (shown) => {
        document.querySelector("#outlines")?.remove();
        document.body.insertAdjacentHTML("beforeend", `<div id="outlines">${shown.html}</div>`);
        document.querySelector<HTMLElement>("#page")!.style.opacity = shown.opacity;
      },
      { html, opacity },
    );
  await mark(outlines.join(""), "1");
  const path = join(SHOTS, `${frame.name.replaceAll(/[^\w-]+/g, "_")}_${height}.jpg`);
  await page.screenshot({ path, clip: { x: page.viewportSize()!.width - 515, y: 0, width: 515, height } });
  await mark("", "0");
}

try {
  const frames = allFrames.filter(({ name }) => new RegExp(ONLY).test(name));
  const findings = await inspectFrames(page, frames, report);
  for (const [title, wanted, target] of [
    ["Summer 2021 and Raft", true, "none"],
    ["Elsewhere", false, "at most 1%"],
  ] as const) {
    const own = findings.filter(({ frame }) => isFlagship(frame) === wanted);
    const kinds = ["overlap", "crossed", "clipped", "small"].map(
      (kind) => `${kind} ${own.filter(({ faults }) => faults.some((fault) => fault.kind === kind)).length}`,
    );
    const faulty = own.filter(({ faults }) => faults.length > 0).length;
    console.log(`${title}: ${faulty} of ${own.length} frames have a fault (${kinds.join(", ")}). Target: ${target}.`);
  }
  const empty = findings.filter(({ textCount }) => textCount === 0).length;
  console.log(`${empty} frames have no drawn text, because they show a table or wait for an answer.`);
} finally {
  await browser.close();
}
