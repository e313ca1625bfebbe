// What the shop wrote in the order, beside what the order still has.
import type { Ending } from "../lab-kit";
import { quoted, type RolloutTypes, system } from "./state";

export const ending: Ending<RolloutTypes> = {
  observe({ stateOf }) {
    const { written, order } = stateOf(system);
    const lost = order.filter((field) => field.lost);
    if (written.length === 0) return [];
    return [
      { who: "Shop", text: `wrote ${quoted(written)}` },
      {
        who: "Order",
        text: lost.length > 0 ? `has lost ${quoted(lost)}` : "still has them all",
        isWrong: lost.length > 0,
      },
    ];
  },
};
