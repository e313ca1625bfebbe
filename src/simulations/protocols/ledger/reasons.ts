// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { phrase, ruleRef } from "../lab-kit";
import type { Here } from "./state";

export const why = {
  trustsItself: (here: Here) =>
    here.explain(() => phrase`${ruleRef("heads")} is off, so ${here.self} trusts its own copy and asks nobody.`, {
      rule: "heads",
    }),
  compares: (isSame: boolean, here: Here) =>
    here.explain(
      !isSame
        ? "One of the two copies has been tampered with, but the hashes do not show which."
        : here.rules.chain
          ? "The last hash covers the whole chain, so every entry must match too."
          : "Without chaining, the last hash says nothing about earlier entries.",
      { section: "our addition, based on §3", rule: "chain" },
    ),
};
