// Fast Paxos, §2.2 and §3.4.1.
import type { FastPaxos } from "#simulations/protocols/fast-paxos/state";
import type { Referees, RunOf } from "../../referees/referee";
import { differ, same, sentOfType } from "../../referees/relations";

type Fields = "role" | "open" | "learned";
type Run = RunOf<FastPaxos, Fields>;

/** Returns the votes that a quorum cast, or on which the coordinator acted as if one had. */
function chosen({ initial, steps }: Run) {
  const acceptors = Object.values(initial).filter((state) => state.role === "acceptor");
  const votes = sentOfType(steps, "Vote");
  const proposals = sentOfType(steps, "Accept");
  const isClassic = (round: number): boolean =>
    round === 1 ? !acceptors[0]!.open : proposals.some(({ message }) => message.round === round);
  const byQuorum = votes.flatMap(({ message }) => {
    const { size } = new Set(votes.filter((one) => same(one.message, message)).map(({ step }) => step.node));
    return (isClassic(message.round) ? size > acceptors.length / 2 : size >= (3 * acceptors.length) / 4)
      ? [message]
      : [];
  });
  const learnt = steps.flatMap(({ before, after, received }) =>
    before.role === "coordinator" &&
    after.role === "coordinator" &&
    after.learned !== before.learned &&
    received?.type === "Vote"
      ? [received]
      : [],
  );
  return [...byQuorum, ...learnt];
}

export const fastPaxos: Referees<FastPaxos, Fields> = {
  agreement: (run) => differ(chosen(run).map(({ value }) => value)),
  stays: (run) => {
    const votes = sentOfType(run.steps, "Vote");
    return chosen(run).some(({ round, value }) =>
      votes.some(({ message }) => message.round > round && message.value !== value),
    );
  },
  validity: (run) => chosen(run).some(({ value }) => !run.steps.some(({ request }) => request?.value === value)),
};
