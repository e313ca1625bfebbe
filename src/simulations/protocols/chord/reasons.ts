// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { joinList, type NodeId, phrase, ruleRef, upperFirst } from "../lab-kit";
import { type Here, type Query, ringIdOf } from "./state";

/** Names the target of a lookup: a key, or a joining node's own identifier. */
const targetName = (id: number, asker: NodeId): string => (id === ringIdOf(asker) ? asker : `key ${id}`);

const explainOwner = (id: number, asker: NodeId, successor: NodeId | undefined, { self }: Here): string =>
  `${upperFirst(targetName(id, asker))} lies between ${self} and its successor, ${successor}.`;

export const why = {
  abandonsLookup: (here: Here): void =>
    here.explain(() => `${here.self} knows no live successor, so the lookup ends here.`, {
      section: "§IV.E",
      rule: "order",
    }),
  forwards: (
    query: Query,
    finger: NodeId | undefined,
    next: NodeId,
    fingers: readonly NodeId[],
    tried: readonly NodeId[],
    here: Here,
  ): void =>
    here.explain(
      () =>
        finger === undefined
          ? `With no finger to use, ${here.self} falls back on its successor.`
          : `Of ${here.self}'s ${tried.length > 0 ? "remaining " : ""}fingers (${joinList(fingers)}), ${next} most closely precedes ${targetName(query.id, query.asker)}.`,
      { section: "§IV.D" },
    ),
  answers: (id: number, asker: NodeId, successor: NodeId, here: Here): void =>
    here.explain(() => explainOwner(id, asker, successor, here), { section: "§IV.D" }),
  adoptsEarly: (asker: NodeId, here: Here): void =>
    here.explain(
      () => phrase`${here.self} adopts ${asker} as its successor immediately, because ${ruleRef("order")} is off.`,
      { rule: "order" },
    ),
  findsOwner: (id: number, successors: readonly NodeId[], isLocal: boolean, here: Here): void =>
    here.explain(
      () =>
        isLocal
          ? explainOwner(id, here.self, successors[0], here)
          : "A key belongs to its successor, the first node at or after it on the ring.",
      { section: "§IV.D" },
    ),
  joins(here: Here): void {
    here.cite("order");
    here.explain(() => `The rest of the ring learns about ${here.self} through stabilisation.`, { section: "§IV.E.1" });
  },
  stabilizes: (successor: NodeId, here: Here): void =>
    here.explain(
      () =>
        `If a node has joined between ${here.self} and ${successor}, it will show up as ${successor}'s predecessor.`,
      { section: "§IV.E.1" },
    ),
  refreshesList: (here: Here): void => here.cite("list"),
  reconciles: (
    successor: NodeId,
    closer: NodeId | null,
    next: NodeId,
    successors: readonly NodeId[],
    here: Here,
  ): void =>
    here.explain(
      () =>
        closer !== null
          ? successor === here.self
            ? `${here.self} was its own successor, but has since been notified by ${closer}, which it now adopts.`
            : `${closer} lies between ${here.self} and its old successor, ${successor}.`
          : next === here.self
            ? `${here.self} is now its own successor and believes that it is alone.`
            : `${next} knows of no node in between, and ${here.self}'s successor list is now ${joinList(successors)}.`,
      { section: "§IV.E.1" },
    ),
  fallsBack: (listed: readonly NodeId[], next: NodeId | undefined, here: Here): void =>
    here.explain(
      () =>
        next === undefined
          ? `${here.self} has no other successor to fall back on.`
          : listed.length === 0
            ? `${here.self}'s successor list is exhausted, so it falls back on its nearest finger, ${next}.`
            : `The next entry in ${here.self}'s successor list is ${next}${next === here.self ? " itself" : ""}.`,
      { section: "§IV.E.3", ...(next === here.self && { rule: "first" }) },
    ),
  usesList: (here: Here): void => here.cite("list"),
  ignoresLateReply: (from: NodeId, here: Here): void =>
    here.explain(() => `${here.self} is no longer waiting for ${from}.`, { section: "§IV.E.3" }),
  adoptsPredecessor: (here: Here): void =>
    here.explain(() => `${here.self} knows of no closer predecessor.`, { section: "§IV.E.1" }),
};
