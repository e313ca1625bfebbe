// The simulation panel with animation on. The tests count frames and positions, never milliseconds.
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import {
  caption,
  cursor,
  eventually,
  expectCursor,
  transport,
  breakRule,
  situation,
  setSpeed,
  runName,
} from "#test/e2e/panels";
import { openLab, sizes } from "../lab-page";

/** Opens a scenario with motion on. At half speed, even a busy machine draws many frames. */
async function openMoving(asked: string): Promise<Frame> {
  const lab = await openLab(`${asked}&step=0`, sizes.laptop);
  await setSpeed(lab, 0.5);
  await lab.locator(".player").press("Home");
  await lab.page().emulateMedia({ reducedMotion: "no-preference" });
  return lab;
}

const paxos = "lab=paxos&scenario=one-president";
const drawing = (lab: Frame): Promise<string> => lab.locator("svg.scene").innerHTML();

/** Returns the position of the scrubber's thumb, in steps. */
const thumb = (lab: Frame): Promise<number> =>
  lab.locator(".timeline").evaluate((timeline) => {
    const percent = parseFloat(timeline.querySelector<HTMLElement>(".line-done")?.style.inlineSize ?? "");
    return Math.round(percent * Number(timeline.querySelector("input")?.max)) / 100;
  });

/** Waits until `read` has returned four different values, and returns them in order. */
async function changesOf<T>(read: () => Promise<T>): Promise<readonly T[]> {
  const seen = new Set<T>();
  await eventually(async () => seen.add(await read()).size).toBeGreaterThanOrEqual(4);
  return [...seen];
}

/** Plays from the first key step to the second, which is several steps further on. */
async function playSecondStretch(lab: Frame): Promise<void> {
  await lab.getByRole("slider", { name: "Position in the run" }).fill("1");
  await transport(lab, "Next").click();
}

test("Next plays to the next key step under a caption, with the scrubber following, and a second press skips", async () => {
  const lab = await openMoving(paxos);
  await playSecondStretch(lab);
  const positions = await changesOf(() => thumb(lab));
  expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  expect(positions[0]).toBeLessThan(7);
  await changesOf(() => drawing(lab));
  expect(await caption(lab).getByRole("heading").innerText()).toMatch(/promise/);
  await transport(lab, "Skip").click();
  await transport(lab, "Next").waitFor();
  expect([await cursor(lab), await thumb(lab)]).toEqual([7, 7]);
});

test("an animation leaves nothing behind in the picture", async () => {
  const lab = await openLab(`${paxos}&step=0`, sizes.laptop);
  const scene = lab.locator("svg.scene");
  const first = await scene.evaluateHandle((svg) => svg.cloneNode(true));
  await lab.page().emulateMedia({ reducedMotion: "no-preference" });
  await playSecondStretch(lab);
  await changesOf(() => drawing(lab));
  await transport(lab, "Skip").click();
  await lab.getByRole("slider", { name: "Position in the run" }).fill("0");
  await eventually(() => scene.evaluate((svg, other) => svg.isEqualNode(other), first)).toBe(true);
});

test("election timers run down before the first timeout", async () => {
  const lab = await openMoving("lab=raft&scenario=first-election");
  const timer = lab.locator("svg.scene rect[stroke-dasharray]").first();
  await transport(lab, "Step").click();
  const lengths = await changesOf(async () => parseFloat((await timer.getAttribute("stroke-dasharray")) ?? ""));
  expect(lengths[1]).toBeLessThan(lengths[0] ?? 0);
});

test("a counterexample plays into its failure", async () => {
  const lab = await openMoving(paxos);
  await breakRule(lab, "promise");
  await runName(lab)
    .getByText(/^Without “Keep your promise”/)
    .waitFor();
  await transport(lab, "Skip").waitFor();
  expect(await cursor(lab)).toBeLessThan(8);
  await transport(lab, "Skip").click();
  await caption(lab, "violation")
    .getByText(/^Without “Keep your promise”/)
    .waitFor();
  await lab.locator('svg.scene rect[fill="var(--draw-red)"]').first().waitFor();
});

test("with reduced motion, Play shows the same captions over still pictures", async () => {
  const lab = await openLab("lab=cleaner&step=3", sizes.laptop);
  await transport(lab, "Play").click();
  await expectCursor(lab, 5);
  await caption(lab).getByRole("heading", { name: "The cleaner runs." }).waitFor();
  await lab.getByRole("heading", { name: "The cleaner runs." }).waitFor({ state: "detached" });
  await caption(lab, "conclusion").or(situation(lab)).waitFor();
});

test.each([
  ["system", (lab: Frame) => lab.page().emulateMedia({ reducedMotion: "reduce" })],
  ["editor", (lab: Frame) => lab.evaluate(() => document.body.classList.add("vscode-reduce-motion"))],
])("Next jumps when the %s asks for reduced motion", async (_, reduce) => {
  const lab = await openMoving(paxos);
  await reduce(lab);
  await playSecondStretch(lab);
  await expectCursor(lab, 7);
  expect([await thumb(lab), await transport(lab, "Skip").count()]).toEqual([7, 0]);
});

test("adding a shape to the picture does not restyle the rest of the page", async () => {
  const lab = await openLab(`${paxos}&step=3`, sizes.laptop);
  await transport(lab, "Next").click();
  const browser = lab.page().context().browser();
  await browser?.startTracing(lab.page(), { categories: ["devtools.timeline"] });
  await lab.locator("svg.scene > .shapes").evaluate((shapes) => {
    const shape = shapes.appendChild(document.createElementNS(shapes.namespaceURI, "rect"));
    void document.body.offsetHeight;
    console.timeStamp("before");
    shapes.appendChild(shape.cloneNode());
    void document.body.offsetHeight;
    console.timeStamp("after");
  });
  const { traceEvents } = JSON.parse(String(await browser?.stopTracing())) as { traceEvents: TraceEvent[] };
  const [from = NaN, to = NaN] = traceEvents.filter(({ name }) => name === "TimeStamp").map(({ ts }) => ts);
  const restyled = traceEvents
    .filter(({ name, ts }) => name === "UpdateLayoutTree" && ts >= from && ts <= to)
    .reduce((sum, { args }) => sum + (args.elementCount ?? 0), 0);
  expect(restyled).toBeGreaterThan(0);
  // The few `:has()` rules on its ancestors are re-evaluated, but the other shapes are left alone.
  expect(restyled).toBeLessThan(await lab.locator(".shapes > *").count());
});

interface TraceEvent {
  name: string;
  ts: number;
  args: { elementCount?: number };
}
