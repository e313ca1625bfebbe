// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import { type CleanerTypes, type Rules, system } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<CleanerTypes>>> = {
  successor: {
    cause: ({ stateOf }) => causes.successor(stateOf(system)),
    title: "A version's week starts when it is replaced",
    section: "§3.5",
    inPaper: { phrase: "retained until a younger version" },
    protects: "undo",
    settings: { policy: "safe" },
    statement: "Whatever you replace stays available for a week, however old it was.",
    withoutIt: "the week starts when a version is saved.",
  },
  newest: {
    cause: ({ stateOf }) => causes.newest(stateOf(system)),
    title: "The last version of a burst is kept",
    section: "§3.6",
    inPaper: { phrase: "designate only the newest version", clause: "the newest", before: "version of any" },
    applies: ({ policy }) => policy === "landmarks",
    protects: "landmark",
    statement: "Of several versions saved within a minute, only the last one is kept after a month.",
    withoutIt: "the first one is kept.",
  },
  gaps: {
    cause: ({ stateOf }) => causes.gaps(stateOf(system)),
    title: "The history marks removed versions",
    section: "§3.6",
    inPaper: { phrase: "retain information about freed versions" },
    applies: ({ policy }) => policy === "landmarks",
    protects: "honest",
    statement: "The history shows where a version has been removed.",
    withoutIt: "it looks as if that version had never existed.",
  },
  group: {
    cause: ({ stateOf }) => causes.group(stateOf(system)),
    title: "Grouped files are cleaned together",
    section: "§3.6",
    inPaper: { phrase: "no file in a group has" },
    applies: ({ policy }) => policy === "landmarks",
    protects: "together",
    statement: "A version is kept if it was current when a kept version of the other file was saved.",
    withoutIt: "each file is cleaned independently.",
  },
};
