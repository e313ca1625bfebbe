// The page's side of a draft's check: its progress, its watchdog and Stop. The worker is a stand-in.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { checkDraftedLab } from "#programs/webview/session/ask/check-draft";

const { worker, stop, compileDraft } = vi.hoisted(() => ({
  worker: Object.assign(new EventTarget(), { postMessage: () => undefined }),
  stop: vi.fn<() => void>(),
  compileDraft: vi.fn<() => Promise<object>>(),
}));
vi.mock("#programs/webview/platform/start-worker", () => ({ startWorker: () => ({ worker, stop }) }));
vi.mock("#programs/webview/platform/import-with-retry", () => ({ importBundle: async () => ({ default: "" }) }));
vi.mock("#programs/webview/player/code/lab-code", () => ({ compileDraft }));

beforeEach(() => {
  vi.useFakeTimers();
  stop.mockClear();
  compileDraft.mockResolvedValue({ code: { lab: "sim", version: 1, code: "" } });
});
afterEach(() => vi.useRealTimers());

const post = (data: object): boolean => worker.dispatchEvent(new MessageEvent("message", { data }));
const progress = { kind: "progress", progress: { stage: "safety", states: 7 } };

async function start() {
  const controller = new AbortController();
  const onProgress = vi.fn<() => void>();
  const report = checkDraftedLab({ lab: "sim", source: "", scenes: [] }, { signal: controller.signal, onProgress });
  await vi.advanceTimersByTimeAsync(0);
  return { controller, onProgress, report };
}

const finding = (pattern: RegExp) => ({ findings: [{ message: expect.stringMatching(pattern) }], facts: undefined });

it("passes on the worker's progress and its report, and leaves nothing running", async () => {
  const { onProgress, report } = await start();
  post(progress);
  post({ kind: "done", result: { findings: [] } });
  expect(await report).toEqual({ findings: [] });
  expect(onProgress).toHaveBeenLastCalledWith(progress.progress);
  expect([stop.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
});

it.each([
  ["falls silent", 0, /after 30 s/],
  ["never finishes", 9, /after 180 s/],
])("terminates a worker that %s, and blames the draft", async (_, beats, message) => {
  const { report } = await start();
  for (let beat = 0; beat < beats; beat++) {
    post(progress);
    await vi.advanceTimersByTimeAsync(20_000);
  }
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await report).toEqual(finding(message));
  expect(stop).toHaveBeenCalledOnce();
});

it("gives each further search its own time", async () => {
  const { report } = await start();
  for (const stage of ["safety", "reordering", "duplicates"])
    for (let beat = 0; beat < 6; beat++) {
      post({ ...progress, progress: { stage, states: beat } });
      await vi.advanceTimersByTimeAsync(20_000);
    }
  post({ kind: "done", result: { findings: [] } });
  expect(await report).toEqual({ findings: [] });
});

it.each([
  ["falls silent", () => vi.advanceTimersByTimeAsync(30_000)],
  ["fails", () => post({ kind: "failed", why: "Out of memory" })],
])("keeps the report on a sound draft if the worker %s in a further search", async (_, mishap) => {
  const { report } = await start();
  post({ ...progress, progress: { stage: "loss", states: 0, fallback: { findings: [] } } });
  await mishap();
  expect(await report).toEqual({ findings: [] });
});

it("terminates the worker when the reader stops", async () => {
  const { controller, report } = await start();
  controller.abort(new Error("Stopped"));
  await expect(report).rejects.toThrow("Stopped");
  expect(stop).toHaveBeenCalledOnce();
});

it("reports a compiler's error with its line", async () => {
  compileDraft.mockResolvedValue({ problem: { reason: "Unexpected token", place: { path: "sim.lab.ts", line: 4 } } });
  expect(await (await start()).report).toEqual(finding(/does not compile: sim\.lab\.ts, line 4: Unexpected token/));
});
