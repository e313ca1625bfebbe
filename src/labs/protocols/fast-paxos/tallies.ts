// The votes of each round as the picture shows them, and the callout that explains them.
import type { BoardFocus, NodeId, Trace, View, Violation, ViolationReport, World } from "../lab-kit";
import {
  clients,
  type Config,
  coordinator,
  type FastPaxos,
  fastQuorum,
  isFastRound,
  nameOf,
  quorumSize,
  type Vote,
} from "./state";
import { isCollision, learnedValue } from "./votes";

/** The votes of one round. Without the rule `oneVote`, second votes form a tally of their own. */
export interface Tally {
  readonly id: string;
  readonly round: number;
  readonly isRepeat: boolean;
  readonly votes: ReadonlyMap<NodeId, string>;
}

/** The vote that each acceptor has reported to the coordinator (Lead) in the latest exchange, or null for none. */
export type Heard = ReadonlyMap<NodeId, Vote | null>;

export const voteId = ({ id }: Tally, acceptor: NodeId): string => `vote ${id} ${acceptor}`;
export const quorumId = ({ id }: Tally): string => `quorum ${id}`;

/** Returns the rounds that have votes, and the one that Lead is running. */
export function talliesIn(states: World<FastPaxos>["states"]): readonly Tally[] {
  const casts = Object.entries(states).flatMap(([id, state]) =>
    state.role === "acceptor" ? [{ id, cast: state.cast }] : [],
  );
  const lead = states[coordinator];
  const rounds = [
    lead?.role === "coordinator" ? lead.round : 1,
    ...casts.flatMap(({ cast }) => cast.map(({ round }) => round)),
  ];
  return [...new Set(rounds)]
    .sort((a, b) => a - b)
    .flatMap((round) => {
      const values = casts.map(({ id, cast }) => ({
        id,
        own: cast.filter((vote) => vote.round === round).map(({ value }) => value),
      }));
      const tallyOf = (id: string, isRepeat: boolean, pick: (own: readonly string[]) => string | undefined): Tally => ({
        id,
        round,
        isRepeat,
        votes: new Map(
          values.flatMap(({ id: voter, own }) =>
            own.filter((value) => value === pick(own)).map((value) => [voter, value] as const),
          ),
        ),
      });
      const contested = values.find(({ own }) => own.length > 1)?.own;
      if (!contested) return [tallyOf(`${round}`, false, ([value]) => value)];
      return contested.map((value, at) => tallyOf(at === 0 ? `${round}` : `${round} again ${at}`, at > 0, () => value));
    });
}

export function winnerOf({ round, votes }: Tally, run: Config): string | undefined {
  const values = [...votes.values()];
  return values.find((value) => values.filter((other) => other === value).length >= quorumSize(round, run));
}

export const hasSplit = ({ round, votes }: Tally, run: Config): boolean =>
  isCollision([...votes.values()], run.nodes.length, quorumSize(round, run)) === true;

/** Reads the replies from the steps, because Lead discards them once it has acted. */
export function heardByLead({ steps }: Trace<FastPaxos>): Heard {
  const heard = new Map<NodeId, Vote | null>();
  let exchange = "";
  for (const { node, message, envelope, before, states } of steps) {
    if (node !== coordinator || !envelope || before[node] === states[node]) continue;
    if (message?.type !== "Vote" && message?.type !== "Promise") continue;
    if (exchange !== `${message.type} ${message.round}`) heard.clear();
    exchange = `${message.type} ${message.round}`;
    heard.set(envelope.from, message.type === "Promise" ? message.vote : message);
  }
  return heard;
}

/** Returns the two votes of an acceptor that voted differently in two tallies, if there is one. */
function contrast(one: Tally, other: Tally, nodes: readonly NodeId[]): readonly string[] {
  const voter = nodes.find(
    (id) => one.votes.has(id) && other.votes.has(id) && one.votes.get(id) !== other.votes.get(id),
  );
  return voter === undefined ? [] : [voteId(one, voter), voteId(other, voter)];
}

/** Returns the value that Lead picked from conflicting reports, while those are still the last that it has heard. */
export function guessIn(tallies: readonly Tally[], heard: Heard, view: Config): string | undefined {
  const [first, second] = tallies.flatMap((tally) => winnerOf(tally, view) ?? []);
  const reported = new Set([...heard.values()].flatMap((vote) => vote?.value ?? []));
  return view.rules.oneVote && view.rules.choice && reported.size > 1 && second !== first ? second : undefined;
}

/** Returns the callout and the marks that show two chosen values, or a vote against the chosen one. */
export function evidenceIn(view: Violation<FastPaxos>): Omit<ViolationReport, "sentence"> | undefined {
  const { nodes, rules } = view;
  const [tallies, heard] = [talliesIn(view.states), heardByLead(view)];
  const [first, ...others] = tallies.filter((tally) => winnerOf(tally, view) !== undefined);
  const chosen = first && winnerOf(first, view);
  const chosenName = nameOf(chosen ?? "");
  const cause = !rules.oneVote
    ? "The voters voted twice in one round."
    : !rules.choice
      ? `Lead did not check that ${chosenName} might have been chosen.`
      : `With only ${quorumSize(1, view)} votes needed, Lead could not tell which value had won, and guessed.`;
  const rival = others.find((tally) => winnerOf(tally, view) !== chosen);
  const guess = guessIn(tallies, heard, view);
  if (first && guess !== undefined)
    return {
      on: [...(rival ? [quorumId(rival)] : []), quorumId(first)],
      callout: {
        title: `Both ${chosenName} and ${nameOf(guess)} are chosen`,
        text: `Round ${first.round} should need ${fastQuorum(nodes.length)} votes, not ${quorumSize(1, view)}. Lead could not tell who had won it, and guessed wrong.`,
      },
    };
  if (first && rival)
    return {
      on: [...contrast(rival, first, nodes), quorumId(rival), quorumId(first)],
      callout: { title: "Two values are chosen", text: cause },
      conflict: true,
    };
  for (const tally of tallies) {
    const voter = nodes.find((id) => (tally.votes.get(id) ?? chosen) !== chosen);
    if (first && tally.round > first.round && voter !== undefined)
      return {
        on: [voteId(tally, voter), quorumId(first)],
        callout: { title: `${voter} votes against the chosen ${chosenName}`, text: cause },
        conflict: true,
      };
  }
  return undefined;
}

export function lessonOf(tallies: readonly Tally[], heard: Heard, view: View<FastPaxos>): BoardFocus | undefined {
  const { nodes } = view;
  const first = tallies.find((tally) => winnerOf(tally, view) !== undefined);
  const chosen = first && winnerOf(first, view);
  const [opening, next] = tallies;
  if (!opening) return undefined;
  const needed = quorumSize(opening.round, view);
  if (hasSplit(opening, view) && !first)
    return {
      on: [next && heard.size > 0 ? coordinator : `round ${opening.id}`],
      title: "The proposals collide",
      text: `Neither can get ${needed} votes, so round ${opening.round + 1} may choose either.`,
    };
  const client = clients.find((id) => {
    const state = view.states[id];
    return state?.role === "client" && state.proposed === chosen;
  });
  if (first !== opening || next || client === undefined || learnedValue(view) === null) return undefined;
  const votes = `${needed} votes out of ${nodes.length}`;
  const on = [coordinator];
  return isFastRound(opening.round, view)
    ? { on, title: "Going straight to the voters saves a hop", text: `But it needs ${votes}.` }
    : { on, title: `${client} goes through Lead`, text: `That takes three hops, but only ${votes}.` };
}
