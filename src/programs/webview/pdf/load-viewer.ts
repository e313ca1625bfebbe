// Loads the PDF viewer and its style sheet on demand, in parallel.
import { importWithRetry } from "../platform/import-with-retry";
import { loadStyles } from "../platform/load-styles";
import type * as Viewer from "./paper-controller";

/** Never rejects. */
export const loadPaperStyles = (): Promise<unknown> => loadStyles("paper.css");

/** Rejects with a message for the user. */
export async function loadViewer(): Promise<typeof Viewer> {
  const [viewer] = await Promise.all([importWithRetry(() => import("./paper-controller")), loadPaperStyles()]);
  return viewer;
}
