// Ann's and Ben's phones, each beside a card with the replicas and the timeline of a Paxos group. The order of the
// timestamps, and in free play the rows, go below the cards or beside them.
import {
  type Board,
  type BoardFocus,
  type CellMark,
  clamp,
  draw,
  type Extent,
  type Mark,
  type MarkList,
  type NodeId,
  type PhoneMark,
  type Pin,
  type PlotMark,
  type Stroke,
  type Tick,
  type View,
} from "../lab-kit";
import { ann, ben, upright } from "./album";
import { describeClock } from "./narration";
import {
  clientEventsIn,
  type CompletedOperation,
  completedOperations,
  findDecreasingEntries,
  findLostUpdate,
  findPhantomVersion,
} from "./properties";
import {
  clientOf,
  groupOf,
  holdsLease,
  ignoresClock,
  isLocked,
  leaderOf,
  maxTimestamp,
  membersOf,
  type Message,
  recentTransactions,
  type SpannerTypes,
  type Transaction,
  transactionName,
} from "./state";
import { findInversion, findMissedWrite } from "./violations";

const { board, callout, cell, column, label, phone, pin, plot, row, server, space } = draw;
type SpannerView = View<SpannerTypes>;

/** Returns each group's latest transaction, unless it ended too long ago to share an axis with the newest. */
function shownTransactions(
  all: readonly Transaction[],
  { now, settings, stateOf, steps, live }: SpannerView,
): readonly Transaction[] {
  const unit = Math.max(settings.epsilon, 1);
  const newest = all.at(-1)?.invokedAt ?? now;
  const horizon = 20 * unit + 200;
  // Free play keeps a finished transaction in view until the next fault.
  const lingersFrom = live
    ? (steps.findLast(({ kind }) => ["crash", "pause", "cut"].includes(kind))?.at ?? -1)
    : Infinity;
  const isShown = ({ id, node, invokedAt, repliedAt, interruptedAt }: Transaction): boolean => {
    const { task, open, reading } = stateOf(node);
    if (live && interruptedAt !== undefined && repliedAt === undefined) return now - interruptedAt < horizon;
    if (repliedAt === undefined)
      return newest - invokedAt < horizon && [task, open, reading].some((pending) => pending?.id === id);
    return newest - repliedAt < 5 * unit && (repliedAt > lingersFrom || now - repliedAt < horizon);
  };
  return ["A", "B"].flatMap((group) => all.findLast((one) => groupOf(one.node) === group && isShown(one)) ?? []);
}

export function picture(_: unknown, view: SpannerView): Board<Message> {
  const { nodes } = view;
  const groups = [...new Set(nodes.map(groupOf))];
  const all = recentTransactions(view);
  const shown = shownTransactions(all, view);
  const latestIn = (group: string) => shown.find(({ node }) => groupOf(node) === group);
  const speakers = groups.map((group) => latestIn(group)?.node ?? contactIn(group, view));
  const period = periodOf(shown, speakers, view);
  const order = timestampOrder(all, shown, view);
  const isReplicated = nodes.length > groups.length;
  const stall = stallOf(all, view);
  const cards = speakers.flatMap((id, at) => {
    const group = groupOf(id);
    const own = latestIn(groupOf(id));
    const line = stall ? stallTimeline(stall, view) : timeline(id, own, period, view);
    const card = isReplicated ? groupCard(group, line, stall !== undefined, view) : serverCard(id, line, view);
    return [at > 0 && !isReplicated && space(0.5), row([clientPhone(group, all, view), card], { gap: "tight" })];
  });
  const [first, second] = shown.toSorted((a, b) => a.invokedAt - b.invokedAt);
  const isCall =
    !view.live &&
    first &&
    second &&
    !first.isRead &&
    !second.isRead &&
    !first.aborted &&
    (first.repliedAt ?? Infinity) <= second.invokedAt;
  const caller = isCall ? groupOf(first.node) : undefined;
  const summary = [
    view.live && isReplicated && rowVersions(groups, view),
    row(orderSlots(order, view), { title: "Timestamp order", gap: "tight" }),
    callout(order.focus),
  ];
  return board(
    column([column(cards, { gap: "tight" }), row(summary, { gap: "tight", transposes: true })], { transposes: true }),
    {
      arrows: [
        caller !== undefined && {
          id: "call",
          from: clientOf(caller),
          to: clientOf(caller === "A" ? "B" : "A"),
          icon: "telephone",
          text: "call",
        },
      ],
      message: (_message, sender, receiver) =>
        groupOf(sender) === groupOf(receiver)
          ? { quiet: true, route: nodes.length > 3 * groups.length ? "arch" : "straight" }
          : { route: "around" },
      description: [
        ...groups.map((group) => `Group ${group}: ${leaseText(group, view)}.`),
        ...(stall ? [describeStall(stall)] : shown.map(describe)),
      ].join(" "),
    },
  );
}

