// The ballots of the paper's Figure 1, and the definitions of §2.1 applied to them.
import { figureBallots } from "../../protocols/paxos/state";

export const priests: readonly string[] = ["A", "B", "Γ", "Δ", "E"];

/** Spells a quorum in Latin letters, for a link. */
export const quorumCode = (quorum: readonly string[]): string => quorum.join("").replace("Γ", "G").replace("Δ", "D");

/** The components have the names of the paper's subscripts. */
export interface Ballot {
  readonly bal: number;
  readonly dec: "α" | "β";
  readonly qrm: readonly string[];
  readonly vot: readonly string[];
  /** Set for a ballot that exists only within a proof by contradiction. */
  readonly isSupposed?: true;
}

/** The changes to Figure 1 that the argument tries out, with their titles. */
export const suppositions = {
  nothing: "None",
  begun: "Nobody has voted in ballot 27 yet",
  open: "Δ has not voted in ballot 27 yet",
  late: "Δ votes late in ballot 14",
  differs: "Ballot 29 is for α",
  copied: "Ballot 29 copied α from a ballot 28",
  next: "A ballot 30 succeeds",
  withoutB1: "Without B1: the last ballot is numbered 27 too",
  withoutB2: "Without B2: the last quorum is B and E",
  withoutB3: "Without B3: the last ballot succeeds with α",
} as const;

export type Supposition = keyof typeof suppositions;

export const intersection = (one: readonly string[], other: readonly string[]): readonly string[] =>
  one.filter((priest) => other.includes(priest));

export const isSuccessful = ({ qrm, vot }: Ballot): boolean => qrm.every((priest) => vot.includes(priest));

/** Returns the ballot in which MaxVote(`below`, `quorum`, `ballots`) was cast, or undefined for a null vote. */
export const maxVote = (below: number, quorum: readonly string[], ballots: readonly Ballot[]): Ballot | undefined =>
  ballots.findLast(({ bal, vot }) => bal < below && intersection(vot, quorum).length > 0);

/** Appends a ballot, whose `dec` is only a wish: B3 may impose another decree. */
const withBallot = (ballots: readonly Ballot[], ballot: Ballot): readonly Ballot[] => [
  ...ballots,
  { ...ballot, dec: maxVote(ballot.bal, ballot.qrm, ballots)?.dec ?? ballot.dec },
];

const figure = figureBallots.reduce<readonly Ballot[]>(
  (ballots, { number, wish, quorum, president, otherVoters }) =>
    withBallot(ballots, {
      bal: number,
      dec: wish,
      qrm: quorum,
      vot: intersection(quorum, [president, ...otherVoters]),
    }),
  [],
);

/** The number of ballots in Figure 1. */
export const figureLength = figure.length;

/** A ballot that the proof of the lemma forces into existence. */
const forced: Ballot = { bal: 28, dec: "α", qrm: ["A", "Γ", "E"], vot: ["Γ"], isSupposed: true };

/** Returns Figure 1 under a supposition. `code` replaces the last ballot's quorum, unless it is "printed". */
export function ballotsUnder(suppose: Supposition, code: string): readonly Ballot[] {
  const chosen = code === "printed" ? undefined : priests.filter((priest) => code.includes(quorumCode([priest])));
  const earlier = figure.slice(0, -1);
  const printed = figure.slice(-1);
  const last = printed.flatMap((ballot) =>
    chosen ? withBallot(earlier, { ...ballot, dec: "α", qrm: chosen, vot: [] }).slice(-1) : ballot,
  );
  const lastQuorum = last.flatMap(({ qrm }) => qrm);
  const withVoters = (bal: number, vot: readonly string[]): readonly Ballot[] =>
    earlier.map((ballot) => (ballot.bal === bal ? { ...ballot, vot } : ballot));
  const successful = (bal: number, qrm: readonly string[]): Ballot => ({ bal, dec: "α", qrm, vot: qrm });
  const differing = last.map((ballot): Ballot => ({ ...ballot, dec: "α" }));
  switch (suppose) {
    case "nothing":
      return [...earlier, ...last];
    case "begun":
      return withVoters(27, []);
    case "open":
      return withVoters(27, ["A", "Γ"]);
    case "late":
      return [...withVoters(14, ["B", "Δ", "E"]), ...last];
    case "differs":
      return [...earlier, ...differing];
    case "copied":
      return [...earlier, forced, ...differing];
    case "next":
      return withBallot(figure, successful(30, chosen ?? ["A", "B", "E"]));
    case "withoutB1":
      return withBallot(earlier, successful(27, lastQuorum));
    case "withoutB2":
      return withBallot(earlier, successful(29, chosen ?? ["B", "E"]));
    case "withoutB3":
      return [...earlier, successful(29, lastQuorum)];
  }
}

/** What B1, B2 and B3 say about one ballot. */
interface Conditions {
  readonly isUnique: boolean;
  /** A ballot whose quorum shares no priest with this one's, a successful one if possible. */
  readonly missed: Ballot | undefined;
  /** The ballot of the quorum's MaxVote. */
  readonly source: Ballot | undefined;
  readonly obeysB3: boolean;
}

export function conditionsOn(ballot: Ballot, ballots: readonly Ballot[]): Conditions {
  const source = maxVote(ballot.bal, ballot.qrm, ballots);
  const apart = ballots.filter(({ qrm }) => intersection(qrm, ballot.qrm).length === 0);
  return {
    isUnique: ballots.filter(({ bal }) => bal === ballot.bal).length === 1,
    missed: apart.find(isSuccessful) ?? apart.at(-1),
    source,
    obeysB3: source === undefined || source.dec === ballot.dec,
  };
}

/** Returns the first successful ballot, if `ballot` is later and for another decree: the lemma's B, given its C. */
export function contradictedBy(ballot: Ballot, ballots: readonly Ballot[]): Ballot | undefined {
  const first = ballots.find(isSuccessful);
  return first && ballot.bal > first.bal && ballot.dec !== first.dec ? first : undefined;
}
