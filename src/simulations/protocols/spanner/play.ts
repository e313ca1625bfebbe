// Free play: one sentence for any state, whose cases are tried in order of importance, and the challenges.
import {
  type Challenge,
  describeObstacles,
  type FreePlay,
  majority,
  type Move,
  type NodeId,
  type Outlook,
  type PlayFault,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  type Run,
  runningNodes,
  type Trace,
  type WinReport,
} from "../lab-kit";
import { albumPartOf, belongsTo, isJointWrite, showsCrash, STORY_START } from "./album-part";
import { picturedWrites } from "./album-picture";
import { firstMoves, sliders, writeAt } from "./lesson";
import { describeClock } from "./narration";
import { clockError, formatTime } from "./picture";
import { clientEventsIn, type CompletedOperation, completedOperations, hasInvertedTimestamp } from "./properties";
import { requests } from "./protocol";
import {
  clientOf,
  groupOf,
  holdsLease,
  ignoresClock,
  isLocked,
  leaderOf,
  maxTimestamp,
  membersOf,
  type Request,
  type SpannerTypes,
  startOfInterval,
  transactionName,
} from "./state";

type SpannerView = PlayView<SpannerTypes>;
type Case = Outlook<Request> | undefined;

const groupsIn = ({ nodes }: SpannerView): readonly string[] => [...new Set(nodes.map(groupOf))];

function hasMajority(id: NodeId, view: SpannerView): boolean {
  const members = membersOf(groupOf(id), view);
  return reachableFrom(view, id, members).length >= majority(members);
}

/** Returns the undecided transaction that a read at this replica is waiting for, and that read. */
function blockedRead(id: NodeId, { stateOf, rules }: SpannerView) {
  const {
    waiting: [read],
    log,
  } = stateOf(id);
  const entry = read && log.entries.find(({ applied, at }) => !applied && at <= read.at);
  return rules.safe && read && entry ? { reader: read.id, at: read.at, writer: entry.id } : undefined;
}

/** Names a request that has no answer from this group yet, with a leading space. */
function describeUnanswered(group: string, view: SpannerView): string {
  const write = view.operations.findLast(
    ({ process, kind, returned }) => groupOf(process) === group && kind !== "read" && returned === undefined,
  );
  if (write) return ` ${clientOf(write.process)} has had no reply, and cannot tell whether the write has committed.`;
  const read = runningNodes(view)
    .map(([, { reading }]) => reading)
    .find((one) => one && one.found[group] === undefined);
  return read ? ` ${transactionName(read.id)} is still waiting.` : "";
}

function unavailability(group: string, view: SpannerView): Case {
  const members = membersOf(group, view);
  const leader = leaderOf(group, view);
  const successor = members.find((id) => hasMajority(id, view));
  if (successor === undefined)
    return {
      headline: `Group ${group} has no majority, so it cannot commit new writes.`,
      detail:
        members.length === 1
          ? `Its only replica is not running.${describeUnanswered(group, view)}`
          : `It needs ${majority(members)} of its ${members.length} replicas in contact.${describeUnanswered(group, view)}`,
      tone: "warning",
      offer: repairOf(view),
      isUnfinished: true,
      section: "§2.1",
    };
  if (leader !== undefined && hasMajority(leader, view)) return undefined;
  const prospect = {
    isUnfinished: true,
    section: "§4.1.1",
    ...(!view.settings.elections && { settings: { elections: true } }),
  };
  const left = leader === undefined ? 0 : (view.stateOf(leader).lease?.to ?? 0) - view.now;
  if (left > 0 && view.rules.leases)
    return {
      headline: `Nobody may replace ${leader} until its lease runs out.`,
      detail: `The others cannot tell whether it has crashed or is only slow, so they wait another ${formatTime(left)}.`,
      tone: "warning",
      offer: view.settings.elections ? undefined : repairOf(view),
      ...prospect,
    };
  return {
    headline: `Group ${group} needs a new leader.`,
    detail: "It takes no writes until a majority grants one replica a lease.",
    tone: "warning",
    offer: requestMove(successor, { type: "lead" }),
    ...prospect,
  };
}

