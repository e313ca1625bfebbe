// A column for each server. The histories that the latest leader chose from lie above those of its own epoch.
// In free play, each column is the server's log instead.
import {
  type Board,
  type BoardClick,
  type BoardComparison,
  type BoardFocus,
  clamp,
  draw,
  type GridRow,
  joinList,
  type Mark,
  type NodeId,
  type View,
} from "../lab-kit";
import { findBrokenLink, lostAt } from "./properties";
import {
  balanceBefore,
  epochTint,
  euros,
  formatZxid,
  hasSameZxid,
  type History,
  initialBalance,
  type Message,
  paymentAmount,
  type Server,
  type Transaction,
  type ZabTypes,
} from "./state";
import { nextPayment } from "./play";

const { board, callout, cell, column, grid, label, person, row, server, space } = draw;

type Facts = View<ZabTypes>;
type States = Readonly<Record<NodeId, Server>>;
type Band = "old" | "new";

const CELL_WIDTH = 1.7;
const HEAD_WIDTH = 0.85;

const slot = (node: NodeId, band: Band, at: number) => `${node} ${band} ${at}`;
const balanceOf = ({ balance }: Transaction) => euros(balance);
const isSame = (a: History, b: History) => a.length === b.length && a.every((one, at) => hasSameZxid(one, b[at]));

const latestEpochIn = (states: States): number => Math.max(...Object.values(states).map(({ accepted }) => accepted));

/** Returns the epoch of the lower band: the latest that has begun in this run, or else the next. */
function newEpochIn(states: States, { settings, live, whole }: Facts): number {
  if (settings.histories !== "empty") return Math.max(latestEpochIn(states), 3);
  // In a story with a second leader, the first leader's histories belong in the upper band from the start.
  const hasSecondLeader = !live && latestEpochIn(whole.states) > 1;
  return Math.max(latestEpochIn(states), hasSecondLeader ? 2 : 1);
}

/** Returns a server's history before it accepted the new epoch, or since. */
function historyIn(band: Band, node: NodeId, view: Facts): History {
  const { accepted, history } = view.stateOf(node);
  const epoch = newEpochIn(view.states, view);
  if (accepted < epoch) return band === "old" ? history : [];
  if (band === "new") return history;
  return view.steps.find(({ stateOf }) => stateOf(node).accepted === epoch)?.before[node]?.history ?? [];
}

function leaderIn(view: Facts) {
  const leaders = view.nodes.flatMap((node) => {
    const { leads } = view.stateOf(node);
    return leads && leads.phase > 0 ? [{ node, ...leads }] : [];
  });
  return leaders.toSorted((a, b) => b.epoch - a.epoch)[0];
}

/** Returns the follower whose history the leader took in place of its own, until later transactions scroll it away. */
function adoptionIn(view: Facts) {
  const leader = leaderIn(view);
  const step = leader && view.steps.find(({ stateOf }) => stateOf(leader.node).accepted === leader.epoch);
  if (leader?.epoch !== newEpochIn(view.states, view) || step?.envelope?.message.type !== "ACK-E") return undefined;
  const own = step.previous.stateOf(leader.node);
  const { history } = step.stateOf(leader.node);
  if (view.stateOf(leader.node).history.length > Math.max(history.length, 2)) return undefined;
  const [source] = [...(own.leads?.followers ?? []), { id: step.envelope.from, report: step.envelope.message }]
    .flatMap(({ id, report }) => (report && isSame(report.history, history) ? [{ id, ...report }] : []))
    .toSorted((a, b) => b.accepted - a.accepted);
  if (!source || isSame(own.history, history)) return undefined;
  const isLater = view.rules.epoch && source.accepted > own.accepted;
  return {
    from: source.id,
    to: leader.node,
    history,
    isLater,
    isShorter: history.length < own.history.length,
    isOlder: source.accepted < own.accepted,
  };
}

function focusOf(view: Facts): BoardFocus | undefined {
  const adoption = view.rules.epoch && view.rules.whole && view.rules.promise && adoptionIn(view);
  if (!adoption) return undefined;
  const title = adoption.isLater
    ? `The newest history wins${adoption.isShorter ? ", not the longest" : ""}`
    : "Within an epoch, the longest wins";
  // In free play the callout has no room of its own, so it goes above the leader, clear of the logs.
  return { on: view.live ? [adoption.to] : [], title, text: "It has every confirmed payment." };
}

