// The invariants, what their violations say, and how a missing rule causes them.
import { type Invariant, phrase, type Phrase, valueRef } from "../lab-kit";
import { findMisreading, findRejection, lostFields } from "./properties";
import { quoted, type RolloutTypes, type Rules, type State, system } from "./state";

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
    const found = findRejection(last, { rules: { optional: false } });
    return found
      ? phrase`You added the field “${found.name}” and updated the ${found.program}. The stored order predates that field, and every field is required, so the ${found.program} cannot read it.`
      : [];
  },
};

export const invariants: Readonly<Record<string, Invariant<RolloutTypes>>> = {
  meaning: {
    title: "Wire compatibility: no field is mistaken for another",
    holds: (_, { stateOf }) => !findMisreading(stateOf(system)),
    violated: (_, { stateOf }) => {
      const found = findMisreading(stateOf(system));
      if (!found) return undefined;
      const { program, number, was, is } = found;
      return {
        sentence: `The ${program} reads the order's “${was}” as “${is}”.`,
        callout: {
          title: `The ${program} reads a stored “${was}” as “${is}”`,
          text: `Saved data has only numbers, and #${number} was reused.`,
        },
        on: [`${program} ${number}`, `schema ${number}`],
      };
    },
  },
  kept: {
    title: "No field is lost when an order is changed",
    holds: (_, { stateOf }) => lostFields(stateOf(system)).length === 0,
    violated: (_, { stateOf }) => {
      const lost = lostFields(stateOf(system));
      return {
        sentence: `The office silently dropped ${quoted(lost)} from the order.`,
        callout: {
          title: `${quoted(lost)} ${lost.length > 1 ? "are" : "is"} lost`,
          text: "The office saved only the fields that it knows.",
        },
        on: lost.map(({ number }) => `order ${number}`),
      };
    },
  },
  readable: {
    title: "No program rejects the stored order",
    caveat: (_, { rules }) =>
      rules.optional
        ? "A missing required field is the only reason to reject an order here, and no field is required."
        : undefined,
    holds: (_, { stateOf, rules }) => !findRejection(stateOf(system), { rules }),
    violated: (_, { stateOf, rules }) => {
      const found = findRejection(stateOf(system), { rules });
      if (!found) return undefined;
      const { program, number, name } = found;
      return {
        sentence: `The ${program} rejects the order, which has no “${name}” field.`,
        callout: { title: `The ${program} rejects the order`, text: `It requires “${name}”.` },
        on: [`${program} ${number}`],
      };
    },
  },
};
