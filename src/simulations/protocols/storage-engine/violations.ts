// The invariant, and what its violation says.
import type { Definition, Violation, ViolationReport } from "../lab-kit";
import { formatEntries } from "./narration";
import { lostData, lostWrites } from "./properties";
import { engine, isTombstone, type StorageTypes } from "./state";
import { describeLoss } from "./tablet-narration";

function violated(_: unknown, view: Violation<StorageTypes>): ViolationReport {
  const state = view.stateOf(engine);
  const { settings } = view;
  const lost = lostWrites(state);
  const latest = lost.at(-1);
  if (latest && settings.design === "tablet")
    return {
      sentence: describeLoss(latest),
      callout: { title: isTombstone(latest) ? "A deleted page is back" : "Lost write" },
      on: ["Ann"],
    };
  if (lost.length === 0)
    return { sentence: `A read no longer finds ${formatEntries(lostData(state, view))}.`, on: ["Ann"] };
  return {
    sentence: `The engine told Ann that it had saved ${formatEntries(lost)}, and then lost her data in a crash.`,
    callout: { title: "Lost write" },
    on: [settings.design === "log" ? `memory ${lost[0]?.key}` : "Ann"],
  };
}

export const invariants: Definition<StorageTypes>["invariants"] = {
  durable: {
    title: "Durability: a read finds the latest saved value, even after a crash",

    holds: (_, run) => lostWrites(run.stateOf(engine)).length + lostData(run.stateOf(engine), run).length === 0,
    violated,
  },
};
