// Whether the cluster honours the client's latest receipt or, without a client, who has won the latest election.
import type { Ending, Observation, Operation, PlayView } from "../lab-kit";
import { breachOf } from "./receipts";
import { commandName, type RaftTypes, serversIn } from "./state";

type RaftView = PlayView<RaftTypes>;

const client = { who: "Client", face: "curls" } as const;

const nameOf = ({ input }: Operation): string => commandName(String(input));

function receiptFor(write: Operation): Observation {
  return write.returned === undefined
    ? { ...client, text: `has sent ${nameOf(write)}`, isWaiting: true }
    : { ...client, text: `is told: ${nameOf(write)} is saved` };
}

function readObservation({ output, returned }: Operation, { violated }: RaftView): Observation {
  if (returned === undefined) return { ...client, text: "is given no stale answer", isWaiting: true };
  const value = output === null ? "no x" : commandName(String(output));
  return { ...client, text: `then reads ${value}`, isWrong: violated.includes("linearizable") };
}

function electionObservations(view: RaftView): readonly Observation[] {
  const wins = serversIn(view).flatMap(({ id, reigns }) => reigns.map(({ term }) => ({ id, term })));
  const latest = Math.max(...wins.map(({ term }) => term));
  const [winner, rival] = wins.filter(({ term }) => term === latest);
  if (!winner) return [];
  return [
    { who: winner.id, text: `wins term ${latest}` },
    rival ? { who: rival.id, text: `wins term ${latest} too`, isWrong: true } : { who: "Nobody else", text: "does" },
  ];
}

export const ending: Ending<RaftTypes> = {
  observe(view) {
    const writes = view.operations.filter(({ kind }) => kind === "write");
    const saved = writes.filter(({ returned }) => returned !== undefined);
    const last = view.operations.at(-1);
    const latest = saved.at(-1) ?? writes.at(-1);
    if (!last || !latest) return electionObservations(view);
    if (last.kind === "read") return [receiptFor(latest), readObservation(last, view)];
    // A write without a receipt may be lost, unless a server has committed it.
    const commands = serversIn(view).flatMap(({ commits }) => commits.map(({ entry }) => entry.command));
    const committed = writes.filter(({ input }) => commands.includes(String(input)));
    const breached = [...saved, ...committed].find((write) => breachOf(write, view) !== undefined);
    if (!breached) return [receiptFor(latest), { who: "The cluster", text: "keeps what it has committed" }];
    const text = `is committed, but ${breachOf(breached, view)}`;
    return [receiptFor(breached), { who: nameOf(breached), text, isWrong: true }];
  },
};
