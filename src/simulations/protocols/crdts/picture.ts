// One row per replica, showing the updates in the order in which it applied them, and the resulting value. Lines join
// the same update in neighbouring rows, so that different orders show as crossings.
import {
  type Board,
  type BoardArrow,
  type CellMark,
  type CellState,
  clamp,
  draw,
  type Mark,
  type NodeId,
  sum,
  type View,
} from "../lab-kit";
import { latticeOf } from "./lattice";
import { dataTypeNamed, isSetType, valueText } from "./protocol";
import {
  authorTint,
  type Counter,
  type CrdtTypes,
  exampleElement,
  faceOf,
  haveSameUpdates,
  includesUpdate,
  isSameUpdate,
  type Message,
  nameOf,
  type Replica,
  type Row,
  rowsOf,
  tagName,
  tagOfUpdate,
  total,
  type TwoPhaseSet,
  type Update,
} from "./state";
import { orSetTags, shortValueText, valueId, verdictOf } from "./violations";

const { board, callout, cell, column, label, person, row, space } = draw;

const CELL_WIDTH = 1.45;

const cellId = (node: NodeId, tag: string) => `${node} update ${tag}`;
const updateCount = (states: Readonly<Record<NodeId, Replica>>) =>
  sum(Object.entries(states).map(([node, { known }]) => known.filter(({ by }) => by === node).length));

/** Keeps the latest updates that a replica has applied, and the first of those that it lacks. */
const visibleUpdates = ({ applied, missing }: Row, slots: number): readonly Update[] =>
  [...applied, ...missing.slice(0, applied.length > 0 ? slots - 1 : slots)].slice(-slots);

function operationOf({ request: made }: Update): { readonly text: string; readonly short?: string } {
  switch (made.type) {
    case "add":
      // A line through two lines of text would strike neither.
      return { text: `add\u00a0${exampleElement}`, short: "add" };
    case "remove":
      return { text: "remove", short: "del" };
    case "raise":
      return { text: "+1" };
    case "lower":
      return { text: "−1" };
    case "write":
      return { text: `write ${made.value}`, short: made.value };
  }
}

/** An update is solid if it determines the value, and struck through if it has been removed or overwritten. */
function effectOf(update: Update, { replica, applied }: Row): CellState {
  const { of, payloads } = replica;
  if (!applied.includes(update)) return "empty";
  if (of === "or-set" && update.does === "add") return orSetTags(replica).includes(update.tag) ? "final" : "discarded";
  if (of === "ordinary") return update === applied.at(-1) ? "final" : "context";
  if (!of.startsWith("lww")) return "context";
  const { formatPayload } = dataTypeNamed(of);
  return formatPayload(update.after.payloads[of]) === formatPayload(payloads[of]) ? "final" : "discarded";
}

const tagsText = (tags: readonly string[]) => (tags.length > 1 ? `${tags.length} additions` : tags.map(tagName).join());

function detailOf(update: Update, { node, replica, applied }: Row, { rules }: View<CrdtTypes>): string {
  if (replica.waiting.some(({ change }) => isSameUpdate(change, update))) return "buffered";
  if (!applied.includes(update)) return "not here yet";
  if (replica.of !== "or-set") return update.by === node ? "made here" : `from ${nameOf(update.by)}`;
  if (update.does === "add") return tagName(update.tag);
  const seen = orSetTags(update.before);
  return !rules.tags ? "all so far" : `${tagsText(seen)}${seen.join().length === 1 ? ` ${exampleElement}` : ""}`;
}

/** Shows what a counter's value is made of: each replica's count or, once there are decrements, the two sums. */
function countsText(counter: Counter, view: View<CrdtTypes>): string | undefined {
  if (!view.rules.own) return undefined;
  return total(counter.down) > 0 ? `${total(counter.up)} − ${total(counter.down)}` : stateText(counter, view);
}

function stateText({ up }: Counter, { nodes, rules }: View<CrdtTypes>): string {
  return rules.own ? `[${nodes.map((id) => up[id] ?? 0).join(", ")}]` : `${total(up)}`;
}

/** Returns the counter that a message carries, unless the run has decrements, whose second vector would not fit. */
function counterIn(message: Message | undefined, { whole }: View<CrdtTypes>): Counter | undefined {
  if (message?.type !== "State" || message.of !== "counter") return undefined;
  return whole.steps.some(({ request }) => request?.type === "lower")
    ? undefined
    : (message.sent["counter"] as Counter);
}

