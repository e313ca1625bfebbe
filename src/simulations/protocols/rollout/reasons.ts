// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { phrase, ruleRef, valueRef } from "../lab-kit";
import { type Field, findField, type Here, initialFields, type Program, quoted, sections, type State } from "./state";

export const why = {
  deletes: (here: Here) =>
    here.explain(
      here.rules.reserved
        ? phrase`Field number ${valueRef(2)} is now reserved, so it can never be reused.`
        : phrase`${ruleRef("reserved")} is off, so field number ${valueRef(2)} is free for reuse.`,
      { rule: "reserved" },
    ),
  adds(number: number, here: Here) {
    const former = findField(initialFields(here.settings), number);
    const origin = former ? `which used to belong to “${former.name}”` : "the lowest that is free";
    here.explain(phrase`The new field gets number ${valueRef(number)}, ${origin}.`, { section: sections.reserved });
  },
  saves: (unknown: readonly Field[], here: Here) =>
    here.explain(
      unknown.length === 0
        ? "The office knows every field in the order."
        : here.rules.unknown
          ? `The office does not know ${quoted(unknown)}, but preserves unknown fields.`
          : phrase`${ruleRef("unknown")} is off, so the office saves the order without ${quoted(unknown)}.`,
      { rule: "unknown" },
    ),
  updates: (state: State, type: Program, here: Here) =>
    here.explain(`The ${type} now knows only the fields ${quoted(state.schema)}.`, { section: sections.unknown }),
};
