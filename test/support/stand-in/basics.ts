// The value types of the stand-in for the `vscode` module.
import { posix } from "node:path";
import { unescape } from "node:querystring";
import { getOrInsert } from "#base/maps";

type UriParts = Partial<Pick<Uri, "scheme" | "authority" | "path" | "query" | "fragment">>;

/** The editor escapes everything but letters, digits and "-._~". */
const escapeAll = (text: string): string =>
  encodeURIComponent(text).replaceAll(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);
const escapeDelimiters = (text: string): string => text.replaceAll(/[#?]/g, escapeAll);

const uriTexts = new WeakMap<Uri, string>();

function format(uri: Uri, escape: (text: string) => string, escapeFragment: (text: string) => string): string {
  const { scheme, authority, query, fragment } = uri;
  const start = scheme === "file" || authority ? `${scheme}://${authority}` : `${scheme}:`;
  const path = uri.path.split("/").map(escape).join("/");
  return `${start}${path}${query && `?${escape(query)}`}${fragment && `#${escapeFragment(fragment)}`}`;
}

/** It has no private members, so that the compiler accepts it for the editor's own class, and the reverse. */
export class Uri {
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
    if (skipEncoding) return format(this, escapeDelimiters, String);
    return getOrInsert(uriTexts, this, () => format(this, escapeAll, escapeAll));
  }

  toJSON(): UriParts {
    const { scheme, path, query, authority, fragment } = this;
    return { scheme, path, query, authority, fragment };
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
