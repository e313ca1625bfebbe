// The story's photos in a chart: a print of some bytes, or the gap that a lost photo leaves.
import { asPixels, asThumbnail } from "../../protocols/f4/photos";
import * as kit from "../chart-kit";

/** Below this width, a thumbnail has all the pixels that can be seen. */
const thumbnailWidthMax = 60;

export function drawPrint(bytes: Uint8Array | undefined, box: kit.Box): kit.Marks {
  const view = box.width > thumbnailWidthMax ? asPixels : asThumbnail;
  return kit.propMarks(kit.board.photo("print", bytes ? { of: view(bytes) } : { of: "sea", state: "missing" }), box);
}

/** The ratio of a print's width to its height. */
export const printRatio = 1.22;
