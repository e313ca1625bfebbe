// The latest write that Ann was told is saved, and whether the engine still has it.
import type { Ending } from "../lab-kit";
import { lostWrites } from "./properties";
import { engine, formatEntry, type StorageTypes } from "./state";

export const ending: Ending<StorageTypes> = {
  observe({ stateOf }) {
    const state = stateOf(engine);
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
