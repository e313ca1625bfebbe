// The coordinator stands above the participants and their goods. In Paxos Commit, each server has a column, with the
// votes that it stores under its goods.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type BoardMessage,
  draw,
  type NodeId,
  type View,
} from "../lab-kit";
import { goodsMark } from "./goods-art";
import { stakeOf } from "./stakes";
import {
  acceptors,
  type CommitTypes,
  isLogged,
  leaderOf,
  type Message,
  type Outcome,
  type Server,
  usesPaxos,
  type Votes,
} from "./state";

const { board, callout, cell, column, grid, label, row, server, space } = draw;

type Facts = View<CommitTypes>;

const results = { commit: "committed", abort: "aborted" } as const;
const answers = { prepared: { text: "yes", tint: "committed" }, aborted: { text: "no", tint: "aborted" } } as const;

/** Paxos Commit with one acceptor is drawn as the two-phase commit that it is (§5). */
const hasAcceptorTable = (view: Facts): boolean => usesPaxos(view) && acceptors(view).length > 1;

const leaderIn = (view: Facts) => leaderOf(Math.max(...view.nodes.map((node) => view.stateOf(node).ballot)), view);
const slot = (holder: NodeId, voter: NodeId) => `${voter} vote at ${holder}`;

function votesAt(holder: NodeId, view: Facts): Votes {
  const { ready, votes, decision } = view.stateOf(holder);
  if (usesPaxos(view)) return Object.fromEntries(votes.map(({ by, vote }) => [by, vote]));
  // The coordinator does not record a refusal, because it decides at once.
  const refusal = decision === "abort" && view.steps.find((step) => step.states[holder]?.decision === "abort");
  const refuser = refusal && (refusal.message?.type === "Aborted" ? refusal.envelope?.from : refusal.request && holder);
  return { ...Object.fromEntries(ready.map((node) => [node, "prepared"])), ...(refuser && { [refuser]: "aborted" }) };
}

const yesCount = (holder: NodeId, view: Facts): number =>
  Object.values(votesAt(holder, view)).filter((vote) => vote === "prepared").length;

/** Returns whether a coordinator's decision dates from before its latest crash. */
function isRecovered(node: NodeId, view: Facts): boolean {
  const decision = view.steps.findLast((step) => step.kind === "crash" && step.node === node)?.stateOf(node).decision;
  return !usesPaxos(view) && Boolean(decision) && isLogged(decision ?? null, view.rules);
}

/** Returns whether a coordinator had counted votes before its latest crash, and has counted none since. */
function hasLostTally(node: NodeId, view: Facts): boolean {
  const crash = view.steps.findLastIndex((step) => step.kind === "crash" && step.node === node);
  const hadVotes = view.steps.slice(0, Math.max(crash, 0)).some((step) => step.stateOf(node).ready.length > 0);
  return hadVotes && view.stateOf(node).ready.length === 0;
}

/**
 * Returns what became of a yes vote, if a crash left the coordinator to abort without it. Either the coordinator had
 * counted it and "forgot", or it came "late", after the abort.
 */
function fateOfVote(voter: NodeId, coordinator: NodeId, view: Facts): "forgot" | "late" | undefined {
  const crash = view.steps.findLastIndex(({ kind, node }) => kind === "crash" && node === coordinator);
  const hasAborted = view.stateOf(coordinator).decision === "abort" && !isRecovered(coordinator, view);
  if (usesPaxos(view) || !hasAborted || crash < 0) return undefined;
  if (view.steps.slice(0, crash).some(({ stateOf }) => stateOf(coordinator).ready.includes(voter))) return "forgot";
  const hasArrived = view.steps
    .slice(crash)
    .some(
      ({ node, message, envelope }) => node === coordinator && message?.type === "Prepared" && envelope?.from === voter,
    );
  return hasArrived ? "late" : undefined;
}

function voteCells(holder: NodeId, view: Facts) {
  const votes = votesAt(holder, view);
  return view.nodes.map((voter) => {
    const vote = votes[voter];
    const { text, tint } = vote ? answers[vote] : { text: isRecovered(holder, view) ? "–" : "?", tint: undefined };
    const look = { size: "small", shape: "pill", state: vote ? "final" : "empty", width: 1.5 } as const;
    const fate = vote ? undefined : fateOfVote(voter, holder, view);
    if (fate === "late") return cell(slot(holder, voter), { ...look, text: "yes, too late", short: "late" });
    if (fate === "forgot")
      return cell(slot(holder, voter), {
        ...look,
        ...answers.prepared,
        text: `${voter}: yes`,
        short: "yes",
        state: "discarded",
      });
    const stored = view.stateOf(holder).votes.find(({ by }) => by === voter);
    return cell(slot(holder, voter), {
      ...look,
      text: hasAcceptorTable(view) ? (stored ? `${text}, ballot ${stored.ballot}` : "no copy") : `${voter}: ${text}`,
      short: text,
      tint,
    });
  });
}

