// A small world in which one replica, Tokyo, is followed call by call. It has five peers, one of them in its own
// datacentre, and every replica has a busy client. The chart's settings do not apply to it.
import { type Headline, type Hue, roundTripsMs, styled, sum } from "../chart-kit";
import { calmSetup, type Experiment } from "./experiment";
import { regionIndex } from "./settings";
import { BanditSimulation, type Call, type Follower } from "./simulation";

interface Peer {
  readonly name: string;
  readonly region: string;
  readonly hue: Hue;
}

/** In the order of Tokyo's arms. */
export const peers: readonly Peer[] = [
  { name: "Canada", region: "Canada", hue: "purple" },
  { name: "Seoul", region: "Seoul", hue: "orange" },
  { name: "Paris", region: "Paris", hue: "teal" },
  { name: "Next door", region: "Tokyo", hue: "blue" },
  { name: "Sydney", region: "Sydney", hue: "pink" },
];
export const nextDoor = peers.findIndex(({ region }) => region === "Tokyo");

export const inHueOf = (arm: number, words: string): Headline => styled(words, { colour: peers[arm]?.hue ?? "ink" });
export const plainNameOf = (arm: number): string =>
  arm === nextDoor ? "the replica next door" : (peers[arm]?.name ?? "");
export const nameOf = (arm: number): Headline => inHueOf(arm, plainNameOf(arm));

export const usualRoundTrip = (arm: number): number =>
  roundTripsMs[regionIndex("Tokyo")]?.[regionIndex(peers[arm]?.region ?? "")] ?? 0;

/** A run in which the delay in noticing the slow link is close to the median. */
export const storySeed = 47;
/** The weight of the latest reward in a moving average. */
export const movingWeight = 0.1;

const START_MS = 3000;
/** No call takes this long, even over a slow link. */
const CALL_MS_MAX = 2000;

const experiment: Omit<Experiment, "phases"> = {
  order: [...peers.map(({ region }) => region), "Tokyo"].map(regionIndex),
  replicas: 1,
  strategy: "annealing",
  ...calmSetup,
};

/** Returns Tokyo's calls. It waits until every client has begun to write. */
export function callsOfTokyo(seed: number, follower: Pick<Follower, "calls" | "plans">): readonly Call[] {
  const phases = { idle: 0, learning: START_MS + follower.calls * CALL_MS_MAX, watched: 0 };
  return new BanditSimulation({ ...experiment, phases }, seed, {
    self: peers.length,
    start: START_MS,
    ...follower,
  }).run().calls;
}

export const totalOf = (calls: readonly Call[]): number => sum(calls.map(({ reward }) => reward));
export const favouriteOf = ({ estimates }: Call): number => estimates.indexOf(Math.max(...estimates));
export const countCalls = (calls: readonly Call[], arm: number): number =>
  calls.filter((call) => call.arm === arm).length;

/** The number of calls in which the bandit learns. */
export const practice = 60;

/** Returns a run in which the link next door slows down after the practice. `step` makes Tokyo forget from then on. */
export function slowedCalls(seed: number, step?: number): readonly Call[] {
  const plans = Array.from({ length: 220 }, (_, at) => (at < practice ? { slow: [] } : { slow: [nextDoor], step }));
  return callsOfTokyo(seed, { calls: plans.length, plans });
}

/** Returns the number of calls after which the slow peer is no longer the favourite. */
export const switchOf = (calls: readonly Call[]): number =>
  calls.findIndex((call, at) => at >= practice && favouriteOf(call) !== nextDoor) + 1 || calls.length;

/** Counts the calls over the slow link, up to the `until`th call. */
export const slowCalls = (calls: readonly Call[], until = switchOf(calls)): number =>
  countCalls(calls.slice(practice, until), nextDoor);
