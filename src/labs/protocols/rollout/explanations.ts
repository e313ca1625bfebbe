// Says why an order went wrong, and tabulates how each program reads it.
import { type Phrase, phrase, type Run, type Table, type TableCell, valueRef } from "../lab-kit";
import { findMisreading, findRejection, lostFields } from "./properties";
import { findField, type Program, programs, type RolloutTypes, type Rules, type State } from "./state";

export const causes: Readonly<Record<Rules, (state: State) => Phrase>> = {
  reserved: (last) => {
    const found = findMisreading(last);
    if (!found) return [];
    const { program, number, was, is } = found;
    return phrase`You deleted “${was}”, and the new field “${is}” reused its number, ${valueRef(number)}. The stored order still has “${was}” under that number, so the updated ${program} reads it as “${is}”.`;
  },
  unknown: (last) => {
    const [field] = lostFields(last);
    return field
      ? phrase`The office did not know the field “${field.name}” when it changed the order. It saved only the fields in its own schema, so “${field.name}” was lost.`
      : [];
  },
  optional: (last) => {
    const found = findRejection(last, false);
    return found
      ? phrase`You added the field “${found.name}” and updated the ${found.program}. The stored order predates that field, and every field is required, so the ${found.program} cannot read it.`
      : [];
  },
};

export function readings({ order, schema, reserved, ...state }: State, { rules }: Run<RolloutTypes>): readonly Table[] {
  const numbers = [...new Set([...order, ...schema].map(({ number }) => number))].sort((a, b) => a - b);
  const read = (program: Program, number: number): TableCell => {
    const [readAs, writtenAs] = [
      findField(state[program], number),
      order.find((field) => field.number === number && !field.lost),
    ];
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
