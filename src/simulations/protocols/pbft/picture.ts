// The first primary stands above its backups. Each correct replica shows the votes that it has counted in its view.
import { type Board, type BoardFocus, type BoardMessage, draw, formatCount, type NodeId, type View } from "../lab-kit";
import { evidenceMark } from "./evidence";
import { patternPicture } from "./pattern-picture";
import { quorumSize } from "./protocol";
import {
  type ByzantineReplica,
  client,
  clientRequest,
  honestReplicas,
  isSigned,
  type Message,
  operations,
  type PbftNode,
  type PbftTypes,
  primaryOf,
  type Proposal,
  type Replica,
  requestName,
  resultName,
  type Vote,
  wrongResult,
} from "./state";
import { votersAt } from "./voters";

const { board, callout, cell, column, person, quorum, row, server, space } = draw;

type Facts = View<PbftTypes>;
type Phase = Vote["type"];

const phases = ["Prepare", "Commit"] as const;

/** The latest view that has begun. */
const currentView = (view: Facts) =>
  Math.max(
    0,
    ...view.steps.flatMap(({ sent }) =>
      sent.flatMap(({ message }) => (message.type === "NewView" ? [message.view] : [])),
    ),
  );

/** Returns who has voted for the accepted request. Between views, a replica keeps the votes that it prepared on. */
function votesHeld(node: NodeId, replica: Replica, phase: Phase, view: Facts): readonly NodeId[] {
  const { accepted, prepared } = replica;
  if (accepted !== null) return votersAt(node, phase, { view: replica.view, operation: accepted }, view);
  return prepared && phase === "Prepare" ? votersAt(node, phase, prepared, view) : [];
}

const hasRefusedForgery = (node: NodeId, view: Facts): boolean =>
  view.rules.signature &&
  view.steps.some(
    ({ node: receiver, message }) =>
      receiver === node &&
      message?.type === "PrePrepare" &&
      message.view === currentView(view) &&
      !isSigned(message.operation, view),
  );

/** Ticks the one request that has been executed, and marks its rival as refused. */
function signOf({ accepted, executed }: Replica, view: Facts) {
  const [winner, rival] = new Set(honestReplicas(view).flatMap((one) => one.executed ?? []));
  if (!winner || rival || !isSigned(winner, view)) return undefined;
  return executed ? "success" : accepted && accepted !== winner ? "refusal" : undefined;
}

/** Returns a replica as it was when it paid, if that was in an earlier view, whose votes explain the payment. */
function asItPaid(node: NodeId, replica: Replica, { steps }: Facts): Replica {
  const payer = steps.map(({ stateOf }) => stateOf(node)).find((one) => one.role === "replica" && one.executed);
  return payer?.role === "replica" && payer.view < replica.view ? payer : replica;
}

function replicaState(node: NodeId, replica: Replica, isTop: boolean, view: Facts) {
  const { executed } = replica;
  const accepted = replica.accepted ?? replica.prepared?.operation;
  const idle = hasRefusedForgery(node, view) ? "refused: unsigned" : "no proposal";
  const needs = quorumSize(view);
  const quorums = phases.map((phase) => {
    const votes = votesHeld(node, replica, phase, view);
    const count = votes.length;
    const isShort = votes.length < needs;
    const text =
      phase === "Prepare"
        ? `${formatCount(count, "vote")}${isShort ? `, needs ${needs}` : ""}`
        : `${count}${isShort ? ` of ${needs}` : ""} confirm`;
    const unused = phase === "Commit" && (!view.rules.commit || votes.length === 0);
    return quorum(`${node} ${phase}`, { needs, votes, tint: accepted, text, unused });
  });
  const operation = executed ?? accepted;
  const result = cell(`${node} request`, {
    text: executed ? resultName(executed) : accepted ? `${requestName(accepted)}?` : idle,
    short: operation ? requestName(operation) : "none",
    state: executed ? "final" : accepted ? "pending" : "empty",
    tint: operation,
    sign: !operation && hasRefusedForgery(node, view) ? "refusal" : signOf(replica, view),
    size: "small",
    width: 2,
  });
  return column([...(isTop ? [row(quorums, { gap: "tight" })] : quorums), result], { gap: "tight" });
}

/** The liar wears one mask for each request that it has proposed, or reported as prepared. */
function liarState(node: NodeId, { told, replied }: ByzantineReplica, isTop: boolean, view: Facts) {
  const reported = view.steps.flatMap(({ request }) => (request?.type === "report" ? [request.operation] : []));
  const masks = operations.map((operation) => {
    const isTold = reported.includes(operation) || told.some((one) => one.operation === operation);
    const other =
      replied && operation !== clientRequest
        ? { text: resultName(wrongResult), tint: wrongResult }
        : ({ state: "empty" } as const);
    return cell(`${node} says ${operation}`, {
      icon: "mask",
      width: isTop ? 1.7 : 1,
      ...(isTold ? { text: requestName(operation), tint: operation } : other),
    });
  });
  return isTop ? row(masks) : column(masks);
}

function replicaCard(node: NodeId, view: Facts) {
  const state = view.stateOf(node);
  const isTop = node === view.nodes[0];
  const leads = node === primaryOf(currentView(view), view.nodes);
  if (state.role === "liar")
    return server(node, {
      leads,
      role: leads && isTop ? "primary, lying" : "lying",
      nameAt: "above",
      holds: liarState(node, state, isTop, view),
    });
  if (state.role === "client") return undefined;
  const role = !state.active ? "timed out" : leads ? "primary" : "honest";
  return server(node, {
    leads,
    role,
    nameAt: "above",
    holds: replicaState(node, asItPaid(node, state, view), isTop, view),
  });
}

