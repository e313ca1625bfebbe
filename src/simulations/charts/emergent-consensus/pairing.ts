// The convergence rate of gossip averaging under different pairings: Jelasity et al., “Gossip-based Aggregation in
// Large Dynamic Networks”, 2005.
import type { Choose } from "../chart-kit";

export const pairingOptions = {
  each: "Each node calls one other node",
  edges: "Random pairs, as many as there are nodes",
  matchings: "All nodes in pairs, twice per cycle",
} as const;
export type Pairing = keyof typeof pairingOptions;

function shuffled(all: readonly number[], choose: Choose): readonly number[] {
  const found = [...all];
  const places = [...all];
  for (let end = found.length; end > 1; end--) {
    const other = choose(places);
    places.pop();
    [found[other], found[end - 1]] = [found[end - 1] ?? 0, found[other] ?? 0];
  }
  return found;
}

function pairs(pairing: Pairing, all: readonly number[], choose: Choose): readonly (readonly [number, number])[] {
  const distances = all.slice(1);
  const other = (one: number): number => (one + choose(distances)) % all.length;
  switch (pairing) {
    case "each":
      return all.map((one) => [one, other(one)]);
    case "edges":
      return all.map(() => choose(all)).map((one) => [one, other(one)]);
    case "matchings":
      return [1, 2].flatMap(() => {
        const order = shuffled(all, choose);
        return all
          .slice(0, Math.floor(all.length / 2))
          .map((pairIndex) => [order[2 * pairIndex] ?? 0, order[2 * pairIndex + 1] ?? 0] as const);
      });
  }
}

/** Returns the fraction of the variance that remains after a cycle, as a geometric mean over five cycles. */
export function convergenceFactor(pairing: Pairing, nodes: number, choose: Choose): number {
  const all = Array.from({ length: nodes }, (_, index) => index);
  const values = Float64Array.from(all, (index) => index % 2);
  const variance = (): number => values.reduce((sum, value) => sum + (value - 0.5) ** 2, 0);
  const before = variance();
  for (let cycle = 0; cycle < 5; cycle++) {
    for (const [one, other] of pairs(pairing, all, choose)) {
      values[one] = ((values[one] ?? 0) + (values[other] ?? 0)) / 2;
      values[other] = values[one];
    }
  }
  return (variance() / before) ** (1 / 5);
}
