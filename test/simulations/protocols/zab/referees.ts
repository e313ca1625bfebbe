// Zab, §III. A transaction is committed once any server has delivered it.
import type { ZabTypes } from "#simulations/protocols/zab/state";
import type { Referees, RunOf } from "../../referees/referee";
import { conflict, same, somePair } from "../../referees/relations";

const openingBalance = 100;

type Fields = "accepted" | "history" | "delivered" | "leads";

/** Returns the distinct sequences that servers have delivered. */
const deliveries = ({ everHeld }: RunOf<ZabTypes, Fields>) =>
  [...new Set(everHeld.map(({ state }) => state.delivered))].map((sequence) =>
    sequence.map((one) => JSON.stringify(one)),
  );

/** Returns each payment that a server took, with the transaction that it proposed. Others were refused. */
const payments = ({ steps }: RunOf<ZabTypes, Fields>) =>
  steps.flatMap(({ request, before, after }) =>
    request?.type === "pay" && after.history.length > before.history.length
      ? [{ amount: request.amount, transaction: after.history.at(-1)! }]
      : [],
  );

export const zab: Referees<ZabTypes, Fields> = {
  kept: ({ everHeld }) => {
    const leaders = everHeld.filter(({ state }) => (state.leads?.phase ?? 0) >= 2).map(({ state }) => state);
    return everHeld.some(({ state: { delivered, accepted } }) =>
      leaders.some(
        ({ leads, history }) =>
          leads!.epoch > accepted && delivered.some((committed) => !history.some((one) => same(one, committed))),
      ),
    );
  },
  order: (run) => {
    const { initial, everHeld } = run;
    const computedFrom = new Map<string, number>();
    for (const { history } of Object.values(initial))
      history.forEach((one, at) => computedFrom.set(JSON.stringify(one), history[at - 1]?.balance ?? openingBalance));
    for (const { amount, transaction } of payments(run))
      computedFrom.set(JSON.stringify(transaction), transaction.balance - amount);
    return everHeld.some(({ state: { delivered } }) =>
      delivered.some(
        (one, at) => computedFrom.get(JSON.stringify(one)) !== (delivered[at - 1]?.balance ?? openingBalance),
      ),
    );
  },
  agreement: (run) =>
    somePair(deliveries(run), (a, b) => a.some((one) => !b.includes(one)) && b.some((one) => !a.includes(one))),
  // Whoever delivers a transaction has first delivered everything that any server delivered before it.
  totalOrder: (run) =>
    conflict(deliveries(run).flatMap((sequence) => sequence.map((one, at) => [one, sequence.slice(0, at)] as const))),
  integrity: (run) => {
    const proposed = [
      ...Object.values(run.initial).flatMap(({ history }) => history),
      ...payments(run).map(({ transaction }) => transaction),
    ].map((one) => JSON.stringify(one));
    return deliveries(run).some((sequence) => sequence.some((one) => !proposed.includes(one)));
  },
};
