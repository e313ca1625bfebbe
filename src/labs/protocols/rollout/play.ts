// Free play: the user chooses the order of schema changes and updates.
import { type FreePlay, type Move, type Nudge, type Outlook, type PlayView, requestMove } from "../lab-kit";
import { findMisreading, findRejection, lostFields } from "./properties";
import {
  type Action,
  addableFieldNames,
  type Config,
  findField,
  isUpToDate,
  misreadFields,
  programs,
  type RolloutTypes,
  type State,
  system,
} from "./state";

type Request = RolloutTypes["request"];

const move = (type: Action): Move<Request> => requestMove(system, { type });

function describeDamage(state: State, run: Config): string | undefined {
  const [lost] = lostFields(state);
  const misread = findMisreading(state);
  const rejected = findRejection(state, run);
  if (lost) return `The stored order has lost “${lost.name}”.`;
  if (misread) return `The ${misread.program} reads the order's “${misread.was}” as “${misread.is}”.`;
  return rejected && `The ${rejected.program} rejects the order, which has no “${rejected.name}”.`;
}

export function situation({ stateOf, rules }: PlayView<RolloutTypes>): Outlook<Request> {
  const state = stateOf(system);
  const { schema, order, office, shop } = state;
  const behind = programs.filter((program) => !isUpToDate(state, program));
  const has = (field: string): boolean => schema.some(({ name }) => name === field);
  const change = has("discount") ? "delete" : addableFieldNames.find((name) => !has(name));
  const isOrderCurrent = JSON.stringify(order) === JSON.stringify(shop);
  const next = behind[0] ?? (isOrderCurrent ? change : "write");
  const offer = next && move(next);
  const damage = describeDamage(state, { rules });
  if (damage) return { headline: damage, tone: "bad", offer };
  const [reused] = misreadFields(schema, order);
  if (reused)
    return {
      headline: `“${reused[1]}” has taken the number under which the order still stores “${reused[0]}”.`,
      tone: "warning",
      offer,
    };
  const lag =
    behind.length === 0
      ? ""
      : `The schema has changed, but ${behind.length > 1 ? "both programs still run" : `the ${behind[0]} still runs`} the old code.`;
  const unknown = order.find(({ number }) => !findField(office, number));
  if (unknown)
    return {
      headline: `The office does not know the order's “${unknown.name}”.`,
      detail:
        `It skips that field when it reads the order, and ${rules.unknown ? "keeps" : "drops"} it when it saves. ${lag}`.trim(),
      offer: rules.unknown ? offer : move("save"),
    };
  if (behind.length === 0)
    return { headline: "Both programs use the current schema.", tone: "good", offer, isOver: !offer };
  return { headline: lag, offer };
}

function nudgeToMisread({ stateOf }: PlayView<RolloutTypes>): Nudge<Request> {
  const state = stateOf(system);
  const has = (field: string): boolean => state.schema.some(({ name }) => name === field);
  if (has("paid")) return { text: "The schema has “paid” now. Who has yet to read the old order with it?" };
  if (!has("discount"))
    return { text: "Number 2 has left the schema, but not the saved order. Which field might take it?" };
  return has("gift") && programs.every((program) => isUpToDate(state, program))
    ? { text: "The saved order has numbers, not names: it says “#2 = 15”. Could #2 come to mean something else?" }
    : { text: "A new field gets the lowest free number, and the programs are updated one at a time." };
}

function nudgeToLose({ stateOf }: PlayView<RolloutTypes>): Nudge<Request> {
  const { schema, order } = stateOf(system);
  const hasPaid = (fields: State["schema"]): boolean => fields.some(({ name }) => name === "paid");
  if (!hasPaid(schema))
    return { text: "Orders cannot record a payment yet. What does the schema need?", move: move("paid") };
  return hasPaid(order)
    ? { text: "The order is paid, and the office has never heard of that field. What could it do to the order?" }
    : { text: "The programs can be updated one at a time. Which must know “paid” for an order to contain it?" };
}

export const play: FreePlay<RolloutTypes> = {
  values: { added: 2 },
  settings: [],
  faults: [],
  challenges: {
    "looks-paid": {
      title: "Make an unpaid order look paid",
      hint: "Delete “discount” from the schema, add “paid”, and update the office.",
      from: "old-order#0",
      guards: ["reserved"],
      opening: [move("gift"), move("shop"), move("write"), move("office")],
      nudge: nudgeToMisread,
      reached({ stateOf }) {
        const state = stateOf(system);
        return programs.some((program) =>
          misreadFields(state[program], state.order).some(([, name]) => name === "paid"),
        );
      },
      failed({ stateOf, played }) {
        const { schema, shop, order } = stateOf(system);
        const paid = schema.find(({ name }) => name === "paid");
        const second = findField(schema, 2);
        const addition = played.find(({ request }) => request?.type === "paid");
        if (paid && addition && findField(addition.previous.stateOf(system).schema, 2))
          return `Number 2 was still in use when you added “paid”, so it got number ${paid.number}.`;
        if (second?.name === "gift") return "Number 2 has gone to “gift”, so “paid” cannot have it.";
        return [...shop, ...order].some(({ name }) => name === "discount")
          ? undefined
          : "The shop has replaced the old order, so no stored discount is left to be misread.";
      },
      showMe: [move("delete"), move("paid"), move("office")],
    },
    vanishes: {
      title: "Make a payment vanish",
      hint: "Add “paid”, update the shop and let it write an order. Then let the office change that order.",
      from: "old-program#0",
      without: ["unknown"],
      opening: [move("write")],
      nudge: nudgeToLose,
      reached: ({ stateOf }) => lostFields(stateOf(system)).some(({ name }) => name === "paid"),
      failed: ({ stateOf }) =>
        stateOf(system).office.some(({ name }) => name === "paid")
          ? "The office has been updated and knows “paid”, so no old code is left to drop it."
          : undefined,
      showMe: [move("paid"), move("shop"), move("write"), move("save")],
    },
  },
};
