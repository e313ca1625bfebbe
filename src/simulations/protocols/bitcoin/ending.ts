// Whether the shop has parted with its goods, and whether it has the coin.
import { type Ending, formatCount } from "../lab-kit";
import { type BitcoinTypes, confirmations, spendsIn } from "./state";

const shop = { who: "Shop", face: "bun" } as const;

export const ending: Ending<BitcoinTypes> = {
  /** Says what a reversed payment has cost the shop. */
  outcome({ steps, stateOf }) {
    const { shipped, chain } = stateOf("Shop");
    if (spendsIn(chain)[0] !== "Attacker") return undefined;
    const deepest = Math.max(0, ...steps.map((step) => confirmations(step.stateOf("Shop").chain)));
    const cause = `The payment vanished after ${formatCount(deepest, "confirmation")}`;
    return shipped
      ? { name: "robbed", sentence: `${cause}, and by then the shop had sent the goods.` }
      : { name: "keeps goods", sentence: `${cause}, while the shop was still waiting for more.` };
  },
  observe({ stateOf }) {
    const { shipped, chain } = stateOf("Shop");
    const spends = spendsIn(chain);
    const goods = { ...shop, text: shipped ? "has handed over the goods" : "still has its goods" };
    if (!spends.includes("Shop")) return [goods, { ...shop, text: "has not been paid", isWrong: shipped }];
    if (spends.length === 1) return [goods, { ...shop, text: "has the coin" }];
    return [goods, { ...shop, text: "has a coin that the attacker has spent again", isWrong: true }];
  },
};