const describe = ({ id, timestamp, repliedAt, aborted }: Transaction): string =>
  aborted
    ? `${transactionName(id)} was aborted.`
    : `${transactionName(id)} has ${timestamp === undefined ? "no timestamp yet" : `timestamp ${timestamp}`}, and its client ${repliedAt === undefined ? "is waiting" : "has its reply"}.`;

const orderSlots = (order: Comparison, view: SpannerView): readonly Mark[] =>
  Array.from({ length: Math.max(order.cells.length, 2) }, (_, at) =>
    orderCell(order.cells[at], at, at === 1 && order.isInOrder, at === 1 ? shareSeen(order, view) : ""),
  );

/** Says how much of a write to both groups the read after it has seen, with a leading space, or else nothing. */
function shareSeen({ cells }: Comparison, view: SpannerView): string {
  const completed = completedOperations(clientEventsIn(view));
  const [write, read] = cells.map(({ id }) => completed.find(({ client }) => client === id));
  if (write?.groups !== "A and B" || !read?.found) return "";
  return ` sees ${["none", "half", "all"][Object.values(read.found).filter((at) => at >= write.at).length]} of it`;
}

function orderCell(
  one: { readonly id: string; readonly at: number } | undefined,
  at: number,
  isRight = false,
  seen = "",
): Mark {
  const sign = isRight ? "success" : undefined;
  return one
    ? cell(`stamp ${one.id}`, {
        text: `${clientOf(one.id)}${seen}`,
        short: clientOf(one.id),
        detail: `at ${one.at}`,
        tint: clientOf(one.id),
        sign,
        width: 1.4,
      })
    : cell(`order slot ${at}`, { state: "empty", width: 1.4 });
}

/** Draws each row's last two versions and its lock, as the group's leader has them. */
function rowVersions(groups: readonly string[], view: SpannerView): Mark {
  const rows = groups.map((group) => {
    const { log, task, holder } = view.stateOf(contactIn(group, view));
    const versions = log.entries.filter(({ applied }) => applied).slice(-2);
    const owner = (task ?? holder ?? log.entries.find(({ applied }) => !applied))?.id;
    const cells = [0, 1].map((nth) => {
      const version = versions[nth];
      const look = version
        ? { text: `${version.at}`, short: "", tint: clientOf(version.id) }
        : ({ state: "empty" } as const);
      return cell(`row ${group} version ${nth}`, { ...look, size: "small", width: 1.1 });
    });
    const lock =
      owner === undefined
        ? ({ icon: "open padlock", state: "empty", faint: true } as const)
        : ({ icon: "padlock", state: "pending", text: clientOf(owner), tint: clientOf(owner) } as const);
    const head = label(`row ${group}`, group, { tone: "strong", width: 0.2 });
    return row([head, ...cells, cell(`row ${group} lock`, { ...lock, size: "small" })], { gap: "tight" });
  });
  return column(rows, { title: "Versions and locks", gap: "tight" });
}

function leaseText(group: string, view: SpannerView): string {
  const leader = leaderOf(group, view);
  const left = leader === undefined ? 0 : (view.stateOf(leader).lease?.to ?? 0) - view.now;
  return left > 0 ? `${leader}'s lease has ${formatTime(left)} left` : "no lease";
}

/** Returns the replica that a group's client talks to: the leader or, if that is down, any other. */
const contactIn = (group: string, view: SpannerView): NodeId =>
  [leaderOf(group, view), ...membersOf(group, view)].find((id) => id !== undefined && !view.down.includes(id)) ??
  `${group}1`;

