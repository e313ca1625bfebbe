// Asks the editor for a wider page.
import type { ReaderHost } from "./connection";

/** The narrowest that the editor's sidebar can be, in pixels. */
const sidebarWidthMin = 170;

/** Closes the sidebar, unless this window cannot have one: from a floating window, that would be the main window's. */
export async function makeRoom({ editor }: ReaderHost): Promise<void> {
  if (outerWidth - innerWidth >= sidebarWidthMin) await editor?.("makeRoom", {});
}
