// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import type { ChordTypes } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<ChordTypes["rule"], Rule<ChordTypes>>> = {
  list: {
    title: "Each node knows more than one successor",
    section: "§IV.E.3",
    protects: "successor",
    cause: causes.list,
    statement: "Each node keeps a successor list of the next two nodes.",
    withoutIt: "it knows only its immediate successor.",
    settings: { joins: 0 },
  },
  first: {
    title: "The ring starts with at least three nodes",
    section: "§IV.E.1, corrected by Zave",
    notInPaper: true,
    protects: "one",
    cause: causes.first,
    statement: "The initial ring has more nodes than a successor list has entries.",
    withoutIt: "as in the paper, it may be smaller, and here has two nodes.",
    settings: { joins: 0, timeouts: 1, crashes: 0 },
  },
  order: {
    title: "A new node finds its successor first",
    section: "§IV.E.1",
    protects: "successor",
    cause: causes.order,
    statement: "No node points to a newcomer until the newcomer has found its successor.",
    withoutIt: "its predecessor adopts it immediately.",
  },
};
