// Whether the cluster honours the client's latest receipt.
import { type Ending, type Move, type Observation, type Operation, type PlayView, requestMove } from "../lab-kit";
import { breachOf, isStale } from "./receipts";
import {
  clientId,
  commandName,
  leadersIn,
  type RaftTypes,
  type RaftWorld,
  type Request,
  type Server,
  serversIn,
} from "./state";
import { contestIn } from "./elections";

type RaftView = PlayView<RaftTypes>;

const client = { who: "Client", face: "curls" } as const;
const probe = { type: "write", command: "1" } as const;

const nameOf = ({ input }: Operation): string => commandName(String(input));

function receiptFor(write: Operation): Observation {
  return write.returned === undefined
    ? { ...client, text: `has sent ${nameOf(write)}`, isWaiting: true }
    : { ...client, text: `is told: ${nameOf(write)} is saved` };
}

function readObservation(read: Operation, { operations }: RaftView): Observation {
  const { output, returned } = read;
  if (returned === undefined) return { ...client, text: "is given no stale answer", isWaiting: true };
  const text = output === null ? "then finds no x" : `then reads ${commandName(String(output))}`;
  return { ...client, text, isWrong: isStale(read, operations) };
}

/**
 * Two leaders of one term are harmless until each has a client. So after a contested election, this separates the
 * rivals, writes to the winner, and reads from the other rival if that leads too.
 */
function followUp(view: RaftView): Move<Request> | undefined {
  const contest = contestIn(view);
  const leaders = leadersIn(view).filter(({ currentTerm }) => currentTerm === contest?.term);
  const [winner, second] = leaders.map(({ id }) => id);
  const rival = second ?? contest?.candidates.find((id) => id !== winner);
  if (winner === undefined || rival === undefined) return undefined;
  const [write, read] = view.operations;
  if (write)
    return write.input === probe.command && !read ? requestMove(second ?? winner, { type: "read" }) : undefined;
  return view.connected(winner, rival) ? { kind: "cut", links: [[winner, rival]] } : requestMove(winner, probe);
}

/** A winner that has crashed serves no client, so all that shows is whether its term is won again. */
function electionAfterCrash(view: RaftView): readonly Observation[] {
  const contest = contestIn(view);
  const hasWon = (id: string): boolean => view.steps.some((step) => leadsIn(step, id, contest?.term));
  const hasCrashed = (id: string): boolean => view.steps.some(({ down }) => down.includes(id));
  const former = contest?.candidates.find((id) => hasWon(id) && hasCrashed(id) && !leadsIn(view, id, contest.term));
  const rival = contest?.candidates.find((id) => id !== former);
  if (!contest || former === undefined || rival === undefined) return [];
  return [
    { who: former, text: `was elected for term ${contest.term}` },
    {
      who: rival,
      text: hasWon(rival) ? "is elected for the same term" : "has not won that term",
      isWrong: hasWon(rival),
    },
  ];
}

const leadsIn = (world: RaftWorld, id: string, term: number | undefined): boolean =>
  leadersIn(world).some((leader) => leader.id === id && leader.currentTerm === term);

export const ending: Ending<RaftTypes> = {
  followUp,
  // Compares the first write with the log of the next server to be elected.
  outcome({ operations, steps }) {
    const write = operations.find(({ kind }) => kind === "write");
    const holds = ({ log }: Server): boolean => log.some(({ command }) => command === write?.input);
    const leaders = steps.flatMap(leadersIn);
    const author = leaders.find(holds);
    const heir = author && leaders.find(({ currentTerm }) => currentTerm > author.currentTerm);
    if (!write || !author || !heir) return undefined;
    const command = `“${nameOf(write)}”`;
    const takesOver = `${heir.id} takes over ${holds(heir) ? "with" : "without"} ${command}`;
    if (write.returned !== undefined)
      return holds(heir)
        ? {
            name: "promised, and kept",
            sentence: `${author.id} replied only once a majority had the entry, so ${takesOver}.`,
          }
        : { name: "promised, lost", sentence: `${takesOver}, although the client was told that it is saved.` };
    return holds(heir)
      ? {
          name: "survives",
          sentence: `The client has had no reply, but the entry was copied in time, so ${takesOver}.`,
        }
      : { name: "stranded", tone: "plain", sentence: `${takesOver}, but the client was promised nothing.` };
  },
  observe(view) {
    const writes = view.operations.filter(({ kind }) => kind === "write");
    const saved = writes.filter(({ returned }) => returned !== undefined);
    const last = view.operations.at(-1);
    const latest = saved.at(-1) ?? writes.at(-1);
    if (!last || !latest) return electionAfterCrash(view);
    if (last.kind === "read") return [receiptFor(latest), readObservation(last, view)];
    // A write without a receipt may be lost, unless a server has committed it.
    const commands = serversIn(view).flatMap(({ commits }) => commits.map(({ entry }) => entry.command));
    const committed = writes.filter(({ input }) => commands.includes(String(input)));
    const breached = [...saved, ...committed].find((write) => breachOf(write, view) !== undefined);
    if (!breached) return [receiptFor(latest), { who: "No committed entry", text: "is lost" }];
    const isReplyDue = view.inFlight.some(({ message }) => message.type === "ClientReply");
    if (isReplyDue && breached.returned === undefined) return [receiptFor(breached)];
    // A leader confirms only its own term's commands, so an inherited one is committed without a receipt.
    const committer = serversIn(view).find(({ commits }) =>
      commits.some(({ entry }) => entry.command === breached.input),
    );
    if (committer && breached.returned === undefined && breached.process !== clientId)
      return [
        { who: committer.id, text: `commits and applies ${nameOf(breached)}` },
        { who: "Then", text: `${breachOf(breached, view)}`, isWrong: true },
      ];
    const text = `is committed, but ${breachOf(breached, view)}`;
    return [receiptFor(breached), { who: nameOf(breached), text, isWrong: true }];
  },
};
