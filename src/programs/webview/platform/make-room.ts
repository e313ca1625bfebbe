// Asks the editor for a wider page.
import type { ReaderHost } from "./connection";
import { pageWidth } from "./page-width";

/** The narrowest that a side bar of the editor can be, in pixels. */
const sidebarWidthMin = 170;

/** The page's width, in pixels, from which two columns are comfortable. */
const comfortableWidth = 880;

/** Does nothing in a window that cannot have a side bar: from a floating one, the main window's would close. */
export async function makeRoom({ editor }: ReaderHost): Promise<void> {
  if (pageWidth() < comfortableWidth && outerWidth - innerWidth >= sidebarWidthMin) await editor?.("makeRoom", {});
}
