// The reader's game: Tokyo calls its five peers by hand. Only Tokyo makes calls, and every write is to a key of its
// own.
import { computeReward, updatedEstimate } from "../../protocols/anti-entropy/bandit";
import { keyedRandom, mean, randomPurpose, sum, uniformIndex } from "../chart-kit";
import type { Call } from "./simulation";
import { countCalls, favouriteOf, peers, totalOf, usualRoundTrip } from "./tokyo";

/** The length of the game, and the number of runs that the score of random choice is a mean of. */
export const rounds = 10;
export const rivalRuns = 200;
/** Every replica starts with a few writes, and takes another in three rounds out of four. */
const firstWrites = 2;
const quietEvery = 4;
/** Tokyo's place in the list of replicas, after its peers. */
const tokyo = peers.length;

const writesAt = (replica: number, round: number): number =>
  firstWrites + round - Math.floor((round + (replica % quietEvery)) / quietEvery);

interface Game {
  readonly calls: readonly Call[];
  /** For each peer, the number of its writes that Tokyo lacks. */
  readonly news: readonly number[];
}

export function playCalls(arms: readonly number[]): Game {
  /** For each peer, how many of its writes Tokyo has, and how many writes in all Tokyo had after they last spoke. */
  const pulled = peers.map(() => 0);
  const shared = peers.map(() => 0);
  const calls: Call[] = [];
  const newsAt = (arm: number): number => writesAt(arm, calls.length) - (pulled[arm] ?? 0);
  const held = (): number => writesAt(tokyo, calls.length) + sum(pulled);
  for (const arm of arms) {
    const roundTrip = usualRoundTrip(arm);
    const offered = newsAt(arm);
    const wanted = held() - (shared[arm] ?? 0);
    const push = wanted > 0 ? { took: roundTrip, items: wanted } : undefined;
    const session = { pull: { took: roundTrip, items: offered }, push, crosses: false, age: 0, pair: false };
    const isEmpty = offered + wanted === 0;
    const reward = isEmpty ? 0 : computeReward("authors", session);
    const forSpeed = isEmpty ? 0 : computeReward("speed-only", session);
    const before = calls.at(-1)?.estimates ?? peers.map(() => 0);
    const estimate = updatedEstimate(before[arm] ?? 0, reward, countCalls(calls, arm) + 1, undefined);
    pulled[arm] = writesAt(arm, calls.length);
    shared[arm] = held();
    calls.push({ arm, isRandom: false, roundTrip, reward, forSpeed, estimates: before.with(arm, estimate) });
  }
  return { calls, news: peers.map((_, arm) => newsAt(arm)) };
}

export interface Rivals {
  readonly random: number;
  readonly learner: number;
}

/** Returns the total reward of random choice, and of trying each peer once and then calling the best so far. */
export function rivalScores(): Rivals {
  const totalWith = (choose: (round: number, last: Call | undefined) => number): number => {
    const arms: number[] = [];
    while (arms.length < rounds) arms.push(choose(arms.length, playCalls(arms).calls.at(-1)));
    return totalOf(playCalls(arms).calls);
  };
  const randomRun = (seed: number): number =>
    totalWith((round) => uniformIndex(keyedRandom(seed, randomPurpose.pick, round), peers.length));
  return {
    random: mean(Array.from({ length: rivalRuns }, (_, at) => randomRun(at + 1))),
    learner: totalWith((round, last) => (last && round >= peers.length ? favouriteOf(last) : round)),
  };
}
