import type { ShardTypes } from "#simulations/protocols/shards/state";
import { type Claim, type Facts, namesIn } from "../../play/claims";

type Run = Facts<ShardTypes>;

const slowAt = ({ stateOf }: Run, fanOut: string): number =>
  stateOf("Router")
    .samples.find((sample) => sample.fanOut === +fanOut)!
    .latencies.filter((ms) => ms > 10).length;
/** Counts the keys that a server has handed to another, or is about to. */
const movedKeys = ({ steps }: Run): number =>
  steps.flatMap(({ sent }) => sent.flatMap(({ message }) => (message.type === "Move" ? message.keys : []))).length;

export const claims: readonly Claim<ShardTypes>[] = [
  [
    /servers hold ([\d, and]+) keys/,
    ({ stateOf }, sizes) => namesIn(sizes).every((size, at) => stateOf(`S${at}`).keys.length === +size),
  ],
  [/^All 20 keys are where/, ({ states }) => new Set(Object.values(states).flatMap(({ keys }) => keys)).size === 20],
  [
    /lookup (found|missed) (\w+)'s/,
    ({ steps }, outcome, key) => {
      const { node, before } = steps.findLast(({ message }) => message?.type === "Get" && message.key === key)!;
      return before[node!]!.keys.includes(key) === (outcome === "found");
    },
  ],
  [/([\d.]+) s at Server (\d)/, ({ stateOf }, wait, n) => stateOf(`S${n}`).queued === Math.round(100 * +wait)],
  [/^No request is waiting/, ({ states }) => Object.values(states).every(({ queued }) => queued === 0)],
  [/^score (\d+): (\d+)% slow/, (run, fanOut, slow) => slowAt(run, fanOut) === +slow, { picture: true }],
  [/^score: (\d+) of 20 moved/, (run, moved) => movedKeys(run) === +moved, { picture: true }],
  [
    /^score: (\d+) of 20 keys move/,
    (run, moved) => run.inFlight.length > 0 || movedKeys(run) === +moved,
    { picture: true },
  ],
  [/: (\d+) mod (\d) = (\d)/, (_, hash, count, rest) => +hash % +count === +rest, { picture: true }],
];
