// Checks a drafted simulation in a worker, in which its code runs in the sandbox.
import {
  type DraftedLabJob,
  type DraftedLabProgress,
  type DraftedLabReport,
  unrunnable,
} from "#reading/model/drafted-lab-report";
import { importBundle } from "../../platform/import-with-retry";
import { startWorker } from "../../platform/start-worker";
import { compileDraft } from "../../player/code/lab-code";
import { describeProblem, workerScript } from "../../player/code/user-code";
import type { WorkerMessage } from "../../player/code/worker-messages";

interface Options {
  readonly signal: AbortSignal;
  readonly onProgress: (progress: DraftedLabProgress) => void;
}

/** The sandbox stops a function that hangs, so these limits catch code that is merely slow in every call. */
const silenceSecondsMax = 30;
const stageSecondsMax = 180;

/** A draft that cannot be run gets a finding. Rejects only if `signal` aborts, or if the worker cannot be started. */
export async function checkDraftedLab(
  { lab, source, scenes }: DraftedLabJob,
  { signal, onProgress }: Options,
): Promise<DraftedLabReport> {
  onProgress({ stage: "loading", states: 0 });
  const compiled = await compileDraft(lab, source);
  signal.throwIfAborted();
  if ("problem" in compiled) return unrunnable(`The simulation does not compile: ${describeProblem(compiled.problem)}`);
  const { default: bundle } = await importBundle<{ readonly default: () => unknown }>("draft-check.js");
  const script = await workerScript(compiled.code, String(bundle), "serveDraftCheck");
  signal.throwIfAborted();
  let cleanUp = (): void => undefined;
  const report = new Promise<DraftedLabReport>((resolve, reject) => {
    const { worker, stop } = startWorker(script, (message) => reject(new Error(message)));
    let fallback: DraftedLabReport | undefined;
    const giveUp = (why: string): void => resolve(fallback ?? unrunnable(why));
    const giveUpAfter = (seconds: number) =>
      setTimeout(
        giveUp,
        seconds * 1000,
        `The check was stopped after ${seconds} s. Make the handlers and the picture do less work, and the search smaller.`,
      );
    let stage: DraftedLabProgress["stage"] | undefined;
    let deadline = giveUpAfter(stageSecondsMax);
    let silence = giveUpAfter(silenceSecondsMax);
    const abort = (): void => reject(signal.reason as Error);
    signal.addEventListener("abort", abort);
    cleanUp = () => {
      clearTimeout(deadline);
      clearTimeout(silence);
      signal.removeEventListener("abort", abort);
      stop();
    };
    worker.addEventListener(
      "message",
      ({ data }: MessageEvent<WorkerMessage<DraftedLabProgress, DraftedLabReport>>) => {
        if (data.kind !== "progress") return data.kind === "done" ? resolve(data.result) : giveUp(data.why);
        ({ fallback } = data.progress);
        clearTimeout(silence);
        silence = giveUpAfter(silenceSecondsMax);
        if (data.progress.stage !== stage) {
          ({ stage } = data.progress);
          clearTimeout(deadline);
          deadline = giveUpAfter(stageSecondsMax);
        }
        onProgress(data.progress);
      },
    );
    worker.postMessage(scenes);
  });
  return await report.finally(() => cleanUp());
}
