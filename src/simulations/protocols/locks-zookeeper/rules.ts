// The rules that the user can switch off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import { findOrphanWaiter } from "./properties";
import { type LockRecipeTypes, type Proposals, recipesCitation } from "./state";

export const rules: Readonly<Record<"recheck" | "guid", Rule<LockRecipeTypes>>> = {
  recheck: {
    title: "Check again after a watch event",
    statement: "When its predecessor is gone, a client lists the children again (line 6).",
    withoutIt: "it takes the lock.",
    section: "ZooKeeper §2.4",
    protects: "exclusive",
    cause: ({ steps }) => {
      const expired = steps.find(({ node, timer }) => node === "ZK" && timer)?.timer;
      const woken = steps.at(-1)?.node;
      return expired
        ? `${expired}'s session expired while it was still waiting, which deleted its znode. ${woken} took that as a sign that the lock was free, although an earlier znode still held it.`
        : "";
    },
  },
  guid: {
    title: "Look for your GUID before creating again",
    statement: "A client names its znode with a GUID, and looks for that name if the reply is lost.",
    withoutIt: "it just repeats the create.",
    section: recipesCitation,
    protects: "noOrphan",
    settings: { nodes: 3, heartbeats: 1, timeouts: 0, drops: 1 },
    cause: (run) => {
      const { client, orphan } = findOrphanWaiter(run) ?? {};
      return client
        ? `The reply to ${client}'s first create was lost, so it created a second znode. It does not know that ${orphan} is its own, and its heartbeats keep that znode alive.`
        : "";
    },
  },
};

/** Each proposal is adopted by switching off the rule that it would replace. */
export const proposals: Readonly<Record<Proposals, Rule<LockRecipeTypes>>> = {
  alwaysList: {
    title: "Always list the children again",
    statement: "When its predecessor is gone, a client lists the children again.",
    section: "ZooKeeper §2.4",
    protects: "exclusive",
    proposal: {
      text: "My listing showed only one znode ahead of mine. When that one disappears, can I take the lock without listing again?",
      instead: "A client that saw exactly one earlier znode takes the lock as soon as that one is gone.",
      verdict: "works",
      reason:
        "Sequence numbers only increase (§2.1), so nobody can join the queue ahead of you. The second listing in §2.4 matters only if other znodes came before your predecessor.",
      changes: "recheck",
      unlike: ["recheck", "checkExists"],
    },
  },
  checkExists: {
    title: "Watch with exists()",
    statement: "A client waits only if exists() finds its predecessor, and otherwise lists the children again.",
    section: "ZooKeeper §2.4",
    protects: "served",
    settings: { nodes: 3, heartbeats: 999, timeouts: 0 },
    proposal: {
      text: "I have just seen my predecessor in the listing. Why check that it still exists, rather than just set the watch?",
      instead:
        "A client calls exists() only to set the watch. It ignores the result, and waits for the deletion event.",
      verdict: "stuck",
      reason:
        "The predecessor can vanish between the listing and the watch. Its deletion is never reported, so the client waits for ever, and its heartbeats keep everyone behind it waiting too.",
      changes: "recheck",
    },
  },
  watchPrevious: {
    title: "Watch your predecessor",
    statement: "A waiting client watches the znode just before its own.",
    section: "ZooKeeper §2.4",
    protects: "exclusive",
    proposal: {
      text: "Only the holder can release the lock. Why not let every waiting client watch that znode instead of its predecessor?",
      instead: "A waiting client watches the lowest znode, and lists the children again when that one is gone.",
      verdict: "works",
      reason:
        "A client still takes the lock only when its own znode is the lowest. Every release now wakes every waiter, which is the herd effect that §2.4 sets out to avoid, but that costs only load.",
      changes: "recheck",
      unlike: ["recheck"],
    },
  },
};
