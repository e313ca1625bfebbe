// The writer's operations on this computer's disk. They go through Node, because the editor's API ignores a short
// write, deletes a file before renaming over it, and knows nothing of permissions or hard links.
import { createHash, randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { open } from "node:fs/promises";
import { hostname } from "node:os";
import { basename, dirname, join, resolve, sep } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Disk, Permissions } from "../disk";

export const toDiskPath = (path: string): string => resolve(path).replaceAll(sep, "/");

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? "";

function unless<T>(codes: readonly string[], operation: () => T): T | undefined {
  try {
    return operation();
  } catch (error) {
    if (codes.includes(codeOf(error))) return undefined;
    throw error;
  }
}

const missing = ["ENOENT", "ENOTDIR"];
/** The errors of a file system that lacks a feature, or of a user who may not use it. */
const unsupported = ["EPERM", "EACCES", "EINVAL", "ENOTSUP", "ENOSYS", "EISDIR"];

function withFile(descriptor: number, work: (descriptor: number) => void): void {
  try {
    work(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

/** Node's recursive `mkdir` reports a read-only disk as a missing folder. */
function createFolder(folder: string): void {
  if (fs.existsSync(folder)) return;
  if (dirname(folder) !== folder) createFolder(dirname(folder));
  unless(["EEXIST"], () => fs.mkdirSync(folder));
}

function resolveLinks(path: string): string {
  const real = unless(missing, () => fs.realpathSync(path));
  if (real !== undefined || dirname(path) === path) return real ?? path;
  const folder = resolveLinks(dirname(path));
  const target = unless([...missing, "EINVAL"], () => fs.readlinkSync(path));
  return target === undefined ? join(folder, basename(path)) : resolveLinks(resolve(folder, target));
}

function grant(descriptor: number, { mode, uid, gid }: Permissions): void {
  const own = fs.fstatSync(descriptor);
  if (gid !== undefined && gid !== own.gid) unless(unsupported, () => fs.fchownSync(descriptor, -1, gid));
  // Another group must not gain what was meant for this one.
  const hasGroup = gid === undefined || fs.fstatSync(descriptor).gid === gid;
  unless(unsupported, () => fs.fchmodSync(descriptor, hasGroup ? mode : mode & ~0o070));
  if (uid !== undefined && uid !== own.uid) unless(unsupported, () => fs.fchownSync(descriptor, uid, -1));
}

/** Windows flushes only a file that is open for writing, and no folder. */
const flushFlag = process.platform === "win32" ? "r+" : "r";

/** A process id means something only on its own computer, and folders may be shared. */
const computer = createHash("sha256").update(hostname()).digest("hex").slice(0, 4);

function processOf(id: string): number | undefined {
  const [pid, source = ""] = id.split("-");
  // Release 0.14 put a counter after the process id.
  return source.startsWith(computer) || /^\d{1,5}$/.test(source) ? Number(pid) : undefined;
}

function hasEnded(id: string): boolean {
  const pid = processOf(id);
  // EPERM means that the process is another user's.
  return (
    pid !== undefined && pid > 0 && !unless(["ESRCH"], () => unless(["EPERM"], () => process.kill(pid, 0)) ?? true)
  );
}

/** Every operation returns its result directly, for `runSync`. */
export const syncDisk = {
  createFolder,
  list: (folder) => unless(missing, () => fs.readdirSync(folder)) ?? [],
  read: (path) => unless(missing, () => fs.readFileSync(path)),
  stat(path) {
    const stat = unless(missing, () => fs.lstatSync(path));
    if (!stat) return undefined;
    const { size, mtimeMs: mtime, mode, uid, gid } = stat;
    if (!stat.isFile()) return { size, mtime, link: stat.isSymbolicLink() ? "symbolic" : undefined };
    const isReadOnly = !unless(["EACCES", "EPERM"], () => (fs.accessSync(path, fs.constants.W_OK), true));
    const link = stat.nlink > 1 ? "hard" : undefined;
    return { size, mtime, link, isReadOnly, permissions: { mode: mode & 0o7777, uid, gid } };
  },
  resolve: (path) => toDiskPath(resolveLinks(path)),
  create: (path, bytes, permissions) =>
    withFile(fs.openSync(path, "w", permissions ? 0o600 : 0o666), (descriptor) => {
      if (permissions) grant(descriptor, permissions);
      fs.writeFileSync(descriptor, bytes);
    }),
  // Truncating last keeps the file's blocks, so that its old content still fits if the write fails.
  overwrite: (path, bytes) =>
    withFile(fs.openSync(path, "r+"), (descriptor) => {
      fs.writeFileSync(descriptor, bytes);
      if (fs.fstatSync(descriptor).size > bytes.length) fs.ftruncateSync(descriptor, bytes.length);
    }),
  flush: (path) => unless([...unsupported, ...missing], () => withFile(fs.openSync(path, flushFlag), fs.fsyncSync)),
  rename: (from, to) => unless(["ENOENT"], () => (fs.renameSync(from, to), true)) ?? false,
  canRenameOver: true,
  remove: (path) => unless(missing, () => fs.unlinkSync(path)),
  removeFolder: (path) => fs.rmSync(path, { recursive: true, force: true }),
  sleep: (ms) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms),
  uniqueId: () => `${process.pid}-${computer}${randomBytes(4).toString("hex")}`,
  // A synchronous writer cannot wait for its own process.
  hasEnded: (id) => processOf(id) === process.pid || hasEnded(id),
} satisfies Disk;

/** Does not block while it waits for the disk or for another writer, since all extensions share one thread. */
export const asyncDisk: Disk = {
  ...syncDisk,
  async flush(path) {
    try {
      const file = await open(path, flushFlag);
      await file.sync().finally(() => file.close());
    } catch (error) {
      if (![...unsupported, ...missing].includes(codeOf(error))) throw error;
    }
  },
  sleep: (ms) => setTimeout(ms),
  hasEnded,
};
