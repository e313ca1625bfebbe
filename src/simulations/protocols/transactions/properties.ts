// Serializability, judged by what the committed transactions read and by the rows that they left.
import { type Config, currentValues, people, runSerially, type State, type Who, workloadOf } from "./state";

/** Returns a serial order of the committed transactions that gives the same reads and the same rows, if any does. */
export function equivalentOrder(state: State, run: Config): readonly Who[] | undefined {
  const workload = workloadOf(run);
  const committed = people.filter((who) => state[who].status === "committed");
  return [committed, committed.toReversed()].find((order) => {
    const turns = runSerially(order, workload);
    const end = turns.at(-1)?.after ?? workload.start;
    return (
      currentValues(state).every((value, row) => value === end[row]) &&
      turns.every(({ who, before }) => state[who].read.every((one, row) => !one || one.value === before[row]))
    );
  });
}
