// Runs one stage of the tests and collects its results, however it exits.
import { spawn } from "node:child_process";
import { existsSync, readFileSync, rmSync, statSync } from "node:fs";
import { RESULTS_VARIABLE } from "#test/editor/results";
import { countResults, type Entry, type Failure, parseResults, stillRunning } from "./results";

export type Command = readonly [string, ...string[]];

export interface Stage {
  readonly command: Command;
  /** Whether the command writes a results file. Otherwise the stage counts as a single test. */
  readonly hasResults?: boolean;
  /**
   * Whether a file that fails is run once more. Vitest's `retry` would repeat only the test, in the window that the
   * file's tests share, and would not repeat a failed `beforeAll`.
   */
  readonly retries?: boolean;
  /** The stages whose output this one reads. */
  readonly needs?: readonly string[];
  readonly needsLinux?: boolean;
}

export interface Context {
  readonly name: string;
  readonly root: string;
  readonly resultsFile: string;
  /** How long a stage may go without a test event before it is considered hung. There is no limit on its total time. */
  readonly silenceMs: number;
  /** Aborts the running stage. */
  readonly signal: AbortSignal;
}

export interface Outcome {
  readonly seconds: number;
  readonly passed: number;
  readonly skipped: number;
  readonly failures: readonly Failure[];
  /** The failures in files that passed when they were run again. */
  readonly flaky: readonly Failure[];
  readonly fileTimes: readonly { readonly file: string; readonly seconds: number }[];
}

export const notRun = (name: string, reason: string): Outcome => ({
  seconds: 0,
  passed: 0,
  skipped: 0,
  failures: [{ title: name, message: `not run, because ${reason}` }],
  flaky: [],
  fileTimes: [],
});

const failedFiles = (entries: readonly Entry[]): ReadonlySet<string> =>
  new Set(countResults(entries).failures.flatMap(({ file }) => file ?? []));

/** A run with extra arguments is for debugging, so it is not retried. */
export async function runStage(stage: Stage, args: readonly string[], context: Context): Promise<Outcome> {
  const started = Date.now();
  const first = await attempt(stage, args, context);
  const retried = stage.retries && args.length === 0 && !context.signal.aborted ? [...failedFiles(first)] : [];
  if (retried.length > 0) console.log(`\n=== ${context.name}: rerunning ${retried.join(", ")}`);
  const second = retried.length > 0 ? await attempt(stage, retried, context) : [];
  // A file's second results replace its first. Any other failure stands, such as a crash or an unhandled error.
  const rerun = new Set(second.flatMap((entry) => (entry.is === "over" ? entry.title : [])));
  const recovered = rerun.difference(failedFiles(second));
  return {
    ...countResults([...first.filter((entry) => entry.is === "ended" || !rerun.has(entry.file ?? "")), ...second]),
    flaky: countResults(first).failures.filter(({ file = "" }) => recovered.has(file)),
    seconds: (Date.now() - started) / 1000,
  };
}

/** Returns the command's results, with one more failure if they are incomplete or do not explain its exit code. */
async function attempt(stage: Stage, args: readonly string[], context: Context): Promise<readonly Entry[]> {
  const { name, resultsFile } = context;
  rmSync(resultsFile, { force: true });
  const problem = await run([...stage.command, ...args], context);
  const entries = existsSync(resultsFile) ? parseResults(readFileSync(resultsFile, "utf8")) : [];
  const failing = (message: string): readonly Entry[] => [...entries, { is: "failed", title: name, message }];
  const { passed, failures, ended } = countResults(entries);
  if (stage.hasResults && !ended)
    return failing([problem ?? "it ended early", "Still running:", ...stillRunning(entries)].join("\n"));
  if (failures.length > 0) return entries;
  if (problem !== undefined) return failing(problem);
  if (!stage.hasResults) return [{ is: "passed", title: name }];
  // An argument such as --changed may rightly select nothing.
  return passed === 0 && args.every((each) => each.startsWith("--maxWorkers")) ? failing("it ran no test") : entries;
}

/** Runs a program and cleans up its child processes. Returns the reason for a failure, or undefined on success. */
function run([program, ...args]: Command, { root, resultsFile, silenceMs, signal }: Context) {
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const isWindows = process.platform === "win32";
  const child = spawn(program, args, {
    cwd: root,
    // Vite would warn on every run that the package, whose bundles are CommonJS, is not of type "module".
    env: { ...process.env, [RESULTS_VARIABLE]: resultsFile, VITE_CONFIG_NATIVE_IGNORE_WARNING: "true" },
    stdio: ["ignore", "inherit", "inherit"],
    // A separate process group, so that stopping the stage also stops its children.
    detached: !isWindows,
  });
  const kill = (by: NodeJS.Signals): void => {
    try {
      if (isWindows || child.pid === undefined) child.kill(by);
      else process.kill(-child.pid, by);
    } catch {
      // It has already exited.
    }
  };
  let stopReason: string | undefined;
  const stop = (reason: string): void => {
    if (stopReason !== undefined) return;
    stopReason = reason;
    kill("SIGTERM");
    setTimeout(() => kill("SIGKILL"), 10_000).unref();
  };
  const interrupt = (): void => stop("it was interrupted");
  const started = Date.now();
  const stopIfSilent = (): void => {
    const lastEvent = statSync(resultsFile, { throwIfNoEntry: false })?.mtimeMs ?? started;
    if (Date.now() - lastEvent > silenceMs)
      stop(`it was ended, because no test had started or finished for ${Math.round(silenceMs / 60_000)} minutes`);
  };
  const watchdog = setInterval(stopIfSilent, Math.min(1000, silenceMs / 4));
  const settle = (problem: string | undefined): void => {
    clearInterval(watchdog);
    signal.removeEventListener("abort", interrupt);
    kill("SIGKILL"); // any remaining child processes
    resolve(stopReason ?? problem);
  };
  signal.addEventListener("abort", interrupt);
  if (signal.aborted) interrupt();
  child.once("error", ({ message }) => settle(message));
  child.once("exit", (code, by) =>
    settle(code === 0 ? undefined : by === null ? `it ended with code ${code}` : `it was ended by ${by}`),
  );
  return promise;
}
