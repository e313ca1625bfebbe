// The chain from head to tail (Figure 2), each server with its stack of updates, below the clients and the master.
import {
  allRulesOn,
  type Board,
  type BoardArrow,
  type BoardFocus,
  clamp,
  draw,
  type Mark,
  type MarkList,
  type NodeId,
  type Step,
  type View,
} from "../lab-kit";
import { shelf } from "./shelf";
import {
  type ChainNode,
  type ChainTypes,
  lastUpdate,
  master,
  type Message,
  nextUpdate,
  queryResult,
  sequenceOf,
  slot,
  updateName,
  updatesText,
} from "./state";

const { board, callout, cell, column, person, row, server, space } = draw;

type Facts = View<ChainTypes>;

const lastSequence = (server: ChainNode) => sequenceOf(lastUpdate(server));
const newestIn = (states: Readonly<Record<NodeId, ChainNode>>) => Math.max(...Object.values(states).map(lastSequence));
const isRead = (step: Step<ChainTypes>) => step.request?.type === "read";
const isUpdate = (step: Step<ChainTypes>) => step.request?.type === "update";

/** A story leaves out the master unless something fails, or the master's own rule is in question. */
const showsMaster = ({ live, switched, whole }: Facts): boolean =>
  live ||
  switched === "crashed" ||
  whole.steps.length === 0 ||
  whole.steps.some(({ kind, node }) => kind === "crash" || node === master);

/** A live run reserves every row from the start, so that its buttons stay in place as updates arrive. */
const rowCount = (view: Facts): number => (view.live ? 3 : clamp(view.peak(newestIn), 1, 3));

/** The latest updates, newest first. */
function shownUpdates(view: Facts): readonly number[] {
  const rows = rowCount(view);
  const top = Math.max(newestIn(view.states), rows);
  return Array.from({ length: rows }, (_, at) => top - at);
}

function updateCell(node: NodeId, sequence: number, view: Facts) {
  const state = view.stateOf(node);
  const crash = view.steps.findLast(({ kind, node: other }) => kind === "crash" && other === node);
  const held = (state.member ? state : crash?.before[node])?.history.find((one) => sequenceOf(one) === sequence);
  const update = held ?? sequence;
  const id = slot(node, update);
  const shape = view.live
    ? ({ size: "small", width: 2 } as const)
    : ({ size: rowCount(view) > 1 ? "medium" : "large", width: 1.3 } as const);
  const isLowest = sequence === shownUpdates(view).at(-1);
  const older = isLowest ? state.history.filter((one) => sequenceOf(one) < sequence).length : 0;
  const text = older > 0 ? `${updateName(update)} + ${older} older` : updateName(update);
  if (view.live && sequence === shownUpdates(view)[0] && roleOf(node, view) === "removed") {
    const click = { label: `Let ${node} rejoin`, prompt: "Rejoin", node, requests: [{ type: "rejoin" }] };
    return cell(id, { ...shape, state: "unused", click });
  }
  const look = { ...shape, text, short: `${sequence}`, tint: "update" };
  if (!state.member)
    return cell(id, held === undefined ? { ...shape, state: "unused" } : { ...look, state: "discarded" });
  if (held !== undefined) {
    const tail = view.stateOf(master).chain.at(-1) ?? node;
    const isComplete = view.steps.some(({ stateOf }) =>
      view.nodes.some((id) => stateOf(id).history.includes(update) && (id === tail || stateOf(id).next === null)),
    );
    const detail = view.rules.missing && state.sent.includes(update) ? "in the Sent list" : `update ${sequence}`;
    return cell(id, { ...look, detail, state: isComplete ? "final" : "pending" });
  }
  if (sequence < lastSequence(state) || (view.violation?.invariant === "oneCopy" && view.violation.on.includes(id)))
    return cell(id, { ...shape, text: "missing", short: "×", state: "wrong" });
  return cell(id, { ...shape, text: update <= newestIn(view.states) ? "not here yet" : "", short: "", state: "empty" });
}

/** Returns the place that the server itself believes that it has. */
function roleOf(node: NodeId, view: Facts): string {
  const { member, previous, next } = view.stateOf(node);
  if (view.down.includes(node)) return "down";
  if (view.stateOf(node).joining) return "joining";
  if (!member) return "removed";
  return previous === null ? (next === null ? "alone" : "head") : next === null ? "tail" : "middle";
}

function focusOf(view: Facts): BoardFocus | undefined {
  const markOf = (node: NodeId, update = 0) =>
    shownUpdates(view).includes(sequenceOf(update)) ? slot(node, update) : node;
  const { step } = view;
  if (!step?.node || !allRulesOn(view.rules)) return undefined;
  const next = lastSequence(view.stateOf(step.node)) + 1;
  if (isRead(step) && next <= newestIn(view.states)) {
    const text = "By then, every server in the chain has a copy.";
    return { on: [markOf(step.node, next)], title: "Nobody sees an update until the tail has it", text };
  }
  const tail = view.stateOf(master).chain.at(-1);
  const isIntact = view.stateOf(master).chain.length === view.nodes.length && view.down.length === 0;
  if (isIntact && tail !== undefined && lastSequence(view.stateOf(tail)) === Math.max(newestIn(view.states), 1))
    return {
      on: [markOf(tail, newestIn(view.states))],
      title: "The tail confirms writes and answers reads",
      text: "Whatever it has, every server before it has too.",
    };
  const [resent] = step.message?.type === "NewSuccessor" ? step.sent : [];
  if (resent?.message.type !== "Update") return undefined;
  const { updates } = resent.message;
  const title = `${step.node} resends ${updatesText(updates)}`;
  return { on: [markOf(step.node, updates[0])], title, text: "It keeps every update until the tail has it." };
}