function blocking(id: NodeId, view: SpannerView): Case {
  const blocked = blockedRead(id, view);
  const { holder, queue } = view.stateOf(id);
  if (blocked)
    return {
      headline: `${transactionName(blocked.reader)} must wait, although it takes no locks.`,
      detail: `As far as ${id} knows, ${transactionName(blocked.writer)} could still commit at or before the read's timestamp, ${blocked.at}.`,
      offer: repairOf(view),
    };
  return holder && queue[0]
    ? {
        headline: `${transactionName(queue[0].id)} is waiting for a lock.`,
        detail: `${transactionName(holder.id)} holds it at ${id}.`,
      }
    : undefined;
}

function committing(id: NodeId, view: SpannerView): Case {
  const { task, agreed } = view.stateOf(id);
  if (task?.kind !== "coordinate") return undefined;
  const name = transactionName(task.id);
  const members = membersOf(groupOf(id), view);
  const offer = repairOf(view);
  if (task.at === null)
    return {
      headline: `${name} is waiting for the other group.`,
      detail: `Both groups must prepare it before ${id} chooses a timestamp.${describeObstacles(view, id, view.nodes)}`,
      offer,
    };
  if (agreed.length < majority(members))
    return {
      headline: `${name} has timestamp ${task.at}, and needs a majority.`,
      detail: `${id} has heard from ${agreed.length} of ${members.length} replicas, counting itself.${describeObstacles(view, id, members)}`,
      offer,
    };
  return {
    headline: `${id} holds back ${name} until time ${task.at} has passed.`,
    detail: "This is commit wait. Its clock gives only an interval, and all of that interval must be later.",
  };
}

function awaiting(id: NodeId, view: SpannerView): Case {
  const { task, open, reading } = view.stateOf(id);
  const reader = reading ?? open;
  const obstacles = describeObstacles(view, id, view.nodes);
  const offer = repairOf(view);
  if (reader)
    return {
      headline: `${transactionName(reader.id)} is collecting its rows.`,
      detail: `It needs an answer from each group.${obstacles}`,
      offer,
    };
  if (task?.kind !== "take part") return undefined;
  return {
    headline: `${id} keeps its row locked for ${transactionName(task.id)}.`,
    detail: `Once prepared, it has to wait for the coordinator's decision.${obstacles}`,
    offer,
  };
}

/** Returns the timestamp that a write to this leader's group alone would get now. */
function nextTimestamp(id: NodeId, view: SpannerView): number {
  const { rules, now, settings, stateOf } = view;
  const latest = now + clockError(id, view) + settings.epsilon;
  return maxTimestamp(
    1,
    rules.start ? latest : startOfInterval(latest, view),
    rules.monotonic ? stateOf(id).log.passed + 1 : 0,
  );
}

/** Says why the other group's client could now be ordered no later than a confirmed write. */
function openingAfter(id: string, at: number, view: SpannerView): Omit<Outlook<Request>, "headline"> | undefined {
  const rival = leaderOf(groupOf(id) === "A" ? "B" : "A", view);
  if (rival === undefined || !hasMajority(rival, view)) return undefined;
  const replica = view.stateOf(rival);
  const next = nextTimestamp(rival, view);
  if (next > at || isLocked(replica) || replica.done.writes >= view.settings.writes) return undefined;
  const reason = ignoresClock(view)
    ? `${rival} ignores its clock`
    : `${view.rules.start ? `${rival}'s clock` : `The start of ${rival}'s interval`} has not passed ${at} yet`;
  return {
    detail: `${reason}.`,
    tone: "warning",
    offer: writeAt(rival),
  };
}

