// A file system in memory, with the interface of `vscode.workspace.fs`. The extension's own files come from the real
// disk.
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { getOrInsert } from "#base/maps";
import { EventEmitter, FileSystemError, Uri } from "./basics";

interface File {
  readonly bytes: Uint8Array;
  readonly mtime: number;
}

export const extensionUri = Uri.file(process.cwd());

/** A file of a read-only scheme is stored under its whole URI. */
const keyOf = (uri: Uri): string => (uri.scheme === "file" ? uri.path : uri.toString());

export class MemoryDisk {
  /** Every request so far, such as "readFile /a/b.md", except those for the extension's own files. */
  readonly requests: string[] = [];
  /** Writes under these paths are refused. */
  readonly readOnly: string[] = [];
  /** Called before each request, which fails if this throws. */
  beforeRequest: (request: string) => void = () => {};
  /** The built-in guides that exist. The host parses any that the build has not, which is slow. */
  guides: "all" | "Raft" | "none" = "Raft";
  /** Whether the files in dist/ and media/ exist. */
  hasBuild = false;
  /** Stands in for the parsed guides without `hasBuild`. */
  parsedGuides: (() => string) | undefined;
  readonly changed = new EventEmitter<{ readonly kind: "create" | "change" | "delete"; readonly uri: Uri }>();
  readonly #files = new Map<string, File>();
  readonly #folders = new Map<string, Set<string>>();
  /** The targets of symbolic links, by their paths. */
  readonly #targets = new Map<string, string>();
  #clock = 0;

  /** Writes a file as another program would. With "unnoticed", no watcher reports it. */
  put(path: string, content: string | Uint8Array, watchers?: "unnoticed"): void {
    const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
    const kind = this.#files.has(path) ? "change" : "create";
    this.#store(path, { bytes, mtime: ++this.#clock });
    if (!watchers) this.changed.fire({ kind, uri: Uri.file(path) });
  }

