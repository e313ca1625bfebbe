// The global view of a run that the properties need: its votes and chosen values.
import type { HistoryVariables, World } from "../lab-kit";
import { quorumSize } from "./protocol";
import { type Acceptor, type Config, coordinator, type FastPaxos, type FastPaxosNode, type Vote } from "./state";

const acceptorsIn = (states: readonly FastPaxosNode[]): readonly Acceptor[] =>
  states.flatMap((state) => (state.role === "acceptor" ? [state] : []));

const isSameVote = (one: Vote, other: Vote): boolean => one.round === other.round && one.value === other.value;

/** Returns an acceptor's votes. One that it repeats, as it can if it may vote twice in a round, counts once. */
export const distinctVotes = ({ cast }: Acceptor): readonly Vote[] =>
  cast.filter((vote, at) => cast.findIndex((other) => isSameVote(vote, other)) === at);

/** Returns the votes that a whole quorum has cast. */
export function chosenVotes(states: readonly FastPaxosNode[], config: Config): readonly Vote[] {
  const votes = acceptorsIn(states).flatMap(distinctVotes);
  return votes.filter(
    (vote) => votes.filter((other) => isSameVote(vote, other)).length >= quorumSize(vote.round, config),
  );
}

/** Returns the values that a quorum voted for in one round, and any that the coordinator or a client has learnt. */
export function chosenValues(states: readonly FastPaxosNode[], config: Config): readonly string[] {
  const learned = states.flatMap((state) =>
    state.role === "client" ? state.told : state.role === "coordinator" ? (state.learned ?? []) : [],
  );
  return [...new Set([...chosenVotes(states, config).map((vote) => vote.value), ...learned])];
}

export const contradicts = (later: Vote, chosen: Vote): boolean =>
  later.round > chosen.round && later.value !== chosen.value;

export const laterVotesMatchChosen = (states: readonly FastPaxosNode[], config: Config): boolean =>
  chosenVotes(states, config).every((chosen) =>
    acceptorsIn(states).every(({ cast }) => !cast.some((later) => contradicts(later, chosen))),
  );

export const learnedValue = ({ states }: Pick<World<FastPaxos>, "states">): string | null => {
  const lead = states[coordinator];
  return lead?.role === "coordinator" ? lead.learned : null;
};
export const votesInRound = ({ states }: Pick<World<FastPaxos>, "states">, round: number): readonly string[] =>
  acceptorsIn(Object.values(states))
    .flatMap(distinctVotes)
    .flatMap((vote) => (vote.round === round ? vote.value : []));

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

export const historyVariables: HistoryVariables<FastPaxos> = {
  told: (past, { message }) =>
    message?.type === "Chosen" && !past.includes(message.value) ? [...past, message.value] : past,
};
