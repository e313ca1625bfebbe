// The isolated process that runs a command on a user's simulation (`run-isolated.ts`).
import { readFileSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { decodeUnicode } from "#base/unicode";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { trialCommand } from "#programs/site/check/lab-trial";
import { workersMax } from "./arguments";
import { runCommandLine } from "./command-line";
import { lastWordsDescriptor, loadUserFile, type UserFile } from "./user-lab";
import type { DraftRequest } from "./proofs/drafted-labs";
import type { ProofsRequest } from "./proofs/proofread";
import { draftCommand, proofsCommand, toolCommand } from "./run-isolated";
import { runWatchdog } from "./watchdog";

type Received = Pick<UserFile, "code" | "isTrusted" | "savedRun"> & { readonly input?: unknown };

/**
 * Runs a command on the compiled simulation that arrives on standard input, and returns the exit code. The simulation
 * is loaded first, so that the command can look it up by its path.
 */
export async function runIsolatedCommand([path = "", ...args]: readonly string[]): Promise<number> {
  const parentId = process.ppid;
  const beats = new Int32Array(new SharedArrayBuffer(4 * (workersMax + 1)));
  const { input, ...compiled } = JSON.parse(decodeUnicode(readFileSync(0))) as Received;
  const file: UserFile = { ...compiled, path, beats };
  // The sandbox is slower, and stops its own hangs.
  const timeoutMs = file.isTrusted ? 5000 : 20_000;
  // Start the watchdog from source text: loading the whole program in a thread would take as long as the command.
  const watchdogSource = `(${runWatchdog.toString()})(require("node:worker_threads").workerData)`;
  const workerData = { path, beats, timeoutMs, parentId, lastWordsDescriptor };
  new Worker(watchdogSource, { eval: true, workerData }).unref();
  let lab: UserLab;
  try {
    lab = await loadUserFile(file, 0, args[0] === draftCommand);
    smokeTest(lab);
  } catch (error) {
    console.error((error as Error).message);
    return 2;
  }
  if (args[0] === toolCommand) return (await import("./mcp/file-tools")).runFileTool(path, JSON.parse(args[1] ?? ""));
  if (args[0] === proofsCommand) return (await import("./proofs/proofread")).printProofs(lab, input as ProofsRequest);
  if (args[0] === draftCommand)
    return (await import("./proofs/drafted-labs")).printDraftReport(lab, input as DraftRequest);
  if (args[0] === trialCommand) return (await import("./trial")).printTrial(lab);
  return runCommandLine(args);
}
