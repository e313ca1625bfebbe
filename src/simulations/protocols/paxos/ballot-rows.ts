// The rows of the Synod's picture: both phases of the highest ballot, and one folded row for each earlier ballot.
import {
  type BoardCapsule,
  type CellMark,
  type CellSize,
  draw,
  formatCount,
  type GridRow,
  joinList,
  type LabelMark,
  type Mark,
  type MarkList,
  type NodeId,
  type View,
  type World,
} from "../lab-kit";
import { type Attempt, electorate, isPoll, latestReport, type Poll, PROPOSAL, quorumId, voteId } from "./attempts";
import { type Ballot, isSuccessful } from "./properties";
import { castOf, casts, type Synod } from "./state";

/**
 * Counts the ballots that need a folded row: those that reached a vote, and those that are still collecting replies.
 */
export function earlierBallotCount(states: World<Synod>["states"]): number {
  const priests = Object.values(states);
  const numbers = priests.flatMap(({ chronicle }) => chronicle.begun.map(({ ballot }) => ballot));
  const highest = Math.max(...priests.map(({ ledger }) => ledger.lastTried));
  const open = priests.filter(({ ledger, slip }) => slip.status === "trying" && ledger.lastTried < highest);
  return numbers.length - (numbers.includes(highest) ? 1 : 0) + open.length;
}

/** The two servers that lead first stand on either side of the third, which their quorums share. */
export function columnsOf({ nodes, settings }: View<Synod>): readonly NodeId[] {
  if (castOf(settings) === casts.paper) return nodes;
  return [...[0, 2, 1].flatMap((at) => nodes[at] ?? []), ...nodes.slice(3)];
}

/** Folds a ballot that is still in its first phase into one row. */
export const openRow = (attempt: Attempt, size: CellSize, view: View<Synod>): GridRow => ({
  head: draw.label(`ballot ${attempt.id}`, `Ballot ${attempt.number}`, {
    short: `#${attempt.number}`,
    detail: size === "small" ? undefined : "still open",
  }),
  size,
  cells: columnsOf(view).map((priest) => {
    const cell = replyCell(attempt, priest, view);
    return cell && { ...cell, size };
  }),
});

const votesNeeded = ({ passing }: Ballot): number => Math.min(...passing.map(({ length }) => length));

export function describeAttempt({ number, president, replies, refusals, ballot }: Attempt): string {
  const reports = [...replies].map(([priest, vote]) =>
    vote ? `${priest} (voted ${vote.decree} in ballot ${vote.ballot})` : priest,
  );
  const sentences = [
    `${president}'s ballot ${number} has been joined by ${joinList(reports)}.`,
    refusals.size > 0 && `${joinList([...refusals.keys()])} refused it.`,
    ballot
      ? `${joinList(ballot.voters) || "Nobody"} voted for ${ballot.decree}: ${tallyOf(ballot)}.`
      : "It has no proposal yet.",
  ];
  return sentences.filter(Boolean).join(" ");
}

const tallyOf = (ballot: Ballot): string =>
  isSuccessful(ballot)
    ? `${ballot.decree} is chosen`
    : `${formatCount(ballot.voters.length, "vote")}, needs\u00a0${votesNeeded(ballot)}`;

const shortTallyOf = (ballot: Ballot): string =>
  isSuccessful(ballot) ? "chosen" : `${ballot.voters.length} of ${votesNeeded(ballot)}`;

export function foldedHead(
  { id, number, ballot }: Poll,
  size: CellSize,
  all: readonly Poll[],
  isUndiscovered: boolean,
): LabelMark {
  const isTwin = all.find((one) => one.number === number)?.id !== id;
  const tint = isSuccessful(ballot) ? ballot.decree : undefined;
  return draw.label(`ballot ${id}`, `${isTwin ? "Also ballot" : "Ballot"} ${number}`, {
    short: `${isTwin ? "Also " : ""}#${number}`,
    tint,
    detail: size === "small" ? undefined : isUndiscovered ? "result unknown" : tallyOf(ballot),
  });
}

export function voteCells(poll: Poll, size: CellSize, view: View<Synod>): MarkList<CellMark> {
  const { ballot, refusals, forgotten, overtaken } = poll;
  const { decree, voters } = ballot;
  return columnsOf(view).map((priest) => {
    const id = voteId(poll, priest);
    const late = overtaken.includes(priest) && !view.live ? "after replying" : undefined;
    if (voters.includes(priest)) {
      const state = isSuccessful(ballot) ? "final" : "pending";
      const isLost = forgotten.includes(priest);
      const note = isLost ? "forgotten" : (late ?? "voted");
      return draw.cell(id, {
        text: decree,
        tint: decree,
        detail: note,
        state,
        size,
        sign: isLost ? "failure" : undefined,
      });
    }
    if (!electorate(ballot).includes(priest)) return false;
    const isCounted = !view.rules.quorumVoted && priest === poll.president && voters.length > 0 && !view.live;
    const detail = isCounted ? "yet counted" : late;
    // A president votes as it proposes, unless it has promised a higher ballot.
    return refusals.has(priest) || (priest === poll.president && view.stateOf(priest).ledger.nextBal > poll.number)
      ? draw.cell(id, {
          text: "refused",
          short: "no",
          detail,
          state: "context",
          sign: isCounted ? "failure" : "refusal",
          size,
        })
      : draw.cell(id, { text: "asked", short: "?", state: "empty", size });
  });
}

