import type { BayouTypes } from "#simulations/protocols/bayou/state";
import { type Claim, type Facts, namesIn } from "../../play/claims";

const serverOf = (user: string): string => (user === "Cleo" ? "Office" : user);

/** The first Write that a server executes gets 1:30. */
const holders = ({ states }: Facts<BayouTypes>): ReadonlySet<string> =>
  new Set(Object.values(states).flatMap(({ log }) => log.slice(0, 1).map(({ server }) => server)));

export const claims: readonly Claim<BayouTypes>[] = [
  [/The room is free/, ({ steps }) => steps.every(({ request }) => request?.type !== "book")],
  [
    /(\w+)'s laptop is replaying/,
    ({ stateOf }, server) => stateOf(server).calendar.length < stateOf(server).log.length,
  ],
  [/^(.+) each have 1:30/, (facts, list) => namesIn(list).every((user) => holders(facts).has(serverOf(user)))],
  [
    /Only (\w+) has 1:30, and that Write is (\w+)/,
    (facts, user, status) => {
      const hasReachedPrimary = facts.states["Office"]?.log.some(({ server }) => server === serverOf(user)) ?? false;
      return [...holders(facts)].join() === serverOf(user) && hasReachedPrimary === (status === "committed");
    },
  ],
];
