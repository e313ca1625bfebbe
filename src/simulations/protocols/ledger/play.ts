// Free play: the user is the forger, and chooses when the replicas compare their hashes.
import {
  describeObstacles,
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  requestMove,
  type WinReport,
} from "../lab-kit";
import { hasFoundAny, isAltered, type Ledger, type Replica } from "./state";

type Request = Ledger["request"];

const ask = (type: Request["type"], node: NodeId): Move<Request> => requestMove(node, { type });
const isComparing = ({ heard }: Replica, nodes: readonly NodeId[]): boolean =>
  heard !== null && new Set(heard).size < nodes.length - 1;

const forgedReplicas = ({ nodes, stateOf }: PlayView<Ledger>): readonly NodeId[] =>
  nodes.filter((id) => isAltered(stateOf(id)));

/** Returns the replica that the user's latest move asked to compare, once it has finished. */
function finishedChecker({ recent: [move], stateOf, nodes }: PlayView<Ledger>): NodeId | undefined {
  return move?.request?.type === "compare" && move.node && !isComparing(stateOf(move.node), nodes)
    ? move.node
    : undefined;
}

export function situation(view: PlayView<Ledger>): Outlook<Request> {
  const { nodes, stateOf, rules } = view;
  const comparing = nodes.find((id) => isComparing(stateOf(id), nodes));
  if (comparing) {
    const headline = `${comparing} is collecting the others' last hashes.`;
    if (!view.isAtRest || !view.connected(comparing, comparing)) return { headline };
    const detail = `A real replica would ask again, or compare the hashes that it has.${describeObstacles(view, comparing, nodes)}`;
    return { headline, detail, tone: "warning", isUnfinished: true };
  }
  const forged = forgedReplicas(view);
  const honest = nodes.filter((id) => !forged.includes(id));
  const offer = honest[0] === undefined ? undefined : ask("alter", honest[0]);
  if (forged.length === 0)
    return {
      headline: "Every replica has the same entries and the same last hash.",
      tone: "good",
      offer: finishedChecker(view) === undefined ? ask("compare", nodes.at(-1) ?? "") : offer,
    };
  const checker = finishedChecker(view);
  if (checker === undefined)
    return {
      headline: `Entry 2 is forged at ${joinList(forged)}.`,
      detail: "No replica has started a comparison since the last change.",
      tone: "warning",
      offer: ask("compare", honest.at(-1) ?? "R1"),
    };
  const { differs } = stateOf(checker);
  if (differs.length > 0)
    return {
      headline: `${checker} finds that its last hash differs from the one at ${joinList(differs)}.`,
      detail: "The hashes show that a copy was changed, but not which one.",
      offer,
    };
  const detail = !rules.heads
    ? `${checker} trusts its own copy and asks nobody.`
    : honest.length === 0
      ? "Every copy tells the same lie, so comparing them reveals nothing."
      : "Without the chain, the last hash covers only the last entry.";
  return { headline: `${checker} does not notice the forgery.`, detail, tone: "bad", isOver: honest.length === 0 };
}

function describeUnnoticed(view: PlayView<Ledger>): WinReport {
  const forged = forgedReplicas(view);
  return {
    title: "The forgery passes",
    text: `Entry 2 is forged at ${joinList(forged)}, yet ${finishedChecker(view)}'s check has found no difference.`,
  };
}

/** Returns an honest replica whose last hash differs from every other's. */
const outvotedReplica = ({ nodes, stateOf }: PlayView<Ledger>): NodeId | undefined =>
  nodes.find((id) => !isAltered(stateOf(id)) && new Set(stateOf(id).differs).size === nodes.length - 1);

function describeOddOneOut(view: PlayView<Ledger>): WinReport {
  const honest = outvotedReplica(view) ?? "";
  return {
    title: `Honest ${honest} looks wrong`,
    text: `${honest} has the true entry, but its last hash differs from the one at ${joinList(view.stateOf(honest).differs)}. The hashes cannot say who is right.`,
    on: [honest],
  };
}

const isQuiet = ({ nodes, stateOf }: PlayView<Ledger>): boolean =>
  nodes.every((id) => !isComparing(stateOf(id), nodes));

const firstMoves: FirstMoves<Ledger> = [
  (view) =>
    isQuiet(view) &&
    forgedReplicas(view).length === 0 && {
      title: "Three copies of one hash chain",
      text: "Each entry's hash covers that entry and the hash before it. To check their copies, the replicas compare only their last hashes.",
      move: ask("compare", "R3"),
    },
  (view) =>
    finishedChecker(view) !== undefined &&
    forgedReplicas(view).length === 0 && {
      title: "The last hashes match",
      text: "Now play the forger. Change Ben's payment in one copy, and leave the last entry alone.",
      move: ask("alter", "R1"),
    },
  (view) => {
    const [forged, other] = forgedReplicas(view);
    const checker = view.nodes.findLast((id) => id !== forged);
    if (forged === undefined || other !== undefined || checker === undefined || !isQuiet(view)) return undefined;
    return {
      title: `Entry 2 is forged at ${forged}`,
      text: `${checker} never sees that entry. It asks only for the hash of entry 3, whose payment has not changed.`,
      move: ask("compare", checker),
    };
  },
  (view) => {
    const checker = finishedChecker(view);
    const differs = checker === undefined ? [] : view.stateOf(checker).differs;
    return (
      differs.length > 0 && {
        title: "One hash vouches for the whole history",
        text: `${checker}'s last hash differs from the one at ${joinList(differs)}, because a change to one entry alters every hash after it. The hashes show that a copy was changed, but not which one.`,
      }
    );
  },
];

export const play: FreePlay<Ledger> = {
  from: "your-turn#0",
  settings: ["nodes"],
  faults: [],
  firstMoves,
  gesture: { thing: "Ben's payment", verb: "forge" },
  label: (move) =>
    move.kind === "request"
      ? `${move.request.type === "alter" ? "Forge entry 2" : "Compare hashes"} at ${move.node}`
      : undefined,
  requests: (node, { stateOf, nodes }) =>
    isComparing(stateOf(node), nodes)
      ? []
      : [{ type: "compare" }, ...(isAltered(stateOf(node)) ? [] : [{ type: "alter" } as const])],
  challenges: {
    unnoticed: {
      title: "Forge a payment and pass the check",
      hint: "Forge entry 2 at every replica, and only then let one of them compare.",
      opening: [ask("compare", "R3")],
      reached(view) {
        const checker = finishedChecker(view);
        return (
          checker !== undefined &&
          !Object.values(view.states).some(hasFoundAny) &&
          Object.values(view.states).some(isAltered)
        );
      },
      won: describeUnnoticed,
      showMe: [ask("alter", "R1"), ask("alter", "R2"), ask("alter", "R3"), ask("compare", "R3")],
    },
    "odd-one-out": {
      title: "Make the honest replica the odd one out",
      hint: "Forge every copy but one, then let that replica compare.",
      opening: [ask("compare", "R3")],
      reached: (view) => outvotedReplica(view) !== undefined,
      won: describeOddOneOut,
      showMe: [ask("alter", "R1"), ask("alter", "R2"), ask("compare", "R3")],
    },
  },
};
