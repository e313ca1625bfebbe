// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { listPhrase, type NodeId, nodeList, type Phrase, phrase, ruleRef } from "../lab-kit";
import {
  cartPhrase,
  type DynamoNode,
  type Here,
  latestVersions,
  type Operation,
  subsumesAll,
  type Version,
} from "./state";

/** Explains the loss of any versions that nothing supersedes, and returns whether there were some. */
function explainDiscarding(versions: readonly Version[], here: Here): boolean {
  const discarded = here.rules.clocks ? [] : latestVersions(versions).slice(1);
  if (discarded.length > 0)
    here.explain(
      () =>
        phrase`${ruleRef("clocks")} is off, so ${here.self} keeps only one version and discards ${listPhrase(discarded.map(cartPhrase))}.`,
      { rule: "clocks" },
    );
  return discarded.length > 0;
}

function explainRead({ heard }: Operation, found: readonly Version[], size: number, here: Here): Phrase {
  const replied = phrase`${nodeList(heard)} ${heard.length === 1 ? "has" : "have"} replied`;
  const quorum = here.rules.overlap
    ? phrase`R is ${size}, and ${replied}.`
    : phrase`Only ${replied}, which is enough because ${ruleRef("overlap")} is off.`;
  return found.length > 1 ? phrase`${quorum} The versions conflict, so the client has to merge them.` : quorum;
}

export const why = {
  merges(held: readonly Version[], received: readonly Version[], merged: readonly Version[], here: Here): void {
    // Under two of the proposals, a version wins without superseding the other.
    if (here.rules.clocks && merged.length < latestVersions([...held, ...received]).length) return;
    if (explainDiscarding([...held, ...received], here) || held.length === 0 || subsumesAll(held, received)) return;
    here.explain(
      () =>
        merged.length > 1
          ? phrase`Each vector clock is ahead on some counter, so no version supersedes another.`
          : phrase`No counter in the new vector clock is lower, so the new version supersedes what ${here.self} had.`,
      { rule: "clocks" },
    );
  },
  coordinatesWrite: (node: DynamoNode, here: Here): void =>
    here.explain(
      () =>
        node.seen.length > 1
          ? phrase`${here.self} takes the maximum of each counter and increments its own, so the new version supersedes the conflicting ones.`
          : phrase`${here.self} coordinates the write, so it increments its own counter in the vector clock.`,
      { section: "§4.4" },
    ),
  completesWrite: (heard: readonly NodeId[], quorum: number, here: Here): void =>
    here.explain(
      () =>
        phrase`Each write needs W = ${quorum} of the copies, and ${nodeList(heard)} ${heard.length === 1 ? "has" : "have"} stored it.`,
      { rule: "overlap" },
    ),
  repairsLate: (here: Here): void =>
    here.explain(() => phrase`The client already has its result, but late replies still trigger read repair.`, {
      section: "§5",
    }),
  completesRead(operation: Operation, found: readonly Version[], quorum: number, here: Here): void {
    explainDiscarding(operation.found, here);
    here.explain(() => explainRead(operation, found, quorum, here), { rule: "overlap" });
  },
  asksStandIns: (asked: readonly NodeId[], targets: readonly NodeId[], here: Here): void =>
    here.explain(
      () =>
        targets.some((id) => !asked.includes(id))
          ? phrase`The sloppy quorum uses the first N healthy nodes on the preference list.`
          : phrase`Every node on the preference list has been tried.`,
      { rule: "usual" },
    ),
  keepsHint: (owner: NodeId, here: Here): void =>
    here.explain(() => phrase`The hint lets ${here.self} hand the version over once ${owner} is reachable.`, {
      section: "§4.6",
    }),
  offersHints: (here: Here): void =>
    here.explain(() => phrase`${here.self} keeps each hinted replica until its owner confirms receipt.`, {
      section: "§4.6",
    }),
  startsAntiEntropy: (here: Here): void =>
    here.explain("Anti-entropy repairs replicas in the background, even if nobody reads the cart.", {
      section: "§4.7",
    }),
  isAhead(here: Here): void {
    if (!here.rules.syncBothWays) here.explain("It sends nothing back.", { rule: "syncBothWays" });
  },
  starts(restarted: boolean, here: Here): void {
    if (restarted && !here.rules.persistCarts)
      here.explain("Its replica of the cart was in memory, and is gone.", { rule: "persistCarts" });
  },
};
