// What can go wrong with the stored order while the schema and the programs change.
import type { HistoryVariables } from "../lab-kit";
import { requiredFields } from "./protocol";
import { type Config, type Field, findField, missingFields, programs, type RolloutTypes, type State } from "./state";

export const historyVariables: HistoryVariables<RolloutTypes> = {
  written: (past, { request, after }) => (request?.type === "write" ? after.order : past),
};

export function findMisreading(state: State) {
  for (const program of programs)
    for (const { number, name: was, lost } of state.order) {
      const is = findField(state[program], number)?.name;
      if (!lost && is !== undefined && is !== was) return { program, number, was, is };
    }
  return undefined;
}

export const lostFields = ({ written, order }: State): readonly Field[] => missingFields(written, order);

export function findRejection(state: State, run: Config) {
  for (const program of programs) {
    const [field] = missingFields(requiredFields(state[program], run), state.order);
    if (field) return { program, ...field };
  }
  return undefined;
}
