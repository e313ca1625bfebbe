// Protocol Buffers' rules for updating a message type.
import type { RolloutTypes } from "#simulations/protocols/rollout/state";
import type { Referees, RunOf } from "../../referees/referee";
import { conflict, same } from "../../referees/relations";

type Fields = "shop" | "office" | "order";

/** Pairs the fields that each program knows with those on the wire, in each state. */
const readings = ({ everHeld }: RunOf<RolloutTypes, Fields>) =>
  everHeld.flatMap(({ state: { shop, office, order } }) =>
    [shop, office].map((known) => ({ known, wire: order.filter(({ lost }) => !lost) })),
  );

export const rollout: Referees<RolloutTypes, Fields> = {
  meaning: (run) =>
    readings(run).some(({ known, wire }) => conflict([...known, ...wire].map(({ number, name }) => [number, name]))),
  kept: ({ steps }) =>
    steps.some(({ request, before, after }) => request?.type === "save" && !same(before.order, after.order)),
  // Reading is not a step. A program that requires its fields rejects an order that lacks one.
  readable: {
    only: { without: "optional" },
    objects: (run) =>
      readings(run).some(({ known, wire }) =>
        known.some(({ number }) => !wire.some((field) => field.number === number)),
      ),
  },
};
