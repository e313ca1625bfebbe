// Migrates stored session URIs between releases. State is keyed by file URI, and built-in sessions live in the
// extension's install folder, whose name changes with each release.
import { isObject } from "#base/json";
import { getOrInsert } from "#base/maps";
import type { RetiredStateKey, StateKey } from "#programs/wire/stored-keys";

interface Store<Result> {
  keys(): readonly string[];
  get(key: StateKey | RetiredStateKey): unknown;
  update(key: StateKey, value: unknown): Result;
}

/** Matches the extension's install folder, either local or on a web gallery. */
const installFolderPattern =
  /^(session:)?[\w+.-]+:\/\/.*\/(?:idsrg\.reading-group-[^/]+|idsrg\/reading-group\/[^/]+\/extension)\//i;

/** Rewrites a built-in session's URI to point into this release. Returns any other string unchanged. */
export function migrateUri(uri: string, extension: string): string {
  const [before, facet = ""] = installFolderPattern.exec(uri) ?? [];
  const file = before === undefined ? "" : uri.slice(before.length);
  return /^sessions\/[^/]+\/[^/]+$/.test(file) ? `${facet}${extension.replace(/\/$/, "")}/${file}` : uri;
}

/** Wraps a state store so that reads return this release's URIs. */
export function withMigratedUris<Result>(memory: Store<Result>, extension: string): Store<Result> {
  // A value may hold a long run, and is read far more often than it is replaced.
  const migrated = new WeakMap<object, unknown>();
  return {
    keys: () => memory.keys(),
    get: (key) => {
      const value = memory.get(key);
      const migrate = (): unknown => migrateUris(value, extension);
      return isObject(value) ? getOrInsert(migrated, value, migrate) : migrate();
    },
    update: (key, value) => memory.update(key, value),
  };
}

/** Applies `migrateUri` to every string in a JSON value. */
export function migrateUris(value: unknown, extension: string): unknown {
  if (typeof value === "string") return migrateUri(value, extension);
  if (Array.isArray(value)) return value.map((each: unknown) => migrateUris(each, extension));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, migrateUris(each, extension)]));
}
