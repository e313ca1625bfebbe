// Eventual consistency (§5), and the stability of a committed Write (§6).
import type { BayouTypes } from "#simulations/protocols/bayou/state";
import type { Referees } from "../../referees/referee";
import { somePair } from "../../referees/relations";

const asSet = (items: readonly object[]): string =>
  items
    .map((item) => Object.values(item).join())
    .toSorted()
    .join(";");

export const bayou: Referees<BayouTypes, "log" | "commits" | "calendar"> = {
  convergence: ({ moments }) =>
    moments.some(({ states }) =>
      somePair(
        Object.values(states).filter(({ log, calendar }) => log.length === calendar.length),
        (a, b) =>
          asSet(a.log) === asSet(b.log) &&
          a.commits.length === b.commits.length &&
          asSet(a.calendar) !== asSet(b.calendar),
      ),
    ),
  stability: ({ everHeld }) =>
    somePair(
      everHeld.flatMap(({ state }) => state.calendar.filter(({ server }) => state.commits.includes(server))),
      (a, b) => a.server === b.server && a.slot !== b.slot,
    ),
};