/** Returns what a client has been told about its latest transaction. */
function screenOf(own: Transaction | undefined): Pick<PhoneMark, "screen" | "mood"> {
  if (!own) return { screen: { photos: [{ of: "hills" }] } };
  if (own.aborted) return { screen: { sign: "failure", text: "Failed" }, mood: "sad" };
  if (own.repliedAt !== undefined)
    return { screen: { sign: "success", text: own.isRead ? "Read" : "Saved" }, mood: "glad" };
  if (own.interruptedAt !== undefined) return { screen: { sign: "unknown", text: "No reply" }, mood: "sad" };
  return { screen: { sign: "waiting", text: "Wait" } };
}

function clientPhone(group: string, all: readonly Transaction[], view: SpannerView): Mark {
  const writes = [
    { type: "write", groups: group },
    { type: "write", groups: "A and B" },
  ];
  const name = clientOf(group);
  const node = contactIn(group, view);
  const isWriting = view.stateOf(node).task?.kind === "coordinate";
  const requests = isWriting ? writes : [...writes, { type: "update" }, { type: "read" }];
  // A row that another client has locked takes no writes, so a click then starts a read.
  const click = { label: name, prompt: isLocked(view.stateOf(node)) && !isWriting ? "Read" : "Write", node, requests };
  const own = all.findLast((one) => groupOf(one.node) === group);
  const look = { ...(group === "A" ? ann : ben), ...screenOf(own), spin: view.now / 20, width: 76, height: 100 };
  return phone(name, { ...look, click: view.live ? click : undefined });
}

function serverCard(id: NodeId, holds: Mark, view: SpannerView): Mark {
  const lock = lockText(id, view);
  const { schema } = view.stateOf(id).log;
  const bound = !view.rules.bound ? `, trusted to ± ${view.settings.epsilon} ms` : "";
  const clock = ignoresClock(view) ? "ignores its clock" : `clock ${describeClock(clockError(id, view))}${bound}`;
  const role = lock || (schema === null ? clock : `new schema from ${schema}`);
  return server(id, { name: `Server ${id}`, role, icon: lock ? "padlock" : undefined, nameAt: "above", holds });
}

function groupCard(group: string, line: Mark, showsStall: boolean, view: SpannerView): Mark {
  const { stateOf, now } = view;
  const members = membersOf(group, view);
  const leader = leaderOf(group, view);
  const replicas = members.map((id) => {
    const { log, lease } = stateOf(id);
    const entry = log.entries.at(-1);
    const leads = lease !== null && holdsLease(stateOf(id), id, now);
    const state = entry ? (entry.applied ? "final" : "pending") : "context";
    return members.length > 3
      ? cell(id, {
          text: id.slice(1),
          size: "tiny",
          tint: entry && clientOf(entry.id),
          state: leads ? "selected" : state,
        })
      : cell(id, {
          text: id,
          size: "small",
          icon: leads ? "crown" : "server",
          tint: entry && clientOf(entry.id),
          state,
        });
  });
  // A fresh lease would only distract from the timeline.
  const isFresh = leader === contactIn(group, view) && (showsStall || now < view.settings.lease / 10);
  const title = `Group ${group}: ${isFresh ? `${leader} leads, clock ${describeClock(clockError(leader, view))}` : leaseText(group, view)}`;
  if (members.length > 3) {
    const rows = [replicas.slice(0, 8), replicas.slice(8)].filter(({ length }) => length > 0);
    return column([...rows.map((marks) => row(marks, { gap: "tight" })), line], { title, gap: "tight" });
  }
  // In a triangle, every pair of replicas has a straight line for its messages.
  const corners = replicas.map((replica, at) => pin(at === 0 ? 0.2 : 0.8, [0.5, 0.1, 0.9][at] ?? 0, replica));
  const triangle = plot(`replicas ${group}`, corners, { width: 150, height: view.settings.groups === 1 ? 90 : 60 });
  return column([triangle, line], { title, gap: "tight", transposes: true });
}

// Chooses the two transactions that the picture compares by timestamp, and says what their order shows.

