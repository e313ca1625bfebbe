// Loads something that a component needs before it can render.
import { useEffect, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { importWithRetry } from "../platform/import-with-retry";

interface Loaded<T> {
  readonly value?: T;
  readonly error?: string;
}

/** Both fields are absent while loading. Loads again only when `key` changes. */
export function useLoaded<T>(load: () => Promise<T>, key = ""): Loaded<T> {
  const [loaded, setLoaded] = useState<{ readonly key: string; readonly result: Loaded<T> }>();
  useEffect(() => {
    let isWanted = true;
    const settle = (result: Loaded<T>): void => void (isWanted && setLoaded({ key, result }));
    load().then(
      (value) => settle({ value }),
      (error: unknown) => settle({ error: errorMessage(error) }),
    );
    return () => void (isWanted = false);
  }, [key]);
  return loaded?.key === key ? loaded.result : {};
}

/** Loads a module, given its `import()`. */
export const useImport = <M>(load: () => Promise<M>): Loaded<M> => useLoaded(() => importWithRetry(load));
