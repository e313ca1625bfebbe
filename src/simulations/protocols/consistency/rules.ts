// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import type { StoreTypes } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<StoreTypes["rule"], Rule<StoreTypes>>> = {
  oneLeader: {
    title: "One leader decides",
    section: "§3.1",
    protects: "linearizable",
    settings: { story: "seat" },
    statement: "Every write goes through the leader.",
    withoutIt: "the nearest replica accepts it, and the highest version wins.",
    cause: causes.oneLeader,
  },
  majority: {
    title: "A write completes only on a majority",
    section: "§2.2",
    protects: "read-your-writes",
    settings: { reads: "quorum", operations: 2, nodes: 4 },
    statement: "A write is acknowledged only once two of the three replicas have it.",
    withoutIt: "it is acknowledged immediately.",
    cause: causes.majority,
  },
  carryNumber: {
    title: "Readers send the last number they saw",
    section: "§3.3.4",
    inPaper: { phrase: "using decree numbers in all business" },
    applies: ({ reads }) => reads === "session",
    protects: "monotonic-reads",
    settings: { reads: "session", operations: 3 },
    statement:
      "Each read carries the number of the latest version that its client has seen. A replica that is behind delays its reply.",
    cause: causes.carryNumber,
  },
};
