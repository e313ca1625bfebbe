// The entry point of the terminal program, its isolated process and its worker threads.
import { isMainThread, workerData } from "node:worker_threads";
import { trialCommand } from "#programs/site/check/lab-trial";
import { runIsolatedCommand } from "./isolated-command";
import { isolatedModeArgument, exitCodeOffset } from "./run-isolated";
import { runCommandLine } from "./command-line";
import { runWorkerTask, type ThreadTask } from "./workers";

const args = process.argv.slice(2);

// A consumer such as `head` may close the pipe early. Later output is dropped, and the exit code stays the command's
// own.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code !== "EPIPE") throw error;
});

async function run([mode, ...rest]: readonly string[]): Promise<number> {
  if (mode === isolatedModeArgument) return exitCodeOffset + (await runIsolatedCommand(rest));
  return mode === trialCommand ? (await import("./trial")).runTrial(rest[0] ?? "") : runCommandLine(args);
}

if (isMainThread)
  void run(args).then((code) => {
    process.exitCode = code;
  });
else void runWorkerTask(workerData as ThreadTask);
