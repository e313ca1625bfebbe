// Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4, for one sequence number: the client (§4.1),
// normal-case operation (§4.2) and view changes (§4.4).
import type { Handlers, NodeId } from "../lab-kit";
import { why } from "./reasons";
import {
  type ByzantineReplica,
  type Client,
  client,
  clientRequest,
  type Config,
  type Here,
  initialByzantineReplica,
  initialClient,
  initialReplica,
  isPrepared,
  isSigned,
  maxFaulty,
  type Message,
  type Operation,
  operations,
  type PbftNode,
  type PbftTypes,
  preferredRequest,
  type PreparedCertificate,
  primaryOf,
  type Replica,
  type Request,
  sortBySender,
  sortProposals,
  sortVotes,
  type ViewChangeReport,
  type Vote,
  wrongResult,
} from "./state";

/**
 * A quorum is all the replicas but the f that may be faulty: three of four. Any two quorums then share a correct
 * replica (§3). Without the rule, f + 1 votes will do.
 */
export const quorumSize = ({ nodes, rules }: Config): number =>
  rules.quorum ? nodes.length - maxFaulty : maxFaulty + 1;

const signedRequest: Message = { type: "Request", operation: clientRequest };

const awaitResult = (here: Here): void => here.setTimer("answer", 400);

/** §4.1: the client accepts a result on f + 1 matching replies, at least one of which is from a correct replica. */
function countReply(node: Client, result: string, from: NodeId, here: Here): PbftNode {
  if (!node.asked || node.result !== null || node.replies.some((reply) => reply.from === from)) return node;
  const replies = sortBySender([...node.replies, { from, result }]);
  const matching = replies.filter((reply) => reply.result === result).map((reply) => reply.from);
  // [replies] The client waits for f + 1 matching replies, which is more than the faulty replicas can send.
  if (here.rules.replies && matching.length <= maxFaulty) {
    why.awaitsReplies(from, here);
    return { ...node, replies };
  }

  here.clearTimer("answer");
  why.acceptsResult(matching, here);
  return { ...node, replies, result };
}

function retransmit(here: Here): void {
  for (const id of here.nodes) here.resend(id, signedRequest);
  awaitResult(here);
  why.retransmits(here);
}

/** Skips the Byzantine replica, which is assumed to know everything. */
function multicast(here: Here, message: Message): void {
  for (const id of here.nodes) if (id !== here.self && id !== here.settings.liar) here.send(id, message);
}

/** The timeout doubles with each view (§4.5.2). */
function startViewTimer({ view, executed }: Replica, here: Here): void {
  if (executed === null && view < here.settings.views) here.setTimer("view", 300 * 2 ** view);
}

/** Handles the client's request, which may be a retransmission or relayed by a backup (§4.1). */
function onClientRequest(replica: Replica, request: Message, here: Here): Replica {
  const { executed, accepted, active, pending } = replica;
  if (executed !== null) {
    here.resend(client, { type: "Reply", result: executed });
    return replica;
  }
  // Restarting the timer on every retransmission could keep it from ever expiring.
  if (accepted !== null || !active || pending) return replica;
  const primary = primaryOf(replica.view, here.nodes);
  if (here.self === primary) return sendPrePrepare(replica, here);
  if (primary !== here.settings.liar) here.send(primary, request);
  startViewTimer(replica, here);
  why.watchesPrimary(here);
  return { ...replica, pending: true };
}

/** §4.2, pre-prepare phase: the primary of view 0 assigns the sequence number. */
function sendPrePrepare(replica: Replica, here: Here): Replica {
  const operation = preferredRequest(0, here);
  multicast(here, { type: "PrePrepare", view: 0, operation });
  startViewTimer(replica, here);
  return prepareAndExecute({ ...replica, accepted: operation }, here);
}

/** Returns whether the replica refuses the request because no client has signed it. */
function rejectsForgery(operation: Operation, here: Here): boolean {
  // A backup accepts a request only if a client has signed it, so the primary cannot invent one.
  const isRejected = here.rules.signature && !isSigned(operation, here);
  if (isRejected) why.rejectsForgery(operation, here);
  return isRejected;
}

