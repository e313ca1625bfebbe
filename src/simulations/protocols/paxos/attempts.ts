// Reconstructs every ballot from the run's steps, because presidents discard their notes.
import { type NodeId, type Run, type Trace, type View } from "../lab-kit";
import { earlierBallots } from "./earlier-ballots";
import { allBallots, type Ballot, priestViews } from "./properties";
import { type Decree, type Synod, type Vote, voteOf } from "./state";

/** A ballot from the start of phase 1, whether or not it reached a vote. */
export interface Attempt {
  readonly id: string;
  readonly number: number;
  readonly president: NodeId;
  /** The decree that the president was asked to pass. */
  readonly wish: Decree | null;
  /** The last vote that each priest reported with its promise. */
  readonly replies: Map<NodeId, Vote | null>;
  /** The priests whose replies the president has counted. */
  readonly heard: NodeId[];
  /** The priests that turned the ballot down, and the ballot that each had promised instead. */
  readonly refusals: Map<NodeId, number>;
  /** The voters that have since lost their ledgers. */
  readonly forgotten: NodeId[];
  /** The priests that were asked to vote only after they had replied to a higher ballot. */
  readonly overtaken: NodeId[];
  /** Undefined until the president has proposed a decree. */
  ballot?: Ballot | undefined;
}

/** An attempt whose president has proposed a decree. */
export type Poll = Attempt & { readonly ballot: Ballot };
export const isPoll = (attempt: Attempt): attempt is Poll => attempt.ballot !== undefined;

/** Returns the attempts in the order of their numbers. Without B1, several can have the same number. */
export function attemptsIn(view: Run<Synod> & Trace<Synod>): readonly Attempt[] {
  const ballots = allBallots(priestViews(view));
  const attempts = earlierBallots(view).map(({ ballot: number, president, decree, replies }): Attempt => ({
    id: `${number} ${president}`,
    number,
    president,
    wish: decree,
    replies: new Map(replies),
    heard: [...replies.keys()],
    refusals: new Map(),
    forgotten: [],
    overtaken: [],
    ballot: ballots.find((one) => one.number === number && one.president === president),
  }));
  const find = (number: number, president: NodeId): Attempt | undefined =>
    attempts.findLast((one) => one.number === number && one.president === president);
  for (const step of view.steps) {
    const { node, message, envelope, sent } = step;
    const before = step.before[node ?? ""];
    const after = step.states[node ?? ""];
    if (node === undefined || !before || !after) continue;
    const number = after.ledger.lastTried;
    if (number > before.ledger.lastTried)
      attempts.push({
        id: `${number} ${node}${find(number, node) ? ` ${step.index}` : ""}`,
        number,
        president: node,
        wish: step.request?.decree ?? after.slip.wish,
        replies: new Map([[node, voteOf(before)]]),
        heard: [node],
        refusals: new Map(),
        forgotten: [],
        overtaken: [],
      });
    const own = find(number, node);
    if (message?.type === "LastVote" && envelope && after.slip !== before.slip) own?.heard.push(envelope.from);
    const begun = after.chronicle.begun[before.chronicle.begun.length];
    if (own && begun)
      own.ballot = ballots.find(
        (one) => one.number === number && one.decree === begun.decree && one.opened.join() === begun.opened.join(),
      );
    if (message?.type === "BeginBallot" && attempts.some((one) => one.number > message.ballot && one.replies.has(node)))
      find(message.ballot, envelope?.from ?? "")?.overtaken.push(node);
    for (const { to, message: reply } of sent) {
      if (reply.type === "LastVote") find(reply.ballot, to)?.replies.set(node, reply.vote);
      if (reply.type === "HigherBallot") find(reply.ballot, to)?.refusals.set(node, reply.nextBal);
    }
    if (step.kind === "crash" && !view.rules.ledger)
      for (const one of attempts)
        if (before.chronicle.votes.some(({ ballot }) => ballot === one.number)) one.forgotten.push(node);
  }
  return attempts.toSorted((a, b) => a.number - b.number);
}

/** Returns the latest vote among the replies that a president has counted, and the priest that reported it. */
export function latestReport({ heard, replies, ballot }: Attempt): (Vote & { readonly priest: NodeId }) | undefined {
  // Without B1, votes for different decrees can tie, and the president may have picked either.
  const isAdopted = ({ decree }: Vote): number => Number(decree === ballot?.decree);
  return heard
    .flatMap((priest) => {
      const vote = replies.get(priest);
      return vote ? [{ priest, ...vote }] : [];
    })
    .toSorted((a, b) => a.ballot - b.ballot || isAdopted(a) - isAdopted(b))
    .at(-1);
}

/** Returns whether a ballot's president is still waiting for replies to it. */
export function isOpen({ number, president }: Attempt, { stateOf }: View<Synod>): boolean {
  const { ledger, slip } = stateOf(president);
  return slip.status === "trying" && ledger.lastTried === number;
}

/** Returns the priests that a ballot asks to vote. */
export const electorate = ({ passing }: Ballot): readonly NodeId[] => [...new Set(passing.flat())];

// The ids of the marks that show a ballot.
export const voteId = ({ id }: Attempt, priest: NodeId): string => `vote ${id} ${priest}`;
export const quorumId = ({ id }: Attempt): string => `quorum ${id}`;
export const PROPOSAL = "proposal";