/** Draws the last `count` positions of the histories in one band. */
function bandRows(band: Band, count: number, size: "small" | "medium", head: string, view: Facts): GridRow[] {
  const first = Math.max(count, ...view.nodes.map((node) => historyIn(band, node, view).length)) - count;
  const committed = Object.values(view.states).flatMap(({ delivered }) => delivered);
  const refusal = band === "old" ? refusalIn(view) : undefined;
  return Array.from({ length: count }, (_, at) => ({
    head:
      at === 0
        ? label(`${band} ${at}`, head, { short: band, detail: `slot ${first + 1}`, width: HEAD_WIDTH })
        : label(`${band} ${at}`, `slot ${first + at + 1}`, { width: HEAD_WIDTH }),
    size,
    cells: view.nodes.map((node) => {
      const id = slot(node, band, at);
      const one = historyIn(band, node, view)[first + at];
      if (at === 0 && refusal?.to === node)
        return cell(id, {
          size,
          width: CELL_WIDTH,
          state: "empty",
          text: "ignored",
          detail: `promised ${refusal.promised}`,
        });
      if (!one) {
        const { accepted } = view.stateOf(node);
        if (band === "old" || at > 0 || accepted < Math.max(newEpochIn(view.states, view), 2))
          return cell(id, { size, width: CELL_WIDTH, state: "unused" });
        const lost = lostAt(view)?.lost;
        return cell(id, {
          size,
          width: CELL_WIDTH,
          state: lost ? "wrong" : "empty",
          text: lost ? `no ${balanceOf(lost)}` : "empty",
        });
      }
      const isConfirmed = committed.some((other) => hasSameZxid(one, other));
      const isKept = hasSameZxid(one, view.stateOf(node).history[first + at]);
      return cell(id, {
        size,
        width: CELL_WIDTH,
        state: !isKept ? "discarded" : isConfirmed ? "final" : "pending",
        text: `${euros(balanceBefore(one))} → ${balanceOf(one)}`,
        short: `${one.balance}`,
        detail: size === "small" ? undefined : `${formatZxid(one)}, ${isConfirmed ? "confirmed" : "unconfirmed"}`,
        tint: epochTint(one.epoch),
      });
    }),
  }));
}

const LOG_ROWS = 3;

/** Draws the end of each server's log. The first row of a longer log counts the entries that are left out. */
function logRows({ nodes, stateOf, states }: Facts): GridRow[] {
  const committed = Object.values(states).flatMap(({ delivered }) => delivered);
  return Array.from({ length: LOG_ROWS }, (_, at) => ({
    head: label(`log ${at}`, at === 0 ? "Log" : "", { tone: "strong", width: 0.4 }),
    size: "small",
    cells: nodes.map((node) => {
      const id = `${node} log ${at}`;
      const { history } = stateOf(node);
      const skipped = Math.max(history.length - LOG_ROWS, 0);
      if (at === 0 && skipped > 0)
        return cell(id, { size: "small", state: "empty", text: `${skipped + 1} earlier`, short: `+${skipped + 1}` });
      const one = history[skipped + at];
      if (!one) return cell(id, { size: "small", state: "unused" });
      return cell(id, {
        size: "small",
        state: committed.some((other) => hasSameZxid(one, other)) ? "final" : "pending",
        text: `epoch ${one.epoch}: ${balanceOf(one)}`,
        short: balanceOf(one),
        tint: epochTint(one.epoch),
      });
    }),
  }));
}

/** Draws the latest epoch that each server has promised to follow. */
const promiseRow = ({ nodes, stateOf }: Facts): GridRow => ({
  head: label("promises", "Promise", { short: "", tone: "strong", width: HEAD_WIDTH }),
  size: "small",
  cells: nodes.map((node) => {
    const { promised } = stateOf(node);
    const look =
      promised === 0
        ? ({ state: "unused" } as const)
        : ({ state: "context", text: `epoch ${promised}`, short: `${promised}`, icon: "padlock" } as const);
    return cell(`${node} promise`, {
      ...look,
      tint: epochTint(promised),
      shape: "pill",
      size: "small",
      width: CELL_WIDTH,
    });
  }),
});

/** Draws the balance that each leader has delivered, which may lag behind its history. */
const accountRow = ({ nodes, stateOf }: Facts): GridRow => ({
  head: label("accounts", "Account", { short: "€", tone: "strong", width: HEAD_WIDTH }),
  cells: nodes.map((node) =>
    cell(`${node} account`, {
      text: stateOf(node).leads ? euros(stateOf(node).delivered.at(-1)?.balance ?? initialBalance) : undefined,
      state: stateOf(node).leads ? "selected" : "unused",
      shape: "pill",
      size: "small",
      width: CELL_WIDTH,
    }),
  ),
});

