// The invariants of a Chubby lock, and what each says and marks when it is violated.
import { type Invariant, leasesOverlap } from "../lab-kit";
import { lateReply } from "./picture";
import { findLateWrite } from "./properties";
import { type ChubbyTypes, clients } from "./state";

export const invariants: Readonly<Record<string, Invariant<ChubbyTypes>>> = {
  exclusive: {
    title: "Mutual exclusion: two clients' local leases on the lock never overlap",
    holds: (_, { stateOf }) => !leasesOverlap(stateOf("A").leased, stateOf("B").leased),
    violated: (_, run) => {
      const late = lateReply(run);
      const text = late
        ? `The reply took ${late.delay}, but ${late.to} started its local lease only when it arrived.`
        : "The master ended a lease on which its holder still relies.";
      return {
        sentence: "A and B both rely on holding the lock at the same time.",
        callout: { title: "Two holders at once", text },
        on: clients,
      };
    },
  },
  ordered: {
    title: "An earlier holder's write is never applied after a later holder's",
    exercised: ({ writes }) => writes,
    holds: (_, run) => !findLateWrite(run),
    violated: (_, run) => ({
      sentence: "The previous holder's delayed write overwrote the new holder's data.",
      callout: {
        title: "The late write wins",
        text: `The file server accepted the outdated sequencer ${findLateWrite(run)?.generation}.`,
      },
      on: ["file"],
    }),
  },
};