interface Stamped {
  readonly id: string;
  readonly at: number;
}
interface Comparison {
  /** In timestamp order. */
  readonly cells: readonly Stamped[];
  /** Whether the second began after the first had ended, and has the later timestamp. */
  readonly isInOrder?: boolean;
  readonly focus?: BoardFocus | undefined;
}

const byTimestamp = (cells: readonly Stamped[]): readonly Stamped[] => cells.toSorted((a, b) => a.at - b.at);
const stamped = ({ client, at }: CompletedOperation): Stamped => ({ id: client, at });

/** Returns the transactions that violate an invariant, if it is about their order. */
function evidenceFor(invariant: string, view: SpannerView): readonly Stamped[] | undefined {
  if (invariant === "external") {
    const found = findInversion(view);
    return found && [found.first, found.second].map(stamped);
  }
  if (invariant === "snapshot") {
    const found = findMissedWrite(view);
    if (found) return [found.read, found.write].map(stamped);
    const phantom = findPhantomVersion(clientEventsIn(view));
    return phantom && [stamped(phantom.read)];
  }
  const found = invariant === "lost" ? findLostUpdate(view) : invariant === "order" && findDecreasingEntries(view);
  return found ? [found.second, found.first] : undefined;
}

function timestampOrder(all: readonly Transaction[], shown: readonly Transaction[], view: SpannerView): Comparison {
  const evidence = view.violation && evidenceFor(view.violation.invariant, view);
  const latest = all
    .flatMap((one) => (one.timestamp === undefined || one.aborted ? [] : [{ ...one, at: one.timestamp }]))
    .slice(-2);
  // In free play, the run goes on after a violation, so the newest transaction joins its evidence.
  const newest = latest.slice(-1).filter(({ id }) => view.live && evidence && evidence.every((one) => one.id !== id));
  if (evidence) return { cells: byTimestamp([...evidence, ...newest]) };
  const [first, second] = latest;
  const cells = byTimestamp(latest);
  if (!first || first.isRead || first.repliedAt === undefined) return { cells };
  // The callout points into the write's timeline, which a later transaction in the same group takes over.
  const isReplyDrawn = first.repliedAt === view.now && shown.some(({ id }) => id === first.id);
  if (!second) return { cells, focus: isReplyDrawn ? replyFocus(first, view) : undefined };
  if (second.interruptedAt !== undefined) return { cells };
  if (!view.rules.start || second.isRead || first.repliedAt > second.invokedAt || second.at <= first.at)
    return { cells };
  const text = reasonForOrder(first, second, view);
  const focus = { on: [`stamp ${second.id}`], title: "Later write, later timestamp", text };
  return { cells, isInOrder: true, focus };
}

/** Says whether a write's timestamp had passed when its client got the reply. */
function replyFocus({ id, node, at }: Transaction & Stamped, { rules, now }: SpannerView): BoardFocus | undefined {
  const name = clientOf(id);
  const group = groupOf(node);
  if (!rules.start) return undefined;
  if (!rules.wait && at > now)
    return {
      on: [`stamp ${id}`, `flag ${group}`],
      title: `${name} is told too early`,
      text: `Timestamp ${at} is still in the future.`,
    };
  const text = `${name} hears back only once ${at} has passed.`;
  return rules.wait && rules.bound ? { on: [`reply ${group}`], title: "Commit wait is over", text } : undefined;
}

/** Says why a write that began after another had ended got the later timestamp. */
function reasonForOrder(first: Stamped, second: Transaction, view: SpannerView): string | undefined {
  const { rules, settings, nodes, stateOf } = view;
  if (rules.wait && rules.bound) return "Clocks disagree, so servers wait before confirming.";
  if (second.clock + settings.epsilon > first.at)
    return `When ${clientOf(second.id)} wrote, the top of ${second.node}'s interval was already past ${first.at}.`;
  const shared = nodes.find((node) =>
    [first, second].every(({ id }) => stateOf(node).log.entries.some((entry) => entry.id === id)),
  );
  return shared !== undefined && rules.monotonic
    ? `Both wrote to group ${groupOf(shared)}, whose timestamps only increase.`
    : undefined;
}

