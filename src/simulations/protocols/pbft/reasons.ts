// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { listPhrase, type NodeId, nodeList, type Phrase, phrase, ruleRef } from "../lab-kit";
import {
  type Here,
  isPrepared,
  isSigned,
  maxFaulty,
  type Operation,
  operationPhrase,
  type PreparedCertificate,
  primaryOf,
  type Replica,
  type ViewChangeReport,
} from "./state";

/** Explains a quorum, for example "R2 has matching commits from R0, R1 and itself." */
function quorumReason(what: string, voters: readonly NodeId[], { self, settings: { liar } }: Here): Phrase {
  const names = listPhrase([
    ...voters.filter((id) => id !== self).map((id) => (id === liar ? phrase`${id} (the liar)` : id)),
    "itself",
  ]);
  return phrase`${self} has matching ${what} from ${names}.`;
}

function proposalReason(
  operation: Operation,
  binding: PreparedCertificate | undefined,
  reports: readonly ViewChangeReport[],
  here: Here,
): Phrase {
  const self = here.self;
  const request = operationPhrase(operation);
  const reporters = nodeList(
    reports.flatMap(({ from, prepared }) => (prepared?.operation === operation ? [from] : [])),
  );
  if (binding?.proof === false)
    return phrase`${self} takes ${reporters}'s word that ${request} was prepared, because ${ruleRef("proof")} is off.`;
  if (binding)
    return phrase`The request ${request} was prepared at ${reporters}, so it may already have been executed somewhere.`;
  return reports.some(({ prepared }) => prepared !== null)
    ? phrase`${self} disregards the prepared request in the view-change messages, because ${ruleRef("carry")} is off.`
    : !here.rules.commit
      ? phrase`None of the reports mentions a prepared request, so ${self} assumes that nothing was executed. Without the commit phase, that assumption can be wrong.`
      : !here.rules.quorum || here.nodes.length <= 3 * maxFaulty
        ? phrase`None of the reports mentions a prepared request, so ${self} assumes that nothing was executed.`
        : phrase`No view-change message reports a prepared request, so none can have been executed, and ${self} may choose any client's request.`;
}

export const why = {
  awaitsReplies: (from: NodeId, here: Here) =>
    here.explain(() => phrase`${from} may be faulty, so one reply is not enough.`, { rule: "replies" }),
  acceptsResult: (matching: readonly NodeId[], here: Here) =>
    here.explain(
      () =>
        here.rules.replies
          ? phrase`The replies from ${nodeList(matching)} match, and at most one replica is faulty.`
          : phrase`The client trusts the first reply because ${ruleRef("replies")} is off.`,
      { rule: "replies" },
    ),
  retransmits: (here: Here) =>
    here.explain("Once the backups have the request too, a faulty primary cannot suppress it.", { section: "§4.1" }),
  watchesPrimary: (here: Here) =>
    here.explain(() => phrase`If the request is not executed in time, ${here.self} will suspect the primary.`, {
      section: "§4.4",
    }),
  rejectsForgery: (operation: Operation, here: Here) =>
    here.explain(() => phrase`The request ${operationPhrase(operation)} lacks a valid client signature.`, {
      rule: "signature",
    }),
  hasAccepted: (accepted: Operation, here: Here) =>
    here.explain(
      () => phrase`${here.self} has already accepted ${operationPhrase(accepted)} for this sequence number.`,
      { rule: "once" },
    ),
  acceptsPrePrepare(operation: Operation, accepted: Operation | null, here: Here) {
    here.cite("signature");
    here.cite("once");
    if (accepted !== null)
      here.explain(() => phrase`${here.self} accepts a second request because ${ruleRef("once")} is off.`, {
        rule: "once",
      });
    if (!isSigned(operation, here))
      here.explain(
        () => phrase`No client has signed ${operationPhrase(operation)}, but ${ruleRef("signature")} is off.`,
        { rule: "signature" },
      );
  },
  prepares: (voters: readonly NodeId[], here: Here) =>
    here.explain(() => quorumReason("votes", voters, here), { rule: "quorum" }),
  executes(replica: Replica, voters: readonly NodeId[], here: Here) {
    const { rules, self } = here;
    here.cite("commit");
    here.explain(
      () =>
        !isPrepared(replica)
          ? phrase`${self} is not prepared, but has matching confirmations from three others.`
          : rules.commit
            ? quorumReason("confirmations", voters, here)
            : phrase`${self} skips the commit phase because ${ruleRef("commit")} is off.`,
      { rule: rules.commit ? "quorum" : "commit" },
    );
  },
  leavesView(replica: Replica, requesters: readonly NodeId[] | undefined, here: Here) {
    if (requesters)
      return here.explain(
        () =>
          phrase`${nodeList(requesters)} want a new view. At least one of them is correct, so ${here.self} need not wait for its own timeout.`,
        { section: "§4.5.2" },
      );
    const self = here.self;
    const primary = primaryOf(replica.view, here.nodes);
    here.explain(
      () =>
        !replica.active
          ? phrase`View ${replica.view} has not begun, although a quorum asked for it.`
          : phrase`No request has been executed in time${self === primary ? "" : phrase`, so ${self} suspects the primary, ${primary}`}.`,
      { section: replica.active ? "§4.4" : "§4.5.2" },
    );
  },
  rejectsClaim: (from: NodeId, prepared: PreparedCertificate, here: Here) =>
    here.explain(
      () =>
        phrase`${from} claims that ${operationPhrase(prepared.operation)} was prepared, but has no signed messages to prove it.`,
      { rule: "proof" },
    ),
  checksProof: (here: Here) => here.cite("proof"),
  beginsView: (
    operation: Operation,
    binding: PreparedCertificate | undefined,
    reports: readonly ViewChangeReport[],
    here: Here,
  ) =>
    here.explain(() => proposalReason(operation, binding, reports, here), {
      section: "§4.4",
      rule: binding?.proof === false ? "proof" : "carry",
    }),
  findsWrongProposal: (from: NodeId, binding: PreparedCertificate, here: Here) =>
    here.explain(
      () =>
        phrase`The view-change messages oblige ${from} to propose ${operationPhrase(binding.operation)}${here.rules.checkNewView ? "" : phrase`, but ${here.self} does not check`}.`,
      { rule: "carry" },
    ),
  liesToBackup: (here: Here) =>
    here.explain(
      () =>
        phrase`In this simulation, ${here.self} also votes for whatever each replica wants to hear. Those votes are not drawn.`,
    ),
  liesToClient: (here: Here) =>
    here.explain(() => phrase`${here.self} is Byzantine and has not executed the request.`, { section: "§4.1" }),
};
