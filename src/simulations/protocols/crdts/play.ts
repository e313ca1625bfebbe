// Free play with replicas that go offline: who lacks which updates, and what they show once they have them all.
import {
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { divergentPair, hasCorrectCount } from "./properties";
import { dataTypeNamed, isSetType, valueText } from "./protocol";
import { type CrdtTypes, includesUpdate, nameOf, type Request, unionOfUpdates, type UpdateId } from "./state";
import { shortValueText } from "./violations";

type CrdtView = PlayView<CrdtTypes>;

const update = (node: NodeId, type: Exclude<Request["type"], "write">): Move<Request> => requestMove(node, { type });
const allUpdates = ({ states }: CrdtView): readonly UpdateId[] =>
  Object.values(states).reduce<readonly UpdateId[]>((all, { known }) => unionOfUpdates(all, known), []);
const hasConvergedOn = (view: CrdtView, value: string): boolean =>
  Object.values(view.states).every(
    (one) => one.known.length === allUpdates(view).length && shortValueText(one) === value,
  );

export function situation(view: CrdtView): Outlook<Request> {
  const { nodes, stateOf, states, settings, inFlight } = view;
  const shown = (id: NodeId): string => shortValueText(stateOf(id)).replace("empty", "an empty list");
  const detail = `${joinList(nodes.map((id) => `${nameOf(id)} sees ${shown(id)}`))}.`;
  const divergent = divergentPair(states);
  if (divergent)
    return { headline: `${joinList(divergent.map(nameOf))} have the same updates, but disagree.`, detail, tone: "bad" };
  if (!Object.values(states).every(hasCorrectCount))
    return { headline: "The counter has not counted every update exactly once.", detail, tone: "bad" };
  const updates = allUpdates(view);
  const behind = nodes.find((id) => stateOf(id).known.length < updates.length);
  const running = runningNodes(view).map(([, { known }]) => known);
  const isUnfinished =
    behind !== undefined &&
    running.some((known) => running.some((other) => other.some((one) => !includesUpdate(known, one))));
  const offline = nodes.find((id) => reachableFrom(view, id, nodes).length === 1);
  if (offline !== undefined) {
    const subject = nodes.length === 2 ? "The two replicas are out of touch" : `${nameOf(offline)} is offline`;
    return {
      headline: `${subject}, but can go on making changes.`,
      detail,
      offer: repairOf(view),
      isUnfinished,
      section: "§2.2",
    };
  }
  if (behind !== undefined) {
    const { length } = updates.filter((one) => !includesUpdate(stateOf(behind).known, one));
    const isLost = !settings.retransmit && inFlight.length === 0;
    return {
      headline: isLost
        ? "An update was lost, and without retransmission nobody resends it."
        : "Not every update has reached everyone yet.",
      detail: `${nameOf(behind)} has yet to apply ${formatCount(length, "update")}. ${detail}`,
      offer: repairOf(view),
      ...(view.isAtRest && { tone: "warning" }),
      // The paper assumes that every update is resent or relayed until it has reached every replica.
      isUnfinished,
      section: "§2.2",
      settings: isLost ? { retransmit: true } : undefined,
    };
  }
  if (valueText(stateOf("R1")).startsWith("−"))
    return {
      headline: `The replicas agree, but on a balance of ${shown("R1")}.`,
      detail: "The same euro was spent more than once.",
      tone: "warning",
    };
  return {
    headline: `Everyone has the same updates, and sees ${shown("R1")}.`,
    tone: "good",
    offer: { kind: "isolate", node: "R1" },
  };
}

const annOffline: Move<Request> = { kind: "isolate", node: "R1" };
const annOnline: Move<Request> = { kind: "reconnect", node: "R1" };
const removeDuringAddition = [annOffline, update("R2", "add"), update("R1", "remove"), annOnline];

function describeSurvivor({ played }: CrdtView): WinReport {
  const remover = nameOf(played.findLast(({ request }) => request)?.node ?? "R1");
  return {
    title: "The milk stays",
    text: `${remover}'s removal was the last change, but it did not cancel every addition. Everyone has the same updates, and sees milk.`,
  };
}

function describeOverdraft({ played }: CrdtView): WinReport {
  const spenders = played.flatMap(({ node = "", request }) => (request?.type === "lower" ? nameOf(node) : []));
  return {
    title: "Overdrawn: −1",
    text: `${joinList([...new Set(spenders)])} spent against their own copies of the balance. With every update applied, it is −1.`,
  };
}

export const play: FreePlay<CrdtTypes> = {
  from: "shopping-list#0",
  values: { changes: 99 },
  // A register's scripted values run out, so continue with values that nobody has written.
  requests: (node, { stateOf, steps, nodes }) => {
    const { of, payloads, known } = stateOf(node);
    const made = known.filter(({ by }) => by === node).length;
    if (isSetType(of) || dataTypeNamed(of).allowedUpdates(payloads[of], node, made).length > 0) return undefined;
    return [{ type: "write", value: `${nodes.length + steps.filter(({ request }) => request).length}` }];
  },
  faults: (_, { settings }) => [
    "isolate",
    "cut",
    "delay",
    "duplicate",
    ...(settings.retransmit ? (["drop"] as const) : []),
  ],
  label: (move) => {
    if (move.kind === "request" && move.request.type === "raise") return `Pay in at ${nameOf(move.node)}`;
    if (move.kind === "request" && move.request.type === "lower") return `Spend at ${nameOf(move.node)}`;
    if (move.kind === "isolate") return `Take ${nameOf(move.node)} offline`;
    return move.kind === "reconnect" ? `Bring ${nameOf(move.node)} online` : undefined;
  },
  settings: ["type", "nodes", "retransmit"],
  challenges: {
    diverge: {
      title: "Make two lists disagree for good",
      hint: "Take Ann offline. Add milk at Ben, remove it at Ann, and bring her online.",
      settings: { type: "or-set" },
      guards: ["tags", "causal"],
      opening: [update("R1", "add")],
      reached: ({ violated }) => violated.includes("same"),
      showMe: removeDuringAddition,
    },
    survivor: {
      title: "Remove the milk last, yet keep it",
      hint: "Take Ann offline. Add milk at Ben, then remove it at Ann, and bring her online.",
      settings: { type: "or-set" },
      opening: [update("R1", "add")],
      reached: (view) =>
        view.played.findLast(({ request }) => request)?.request?.type === "remove" && hasConvergedOn(view, "milk"),
      won: describeSurvivor,
      showMe: removeDuringAddition,
    },
    overdrawn: {
      title: "Spend one euro twice",
      hint: "Take Ann offline. Spend at Ann and at Ben, and bring her online.",
      from: "repeated-state#0",
      opening: [update("R1", "raise")],
      pausesAt: ({ arriving, stateOf }) =>
        arriving.some(({ from, to }) => valueText(stateOf(from)) === "0" && valueText(stateOf(to)) === "1"),
      reached: (view) => hasConvergedOn(view, "−1"),
      won: describeOverdraft,
      showMe: [annOffline, update("R1", "lower"), update("R2", "lower"), annOnline],
    },
  },
};
