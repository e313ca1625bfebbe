// What the router relies on.
import {
  type Assumption,
  type Definition,
  formatCount,
  type HistoryVariables,
  type Run,
  type Snapshot,
} from "../lab-kit";
import { ownerOf } from "./hashing";
import { allKeys, holdings, type Keys, type ShardTypes } from "./state";

/** Returns the keys that are missing, duplicated, or held by a server that the router would not ask. */
export function misplacedKeys(run: Run<ShardTypes> & Snapshot<ShardTypes>): Keys {
  const { count, isLoaded } = run.stateOf("Router");
  const held = holdings(run);
  const holdersOf = (key: string): string => held.flatMap(([one, server]) => (one === key ? server : [])).join();
  return isLoaded ? allKeys.filter((key) => holdersOf(key) !== ownerOf(key, count, run.settings.mode)) : [];
}

export const historyVariables: HistoryVariables<ShardTypes> = {
  hasMisled: (past, { before, after: { lookup }, request, message, sent, settings }) => {
    if (request?.type === "find") {
      const owner = ownerOf(request.key, before.count, settings.mode);
      return (
        past || !sent.some((one) => one.to === owner && one.message.type === "Get" && one.message.key === request.key)
      );
    }
    return (
      past ||
      (message?.type === "Get" && (lookup?.key !== message.key || lookup.isFound !== before.keys.includes(message.key)))
    );
  },
};

export const invariants: Definition<ShardTypes>["invariants"] = {
  placed: {
    title: "Placement: at rest, every key is stored only where the router looks",
    whenQuiet: true,
    exercised: ({ mode }) => mode !== "tail",
    holds: (_, run) => misplacedKeys(run).length === 0,
    violated: (_, run) => ({
      sentence: `The router would look in the wrong place for ${formatCount(misplacedKeys(run).length, "key")}.`,
      callout: { title: "Keys out of reach" },
      on: ["Router"],
    }),
  },
  found: {
    title: "A lookup asks the key's owner, and finds whatever that server holds",
    exercised: ({ mode }) => mode !== "tail" && mode !== "hot",
    holds: (all) => all.every(({ hasMisled }) => !hasMisled),
    violated: () => "A lookup went to the wrong server, or misreported what its server holds.",
  },
};

export const assumptions: Readonly<Record<string, Assumption<ShardTypes>>> = {
  reliable: { that: "no message is lost or duplicated", excludes: ["drop", "duplicate"] },
};
