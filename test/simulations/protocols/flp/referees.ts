// Fischer, Lynch and Paterson, §2.
import type { FlpTypes } from "#simulations/protocols/flp/state";
import type { Referees } from "../../referees/referee";
import { differ } from "../../referees/relations";

export const flp: Referees<FlpTypes, "preference" | "decision"> = {
  agreement: ({ everHeld }) => differ(everHeld.flatMap(({ state }) => state.decision ?? [])),
  validity: ({ initial, everHeld }) =>
    everHeld.some(
      ({ state: { decision } }) =>
        decision !== null && !Object.values(initial).some(({ preference }) => preference === decision),
    ),
};
