// The only entry to this folder, which keeps users' files in the older picture language working (see `picture.ts`).
import type { NodeId } from "../../kernel/protocol";
import type { LabPicture } from "../diagram/diagram";
import { pictureAsBoard } from "./as-board";
import type { Picture } from "./picture";
import { validatePicture } from "./validate-picture";

/** Returns a function that converts a `{ nodes, parts }` picture to a board. Throws if the picture is invalid. */
export function adaptParts(picture: Picture, nodes: readonly NodeId[]): LabPicture {
  validatePicture(picture, nodes);
  return (source) => pictureAsBoard(picture, source);
}
