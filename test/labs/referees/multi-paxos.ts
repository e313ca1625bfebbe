// The Part-Time Parliament, §3.
import type { Parliament } from "../../../src/labs/protocols/multi-paxos/state";
import { isNotLinearizable } from "./operations";
import type { Referees, RunOf } from "./referee";
import { conflict, diverge } from "./relations";

type Fields = "ledger" | "reign" | "done";

const inaugurations = ({ steps }: RunOf<Parliament, Fields>) =>
  steps.flatMap(({ index, node, before, after: { reign, ledger } }) =>
    before.reign?.answered && reign?.answered === null ? [{ index, node, reign, ledger }] : [],
  );

export const multiPaxos: Referees<Parliament, Fields> = {
  agree: ({ everHeld }) =>
    conflict(
      everHeld.flatMap(({ state }) => state.ledger.passed.map(({ number, decree }) => [number, decree] as const)),
    ),
  prefix: ({ everHeld }) => diverge(everHeld.map(({ state }) => state.done)),
  gaps: (run) =>
    inaugurations(run).some(({ reign, ledger }) => {
      const numbers = new Set([...ledger.passed, ...reign.polls].map(({ number }) => number));
      return numbers.size < Math.max(...numbers);
    }),
  // A lease runs by its holder's clock, whether or not the holder stays in office.
  alone: (run) =>
    inaugurations(run).some((successor) =>
      run.steps.some(({ index, node, after: { reign } }) => {
        if (!reign?.leaseUntil || node === successor.node || reign.ballot > successor.reign.ballot) return false;
        return run.moments[Math.max(index, successor.index) + 1]!.clock(node) < reign.leaseUntil;
      }),
    ),
  linearizable: isNotLinearizable,
};
