// Whether the shop has parted with its goods, and whether it has the coin.
import type { Ending } from "../lab-kit";
import { type BitcoinTypes, spendsIn } from "./state";

const shop = { who: "Shop", face: "bun" } as const;

export const ending: Ending<BitcoinTypes> = {
  observe({ stateOf }) {
    const { shipped, chain } = stateOf("Shop");
    const spends = spendsIn(chain);
    const goods = { ...shop, text: shipped ? "has handed over the goods" : "still has its goods" };
    if (!spends.includes("Shop")) return [goods, { ...shop, text: "has not been paid", isWrong: shipped }];
    if (spends.length === 1) return [goods, { ...shop, text: "has the coin" }];
    return [goods, { ...shop, text: "has a coin that the attacker has spent again", isWrong: true }];
  },
};
