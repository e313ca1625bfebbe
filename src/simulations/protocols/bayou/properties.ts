// Eventual consistency (§5) and the stability of committed Writes (§6).
import type { Definition, Snapshot } from "../lab-kit";
import {
  type BayouTypes,
  type Booking,
  committedBookings,
  holderOf,
  isReplaying,
  primary,
  slots,
  type State,
} from "./state";

type Servers = Pick<Snapshot<BayouTypes>, "states">;

const knowledgeOf = ({ log, commits }: State): string => `${log.map(({ server }) => server).toSorted()}; ${commits}`;

/** Returns two servers that have executed the same Writes and know the same commits, but disagree about a slot. */
export function findDivergence({ states }: Servers) {
  const idle = Object.entries(states).filter(([, state]) => !isReplaying(state));
  const disputes = idle.flatMap(([first, one], at) =>
    idle.slice(at + 1).flatMap(([second, other]) => {
      const slot = slots.find((each) => holderOf(one, each) !== holderOf(other, each));
      return slot && knowledgeOf(one) === knowledgeOf(other) ? [{ first, second, slot }] : [];
    }),
  );
  return disputes.at(0);
}

/** Returns a committed booking that a server, `at`, shows in another slot than the primary first gave it. */
export function findMovedBooking({ states }: Servers) {
  const confirmed = states[primary]?.confirmed ?? [];
  const moves = Object.entries(states).flatMap(([at, state]) =>
    committedBookings(state).flatMap(({ server, slot }) => {
      const earlier = confirmed.find((each) => each.server === server && each.slot !== slot);
      return earlier ? [{ at, server, from: earlier.slot, to: slot }] : [];
    }),
  );
  return moves.at(0);
}

export const historyVariables: Required<Definition<BayouTypes>>["historyVariables"] = {
  confirmed: (past, { after }): readonly Booking[] => [
    ...past,
    ...committedBookings(after).filter((booking) => !past.some(({ server }) => server === booking.server)),
  ],
};

export const assumptions: Required<Definition<BayouTypes>>["assumptions"] = {
  meetings: {
    that: "two servers that meet stay in touch until they have swapped their Writes",
    section: "§3",
    excludes: ["drop", "crash"],
    invariants: [],
  },
};
