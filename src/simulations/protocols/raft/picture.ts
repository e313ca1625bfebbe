// Raft's picture. Each server is its log (Figures 6 to 8), and a message rests against the entry that it is compared
// with. The client's receipts are above the logs.
import {
  type Board,
  type BoardFocus,
  type CellMark,
  clamp,
  draw,
  type LogsRow,
  type LogsMark,
  type NodeId,
  type View,
} from "../lab-kit";
import { cardsOf } from "./cards";
import { settledTerm } from "./elections";
import {
  clientMark,
  columnsMax,
  entryContent,
  entryId,
  entryName,
  longestLog,
  namedColumnsMax,
  snapshotContent,
  tintOf,
  type Span,
} from "./marks";
import { nextWrite } from "./play";
import { timers } from "./protocol";
import { operationsOf, receipts } from "./receipts";
import {
  clientId,
  type Entry,
  hasTypedLogs,
  initialCommitIndex,
  isCommand,
  isMember,
  isQuorum,
  isSameEntry,
  isServer,
  isUpToDate,
  lastPosition,
  leadersIn,
  type Message,
  type NamedServer,
  nextCommand,
  type RaftNode,
  type RaftTypes,
  serverAt,
  serversIn,
} from "./state";
import { isFigureRepaired, statusOf } from "./status";

const { board, callout, cell, column, disc, label, logs, person } = draw;

type States = Readonly<Record<string, RaftNode>>;
type RaftView = View<RaftTypes>;

const legend = [
  { state: "pending", text: "stored" },
  { state: "final", text: "known to be committed" },
] as const;

const latestTerm = (states: States): number =>
  Math.max(
    ...Object.values(states)
      .filter(isServer)
      .map(({ currentTerm: term }) => term),
  );

/** A story about the order of one leader's entries has no use for terms and timers. */
const isPlain = (view: RaftView): boolean => !view.live && view.peak(latestTerm) === 1 && view.peak(longestLog) > 2;

const newestLeaders = (view: RaftView): readonly NamedServer[] =>
  leadersIn(view).toSorted((a, b) => b.currentTerm - a.currentTerm);

function spanOf(view: RaftView): Span {
  // Free play scrolls rather than shrinks, so that each entry keeps the name that the text uses for it.
  const keepsNames = view.live && !view.violation && view.settings.logs === "empty";
  const columns = clamp(view.peak(longestLog), 3, keepsNames ? namedColumnsMax - 1 : columnsMax);
  const size = columns > namedColumnsMax || hasTypedLogs(view) ? "tiny" : "medium";
  return { columns, size, skipped: Math.max(longestLog(view.states) - columns, 0) };
}

export function picture(_: States, view: RaftView): Board<Message> {
  const span = spanOf(view);
  const servers = serversIn(view);
  const overwritten = overwrittenIn(view);
  const rows = servers.map((server) => logRow(server, span, overwritten, view));
  // Once Figure 7 has been repaired, the struck-out entries are the evidence, and they need the room.
  const isRepaired = isFigureRepaired(view);
  const evidence = isRepaired ? [] : cardsOf(span, view);
  const cards = evidence.map(({ card }) => card);
  const ids = new Set(
    [
      ...rows.flatMap(({ note, cells, status }) => [note, ...cells, status]),
      ...cards.flatMap((card) => [card, card.status, ...(card.cells ?? [])]),
    ].flatMap((mark) => (mark && "id" in mark ? mark.id : [])),
  );
  const hasEntries = view.live || view.peak(longestLog) > 0;
  const root = logs(rows, {
    ...ruler(span, rows, view),
    client: clientOf(view),
    wideMargin: view.live,
    cards,
    legend: hasEntries && !isPlain(view) && view.nodes.length <= 5 ? legend : undefined,
  });
  const focus = looseMajority(view);
  const note = callout(focus?.on.every((id) => ids.has(id)) ? focus : undefined);
  const verdicts = cards.flatMap(({ text, from, to, verdict }) =>
    verdict ? `${text} from ${from} to ${to.join(" and ")}: ${verdict.text}.` : [],
  );
  return board(view.live ? root : column([root, note], { gap: "tight" }), {
    comparisons: evidence.map(({ comparison }) => comparison?.between.every((id) => ids.has(id)) && comparison),
    message: (message, from) => ({
      quiet: isRoutine(message) || (view.live && isForPastElection(message, serverAt(view, from))),
      hidden:
        isRepaired ||
        (message.type === "Appended" &&
          isPlain(view) &&
          message.index <= (newestLeaders(view)[0]?.executed.length ?? 0)),
    }),
    description: [...servers.map((server) => describeServer(server, span, view)), ...verdicts].join(" "),
  });
}

const isRoutine = (message: Message): boolean =>
  message.type === "Appended" || (message.type === "AppendEntries" && message.entries.length === 0);

