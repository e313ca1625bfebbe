// One scenario for each direction of compatibility, and one for the reader.
import { type Planned, request, type Scenario, type Step } from "../lab-kit";
import { type Action, findField, misreadFields, type RolloutTypes, system } from "./state";

const inTurn = (...actions: readonly Action[]): readonly Planned<RolloutTypes["request"]>[] =>
  actions.map((type, at) => request(at, system, { type }));
const does = (action: Action) => (step: Step<RolloutTypes>) => step.request?.type === action;

export const scenarios: Readonly<Record<string, Scenario<RolloutTypes>>> = {
  "old-order": {
    title: "An order outlives its field",
    question: "Why not reuse a deleted field's number?",
    premise:
      "Saved orders hold field numbers, not names. New code drops “discount”, which was #2, and gives “paid” a fresh number.",
    spotlight: { on: "office 2", text: "The old discount is not mistaken for “paid”" },
    poster: "skipped",
    watch: "The shop writes orders and the office reads them, but a stored order has only field numbers, not names.",
    schedule: inTurn("delete", "paid", "office"),
    moments: {
      reserved: {
        title: "Number 2 is reserved for good",
        subjects: { shapes: ["schema 2"] },
        when: (after) => after.stateOf(system).reserved.length > 0,
      },
      skipped: {
        title: "The old discount is ignored",
        when: (after) => !findField(after.stateOf(system).office, 2),
      },
    },
    claim:
      "The updated office skips the old discount, because its number was reserved. Had “paid” reused it, the 15 would have looked like a payment.",
    tryNext: { text: "Reuse the field number", scenario: "your-turn" },
    shows: (last) => misreadFields(last.stateOf(system).office, last.stateOf(system).order).length === 0,
  },
  "open-order": {
    title: "New code edits an old order",
    question: "What becomes of a field that the schema has dropped?",
    watch: "The office is updated to a schema without “discount”, and then edits an order that the shop still needs.",
    settings: { amount: true },
    schedule: inTurn("delete", "paid", "office", "save"),
    moments: {
      skipped: { title: "The old discount is ignored", when: does("office") },
      kept: { title: "The discount is still there", when: does("save") },
    },
    claim:
      "The office skips the discount when it reads the order, and keeps it when it saves, so the shop loses nothing.",
    tryNext: { text: "Drop unknown fields instead", breakRule: "unknown" },
    shows: (last) => last.stateOf(system).order.every(({ lost }) => !lost),
  },
  "old-program": {
    title: "An old program in the middle",
    question: "Will old code erase a field that it does not know?",
    premise:
      "New code has added “paid” to an order. Old code, which does not know that field, is about to edit and save it.",
    watch: "What does an old program do to a new order? The office edits one before it has been updated.",
    schedule: inTurn("paid", "shop", "write", "save"),
    moments: {
      written: {
        title: "An order with the new field is stored",
        when: (after) => after.stateOf(system).order.some(({ name }) => name === "paid"),
      },
      kept: { title: "The new field is still there", when: does("save") },
    },
    predictions: {
      lost: {
        ask: "The office does not know “paid”. It opens the order, changes it and saves it. Is “paid” still there?",
        when: does("save"),
        answers: [
          {
            text: "Yes, unchanged.",
            reason: "Protocol Buffers keep unknown fields when a program reads a message and saves it again.",
          },
          {
            text: "No. It saves only the fields it knows.",
            holds: (after) => after.stateOf(system).order.some(({ lost }) => lost),
          },
        ],
      },
    },
    claim:
      "The new field survives, because old programs preserve unknown fields. That is what lets you update programs one at a time.",
    tryNext: { text: "Drop unknown fields instead", breakRule: "unknown" },
    shows: (last) => !last.stateOf(system).order.some(({ lost }) => lost),
  },
  "your-turn": {
    title: "Can an unpaid order look paid?",
    watch: "Here, the number of a deleted field can be reused.",
    without: ["reserved"],
    claim: "No field number is reserved, so nothing stops a new field from taking over an old one's data.",
    tryNext: { text: "Reserve the number instead", scenario: "old-order" },
    shows: (last) => last.stateOf(system).reserved.length === 0,
    goal: {
      title: "Make a program mistake one field for another.",
      property: "meaning",
      hint: "Which field would get the number of the deleted one?",
    },
  },
};
