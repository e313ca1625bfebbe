// The rules that the user can switch off.
import type { Rule } from "../lab-kit";
import type { Rules, ZabTypes } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<ZabTypes>>> = {
  epoch: {
    title: "Epoch outranks length",
    section: "§IV",
    protects: "kept",
    cause: causes.epoch,
    settings: { histories: "figure 1" },
    statement:
      "A new leader adopts the history of the server that accepted the latest epoch, and uses length only to break a tie.",
    withoutIt: "the longest history wins.",
  },
  whole: {
    title: "Adopt one history whole",
    section: "§IV",
    protects: "order",
    cause: causes.whole,
    settings: { histories: "figure 1" },
    statement: "A new leader takes all its transactions from one history, because each builds on the one before.",
    withoutIt: "it takes the newest transaction in each slot, as in Paxos.",
  },
  promise: {
    title: "Ignore earlier epochs",
    section: "§VI.B",
    protects: "kept",
    cause: causes.promise,
    settings: { leaders: 2, choices: 2 },
    statement: "A server that has promised to follow a new epoch accepts nothing from earlier leaders.",
    withoutIt: "it keeps accepting their proposals.",
  },
  sync: {
    title: "Synchronise before broadcasting",
    section: "§III",
    inPaper: { phrase: "only starts generating state updates" },
    protects: "order",
    cause: causes.sync,
    settings: { histories: "figure 1" },
    statement:
      "A leader proposes nothing new until a quorum has accepted its initial history and it has delivered that history.",
    withoutIt: "it accepts payments immediately.",
  },
};
