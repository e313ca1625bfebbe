// The tools for a user's simulation file, as run in the isolated process that `isolated-tool.ts` starts. They are the
// same as for built-in simulations.
import { findUserLab, withUserPath } from "../user-lab";
import { toolErrorMessage } from "./run-tool";
import { type CheckArguments, checkSimulation } from "./check-simulation";
import { describeSimulation } from "./describe";
import { type RunRequest, runScenario } from "./simulate";

export type FileToolCall =
  | { readonly tool: "describe" }
  | ({ readonly tool: "run" } & Omit<RunRequest, "simulation">)
  | ({ readonly tool: "check" } & Omit<CheckArguments, "simulation">);

/** Prints the tool's answer and returns 0, or prints its error and returns 2. */
export async function runFileTool(path: string, call: FileToolCall): Promise<number> {
  try {
    // A search that switches off a rule would pass over an error in the file, and report that nothing breaks.
    const thrown = findUserLab(path)?.thrown();
    const answer = await callTool(path, call);
    const error = findUserLab(path)?.defect() ?? thrown;
    const warning = error ? `warning: ${toolErrorMessage(withUserPath(path, error))}\n` : "";
    const ignored = findUserLab(path)?.warning();
    console.log(warning + (ignored ? `warning: ${ignored}\n` : "") + answer);
    return 0;
  } catch (error) {
    console.error(toolErrorMessage(withUserPath(path, error)));
    return 2;
  }
}

function callTool(simulation: string, call: FileToolCall): string | Promise<string> {
  switch (call.tool) {
    case "describe":
      return describeSimulation(simulation);
    case "run":
      return runScenario({ ...call, simulation });
    case "check":
      // The server reports progress, and ends this process at the deadline or when the call is cancelled.
      return checkSimulation(
        { ...call, simulation },
        { signal: new AbortController().signal, deadline: Infinity, reportProgress: async () => {} },
      );
  }
}
