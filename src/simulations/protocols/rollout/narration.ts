// A sentence for each action, and a table of how each program reads the order.
import type { Run, Table, TableCell } from "../lab-kit";
import { findField, type Program, programs, type RolloutTypes, type State } from "./state";

export const actionTexts = {
  delete: { event: "You delete the field “discount”.", command: "Delete the field “discount”" },
  paid: { event: "You add the field “paid”.", command: "Add the field “paid”" },
  gift: { event: "You add the field “gift”.", command: "Add the field “gift”" },
  shop: { event: "The shop is updated.", command: "Update the shop" },
  office: { event: "The office is updated.", command: "Update the office" },
  write: { event: "The shop writes a new order.", command: "Let the shop write a new order" },
  save: { event: "The office changes the order.", command: "Let the office change the order" },
} as const;

export function readings({ order, schema, reserved, ...state }: State, { rules }: Run<RolloutTypes>): readonly Table[] {
  const numbers = [...new Set([...order, ...schema].map(({ number }) => number))].sort((a, b) => a - b);
  const read = (program: Program, number: number): TableCell => {
    const readAs = findField(state[program], number);
    const writtenAs = order.find((field) => field.number === number && !field.lost);
    if (!readAs) return writtenAs ? { text: "unknown", mark: "faint" } : "–";
    if (!writtenAs) return rules.optional ? "–" : { text: "missing", mark: "bad", says: "the order is rejected" };
    return readAs.name === writtenAs.name
      ? readAs.name
      : { text: readAs.name, mark: "bad", says: "this was a different field" };
  };
  return [
    {
      title: "A stored order, and how each program reads it",
      columns: ["No.", "Order", "Schema", "Shop", "Office"],
      rows: numbers.map((number) => {
        const field = order.find((each) => each.number === number);
        return [
          String(number),
          field?.lost ? { text: field.name, mark: "bad", says: "lost" } : (field?.name ?? "–"),
          findField(schema, number)?.name ?? { text: reserved.includes(number) ? "reserved" : "free", mark: "faint" },
          ...programs.map((program) => read(program, number)),
        ];
      }),
    },
  ];
}