const isForPastElection = (message: Message, sender: ReturnType<typeof serverAt>): boolean =>
  message.type === "RequestVote" && !(sender?.role === "candidate" && sender.currentTerm === message.term);

function describeServer({ id, role, currentTerm: term, log }: NamedServer, span: Span, view: RaftView): string {
  const entries = log
    .slice(span.skipped)
    .map((entry) => (span.size === "tiny" ? `term ${entry.term}` : `${entryName(entry)} from term ${entry.term}`));
  const committed = Math.min(Math.max(appliedBy(id, view).length, initialCommitIndex(view)), log.length);
  const contents = `${committed} of ${log.length} entries committed. Its log shows ${entries.join(", ")}`;
  const condition = view.down.includes(id) ? "down" : `a ${role}`;
  return `${id} is ${condition} in term ${term}, with ${log.length > 0 ? contents : "an empty log"}.`;
}

/** Numbers the columns, and counts the copies of the latest leader's last command until every server has applied it. */
function ruler(
  { columns, skipped }: Span,
  rows: readonly LogsRow[],
  view: RaftView,
): Pick<LogsMark, "heads" | "lit" | "summary"> {
  const heads = Array.from({ length: columns }, (_, at) => {
    const id = `index ${skipped + at + 1}`;
    const short = `${skipped + at + 1}`;
    return label(id, id, { short });
  });
  const servers = serversIn(view);
  const [leader] = newestLeaders(view);
  // Rows of tiny cells may have no room for each server's term.
  if (leader && columns > namedColumnsMax) return { heads, summary: label("term", `term ${leader.currentTerm}`) };
  const index = leader?.log.length ?? 0;
  const entry = leader?.log.at(-1);
  const isSettled = index <= initialCommitIndex(view) || servers.every(({ executed }) => executed.length >= index);
  const hasOtherNews =
    view.violation ??
    (view.operations.at(-1)?.kind === "read" || rows.some(({ cells }) => cells.some((one) => one.replaced)));
  if (!entry || !isCommand(entry) || isSettled || hasOtherNews) return { heads };
  const copies = `${servers.filter(({ log }) => isSameEntry(log[index - 1], entry)).length} of ${servers.length}`;
  const summary = label("copies", `${entryName(entry)} is on ${copies}`, { short: copies, tint: tintOf(entry.term) });
  return { heads, summary, lit: [`index ${index}`] };
}

function roleOf(server: NamedServer, view: RaftView): string {
  const { id, role, preVotes } = server;
  if (view.down.includes(id)) return "crashed";
  if (role !== "follower") return role;
  if (view.nodes.indexOf(id) >= view.settings.members) return "newcomer";
  if (!isMember(id, server, view)) return "removed";
  // A restart explains how a server answers the next candidates, so their requests leave the label in place.
  const latest = view.steps.findLast((step) => step.node === id && step.message?.type !== "RequestVote");
  const hasRestarted = view.steps.some(({ kind, node }) => kind === "restart" && node === id);
  if (latest?.kind === "restart" || (view.switched === "disk" && hasRestarted)) return "restarted";
  return preVotes ? "pre-vote" : role;
}

function logRow(server: NamedServer, span: Span, overwritten: ReadonlyMap<string, Entry>, view: RaftView): LogsRow {
  const { id, role, currentTerm: term } = server;
  const hasTerms = !isPlain(view);
  const hasTimer = hasTerms && (span.size !== "tiny" || view.live || term > settledTerm(view));
  const cells = Array.from({ length: span.columns }, (_, at): CellMark => {
    const index = span.skipped + at + 1;
    const old = overwritten.get(entryId(id, index));
    const replaced = old && entryContent(old, span);
    return { ...logCell(server, index, span, view), ...repairLook(server, index - 1, view), replaced };
  });
  return {
    head: disc(id, {
      role: roleOf(server, view),
      tint: tintOf(term),
      leads: role === "leader",
      timer: hasTimer ? timers.election : undefined,
    }),
    note: hasTerms ? label(`${id} term`, `term ${term}`, { tint: tintOf(term) }) : undefined,
    cells,
    status: statusOf(server, span, view),
  };
}

/** A crash erases the state machine, but what the server had committed stays marked until it restarts. */
function appliedBy(id: NodeId, view: RaftView): NamedServer["executed"] {
  const crash = view.down.includes(id)
    ? view.steps.findLast(({ kind, node }) => kind === "crash" && node === id)
    : undefined;
  const state = crash?.before[id] ?? view.stateOf(id);
  return isServer(state) ? state.executed : [];
}

