import type { ZabTypes } from "#simulations/protocols/zab/state";
import type { Claim, Facts } from "../../play/claims";

const reachesMajority = ({ nodes, connected }: Facts<ZabTypes>, id: string): boolean =>
  nodes.filter((other) => connected(id, other)).length > nodes.length / 2;

export const claims: readonly Claim<ZabTypes>[] = [
  [
    /(S\d) leads epoch (\d+)/,
    (facts, id, epoch) => facts.stateOf(id).leads?.epoch === Number(epoch) && reachesMajority(facts, id),
  ],
  [
    /confirmed balance is €(\d+)/,
    ({ states }, amount) =>
      Math.max(100, ...Object.values(states).flatMap(({ delivered }) => delivered.map(({ balance }) => balance))) ===
      Number(amount),
  ],
  [
    /(S\d)(?: has proposed a|'s) balance of €(\d+)/,
    ({ stateOf }, id, amount) => stateOf(id).history.some(({ balance }) => balance === Number(amount)),
  ],
  [
    /(S\d) still thinks it leads, but cannot/,
    (facts, id) => facts.stateOf(id).leads !== null && !reachesMajority(facts, id),
  ],
  [/Without a majority/, (facts) => !facts.nodes.some((id) => reachesMajority(facts, id))],
  [/There is no leader/, ({ states }) => Object.values(states).every(({ leads }) => leads?.phase !== 3)],
  [/lacks the confirmed|payment is lost/, ({ rules }) => Object.values(rules).includes(false), { seed: 11 }],
  [/^(S\d): (?:.* \| )?(?:new )?leader\b/, ({ stateOf }, id) => stateOf(id).leads !== null, { picture: true }],
  [
    /^(S\d): .*(?:leads|in) epoch (\d+)/,
    ({ stateOf }, id, epoch) => stateOf(id).accepted === Number(epoch),
    { picture: true },
  ],
  [/^(S\d): .*leads epoch (\d+)/, ({ stateOf }, id, epoch) => stateOf(id).leads?.epoch === +epoch, { picture: true }],
  [
    /^(S\d) log \d: epoch (\d+): €(\d+)/,
    ({ stateOf }, id, ...numbers) =>
      stateOf(id).history.some(({ epoch, balance }) => [epoch, balance].join() === numbers.join()),
    { picture: true },
  ],
  [
    /^(S\d) log 0: (\d+) earlier/,
    ({ stateOf }, id, count) => stateOf(id).history.length === Number(count) + 2,
    { picture: true },
  ],
];