/** Returns whether Ben added the photo before Ann had her reply, and it is ordered first. */
function isPhotoEarly(view: SpannerView): boolean {
  if (albumPartOf(view, view.steps) !== "privacy") return false;
  const { lock, post } = picturedWrites(view);
  if (lock?.timestamp === undefined || post?.timestamp === undefined || post.repliedAt === undefined) return false;
  return post.timestamp < lock.timestamp && post.invokedAt < (lock.repliedAt ?? Infinity);
}

/** Returns whether Ann has had her reply, and Ben has yet to add the photo. */
function isPhotoNext(view: SpannerView): boolean {
  if (albumPartOf(view, view.steps) !== "privacy") return false;
  const { lock, post } = picturedWrites(view);
  return lock?.repliedAt !== undefined && !post;
}

/** Describes the latest reply since the user's move. */
function outcome(view: SpannerView): Case {
  const reply = view.recent.flatMap(({ recorded }) => recorded).findLast(({ type }) => type === "answer");
  if (!reply) return undefined;
  const name = transactionName(reply.client);
  const leader = leaderOf(groupOf(reply.client), view) ?? "";
  const done = completedOperations(clientEventsIn(view)).find(({ client }) => client === reply.client);
  if (!done)
    return {
      headline: `${name} was aborted.`,
      detail: `A row was locked or a lease had run out, so ${clientOf(reply.client)} has to try again.`,
      tone: "warning",
      offer: writeAt(leader),
    };
  const { at, after, found } = done;
  if (after && hasInvertedTimestamp(done))
    return {
      headline: `${name} began after ${clientOf(after.client)} was told, but ${at < after.at ? "is ordered first" : "has the same timestamp"}.`,
      detail: `It got ${at}, although ${transactionName(after.client)} had already committed at ${after.at}.`,
      tone: "bad",
    };
  const fault = { kind: view.nodes.length > view.settings.groups ? "isolate" : "crash", node: leader } as const;
  const offer = repairOf(view) ?? (isPhotoNext(view) ? writeAt("B1") : fault);
  if (found) {
    const rows = Object.entries(found).map(
      ([row, time]) => `row ${row} ${time === 0 ? "empty" : `as written at ${time}`}`,
    );
    return { headline: `${name} is answered as of timestamp ${at}.`, detail: `It found ${rows.join(" and ")}.`, offer };
  }
  if (isPhotoEarly(view))
    return {
      headline: "The boss sees the photo, because Ben added it before Ann was told.",
      detail:
        "Commit wait orders only the writes that begin after her reply. Writes that overlap may take either order.",
      offer: repairOf(view) ?? writeAt("A1"),
    };
  const calls = clientEventsIn(view).flatMap(({ type, client }) => (type === "call" ? client : []));
  const earlier = calls.slice(0, calls.indexOf(reply.client));
  const overtaken = committedWrites(view).find((one) => one.at > at && earlier.includes(one.client));
  if (overtaken)
    return {
      headline: `${name} is ordered first, but began before ${clientOf(overtaken.client)} was told.`,
      detail: "Writes that overlap may take either order.",
      offer,
    };
  const headline = `${name} has committed at timestamp ${at}.`;
  const opening = openingAfter(reply.client, at, view);
  if (opening) return { headline, ...opening };
  const isInBoth = done.groups !== "A" && done.groups !== "B" && view.settings.groups > 1 && view.rules.monotonic;
  return at > view.now
    ? {
        headline,
        detail: `That time is still in the future${isInBoth ? ", but both groups have this write, so their next timestamps will be later" : ""}.`,
        tone: "warning",
        offer: repairOf(view) ?? writeAt(leaderOf("A", view) ?? leader),
      }
    : {
        headline,
        detail: after
          ? `That is later than ${after.at}, the highest timestamp confirmed before it began.`
          : "That time has now passed.",
        tone: "good",
        offer,
      };
}