function logCell({ id, log, snapshot = 0 }: NamedServer, index: number, span: Span, view: RaftView): CellMark {
  const { size } = span;
  const entry = log[index - 1];
  if (!entry) return cell(entryId(id, index), { size, state: "empty" });
  if (index <= snapshot)
    return cell(entryId(id, index), { size, ...snapshotContent(log.slice(0, snapshot), index, span) });
  const executed = appliedBy(id, view);
  const isCommitted = index <= initialCommitIndex(view) || isSameEntry(entry, executed[index - 1]);
  const serial = entry.serial === undefined ? "" : `#${entry.serial}, `;
  // A crashed server's cells are pale, so a violation that rests on one of them needs the word.
  const isEvidence = isCommitted && view.down.includes(id) && view.violation?.on.includes(entryId(id, index));
  const detail = isEvidence ? "applied" : `${serial}term ${entry.term}`;
  return cell(entryId(id, index), {
    ...entryContent(entry, span),
    detail: size === "tiny" || isPlain(view) ? undefined : detail,
    size,
    state: executed[index - 1]?.skipped ? "discarded" : isCommitted ? "final" : "pending",
  });
}

/** Returns the latest entry that a leader's message has removed from each cell, by the cell's id. */
function overwrittenIn({ steps, stateOf }: RaftView): ReadonlyMap<string, Entry> {
  const overwritten = new Map<string, Entry>();
  for (const step of steps) {
    const { node = "", message } = step;
    if (message?.type !== "AppendEntries" && message?.type !== "InstallSnapshot") continue;
    const [before = [], after = []] = [step.before[node], step.stateOf(node)].map(logOf);
    if (before === after) continue;
    for (const [at, entry] of before.entries())
      if (!isSameEntry(entry, after[at]) && !isSameEntry(entry, logOf(stateOf(node))?.[at]))
        overwritten.set(entryId(node, at + 1), entry);
  }
  return overwritten;
}

const logOf = (state: RaftNode | undefined): readonly Entry[] | undefined =>
  state && "log" in state ? state.log : undefined;

/** In Figure 7, marks how a log that has yet to be repaired differs from the leader's at one position. */
function repairLook({ log, currentTerm: term }: NamedServer, at: number, view: RaftView): Partial<CellMark> {
  const [leader, rival] = view.settings.logs === "figure 7" ? leadersIn(view) : [];
  if (!leader || rival || leader.currentTerm < term) return {};
  if (log.length === leader.log.length && log.at(-1)?.term === leader.log.at(-1)?.term) return {};
  const own = log[at];
  const wanted = leader.log[at];
  if (!own) return wanted ? { text: "+", state: "empty" } : { state: "unused" };
  return isSameEntry(own, wanted) ? {} : { state: "wrong", tint: undefined };
}

/** Draws the retrying client, or else one person who stands for all the one-off clients. */
function clientOf(view: RaftView): LogsMark["client"] {
  const id = clientMark(view);
  // Figure 7 needs the room for its logs.
  const isNeeded = operationsOf(view.whole, view).some(
    ({ kind }) => kind === "read" || view.settings.logs !== "figure 7",
  );
  if (id !== clientId && !view.live && !isNeeded) return undefined;
  const look = { name: "Client", face: "curls" } as const;
  // The button writes to the first of these, which must not be a deposed leader.
  const leaders = newestLeaders(view);
  const node = leaders.map((one) => one.id);
  if (view.live && id !== clientId) {
    // Without a leader, the client may still try another server, and be turned away.
    const click = {
      label: "Write a value",
      prompt: "Write",
      node: [...new Set([...node, ...view.nodes])],
      requests: [nextWrite(view)],
    };
    return {
      head: person(id, look),
      marks: [
        cell("write", { state: "unused", size: "small", width: 1.6, click }),
        ...receipts(view.violation ? 2 : 1, view),
      ],
    };
  }
  const marks = receipts(3, view);
  const requests = leaders.map(({ currentTerm: term, log }) => ({ type: "write", command: nextCommand(term, log) }));
  const mood = marks.some((mark) => mark.kind === "message" && mark.wrong) ? "shocked" : undefined;
  return {
    head: person(id, { ...look, mood, click: id === clientId ? undefined : { label: "Client", node, requests } }),
    marks,
  };
}

/** Figure 8: an old entry on a majority is not safe while a server that lacks it can still be elected. */
function looseMajority(view: RaftView): BoardFocus | undefined {
  const servers = serversIn(view);
  const [leader] = newestLeaders(view);
  const { index, term } = lastPosition(leader?.log ?? []);
  if (!leader || index <= leader.executed.length || term === leader.currentTerm) return undefined;
  const holders = servers.filter(({ log }) => log[index - 1]?.term === term).map(({ id }) => id);
  const votersFor = ({ log }: NamedServer): readonly NodeId[] =>
    servers.filter((voter) => isUpToDate(lastPosition(log), lastPosition(voter.log))).map(({ id }) => id);
  const rival = servers.find((server) => !holders.includes(server.id) && isQuorum(votersFor(server), server, view));
  if (!rival || !isQuorum(holders, leader, view)) return undefined;
  return {
    on: [entryId(leader.id, index), entryId(rival.id, index)],
    title: "On a majority, yet not committed",
    text: `It is from term ${term}. ${rival.id} can still win and overwrite it.`,
  };
}