const decisionLook = (decision: Outcome | null) =>
  decision ? { text: decision, tint: results[decision] } : ({ text: "no decision", state: "empty" } as const);

function coordinatorCard(view: Facts) {
  const node = leaderOf(0, view);
  const { decision: latest } = view.stateOf(node);
  const decision = view.down.includes(node) && !isLogged(latest, view.rules) ? null : latest;
  // The votes are volatile, so after a restart only the decision is left.
  const [count, short] = isRecovered(node, view)
    ? ["read from disk", "on disk"]
    : hasLostTally(node, view)
      ? ["tally lost in the crash", "tally lost"]
      : [`${yesCount(node, view)} of ${view.nodes.length} said yes`];
  const tally = label("tally", view.down.includes(node) ? "" : count, { short });
  const storage = isLogged(decision, view.rules)
    ? ({ shape: "cylinder", detail: "on disk" } as const)
    : { detail: view.rules.disk ? "not on disk" : "in memory" };
  const disk = cell("decision", {
    ...decisionLook(decision),
    ...(usesPaxos(view) ? { detail: "votes are on disk" } : storage),
    width: 1.7,
  });
  const holds = column([row([space(), disk, tally]), row(voteCells(node, view))], { gap: "tight" });
  return server("coordinator", {
    node,
    name: usesPaxos(view) ? "Only acceptor" : "Coordinator",
    role: `runs on ${node}`,
    leads: true,
    nameAt: "above",
    holds,
  });
}

function acceptorTable(view: Facts) {
  const leader = leaderIn(view);
  const { ballot, storedAt } = view.stateOf(leader);
  const running = view.nodes.filter((node) => !view.down.includes(node));
  const decision = [leader, ...running].map((node) => view.stateOf(node).decision).find(Boolean) ?? null;
  const summary = row([
    label("leader", `${leader} leads`, {
      detail: view.down.includes(leader) ? "but has crashed" : `ballot ${ballot}`,
    }),
    cell("decision", { ...decisionLook(decision), size: "small", width: 2 }),
    label("tally", storedAt.length > 0 ? `${storedAt.length} confirmed` : "", {
      detail: storedAt.length > 0 ? `${view.settings.faults + 1} needed` : "",
    }),
  ]);
  const { nodes } = view;
  const heads = nodes.map((node) =>
    server(node, { leads: node === leader, icon: node === leader ? "crown" : undefined }),
  );
  const stored = nodes.map((node) => (acceptors(view).includes(node) ? voteCells(node, view) : []));
  const votes = nodes.map((voter, at) => ({
    head: label(`${voter} vote`, `${voter}'s vote`, { short: `${voter}'s`, width: 1.3 }),
    cells: stored.map((cells) => cells[at]),
  }));
  const states = { cells: nodes.map((node) => goodsMark(node, stakeOf(node, view), nodes.length <= 3 ? 112 : 72)) };
  return column([summary, space(1), grid([states, ...votes], { heads }), callout(focusOf(view))], { gap: "tight" });
}

const participantCard = (node: NodeId, view: Facts) =>
  server(node, {
    role: view.nodes.length <= 3 ? view.stateOf(node).participant : undefined,
    nameAt: "above",
    holds: goodsMark(node, stakeOf(node, view), view.nodes.length <= 3 ? 150 : 96),
  });

const isInformed = (node: NodeId, { inFlight }: Facts) =>
  inFlight.some(({ to, message }) => to === node && message.type === "Decision");

const hasMissedDecision = (node: NodeId, outcome: Outcome, { steps }: Facts): boolean =>
  steps.some(({ kind, envelope }) => {
    const lost = kind === "drop" && envelope?.to === node ? envelope.message : undefined;
    return lost?.type === "Decision" && lost.outcome === outcome;
  });