const button = (label: string, prompt: string, requests: readonly object[], { live, nodes }: Facts) =>
  live && { click: { label, prompt, node: nodes, requests } };

const nextUpdates = (view: Facts): readonly object[] =>
  [...new Set(view.nodes.map((node) => nextUpdate(view.stateOf(node), node, view)))].map((update) => ({
    type: "update",
    update,
  }));

const latestReply = ({ steps }: Facts): Step<ChainTypes> | undefined =>
  steps.findLast((step) => !isRead(step) && step.recorded.some(({ type }) => type === "answer"));

/** Returns the last two queries, with the updates that each saw. */
const latestQueries = ({ steps }: Facts) =>
  steps
    .filter(isRead)
    .map(({ node = "", stateOf }, at) => {
      const seen = queryResult(stateOf(node));
      return { number: at + 1, server: node, seen, hasOrder: seen.length > 0 };
    })
    .slice(-2);

/** The shelves compare two answers, which matters where any server may give them. */
const showsShelves = (view: Facts): boolean =>
  view.telling === "bicycle" && (!view.rules.tailReads || view.switched === "tailReads") && !showsMaster(view);

function betweenClients(view: Facts): Mark {
  const queries = latestQueries(view);
  if (showsShelves(view))
    return row([shelf("earlier shelf", queries.at(-2)), shelf("shelf", queries.at(-1))], { gap: "tight" });
  if (!showsMaster(view)) return space(2);
  const { chain } = view.stateOf(master);
  const faint = chain.join() === view.nodes.join() && view.down.length === 0;
  return column([server(master, { faint, role: chain.join(" → ") || "no chain" }), space(0.5)], { gap: "tight" });
}

/** Shows the master's unanswered probes: of a crash that it has yet to act on, or of a server that it has lost. */
const probeArrows = ({ nodes, down, stateOf, live }: Facts): MarkList<BoardArrow> =>
  nodes.map((node) => {
    const isListed = stateOf(master).chain.includes(node);
    const probe = { id: `${node} probe`, from: master, to: node, weight: "thin", route: "straight" } as const;
    if (down.includes(node)) return isListed && !live && { ...probe, text: "no answer", state: "pending" };
    return !isListed && stateOf(node).member && { ...probe, text: "cut off", state: "lost" };
  });

/** Draws a server's link to its successor. In a story, it names what was resent until a new update arrives. */
function linkArrow(node: NodeId, { nodes, stateOf, steps, inFlight, live }: Facts): BoardArrow | undefined {
  const { next } = stateOf(node);
  if (next === null) return undefined;
  const route = next === nodes[nodes.indexOf(node) + 1] ? "straight" : live ? "around" : "arch";
  const link = { id: `${node} next`, from: node, to: next, route } as const;
  const latest = steps.findLast(
    (step) => isUpdate(step) || (step.node === node && step.message?.type === "NewSuccessor"),
  );
  const [resent] = latest?.message ? latest.sent : [];
  if (live || resent?.message.type !== "Update" || inFlight.some(({ id }) => id === resent.id))
    return { ...link, weight: "thin" };
  return {
    ...link,
    route: "arch",
    text: `resent ${updatesText(resent.message.updates)}`,
    tint: "update",
    weight: "thick",
  };
}

