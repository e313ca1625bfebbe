// Stands in for the writer's operations in Node.
import type { Disk } from "#programs/writer/disk";
import { FileSystemError, Uri } from "./basics";
import type { MemoryDisk } from "./memory-disk";

const unlessMissing = <T>(request: Promise<T>): Promise<T | undefined> =>
  request.catch((error: unknown) => {
    if (error instanceof FileSystemError && error.code === "FileNotFound") return undefined;
    throw error;
  });

export const writerDisk = (disk: MemoryDisk): Disk => ({
  createFolder: (path) => disk.createDirectory(Uri.file(path)),
  list: async (path) => ((await unlessMissing(disk.readDirectory(Uri.file(path)))) ?? []).map(([name]) => name),
  read: (path) => unlessMissing(disk.readFile(Uri.file(path))),
  async stat(path) {
    const stat = await unlessMissing(disk.stat(Uri.file(path)));
    return stat && { size: stat.size, mtime: stat.mtime, link: stat.type & 64 ? "symbolic" : undefined };
  },
  resolve: (path) => disk.realPath(path),
  create: (path, bytes) => disk.writeFile(Uri.file(path), bytes),
  overwrite: (path, bytes) => disk.writeFile(Uri.file(path), bytes),
  flush: () => {},
  rename: (from, to) => disk.renameOver(from, to),
  canRenameOver: true,
  remove: (path) => unlessMissing(disk.delete(Uri.file(path))),
  removeFolder: (path) => unlessMissing(disk.delete(Uri.file(path), { recursive: true })),
  sleep: (ms) => new Promise((resume) => void setTimeout(resume, ms)),
  uniqueId: () => crypto.randomUUID().slice(0, 8),
  hasEnded: () => false,
});
