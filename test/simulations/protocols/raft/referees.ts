// Raft's Figure 3, and the client semantics of §8.
import type { RaftTypes } from "#simulations/protocols/raft/state";
import { finishedBefore, isNotLinearizable, operationsIn } from "../../referees/operations";
import type { Referees, RunOf } from "../../referees/referee";
import { conflict, diverge, repeats, same, startsWith } from "../../referees/relations";

type Fields = "role" | "currentTerm" | "log" | "executed";
type Run = RunOf<RaftTypes, Fields>;

const serverStates = ({ everHeld }: Run) =>
  everHeld.flatMap(({ node, state }) => (state.role === "client" ? [] : [{ node, ...state }]));
const leaderStates = (run: Run) => serverStates(run).filter(({ role }) => role === "leader");

/** §8: no read returns a command that some log has before one that was already confirmed or read. */
function readsOverwritten(run: Run): boolean {
  const operations = operationsIn(run.clientEvents);
  const writes = operations.filter(({ kind }) => kind === "write");
  const applied = serverStates(run).map(({ executed }) => executed.map(({ command }): unknown => command));
  const isOnce = (command: unknown): boolean =>
    writes.filter(({ input }) => input === command).length === 1 &&
    new Set(applied.map((log) => log.lastIndexOf(command)).filter((at) => at >= 0)).size === 1;
  return operations.some(
    (read) =>
      read.kind === "read" &&
      operations.some((earlier) => {
        const seen = earlier.kind === "write" ? earlier.input : earlier.output;
        return (
          finishedBefore(earlier, read) &&
          applied.some((log) => log.includes(read.output) && log.indexOf(read.output) < log.indexOf(seen)) &&
          [read.output, seen].every(isOnce)
        );
      }),
  );
}

/**
 * §5.3: an entry is committed, with everything before it, once its leader has replicated it on a majority. Entries from
 * the term in which the run starts count too. Runs with a membership change are left out.
 */
function replicatedLogs(run: Run) {
  const states = serverStates(run);
  const servers = new Set(states.map(({ node }) => node));
  if (states.some(({ log }) => log.some(({ members }) => members))) return [];
  const initial = Object.values(run.initial).flatMap((state) => (state.role === "client" ? [] : state));
  const created = [...initial, ...leaderStates(run)].filter(({ log, currentTerm: term }) => log.at(-1)?.term === term);
  return [...new Map(created.map(({ log, currentTerm: term }) => [log, term]))].flatMap(([log, term]) => {
    const holders = states.filter((one) => one.currentTerm === term && same(one.log[log.length - 1], log.at(-1)));
    return 2 * new Set(holders.map(({ node }) => node)).size > servers.size ? { term, log } : [];
  });
}

export const raft: Referees<RaftTypes, Fields> = {
  electionSafety: ({ steps }) =>
    repeats(
      steps.flatMap(({ before, after }) =>
        before.role !== "leader" && after.role === "leader" ? after.currentTerm : [],
      ),
    ),
  logMatching: ({ steps, moments }) =>
    steps.some(({ index, before, after }) => {
      if (after.role === "client" || before.role === "client" || after.log === before.log) return false;
      return Object.values(moments[index + 1]!.states).some((other) => {
        if (other.role === "client") return false;
        const shared = after.log.findLastIndex(({ term }, at) => other.log[at]?.term === term);
        return !startsWith(other.log, after.log.slice(0, shared + 1));
      });
    }),
  leaderCompleteness: (run) => {
    const leaders = leaderStates(run);
    const isLost = replicatedLogs(run).some((committed) =>
      leaders.some(({ currentTerm: term, log }) => term > committed.term && !startsWith(log, committed.log)),
    );
    return (
      isLost ||
      run.steps.some(({ before, after }) => {
        if (before.role !== "leader" || after.role === "client" || after.currentTerm !== before.currentTerm)
          return false;
        const committed = [...after.executed.entries()].slice(before.executed.length);
        return committed.some(([at, { skipped: _, ...entry }]) =>
          leaders.some(({ currentTerm: term, log }) => term > after.currentTerm && !same(log[at], entry)),
        );
      })
    );
  },
  stateMachineSafety: (run) =>
    diverge(serverStates(run).map(({ executed }) => executed.map(({ command, members }) => [command, members]))),
  linearizable: (run) => isNotLinearizable(run) || readsOverwritten(run),
  atMostOnce: (run) =>
    conflict(
      serverStates(run).flatMap(({ executed }) =>
        executed.flatMap(({ serial, skipped, term }, at) =>
          skipped || !serial ? [] : [[serial, [at, term]] as const],
        ),
      ),
    ),
  leaderAppendOnly: ({ steps }) => {
    const latest = new Map<string, readonly unknown[]>();
    return steps.some(({ node, after }) => {
      if (after.role !== "leader") return false;
      const earlier = latest.get(`${node} ${after.currentTerm}`) ?? [];
      latest.set(`${node} ${after.currentTerm}`, after.log);
      return !startsWith(after.log, earlier);
    });
  },
};
