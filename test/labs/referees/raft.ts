// Raft's Figure 3, and the client semantics of §8.
import type { RaftTypes } from "../../../src/labs/protocols/raft/state";
import { isNotLinearizable } from "./operations";
import type { Referees, RunOf } from "./referee";
import { conflict, diverge, repeats, same, startsWith } from "./relations";

type Fields = "role" | "term" | "log" | "executed";
type Run = RunOf<RaftTypes, Fields>;

const serverStates = ({ everHeld }: Run) =>
  everHeld.flatMap(({ node, state }) => (state.role === "client" ? [] : [{ node, ...state }]));
const leaderStates = (run: Run) => serverStates(run).filter(({ role }) => role === "leader");

export const raft: Referees<RaftTypes, Fields> = {
  electionSafety: (run) => conflict(leaderStates(run).map(({ term, node }) => [term, node])),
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
    return run.steps.some(({ before, after }) => {
      if (before.role !== "leader" || after.role === "client" || after.term !== before.term) return false;
      const committed = [...after.executed.entries()].slice(before.executed.length);
      return committed.some(([at, { skipped: _, ...entry }]) =>
        leaders.some(({ term, log }) => term > after.term && !same(log[at], entry)),
      );
    });
  },
  stateMachineSafety: (run) => diverge(serverStates(run).map(({ executed }) => executed.map(({ command }) => command))),
  linearizable: isNotLinearizable,
  atMostOnce: (run) =>
    serverStates(run).some(({ executed }) =>
      repeats(executed.flatMap(({ serial, skipped }) => (skipped ? [] : (serial ?? [])))),
    ),
  leaderAppendOnly: ({ steps }) =>
    steps.some(
      ({ before, after }) => before.role === "leader" && after.role === "leader" && !startsWith(after.log, before.log),
    ),
};
