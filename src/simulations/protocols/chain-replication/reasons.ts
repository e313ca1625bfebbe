// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { allRulesOn, type NodeId, phrase, ruleRef } from "../lab-kit";
import { type ChainNode, type Here, sequenceOf, updatesText } from "./state";

export const why = {
  replies(updates: readonly number[], here: Here): void {
    const { rules, self } = here;
    here.cite("tailReplies");
    if (rules.wholeChain && rules.tailAnswers) return;
    here.explain(
      () =>
        phrase`${self} replies to the ${updates.length > 1 ? "clients" : "client"}, now that ${rules.wholeChain ? "the tail" : "a majority"} has ${updatesText(updates)}.`,
      { section: "§3" },
    );
  },
  repliesEarly: (here: Here): void =>
    here.explain(
      () => phrase`${here.self} replies to the client immediately, because ${ruleRef("tailReplies")} is off.`,
      { rule: "tailReplies" },
    ),
  holdsPending: (previous: NodeId | null, here: Here): void =>
    here.explain(
      previous === null
        ? "Every update enters at the head, which fixes their order."
        : "An update stays pending until it reaches the tail.",
      { section: "§3" },
    ),
  completes: (updates: readonly number[], here: Here): void =>
    here.explain(
      () => {
        const { rules, self } = here;
        if (!rules.tailReplies) return "The head has already replied to the client.";
        const everywhere = phrase`Every server now has ${updatesText(updates)}`;
        return rules.wholeChain && rules.tailAnswers
          ? phrase`${everywhere}, so ${self} replies to the ${updates.length > 1 ? "clients" : "client"}.`
          : phrase`${everywhere}.`;
      },
      { section: "§3" },
    ),
  answers: (server: ChainNode, hidden: readonly number[], here: Here): void =>
    here.explain(
      () => {
        const answer = phrase`${here.self} answers from its own replica`;
        if (hidden.length > 0)
          return phrase`${answer}, leaving out ${updatesText(hidden)}, which it has not seen acknowledged.`;
        if (server.next !== null && !here.rules.tailReads)
          return phrase`${answer} although it is not the tail, because ${ruleRef("tailReads")} is off.`;
        // With any rule off, even the tail's answer can be wrong.
        return allRulesOn(here.rules)
          ? phrase`The tail holds exactly the completed updates, so its answer is never stale and never undone.`
          : phrase`${answer}.`;
      },
      { rule: "tailReads" },
    ),
  splices(server: NodeId, hasCrashed: boolean, here: Here): void {
    here.explain(
      () =>
        hasCrashed
          ? phrase`Servers are fail-stop, so the master can be sure that ${server} has halted.`
          : phrase`${server} is still running and does not know that it has been removed.`,
      { section: "§3.1" },
    );
    here.cite("crashed");
  },
  becomesTail: (done: readonly number[], here: Here): void =>
    here.explain(
      () =>
        done.length === 0
          ? phrase`From now on, ${here.self} serves all queries.`
          : phrase`Every remaining server has ${updatesText(done)}, which ${done.length === 1 ? "is" : "are"} therefore complete.`,
      { section: "§3.1" },
    ),
  resendsNothing: (server: ChainNode, next: NodeId, last: number, here: Here): void =>
    here.explain(
      () =>
        server.history.some((one) => sequenceOf(one) > sequenceOf(last) && !server.waiting.includes(one)) &&
        !here.rules.tailAcknowledges
          ? phrase`${here.self}'s Sent list is empty, so there is nothing to resend.`
          : phrase`${next} has missed nothing, so there is nothing to resend.`,
      { section: "§3.1" },
    ),
  resends: (next: NodeId, missing: readonly number[], here: Here): void =>
    here.explain(
      () =>
        here.rules.missing
          ? phrase`${here.rules.onlyMissing && here.rules.tailAcknowledges ? "The missing" : "These"} updates come from ${here.self}'s Sent list, and go ahead of any new ones${here.rules.tailAcknowledges ? phrase` so that ${next}'s history has no gap` : ""}.`
          : phrase`${next} has missed ${updatesText(missing)}, but ${here.self} forwards only new updates, because ${ruleRef("missing")} is off.`,
      { rule: "missing" },
    ),
  asksToRejoin: (here: Here): void =>
    here.explain("A server comes back empty, so it joins like a new one.", { section: "§3.1" }),
  admits: (here: Here): void =>
    here.explain("The end of the chain is the simplest place to add a server.", { section: "§3.1" }),
  copies: (next: NodeId, here: Here): void =>
    here.explain(() => phrase`${here.self} forwards later updates behind the copy, so ${next} misses none.`, {
      section: "§3.1",
    }),
  joins: (here: Here): void =>
    here.explain("The new tail has every completed update, so it can serve queries.", { section: "§3.1" }),
  ignoresDuplicate: (here: Here): void =>
    here.explain("It has seen these sequence numbers before.", { rule: "onlyMissing" }),
  ignoresStranger: (isCurrent: boolean, here: Here): void =>
    here.explain(
      isCurrent
        ? "A server accepts updates only while it is in the chain, and only from its current predecessor."
        : "These updates were sent before the server crashed, so they may belong to a history that was lost.",
      { section: "§3.1" },
    ),
  forgets: (done: number, here: Here): void =>
    here.explain(() => `The tail has ${updatesText([done])}, so no server will ever need to resend it.`, {
      section: "§3.1",
    }),
  reportsLast: (previous: NodeId | null, here: Here): void =>
    here.explain(
      previous === null
        ? `Updates that only the old head had are lost, ${here.rules.tailReplies ? "but none of them was complete" : "even if it had confirmed them"}.`
        : "The sequence number of the last update tells the new predecessor what to resend.",
      { section: "§3.1" },
    ),
  relaysLast: (from: NodeId, previous: NodeId, copyFor: number | undefined, here: Here): void =>
    here.explain(
      () =>
        copyFor
          ? phrase`${from} needs a copy of ${previous}'s whole history.`
          : phrase`${previous} needs this number to work out which updates ${from} has missed.`,
      { section: "§3.1" },
    ),
};
