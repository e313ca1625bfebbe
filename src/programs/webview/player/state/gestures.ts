// How hovering, selecting and opening a context menu change the player's state.
import { useMemo } from "preact/hooks";
import type { World } from "#simulator/kernel/world";
import { packetTitle } from "#simulator/views/narration";
import type { Presenter } from "#simulator/views/presenter";
import {
  type InteractionHandlers,
  type MenuAnchor,
  sameSelection,
  type SelectionTarget,
} from "#simulator/views/selection";
import { seek } from "./moves";
import { pause } from "./playback";
import { type PlayerState, type SetState, isTurn } from "./player-state";

export interface ContextMenuState {
  readonly subject: SelectionTarget;
  readonly opener: MenuAnchor;
}

export function useGestures(
  setState: SetState,
  setHovered: (change: (prev: SelectionTarget | undefined) => SelectionTarget | undefined) => void,
  setMenu: (menu: ContextMenuState) => void,
): InteractionHandlers {
  return useMemo(
    () => ({
      hover: (subject) => setHovered((prev) => (sameSelection(prev, subject) ? prev : subject)),
      select: (subject) => setState((prev) => toggleSelection(prev, subject)),
      act: (subject, anchor) => {
        // A turn need not pause, because its clock stands still while the menu is open.
        setState((prev) => (isTurn(prev) ? prev : { ...pause(prev), selected: subject }));
        setMenu({ subject, opener: anchor });
      },
    }),
    [],
  );
}

/** Selects an item, or deselects it if the user had already selected it. Selecting an event also seeks to it. */
export function toggleSelection(state: PlayerState, subject: SelectionTarget): PlayerState {
  const next = subject.kind === "event" ? seek(state, subject.event + 1) : state;
  if (next === state && state.selected?.isAutomatic !== true && sameSelection(state.selected, subject))
    return { ...state, selected: undefined };
  return { ...pause(next), selected: subject };
}

/**
 * Returns the item to highlight while nothing is hovered. An automatically selected event is highlighted only
 * while it is the current step.
 */
export const highlightedSelection = ({ selected, cursor }: PlayerState): SelectionTarget | undefined =>
  selected?.isAutomatic && selected.kind === "event" && selected.event !== cursor - 1 ? undefined : selected;

export function selectionTitle(subject: SelectionTarget, world: World, presenter: Presenter): string {
  switch (subject.kind) {
    case "packet": {
      const packet = world.packets.find(({ id }) => id === subject.packet);
      return packet ? packetTitle(packet, presenter) : "This message is no longer in transit";
    }
    case "node":
      return `Node ${presenter.word(subject.node)}`;
    case "link":
      return `Link ${subject.link.map((node) => presenter.word(node)).join("–")}`;
    case "target":
      return subject.target.label;
    case "event":
    case "tint":
    case "rule":
      return "";
  }
}