// One group on an axis of real time. Its TrueTime interval slides along the axis, a flag marks the timestamp, and the
// reply leaves once the interval has cleared the flag.

type Items = MarkList<Pin | Stroke>;

/** The stretch of real time that every group's timeline shows. */
interface Period {
  readonly axis: Extent;
  /** The present, or the last reply if no client is waiting. */
  readonly until: number;
  /** The transactions in the order in which they began, if the axis cannot show it, and otherwise empty. */
  readonly tied: readonly string[];
}

const rows = { flag: 0, clock: 1, client: 2, replication: 3 } as const;
const pole: Extent = [rows.flag, rows.clock + 0.5];
const rounded = (time: number): number => Number(time.toFixed(time < 1000 ? 1 : 0));
export const formatTime = (time: number): string =>
  time >= 1000 ? `${rounded(time / 1000)} s` : `${rounded(time)} ms`;
const shareOf = (duration: number, [from, to]: Extent): number => duration / (to - from);

/** Returns how far the middle of a replica's TT.now() is ahead of real time. */
export const clockError = (
  id: NodeId,
  { clocks, now, stateOf }: Pick<SpannerView, "clocks" | "now" | "stateOf">,
): number => (clocks[id] ?? now) - now + stateOf(id).ahead;

function periodOf(shown: readonly Transaction[], speakers: readonly NodeId[], view: SpannerView): Period {
  const { now, settings, steps, whole } = view;
  const unit = Math.max(settings.epsilon, 1);
  // A story opens at the time of its first step, so that the clocks show the numbers that it is about.
  const present = steps.length === 0 && !view.live ? (whole.steps[0]?.at ?? now) : now;
  const until = shown.length === 0 ? present : Math.max(...shown.map(({ repliedAt = now }) => repliedAt));
  const start = Math.min(until, ...shown.map(({ invokedAt }) => invokedAt));
  // Leave room for the replies that are about to come, so that the axis stands still while the intervals slide.
  const coming = shown.length === 0 ? [] : whole.steps.slice(steps.length, steps.length + 80);
  const replies = coming.filter(({ at, recorded }) => recorded.length > 0 && at < now + 20 * unit);
  const end = Math.max(start + unit, until, ...replies.map(({ at }) => at));
  const readings = speakers.flatMap((id) => {
    const own = shown.find(({ node }) => node === id);
    const reading = until + clockError(id, view);
    return [own?.clock ?? reading, own?.clockAtReply ?? reading];
  });
  const from = Math.min(start, Math.min(...readings) - unit);
  const to = Math.max(end, Math.max(...readings) + unit);
  const isTie = shown.length > 1 && shown.every(({ invokedAt }) => rounded(invokedAt) === rounded(start));
  const tied = isTie
    ? recentTransactions(view).flatMap(({ id }) => (shown.some((one) => one.id === id) ? id : []))
    : [];
  // The margins hold the labels at either end of a bar.
  return { axis: [from - (to - from) * 0.32, to + (to - from) * 0.32], until, tied };
}

/** Names the true time, and the round times that leave room for that label. */
function ticksOn({ axis: [from, to], until }: Period): readonly Tick[] {
  const power = 10 ** Math.floor(Math.log10((to - from) / 4));
  const step = power * ([1, 2, 5].find((factor) => factor * power * 6 >= to - from) ?? 10);
  const round = Array.from({ length: 7 }, (_, nth) => (Math.ceil(from / step) + nth) * step)
    .filter((at) => at >= 0 && at > from + (to - from) / 8 && at < to - (to - from) / 12)
    .filter((at) => Math.abs(at - until) > (to - from) * 0.28)
    .map((at) => ({ at, text: `${at} ms` }));
  return [...round, { at: until, text: `true time ${rounded(until)}` }].toSorted((a, b) => a.at - b.at);
}

