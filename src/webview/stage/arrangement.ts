// Decides whether the two sides of a pair fit on the stage together.
import { sum } from "../../base/numbers";
import type { Pair } from "../../lab-kit/story/pair";
import { stagedKeyframe } from "../../lab-kit/story/staged-keyframe";
import { beatsOf } from "../../lab-kit/story/clip";
import type { Size } from "../../views/draw/geometry";
import { fitDiagram } from "../../views/diagram/scale";
import { diagramShapes } from "../../views/diagram/diagram";

export type Arrangement = "beside" | "stacked" | "single";

/** The room that a side's title, ending and border take, in pixels. */
const CHROME = { width: 16, height: 100 };
/** A smaller picture is cramped, even if all its labels fit. */
const PICTURE_MIN = { width: 320, height: 280 };
/** A picture keeps its labels if it has this share of the characters that it shows alone on a small laptop. */
const LABELS_KEPT = 0.85;
const SMALL_STAGE = { width: 450, height: 340 };

export function arrange({ broken }: Pair, { width, height }: Size): Arrangement {
  const characters = (room: Size): number => {
    const view = { presenter: broken.lab.presenter, size: fitDiagram(room).size };
    const shapes = diagramShapes(stagedKeyframe(broken, beatsOf(broken).at(-1), view));
    return sum(shapes.map((shape) => (shape.kind === "text" ? shape.text.replaceAll(/[\s…]/g, "").length : 0)));
  };
  const room = (columns: number, rows: number): Size => ({
    width: width / columns - CHROME.width,
    height: height / rows - CHROME.height,
  });
  const fits = (side: Size): boolean =>
    side.width >= PICTURE_MIN.width &&
    side.height >= PICTURE_MIN.height &&
    characters(side) >= LABELS_KEPT * characters(SMALL_STAGE);
  return fits(room(2, 1)) ? "beside" : fits(room(1, 2)) ? "stacked" : "single";
}
