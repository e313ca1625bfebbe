import type { BitcoinTypes } from "#simulations/protocols/bitcoin/state";
import type { Claim } from "../../play/claims";

export const claims: readonly Claim<BitcoinTypes>[] = [
  [/payment has (\d+) confirmation/, ({ stateOf }, n) => stateOf("Shop").chain.at(-n)?.pays === "Shop"],
  [/has (\d+) confirmations?, and the shop wants (\d+)/, ({ settings }, n, z) => +n < +z && +z === settings.z],
  [
    /needs (\d+) more/,
    ({ stateOf }, n) => stateOf("Attacker").secret.at(-1)!.height + +n === stateOf("Shop").chain.at(-1)!.height + 1,
  ],
  [
    /both the goods and the coin/,
    ({ stateOf }) => stateOf("Shop").shipped && stateOf("Shop").chain.some(({ pays }) => pays === "Attacker"),
  ],
  [/A miner switches/, ({ rules }) => rules.longest],
  [
    /^Shop: (?:.* \| )?paid\b/,
    ({ stateOf }) => stateOf("Shop").chain.some(({ pays }) => pays === "Shop"),
    { picture: true },
  ],
];