function succession(group: string, view: SpannerView): Case {
  const leader = leaderOf(group, view);
  const [move] = view.recent;
  if (leader === undefined || !move || leader === leaderOf(group, move)) return undefined;
  const [old] = membersOf(group, view).filter((id) => id !== leader && holdsLease(view.stateOf(id), id));
  const overlaps = old !== undefined && view.now < (view.stateOf(old).led?.until ?? 0);
  return {
    headline: `${leader} has taken over group ${group}.`,
    detail:
      old === undefined
        ? "A majority has granted it a lease."
        : view.down.includes(old)
          ? `${old} is down, ${overlaps ? "but its lease is still running" : "and its lease has run out"}.`
          : `${old} has not heard, ${overlaps ? "and its lease is still running" : "but its lease has run out"}.`,
    tone: overlaps ? "warning" : "good",
    offer: writeAt(leader),
  };
}

const describeClocks = (view: SpannerView): string =>
  !ignoresClock(view)
    ? `${view.nodes.map((id) => `${id}'s clock is ${describeClock(clockError(id, view))}`).join(", and ")}.`
    : "Each leader numbers its writes without looking at its clock.";

function outlookOf(view: SpannerView): Outlook<Request> {
  const groups = groupsIn(view);
  const running = runningNodes(view).map(([id]) => id);
  const first = (ids: readonly string[], describe: (id: string, view: SpannerView) => Case): Case =>
    ids.map((id) => describe(id, view)).find(Boolean);
  // With a majority in each group, real leaders would go on renewing their leases, retrying and wounding.
  const busy = (ids: readonly NodeId[]): Case => {
    const work = first(ids, blocking) ?? first(ids, committing) ?? first(ids, awaiting);
    return work && { ...work, isUnfinished: true, section: "§4.2.1" };
  };
  const [move] = view.recent;
  const leader = leaderOf("A", view) ?? "A1";
  // One group can go on while the other is unavailable, so the answer to the user's own request comes first.
  const answer = move?.request && outcome(view);
  const unavailable = first(groups, unavailability);
  if (answer)
    return {
      ...answer,
      isUnfinished: unavailable?.isUnfinished,
      section: unavailable?.section,
      settings: unavailable?.settings,
    };
  return (
    unavailable ??
    busy(running.filter((id) => hasMajority(id, view))) ??
    first(groups, succession) ??
    outcome(view) ??
    busy(running) ?? {
      headline: `${groups.map((group) => `${leaderOf(group, view)} leads group ${group}`).join(", and ")}.`,
      detail: `${view.nodes.length > groups.length ? "A leader needs only a majority of its group." : describeClocks(view)}${describeObstacles(view, leader, view.nodes)}`,
      tone: "good",
      offer: writeAt(leader),
    }
  );
}

const isAnnsRead = (node: NodeId, { type }: Request): boolean => node === "A1" && type === "read";

/** A part of the album's story offers only the requests that its picture can show. Undefined for any other run. */
function albumRequests(node: NodeId, run: Run<SpannerTypes> & Trace<SpannerTypes>): readonly Request[] | undefined {
  if (isJointWrite(run, run.steps))
    return requests(run.stateOf(node), node, run).filter((request) => isAnnsRead(node, request));
  const part = albumPartOf(run, run.steps);
  if (!part) return undefined;
  const replica = run.stateOf(node);
  const hasMoved = part === "move" && replica.done.writes > 0;
  return hasMoved ? [] : requests(replica, node, run).filter((request) => belongsTo(part, node, request));
}

/** Offers only the faults that the run's picture can show. */
function faultsAt(node: NodeId, run: Run<SpannerTypes>): readonly PlayFault[] {
  const part = albumPartOf(run);
  if (part === "move") return ["delay"];
  if (part === "replicas") return showsCrash(part, node) ? ["drop", "delay", "crash"] : ["drop", "delay"];
  return ["isolate", "cut", "drop", "delay", "crash", "pause"];
}

