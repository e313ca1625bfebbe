// Records what each step of the build read and wrote, so that the next build can skip the steps that are up to date.
// esbuild's own cache lasts only as long as its process, so it serves `--watch`, but not a script that builds once.
import { existsSync, readFileSync, rmSync, statSync } from "node:fs";
import { hashOf, readJson, writeJson } from "./cache.mjs";

const hashes = new Map();

/** A missing file has a hash too, so that creating or deleting it is a change. */
function hashOfFile(path) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) return "";
  const version = `${path} ${stats.ctimeMs} ${stats.size}`;
  if (!hashes.has(version)) hashes.set(version, hashOf(readFileSync(path)));
  return hashes.get(version);
}

export const hashOfFiles = (paths) => hashOf(paths.map(hashOfFile).join());

/** Adds the files that an import of `path` would prefer, if they were created. */
function withRivals(path) {
  const [, folder] = /^(.*)\/index\.tsx?$/.exec(path) ?? [];
  return [path, ...(path.endsWith(".ts") ? [`${path}x`] : []), ...(folder ? [`${folder}.ts`, `${folder}.tsx`] : [])];
}

const isEditedSince = (time) => (path) => existsSync(path) && statSync(path).ctimeMs > time;

export class BuildRecords {
  #file;
  #records;

  constructor(file) {
    this.#file = file;
    this.#records = readJson(file) ?? {};
  }

  /**
   * Runs, in parallel, the steps whose `key`, inputs or outputs have changed. A step's `run` resolves to the paths of
   * its `inputs` and `outputs`, with any other data. Returns that result for every step, whether or not it ran.
   */
  async update(steps) {
    // File times are finer than this clock.
    const started = Date.now() + 1;
    const stale = steps.filter((step) => !this.#isCurrent(step));
    this.#remove(stale.map(({ name }) => name));
    const results = await Promise.allSettled(stale.map(async ({ run }) => run()));
    for (const [at, { name, key }] of stale.entries()) {
      const { value } = results[at];
      if (!value) continue;
      const inputs = value.inputs.flatMap(withRivals);
      // The step may have read such a file before the edit.
      const hash = inputs.some(isEditedSince(started)) ? "" : hashOfFiles([...inputs, ...value.outputs]);
      this.#records[name] = { ...value, inputs, key, hash };
    }
    if (stale.length > 0) writeJson(this.#file, this.#records);
    const failure = results.find(({ status }) => status === "rejected");
    if (failure) throw failure.reason;
    return steps.map(({ name }) => this.#records[name]);
  }

  /** Deletes the outputs of every other step, such as the bundle of a simulation that no longer exists. */
  keepOnly(names) {
    this.#remove(Object.keys(this.#records).filter((name) => !names.includes(name)));
    writeJson(this.#file, this.#records);
  }

  #isCurrent({ name, key }) {
    const record = this.#records[name];
    return record?.key === key && record.hash === hashOfFiles([...record.inputs, ...record.outputs]);
  }

  /** Spares an output that another step has too, as style sheets share their fonts. */
  #remove(names) {
    const outputs = names.flatMap((name) => this.#records[name]?.outputs ?? []);
    for (const name of names) delete this.#records[name];
    const kept = new Set(Object.values(this.#records).flatMap((record) => record.outputs));
    for (const path of outputs) if (!kept.has(path)) rmSync(path, { force: true });
  }
}
