// Replaces the modules that load simulations or drawings and start workers, so that the page needs no build. Each
// result is computed once, for both window sizes.
import { runToEnd } from "#base/generators";
import { getOrInsert } from "#base/maps";
import { labs, studies } from "#simulations/index";
import { workHandlerFor } from "#programs/webview/player/code/lab-worker";
import type { WorkerMessage } from "#programs/webview/player/code/worker-messages";
import * as drawings from "#programs/webview/stage/drawings";

export * from "#programs/webview/player/code/lab-code";

const simulation = (id: string) => [...labs, ...studies].find((each) => each.id === id)!;
const results = new Map<string, unknown>();

export const loadLab = (id: string) => Promise.resolve(simulation(id));

export const loadDrawings = () => Promise.resolve(drawings);
export const loadedDrawings = () => drawings;

export function runInWorker(work: {
  readonly lab: string;
  readonly question: never;
  readonly hear: (message: WorkerMessage<unknown, unknown>) => void;
}): () => void {
  const { lab, question, hear } = work;
  const key = JSON.stringify([lab, question]);
  const result = getOrInsert(results, key, () => runToEnd(workHandlerFor(simulation(lab))(question)));
  let isWanted = true;
  queueMicrotask(() => isWanted && hear({ kind: "done", result }));
  return () => void (isWanted = false);
}
