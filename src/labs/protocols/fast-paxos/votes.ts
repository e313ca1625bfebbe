// The global view of a run: its votes and chosen values.
import type { World } from "../lab-kit";
import { type Acceptor, type Config, coordinator, type FastPaxos, type FastPaxosNode, quorumSize } from "./state";

export const acceptors = ["A", "B", "C", "D", "E", "F", "G"] as const;

const acceptorsIn = (states: readonly FastPaxosNode[]): readonly Acceptor[] =>
  states.flatMap((state) => (state.role === "acceptor" ? [state] : []));

/** Returns the values that a quorum voted for in one round, and any that the coordinator believes to be chosen. */
export function chosenValues(states: readonly FastPaxosNode[], config: Config): readonly string[] {
  const votes = acceptorsIn(states).map(({ cast }) => cast);
  const voted = votes
    .flat()
    .filter(
      (vote) =>
        votes.filter((acceptorVotes) =>
          acceptorVotes.some(({ round, value: of }) => round === vote.round && of === vote.value),
        ).length >= quorumSize(vote.round, config),
    );
  const learned = states.flatMap((state) =>
    state.role === "coordinator" && state.learned !== null ? [state.learned] : [],
  );
  return [...new Set([...voted.map((vote) => vote.value), ...learned])];
}

export function laterVotesMatchChosen(states: readonly FastPaxosNode[], config: Config): boolean {
  const votes = acceptorsIn(states).flatMap(({ cast }) => cast);
  return votes.every(({ round, value: of }) =>
    votes.every(
      (later) =>
        later.round <= round ||
        later.value === of ||
        votes.filter((vote) => vote.round === round && vote.value === of).length < quorumSize(round, config),
    ),
  );
}

export const learnedValue = ({ states }: Pick<World<FastPaxos>, "states">): string | null => {
  const lead = states[coordinator];
  return lead?.role === "coordinator" ? lead.learned : null;
};
export const votesInRound = ({ states }: Pick<World<FastPaxos>, "states">, round: number): readonly string[] =>
  acceptorsIn(Object.values(states)).flatMap(({ cast }) =>
    cast.filter((vote) => vote.round === round).map((vote) => vote.value),
  );

/** Returns whether the votes are too split for any value to reach a quorum, or undefined if it is too early to tell. */
export function isCollision(votes: readonly string[], acceptors: number, quorum: number): boolean | undefined {
  const maxVotes = Math.max(0, ...votes.map((one) => votes.filter((other) => other === one).length));
  return maxVotes >= quorum ? false : maxVotes + acceptors - votes.length < quorum ? true : undefined;
}

/** Returns a chosen value that no client has proposed. */
export const unproposedValue = (states: readonly FastPaxosNode[], config: Config): string | undefined =>
  chosenValues(states, config).find(
    (value) => !states.some((state) => state.role === "client" && state.proposed === value),
  );