function focusOf(view: Facts): BoardFocus | undefined {
  const find = (state: Server["participant"]) => view.nodes.filter((node) => view.stateOf(node).participant === state);
  const leader = leaderIn(view);
  const { ballot, decision } = view.stateOf(leader);
  if (usesPaxos(view))
    return ballot > 0 && decision === null && view.rules.keep
      ? {
          on: [slot(leader, view.nodes.at(-1) ?? leader), leader],
          title: `${leader} takes over as leader`,
          text: "The acceptors still hold the votes.",
        }
      : undefined;
  const waiter = find("prepared").findLast((node) => !view.down.includes(node) && !isInformed(node, view));
  const asker = view.steps.findLast(({ envelope }) => envelope?.message.type === "Inquire")?.envelope?.from;
  if (
    !waiter &&
    asker &&
    decision &&
    view.stateOf(asker).participant === results[decision] &&
    hasMissedDecision(asker, decision, view)
  )
    return {
      on: [`${asker} state`],
      title: `${asker} missed the decision, and asked`,
      text: "It stayed locked until the answer came.",
    };
  if (!waiter && view.rules.all && decision === "commit" && view.stateOf(leader).ready.length === view.nodes.length)
    return { on: [], title: "All said yes, so all commit", text: "A single no would have made all of them abort." };
  if (!waiter || !view.rules.wait || (decision === null && view.connected(waiter, leader))) return undefined;
  const text = "It stays locked until it hears the decision.";
  return { on: [`${waiter} state`], title: `${waiter} said yes, so it has to wait`, text };
}

function arrowsOf(view: Facts): readonly BoardArrow[] {
  if (hasAcceptorTable(view)) return [];
  const coordinator = leaderOf(0, view);
  const votes = votesAt(coordinator, view);
  return view.nodes.flatMap((node): readonly BoardArrow[] => {
    const ends = { id: `${node} votes`, from: node, to: slot(coordinator, node) };
    const vote = votes[node];
    if (node === coordinator)
      return [{ ...ends, text: "same server", state: "pending", headless: true, weight: "thin" }];
    const last = view.steps.findLast(({ envelope }) => envelope?.to === node && envelope.message.type === "Decision");
    if (last?.kind === "drop" && view.resting && view.switched === "wait")
      return [{ id: `${node} lost`, from: ends.to, to: node, text: "lost", state: "lost" }];
    if (last?.kind === "drop" && view.stateOf(node).participant === "prepared" && !isInformed(node, view)) {
      // Beside an inquiry, the cross would seem to say that the inquiry was lost.
      if (view.inFlight.some(({ from }) => from === node)) return [];
      // In the step that loses it, the message has a label of its own.
      const text = last.index === view.step?.index ? undefined : "decision lost";
      return [{ id: `${node} lost`, from: ends.to, to: node, text, state: "lost" }];
    }
    if (last?.kind === "deliver" && last.envelope?.message.type === "Decision") {
      const { outcome } = last.envelope.message;
      const text = hasMissedDecision(node, outcome, view) ? `${outcome}, resent` : outcome;
      return [{ id: `${node} told`, from: ends.to, to: node, text, tint: results[outcome] }];
    }
    // The decision travels where the vote did.
    return vote && !isInformed(node, view) ? [{ ...ends, ...answers[vote] }] : [];
  });
}

function routeOf(message: Message, from: NodeId, to: NodeId, id: number, view: Facts): BoardMessage {
  const outlet = hasAcceptorTable(view) ? from : slot(from, to);
  switch (message.type) {
    case "Prepared":
    case "Aborted":
    case "Inquire":
      return hasAcceptorTable(view) ? {} : { to: slot(to, from) };
    case "Prepare":
      return {
        from: outlet,
        quiet: view.stateOf(from).decision !== null && view.inFlight.some((one) => one.id === id),
      };
    case "Decision":
      return { from: outlet };
    case "StoreVotes":
      return hasAcceptorTable(view) ? {} : { to: slot(to, from) };
    case "AskVotes":
      return {};
    case "Report":
    case "StoredVotes":
      return { quiet: view.down.includes(to) };
  }
}

export function picture(_: unknown, view: Facts): Board<Message> {
  const leader = leaderIn(view);
  const { decision } = view.stateOf(leader);
  const participants = row(
    view.nodes.map((node) => participantCard(node, view)),
    { gap: view.nodes.length > 3 ? "tight" : view.live ? "wide" : undefined },
  );
  const capsule = { id: "votes", cells: view.nodes.map((node) => slot(leaderOf(0, view), node)), tint: "committed" };
  return board(
    hasAcceptorTable(view)
      ? acceptorTable(view)
      : column([coordinatorCard(view), space(2), participants, callout(focusOf(view))]),
    {
      description: [
        `${leader} ${usesPaxos(view) ? "leads" : "coordinates"} and has ${decision ? `decided to ${decision}` : "not decided"}.`,
        ...view.nodes.map(
          (node) => `${node} is ${view.stateOf(node).participant}${view.down.includes(node) ? " and down" : ""}.`,
        ),
      ].join(" "),
      capsules: [
        !hasAcceptorTable(view) && { ...capsule, pending: yesCount(leaderOf(0, view), view) < view.nodes.length },
      ],
      arrows: arrowsOf(view),
      message: (message, from, to, id) => routeOf(message, from, to, id, view),
    },
  );
}
