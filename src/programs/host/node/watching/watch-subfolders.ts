// On Linux, VS Code never watches a subfolder that appears together with its parent, as in a checkout
// (https://github.com/parcel-bundler/watcher/issues/97). It also ignores requests to watch such a subfolder, so this
// module uses Node's own watchers.
import { type FSWatcher, readdirSync, watch } from "node:fs";
import { join } from "node:path";

/** Changes are batched for this long, which usually lets a writer finish. */
const delayMs = 100;

export interface SubfolderWatcher {
  /** Call this when the folder may have been created or replaced. */
  restart(): void;
  dispose(): void;
}

/**
 * Reports changes in a folder and two levels of subfolders, which reaches a season's questions and remarks. Returns
 * undefined on other systems, which do not need it.
 */
export function watchSubfolders(folder: string, onChange: (path: string) => void): SubfolderWatcher | undefined {
  if (process.platform !== "linux") return undefined;
  const changed = new Set<string>();
  let watchers: readonly FSWatcher[] = [];
  let timer: NodeJS.Timeout | undefined;

  const report = (): void => {
    const paths = [...changed];
    changed.clear();
    timer = undefined;
    restart();
    for (const path of paths) onChange(path);
  };
  const record = (path: string): void => {
    changed.add(path);
    timer ??= setTimeout(report, delayMs);
  };
  // The new watchers start before the old ones stop, so that no change falls between them.
  const restart = (): void => {
    const old = watchers;
    const subfolders = subfoldersOf(folder).flatMap((path) => [path, ...subfoldersOf(path)]);
    watchers = [folder, ...subfolders].flatMap((path) => tryWatch(path, record));
    for (const watcher of old) watcher.close();
  };

  restart();
  return {
    restart,
    dispose() {
      clearTimeout(timer);
      for (const watcher of watchers) watcher.close();
    },
  };
}

/** Returns no watcher if the folder is missing, or if the system's limit on watchers has been reached. */
function tryWatch(folder: string, onChange: (path: string) => void): readonly FSWatcher[] {
  try {
    const watcher = watch(folder, (_event, name) => onChange(join(folder, name ?? "")));
    return [watcher.on("error", () => watcher.close())];
  } catch {
    return [];
  }
}

/** Returns nothing if the folder is missing or unreadable. */
function subfoldersOf(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => join(folder, name));
  } catch {
    return [];
  }
}