export function capsuleOf(poll: Poll): BoardCapsule {
  const { ballot } = poll;
  const winners = ballot.passing.find((set) => set.every((id) => ballot.voters.includes(id)));
  const members = winners ?? (ballot.passing.length === 1 ? electorate(ballot) : ballot.voters);
  return { id: quorumId(poll), cells: members.map((id) => voteId(poll, id)), tint: ballot.decree, pending: !winners };
}

/** Returns the rows of the highest ballot: the replies, the proposal and the votes. */
export function phaseRows(attempt: Attempt | undefined, isFault: boolean, view: View<Synod>): MarkList<GridRow | Mark> {
  const forEach = (cellOf: (attempt: Attempt, priest: NodeId) => Mark | false): GridRow["cells"] =>
    attempt ? columnsOf(view).map((priest) => cellOf(attempt, priest)) : [];
  const ballot = attempt?.ballot;
  const tint = ballot && isSuccessful(ballot) ? ballot.decree : undefined;
  const leader = attempt?.president;
  // The bank's story follows the paper that numbers the phases, and a lone ballot needs no number of its own.
  const namesPhases = castOf(view.settings) === casts.bank && !view.live && view.peak(earlierBallotCount) === 0;
  const [first, second] = namesPhases ? ["Phase 1", "Phase 2"] : [`Ballot ${attempt?.number}`, `${leader} proposes`];
  return [
    {
      head: draw.label(attempt ? `ballot ${attempt.id}` : "no ballot", attempt ? first : "", {
        short: attempt && `#${attempt.number}`,
        detail: leader
          ? `${leader} ${ballot && attempt.heard.length === 1 ? "waits for nobody" : "asks who has voted"}`
          : "",
      }),
      size: "medium",
      cells: forEach((one, priest) => replyCell(one, priest, view)),
    },
    {
      head: draw.label("phase 2", leader ? second : "", { short: "Phase 2", ...(namesPhases && { detail: "" }) }),
      size: "medium",
      cells: forEach(proposalCell),
    },
    view.peak(earlierBallotCount) < 2 && draw.space(0),
    {
      head: draw.label("tally", ballot ? tallyOf(ballot) : "", {
        short: ballot ? shortTallyOf(ballot) : undefined,
        tint,
        tone: tint && !isFault ? "good" : undefined,
      }),
      size: "medium",
      cells: attempt && isPoll(attempt) ? voteCells(attempt, "medium", view) : [],
    },
  ];
}

/** A reply is a promise and the priest's last vote. One that the president no longer needs is faint, but binds. */
function replyCell(attempt: Attempt, priest: NodeId, { rules, stateOf }: View<Synod>): CellMark | false {
  const { president, wish, replies, heard, ballot } = attempt;
  const id = `reply ${attempt.id} ${priest}`;
  const vote = replies.get(priest);
  if (priest === president && wish !== null && !vote) {
    const isDropped = ballot !== undefined && ballot.decree !== wish;
    const look = isDropped ? ({ state: "discarded", detail: "dropped" } as const) : ({ state: "context" } as const);
    return draw.cell(id, { text: `wants\u00a0${wish}`, short: wish, tint: wish, ...look });
  }
  if (vote === undefined) {
    const { nextBal, prevBal } = stateOf(priest).ledger;
    const isLocked = !rules.preempt && attempt.number > nextBal && nextBal > prevBal;
    return (
      isLocked &&
      draw.cell(id, {
        text: `promised ${nextBal}`,
        short: `#${nextBal}`,
        detail: "still waiting",
        state: "context",
      })
    );
  }
  const reply = {
    text: rules.promise && rules.promiseOnReply ? "promises" : "replies",
    short: "✓",
    state: "empty",
  } as const;
  if (ballot && !heard.includes(priest)) return draw.cell(id, { ...reply, detail: "not needed", faint: true });
  // A vote appears once the president has heard of it.
  if (!heard.includes(priest)) return draw.cell(id, reply);
  return vote
    ? draw.cell(id, {
        text: `voted ${vote.decree}`,
        short: vote.decree,
        tint: vote.decree,
        detail: `in ballot ${vote.ballot}`,
        state: "context",
      })
    : draw.cell(id, {
        ...reply,
        text: rules.promise && rules.promiseOnReply ? "promise" : "reply",
        detail: "no earlier vote",
      });
}

function proposalCell(attempt: Attempt, priest: NodeId): CellMark | false {
  if (priest !== attempt.president) return false;
  const decree = attempt.ballot?.decree;
  if (decree === undefined) return draw.cell(PROPOSAL, { text: "?", state: "empty" });
  const isTie = attempt.heard.some((one) => {
    const vote = attempt.replies.get(one);
    return vote && vote.decree !== decree && vote.ballot === latestReport(attempt)?.ballot;
  });
  const isAdopted = latestReport(attempt)?.decree === decree;
  const ignored = isAdopted ? undefined : latestReport(attempt)?.decree;
  const detail = isAdopted ? (isTie ? "a guess" : "kept") : ignored ? `${ignored} ignored` : "proposed";
  return draw.cell(PROPOSAL, {
    text: decree,
    tint: decree,
    detail,
    sign: ignored || (isAdopted && isTie) ? "failure" : undefined,
  });
}
