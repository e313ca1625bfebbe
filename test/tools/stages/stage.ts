// Runs one stage of `npm test` and collects its results, however it exits.
import { spawn } from "node:child_process";
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { measureCpu } from "./cpu-time";
import { type Counts, type FileResults, readResults } from "./results";

export interface Stage {
  readonly name: string;
  readonly command: readonly [string, ...string[]];
  /** Additional environment variables. */
  readonly env?: NodeJS.ProcessEnv;
  /** The Node tests to run. `TEST_LIST` names a file that lists them, since Windows limits a command's length. */
  readonly testFiles?: readonly string[];
  /** The names of its results files. A stage without any counts as a single test. */
  readonly results?: readonly string[];
  /** Returns the command that runs only these test files. With it, a file that fails gets one more try. */
  readonly rerun?: (paths: readonly string[]) => Stage["command"];
  /** The stages whose output this one needs. It waits for any that another lane has yet to finish. */
  readonly needs?: readonly string[];
  /** Why the stage cannot run on this machine. */
  readonly skip?: string | undefined;
}

export interface Surroundings {
  readonly root: string;
  readonly env: NodeJS.ProcessEnv;
  /** Returns the path of the named results file. */
  readonly fileOf: (name: string) => string;
  /** How long a stage may go without a test event before it is considered hung. There is no limit on its total time. */
  readonly silenceMs: number;
  /** Aborts the running stage. */
  readonly signal: AbortSignal;
}

export interface Outcome extends Counts {
  readonly seconds: number;
  /** The CPU time of all the stage's processes, including any rerun. Undefined outside Linux. */
  readonly cpuSeconds?: number | undefined;
  readonly files: readonly FileResults[];
  /** The first results of the files that passed only when they were rerun. */
  readonly flaky: readonly FileResults[];
}

type Attempt = Counts & Pick<Outcome, "files" | "cpuSeconds">;

const oneFailure = (title: string, message: string): Counts => ({
  passed: 0,
  skipped: 0,
  failures: [{ title, message }],
});

export const total = (all: readonly Counts[]): Counts => ({
  passed: all.reduce((sum, { passed }) => sum + passed, 0),
  skipped: all.reduce((sum, { skipped }) => sum + skipped, 0),
  failures: all.flatMap(({ failures }) => failures),
});

export const notRun = ({ name }: Stage, reason: string): Outcome => ({
  ...oneFailure(name, `not run, because ${reason}`),
  seconds: 0,
  files: [],
  flaky: [],
});

export async function runStage(stage: Stage, around: Surroundings): Promise<Outcome> {
  const started = Date.now();
  const first = await attempt(stage, around);
  const failed = first.files.filter(({ failures }) => failures.length > 0).map(({ path }) => path);
  const command = failed.length > 0 && !around.signal.aborted && stage.rerun?.(failed);
  if (command) console.log(`\n=== ${stage.name}: rerunning ${failed.join(", ")}`);
  const outcome = command ? withRerun(first, await attempt({ ...stage, command }, around)) : { ...first, flaky: [] };
  return { ...outcome, seconds: (Date.now() - started) / 1000 };
}

/** A file's second results replace its first. Any other failure stands, such as a crash or an unhandled error. */
function withRerun(first: Attempt, second: Attempt): Omit<Outcome, "seconds"> {
  const again = new Map(second.files.map((file) => [file.path, file]));
  const replaced = first.files.filter(({ path }) => again.has(path));
  const { passed, skipped, failures } = total(replaced);
  const standing = first.failures.filter(({ title }) => !failures.some((failure) => failure.title === title));
  return {
    ...total([{ passed: first.passed - passed, skipped: first.skipped - skipped, failures: standing }, second]),
    cpuSeconds: first.cpuSeconds && first.cpuSeconds + (second.cpuSeconds ?? 0),
    files: first.files.map((file) => again.get(file.path) ?? file),
    flaky: replaced.filter((file) => file.failures.length > 0 && again.get(file.path)?.failures.length === 0),
  };
}

