// Runs a tool on a user's simulation file. The file is code, so the tool runs in the isolated process
// (`isolated-command.ts`).
import { resolve } from "node:path";
import { UsageError } from "../arguments";
import { isLabFilePath } from "../user-lab";
import { runIsolated, toolCommand } from "../run-isolated";
import { expandTilde } from "../wildcards";
import type { FileToolCall } from "./file-tools";
import { toolTimeoutSeconds, type ToolContext } from "./tool-context";

export async function runToolIsolated(
  file: string,
  call: FileToolCall,
  { signal, reportProgress }: ToolContext,
): Promise<string> {
  if (!isLabFilePath(file)) throw new UsageError("The name of a simulation's file ends with .lab.ts.");
  const progressTimer = setInterval(() => void reportProgress("Running"), 250);
  const timeout = AbortSignal.timeout(toolTimeoutSeconds * 1000);
  try {
    const options = { out: true, error: true, signal: AbortSignal.any([signal, timeout]) };
    const { code, out, error } = await runIsolated(
      [toolCommand, JSON.stringify(call)],
      resolve(expandTilde(file)),
      options,
    );
    if (code !== 0) throw new Error(error.trim());
    return out.trimEnd();
  } catch (error) {
    if (timeout.aborted)
      throw new Error("No result within a minute. Pass smaller settings, or reduce `smallest` in the file.", {
        cause: error,
      });
    throw error;
  } finally {
    clearInterval(progressTimer);
  }
}
