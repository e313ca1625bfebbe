// The baselines for the Snow protocols: the voter model, gossip averaging, push-pull gossip and Paxos.
import type { Choose } from "../chart-kit";
import type { TrialResult, TrialSetup } from "./trial";
import { maxRounds, percentiles } from "./snow";

const countSent = (sent: Float64Array, node: number, messages: number): void => {
  sent[node] = (sent[node] ?? 0) + messages;
};

interface Population {
  readonly all: readonly number[];
  readonly honest: readonly number[];
  readonly sent: Float64Array;
  /** Queries a random peer and counts both messages. Returns undefined if the query is not delivered. */
  ask(self: number): { readonly peer: number; readonly answered: boolean } | undefined;
}

function groupOf({ colours, liars, away, lost }: TrialSetup, choose: Choose): Population {
  const all = colours.map((_, index) => index);
  const sent = new Float64Array(colours.length);
  return {
    all,
    sent,
    honest: all.filter((node) => !liars.has(node) && !away.has(node)),
    ask: (self) => {
      const peer = choose(all);
      countSent(sent, self, 1);
      if (peer === self || away.has(peer) || (lost > 0 && choose(percentiles) < lost)) return undefined;
      countSent(sent, peer, 1);
      return { peer, answered: !(lost > 0 && choose(percentiles) < lost) };
    },
  };
}

/** The voter model: at each step, a random node copies a random peer's value. */
export function runVoterModel(setup: TrialSetup, choose: Choose): TrialResult {
  const { honest, sent, ask } = groupOf(setup, choose);
  const colours = [...setup.colours];
  let rounds = 0;
  while (rounds < maxRounds && new Set(honest.map((node) => colours[node])).size > 1) {
    rounds++;
    for (let turn = 0; turn < honest.length; turn++) {
      const self = choose(honest);
      const call = ask(self);
      if (call?.answered)
        colours[self] = setup.liars.has(call.peer) ? 1 - (colours[self] ?? 0) : (colours[call.peer] ?? 0);
    }
  }
  const agreed = new Set(honest.map((node) => colours[node])).size === 1;
  return { rounds, sent, decided: honest.map((node) => (agreed ? colours[node] : undefined)) };
}

/**
 * Pairs of nodes average their values, and each finally rounds its own. A Byzantine node always reports 1 and never
 * updates. A lost reply leaves only one node updated, which changes the sum.
 */
export function runGossipAveraging(setup: TrialSetup, choose: Choose): TrialResult {
  const { honest, sent, ask } = groupOf(setup, choose);
  const values = Float64Array.from(setup.colours, (colour, node) => (setup.liars.has(node) ? 1 : colour));
  const mean = (): number => honest.reduce((sum, node) => sum + (values[node] ?? 0), 0) / honest.length;
  const spread = (): number => {
    const held = honest.map((node) => values[node] ?? 0);
    return Math.max(...held) - Math.min(...held);
  };
  const truth = mean();
  let rounds = 0;
  while (rounds < maxRounds && spread() > 0.01) {
    rounds++;
    for (const self of honest) {
      const call = ask(self);
      if (!call) continue;
      const half = ((values[self] ?? 0) + (values[call.peer] ?? 0)) / 2;
      if (call.answered) values[self] = half;
      if (setup.conserves && !setup.liars.has(call.peer)) values[call.peer] = half;
    }
  }
  const side = (value: number): number | undefined =>
    rounds === maxRounds || Math.abs(value - 0.5) < 0.01 ? undefined : Math.round(value);
  const off = Math.abs(mean() - truth);
  // Ignore floating-point error.
  return { rounds, sent, decided: honest.map((node) => side(values[node] ?? 0)), off: off < 1e-12 ? 0 : off };
}

/**
 * Each node calls a peer, and both keep the newer proposal. A Byzantine node invents a different, newer one for every
 * caller.
 */
export function runPushPullGossip(setup: TrialSetup, choose: Choose): TrialResult {
  const { all, honest, sent, ask } = groupOf(setup, choose);
  const later = Float64Array.from(all);
  let rounds = 0;
  while (rounds < maxRounds && new Set(honest.map((node) => later[node])).size > 1) {
    rounds++;
    for (const self of honest) {
      const call = ask(self);
      if (!call) continue;
      const { peer, answered } = call;
      const newest = setup.liars.has(peer)
        ? (rounds + 1) * all.length + self
        : Math.max(later[self] ?? 0, later[peer] ?? 0);
      if (answered) later[self] = newest;
      later[peer] = newest;
    }
  }
  const agreed = new Set(honest.map((node) => later[node])).size === 1;
  return {
    rounds,
    sent,
    decided: honest.map((node) => (agreed ? (setup.colours[later[node] ?? 0] ?? 0) : undefined)),
  };
}

/**
 * One Multi-Paxos instance with an established leader, which collects a majority of votes and then announces the
 * decision. Lost messages are resent after a round trip. A Byzantine leader announces a different value to every second
 * node.
 */
export function runMultiPaxos({ colours, liars, away, lost }: TrialSetup, choose: Choose): TrialResult {
  const all = colours.map((_, index) => index);
  const sent = new Float64Array(colours.length);
  const honest = all.filter((node) => !liars.has(node) && !away.has(node));
  const leader = choose(all.filter((node) => !away.has(node)));
  const answered = new Set([leader]);
  const informed = new Set([leader]);
  let rounds = 0;
  const arrives = (node: number): boolean => !away.has(node) && !(lost > 0 && choose(percentiles) < lost);
  const hasMajority = (): boolean => 2 * answered.size > all.length;
  for (const [done, reached] of [
    [answered, hasMajority],
    [informed, () => honest.every((node) => informed.has(node))],
  ] as const) {
    if (done === informed && !hasMajority()) break;
    while (rounds < maxRounds && !reached()) {
      rounds++;
      for (const node of all) {
        if (done.has(node)) continue;
        countSent(sent, leader, 1);
        if (!arrives(node)) continue;
        if (done === answered) countSent(sent, node, 1);
        if (done === informed || arrives(node)) done.add(node);
      }
    }
  }
  const decree = colours[leader] ?? 0;
  return {
    rounds,
    sent,
    decided: honest.map((node) => (!informed.has(node) ? undefined : liars.has(leader) ? node % 2 : decree)),
  };
}
