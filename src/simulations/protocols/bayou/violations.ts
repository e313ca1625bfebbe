// The invariants, and what their violations say.
import { type Definition, upperFirst } from "../lab-kit";
import { findDivergence, findMovedBooking } from "./properties";
import { type BayouTypes, holderOf, machineOf, slotPhrase, userOf } from "./state";

export const invariants: Definition<BayouTypes>["invariants"] = {
  convergence: {
    title: "Servers that hold the same Writes and commits show the same calendar",
    holds: (_, run) => findDivergence(run) === undefined,
    violated: (_, run) => {
      const dispute = findDivergence(run);
      if (!dispute) return undefined;
      const { first, second, slot } = dispute;
      const holderAt = (server: string): string => holderOf(run.stateOf(server), slot) ?? "";
      return {
        sentence: `${upperFirst(machineOf(first))} and ${machineOf(second)} hold the same Writes, but one gives ${slotPhrase(slot)} to ${userOf(holderAt(first))} and the other to ${userOf(holderAt(second))}.`,
        callout: { title: "Booked twice" },
        on: [first, second].map((server) => `${server} books ${userOf(holderAt(server))}`),
      };
    },
  },
  stability: {
    title: "A committed booking never moves",
    holds: (_, run) => findMovedBooking(run) === undefined,
    violated: (_, run) => {
      const moved = findMovedBooking(run);
      return (
        moved && {
          sentence: `${userOf(moved.server)}'s booking was committed for ${slotPhrase(moved.from)}, but ${machineOf(moved.at)} has moved it to ${slotPhrase(moved.to)}.`,
          callout: { title: "A final booking has moved" },
          on: [`${moved.at} books ${userOf(moved.server)}`],
        }
      );
    },
  },
};
