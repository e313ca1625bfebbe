// The “Diagram” entry of the player's ⋯ menu: the switches that change only how a run is drawn.
import type { JSX } from "preact";
import { MenuButton, type MenuItem } from "../ui/menu";
import { showsDiagram, type StateProps } from "./state/player-state";
import { Switch } from "./switch";

/** A system that is not a network sends no messages, so it has no space-time diagram. */
export function spaceTimeOption({ state, setState }: StateProps): readonly MenuItem[] {
  if (state.lab.presenter.alone) return [];
  const isChecked = showsDiagram(state);
  const choose = (): void => setState((prev) => ({ ...prev, picture: isChecked ? undefined : "history" }));
  return [{ title: "Space-time diagram", isChecked, choose }];
}

/** Toggles between the paper's terms and today's, if the simulation has both. */
export function vocabularyOption({ state, setState }: StateProps): readonly MenuItem[] {
  const [, today] = state.lab.vocabularies;
  if (!today) return [];
  const isChecked = state.vocabulary === today.id;
  const choose = (): void => setState((prev) => ({ ...prev, vocabulary: isChecked ? undefined : today.id }));
  return [{ title: today.title, isChecked, choose }];
}

/** A single switch needs no submenu. */
export function DiagramOptions({ items }: { readonly items: readonly MenuItem[] }): JSX.Element {
  const [first, second] = items;
  return first && !second ? (
    <Switch label={first.title} isOn={first.isChecked === true} set={first.choose} />
  ) : (
    <MenuButton class="submenu" label="Diagram" items={items} />
  );
}
