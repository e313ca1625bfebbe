// A row for each field number. A value leaves the shop with a name, is stored under its number alone, and takes the
// name that the office has for that number. The buyer never changes, so only the schema lists that field.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type CellMark,
  draw,
  type Mark,
  type NodeMark,
  type View,
} from "../lab-kit";
import {
  type Action,
  addableFieldNames,
  type Field,
  findField,
  initialFields,
  isUpToDate,
  type Program,
  programs,
  type RolloutTypes,
  type State,
  system,
} from "./state";

const { board, callout, cell, column, label, message, pin, plot, row, server, space, store } = draw;

/** Sample values, by the name that their writer gave them. */
const values: Readonly<Record<string, string>> = { discount: "15", paid: "true", gift: "yes", cents: "4200" };
const tintOf = (name: string): string | undefined => (name === "buyer" ? undefined : name);
const click = (label: string, ...actions: readonly Action[]) => ({
  label,
  node: system,
  requests: actions.map((type) => ({ type })),
});

const highestNumber = (states: Readonly<Record<string, State>>): number => states[system]?.schema.at(-1)?.number ?? 0;

/** Draws Ada's order as the shop would show it to her. */
function adasOrder({ order }: State, hasFailed: boolean): Mark {
  const ada = { name: "Ada", tint: "Ada", face: "bun", height: 50 } as const;
  const discount = order.find(({ name }) => name === "discount");
  if (!discount) return message("Ada", { ...ada, icon: "cart", text: "No order yet" });
  if (discount.lost)
    return message("Ada", {
      ...ada,
      mood: "shocked",
      sign: "failure",
      text: "Your order has no discount",
      wrong: true,
    });
  return message("Ada", {
    ...ada,
    // The shop may be right while the office misreads the order.
    ...(hasFailed ? { icon: "cart" } : { mood: "glad", sign: "success" }),
    text: `Your order has a discount of ${values["discount"]}`,
  });
}

export function picture(_: unknown, view: View<RolloutTypes>): Board<never> {
  const { stateOf, peak, rules, settings, step, live } = view;
  const state = stateOf(system);
  const first = initialFields(settings);
  const all = Array.from({ length: Math.max(peak(highestNumber), first.length + (live ? 1 : 0)) }, (__, at) => at + 1);
  const numbers = all.slice(1);
  const pitch = 0.46 / numbers.length;
  /** A card and its cells, with its left edge at `x`. */
  const card = (x: number, mark: NodeMark, cellAt: (number: number) => CellMark) => [
    pin([x, x + 0.24], [0.3, 1], mark),
    ...numbers.map((number, at) =>
      pin([x + 0.01, x + 0.23], [0.5 + at * pitch, 0.47 + (at + 1) * pitch], cellAt(number)),
    ),
  ];
  const program = (x: number, id: Program, name: string, action: Action) => {
    const isOld = !isUpToDate(state, id) || JSON.stringify(state[id]) === JSON.stringify(first);
    const mark = server(id, { name, nameAt: "above", holds: space(), click: click(name, id, action) });
    const age = label(`${id} age`, isOld ? "old code" : "new code", { detail: "" });
    return [...card(x, mark, (number) => programCell(state, id, number, rules.optional)), pin(x + 0.12, 0.44, age)];
  };
  const schema = server("schema", {
    name: "Schema",
    nameAt: all.length > 3 ? "above" : "beside",
    icon: "document",
    holds: row(
      all.map((number) => schemaCell(state, first, number)),
      { gap: "tight" },
    ),
    click: click("Schema", "delete", ...addableFieldNames),
  });
  const order = store("order", { name: "Order", role: "saved data", nameAt: "above", holds: space() });
  const pins = [
    pin([0, 1], [0, 0.21], schema),
    ...program(0, "shop", "Shop", "write"),
    ...card(0.38, order, (number) => storedCell(state, number)),
    ...program(0.76, "office", "Office", "save"),
  ];
  const isSaving = step?.request?.type === "save";
  const arrows = state.order.slice(1).flatMap(({ number, name, lost }) =>
    programs.map((id): BoardArrow | false => {
      const stored = `order ${number}`;
      const own = `${id} ${number}`;
      const known = findField(state[id], number)?.name;
      const look = { id: `${id} uses ${number}`, tint: tintOf(name) };
      if (known !== undefined && known !== name) return { ...look, from: stored, to: own, text: "reads" };
      if (id === "shop") return known === name && { ...look, from: own, to: stored, text: "wrote" };
      if (isSaving) return !lost && { ...look, from: own, to: stored, text: "saves" };
      return !lost && { ...look, from: stored, to: own, text: "reads" };
    }),
  );
  const focus = focusOf(state, step?.request?.type);
  const list = (fields: State["schema"]): string => fields.map(({ name, number }) => `${name} = ${number}`).join(", ");
  return board(
    column([plot("rollout", pins, { height: 410 }), adasOrder(state, view.violation !== undefined), callout(focus)], {
      gap: "tight",
    }),
    {
      arrows,
      omits: [system],
      description:
        `Schema: ${list(state.schema)}. The shop knows ${list(state.shop)}. The office knows ${list(state.office)}. ` +
        `The stored order holds ${list(state.order.filter(({ lost }) => !lost))}.`,
    },
  );
}