/** Handles a pre-prepare, whether it came alone or in a new-view message. */
function onPrePrepare(replica: Replica, operation: Operation, here: Here): Replica {
  const { accepted, view } = replica;
  if (accepted === operation) return replica;
  // A backup accepts only one of the primary's proposals (pre-prepares) for a view and sequence number.
  if (accepted !== null && here.rules.once) {
    why.hasAccepted(accepted, here);
    return replica;
  }
  multicast(here, { type: "Prepare", view, operation });
  why.acceptsPrePrepare(operation, accepted, here);

  if (accepted === null) startViewTimer(replica, here);
  return prepareAndExecute(pruneVotes({ ...replica, accepted: operation }, here), here);
}

/** Logs a vote even if it arrives before its view has begun, or before the pre-prepare. */
const countVote = (replica: Replica, vote: Vote, here: Here): Replica =>
  prepareAndExecute(pruneVotes({ ...replica, votes: sortVotes([...replica.votes, vote]) }, here), here);

/** The replicas that have voted for the accepted request. The Byzantine replica votes for whatever was accepted. */
export function supporters(
  { view, accepted, votes }: Replica,
  type: Vote["type"],
  { nodes, self, settings }: Config & { readonly self: NodeId },
): readonly NodeId[] {
  const hasVoted = (id: NodeId): boolean =>
    votes.some((vote) => vote.from === id && vote.type === type && vote.view === view && vote.operation === accepted);
  // The primary sends no prepare: its pre-prepare counts instead.
  const isPrimary = (id: NodeId): boolean => type === "Prepare" && id === primaryOf(view, nodes);
  return nodes.filter((id) => id === self || id === settings.liar || isPrimary(id) || hasVoted(id));
}

/** §4.2, prepare phase: prepares and executes the accepted request, as far as the votes received allow. */
function prepareAndExecute(replica: Replica, here: Here): Replica {
  const { accepted, view, active } = replica;
  if (accepted === null || !active) return replica;
  if (isPrepared(replica)) return execute(replica, accepted, here);
  const voters = supporters(replica, "Prepare", here);
  if (voters.length < quorumSize(here)) {
    // Commits from 2f + 1 others do not replace the replica's own certificate. Its supporters include itself.
    const mayExecute = !here.rules.ownCertificate && supporters(replica, "Commit", here).length > quorumSize(here);
    return mayExecute ? execute(replica, accepted, here) : replica;
  }
  const prepared: PreparedCertificate = { view, operation: accepted, proof: true };
  multicast(here, { type: "Commit", view, operation: accepted });
  why.prepares(voters, here);
  return execute(pruneVotes({ ...replica, prepared }, here), accepted, here);
}

/** §4.2, commit phase. */
function execute(replica: Replica, operation: Operation, here: Here): Replica {
  const { rules, settings } = here;
  if (replica.executed !== null) return replica;
  // A replica executes a request only once a quorum has sent matching commits (the paper's committed-local). Until
  // then, it returns here without executing.
  const voters = supporters(replica, "Commit", here);
  if (rules.commit && voters.length < quorumSize(here)) return replica;

  here.clearTimer("view");

  if (settings.clients === "one") here.send(client, { type: "Reply", result: operation });
  why.executes(replica, voters, here);
  return pruneVotes({ ...replica, executed: operation }, here);
}

/** Discards votes that can no longer matter, which keeps the state space small. */
function pruneVotes(replica: Replica, { rules }: Here): Replica {
  const { view, accepted, executed, votes } = replica;
  // Having accepted one request, a backup never needs the votes for another in that view.
  const isObsolete = ({ type, operation }: Vote): boolean =>
    rules.once &&
    ((accepted !== null && operation !== accepted) ||
      (isPrepared(replica) && (type === "Prepare" || executed !== null)));
  const isNeeded = (vote: Vote): boolean => vote.view > view || (vote.view === view && !isObsolete(vote));
  return { ...replica, votes: votes.filter(isNeeded) };
}

// How correct replicas replace a primary (§4.4), with the rules that keep view changes live (§4.5.2).

type Of<T extends Message["type"]> = Extract<Message, { readonly type: T }>;

