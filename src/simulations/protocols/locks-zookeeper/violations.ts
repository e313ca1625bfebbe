// The invariants of the lock recipe, and what each says and marks when it is violated.
import type { Invariant } from "../lab-kit";
import { queueJumper } from "./picture";
import { findOrphanWaiter, liveHolders } from "./properties";
import { type LockRecipeTypes, znodeName } from "./state";

export const invariants: Readonly<Record<string, Invariant<LockRecipeTypes>>> = {
  exclusive: {
    title: "Mutual exclusion: at most one client with a live session holds the lock",
    holds: (_, run) => liveHolders(run).length <= 1,
    violated: (_, run) => {
      const { id, gone = 0 } = queueJumper(run) ?? {};
      const text = id && `${id} woke when ${znodeName(gone)} left the queue, and did not check who was still ahead.`;
      return {
        sentence: "Two clients hold the lock, and both of their sessions are alive.",
        callout: { title: "Two clients hold the lock", text },
        on: liveHolders(run).toSorted((a, b) => Number(b === id) - Number(a === id)),
      };
    },
  },
  noOrphan: {
    title: "No client waits for a znode of its own",
    exercised: ({ heartbeats }) => heartbeats > 0,
    holds: (_, run) => !findOrphanWaiter(run),
    violated: (_, run) => {
      const { client = "", isGone } = findOrphanWaiter(run) ?? {};
      if (isGone)
        return {
          sentence: `${client} waits for a znode of its own, which has already been deleted with its session.`,
          callout: { title: `${client} waits for its own znode` },
          on: [client],
        };
      return {
        sentence: `${client} waits for its own orphaned znode, which blocks the lock for as long as its session lives.`,
        callout: { title: `${client} waits for its own znode`, text: "The queue is blocked while its session lives." },
        on: [client],
      };
    },
  },
};