function schemaCell({ schema, reserved }: State, first: readonly Field[], number: number): CellMark {
  const id = `schema ${number}`;
  const field = findField(schema, number);
  const former = findField(first, number);
  const was = former && former.name !== field?.name ? `was ${former.name}` : undefined;
  const isReserved = reserved.includes(number);
  const name = field?.name ?? (isReserved ? "reserved" : "free");
  const look = { text: `#${number} ${name}`, short: name, detail: was, tint: field && tintOf(field.name) };
  return cell(id, { ...look, state: isReserved ? "selected" : field ? "context" : "empty" });
}

function storedCell({ order }: State, number: number): CellMark {
  const field = order.find((stored) => stored.number === number);
  if (!field) return cell(`order ${number}`, { state: "unused" });
  const look = { text: `#${number} = ${values[field.name]}`, tint: tintOf(field.name) };
  return cell(`order ${number}`, { ...look, state: field.lost ? "discarded" : "final" });
}

/** Shows what a program makes of the value that is stored under one number. */
function programCell(state: State, program: Program, number: number, isOptional: boolean): CellMark {
  const id = `${program} ${number}`;
  const field = findField(state[program], number);
  const stored = state.order.find((one) => one.number === number);
  if (!field) {
    if (!stored || program === "shop") return cell(id, { state: "unused" });
    const detail = `#${number} is ${state.reserved.includes(number) ? "reserved" : "unknown"}`;
    const sign = state.reserved.includes(number) && !stored.lost ? "success" : undefined;
    return cell(id, { text: stored.lost ? "dropped" : "skipped", detail, sign, state: "pending" });
  }
  // The shop's cell shows what it wrote, even after the office has dropped that.
  const isOwnValue = program === "shop" && isOptional && stored?.name === field.name;
  if (!stored || (stored.lost && !isOwnValue))
    return cell(id, {
      text: `#${number} ${field.name}`,
      short: field.name,
      detail: isOptional ? "not set" : "missing",
      state: isOptional ? "empty" : "wrong",
    });
  const look = { text: `${field.name} = ${values[stored.name]}`, tint: tintOf(field.name) };
  return cell(id, { ...look, ...(stored.name === field.name ? { state: "context" } : { sign: "failure" }) });
}

function focusOf(state: State, action: Action | undefined): BoardFocus | undefined {
  const unknown = state.order.find(({ number }) => !findField(state.office, number));
  if (!unknown) return undefined;
  const on = [`office ${unknown.number}`];
  if (action === "save") return { on, title: "Unknown fields are kept", text: "The office saves them back unchanged." };
  if (action !== "office" || !state.reserved.includes(unknown.number)) return undefined;
  const text = `So new code cannot misread the old ${unknown.name}.`;
  return { on, title: "A deleted field's number is never reused", text };
}