/** Moves to `view` and discards the messages that this makes obsolete. */
const moveTo = (replica: Replica, view: number, active: boolean): Replica => ({
  ...replica,
  view,
  active,
  accepted: null,
  votes: replica.votes.filter((vote) => vote.view >= view),
  reports: replica.reports.filter((report) => report.view >= view + Number(active)),
});

/** The other replicas that have asked for `view` or a later one. */
const requestersOf = ({ reports }: Replica, view: number): readonly NodeId[] => [
  ...new Set(reports.flatMap((report) => (report.view >= view ? [report.from] : []))),
];

/** A replica times a view change only once a quorum has asked for it, so that it never runs ahead of the others. */
const hasQuorum = (replica: Replica, here: Here): boolean =>
  requestersOf(replica, replica.view).length + 1 >= quorumSize(here);

/** Rearms the view timer at the start of a run or after a restart, if the replica is waiting for something. */
function resumeViewTimer(replica: Replica, here: Here): void {
  // With two clients, every replica is assumed to have both requests from the start.
  const hasRequest = here.settings.clients === "two" || replica.accepted !== null || replica.pending;
  if (replica.active ? hasRequest : hasQuorum(replica, here)) startViewTimer(replica, here);
}

/** §4.4: leaves the current view and multicasts a view-change message, on a timeout or to join `requesters`. */
function requestViewChange(replica: Replica, view: number, here: Here, requesters?: readonly NodeId[]): Replica {
  const next = moveTo(replica, view, false);
  // A primary that can begin immediately includes its own report in the new-view message instead.
  if (canBegin(next, here)) return beginView(next, here);
  const message: Message = { type: "ViewChange", view, prepared: replica.prepared };
  const primary = primaryOf(view, here.nodes);
  multicast(here, message);
  if (primary === here.settings.liar) here.send(primary, message);
  here.clearTimer("view");
  resumeViewTimer(next, here);
  why.leavesView(replica, requesters, here);
  return next;
}

function onViewChange(replica: Replica, message: Of<"ViewChange">, from: NodeId, here: Here): Replica {
  const { view, prepared } = message;
  if (view < replica.view || (view === replica.view && replica.active)) return replica;
  if (here.settings.perSender && replica.reports.some((one) => one.from === from && one.view === view)) return replica;
  // A report that a request was prepared is ignored unless it includes the signed votes that prove it.
  if (prepared?.proof === false && here.rules.proof) {
    why.rejectsClaim(from, prepared, here);
    return replica;
  }
  if (prepared) why.checksProof(here);
  // Only the new primary needs the certificate.
  const report: ViewChangeReport = {
    view,
    from,
    prepared: here.self === primaryOf(view, here.nodes) ? prepared : null,
  };
  const next: Replica = { ...replica, reports: sortBySender([...replica.reports, report]) };
  const joinable = next.reports.filter(
    (one) => one.view > next.view && requestersOf(next, one.view).length > maxFaulty,
  );
  // §4.5.2: join a view change that f + 1 replicas have asked for.
  if (joinable.length > 0) {
    const target = Math.max(...joinable.map((one) => one.view));
    return requestViewChange(next, target, here, requestersOf(next, target));
  }
  if (next.active) return next;
  if (canBegin(next, here)) return beginView(next, here);
  if (!hasQuorum(replica, here)) resumeViewTimer(next, here);
  return next;
}

/** The certificate that binds a new primary: the one from the latest view. */
function bindingCertificate(reports: readonly ViewChangeReport[], primary: NodeId): PreparedCertificate | undefined {
  // Proven certificates for one view never conflict. If proofs go unchecked, the primary prefers its own certificate,
  // and otherwise makes the worst choice: an unproven one.
  const rank = ({ from, prepared }: ViewChangeReport): number => (from === primary ? 0 : prepared?.proof ? 2 : 1);
  return (
    reports
      .filter(({ prepared }) => prepared !== null)
      .toSorted((a, b) => (b.prepared?.view ?? 0) - (a.prepared?.view ?? 0) || rank(a) - rank(b))[0]?.prepared ??
    undefined
  );
}

const currentReports = ({ reports, view }: Replica): readonly ViewChangeReport[] =>
  reports.filter((one) => one.view === view);

const canBegin = (replica: Replica, here: Here): boolean =>
  here.self === primaryOf(replica.view, here.nodes) && currentReports(replica).length + 1 >= quorumSize(here);

