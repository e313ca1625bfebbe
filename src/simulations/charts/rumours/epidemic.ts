// Spreads one update by rumour mongering (Demers et al., §1.4).
import type { Choose } from "../chart-kit";

export const exchangeModes = {
  push: "Push: informed sites call others",
  pull: "Pull: all sites call and ask",
} as const;
export const stoppingRules = {
  counter: "After k useless calls in a row",
  coin: "After each call, with probability 1/k",
} as const;
export type Settings = Readonly<{
  way: keyof typeof exchangeModes;
  tires: keyof typeof stoppingRules;
  k: number;
  sites: number;
}>;

interface EpidemicResult {
  /** The fraction of sites that never received the update. */
  readonly residue: number;
  /** Updates sent per site. */
  readonly traffic: number;
  /** The cycle in which the last site received the update. */
  readonly last: number;
  /** For each site, the cycles in which it received the update and lost interest in it, or −1 if it never did. */
  readonly infectedAt: Int32Array;
  readonly removedAt: Int32Array;
}

const enum CallOutcome {
  Nobody,
  Known,
  News,
}

/**
 * Spreads one update from one site. A call is useful if the receiver lacked the update at the start of the cycle, and a
 * useful call resets the counter; the paper's tables are reproduced only with both choices. If several sites pull from
 * one in a cycle, one useful pull is enough.
 */
export function spreadRumour({ way, tires, k, sites }: Settings, choose: Choose): EpidemicResult {
  const all = Array.from({ length: sites }, (_, index) => index);
  const coin = Array.from({ length: k }, (_, index) => index === 0);
  const infectedAt = new Int32Array(sites).fill(-1);
  const removedAt = new Int32Array(sites).fill(-1);
  const useless = new Uint8Array(sites);
  /** For each site, whether it is still infective, and the outcome of its calls in this cycle. */
  const infective = new Uint8Array(sites);
  const outcomes = new Uint8Array(sites);
  infectedAt[0] = 0;
  infective[0] = 1;
  let spreading = [0];
  let traffic = 0;
  let last = 0;
  let cycle = 0;
  while (spreading.length > 0) {
    cycle++;
    outcomes.fill(CallOutcome.Nobody);
    for (const caller of way === "push" ? spreading : all) {
      const called = randomPeer(caller, all, choose);
      const from = way === "push" ? caller : called;
      const to = way === "push" ? called : caller;
      if (infective[from] === 0) continue;
      traffic++;
      if (infectedAt[to] === -1) infectedAt[to] = last = cycle;
      if (infectedAt[to] === cycle) outcomes[from] = CallOutcome.News;
      else if (outcomes[from] === CallOutcome.Nobody) outcomes[from] = CallOutcome.Known;
    }
    spreading = spreading.filter((site) => {
      if (outcomes[site] === CallOutcome.Nobody) return true;
      useless[site] = outcomes[site] === CallOutcome.News ? 0 : (useless[site] ?? 0) + 1;
      const stops = tires === "coin" ? choose(coin) : (useless[site] ?? 0) >= k;
      if (stops) {
        infective[site] = 0;
        removedAt[site] = cycle;
      }
      return !stops;
    });
    if (last < cycle) continue;
    for (const site of all) {
      if (infectedAt[site] !== cycle) continue;
      infective[site] = 1;
      spreading.push(site);
    }
  }
  const residue = infectedAt.filter((at) => at === -1).length / sites;
  return { residue, traffic: traffic / sites, last, infectedAt, removedAt };
}

function randomPeer(self: number, all: readonly number[], choose: Choose): number {
  for (;;) {
    const found = choose(all);
    if (found !== self) return found;
  }
}
