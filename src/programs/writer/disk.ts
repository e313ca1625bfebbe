// The file operations that the writer needs, and the two ways to run it. The writer is made of generators that yield
// each operation's result, so the terminal can run it synchronously and the editor asynchronously.
import { retryWaitMs } from "#base/save-error";

type Awaitable<T> = T | Promise<T>;

export interface Permissions {
  readonly mode: number;
  readonly uid?: number;
  readonly gid?: number;
}

export interface FileStat {
  readonly size: number;
  readonly mtime: number;
  /** Whether the path itself is a symbolic link, or a file with several hard links. */
  readonly link?: "symbolic" | "hard" | undefined;
  readonly isReadOnly?: boolean;
  readonly permissions?: Permissions | undefined;
}

/** Paths are absolute, with forward slashes. */
export interface Disk {
  /** Creates its parents too. */
  createFolder(path: string): Awaitable<void>;
  /** Empty if the folder does not exist. */
  list(folder: string): Awaitable<readonly string[]>;
  /** Undefined if the file does not exist. */
  read(path: string): Awaitable<Uint8Array | undefined>;
  /** Undefined if the file does not exist. Does not follow a link. */
  stat(path: string): Awaitable<FileStat | undefined>;
  /** Follows symbolic links, if the file system can, even when their target does not exist yet. */
  resolve(path: string): Awaitable<string>;
  /** Writes a new file. Grants the `permissions` as far as the user may. */
  create(path: string, bytes: Uint8Array, permissions?: Permissions): Awaitable<void>;
  /** Replaces the content of an existing file, which keeps its identity. */
  overwrite(path: string, bytes: Uint8Array): Awaitable<void>;
  /** Makes a file's content, or a folder's entries, survive a power cut. */
  flush(path: string): Awaitable<void>;
  /** Returns false if `from` no longer exists. */
  rename(from: string, to: string): Awaitable<boolean>;
  /** False if `rename` cannot replace a file. `overwrite` must then be atomic, as it is in a browser. */
  readonly canRenameOver: boolean;
  /** Does nothing if the file does not exist. */
  remove(path: string): Awaitable<void>;
  /** Removes a folder with its contents. */
  removeFolder(path: string): Awaitable<void>;
  sleep(ms: number): Awaitable<void>;
  /** Returns an id for one write, made of letters, digits and hyphens. */
  uniqueId(): string;
  /** Whether the process that created an id is known to have ended. */
  hasEnded(id: string): boolean;
}

export type Steps<T> = Generator<unknown, T, unknown>;

/** Performs an operation, and repeats it for as long as its file may be held only briefly. */
export function* perform<T>(disk: Pick<Disk, "sleep">, operation: () => Awaitable<T>): Steps<T> {
  return yield* retryWhileInUse(disk, function* () {
    return (yield operation()) as T;
  });
}

export function* retryWhileInUse<T>(disk: Pick<Disk, "sleep">, steps: () => Steps<T>): Steps<T> {
  for (let attempt = 0; ; attempt++) {
    try {
      return yield* steps();
    } catch (error) {
      const ms = retryWaitMs(error, attempt);
      if (ms === undefined) throw error;
      yield disk.sleep(ms);
    }
  }
}

/** Requires a disk whose operations return no promises. */
export function runSync<T>(steps: Steps<T>): T {
  let step = steps.next();
  while (!step.done) step = steps.next(step.value);
  return step.value;
}

export async function runAsync<T>(steps: Steps<T>): Promise<T> {
  let step = steps.next();
  while (!step.done)
    step = await Promise.resolve(step.value).then(
      (value) => steps.next(value),
      (error: unknown) => steps.throw(error),
    );
  return step.value;
}

export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/")).replace(/^(\w:)?$/, "$1/");
export const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);
export const pathIn = (folder: string, name: string): string => `${folder.replace(/\/$/, "")}/${name}`;

export const isSameBytes = (one: Uint8Array | undefined, other: Uint8Array | undefined): boolean =>
  one && other ? one.length === other.length && one.every((byte, at) => byte === other[at]) : one === other;