/** §4.4: with 2f view-change messages from others, the new primary multicasts a new-view message. */
function beginView(replica: Replica, here: Here): Replica {
  const { view, prepared } = replica;
  const ownReport: ViewChangeReport = { view, from: here.self, prepared };
  const reports = sortBySender([...currentReports(replica), ownReport]);
  // The new primary proposes a reported request again: the one prepared in the latest view (binding). If none is
  // reported, it may choose. Without the rule, it consults only its own report.
  const consulted = here.rules.carry ? reports : [ownReport];
  const binding = bindingCertificate(consulted, here.self);
  const operation = binding?.operation ?? preferredRequest(view, here);

  const next: Replica = { ...moveTo(replica, view, true), accepted: operation };
  multicast(here, { type: "NewView", view, operation, reports });
  here.clearTimer("view");
  startViewTimer(next, here);
  why.beginsView(operation, binding, reports, here);
  return prepareAndExecute(next, here);
}

/** A backup repeats the new primary's calculation before it enters the view. */
function onNewView(replica: Replica, message: Of<"NewView">, from: NodeId, here: Here): Replica {
  const { view, operation, reports } = message;
  if (view < replica.view) return replica;
  if (rejectsForgery(operation, here)) return replica;
  if (view === replica.view && replica.active) return onPrePrepare(replica, operation, here);
  // A backup works out from the view-change messages which request the primary had to propose.
  const binding = here.rules.carry ? bindingCertificate(reports, from) : undefined;
  if (binding && binding.operation !== operation) {
    why.findsWrongProposal(from, binding, here);
    // Reject a new-view message that proposes another request than its view-change messages require.
    if (here.rules.checkNewView) return replica;
  }
  here.clearTimer("view");
  return onPrePrepare(moveTo(replica, view, true), operation, here);
}

// The Byzantine replica's moves. In addition, it implicitly votes for whatever each replica has accepted.

const possibleLies = (liar: ByzantineReplica, self: NodeId, config: Config): readonly Request[] => [
  ...prePrepares(liar, self, config),
  ...falseReports(liar, self, config),
  ...(config.settings.clients === "one" && !liar.replied ? [{ type: "reply" } as const] : []),
];

/** As the primary of a view that it can begin, it may propose a different request to each backup. */
function prePrepares(
  { told, reports: received, hasRequest }: ByzantineReplica,
  self: NodeId,
  config: Config,
): readonly Request[] {
  const led = Array.from({ length: config.settings.views + 1 }, (_, view) => view).filter(
    (view) =>
      primaryOf(view, config.nodes) === self &&
      (view === 0 || received.filter((report) => report.view === view).length >= quorumSize(config) - 1),
  );
  // A single client signs only request x, so y is a forgery, which the Byzantine replica can attempt at any time.
  const available = operations.filter(
    (operation) => config.settings.clients === "two" || operation !== clientRequest || hasRequest,
  );
  // A backup would ignore a second request for the same sequence number.
  const perBackup = config.rules.once && !config.settings.insists ? 1 : operations.length;
  return led.flatMap((view) =>
    config.nodes
      .filter((to) => to !== self && told.filter((one) => one.view === view && one.to === to).length < perBackup)
      .flatMap((to) =>
        available
          .filter((operation) => !told.some((one) => one.view === view && one.to === to && one.operation === operation))
          .map((operation) => ({ type: "tell", view, to, operation }) as const),
      ),
  );
}

/** In a view change, it may conceal a prepared request or invent one. */
function falseReports({ reported }: ByzantineReplica, self: NodeId, config: Config): readonly Request[] {
  const view = reported + 1;
  return view > config.settings.views || primaryOf(view, config.nodes) === self
    ? []
    : ([null, "y"] as const).map((operation) => ({ type: "report", view, operation }));
}

/** Records the messages that enable further lies. Any message that reaches the liar reveals the client's request. */
const recordOverheard = (
  liar: ByzantineReplica,
  message: Message,
  from: NodeId,
  { settings }: Config,
): ByzantineReplica => ({
  ...liar,
  ...(settings.clients === "one" && { hasRequest: true }),
  ...(message.type === "ViewChange" && {
    reports: sortBySender([...liar.reports, { view: message.view, from, prepared: message.prepared }]),
  }),
});

