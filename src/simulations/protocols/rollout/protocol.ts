// Changing a Protobuf schema while old programs and stored messages exist, after the proto3 language guide and best
// practices (protobuf.dev).
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  type Action,
  addableFieldNames,
  type Config,
  type Field,
  findField,
  type Here,
  initialFields,
  isUpToDate,
  programs,
  type RolloutTypes,
  type State,
} from "./state";

function deleteDiscount(state: State, here: Here): State {
  why.deletes(here);
  const schema = state.schema.filter(({ number }) => number !== 2);
  // The deleted field's number, 2, is reserved, so that no new field can reuse it.
  const reserved = here.rules.reserved ? [2] : state.reserved;
  return { ...state, schema, reserved };
}

function addField(state: State, name: string, here: Here): State {
  const { schema, reserved } = state;
  const number = [1, 2, 3, 4, 5].find((free) => !findField(schema, free) && !reserved.includes(free)) ?? 0;
  why.adds(number, here);
  return { ...state, schema: [...schema, { number, name }].toSorted((a, b) => a.number - b.number) };
}

const dropFields = (order: State["order"], dropped: State["order"]): State["order"] =>
  order.map((field) => (dropped.includes(field) ? { ...field, lost: true } : field));

function saveOrder(state: State, here: Here): State {
  const unknown = state.order.filter(({ number, lost }) => !lost && !findField(state.office, number));
  why.saves(unknown, here);
  // A program that edits a message writes back the fields that it does not know. Without the rule, it drops them.
  const order = here.rules.unknown ? state.order : dropFields(state.order, unknown);
  return { ...state, order };
}

/** Returns those of its fields without which a program rejects an order. */
export function requiredFields(fields: readonly Field[], { rules }: Config): readonly Field[] {
  // In proto3 no field is required. Without the rule, all of them are.
  return rules.optional ? [] : fields;
}

export const handlers: Handlers<RolloutTypes> = {
  init(_, { settings }) {
    const fields = initialFields(settings);
    return { schema: fields, reserved: [], shop: fields, office: fields, order: fields, written: fields };
  },
  requests(state, _, { settings }) {
    const has = (field: string): boolean => state.schema.some(({ name }) => name === field);
    const actions: readonly Action[] = [
      ...(has("discount") ? (["delete"] as const) : []),
      ...addableFieldNames.slice(0, settings.added).filter((name) => !has(name)),
      ...programs.toReversed().filter((program) => !isUpToDate(state, program)),
      "write",
      "save",
    ];
    return actions.map((type) => ({ type }));
  },
  onRequest(state, { type }, here) {
    switch (type) {
      case "delete":
        return deleteDiscount(state, here);
      case "paid":
      case "gift":
        return addField(state, type, here);
      case "shop":
      case "office":
        why.updates(state, type, here);
        return { ...state, [type]: state.schema };
      case "write":
        return { ...state, order: state.shop };
      case "save":
        return saveOrder(state, here);
    }
  },
  onMessage: {},
};
