// Whether the latest lookup gets an answer.
import type { Ending } from "../lab-kit";
import { type ChordTypes, latestLookup } from "./state";

export const ending: Ending<ChordTypes> = {
  observe(view) {
    const lookup = latestLookup(view);
    if (!lookup || lookup.isJoin) return [];
    const { asker: who, key, found, path } = lookup;
    const asked = { who, text: `asks who has key ${key}` };
    if (found !== undefined) return [asked, { who, text: `is told: ${found}` }];
    const isMoving = view.inFlight.some(({ message }) => ["FindSuccessor", "Successor"].includes(message.type));
    if (isMoving) return [asked, { who, text: "is waiting for the answer", isWaiting: true }];
    return [asked, { who, text: `gets no answer: the lookup dies at ${path.at(-1)}`, isWrong: true }];
  },
};