/** Draws the interval as it is now or was at the reply, and beside it the one that the timestamp came from. */
function clockItems(id: NodeId, own: Transaction | undefined, { axis, until }: Period, view: SpannerView): Items {
  const group = groupOf(id);
  const { epsilon } = view.settings;
  // An interval is rounded outwards, so that its end is the timestamp that a write takes from it.
  const band = (name: string, verb: string, middle: number, state: CellMark["state"]): Pin => {
    const earliest = middle - epsilon;
    const latest = maxTimestamp(middle + epsilon);
    // An interval that reaches back before the start of the run is given by its width.
    const width = `± ${epsilon} ms`;
    const from = Math.floor(earliest);
    const words =
      earliest < 0
        ? { text: width, short: width }
        : { text: `${verb} ${from} to ${latest}`, short: `${from}–${latest}` };
    const look = { state, tint: clientOf(group), size: "small" } as const;
    return pin(
      [earliest, latest],
      rows.clock,
      cell(`${name} ${group}`, { ...look, ...(shareOf(2 * epsilon, axis) > 0.15 && words) }),
    );
  };
  const middle = own?.clockAtReply ?? until + clockError(id, view);
  const first = own && middle - epsilon >= maxTimestamp(own.clock + epsilon) ? own.clock : undefined;
  const verb = (own?.repliedAt ?? until) >= view.now ? "says" : first === undefined ? "said" : "then";
  return [
    first !== undefined && band("first interval", "said", first, "empty"),
    band("interval", verb, middle, "context"),
    pin(
      (first ?? middle) - epsilon - (axis[1] - axis[0]) / 80,
      rows.clock,
      label(`clock ${group}`, `${id}'s clock`, { align: "end" }),
    ),
  ];
}

function flagItems(id: NodeId, own: Transaction | undefined, { axis }: Period, view: SpannerView): Items {
  const group = groupOf(id);
  const entry = view.stateOf(id).log.entries.findLast(({ at }) => at > axis[0]);
  const tint = own ? clientOf(own.id) : entry && clientOf(entry.id);
  const at = own ? own.timestamp : entry?.at;
  if (at === undefined || own?.aborted) return [];
  const x = clamp(at, ...axis);
  const text = own?.isRead ? `reads as of ${at}` : `${ignoresClock(view) ? "own counter:" : "timestamp"} ${at}`;
  return [
    x === at && upright(`pole ${group}`, x, pole, { tint, style: "thick" }),
    pin(x, rows.flag, cell(`flag ${group}`, { text, icon: "flag", size: "small", tint })),
  ];
}

/** Draws a write's commit wait or, if there is none, the time until the reply. */
function clientItems(own: Transaction, { axis, until, tied }: Period, { live, rules, settings }: SpannerView): Items {
  const { node, isRead, invokedAt, clock, timestamp, repliedAt, aborted, interruptedAt } = own;
  const endedAt = repliedAt ?? interruptedAt ?? until;
  const group = groupOf(node);
  const name = clientOf(node);
  const gap = (axis[1] - axis[0]) / 80;
  const isCommitWait = timestamp !== undefined && !isRead && !aborted && rules.wait;
  const waitEnd = isCommitWait ? Math.min(invokedAt + timestamp + settings.epsilon - clock, endedAt) : endedAt;
  const words = isCommitWait
    ? {
        text: `waits for ${timestamp} to pass`,
        short: shareOf(waitEnd - invokedAt, axis) > 0.25 ? `waits for ${timestamp}` : "waits",
      }
    : isRead
      ? { text: "waits" }
      : { text: "in progress", short: "" };
  const state = repliedAt === undefined && (until <= waitEnd || interruptedAt !== undefined) ? "pending" : "final";
  const atOnce = shareOf(axis[1] - invokedAt, axis) > (live ? 0.45 : 0.35) ? "and is told at once" : "told";
  const asks = `${name} ${isRead ? "reads" : "writes"}${[" first", " next"][tied.indexOf(own.id)] ?? ""}`;
  const reply = aborted ? "aborted" : repliedAt === invokedAt ? atOnce : `${name} is told`;
  return [
    upright(`arrival ${group}`, invokedAt, [rows.client - 0.5, rows.client + 0.4], { style: "strong" }),
    pin(invokedAt - gap, rows.client, label(`asks ${group}`, asks, { tone: "strong", align: "end" })),
    waitEnd > invokedAt &&
      pin(
        [invokedAt, waitEnd],
        rows.client,
        cell(`wait ${group}`, {
          tint: name,
          state,
          size: "small",
          ...(shareOf(waitEnd - invokedAt, axis) > 0.1 && words),
        }),
      ),
    isCommitWait &&
      waitEnd > invokedAt &&
      shareOf(endedAt - waitEnd, axis) > 0.3 &&
      pin(
        waitEnd + gap,
        rows.client,
        label(`waited ${group}`, `commit wait: ${formatTime(waitEnd - invokedAt)}`, { align: "start" }),
      ),
    repliedAt !== undefined &&
      pin(repliedAt + gap, rows.client, label(`reply ${group}`, reply, { tone: "strong", align: "start" })),
    repliedAt === undefined &&
      interruptedAt !== undefined &&
      pin(interruptedAt + gap, rows.client, label(`reply ${group}`, "is never told", { tone: "bad", align: "start" })),
  ];
}

