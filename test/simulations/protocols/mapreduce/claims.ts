import type { MapReduceTypes } from "#simulations/protocols/mapreduce/state";
import type { Claim } from "../../play/claims";

export const claims: readonly Claim<MapReduceTypes>[] = [
  [
    /counts are right/,
    ({ stateOf, settings }) =>
      Object.values(stateOf("GFS").output)
        .join()
        .match(/\d+/g)!
        .reduce((total, n) => total + +n, 0) ===
      2 * settings.M,
  ],
  [/counts are wrong/, ({ rules }) => Object.values(rules).includes(false), { seed: 98 }],
  [/of (\d+) tasks as done/, ({ settings }, n) => +n === settings.M + settings.R],
  [/output of m(\d) was stored on (W\d)/, ({ steps }, map, id) => steps.some(({ stateOf }) => map in stateOf(id).disk)],
  [/the task runs again/, ({ rules }) => rules.redoMaps],
  [
    /^task m(\d): ✓/,
    ({ stateOf }, map) => stateOf("Master").locations.some((one) => one.map === +map),
    { picture: true },
  ],
  [/^(W\d): written off/, ({ stateOf }, id) => stateOf("Master").failed.includes(id), { picture: true }],
  [
    /^file (\d): (?:no result|still waiting)/,
    ({ stateOf }, file) => !(file in stateOf("GFS").output),
    { picture: true },
  ],
];
