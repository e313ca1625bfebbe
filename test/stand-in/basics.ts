// The value types of the stand-in for the `vscode` module.
import { posix } from "node:path";
import { unescape } from "node:querystring";

type UriParts = Partial<Pick<Uri, "scheme" | "authority" | "path" | "query" | "fragment">>;

/** The editor escapes everything but letters, digits and "-._~". */
const escapeAll = (text: string): string =>
  encodeURIComponent(text).replaceAll(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);
const escapeDelimiters = (text: string): string => text.replaceAll(/[#?]/g, escapeAll);

export class Uri {
  #text: string | undefined;

  constructor(
    readonly scheme: string,
    readonly path: string,
    readonly query = "",
    readonly authority = "",
    readonly fragment = "",
  ) {}

  static file = (path: string): Uri => new Uri("file", path.replaceAll("\\", "/").replace(/^(?!\/)/, "/"));
  static from = (parts: UriParts): Uri => new Uri("", "").with(parts);
  static joinPath = (uri: Uri, ...parts: string[]): Uri => uri.with({ path: posix.join(uri.path, ...parts) });
  static parse(text: string): Uri {
    const match = /^([^:]+):(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/.exec(text) ?? [];
    const [, scheme = "", authority, path = "", query, fragment] = match.map((part = "") => unescape(part));
    return new Uri(scheme, path, query, authority, fragment);
  }

  get fsPath(): string {
    return this.path.replace(/^\/(?=\w:)/, "");
  }

  with(parts: UriParts): Uri {
    const { scheme = this.scheme, path = this.path, query = this.query } = parts;
    return new Uri(scheme, path, query, parts.authority ?? this.authority, parts.fragment ?? this.fragment);
  }

  toString(skipEncoding = false): string {
    return skipEncoding ? this.#format(escapeDelimiters, String) : (this.#text ??= this.#format(escapeAll, escapeAll));
  }

  #format(escape: (text: string) => string, escapeFragment: (text: string) => string): string {
    const start = this.scheme === "file" || this.authority ? `${this.scheme}://${this.authority}` : `${this.scheme}:`;
    const path = this.path.split("/").map(escape).join("/");
    return `${start}${path}${this.query && `?${escape(this.query)}`}${this.fragment && `#${escapeFragment(this.fragment)}`}`;
  }
}

export class Disposable {
  constructor(readonly dispose: () => void) {}

  static from = (...all: readonly { dispose(): unknown }[]): Disposable =>
    new Disposable(() => all.forEach((each) => each.dispose()));
}

export class EventEmitter<T> {
  readonly #listeners = new Set<(value: T) => unknown>();

  readonly event = (listener: (value: T) => unknown): Disposable => {
    this.#listeners.add(listener);
    return new Disposable(() => this.#listeners.delete(listener));
  };

  fire(value: T): void {
    for (const listener of Array.from(this.#listeners)) listener(value);
  }

  dispose(): void {
    this.#listeners.clear();
  }
}

export class FileSystemError extends Error {
  static FileNotFound = (uri: Uri): FileSystemError => new FileSystemError("FileNotFound", uri);
  static NoPermissions = (uri: Uri): FileSystemError => new FileSystemError("NoPermissions", uri);

  constructor(
    readonly code: string,
    uri: Uri,
  ) {
    super(`${code}: ${uri.path}`);
  }
}
