// The latest write that Ann was told is saved, and whether the engine still has it.
import { type Ending, type PlayView, requestMove } from "../lab-kit";
import { lostWrites } from "./properties";
import { engine, formatEntry, isTombstone, type StorageTypes } from "./state";
import { tabletObservations, tabletOutcome } from "./tablet-narration";

/** Returns the key of a deleted page that has come back, until Ann reads it. */
function unreadRevival({ stateOf, steps, settings }: PlayView<StorageTypes>): string | undefined {
  const lost = lostWrites(stateOf(engine)).at(-1);
  const isUnread =
    settings.design === "tablet" && stateOf(engine).status === "up" && steps.at(-1)?.request?.type !== "read";
  return lost && isTombstone(lost) && isUnread ? lost.key : undefined;
}

export const ending: Ending<StorageTypes> = {
  outcome: (view) => (view.settings.design === "tablet" ? tabletOutcome(view) : undefined),
  followUp(view) {
    const key = unreadRevival(view);
    return key === undefined ? undefined : requestMove(engine, { type: "read", key });
  },
  observe(view) {
    const { stateOf, settings } = view;
    const state = stateOf(engine);
    if (settings.design === "tablet") return tabletObservations(state).slice(0, unreadRevival(view) ? 1 : undefined);
    const [lost] = lostWrites(state);
    const entry = lost ?? state.acknowledged.at(-1);
    if (!entry) return [];
    const text = lost ? `has lost ${formatEntry(lost)}` : "has every write that it called saved";
    return [
      { who: "Ann", face: "long hair", text: `is told: ${formatEntry(entry)} is saved` },
      { who: "Server", text, isWrong: lost !== undefined },
    ];
  },
};
