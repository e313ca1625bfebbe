// Whether enough blocks are left to recover the photo.
import type { World } from "../lab-kit";
import { volumeLocation } from "./protocol";
import { canSupplyPhoto, type Config, type F4Types, readableBlocks, type Volume } from "./state";

type F4View = Config & World<F4Types>;
type BlockQuery = (view: F4View, volume: Volume) => readonly number[];

export function blocksLeft(view: F4View, volume: Volume = "A"): readonly number[] {
  const cell = view.stateOf(volumeLocation(volume, view).cell);
  return cell.role === "cell" ? readableBlocks(cell, volume) : [];
}

/** Leaves out the blocks of a datacentre that is down. */
export const blocksInReach: BlockQuery = (view, volume) =>
  view.down.includes(volumeLocation(volume, view).cell) ? [] : blocksLeft(view, volume);

/** Includes the blocks of a failed host or rack, which comes back with its bytes. */
export const blocksOnDisk: BlockQuery = (view, volume) => {
  const cell = view.stateOf(volumeLocation(volume, view).cell);
  return cell.role === "cell" ? readableBlocks({ ...cell, disk: { ...cell.disk, away: [] } }, volume) : [];
};

export const cannotSupply = (view: F4View, volume: Volume, blocksOf: BlockQuery = blocksLeft): boolean =>
  !canSupplyPhoto(blocksOf(view, volume), view);

/** Returns whether `blocksOf` finds too few blocks for any read to recover the photo. */
export function isPhotoLost(view: F4View, blocksOf: BlockQuery = blocksLeft): boolean {
  const lacks = (volume: Volume): boolean => cannotSupply(view, volume, blocksOf);
  return lacks("A") && (!view.settings.fallback || lacks("B") || lacks("A⊕B"));
}
