// The two latest clients, with what each asked for and what became of it.
import { type BoardArrow, draw, type Mark, type NodeId, type View } from "../lab-kit";
import { clientAt, type DynamoTypes, isStillTrying, type Version } from "./state";

const { person, row } = draw;

/** A cart's label, and a shorter one for a tight space. */
export type CartNamer = (version: Version) => { readonly text: string; readonly short: string };

interface Clients {
  readonly mark: Mark;
  readonly arrows: readonly BoardArrow[];
}

function clientOf(node: NodeId, view: View<DynamoTypes>, nameOf: CartNamer): Clients {
  const id = `client ${node}`;
  const steps = view.steps.filter((step) => step.node === node);
  const figure = (role: string): Mark => person(id, { name: clientAt(node), role, nameAt: "below" });
  const { request, index = 0 } = steps.findLast(({ kind }) => kind === "request") ?? {};
  if (!request) return { mark: figure("shopping"), arrows: [] };
  const answer = steps.find((step) => step.index >= index && step.recorded.some(({ type }) => type === "answer"));
  const arrow = (from: string, to: string, text: string): readonly BoardArrow[] => [
    { id: `call ${node}`, from, to, text, route: "straight", weight: "thin" },
  ];
  if (answer && request.type === "read") {
    const carts = answer.stateOf(node).seen.map(nameOf);
    const result = carts.length > 1 ? `${carts.length} carts` : (carts[0]?.text ?? "empty");
    return { mark: figure("has read"), arrows: arrow(node, id, result) };
  }
  const isWaiting = view.stateOf(node).operation?.done === false && isStillTrying(node, view);
  return {
    mark: figure(answer ? "saved" : isWaiting ? "waiting" : "no answer"),
    arrows: arrow(id, node, "item" in request ? `${request.type} ${request.item}` : request.type),
  };
}

export function clientsOf(view: View<DynamoTypes>, nameOf: CartNamer): Clients {
  const askers = view.steps.flatMap(({ kind, node }) => (kind === "request" && node !== undefined ? [node] : []));
  // Each stands on the side that is nearer to its node, so that the arrows do not cross.
  const xOf = (node: NodeId): number => Math.sin((2 * Math.PI * view.nodes.indexOf(node)) / view.nodes.length);
  const latest = [...new Set(askers.toReversed())].slice(0, 2).toSorted((a, b) => xOf(a) - xOf(b));
  const clients = (latest.length > 0 ? latest : [view.settings.first]).map((node) => clientOf(node, view, nameOf));
  return { mark: row(clients.map(({ mark }) => mark)), arrows: clients.flatMap(({ arrows }) => arrows) };
}