function sendLie(liar: ByzantineReplica, request: Request, here: Here): ByzantineReplica {
  switch (request.type) {
    case "ask":
      return liar;
    case "tell": {
      const { view, to, operation } = request;
      const proposal: Message =
        view === 0
          ? { type: "PrePrepare", view, operation }
          : { type: "NewView", view, operation, reports: selectReports(liar, request, here) };
      here.send(to, proposal);
      if (liar.told.length === 0) why.liesToBackup(here);
      return { ...liar, told: sortProposals([...liar.told, { view, to, operation }]) };
    }
    case "report": {
      const { view, operation } = request;
      const prepared = operation && { view: view - 1, operation, proof: false };
      here.send(primaryOf(view, here.nodes), { type: "ViewChange", view, prepared });
      return { ...liar, reported: view };
    }
    case "reply":
      here.send(client, { type: "Reply", result: wrongResult });
      why.liesToClient(here);
      return { ...liar, replied: true };
  }
}

/** Selects the view-change messages that least contradict the proposal, and adds an empty one of its own. */
function selectReports(
  { reports: received }: ByzantineReplica,
  { view, operation }: Extract<Request, { readonly type: "tell" }>,
  here: Here,
): readonly ViewChangeReport[] {
  const contradicts = ({ prepared }: ViewChangeReport): number =>
    Number(prepared !== null && prepared.operation !== operation);
  const others = received
    .filter((report) => report.view === view)
    .toSorted((one, other) => contradicts(one) - contradicts(other));
  return sortBySender([...others.slice(0, quorumSize(here) - 1), { view, from: here.self, prepared: null }]);
}

function receive(node: PbftNode, message: Message, from: NodeId, here: Here): PbftNode {
  switch (node.role) {
    case "replica":
      return receiveAtReplica(node, message, from, here);
    case "liar":
      return recordOverheard(node, message, from, here);
    case "client":
      return message.type === "Reply" ? countReply(node, message.result, from, here) : node;
  }
}

function receiveAtReplica(replica: Replica, message: Message, from: NodeId, here: Here): PbftNode {
  switch (message.type) {
    case "Request":
      return onClientRequest(replica, message, here);
    case "PrePrepare":
      if (replica.view !== message.view) return replica;
      return rejectsForgery(message.operation, here) ? replica : onPrePrepare(replica, message.operation, here);
    case "Prepare":
    case "Commit":
      return countVote(replica, { ...message, from }, here);
    case "ViewChange":
      return onViewChange(replica, message, from, here);
    case "NewView":
      return onNewView(replica, message, from, here);
    case "Reply":
      return replica;
  }
}

export const handlers: Handlers<PbftTypes> = {
  init: (self, { settings }) =>
    self === client ? initialClient : self === settings.liar ? initialByzantineReplica : initialReplica,
  requests: (node, self, config) => {
    switch (node.role) {
      case "replica": {
        const canPropose = node.view === 0 && node.accepted === null && self === primaryOf(0, config.nodes);
        return canPropose && config.settings.clients === "two" ? [{ type: "ask" }] : [];
      }
      case "liar":
        return possibleLies(node, self, config);
      case "client":
        return node.asked ? [] : [{ type: "ask" }];
    }
  },
  onStart: (node, here) => {
    if (node.role === "replica") resumeViewTimer(node, here);
    if (node.role === "client" && node.asked && node.result === null) awaitResult(here);
  },
  onRequest: (node, input, here) => {
    switch (node.role) {
      case "replica":
        return sendPrePrepare(node, here);
      case "liar":
        return sendLie(node, input, here);
      case "client":
        here.send(primaryOf(0, here.nodes), signedRequest);
        awaitResult(here);
        return { ...node, asked: true };
    }
  },
  onTimer: (node, _, here) =>
    node.role === "replica" ? requestViewChange(node, node.view + 1, here) : retransmit(here),
  onMessage: {
    Request: receive,
    PrePrepare: receive,
    Prepare: receive,
    Commit: receive,
    ViewChange: receive,
    NewView: receive,
    Reply: receive,
  },
};