/** The clients on either side of the master, and the arrows of their latest update and query. */
function clientsOf(view: Facts): { readonly figures: Mark; readonly arrows: MarkList<BoardArrow> } {
  const { chain } = view.stateOf(master);
  const write = view.steps.findLast(isUpdate);
  const query = view.steps.findLast(isRead);
  const isSaved = view.operations.findLast(({ kind }) => kind === "write")?.returned !== undefined;
  const seen = query?.node === undefined ? undefined : queryResult(query.stateOf(query.node));
  const answer = seen && (seen.length === 0 ? "nothing" : updateName(seen.at(-1) ?? 0));
  // The latest update is the same on both sides of this switch, so its answer names the one before too.
  const prior = view.switched === "missing" ? sequenceOf(seen?.at(-1) ?? 0) - 1 : 0;
  const hasGap = prior > 0 && !seen?.some((update) => sequenceOf(update) === prior);
  const reply = prior > 0 ? `${answer}, ${hasGap ? "not " : ""}${updateName(prior)}` : answer;
  const isCurrent =
    query?.node !== undefined &&
    seen?.length === view.stateOf(query.node).history.length &&
    query === view.steps.findLast((step) => isRead(step) || isUpdate(step));
  // A reply from before a crash would seem to come from the chain as it is now.
  const lastCrash = view.steps.findLastIndex(({ kind }) => kind === "crash");
  const isPast = isSaved && (latestReply(view)?.index ?? 0) < lastCrash;
  // The shelves, or a link that bypasses a server, leave the tail room for only one reply.
  const places = chain.map((node) => view.nodes.indexOf(node));
  const hasBypass = Math.max(...places) - Math.min(...places) >= chain.length;
  const isCrowded = isSaved && isCurrent && (hasBypass || showsShelves(view));
  const awaited = write && view.rules.tailReads && !showsShelves(view) && lastCrash < 0 ? chain.at(-1) : undefined;
  const replier = isSaved ? latestReply(view)?.node : awaited;
  // The story of a single update has room for its way in as well as its way out.
  const showsJourney =
    isSaved && rowCount(view) === 1 && replier !== write?.node && !showsMaster(view) && !showsShelves(view);
  const [earlier, later] = latestQueries(view);
  const hasGoneBack =
    isCurrent && earlier && later && earlier.server !== later.server && earlier.seen.length > later.seen.length;
  const figures = row(
    [
      person("Writer", {
        ...button("Writer", "Update", nextUpdates(view), view),
        role: write ? (isSaved ? "told: saved" : "waiting") : "",
        face: "long hair",
        mood: isSaved ? "glad" : "calm",
        nameAt: "below",
      }),
      betweenClients(view),
      person("Reader", {
        ...button("Reader", "Query", [{ type: "read" }], view),
        role: answer ? `${isCurrent ? "sees" : "saw"} ${seen?.length ? `“${answer}”` : answer}` : "",
        face: "short hair",
        mood: view.violation?.invariant === "oneCopy" ? "shocked" : "calm",
        nameAt: "below",
      }),
    ],
    { gap: showsShelves(view) ? "tight" : "wide" },
  );
  return {
    figures,
    arrows: [
      write?.node !== undefined &&
        (!isSaved || showsJourney) && {
          id: "write",
          from: "Writer",
          to: write.node,
          text: updateName(lastUpdate(write.stateOf(write.node))),
          tint: "update",
          weight: "thick",
        },
      !isPast &&
        !isCrowded &&
        replier !== undefined && {
          id: "reply",
          from: replier,
          to: "Writer",
          route: showsJourney ? "straight" : "around",
          weight: "thin",
          ...(isSaved
            ? { text: view.rules.tailReplies ? "saved" : "saved, too early", weight: undefined, tint: "update" }
            : { text: "reply to come", state: "pending" }),
        },
      hasGoneBack && {
        id: "earlier answer",
        from: earlier.server,
        to: showsShelves(view) ? "earlier shelf" : "Reader",
        badge: `${earlier.number}`,
        text: updateName(earlier.seen.at(-1) ?? 0),
        tint: "update",
        route: showsShelves(view) ? "straight" : "around",
      },
      query?.node !== undefined &&
        isCurrent && {
          id: "answer",
          from: query.node,
          ...(showsShelves(view) ? { to: "shelf", route: "straight" } : { to: "Reader" }),
          badge: hasGoneBack ? `${later.number}` : undefined,
          // The arrow of any other server passes over the tail.
          text: query.node === chain.at(-1) ? reply : `${query.node}: ${reply}`,
          ...(hasGap ? { state: "broken" } : { tint: seen?.length ? "update" : undefined }),
        },
    ],
  };
}

export function picture(_: unknown, view: Facts): Board<Message> {
  const updates = shownUpdates(view);
  const { chain } = view.stateOf(master);
  const clients = clientsOf(view);
  const cards = view.nodes.map((node) => {
    const holds = column(
      updates.map((update) => updateCell(node, update, view)),
      { gap: "tight" },
    );
    return server(node, { role: roleOf(node, view), nameAt: "above", holds });
  });
  const gap = view.nodes.length > 3 ? "tight" : "wide";
  return board(
    column([clients.figures, space(view.live ? 2.2 : 3), row(cards, { gap }), !view.live && callout(focusOf(view))]),
    {
      focus: view.live ? focusOf(view) : undefined,
      description: [
        `The chain is ${chain.join(", ") || "empty"}.`,
        ...view.nodes.map((node) => {
          const { member, history } = view.stateOf(node);
          return member ? `${node} has ${updatesText(history)}.` : `${node} is ${roleOf(node, view)}.`;
        }),
      ].join(" "),
      arrows: [...view.nodes.map((node) => linkArrow(node, view)), ...probeArrows(view), ...clients.arrows],
      omits: showsMaster(view) ? [] : [master],
      message: (message, from, to) => {
        // A dead server sends nothing: this message stands for the master's own timeout.
        if (message.type === "Crashed") return { from: master, to: from, hidden: !view.live };
        if (message.type === "Acknowledgement" && !view.live) return { text: "ack" };
        const update = message.type === "Update" ? message.updates.at(-1) : undefined;
        return update === undefined ? undefined : { from: slot(from, update), to: slot(to, update) };
      },
    },
  );
}
