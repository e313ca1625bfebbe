// Every second, each node reconciles its membership history with a random peer's (§4.8.1).
import type { Choose } from "../chart-kit";

export type Settings = Readonly<{ nodes: number }>;

interface Telling {
  readonly from: number;
  readonly to: number;
}

/** For each second, the exchanges that brought a node the news. */
export type Rounds = readonly (readonly Telling[])[];

/** Spreads news from node 0 until every node has it. */
export function gossip({ nodes }: Settings, choose: Choose): Rounds {
  const offsets = Array.from({ length: nodes - 1 }, (_, at) => at + 1);
  const informed = new Set([0]);
  const rounds: Telling[][] = [];
  while (informed.size < nodes) {
    const knew = new Set(informed);
    const round: Telling[] = [];
    for (let caller = 0; caller < nodes; caller++) {
      const peer = (caller + choose(offsets)) % nodes;
      const telling = knew.has(caller) ? { from: caller, to: peer } : { from: peer, to: caller };
      if (!knew.has(telling.from) || informed.has(telling.to)) continue;
      informed.add(telling.to);
      round.push(telling);
    }
    rounds.push(round);
  }
  return rounds;
}
