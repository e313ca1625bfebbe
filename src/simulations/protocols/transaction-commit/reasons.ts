// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, nodeList, type Phrase, phrase, ruleRef } from "../lab-kit";
import { type Here, type Server, usesPaxos, type Vote } from "./state";

const sectionOf = (here: Here): string => (usesPaxos(here) ? "§4.2" : "§3.1");
const missingFrom = (ready: readonly NodeId[], { nodes }: Here) => nodes.filter((id) => !ready.includes(id));

const proposalReason = (missing: readonly NodeId[], { rules, self }: Here): Phrase =>
  !rules.keep
    ? phrase`${self} disregards the reported votes because ${ruleRef("keep")} is off.`
    : missing.length === 0
      ? phrase`The reported votes may already have been chosen, so ${self} must keep them.`
      : phrase`No vote was reported for ${nodeList(missing)}, so none can have been chosen and Aborted is safe.`;

function waitingReason(ready: readonly NodeId[], needed: number, here: Here): Phrase {
  if (needed < here.nodes.length) return phrase`${here.self} has ${ready.length} of the ${needed} votes that it needs.`;
  const missing = nodeList(missingFrom(ready, here));
  return here.rules.silenceAborts
    ? phrase`${here.self} cannot commit without ${missing}.`
    : phrase`${here.self} waits for ${missing}, but only until its timeout.`;
}

export const why = {
  votes: (ownVote: Vote, here: Here) =>
    here.explain(
      () =>
        ownVote === "prepared"
          ? phrase`By preparing, ${here.self} gives up the right to abort on its own.`
          : phrase`${here.self} may abort on its own because it has not yet voted to commit.`,
      { section: "§3.1" },
    ),
  awaitsVotes: (ready: readonly NodeId[], needed: number, here: Here) =>
    here.explain(() => waitingReason(ready, needed, here), { rule: "all" }),
  presumesYes: ({ ready }: Server, here: Here) =>
    here.explain(() => phrase`${here.self} takes the silence of ${nodeList(missingFrom(ready, here))} for a yes.`, {
      rule: "silenceAborts",
    }),
  commits(ready: readonly NodeId[], here: Here) {
    if (!here.rules.unanimous) here.explain(() => phrase`${nodeList(ready)} are a majority.`, { rule: "unanimous" });
    else if (ready.length < here.nodes.length)
      here.explain(() => phrase`Only ${nodeList(ready)} have voted, but ${ruleRef("all")} is off.`, { rule: "all" });
    else
      here.explain(() => phrase`${here.self} has a yes from everyone, and trusts them to wait for its decision.`, {
        section: sectionOf(here),
      });
  },
  timesOut: ({ ready }: Server, here: Here) =>
    here.explain(
      () =>
        phrase`${here.self} has no vote from ${nodeList(missingFrom(ready, here))}, and may abort until it commits.`,
      { section: sectionOf(here) },
    ),
  givesUp: (here: Here) =>
    here.explain(() => phrase`${here.self} breaks its promise because ${ruleRef("wait")} is off.`, {
      section: "§3.3",
      rule: "wait",
    }),
  blocks: (here: Here) =>
    here.explain(() => phrase`The coordinator may have decided either way, so ${here.self} cannot decide alone.`, {
      section: "§3.3",
      rule: "wait",
    }),
  stopsWaiting: (from: NodeId, here: Here) =>
    here.explain(() => phrase`${from} has timed out, so ${here.self} stops waiting for votes.`, {
      section: sectionOf(here),
    }),
  countsPeers: (ready: readonly NodeId[], here: Here) =>
    here.explain(() => phrase`Every participant (${nodeList(ready)}) has voted yes.`, { rule: "coordinatorDecides" }),
  findsNoDecision(here: Here) {
    if (!here.rules.logCommit)
      return here.explain(() => phrase`${here.self} finds no abort record, so it presumes a commit.`, {
        section: sectionOf(here),
      });
    here.explain(
      () =>
        here.rules.disk
          ? phrase`${here.self} finds no decision on its disk, so nobody can have committed and it is safe to abort.`
          : phrase`${here.self} cannot tell whether it had already decided, because ${ruleRef("disk")} is off, and so it decides to abort.`,
      { rule: "disk" },
    );
  },
  forgetsVote: (here: Here) =>
    here.explain(() => phrase`${here.self} has forgotten that it voted yes.`, { rule: "logVote" }),
  takesOver: (here: Here) =>
    here.explain("The acceptors hold the votes, so any server can finish the transaction.", { section: "§4.2" }),
  proposes: (missing: readonly NodeId[], here: Here) =>
    here.explain(() => proposalReason(missing, here), { rule: "keep" }),
  rejectsBallot: (server: Server, here: Here) =>
    here.explain(() => phrase`${here.self} has promised to ignore ballots below ${server.promised}.`, {
      section: "§4.2",
    }),
  learnsVotes: (abortVoters: readonly NodeId[], here: Here) =>
    here.explain(
      () =>
        abortVoters.length === 0
          ? phrase`A majority of the acceptors has stored Prepared for every participant, so those votes are chosen.`
          : phrase`The vote chosen for ${nodeList(abortVoters)} is Aborted.`,
      { section: sectionOf(here) },
    ),
  hearsAbort: (from: NodeId, here: Here) =>
    here.explain(() => phrase`Once ${from} has aborted, no participant may commit.`, { section: sectionOf(here) }),
};
