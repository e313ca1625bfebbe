// The Part-Time Parliament, §3.
import type { Parliament } from "#simulations/protocols/multi-paxos/state";
import { finishedBefore, operationsIn } from "../../referees/operations";
import type { Referees, RunOf } from "../../referees/referee";
import { conflict, diverge, same } from "../../referees/relations";

type Fields = "ledger" | "reign" | "done";

const inaugurations = ({ steps }: RunOf<Parliament, Fields>) =>
  steps.flatMap(({ index, node, before, after: { reign, ledger } }) =>
    before.reign?.answered && reign?.answered === null ? [{ index, node, reign, ledger }] : [],
  );

/** Returns the proposals that a majority has voted for. A president votes for its own. */
function chosen({ nodes, steps }: RunOf<Parliament, Fields>) {
  const votes = steps.flatMap(({ node, received, sent }) =>
    sent.flatMap(({ message }) => {
      const proposal = message.type === "Voted" ? received : message;
      if (proposal?.type !== "BeginBallot") return [];
      return [{ node, proposal: { ballot: proposal.ballot, number: proposal.number, decree: proposal.decree } }];
    }),
  );
  return votes
    .map(({ proposal }) => proposal)
    .filter((one) => {
      const voters = new Set(votes.filter(({ proposal }) => same(proposal, one)).map(({ node }) => node));
      return 2 * voters.size > nodes.length;
    });
}

/** Whether a read lacks an entry that an earlier operation added or read. */
function missesEntry({ clientEvents }: RunOf<Parliament, Fields>): boolean {
  const operations = operationsIn(clientEvents).map((one) => ({
    ...one,
    entries: String((one.kind === "read" ? one.output : one.input) ?? "").match(/[^;]+/g) ?? ([] as string[]),
  }));
  return operations.some(
    (read) =>
      read.kind === "read" &&
      read.status === "ok" &&
      operations.some((one) => finishedBefore(one, read) && one.entries.some((entry) => !read.entries.includes(entry))),
  );
}

export const multiPaxos: Referees<Parliament, Fields> = {
  agree: ({ everHeld }) =>
    conflict(
      everHeld.flatMap(({ state }) => state.ledger.passed.map(({ number, decree }) => [number, decree] as const)),
    ),
  chosen: (run) => conflict(chosen(run).map(({ number, decree }) => [number, decree] as const)),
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
        if (reign?.answered !== null || node === successor.node || reign.ballot > successor.reign.ballot) return false;
        return run.moments[Math.max(index, successor.index) + 1]!.clock(node) < reign.leaseUntil;
      }),
    ),
  linearizable: missesEntry,
};
