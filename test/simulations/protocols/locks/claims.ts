import type { ChubbyTypes } from "#simulations/protocols/locks/state";
import { articleA, type Claim } from "../../play/claims";

export const claims: readonly Claim<ChubbyTypes>[] = [
  articleA,
  [
    /(\w) holds the lock/,
    ({ stateOf, down }, id) =>
      stateOf("Master").holder?.client === id && stateOf(id).phase === "holding" && !down.includes(id),
  ],
  [/(\w) holds the lock with sequencer (\d+)/, ({ stateOf }, id, n) => stateOf(id).generation === +n],
  [/lock is free/, ({ stateOf }) => stateOf("Master").holder === null],
  [
    /has rejected .* sequencer (\d+),/,
    ({ rules, stateOf }, n) => rules.sequencer && +n < stateOf("Files").generation,
    { seed: 59 },
  ],
  [/(\w)'s write has outlived/, ({ inFlight }, id) => inFlight.some(({ from, to }) => from === id && to === "Files")],
  [/(\w) cannot tell whether/, ({ stateOf, steps }, id) => stateOf(id).until <= steps.at(-1)!.at],
  [/^Master: .*(A|B) has the lock/, ({ stateOf }, id) => stateOf("Master").holder?.client === id, { picture: true }],
  [
    /^(A|B): has the lock \| (\d+)/,
    ({ stateOf }, id, generation) => stateOf(id).phase === "holding" && stateOf(id).generation === +generation,
    { picture: true },
  ],
  [
    /^note: has seen sequencer (\d+)/,
    ({ steps }, seen) =>
      Math.max(...steps.map(({ message }) => (message?.type === "Write" ? message.sequencer : 0))) === +seen,
    { picture: true },
  ],
];
