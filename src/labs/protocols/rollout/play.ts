// Free play: the user chooses the order of schema changes and updates.
import { type FreePlay, type Move, type Outlook, type PlayView, requestMove } from "../lab-kit";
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

export const play: FreePlay<RolloutTypes> = {
  from: "old-order#0",
  values: { added: 2 },
  settings: [],
  faults: [],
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
