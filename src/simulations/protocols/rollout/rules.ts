// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import { type RolloutTypes, type Rules, sections, system } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<RolloutTypes>>> = {
  reserved: {
    cause: ({ stateOf }) => causes.reserved(stateOf(system)),
    title: "Reserve the numbers of deleted fields",
    section: sections.reserved,
    protects: "meaning",
    statement: "The number of a deleted field is never reused.",
    withoutIt: "the next new field takes it.",
  },
  unknown: {
    cause: ({ stateOf }) => causes.unknown(stateOf(system)),
    title: "Keep unknown fields",
    section: sections.unknown,
    protects: "kept",
    statement: "A program that changes a message keeps the fields it does not know.",
    withoutIt: "it saves only the fields it knows.",
  },
  optional: {
    cause: ({ stateOf }) => causes.optional(stateOf(system)),
    title: "No field is required",
    section: sections.optional,
    protects: "readable",
    statement: "A program accepts messages in which a field is missing.",
    withoutIt: "it rejects them, as with “required” in proto2.",
  },
};