  #store(path: string, file: File): void {
    this.#files.set(path, file);
    if (path.startsWith("/")) this.#link(path);
  }

  /** Creates a symbolic link. Every request follows it, even one to rename or delete it. */
  symlink(path: string, target: string): void {
    this.#targets.set(path, target);
    this.#link(path);
  }

  realPath(path: string): string {
    return this.#resolve(Uri.file(path)).path;
  }

  #resolve(uri: Uri): Uri {
    for (const [path, target] of this.#targets)
      if (`${uri.path}/`.startsWith(`${path}/`)) return Uri.file(target + uri.path.slice(path.length));
    return uri;
  }

  advanceClock(ms: number): void {
    this.#clock += ms;
  }

  remove(path: string): void {
    this.#files.delete(path);
    this.#folders.get(posix.dirname(path))?.delete(posix.basename(path));
    this.changed.fire({ kind: "delete", uri: Uri.file(path) });
  }

  /** Removes a folder with all its contents, unnoticed, as when its drive is disconnected. */
  removeFolder(folder: string): void {
    for (const entries of [this.#files, this.#folders])
      for (const path of entries.keys()) if (`${path}/`.startsWith(`${folder}/`)) entries.delete(path);
    this.#folders.get(posix.dirname(folder))?.delete(posix.basename(folder));
  }

  /** Like `allTextsUnder`, but without the drafts and versions of a personal folder, unless a group has them. */
  textsUnder(folder: string): Record<string, string> {
    const isShown = (path: string): boolean =>
      !/\/\.idsrg\/(?:drafts|versions|notes|papers\/\.copies|\.gitignore)/.test(path) ||
      (folder + path).startsWith("/club/");
    return Object.fromEntries(Object.entries(this.allTextsUnder(folder)).filter(([path]) => isShown(`/${path}`)));
  }

  /** Returns the text of each file under a folder, by its path from there. */
  allTextsUnder(folder: string): Record<string, string> {
    return Object.fromEntries(
      [...this.#files]
        .filter(([path]) => path.startsWith(`${folder}/`))
        .map(([path, { bytes }]) => [path.slice(folder.length + 1), new TextDecoder().decode(bytes)]),
    );
  }

  get paths(): readonly string[] {
    return [...this.#files.keys()];
  }

  isWritableFileSystem = (scheme: string): boolean => scheme === "file";

  async stat(path: Uri) {
    const uri = this.#resolve(path);
    const link = this.#targets.has(path.path) ? 64 : 0;
    if (this.#isBuilt(uri)) return { type: 1, mtime: 0, size: 0 };
    this.#request(`stat ${uri.path}`);
    if (this.#folders.has(keyOf(uri))) return { type: 2 | link, mtime: 0, size: 0 };
    const { bytes, mtime } = this.#get(uri);
    return { type: 1 | link, mtime, size: bytes.length };
  }

  async readDirectory(path: Uri): Promise<[string, number][]> {
    const uri = this.#resolve(path);
    this.#request(`readDirectory ${uri.path}`);
    const names = this.#folders.get(uri.path);
    if (!names) throw new FileSystemError("FileNotFound", uri);
    return [...names].map((name) => [name, this.#folders.has(this.#resolve(Uri.joinPath(uri, name)).path) ? 2 : 1]);
  }

  /** Returns a Buffer, as the editor does in Node. Its `toString` and `slice` differ from a Uint8Array's. */
  async readFile(path: Uri): Promise<Uint8Array> {
    const uri = this.#resolve(path);
    if (uri.path.startsWith(`${extensionUri.path}/`)) {
      const isRaft = /classics\/(season|1-raft|remarks\/raft)\.md$/.test(uri.path);
      if (this.#isBuilt(uri) || this.guides === "all" || (this.guides === "Raft" && isRaft))
        return readFileSync(uri.fsPath);
      if (this.guides === "Raft" && this.parsedGuides && uri.path.endsWith("/parsed-guides.json"))
        return Buffer.from(this.parsedGuides());
      throw new FileSystemError("FileNotFound", uri);
    }
    this.#request(`readFile ${uri.path}`);
    return Buffer.from(this.#get(uri).bytes);
  }

  async createDirectory(path: Uri): Promise<void> {
    const uri = this.#resolve(path);
    if (this.#folders.has(uri.path)) return;
    this.#change(uri);
    this.#folders.set(uri.path, new Set());
    this.#link(uri.path);
  }

  /** A write that fails once the file is open leaves it truncated. */
  async writeFile(path: Uri, bytes: Uint8Array): Promise<void> {
    const uri = this.#resolve(path);
    this.#change(uri);
    const kind = this.#files.has(uri.path) ? "change" : "create";
    this.put(uri.path, bytes.subarray(0, 9), "unnoticed");
    this.beforeRequest(`finish ${uri.path}`);
    this.put(uri.path, bytes, "unnoticed");
    this.changed.fire({ kind, uri });
  }

  async copy(source: Uri, target: Uri, { overwrite = false } = {}): Promise<void> {
    const [from, to] = [this.#resolve(source), this.#resolve(target)];
    if (!overwrite && this.#files.has(to.path)) throw new FileSystemError("FileExists", to);
    await this.writeFile(to, this.#get(from).bytes);
  }

  /** As in VS Code, the target is deleted in a step of its own, and the file keeps its modification time. */
  async rename(source: Uri, target: Uri, { overwrite = false } = {}): Promise<void> {
    const [from, to] = [this.#resolve(source), this.#resolve(target)];
    if (!overwrite && this.#files.has(to.path)) throw new FileSystemError("FileExists", to);
    const file = this.#get(from);
    this.#change(to);
    this.#files.delete(to.path);
    this.#folders.get(posix.dirname(to.path))?.delete(posix.basename(to.path));
    this.beforeRequest(`move ${from.path}`);
    this.#store(to.path, file);
    this.changed.fire({ kind: "create", uri: to });
    this.remove(from.path);
  }

  /** Node's rename, which replaces the target atomically. Returns false if the source does not exist. */
  async renameOver(source: string, target: string): Promise<boolean> {
    const [from, to] = [this.#resolve(Uri.file(source)), this.#resolve(Uri.file(target))];
    const file = this.#files.get(from.path);
    if (!file) return false;
    this.#change(to);
    this.beforeRequest(`move ${from.path}`);
    this.#store(to.path, file);
    this.changed.fire({ kind: "create", uri: to });
    this.remove(from.path);
    return true;
  }

  async delete(path: Uri, { recursive = false } = {}): Promise<void> {
    const uri = this.#resolve(path);
    if (recursive && this.#folders.has(uri.path)) {
      this.#change(uri);
      return this.removeFolder(uri.path);
    }
    this.#get(uri);
    this.#change(uri);
    this.remove(uri.path);
  }

  #isBuilt({ path }: Uri): boolean {
    return this.hasBuild && ["dist", "media"].some((folder) => path.startsWith(`${extensionUri.path}/${folder}/`));
  }

  #request(request: string): void {
    this.requests.push(request);
    this.beforeRequest(request);
  }

  #get(uri: Uri): File {
    const file = this.#files.get(keyOf(uri));
    if (!file) throw new FileSystemError("FileNotFound", uri);
    return file;
  }

  #change(uri: Uri): void {
    this.#request(`write ${uri.path}`);
    if (this.readOnly.some((path) => uri.path.startsWith(path))) throw new FileSystemError("NoPermissions", uri);
  }

  #link(path: string): void {
    if (path === "/") return;
    getOrInsert(this.#folders, posix.dirname(path), () => new Set()).add(posix.basename(path));
    this.#link(posix.dirname(path));
  }
}