async function attempt({ name, command, env, testFiles, results = [] }: Stage, around: Surroundings): Promise<Attempt> {
  const paths = results.map(around.fileOf);
  for (const path of paths) rmSync(path, { force: true });
  const list = testFiles && around.fileOf(`files of ${name}`);
  if (list) writeFileSync(list, JSON.stringify(testFiles));
  const variables = { ...around.env, ...env, TEST_LIST: list };
  const { ending, cpuSeconds } = await run(command, paths, { ...around, env: variables });
  const all = results.map((each, at) => resultsIn(each, paths[at] ?? "", ending));
  const counts = results.length === 0 && ending === undefined ? { passed: 1, skipped: 0, failures: [] } : total(all);
  const unexplained = ending !== undefined && counts.failures.length === 0 ? [oneFailure(name, ending)] : [];
  return { ...total([counts, ...unexplained]), files: all.flatMap(({ files }) => files), cpuSeconds };
}

/** Reads a results file. An incomplete file counts as one more failure, which names the tests that were running. */
function resultsIn(name: string, path: string, ending = "it ended early"): Attempt {
  if (!existsSync(path)) return { ...oneFailure(name, `It left no results: ${ending}.`), files: [] };
  const { passed, skipped, failures, files, running, ended } = readResults(readFileSync(path, "utf8"));
  const counts = { passed, skipped, failures };
  if (!ended) {
    const where = running.length === 0 ? "No test was running." : `Still running:\n${running.join("\n")}`;
    return { ...total([counts, oneFailure(`${name}, not finished`, `${ending}\n${where}`)]), files };
  }
  return { ...(passed + failures.length === 0 ? oneFailure(name, "It ran no test.") : counts), files };
}

interface Exit extends Pick<Outcome, "cpuSeconds"> {
  /** The reason for a failure, or undefined on success. */
  readonly ending: string | undefined;
}

/** Runs a program and cleans up its child processes. */
function run([program, ...args]: Stage["command"], files: readonly string[], around: Surroundings): Promise<Exit> {
  const { root, env, silenceMs, signal } = around;
  const windows = process.platform === "win32";
  return new Promise((done) => {
    let cut: string | undefined;
    // A separate process group, so that stopping the stage also stops its children.
    const child = spawn(program, args, {
      cwd: root,
      env,
      stdio: ["ignore", "inherit", "inherit"],
      detached: !windows,
    });
    const stopMeasuring = child.pid === undefined ? undefined : measureCpu(child.pid);
    const kill = (by: NodeJS.Signals): void => {
      try {
        if (windows || child.pid === undefined) child.kill(by);
        else process.kill(-child.pid, by);
      } catch {
        // It has already exited.
      }
    };
    const end = (why: string): void => {
      if (cut !== undefined) return;
      cut = why;
      kill("SIGTERM");
      setTimeout(() => kill("SIGKILL"), 10_000).unref();
    };
    const stop = (): void => end("it was interrupted");
    const started = Date.now();
    const watch = setInterval(
      () => {
        const heard = Math.max(
          started,
          ...files.filter((file) => existsSync(file)).map((file) => statSync(file).mtimeMs),
        );
        if (Date.now() - heard > silenceMs)
          end(`it was ended, because no test had started or finished for ${Math.round(silenceMs / 60_000)} minutes`);
      },
      Math.min(1000, silenceMs / 4),
    );
    const settle = (ending: string | undefined): void => {
      clearInterval(watch);
      signal.removeEventListener("abort", stop);
      kill("SIGKILL"); // any remaining child processes
      done({ ending: cut ?? ending, cpuSeconds: stopMeasuring?.() });
    };
    signal.addEventListener("abort", stop);
    if (signal.aborted) stop();
    child.once("error", ({ message }) => settle(message));
    child.once("exit", (code, by) =>
      settle(code === 0 ? undefined : by === null ? `it ended with code ${code}` : `it was ended by ${by}`),
    );
  });
}