function clientFigure(state: PbftNode | undefined) {
  if (state?.role !== "client") return undefined;
  const { asked, replies, result } = state;
  const role =
    result !== null
      ? resultName(result)
      : replies.length > 0
        ? `${replies[0]?.from} says “${resultName(replies[0]?.result ?? "")}”`
        : asked
          ? `“${requestName(clientRequest)}”`
          : "";
  return person(client, { name: "Client", role, face: "glasses", tint: result ?? undefined, nameAt: "below" });
}

function focusOf(view: Facts): BoardFocus | undefined {
  const replicas = honestReplicas(view);
  const latest = replicas.filter(({ prepared }) => prepared?.view === currentView(view));
  const agreed = operations.find((operation) => replicas.every(({ executed }) => executed === operation));
  if (agreed && currentView(view) > 0 && new Set(allLies(view).map(({ operation }) => operation)).size > 1)
    return {
      on: replicas.slice(1, 2).map(({ id }) => `${id} request`),
      title: "The honest replicas agree despite the liar",
      text: "Its two stories stalled them, so they chose a new primary.",
    };
  const stories = new Set(liesIn(view).flatMap((lie) => (isInFlight(lie, view) ? [] : lie.operation)));
  if (stories.size < 2 || quorumSize(view) < 3 || !view.rules.once) return undefined;
  const [winner] = latest;
  if (winner?.prepared) {
    const text = `“${requestName(winner.prepared.operation)}” has ${quorumSize(view)} votes, which leaves too few for the other.`;
    return { on: [], title: "The liar cannot get both requests through", text };
  }
  const undecided = replicas.find(({ id }) => !liesIn(view).some(({ to }) => to === id));
  const text = `Each needs ${quorumSize(view)} votes, and ${undecided ? `${undecided.id} can back only one` : "an honest replica backs only one"}.`;
  return { on: [undecided?.id ?? view.settings.liar], title: "The liar cannot get both requests through", text };
}

const allLies = (view: Facts) =>
  Object.values(view.states).flatMap((state) => (state.role === "liar" ? state.told : []));

/** What the liar has proposed in the current view. */
const liesIn = (view: Facts) => allLies(view).filter((lie) => lie.view === currentView(view));

const isInFlight = ({ to, operation }: Proposal, { inFlight }: Facts): boolean =>
  inFlight.some((one) => one.to === to && one.message.type === "PrePrepare" && one.message.operation === operation);

/** A vote flies into the pip that it will fill. */
function routeOf(message: Message, from: NodeId, to: NodeId, view: Facts): BoardMessage | undefined {
  const state = view.stateOf(to);
  const isAmongBackups = ![from, to].some((id) => id === view.nodes[0] || id === client);
  if (message.type === "PrePrepare" && from === view.settings.liar)
    return { from: `${from} says ${message.operation}`, text: requestName(message.operation) };
  // A story follows only the reports that reach the next primary, where they join its papers.
  if (message.type === "ViewChange" && !view.live)
    return to === primaryOf(message.view, view.nodes) ? { to: `${from} report`, quiet: true } : { hidden: true };
  if (message.type === "Reply" && !view.live) return { to: `${from} reply` };
  if (view.live && isAmongBackups && (message.type === "ViewChange" || message.type === "NewView"))
    return { route: "arch" };
  if ((message.type !== "Prepare" && message.type !== "Commit") || state.role !== "replica") return undefined;
  const voters = votesHeld(to, state, message.type, view);
  const pip = voters.includes(from) ? voters.indexOf(from) : voters.length;
  const counts =
    message.view === state.view &&
    message.operation === state.accepted &&
    pip < quorumSize(view) &&
    asItPaid(to, state, view) === state;
  return counts ? { to: `${to} ${message.type} ${pip}` } : { quiet: true, route: isAmongBackups ? "arch" : undefined };
}

export function picture(_: unknown, view: Facts): Board<Message> {
  if (view.settings.shows === "messages" && view.settings.clients === "one") return patternPicture(view);
  const [first, ...backups] = view.nodes.map((node) => replicaCard(node, view));
  const figure = clientFigure(view.states[client]);
  const top = row(figure ? [figure, first] : [space(), first, space()]);
  return board(
    column(
      [
        top,
        evidenceMark(view) ?? space(view.live ? 3.5 : view.settings.liar === view.nodes[0] ? 2 : 1),
        row(backups, { gap: view.live && backups.length < 4 ? "wide" : "tight" }),
        callout(focusOf(view)),
      ],
      { gap: "tight" },
    ),
    {
      description: [
        `${primaryOf(currentView(view), view.nodes)} is the primary.`,
        ...honestReplicas(view).map(
          ({ id, accepted, executed }) =>
            `${id} has ${executed ? resultName(executed) : `accepted ${accepted ? `“${requestName(accepted)}”` : "nothing"}`}.`,
        ),
      ].join(" "),
      // The client's replies stand where these arrows would pass.
      arrows: (!view.live && view.steps.some(({ message }) => message?.type === "Reply") ? [] : liesIn(view))
        .filter((lie) => !isInFlight(lie, view) && (view.live || honestReplicas(view).every(({ active }) => active)))
        .map(({ to, operation }) => ({
          id: `${operation} to ${to}`,
          from: `${view.settings.liar} says ${operation}`,
          to,
          tint: operation,
        })),
      message: (message, from, to) => ({ ...routeOf(message, from, to, view), ...(view.live && { text: undefined }) }),
    },
  );
}
