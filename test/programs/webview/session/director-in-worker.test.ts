// The time limit on the worker that describes a simulation and plays a script.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { paxos } from "#simulations/index";
import { directorInWorker } from "#programs/webview/session/ask/director-in-worker";

const worker = Object.assign(new EventTarget(), { postMessage: vi.fn() });
const stop = vi.fn();
vi.mock("#programs/webview/platform/start-worker", () => ({ startWorker: () => ({ worker, stop }) }));
vi.mock("#programs/webview/platform/import-with-retry", () => ({ importBundle: async () => ({}) }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("ends a worker after a minute of silence, but not one that is starting or making progress", async () => {
  const director = directorInWorker({ loadLab: async () => paxos, loadWorkerSource: async () => "" });
  const outcome = director("paxos", { kind: "describe", casts: {} }).catch((error: Error) => error.message);
  await vi.advanceTimersByTimeAsync(5000);
  for (let tick = 0; tick < 3; tick++) {
    worker.dispatchEvent(new MessageEvent("message", { data: { kind: "progress" } }));
    await vi.advanceTimersByTimeAsync(59_999);
  }
  expect(stop).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(stop).toHaveBeenCalledOnce();
  expect(await outcome).toContain("took too long");
});
