// Simulates editor windows that share an in-memory folder, in every interleaving of their file operations.
import type { Folder, SharedFile } from "#programs/host/platform/atomic-write";

export interface Scenario<T> {
  /** The files at the start, with their contents and modification times. The clock then stands at one minute. */
  readonly files: Readonly<Record<string, readonly [text: string, mtime: number]>>;
  readonly windows: readonly ((file: SharedFile) => Promise<T>)[];
  /** Whether the first window may crash, which stops it for good before any of its operations. */
  readonly mayCrash?: boolean;
  /** Whether the folder lacks an atomic rename, as in a browser. */
  readonly writesInPlace?: boolean;
}

export interface Ending<T> {
  readonly files: Readonly<Record<string, string>>;
  /** Undefined for a window that crashed. */
  readonly results: readonly (T | undefined)[];
}

interface Operation {
  readonly window: number;
  /** A sleep outlasts any file operation. Sleeping windows wake in any order. */
  readonly isSleep: boolean;
  perform(): void;
}

/** Replays the scenario once for each sequence of choices, skipping states that were reached before. */
export async function allEndings<T>(scenario: Scenario<T>): Promise<readonly Ending<T>[]> {
  const endings: Ending<T>[] = [];
  const visited = new Set<string>();
  const prefixes: (readonly number[])[] = [[]];
  for (let prefix = prefixes.pop(); prefix; prefix = prefixes.pop()) {
    const execution = new Execution(scenario);
    for (const choices: number[] = []; ;) {
      await new Promise(setImmediate);
      const options = execution.options();
      if (choices.length >= prefix.length) {
        if (visited.size === visited.add(execution.key()).size) break;
        if (options.length === 0) endings.push(execution.ending());
        for (let other = 1; other < options.length; other++) prefixes.push([...choices, other]);
      }
      const choice = prefix[choices.length] ?? 0;
      if (!options[choice]) break;
      options[choice]();
      choices.push(choice);
    }
  }
  return endings;
}

class Execution<T> {
  readonly #files: Map<string, readonly [text: string, mtime: number]>;
  readonly #results: (T | undefined)[] = [];
  /** What each window has been told so far, which determines its state. */
  readonly #observations: string[];
  #pending: Operation[] = [];
  #errors: unknown[] = [];
  readonly #writesInPlace: boolean;
  #mayCrash: boolean;
  #now = 60_000;

  constructor({ files, windows, mayCrash = false, writesInPlace = false }: Scenario<T>) {
    this.#writesInPlace = writesInPlace;
    this.#files = new Map(Object.entries(files));
    this.#observations = windows.map(() => "");
    this.#mayCrash = mayCrash;
    for (const [window, run] of windows.entries())
      run(this.#fileFor(window)).then(
        (result) => (this.#results[window] = result),
        (error: unknown) => this.#errors.push(error),
      );
  }

  options(): readonly (() => void)[] {
    if (this.#errors.length > 0) throw this.#errors[0];
    const awake = this.#pending.filter(({ isSleep }) => !isSleep);
    const steps = (awake.length > 0 ? awake : this.#pending).map((operation) => () => {
      this.#pending = this.#pending.filter((other) => other !== operation);
      operation.perform();
    });
    const crash = (): void => {
      this.#pending = this.#pending.filter(({ window }) => window !== 0);
      this.#mayCrash = false;
    };
    return this.#mayCrash && this.#pending.some(({ window }) => window === 0) ? [...steps, crash] : steps;
  }

  key(): string {
    return JSON.stringify([[...this.#files].sort(), this.#observations, this.#mayCrash]);
  }

  ending(): Ending<T> {
    const files = Object.fromEntries([...this.#files].map(([name, [text]]) => [name, text]));
    return { files, results: this.#observations.map((_, window) => this.#results[window]) };
  }

  #fileFor(window: number): SharedFile {
    const files = this.#files;
    const step = <R>(act: () => R, isSleep = false): Promise<R> =>
      new Promise((resolve) => {
        const perform = (): void => {
          const result = act();
          this.#observations[window] += `${JSON.stringify(result)};`;
          resolve(result);
        };
        this.#pending.push({ window, perform, isSleep });
      });
    const move = (from: string, to: string): boolean => {
      const content = files.get(from);
      return content !== undefined && files.delete(from) && !!files.set(to, content);
    };
    const folder: Folder = {
      create: () => Promise.resolve(),
      list: () => step(() => [...files.keys()].sort()),
      read: (name) =>
        step(() => files.get(name)?.[0]).then((text) => (text === undefined ? text : new TextEncoder().encode(text))),
      stat: (name) => step(() => files.get(name) && { mtime: files.get(name)![1], isLink: false }),
      write: (name, bytes) => step(() => void files.set(name, [new TextDecoder().decode(bytes), this.#now])),
      discard: (name) => step(() => void files.delete(name)),
      rename: (from, to) => step(() => !files.has(to) && move(from, to)),
      renameOver: this.#writesInPlace ? undefined : (from, to) => step(() => move(from, to)),
    };
    let drafts = 0;
    return {
      folder,
      name: "notes.md",
      // Each sleep counts as four seconds, so that a crashed window's lock expires after a few retries.
      sleep: () => step(() => void (this.#now += 4000), true),
      uniqueId: () => `${window}-${++drafts}`,
    };
  }
}
