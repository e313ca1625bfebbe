// The replicas' customers. Each has a phone that follows the order at the local replica.
import { draw, type Face, type GridRow, type NodeId, type Notice, type PhoneMark, type View } from "../lab-kit";
import { findUnsharedEntry } from "./properties";
import { type AntiEntropyTypes, type Entry, valueName } from "./state";

type GossipView = View<AntiEntropyTypes>;

const faces: readonly Face[] = ["curls", "bun", "short hair"];

/** Returns the latest write that a replica has confirmed to its own customer. */
function lastOrderAt(node: NodeId, key: string, { steps }: GossipView): Entry | undefined {
  const write = steps.findLast((step) => step.node === node && step.request?.type === "write");
  return write?.states[node]?.entries[key];
}

function phoneOf(node: NodeId, key: string, view: GossipView): PhoneMark {
  const held = view.stateOf(node).entries[key];
  const ordered = lastOrderAt(node, key, view);
  // Losing a tie is the protocol's price, and only saddens the customer. The other two mishaps violate its properties.
  const isStomped = ordered !== undefined && held?.count === ordered.count && held.value !== ordered.value;
  const isUndone = ordered !== undefined && (held?.count ?? 0) < ordered.count;
  // In an unbroken tie, neither customer has the wrong order.
  const isBehind = view.nodes.some((other) => (view.stateOf(other).entries[key]?.count ?? 0) > (held?.count ?? 0));
  const isLeftOut = isBehind && findUnsharedEntry(view.states, view)?.peer === node;
  // A switch's last frame shows the two customers' disagreement instead.
  const rival = view.nodes
    .flatMap((other) => (view.resting && view.violation && view.stateOf(other).entries[key]) || [])
    .find(({ count, value }) => count === held?.count && value !== held.value);
  const wrong = isUndone || isLeftOut || rival !== undefined;
  const screen: Notice = held ? { text: valueName(held.value), icon: "cart", wrong } : { text: "no order", wrong };
  const wish = ordered && valueName(ordered.value);
  const status = rival
    ? { text: `${rival.by}: ${valueName(rival.value)}`, short: `not ${valueName(rival.value)}`, wrong }
    : { text: wish ? `ordered ${wish}` : "", short: wish && `for ${wish}`, wrong: isUndone };
  const face = faces[view.nodes.indexOf(node) % faces.length];
  const owner = { face, mood: wrong || isStomped ? "sad" : "calm", tint: held?.value } as const;
  // A turn's buttons may leave no room for a status line, and a detail is then left out.
  const words = view.live ? { screen: { ...screen, detail: status.text } } : { screen, status };
  return draw.phone(`${node} customer`, { ...owner, ...words, wrong, height: 190 });
}

export const customerRow = (key: string, view: GossipView): GridRow => ({
  head: draw.label("customers", "Customer", { short: "Buyer", tone: "strong" }),
  cells: view.nodes.map((node) => phoneOf(node, key, view)),
});
