// Lazily imports the built-in drawings.
import { importWithRetry } from "../platform/import-with-retry";
import type * as Drawings from "./drawings";

let loaded: typeof Drawings | undefined;

/** Rejects with a user-facing message. */
export const loadDrawings = async (): Promise<typeof Drawings> =>
  (loaded ??= await importWithRetry(() => import("./drawings")));

/** Lets a scene appear without an empty frame, once the drawings have been loaded. */
export const loadedDrawings = (): typeof Drawings | undefined => loaded;
