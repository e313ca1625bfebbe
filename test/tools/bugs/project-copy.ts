// A temporary copy of the project, with its uncommitted changes. Bugs are planted only here, so that no way of ending
// a run can leave one in the working tree.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { editorHome, outPath, projectRoot, temporaryFolder } from "#test/editor/paths";
import { RESULTS_VARIABLE } from "#test/editor/results";
import { type Entry, parseResults } from "../stages/results";
import { type Bug, type Suite, testPattern } from "./bug";

/** A quick build keeps the posters and first paints in dist/. */
const BUILT = ["dist"];

/** A test often catches a bug by waiting in vain, so it waits less long than usual. */
const WAIT_MS = 20_000;

export const logFile = outPath("results", "bugs.log");

export class ProjectCopy {
  readonly #root = temporaryFolder();
  readonly #log = openSync(logFile, "w");
  readonly #signal: AbortSignal;
  readonly #originals = new Map<string, Buffer>();

  /** Aborting `signal` ends the running command, whose caller then rejects. */
  constructor(signal: AbortSignal) {
    this.#signal = signal;
    // Git ignores the generated sources, which the copy needs too.
    const listing = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--exclude=!/src/**"];
    const files = execFileSync("git", listing, { cwd: projectRoot, encoding: "utf8" }).split("\0").filter(Boolean);
    for (const path of [...files, ...BUILT].filter((each) => existsSync(join(projectRoot, each))))
      cpSync(join(projectRoot, path), join(this.#root, path), { recursive: true, verbatimSymlinks: true });
    symlinkSync(join(projectRoot, "node_modules"), join(this.#root, "node_modules"), "junction");
  }

  /** Returns false, and changes nothing, if the patch no longer applies. */
  plant({ patch, sources }: Bug): boolean {
    const paths = sources.map((path) => join(this.#root, path));
    if (!paths.every(existsSync)) return false;
    for (const path of paths) if (!this.#originals.has(path)) this.#originals.set(path, readFileSync(path));
    return spawnSync("git", ["apply", "--unidiff-zero"], { cwd: this.#root, input: patch }).status === 0;
  }

  removeBugs(): void {
    for (const [path, content] of this.#originals) writeFileSync(path, content);
    this.#originals.clear();
  }

  /** Returns whether the build succeeded. */
  build(suite: Suite): Promise<boolean> {
    return this.#run(["scripts/build.mjs", "--quick", ...(suite === "host" ? ["--test"] : [])]);
  }

  /** Runs only the tests that are recorded for these bugs, and returns their results. */
  async test(suite: Suite, bugs: readonly Bug[]): Promise<readonly Entry[]> {
    const results = join(this.#root, `out/results/${suite}.jsonl`);
    mkdirSync(dirname(results), { recursive: true });
    writeFileSync(results, "");
    const pattern = bugs.map(testPattern).join("|");
    const vitest = ["node_modules/vitest/vitest.mjs", "run", "--config=test/vitest.config.ts", "--maxWorkers=1"];
    const files = new Set(bugs.map(({ testFile }) => testFile));
    const args =
      suite === "host" ? ["out/editor/run-host.mjs", "--grep", pattern] : [...vitest, "-t", pattern, ...files];
    await this.#run(args, { [RESULTS_VARIABLE]: results });
    return parseResults(readFileSync(results, "utf8"));
  }

  remove(): void {
    closeSync(this.#log);
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 5 });
  }

  async #run(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<boolean> {
    const child = spawn(process.execPath, args, {
      cwd: this.#root,
      env: { ...process.env, ...env, READER_EDITOR_HOME: editorHome(), READER_WAIT_MS: String(WAIT_MS) },
      stdio: ["ignore", this.#log, this.#log],
      signal: this.#signal,
    });
    const [code] = await once(child, "exit");
    return code === 0;
  }
}
