import { type GfsTypes, recordName } from "#simulations/protocols/gfs/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<GfsTypes>[] = [
  [
    /(S\d(?:, S\d)* and S\d) hold the same data/,
    ({ stateOf }, list) => new Set(namesIn(list).map((id) => stateOf(id).chunk.join())).size === 1,
  ],
  [
    /“(.+)” was written at offset (\d+)/,
    ({ steps }, name, offset) =>
      steps.some(({ states }) =>
        Object.values(states).some(({ chunk }) => chunk[+offset] && recordName(chunk[+offset]!) === name),
      ),
  ],
  [
    /(S\d(?:(?:, | and )S\d)*) (?:is|are) stale/,
    ({ stateOf }, list) => namesIn(list).every((id) => stateOf(id).version < stateOf("Master").version),
  ],
  [
    /“(.+)”.* It is on disk at (S\d(?:(?:, | and )S\d)*)/,
    ({ stateOf }, name, list) =>
      namesIn(list).every((id) => stateOf(id).chunk.some((one) => one && recordName(one) === name)),
  ],
  [
    /“(.+)”.* more than once at (S\d(?:(?:, | and )S\d)*)/,
    ({ stateOf }, name, list) =>
      namesIn(list).every((id) => stateOf(id).chunk.filter((one) => one && recordName(one) === name).length > 1),
  ],
  [/still sends clients/, ({ rules }) => !rules.staleDetection, { forbids: true }],
  [/cannot appoint/, ({ rules }) => rules.leaseExpiry],
  [/is violated/, ({ rules }) => Object.values(rules).includes(false), { seed: 102 }],
  [
    /^(S\d) status: stale(?: primary)?, v(\d+)/,
    ({ stateOf }, id, version) => stateOf(id).version === +version && +version < stateOf("Master").version,
    { picture: true },
  ],
  [
    /^(S\d) status: (?:stale )?primary(, down|)/,
    // A crash erases a chunkserver's own record of its lease, which runs on all the same.
    ({ stateOf, down }, id, isDown) =>
      isDown ? down.includes(id) && Boolean(stateOf(id).leased) : stateOf(id).lease !== null,
    { picture: true },
  ],
  [
    /^(S\d) lease(?: \d+)?: /,
    ({ initial, steps }, id) => [initial, ...steps].some(({ stateOf }) => stateOf(id).lease !== null),
    { picture: true },
  ],
  [/^(S\d) offset (\d+): missing/, ({ stateOf }, id, offset) => stateOf(id).chunk.length <= +offset, { picture: true }],
  [/^(Ann|Bob): done/, ({ stateOf }, id) => stateOf(id).offset !== null, { picture: true }],
  [/^Master: v(\d+)/, ({ stateOf }, version) => stateOf("Master").version === +version, { picture: true }],
  [/^index card: (S.*)/, ({ stateOf }, list) => stateOf("Master").replicas.join(" ") === list, { picture: true }],
];