/** Returns the latest proposal that has bounced off a promise, if it was for the receiver's empty first slot. */
function refusalIn(view: Facts) {
  if (!view.rules.promise || view.live) return undefined;
  const refusals = view.steps.flatMap(({ message, envelope, stateOf }) => {
    if (message?.type !== "PROPOSE" || !envelope) return [];
    const { promised } = stateOf(envelope.to);
    const isFirst =
      isSame(historyIn("old", envelope.from, view), [message.transaction]) &&
      historyIn("old", envelope.to, view).length === 0;
    return promised > message.epoch && isFirst ? { ...envelope, ...message.transaction, promised } : [];
  });
  return refusals.at(-1);
}

/** Marks a new history whose second balance was not computed from its first. */
const mismatchesIn = (view: Facts): readonly BoardComparison[] =>
  view.nodes.flatMap((node) => {
    const [first, second, third] = historyIn("new", node, view);
    if (view.live || !first || !second || third || balanceBefore(second) === first.balance) return [];
    return {
      id: `${node} mismatch`,
      between: [slot(node, "new", 0), slot(node, "new", 1)],
      sign: "disagrees",
    } as const;
  });

/** Draws the histories before and after the latest change of epoch. */
function recoveryRows(view: Facts): readonly (GridRow | Mark)[] {
  const hasPast = view.peak((all) => newEpochIn(all, view)) > 1;
  const longest = view.peak((all) =>
    Math.max(...Object.values(all).map((one) => (one.accepted < newEpochIn(all, view) ? 0 : one.history.length))),
  );
  const count = hasPast ? clamp(longest, 1, 2) : 3;
  const size = hasPast && count > 1 ? "small" : "medium";
  const epoch = newEpochIn(view.states, view);
  const past = hasPast
    ? [
        promiseRow(view),
        ...bandRows("old", 2, size, epoch > 2 ? "Earlier" : "Epoch 1", view),
        { cells: view.nodes.map((node) => verdictOn(node, view)) },
        space(0.5),
      ]
    : [];
  return [...past, ...bandRows("new", count, size, `Epoch ${epoch}`, view), accountRow(view)];
}

/** Compares an old history with the others and, once the leader has chosen, says why it won or lost. */
function verdictOn(node: NodeId, view: Facts) {
  const id = `${node} verdict`;
  const adoption = adoptionIn(view);
  const last = historyIn("old", node, view).at(-1);
  if (!adoption && !view.rules.whole)
    return label(id, last ? `from epoch ${last.epoch}` : "", { short: "", tint: epochTint(last?.epoch ?? 0) });
  if (!adoption) {
    const histories = view.nodes.map((other) => historyIn("old", other, view));
    const hasMovedOn = view.nodes.some(
      (other) => historyIn("new", other, view).at(-1)?.epoch === newEpochIn(view.states, view),
    );
    if (hasMovedOn || histories.filter(({ length }) => length > 0).length < 2) return label(id, "");
    const epochs = histories.map((history) => history.at(-1)?.epoch ?? 0);
    const isNewest = last?.epoch === Math.max(...epochs);
    const { length } = historyIn("old", node, view);
    // A crashed server reports nothing, so its length does not count.
    const isLongest = !view.down.includes(node) && histories.filter((history) => history.length >= length).length === 1;
    const text =
      isNewest && new Set(epochs.filter((epoch) => epoch > 0)).size > 1 ? "newer" : isLongest ? "longer" : "";
    return label(id, text, { short: "", tint: epochTint(last?.epoch ?? 0) });
  }
  const isCrowded = view.nodes.length > 3;
  const say = (text: string, tone?: "bad" | "strong") =>
    label(id, text, { short: isCrowded ? "" : text.split(" ").at(-1), tone });
  if (node === adoption.from)
    return adoption.isOlder ? say("longer, but older", "bad") : say(adoption.isLater ? "newer" : "longer", "strong");
  if (node !== adoption.to) return label(id, "");
  if (adoption.isOlder) return label(id, "newer", { short: "", tone: "strong" });
  return say(!adoption.isLater ? "shorter" : adoption.isShorter ? "longer, but older" : "older");
}

/** The client pays at the leader of the latest epoch. If there is none, it tries another server. */
function paymentClick({ nodes, stateOf }: Facts): BoardClick {
  const node = nodes.toSorted((a, b) => stateOf(b).accepted - stateOf(a).accepted);
  return { label: "Client", prompt: "Pay in", node, requests: node.map((id) => nextPayment(stateOf(id))) };
}

