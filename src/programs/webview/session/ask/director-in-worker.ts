// Hands each request for the simulator to a new worker, and ends the worker if it falls silent.
import { importBundle } from "../../platform/import-with-retry";
import { startWorker } from "../../platform/start-worker";
import type * as LabCode from "../../player/code/lab-code";
import type { Director } from "./consult-simulator";
import type { DirectorMessage } from "./director-worker";

/** The page's loader. In a simulation's tab, this bundle's copy would know nothing of the user's code. */
export type LabLoader = Pick<typeof LabCode, "loadLab" | "loadWorkerSource" | "isPrivateLab">;

/**
 * Steps and the simulation's own counters bound the work, so a slow computer only takes longer. This catches a hang
 * that nothing counts, and is far longer than any step takes.
 */
const silenceMaxMs = 60_000;

export const directorInWorker =
  ({ loadLab, loadWorkerSource }: Omit<LabLoader, "isPrivateLab">): Director =>
  async (lab, request) => {
    const [bundle, { kind }] = await Promise.all([
      importBundle<{ readonly default: () => unknown }>("director.js"),
      loadLab(lab),
    ]);
    if (kind === "study") throw new Error("A chart has no runs.");
    const source = await loadWorkerSource(lab, `(${bundle.default})().serveDirector`);
    return new Promise((resolve, reject) => {
      const end = (): void => {
        clearTimeout(timer);
        stop();
      };
      const fail = (why: string): void => {
        end();
        reject(new Error(why));
      };
      const wait = () => setTimeout(() => fail("The simulation took too long, so it was stopped."), silenceMaxMs);
      const { worker, stop } = startWorker(source, fail);
      let timer = wait();
      worker.addEventListener("message", ({ data }: MessageEvent<DirectorMessage>) => {
        if (data.kind === "failed") return fail(data.why);
        if (data.kind === "done") {
          end();
          return resolve(data.result);
        }
        clearTimeout(timer);
        timer = wait();
      });
      worker.postMessage(request);
    });
  };
