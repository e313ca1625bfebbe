import type { SparkTypes } from "#simulations/protocols/spark/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<SparkTypes>[] = [
  [
    /Partition (\S+) was lost with (W\d)/,
    ({ steps }, name, id) =>
      steps.some(({ kind, node, previous }) => kind === "crash" && node === id && name in previous.stateOf(id).stored),
  ],
  [
    /workers have (.+) in memory/,
    ({ states }, list) => namesIn(list).every((name) => Object.values(states).some(({ stored }) => name in stored)),
  ],
  [/can be rebuilt/, ({ rules }) => rules.lineage],
  [/wrong result|has failed/, ({ rules }) => Object.values(rules).includes(false), { seed: 30 }],
  [
    /^(\w+\.\d)(?:: (?:ranks\d |links \| )?| place: \S+ )on (W\d)/,
    ({ stateOf }, partition, id) => partition in stateOf(id).stored,
    { picture: true },
  ],
  [
    /^(\w+\.\d)(?:: (?:ranks\d |links \| )?| place: \S+ is )lost$/,
    ({ states }, partition) => Object.values(states).every(({ stored }) => !(partition in stored)),
    { picture: true },
  ],
  [/^(W\d): presumed dead/, ({ stateOf }, id) => stateOf("Driver").lost.includes(id), { picture: true }],
  [
    /^Driver: done/,
    ({ stateOf }) => stateOf("Driver").job === "idle" && Object.keys(stateOf("Driver").results).length > 0,
    { picture: true },
  ],
];
