// Whether enough blocks are left to recover the photo.
import type { World } from "../lab-kit";
import { volumeLocation } from "./protocol";
import { canSupplyPhoto, type Config, type F4Types, readableBlocks, type Volume } from "./state";

type F4View = Config & World<F4Types>;

export function blocksLeft(view: F4View, volume: Volume = "A"): readonly number[] {
  const cell = view.stateOf(volumeLocation(volume, view).cell);
  return cell.role === "cell" ? readableBlocks(cell, volume) : [];
}

export const cannotSupply = (view: F4View, volume: Volume): boolean => !canSupplyPhoto(blocksLeft(view, volume), view);

/** Returns whether too few blocks are left for any read to recover the photo. */
export const isPhotoLost = (view: F4View): boolean =>
  cannotSupply(view, "A") && (!view.settings.fallback || cannotSupply(view, "B") || cannotSupply(view, "A⊕B"));
