// Decides where a simulation's side panel opens.
import { useRef } from "preact/hooks";
import { breakpoints } from "../../ui/breakpoints";

/** A "drawer" opens over the text beside the player. Where there is none, a "sheet" takes the place of the card. */
export type SidePlace = "column" | "drawer" | "sheet";

/** The least width of the text over which the side panel opens, in pixels. */
const DRAWER_MIN = 300;
const SCROLLBAR_WIDTH_MAX = 20;

export function useSidePlace(playerWidth: number, isPage: boolean, isBesideText = false): SidePlace {
  // A column may bring a scrollbar with it. If that removed the column again, the two would alternate for ever.
  const isWide = useRef(false);
  isWide.current = playerWidth >= breakpoints.column - (isWide.current ? SCROLLBAR_WIDTH_MAX : 0);
  if (isPage && isWide.current) return "column";
  // The build pre-renders a player without a window.
  return isBesideText && globalThis.innerWidth - playerWidth >= DRAWER_MIN ? "drawer" : "sheet";
}