function isOffered(move: Move<Request>, view: SpannerView): boolean {
  if (move.kind === "crash" || move.kind === "isolate") return faultsAt(move.node, view).includes(move.kind);
  if (move.kind === "request" && isJointWrite(view, view.steps)) return isAnnsRead(move.node, move.request);
  const part = albumPartOf(view, view.steps);
  return !part || move.kind !== "request" || belongsTo(part, move.node, move.request);
}

/** Two lone servers commit on both sides of a cut, which must not be taken for availability during a partition. */
function withPartitionCaveat(outlook: Outlook<Request>, view: SpannerView): Outlook<Request> {
  const isSplit = view.nodes.join() === "A1,B1" && runningNodes(view).length === 2 && !view.connected("A1", "B1");
  if (!isSplit || outlook.tone !== "good") return outlook;
  return {
    ...outlook,
    detail:
      "The cut is harmless only because each shard here is one server. To see a leader lose its majority and stop, try the goal “Replace a leader without crashing it”.",
  };
}

export function situation(view: SpannerView): Outlook<Request> {
  const outlook = withPartitionCaveat(outlookOf(view), view);
  if (!outlook.offer || isOffered(outlook.offer, view)) return outlook;
  const [offer] = view.nodes.flatMap((node) => albumRequests(node, view)?.map((one) => requestMove(node, one)) ?? []);
  return { ...outlook, offer };
}

const committedWrites = (view: PlayView<SpannerTypes>): readonly CompletedOperation[] =>
  completedOperations(clientEventsIn(view)).filter(({ groups }) => groups !== undefined);

const replacedLeaders = (view: PlayView<SpannerTypes>): readonly NodeId[] =>
  view.nodes.filter((id) => view.initial.stateOf(id).lease !== null && (leaderOf(groupOf(id), view) ?? id) !== id);

const hasCrashed = (id: NodeId, { played }: PlayView<SpannerTypes>): boolean =>
  played.some(({ kind, node }) => kind === "crash" && node === id);

const writeToBoth: Move<Request> = requestMove("A1", { type: "write", groups: "A and B" });
const readAtB1: Move<Request> = requestMove("B1", { type: "read" });

/** The boss also sees a photo that was added while Ann was still waiting, but then no promise is broken. */
function describeOverlap(view: SpannerView): string | undefined {
  if (albumPartOf(view, view.steps) !== "privacy") return undefined;
  const { lock, post } = picturedWrites(view);
  if (lock?.timestamp === undefined || post?.timestamp === undefined || post.repliedAt === undefined) return undefined;
  const overlaps = post.invokedAt < (lock.repliedAt ?? Infinity) && lock.invokedAt < post.repliedAt;
  if (!overlaps || post.timestamp > lock.timestamp) return undefined;
  return `The boss ${post.timestamp < lock.timestamp ? "sees" : "may see"} the photo, but Ben added it while Ann was still waiting. Writes that overlap may take either order. To win, add it after she is told.`;
}

const invertTimestamps = {
  allowed: describeOverlap,
  // Without a renewal timer, time stands still between the user's two writes.
  settings: { extensions: 0 },
  reached: (view) => committedWrites(view).some(({ at, after }) => after !== undefined && at < after.at),
} satisfies Partial<Challenge<SpannerTypes>>;

function describeBlockedRead(view: SpannerView): WinReport | undefined {
  const id = view.nodes.find((one) => blockedRead(one, view));
  const blocked = id === undefined ? undefined : blockedRead(id, view);
  if (id === undefined || !blocked) return undefined;
  return {
    title: "The read has to wait",
    text: `${transactionName(blocked.reader)} is at timestamp ${blocked.at}. ${id} cannot answer until it knows the outcome of ${transactionName(blocked.writer)}, which could commit at or before that time.`,
    on: [id],
  };
}

function describeDeposal(view: SpannerView): WinReport {
  const old = replacedLeaders(view).find((id) => !hasCrashed(id, view)) ?? "";
  const hasExpired = view.now >= (view.stateOf(old).led?.until ?? 0);
  return {
    title: `${old} is replaced`,
    text: `${old} never crashed, but ${leaderOf(groupOf(old), view)} has won a majority and now leads group ${groupOf(old)}. ${old}'s lease ${hasExpired ? "had run out" : "is still running"}.`,
    on: [old],
  };
}

