// Lazily imports a module from the folder of the page's script. The content security policy allows this: an import
// inherits the importing script's nonce, and has the same origin as the page's other files.

/** Imports `file`, a path relative to the page's scripts. Retries once, then rejects with a user-facing message. */
export async function importWithRetry<M>(file: string): Promise<M> {
  const url = `./${file}`;
  try {
    return (await import(url)) as M;
  } catch {
    // Retry with a different URL, because browsers may cache a failed import.
    const retryUrl = `${url}?again=${Math.round(performance.now())}`;
    return await (import(retryUrl) as Promise<M>).catch(() => {
      throw new Error("This page could not be loaded completely. Close and reopen it.");
    });
  }
}
