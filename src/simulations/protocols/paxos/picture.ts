// The Synod as in the paper's Figure 1, with a column for each priest. The highest ballot shows both of its phases, and
// each earlier one is folded into a row of votes, so that a vote can be followed down into the next proposal. The
// picture uses today's words, so that it can be read before the paper.
import { type Board, draw, type GridRow, type NodeId, type View, type World } from "../lab-kit";
import { type Attempt, attemptsIn, isOpen, isPoll, type Poll, quorumId } from "./attempts";
import { arrowsOf, routeOf } from "./ballot-arrows";
import {
  capsuleOf,
  columnsOf,
  describeAttempt,
  earlierBallotCount,
  foldedHead,
  openRow,
  phaseRows,
  voteCells,
} from "./ballot-rows";
import { type Callout, calloutOf } from "./callouts";
import { type Look, lookOf, priestHead } from "./looks";
import { isSuccessful, priestViews, recordedDecrees } from "./properties";
import { type Message, type Synod } from "./state";

const EARLIER_ROWS_MAX = 4;

export function picture(_: World<Synod>["states"], view: View<Synod>): Board<Message> {
  const attempts = attemptsIn(view);
  const latest = attempts.at(-1);
  const callout = calloutOf(attempts, view);
  const look = lookOf(view);
  const room = Math.min(view.peak(earlierBallotCount), EARLIER_ROWS_MAX);
  const shown = foldedAttempts(attempts, room, callout, view);
  const ballots = [...shown, ...attempts.slice(-1)];
  const earlier = shown.filter(isPoll);
  const folded = foldedRows(shown, latest, room, look, view);
  const phases = phaseRows(latest, view.violation !== undefined, view);
  const bubble = draw.callout(callout);
  const rows = room < 2 || !view.rules.B1 ? [...folded, ...phases, bubble] : [...folded, bubble, ...phases];
  const heads = columnsOf(view).map((id) => priestHead(id, latest, view));
  return draw.board(look.root(rows, { heads, lit: callout?.shared }, room), {
    description: ballots.map(describeAttempt).join(" ") || "No ballot has been opened.",
    capsules: ballots
      .filter(isPoll)
      .filter((poll) => poll === latest || !isAside(poll, view))
      .map(capsuleOf),
    arrows: latest ? arrowsOf(latest, earlier) : [],
    message: (message, from, to) =>
      isClutter(message, to, ballots, view)
        ? { hidden: true }
        : (look.message?.(message, from, to, ballots) ?? routeOf(message, from, to, latest, earlier)),
  });
}

/** Chooses the earlier ballots that get a row: those that the callout cites, and then the highest. */
function foldedAttempts(
  attempts: readonly Attempt[],
  room: number,
  callout: Callout | undefined,
  view: View<Synod>,
): readonly Attempt[] {
  const candidates = attempts.slice(0, -1).filter((one) => isPoll(one) || isOpen(one, view));
  const isCited = (one: Attempt): number => Number(callout?.cites?.includes(one) ?? false);
  const kept = candidates.toSorted((a, b) => isCited(b) - isCited(a) || b.number - a.number).slice(0, room);
  return candidates.filter((one) => kept.includes(one));
}

/** Returns `room` rows, of which the first are blank until there are enough earlier ballots. */
function foldedRows(
  shown: readonly Attempt[],
  latest: Attempt | undefined,
  room: number,
  look: Look,
  view: View<Synod>,
): readonly GridRow[] {
  const size = room > 2 ? "small" : "medium";
  // A story lets the reader find out together with the new leader whether an unannounced ballot succeeded.
  const isUndiscovered = !view.live && !latest?.ballot && recordedDecrees(priestViews(view)).length === 0;
  return Array.from({ length: room }, (_unused, at): GridRow => {
    const poll = shown[at - room + shown.length];
    if (!poll) return { size, cells: [] };
    if (!isPoll(poll)) return openRow(poll, size, view);
    const cells = voteCells(poll, size, view).map((cell, column) => {
      if (!cell || (isAside(poll, view) && cell.text === "asked")) return false;
      return (size !== "small" && look.voteMark?.(poll, columnsOf(view)[column] ?? "")) || cell;
    });
    return { head: foldedHead(poll, size, shown.filter(isPoll), isUndiscovered), size, cells };
  });
}

/** Where two ballots share a number, only the votes of an unfinished one matter. */
const isAside = (poll: Poll, { rules, violation }: View<Synod>): boolean =>
  !rules.B1 && violation !== undefined && !isSuccessful(poll.ballot) && !violation.on.includes(quorumId(poll));

/** Returns whether a message can no longer count, and would only crowd a violation or the user's moves. */
function isClutter(message: Message, to: NodeId, ballots: readonly Attempt[], view: View<Synod>): boolean {
  const latest = ballots.at(-1)?.ballot;
  if (message.type === "Voted") return view.violation !== undefined && latest !== undefined && isSuccessful(latest);
  if (message.type !== "LastVote" || !view.live) return false;
  return ballots.filter(isPoll).some(({ number, president }) => number === message.ballot && president === to);
}
