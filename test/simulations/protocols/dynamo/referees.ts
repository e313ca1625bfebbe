// Dynamo, §4.4: an addition to the cart is never lost.
import type { DynamoTypes } from "#simulations/protocols/dynamo/state";
import { finishedBefore, operationsIn } from "../../referees/operations";
import type { Referees } from "../../referees/referee";
import { somePair } from "../../referees/relations";

export const dynamo: Referees<DynamoTypes, never> = {
  shown: ({ steps, clientEvents }) => {
    const requests = steps.flatMap(({ request }) => request ?? []);
    const operations = operationsIn(clientEvents).map((one, at) => ({ ...one, request: requests[at]! }));
    return somePair(operations, (add, read) => {
      if (add.request.type !== "add" || read.kind !== "read" || read.status !== "ok" || !finishedBefore(add, read))
        return false;
      const { item } = add.request;
      const removals = operations.filter(({ request }) => request.type === "remove" && request.item === item);
      const mayBeRemoved = removals.some((removal) => !finishedBefore(removal, add) && !finishedBefore(read, removal));
      return !mayBeRemoved && !String(read.output).split(", ").includes(item);
    });
  },
};