/** A counter or a 2P-Set hears of a remote update only as part of a state, so that update's cell shows the state. */
function mergedState(update: Update, { node }: Row, view: View<CrdtTypes>): Partial<CellMark> | undefined {
  if (view.switched === "tombstones" && update.does === "remove" && update.by !== node) {
    const [text, short] = view.rules.tombstones ? ["tombstone", "gone"] : ["no trace", "none"];
    return { text, short, detail: `in ${nameOf(update.by)}'s state` };
  }
  if (view.settings.type !== "counter") return undefined;
  const step = view.steps.find(({ stateOf }) => includesUpdate(stateOf(node).known, update));
  const counter = counterIn(step?.message, view);
  if (!counter || !step?.envelope) return undefined;
  return { text: stateText(counter, view), short: "merge", detail: `${nameOf(step.envelope.from)}'s state` };
}

/** Works through a counter's latest merge. */
function latestMerge(view: View<CrdtTypes>): string {
  const step = view.steps.findLast(({ message }) => counterIn(message, view));
  const received = counterIn(step?.message, view);
  if (!received || step?.node === undefined) return "";
  const before = step.previous.stateOf(step.node).payloads["counter"] as Counter;
  const after = step.stateOf(step.node).payloads["counter"] as Counter;
  const own = stateText(before, view);
  const other = stateText(received, view);
  const merged = stateText(after, view);
  const isRepeat = view.steps.some(
    ({ index, node, message }) =>
      index < step.index &&
      node === step.node &&
      message?.type === "State" &&
      step.message &&
      isSameUpdate(message.change, step.message.change),
  );
  if (isRepeat && merged === own) return `${other} arrives again, and ${nameOf(step.node)} stays at ${own}`;
  return `${nameOf(step.node)} merges: ${view.rules.merge ? `max(${own}, ${other})` : `${own} + ${other}`} = ${merged}`;
}

function payloadText(replica: Replica, view: View<CrdtTypes>): string | undefined {
  const { of, payloads } = replica;
  const tags = orSetTags(replica);
  if (of === "counter") return countsText(payloads[of] as Counter, view);
  if (of === "2p-set") return (payloads[of] as TwoPhaseSet).removed ? "tombstone" : undefined;
  if (of === "pn-set") return dataTypeNamed(of).formatPayload(payloads[of]);
  return tags.length > 0 ? tagsText(tags) : undefined;
}

function valueCell(line: Row, view: View<CrdtTypes>): CellMark {
  const { node, replica } = line;
  const { of, payloads, known } = replica;
  const { title, allowedUpdates } = dataTypeNamed(of);
  const text = shortValueText(replica);

  const requests = allowedUpdates(payloads[of], node, known.filter(({ by }) => by === node).length);
  return cell(valueId(line), {
    text,
    short: text === "empty" ? "none" : text.replaceAll(/[{} ]/g, ""),
    detail: payloadText(replica, view),
    heading: view.live ? `${nameOf(node)} sees` : undefined,
    state: text === "empty" ? "context" : "selected",
    icon: text === exampleElement ? "cart" : undefined,
    width: CELL_WIDTH,
    click: { label: `${nameOf(node)}'s ${title}: ${text}`, node, requests },
  });
}

function replicaCard(line: Row, slots: number, view: View<CrdtTypes>): Mark {
  const updates = visibleUpdates(line, slots);
  // In a story, missing updates stay hidden until the replica has received a remote update.
  const showsMissing = view.live || line.replica.waiting.length > 0 || line.applied.some(({ by }) => by !== line.node);
  const cells = Array.from({ length: slots }, (_, at) => {
    const update = updates[at];
    if (!update) return cell(`${line.node} slot ${at}`, { state: "unused", width: CELL_WIDTH });
    if (!showsMissing && !line.applied.includes(update))
      return cell(cellId(line.node, update.tag), { state: "unused", width: CELL_WIDTH });
    const look = { detail: detailOf(update, line, view), tint: authorTint(update), state: effectOf(update, line) };
    return cell(cellId(line.node, update.tag), {
      ...operationOf(update),
      ...look,
      ...mergedState(update, line, view),
      width: CELL_WIDTH,
    });
  });
  return person(line.node, {
    face: faceOf(line.node),
    name: nameOf(line.node),
    holds: row([...cells, space(0.2), valueCell(line, view)], { gap: "tight" }),
    nameAt: "beside",
  });
}

/** Returns the row next to `node` on the side of an update's author. */
function neighbourTowards(author: NodeId, node: NodeId, nodes: readonly NodeId[]): NodeId {
  const at = nodes.indexOf(node);
  return nodes[at + Math.sign(nodes.indexOf(author) - at)] ?? author;
}

