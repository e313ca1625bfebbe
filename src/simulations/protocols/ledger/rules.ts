// The rules that the user can switch off.
import { nodeList, phrase, type Rule } from "../lab-kit";
import { alteredIn } from "./properties";
import type { Ledger, Rules } from "./state";

export const rules: Readonly<Record<Rules, Rule<Ledger>>> = {
  chain: {
    title: "Chain the hashes",
    section: "§3",
    protects: "evident",
    statement: "Each hash covers its own entry and the hash before it.",
    withoutIt: "it covers only its own entry.",
    cause: (run) =>
      phrase`Entry 2 was changed at ${nodeList(alteredIn(run))}. Each hash covered only its own entry, and the last entry was the same everywhere, so the last hashes matched and nobody noticed.`,
  },
  heads: {
    title: "Compare the last hashes",
    section: "our addition, based on §3",
    protects: "evident",
    statement: "Replicas compare their last hashes with each other.",
    withoutIt: "each trusts its own copy.",
    cause: (run) =>
      phrase`Entry 2 was changed at ${nodeList(alteredIn(run))}. Every replica looked only at its own copy, so nobody saw that the copies differed.`,
  },
};
