// Spanner, §4.1 and §4.2.
import type { SpannerTypes } from "#simulations/protocols/spanner/state";
import { finishedBefore, operationsIn } from "../../referees/operations";
import type { Referees, RunOf } from "../../referees/referee";
import { repeats, sentOfType, somePair } from "../../referees/relations";

type Fields = "ahead" | "vote" | "lease" | "log" | "holder" | "queue";
type Run = RunOf<SpannerTypes, Fields>;

/** Returns the transactions that succeeded. A write's timestamp is its output, and a read's its input. */
const transactions = ({ clientEvents }: Run) =>
  operationsIn(clientEvents)
    .filter(({ output }) => output !== undefined && output !== null)
    .map((one) => ({ ...one, timestamp: Number(one.kind === "write" ? one.output : one.input) }));
const logsIn = ({ everHeld }: Run) => [...new Set(everHeld.map(({ state }) => state.log.entries))];

/** Returns the entries that replicas have added to their logs, other than by copying another's. */
const assignments = ({ steps }: Run) =>
  steps
    .filter(({ received }) => !received || !("log" in received))
    .flatMap(({ node, before, after: { log } }) =>
      log.entries
        .filter(({ id }) => !before.log.entries.some((old) => old.id === id))
        .map(({ id, at }) => ({ id, at, group: node[0], ballot: log.ballot })),
    );

export const spanner: Referees<SpannerTypes, Fields> = {
  external: (run) =>
    somePair(
      transactions(run).filter(({ object }) => object !== "snapshot"),
      (first, second) =>
        first.kind === "write" &&
        finishedBefore(first, second) &&
        (second.kind === "write" ? second.timestamp <= first.timestamp : second.timestamp < first.timestamp),
    ),
  snapshot: (run) =>
    somePair(
      transactions(run),
      (write, read) =>
        write.kind === "write" &&
        read.kind === "read" &&
        write.timestamp <= read.timestamp &&
        Object.entries(read.output!).some(([row, seen]) => String(write.input).includes(row) && seen < write.timestamp),
    ) ||
    transactions(run).some(
      ({ kind, output, timestamp }) =>
        kind === "read" && Object.values(output!).some((seen) => seen !== 0 && seen > timestamp),
    ),
  seen: (run) =>
    somePair(
      transactions(run).filter(({ kind }) => kind === "read"),
      (first, second) =>
        second.object !== "snapshot" &&
        finishedBefore(first, second) &&
        Object.values(second.output!).some((version, row) => version < Object.values(first.output!)[row]),
    ),
  // Timestamps increase within each log, and from one leader to the next.
  order: (run) =>
    logsIn(run).some((log) => log.some(({ at }, i) => i > 0 && at <= log[i - 1]!.at)) ||
    somePair(
      logsIn(run),
      (log, other) =>
        log.length > 1 && other.some(({ id, at, applied }) => applied && id === log.at(-1)!.id && at <= log.at(-2)!.at),
    ) ||
    somePair(
      assignments(run),
      (first, second) =>
        first.group === second.group &&
        first.ballot < second.ballot &&
        (first.id === second.id ? second.at < first.at : second.at <= first.at),
    ),
  lost: (run) =>
    logsIn(run).some((log) =>
      log.some(({ read, applied }, i) => applied && read !== null && log.slice(0, i).some(({ at }) => at > read)),
    ) ||
    // A participant's row counts even if the transaction commits without it.
    sentOfType(run.steps, "prepare").some(
      ({ message: { id, read } }) =>
        read !== null &&
        transactions(run).some(({ process }) => process === id) &&
        run.everHeld.some(
          ({ node, state: { log } }) =>
            node[0] !== id[0] &&
            !log.entries.some((entry) => entry.id === id) &&
            log.entries.some(({ at, applied }) => applied && at > read),
        ),
    ),
  stuck: ({ moments }) =>
    moments.some(({ states }) =>
      somePair(
        Object.values(states).flatMap(({ holder, queue }) => queue.map(({ id }) => [id, holder?.id])),
        ([waiter, holder], [otherWaiter, otherHolder]) =>
          waiter !== holder && waiter === otherHolder && holder === otherWaiter,
      ),
    ),
  // A replica leads until its lease has ended both in true time and by its own TT.now().latest, and
  // nobody may win a later election before then.
  disjoint: ({ nodes, steps, moments }) => {
    const [election] = sentOfType(steps, "lease request");
    if (!election) return false;
    const epsilon = election.step.clock + election.step.after.ahead - election.message.asked;
    const wins = steps.filter(({ before, after }) => !before.lease && after.lease);
    return moments.some(({ states, at, clock }, index) => {
      const leads = (node: string, { vote, lease, ahead } = states[node]!): boolean =>
        vote.to === node && lease !== null && Math.min(at, clock(node) + ahead + epsilon) < lease.to;
      const leaders = nodes.filter((node) => leads(node));
      const win = wins.find((step) => step.index + 1 === index);
      return (
        repeats(leaders.map((node) => node[0])) ||
        (!!win && leaders.some((node) => node[0] === win.node[0] && states[node]!.log.ballot < win.after.log.ballot))
      );
    });
  },
};