export const play: FreePlay<SpannerTypes> = {
  from: "telephone#0",
  values: ({ nodes, settings }) => ({
    writes: 1000,
    reads: 1000,
    retries: 1000,
    // A lone server has no rival, and without its renewals time stands still between the user's writes.
    extensions: nodes.length > settings.groups ? 1000 : 0,
    bids: 10,
    elections: true,
  }),
  settings: ["epsilon", "error", "distance", "machines"],
  suspectsAfter: 500,
  requests: albumRequests,
  // As in the guide, Ann is told just after 108, and Ben writes at 109.
  requestTime: (view) =>
    albumPartOf(view, view.steps) === "privacy" ? Math.max(STORY_START, Math.ceil(view.now)) : undefined,
  faults: faultsAt,
  label: (move) =>
    move.kind === "request" && move.request.type === "write"
      ? `Let ${clientOf(move.node)} write ${move.request.groups === "A and B" ? "to both groups " : ""}at ${move.node}`
      : undefined,
  countdown: (timer, node, view) => {
    // The lesson names the wait only after the first write.
    if (timer === "commit wait") return view.operations.length > 1 ? timer : "waiting";
    const leader = leaderOf(groupOf(node), view);
    return timer === "election" && (leader === undefined || !hasMajority(leader, view)) ? timer : undefined;
  },
  firstMoves,
  sliders,
  challenges: {
    undercut: {
      ...invertTimestamps,
      title: "Order a new write before a confirmed one",
      premise:
        "Ann has been told that her write is saved, and Ben's server has a slow clock. Can he still get an earlier timestamp?",
      from: "telephone#1",
      guards: ["wait", "start"],
      // An empty opening lets the scenario's first write finish.
      opening: [],
      hint: "Ann has just been told that her write is saved. Let Ben write, at the server whose clock is slow.",
      showMe: [writeAt("B1")],
    },
    waitingRead: {
      title: "Make a lock-free read wait for a write",
      hint: "Let Ann move the photo. Once B1 has locked its row, press Look on Ben's phone.",
      from: "a-read-waits#0",
      settings: { extensions: 0 },
      status: ({ operations, isAtRest }) =>
        operations.length === 0
          ? "Ann wants to move the photo to a folder on another server. Ben only looks, so he takes no locks."
          : isAtRest &&
            operations.some(({ kind }) => kind === "write") &&
            "The move is over, so no read has to wait for it. Start again, and let Ben look while it is undecided.",
      pausesAt: ({ stateOf }) => stateOf("B1").task?.kind === "take part" && !stateOf("B1").reading,
      reached: (view) => view.nodes.some((id) => blockedRead(id, view) !== undefined),
      won: describeBlockedRead,
      showMe: [writeToBoth, ({ states }) => (states["B1"]?.task ? readAtB1 : undefined)],
    },
    deposed: {
      title: "Replace a leader without crashing it",
      premise:
        "Each server is really a group of replicas. One leads for as long as its *lease* lasts, a promise from the others that it must keep renewing.",
      hint: "Open A1's menu and isolate it, then wait for its lease to run out.",
      from: "two-groups#0",
      opening: [writeAt("A1")],
      reached: (view) => replacedLeaders(view).some((id) => !hasCrashed(id, view)),
      won: describeDeposal,
      showMe: [{ kind: "isolate", node: "A1" }],
    },
    inversion: {
      ...invertTimestamps,
      title: "Fool servers that confirm at once",
      premise: "These servers skip commit wait. Make the write that begins second get the earlier timestamp.",
      hint: "Start with Ann, whose server's clock is fast. As soon as she is told that it is saved, let Ben write.",
      from: "slow-call",
      showMe: [writeAt("A1"), writeAt("B1")],
    },
  },
};
