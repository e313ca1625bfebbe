// Asks the editor for a wider page.
import type { pathEditorContract } from "../../wire/path";
import type { RpcParams } from "../../wire/rpc";
import type { ReaderHost } from "./connection";
import { pageWidth } from "./page-width";

type Need = RpcParams<typeof pathEditorContract, "makeRoom">["need"];

/** The narrowest that a side bar of the editor can be, in pixels. */
const sidebarWidthMin = 170;

/** The page's width, in pixels, from which each is comfortable. A paper needs legible pages and a margin. */
const comfortableWidths: Readonly<Record<Need, number>> = { picture: 880, paper: 1100, "paper and simulation": 1400 };

/** Does nothing in a window that cannot have a side bar: from a floating one, the main window's would close. */
export async function makeRoom({ editor }: ReaderHost, need: Need): Promise<void> {
  if (pageWidth() < comfortableWidths[need] && outerWidth - innerWidth >= sidebarWidthMin)
    await editor?.("makeRoom", { need });
}
