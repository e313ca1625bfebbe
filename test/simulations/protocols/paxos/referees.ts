// The Part-Time Parliament, §2.1.
import type { Synod } from "#simulations/protocols/paxos/state";
import type { Referees, RunOf } from "../../referees/referee";
import { differ, repeats, sentOfType, somePair } from "../../referees/relations";

type Run = RunOf<Synod, "ledger">;

const votesIn = ({ steps }: Run) =>
  steps.flatMap((step) => {
    const { node, received, before } = step;
    const { prevBal, prevDec, nextBal } = step.after.ledger;
    if (prevBal > before.ledger.prevBal) return [{ node, number: prevBal, decree: prevDec }];
    // A priest that keeps no promise may vote in a lower ballot, which leaves no trace in its ledger.
    if (received?.type === "BeginBallot" && sentOfType([step], "Voted").length > 0)
      return [{ node, number: received.ballot, decree: received.decree }];
    const own = sentOfType([step], "BeginBallot")[0]?.message;
    return own && nextBal <= own.ballot && own.ballot < prevBal
      ? [{ node, number: own.ballot, decree: own.decree }]
      : [];
  });

/** Returns the ballots put to the vote, with the priests that had promised and those that were asked to vote. */
function ballotsIn(run: Run) {
  const promises = new Map<string, readonly string[]>();
  const votes = votesIn(run);
  return run.steps.flatMap((step) => {
    const { node, received, from, before, after } = step;
    const number = after.ledger.lastTried;
    if (number !== before.ledger.lastTried) promises.set(node, [node]);
    if (received?.type === "LastVote" && received.ballot === number)
      promises.set(node, [...(promises.get(node) ?? []), from!]);
    const requests = sentOfType([step], "BeginBallot");
    const votesAlone = received?.type !== "BeginBallot" && after.ledger.prevBal > before.ledger.prevBal;
    if (requests.length === 0 && !votesAlone) return [];
    const decree = requests[0]?.message.decree ?? after.ledger.prevDec;
    const voters = votes.filter((vote) => vote.number === number && vote.decree === decree).map((vote) => vote.node);
    const asked = [node, ...requests.map(({ to }) => to)];
    // A ballot that skipped phase 1 has no quorum of its own, so any majority passes it.
    const isPrepared = sentOfType(run.steps, "NextBallot").some(({ message }) => message.ballot === number);
    return [
      {
        number,
        decree,
        promised: promises.get(node)!,
        asked,
        voters,
        succeeded: isPrepared ? asked.every((one) => voters.includes(one)) : 2 * voters.length > run.nodes.length,
      },
    ];
  });
}

/** Returns each decree in a ledger, with the run up to the step that first wrote it there. */
const recordings = (run: Run) =>
  [...new Set(run.steps.flatMap(({ after }) => after.ledger.outcome ?? []))].map((decree) => {
    const first = run.steps.findIndex(({ after }) => after.ledger.outcome === decree);
    return { decree, past: { ...run, steps: run.steps.slice(0, first + 1) } };
  });

export const paxos: Referees<Synod, "ledger"> = {
  agreement: (run) =>
    differ([...recordings(run), ...ballotsIn(run).filter(({ succeeded }) => succeeded)].map(({ decree }) => decree)),
  // If everybody is asked to vote, or fewer votes will do, the run does not reveal how many make a quorum.
  written: {
    only: { with: "majorityVotes" },
    objects: (run) =>
      recordings(run).some(
        ({ decree, past }) =>
          !ballotsIn(past).some(
            (one) =>
              one.decree === decree &&
              (one.succeeded || (one.asked.length === run.nodes.length && one.voters.length > 0)),
          ),
      ),
  },
  validity: (run) =>
    recordings(run).some(({ decree, past }) => !past.steps.some(({ request }) => request?.decree === decree)),
  B1: (run) => repeats(ballotsIn(run).map(({ number }) => number)),
  B2: (run) =>
    somePair(ballotsIn(run), (a, b) => a.number < b.number && !a.asked.some((one) => b.promised.includes(one))),
  B3: (run) => {
    const votes = votesIn(run);
    return ballotsIn(run).some(({ number, decree, promised }) => {
      const earlier = votes.filter((vote) => vote.number < number && promised.includes(vote.node));
      const latest = Math.max(...earlier.map((vote) => vote.number));
      return earlier.length > 0 && !earlier.some((vote) => vote.number === latest && vote.decree === decree);
    });
  },
};
