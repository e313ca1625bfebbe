// Serializability by its definition: replay the committed transactions one at a time, in every order.
import type { TransactionTypes } from "#simulations/protocols/transactions/state";
import type { Referees, RunOf } from "../../referees/referee";
import { same } from "../../referees/relations";

type Fields = "rows" | "Ann" | "Ben";
type Database = RunOf<TransactionTypes, Fields>["initial"][string];
type Values = readonly number[];

const valuesIn = ({ rows }: Database): Values => rows.map((versions) => versions.at(-1)!.value);

/** Whether some order of the transactions takes the rows from `now` to `end`, and gives each what it really read. */
const hasSerialOrder = (rest: readonly Database["Ann"][], now: Values, end: Values): boolean =>
  rest.length === 0
    ? same(now, end)
    : rest.some(({ read, draft }, at) => {
        const next = now.map((value, row) => draft[row] ?? value);
        const readsAlike = read.every((version, row) => version === null || version.value === now[row]);
        return readsAlike && hasSerialOrder(rest.toSpliced(at, 1), next, end);
      });

export const transactions: Referees<TransactionTypes, Fields> = {
  serializable: ({ initial, steps }) => {
    // A transaction is recorded as it commits, in case its client's state is later reused.
    const commits = steps.flatMap(({ index, before, after }) =>
      (["Ann", "Ben"] as const)
        .filter((who) => after[who].status === "committed" && before[who].status !== "committed")
        .map((who) => ({ index, transaction: after[who] })),
    );
    return steps.some(({ index, node, after }) => {
      const committed = commits.filter((commit) => commit.index <= index).map(({ transaction }) => transaction);
      return !hasSerialOrder(committed, valuesIn(initial[node]!), valuesIn(after));
    });
  },
};