function linesInto(line: Row, rows: readonly Row[], slots: number, nodes: readonly NodeId[]): readonly BoardArrow[] {
  return visibleUpdates(line, slots).flatMap((update) => {
    const source = rows.find(({ node }) => node === neighbourTowards(update.by, line.node, nodes));
    if (!source || source === line || !visibleUpdates(source, slots).includes(update)) return [];
    const from = cellId(source.node, update.tag);
    const to = cellId(line.node, update.tag);
    if (!line.applied.includes(update) || !source.applied.includes(update)) return [];
    // With more than two rows, lines only compare orders, which needs the same updates in both.
    if (nodes.length > 2 && !haveSameUpdates(line.replica, source.replica)) return [];
    // An arrowhead from a neighbour that is not the author would suggest that it relayed the update.
    return { id: `${to} line`, from, to, headless: nodes.length > 2, route: "flow", tint: authorTint(update) };
  });
}

/** Marks two replicas as equal once they have the same updates, or as differing while they do not. */
function comparison(one: Row, other: Row | undefined): BoardArrow | undefined {
  if (!other) return undefined;
  const line = { from: valueId(one), to: valueId(other), headless: true, route: "flow" } as const;
  const isEqual = valueText(one.replica) === valueText(other.replica);
  if (!haveSameUpdates(one.replica, other.replica))
    return isEqual ? undefined : { ...line, id: `${one.node} differs`, text: "differ", state: "pending" };
  return isEqual && one.applied.length > 0 ? { ...line, id: `${one.node} equals`, text: "=" } : undefined;
}

const describe = (rows: readonly Row[]): string =>
  rows
    .map(({ node, replica, applied }) => {
      const changes = applied.slice(-5).map((update) => `${operationOf(update).text} by ${nameOf(update.by)}`);
      return `${nameOf(node)} sees ${valueText(replica)}${changes.length > 0 ? ` after ${changes.join(", ")}` : ""}.`;
    })
    .join(" ");

/** Draws two counters above the semilattice of their states. */
function latticePicture(rows: readonly Row[], view: View<CrdtTypes>): Board<Message> {
  const { mark, arrows } = latticeOf(view);
  const [first, second] = rows.map((line) =>
    person(line.node, {
      face: faceOf(line.node),
      name: nameOf(line.node),
      holds: { ...valueCell(line, view), text: shortValueText(line.replica).replace(/\d/, "€$&") },
      nameAt: "beside",
    }),
  );
  const merge = label("merge", latestMerge(view), { tone: "strong", short: "" });
  return board(column([row([first, space(2), second]), mark, merge], { gap: "tight" }), {
    description: describe(rows),
    arrows,
    message: (message) => {
      const counter = counterIn(message, view);
      return { text: counter && !view.live ? stateText(counter, view) : undefined, quiet: message.type === "Ack" };
    },
  });
}

export function picture(_: unknown, view: View<CrdtTypes>): Board<Message> {
  const rows = rowsOf(view);
  if (view.settings.shows === "lattice" && view.settings.type === "counter" && rows.length === 2)
    return latticePicture(rows, view);
  const slots = clamp(view.peak(updateCount), 3, 4);
  const order = updateCount(view.states) > slots ? "latest updates, in order →" : "updates, in order applied →";
  // Acknowledgements only distract from a story in which none arrives or is lost.
  const showsAcks = view.live || view.whole.steps.some(({ envelope }) => envelope?.message.type === "Ack");
  const heading = row([
    label("order", order, { width: 2.2 }),
    label("type", isSetType(view.settings.type) ? "shopping list" : "result", {
      tone: "strong",
      align: "end",
      width: 2,
    }),
  ]);
  const cards = rows.flatMap((line, at) => [
    at > 0 && space(rows.length > 3 ? 1 : rows.length > 2 ? 2.4 : view.live ? 2.6 : 4),
    replicaCard(line, slots, view),
  ]);
  const merge = view.settings.type === "counter" && !view.live && label("merge", latestMerge(view), { tone: "strong" });
  return board(column([!view.live && heading, ...cards, merge, callout(verdictOf(rows, view))], { gap: "tight" }), {
    description: describe(rows),
    // In free play, the lines between the rows are links that can be cut, so nothing else may look like one.
    arrows: view.live
      ? []
      : rows.flatMap((line, at) => [...linesInto(line, rows, slots, view.nodes), comparison(line, rows[at + 1])]),
    message: (message, from, to) => {
      const { type, change } = message;
      if (type === "Ack") return { text: "got it", quiet: true, hidden: !showsAcks };
      const source = neighbourTowards(from, to, view.nodes);
      const tag = tagOfUpdate(change);
      const counter = counterIn(message, view);
      const text = counter ? `state ${stateText(counter, view)}` : `from ${nameOf(from)}`;
      // A message that left the row in between would seem to have been relayed.
      if (source !== from && !view.live) return { text, route: "around", quiet: true };
      return {
        from: cellId(source, tag),
        to: cellId(to, tag),
        // In free play, a message keeps the name that its menu uses.
        text: view.live ? undefined : text,
        route: "flow",
        quiet: true,
      };
    },
  });
}
