// Loads code on demand. The content security policy allows this: an import inherits the importing script's nonce, and
// has the same origin as the page's other files.
import { errorMessage } from "#base/errors";
import { getOrInsert } from "#base/maps";

/** Browsers remember a failed import, so a retry needs a different URL. Chromium's and Firefox's errors name theirs. */
const failedImport = /dynamically imported module: (.+)/;

/** One retry for each URL that failed, because every new URL would load another copy of the module. */
const retries = new Map<string, Promise<unknown>>();

function importAgain(url: string): Promise<unknown> {
  return getOrInsert(retries, url, () =>
    import(`${url}?again=${Math.round(performance.now())}`).catch((error: unknown) => {
      retries.delete(url);
      throw error;
    }),
  );
}

/** Runs an `import()`. Retries once, then rejects with a user-facing message. */
export async function importWithRetry<M>(load: () => Promise<M>, knownUrl?: string): Promise<M> {
  try {
    return await load();
  } catch (error) {
    const url = knownUrl ?? failedImport.exec(errorMessage(error))?.[1];
    const retry = url === undefined ? load() : (importAgain(url) as Promise<M>);
    return await retry.catch(() => {
      throw new Error("This page could not be loaded completely. Close and reopen it.");
    });
  }
}

/** Imports a file that is not a module of the source, such as a simulation's bundle, by its path from the scripts. */
export function importBundle<M>(file: string): Promise<M> {
  // The bundler would read a template inside `import()` as a pattern of source files.
  const url = `./${file}`;
  return importWithRetry(() => import(url) as Promise<M>, url);
}
