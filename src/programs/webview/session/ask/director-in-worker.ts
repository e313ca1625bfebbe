// Hands each request for the simulator to a new worker, and ends the worker if it falls silent.
import { importBundle } from "../../platform/import-with-retry";
import { startWorker } from "../../platform/start-worker";
import type * as LabCode from "../../player/code/lab-code";
import type { Director } from "./consult-simulator";
import type { DirectorMessage } from "./director-worker";

/** The page's loader. In a simulation's tab, this bundle's copy would know nothing of the user's code. */
export type LabLoader = Pick<typeof LabCode, "loadLab" | "loadWorkerSource" | "isPrivateLab">;

/** The limit for a whole script, and for each of the scenarios that a description samples. */
const silenceMaxMs = 1000;
/** The limit for compiling the engine and the simulation, which have already run in the page. */
const startMaxMs = 30_000;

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
      const allow = (ms: number) => setTimeout(() => fail("The simulation took too long, so it was stopped."), ms);
      const { worker, stop } = startWorker(source, fail);
      let timer = allow(startMaxMs);
      worker.addEventListener("message", ({ data }: MessageEvent<DirectorMessage>) => {
        if (data.kind === "failed") return fail(data.why);
        if (data.kind === "done") {
          end();
          return resolve(data.result);
        }
        clearTimeout(timer);
        timer = allow(silenceMaxMs);
      });
      worker.postMessage(request);
    });
  };