function replicationItems({ node, chosen, replicated }: Transaction, { axis, until }: Period): Items {
  if (chosen === undefined) return [];
  const group = groupOf(node);
  const tint = clientOf(node);
  const end = replicated ?? until;
  const text = replicated === undefined ? "in progress" : `takes ${formatTime(replicated - chosen)}`;
  const isLong = shareOf(end - chosen, axis) > 0.4;
  const state = replicated === undefined ? "pending" : "final";
  return [
    pin(
      chosen - (axis[1] - axis[0]) / 80,
      rows.replication,
      label(`replicating ${group}`, "Replication", { tone: "strong", align: "end" }),
    ),
    pin(
      [chosen, end],
      rows.replication,
      cell(`replication ${group}`, { text: isLong ? text : "", tint, state, size: "small" }),
    ),
    !isLong &&
      pin(
        end + (axis[1] - axis[0]) / 80,
        rows.replication,
        label(`replicated ${group}`, text, { align: "start", width: 2 }),
      ),
  ];
}

/** Marks the safe time of a follower that is holding a read back. */
function safeTimeItems(id: NodeId, { axis }: Period, { stateOf }: SpannerView): Items {
  const { waiting, log, vote } = stateOf(id);
  if (waiting.length === 0 || vote.to === id || log.entries.some(({ applied }) => !applied)) return [];
  const text = `${id} is up to date only as far as ${log.passed}`;
  return [
    pin(
      axis[0],
      rows.replication,
      label(`safe time ${id}`, text, { icon: "clock", width: 2.6, tone: "strong", align: "start" }),
    ),
  ];
}

/** Shows what is left of the lease that a replica has to wait out before it can stand for election. */
function leaseItems(id: NodeId, { axis }: Period, { stateOf, now }: SpannerView): Items {
  const { replacing, vote } = stateOf(id);
  if (!replacing || vote.to === id || vote.until <= now) return [];
  const text = `${vote.to}'s lease runs for another ${formatTime(vote.until - now)}`;
  return [pin(axis, rows.replication, cell(`lease ${id}`, { text, icon: "crown", size: "small", state: "pending" }))];
}

/** Describes a replica's lock and who waits for it, or returns "" if the row is free. */
function lockText(id: NodeId, { stateOf }: SpannerView): string {
  const { task, holder, queue, waiting } = stateOf(id);
  const owner = holder ?? (task?.kind === "take part" ? task : undefined);
  const waiter = queue[0] ?? waiting[0];
  return owner ? `locked for ${transactionName(owner.id)}${waiter ? `; ${clientOf(waiter.id)} waits` : ""}` : "";
}

