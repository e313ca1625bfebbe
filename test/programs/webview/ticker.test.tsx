// The clock of every run, with frames that come only when a test draws them.
import { expect, test, vi } from "vitest";
import { createStore, useStore } from "#programs/webview/platform/store";
import { after, startTicker, useProgress } from "#programs/webview/platform/ticker";
import { openUser, settle } from "./user";

function openTab({ reducesMotion = false } = {}) {
  const requests = new Set<FrameRequestCallback>();
  const user = openUser("", {
    matchMedia: () => ({ matches: reducesMotion }),
    requestAnimationFrame: (work: FrameRequestCallback) => requests.add(work) && work,
    cancelAnimationFrame: (work: FrameRequestCallback) => requests.delete(work),
  });
  /** Lets time pass, and then draws a frame that began `lateMs` ago. */
  const frame = (afterMs: number, lateMs = 0): void => {
    vi.advanceTimersByTime(afterMs);
    for (const work of new Set(requests)) if (requests.delete(work)) work(performance.now() - lateMs);
  };
  return { ...user, frame, requests };
}

test("ticks with each frame's time until it is told to stop, and never runs backwards", () => {
  const { frame, requests } = openTab();
  const ticks: number[] = [];
  startTicker((elapsedMs) => ticks.push(elapsedMs) < 3);
  frame(0, 5);
  for (const ms of [10, 20, 30]) frame(ms);
  expect([ticks, requests.size]).toEqual([[0, 10, 20], 0]);
});

test.each(["between frames", "during a tick"])("stays stopped if it is stopped %s", (when) => {
  const { frame, requests } = openTab();
  const stop = startTicker(() => {
    if (when === "during a tick") stop();
    return true;
  });
  frame(16);
  if (when === "between frames") stop();
  expect(requests.size).toBe(0);
});

test("in a hidden tab, waits end unless they are cancelled, and the next tick reports the gap", () => {
  const { frame } = openTab();
  const heard: unknown[] = [];
  startTicker((elapsedMs) => heard.push(elapsedMs) > 0);
  after(500, () => heard.push("due"));
  after(500, () => heard.push("cancelled"))();
  frame(60_000);
  expect(heard).toEqual(["due", 60_000]);
});

async function openAnimation(options?: Parameters<typeof openTab>[0]) {
  const { show, frame, requests } = openTab(options);
  const first = { key: "first", speed: 1 };
  const props = createStore(first, (before, change: Partial<typeof first>) => ({ ...before, ...change }));
  const shown = { progress: NaN, finish: (): void => {} };
  function Animation(): null {
    const { key, speed } = useStore(props);
    [shown.progress, shown.finish] = useProgress(key, 1000, speed);
    return null;
  }
  await show(<Animation />);
  /** Returns the progress after a change and the next frame. */
  const play = async (ms: number, change = {}): Promise<number> => {
    await settle(() => props.dispatch(change));
    await settle(() => frame(ms));
    return shown.progress;
  };
  return { play, shown, frame, requests };
}

test("an animation follows a change of speed, and needs no frames once it is over", async () => {
  const { play, requests } = await openAnimation();
  expect([await play(250), await play(250, { speed: 2 }), await play(60_000), requests.size]).toEqual([
    0.25, 0.75, 1, 0,
  ]);
});

test("a paused animation needs no frames, and resumes where it was", async () => {
  const { play, requests } = await openAnimation();
  await play(250);
  expect([await play(5000, { speed: 0 }), requests.size, await play(250, { speed: 1 })]).toEqual([0.25, 0, 0.5]);
});

test("an animation that replaces another plays from its start", async () => {
  const { play, requests } = await openAnimation();
  await play(500);
  expect([await play(250, { key: "second" }), requests.size]).toEqual([0.25, 1]);
});

test("a frame that was already due does not rewind an animation that has been ended", async () => {
  const { shown, frame } = await openAnimation();
  await settle(() => {
    shown.finish();
    frame(250);
  });
  expect(shown.progress).toBe(1);
});

test("with reduced motion, an animation is over without a frame", async () => {
  const { shown, requests } = await openAnimation({ reducesMotion: true });
  expect([shown.progress, requests.size]).toEqual([1, 0]);
});