/**
 * Says which epoch a server is in. The crown marks the leader, and a column is too narrow for both a role and an epoch.
 * In phase 1, a prospective leader has yet to accept the epoch that it will lead.
 */
function epochNote(accepted: number, phase: number, servers: number): string {
  if (accepted === 0) return "no epoch";
  if (servers > 3) return `epoch ${accepted}`;
  return `${phase > 1 ? "leads" : "in"} epoch ${accepted}`;
}

/** Describes a balance that has overwritten a payment or, on a switch's last frame, a payment that a leader lacks. */
function lossIn(view: Facts): string | undefined {
  const lost = view.resting && view.violation ? lostAt(view)?.lost : undefined;
  if (lost) return `told ${balanceOf(lost)}, but the ${euros(paymentAmount(lost))} has gone`;
  const broken = findBrokenLink(view);
  if (!broken || broken.lookAlike) return undefined;
  const { delivered } = view.stateOf(broken.node);
  const previous = delivered[delivered.findIndex((one) => hasSameZxid(one, broken.wrong)) - 1];
  return previous && `has ${balanceOf(broken.wrong)}: the ${euros(paymentAmount(previous))} has gone`;
}

export function picture(states: States, view: Facts): Board<Message> {
  const leader = leaderIn(view);
  const adoption = view.live ? undefined : adoptionIn(view);
  const told =
    (view.violation?.invariant === "kept" ? lostAt(view)?.lost : undefined) ??
    Object.values(states)
      .flatMap(({ delivered }) => delivered.slice(-1))
      .toSorted((a, b) => b.epoch - a.epoch || b.counter - a.counter)[0];
  const refusal = refusalIn(view);
  const next = view.whole.steps[view.steps.length]?.request;
  const intent = next?.type === "pay" && !view.live ? `about to pay in ${euros(next.amount)}` : undefined;
  const client = person("Client", {
    role: lossIn(view) ?? intent ?? (told ? `told: balance ${balanceOf(told)}` : ""),
    face: "long hair",
    mood: view.violation ? "shocked" : "calm",
    tint: epochTint(told?.epoch ?? 0),
    nameAt: "beside",
    click: view.live && view.settings.elections ? paymentClick(view) : undefined,
  });
  const heads = view.nodes.map((node) => {
    const phase = view.stateOf(node).leads?.phase ?? 0;
    const role = phase === 0 ? "follower" : "new leader";
    const running = view.live || phase === 3 ? epochNote(view.stateOf(node).accepted, phase, view.nodes.length) : role;
    const note = view.down.includes(node) ? "crashed" : running;
    return server(node, { role: note, leads: phase > 0, icon: phase > 0 ? "crown" : undefined });
  });
  const table = grid(view.live ? logRows(view) : recoveryRows(view), { heads });
  const servers = column([space(0.4), table, view.live && space(0.5)], { gap: "tight" });
  // Free play reserves no room for the callout, because the servers need it for their links and buttons.
  const below = row([client, view.live ? space() : callout(focusOf(view))], { transposes: true });
  const root = column([servers, below], { gap: "tight", transposes: true });
  return board(root, {
    focus: view.live ? focusOf(view) : undefined,
    description: [
      leader
        ? `${leader.node} ${leader.phase < 3 ? "is setting up" : "leads"} epoch ${leader.epoch}.`
        : "There is no leader.",
      ...view.nodes.map(
        (node) => `${node} has ${joinList(view.stateOf(node).history.map(balanceOf)) || "an empty history"}.`,
      ),
    ].join(" "),
    comparisons: mismatchesIn(view),
    arrows: [
      refusal && {
        id: "refused",
        from: slot(refusal.from, "old", 0),
        to: slot(refusal.to, "old", 0),
        text: `epoch ${refusal.epoch}: ${balanceOf(refusal)}`,
        tint: epochTint(refusal.epoch),
        state: "refused",
        route: "straight",
      },
      adoption && {
        id: "adopted",
        from: `${adoption.from} verdict`,
        to: slot(adoption.to, "new", 0),
        text: `copies the ${adoption.isLater ? "newest" : "longest"}`,
        tint: epochTint(adoption.history.at(-1)?.epoch ?? 0),
        weight: "thick",
      },
    ],
    message: ({ type }, _from, _to, id) => ({ quiet: type === "PING" || type === "PONG", hidden: id === refusal?.id }),
  });
}