/** Draws the timeline of a group as the replica `id` sees it. `own` is the latest transaction that began there. */
function timeline(id: NodeId, own: Transaction | undefined, period: Period, view: SpannerView): PlotMark {
  const { nodes, settings } = view;
  const group = groupOf(id);
  const isReplicated = nodes.length > settings.groups;
  const isLast = groupOf(nodes.at(-1) ?? "") === group;
  const bottom = (isReplicated ? rows.replication : rows.client) + 0.5;
  const lock = isReplicated && own?.chosen === undefined ? lockText(id, view) : "";
  // The line of true time stops short of an earlier reply's label.
  const isOver = (own?.repliedAt ?? Infinity) < period.until;
  const items = [
    upright(`true time ${group}`, period.until, [-0.5, isOver ? pole[1] : bottom], { style: "dashed" }),
    ...flagItems(id, own, period, view),
    ...clockItems(id, own, period, view),
    ...(own ? clientItems(own, period, view) : []),
    ...(own && isReplicated ? replicationItems(own, period) : []),
    ...(own ? safeTimeItems(id, period, view) : leaseItems(id, period, view)),
    lock !== "" &&
      pin(
        period.axis[0],
        rows.replication - 0.1,
        label(`lock ${group}`, lock, { icon: "padlock", width: 2.6, tone: "strong", align: "start" }),
      ),
  ];
  return plot(`timeline ${group}`, items, {
    x: period.axis,
    y: [-0.5, bottom],
    xTicks: isLast ? ticksOn(period) : undefined,
    width: isReplicated ? 350 : 390,
    height: (settings.groups === 1 ? 170 : isReplicated ? 100 : 78) + (isLast ? 22 : 0),
  });
}

// A write whose leader has crashed, on an axis of seconds.

interface Stall {
  readonly write: Transaction;
  readonly crashedAt: number;
  /** When the crashed leader's lease ends. */
  readonly expiresAt: number;
  /** The successor's step that committed the write. */
  readonly commit: { readonly node: NodeId | undefined; readonly at: number } | undefined;
}

/** Returns the stall of the latest write, in a story about one group. Two groups share an axis of milliseconds. */
function stallOf(all: readonly Transaction[], { live, rules, settings, steps }: SpannerView): Stall | undefined {
  const write = all.at(-1);
  if (live || !rules.leases || settings.groups > 1 || !write || write.isRead) return undefined;
  if (write.replicated === undefined || write.repliedAt !== undefined) return undefined;
  const crash = steps.findLast(({ kind, node }) => kind === "crash" && node === write.node);
  const expiresAt = crash?.before[write.node]?.lease?.to;
  if (!crash || expiresAt === undefined || expiresAt - crash.at < 1000) return undefined;
  const commit = steps.find(({ states }) =>
    Object.values(states).some(({ log }) => log.entries.some(({ id, applied }) => id === write.id && applied)),
  );
  return commit && commit.at < expiresAt ? undefined : { write, crashedAt: crash.at, expiresAt, commit };
}

const formatSeconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

function stallTimeline({ write, crashedAt, expiresAt, commit }: Stall, { now }: SpannerView): PlotMark {
  const length = expiresAt - crashedAt;
  const marker = (id: string, at: number, text: string): Items => [
    upright(`${id} line`, at, [0.3, 2.4], { style: "strong" }),
    pin(at, 0, label(id, text, { tone: "strong" })),
  ];
  const isOver = now >= expiresAt;
  const lease = cell("old lease", {
    text: `${formatSeconds(length)}: waiting for ${write.node}'s lease to end`,
    short: `${write.node}'s lease: ${formatSeconds(length)}`,
    size: "small",
    state: isOver ? "context" : "pending",
  });
  const waiting = cell("stalled write", {
    text: `${transactionName(write.id)} ${commit ? "was" : "is"} stalled`,
    size: "small",
    tint: clientOf(write.id),
    state: commit ? "final" : "pending",
  });
  const items = [
    ...marker("crash", crashedAt, `${write.node} crashes`),
    ...(isOver ? marker("expiry", expiresAt, commit ? `${commit.node} commits` : "lease ends") : []),
    pin([crashedAt, expiresAt], 1, lease),
    pin([crashedAt, commit?.at ?? expiresAt], 2, waiting),
  ];
  return plot("stall", items, {
    x: [crashedAt - length / 5, expiresAt + length / 5],
    y: [-0.5, 2.6],
    xTicks: [0, length / 2, length].map((since) => ({ at: crashedAt + since, text: formatSeconds(since) })),
    width: 350,
    height: 192,
  });
}

const describeStall = ({ write, crashedAt, expiresAt, commit }: Stall): string =>
  `${write.node} crashed with ${formatSeconds(expiresAt - crashedAt)} of its lease left. ` +
  (commit ? `${commit.node} then committed ${transactionName(write.id)}.` : `${transactionName(write.id)} is stalled.`);
