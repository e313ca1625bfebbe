// What a run's steps say about its elections, which no server remembers once it has won or lost.
import type { NodeId, Trace } from "../lab-kit";
import { type RaftTypes, serverAt } from "./state";

type Steps = Pick<Trace<RaftTypes>, "steps">;

interface Contest {
  readonly term: number;
  /** In the order in which they stood. */
  readonly candidates: readonly NodeId[];
}

/** Returns the latest election, if several servers have stood in it. */
export function contestIn({ steps }: Steps): Contest | undefined {
  const requests = steps.flatMap(({ sent }) =>
    sent.flatMap(({ from, message }) => (message.type === "RequestVote" ? { from, term: message.term } : [])),
  );
  const term = Math.max(...requests.map((request) => request.term));
  const candidates = [...new Set(requests.filter((request) => request.term === term).map(({ from }) => from))];
  return candidates.length > 1 ? { term, candidates } : undefined;
}

/** Returns the servers whose votes a candidate has received in a term, beginning with itself. */
export const votersOf = (id: NodeId, term: number, { steps }: Steps): readonly NodeId[] => [
  ...new Set([
    id,
    ...steps.flatMap(({ envelope, message }) =>
      envelope?.to === id && message?.type === "Vote" && message.granted && message.term === term ? envelope.from : [],
    ),
  ]),
];

/** Returns the candidates, itself included, for which a server has voted in a term. */
export const choicesOf = (id: NodeId, term: number, { steps }: Steps): readonly NodeId[] => [
  ...new Set(
    steps.flatMap(({ node, sent }) =>
      (node === id ? sent : []).flatMap(({ to, message }) => {
        if (message.type === "RequestVote" && message.term === term) return id;
        return message.type === "Vote" && message.granted && message.term === term ? to : [];
      }),
    ),
  ),
];

/** Returns the latest term whose leader has been heard from or written to. Any later election is still news. */
export const settledTerm = ({ steps }: Steps): number =>
  steps.reduce((latest, step) => {
    if (step.message?.type === "AppendEntries") return Math.max(latest, step.message.term);
    const asked = step.kind === "request" ? serverAt(step, step.node) : undefined;
    return asked?.role === "leader" ? Math.max(latest, asked.currentTerm) : latest;
  }, 0);
