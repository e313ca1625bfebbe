// What the latest read showed, beside the addition that it should include.
import type { Ending, Observation, Operation } from "../lab-kit";
import { outcome } from "./outcomes";
import { clientAt, type DynamoTypes, faceAt, removalPrefix } from "./state";

/** An operation's process is its coordinator and its number, such as "A.2". */
function personOf({ process }: Operation): Pick<Observation, "who" | "face"> {
  const [node = ""] = process.split(".");
  return { who: clientAt(node), face: faceAt(node) };
}

export const ending: Ending<DynamoTypes> = {
  outcome,
  observe({ operations }) {
    const read = operations.findLast(({ kind, returned }) => kind === "read" && returned !== undefined);
    const inputs = operations.map(({ input }) => input);
    const additions = operations.filter(
      ({ input, invoked }) =>
        typeof input === "string" &&
        !input.startsWith(removalPrefix) &&
        !inputs.includes(`${removalPrefix}${input}`) &&
        invoked < (read?.invoked ?? Infinity),
    );
    const items = String(read?.output).split(/, | \/ /);
    const missed = additions.find(
      ({ input, returned = Infinity }) => read && returned < read.invoked && !items.includes(String(input)),
    );
    const owed = additions.findLast(({ returned = Infinity }) => read && returned < read.invoked);
    const addition = missed ?? owed ?? additions.at(-1);
    const isWaiting = addition?.returned === undefined;
    const told = isWaiting ? `is not told that the ${addition?.input} is saved` : `is told: ${addition.input} saved`;
    const seen = read?.output ? `sees a cart with: ${read.output}` : "sees an empty cart";
    return [
      addition && { ...personOf(addition), text: told, isWaiting },
      read && { ...personOf(read), text: seen, isWrong: missed !== undefined },
    ];
  },
};
