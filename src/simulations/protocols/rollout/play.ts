// Free play: the user chooses the order of schema changes and updates.
import { type FirstMoves, type FreePlay, type Move, type Outlook, type PlayView, requestMove } from "../lab-kit";
import { findMisreading, findRejection, lostFields } from "./properties";
import {
  type Action,
  addableFieldNames,
  type Config,
  type Field,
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

const hasField = (fields: readonly Field[], name: string): boolean => fields.some((field) => field.name === name);

/** Returns whether the shop still needs the order's discount, although the schema has dropped it. */
const isShopBehind = ({ schema, shop }: State): boolean => !hasField(schema, "discount") && hasField(shop, "discount");

const fates = { kept: "It stays", lost: "It is erased" };

const firstMoves: FirstMoves<RolloutTypes> = [
  ({ stateOf }) =>
    hasField(stateOf(system).schema, "discount") && {
      title: "Two programs share one order",
      text: "The saved order holds only field numbers and values, and each program names them from its own copy of the schema. Now somebody tidies the schema.",
      move: move("delete"),
    },
  ({ stateOf }) =>
    isShopBehind(stateOf(system)) &&
    hasField(stateOf(system).office, "discount") && {
      title: "The schema has changed, but the code has not",
      text: "Number 2 is reserved, so that no new field can take it. The programs are upgraded one at a time, and the office goes first.",
      move: move("office"),
    },
  ({ stateOf }) =>
    isShopBehind(stateOf(system)) &&
    !hasField(stateOf(system).office, "discount") && {
      title: "The office no longer knows field 2",
      text: "The shop still runs the old code, and needs the discount. What becomes of that field when the office edits the order and saves it?",
      move: move("save"),
      options: [
        { label: fates.lost, reply: "Then one save at the office would cost the shop its discount." },
        fates.kept,
      ],
    },
  ({ stateOf, played }) => {
    const isUnaware = (state: State): boolean => isShopBehind(state) && !hasField(state.office, "discount");
    return (
      isUnaware(stateOf(system)) &&
      played.some((step) => step.request?.type === "save" && isUnaware(step.stateOf(system))) &&
      lostFields(stateOf(system)).length === 0 && {
        title: "Unknown fields are handed on",
        text: "The office skipped field 2 when it read the order, and wrote the bytes back untouched. That is what lets old and new code share data during an upgrade.",
        answer: fates.kept,
      }
    );
  },
];

export const play: FreePlay<RolloutTypes> = {
  from: "old-order#0",
  values: { added: 2 },
  settings: [],
  faults: [],
  firstMoves,
  challenges: {
    "looks-paid": {
      title: "Make an unpaid order look paid",
      hint: "Delete “discount” from the schema, add “paid”, and update the office.",
      guards: ["reserved"],
      opening: [move("gift"), move("shop"), move("write"), move("office")],
      reached({ stateOf }) {
        const state = stateOf(system);
        return programs.some((program) =>
          misreadFields(state[program], state.order).some(([, name]) => name === "paid"),
        );
      },
      showMe: [move("delete"), move("paid"), move("office")],
    },
    vanishes: {
      title: "Make a payment vanish",
      hint: "Add “paid”, update the shop and let it write an order. Then let the office change that order.",
      from: "old-program#0",
      without: ["unknown"],
      opening: [move("write")],
      reached: ({ stateOf }) => lostFields(stateOf(system)).some(({ name }) => name === "paid"),
      showMe: [move("paid"), move("shop"), move("write"), move("save")],
    },
  },
};
