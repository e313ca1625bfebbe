// The arrows between a ballot's cells, and the routes of its messages.
import { type BoardArrow, type BoardMessage, type MarkList, type NodeId } from "../lab-kit";
import { type Attempt, electorate, latestReport, type Poll, PROPOSAL, voteId } from "./attempts";
import { type Message } from "./state";

/** Follows the latest earlier vote into the proposal, and the proposal out to the voters. */
export function arrowsOf(attempt: Attempt, earlier: readonly Poll[]): MarkList<BoardArrow> {
  const { id, president, heard, ballot, wish } = attempt;
  const report = latestReport(attempt);
  const source = earlier.find((one) => one.number === report?.ballot && one.ballot.decree === report.decree);
  const replies = heard.map((priest): BoardArrow | false => {
    const ends = { id: `report ${priest}`, from: `reply ${id} ${priest}`, to: PROPOSAL, route: "elbow" } as const;
    if (priest === president && wish !== null && !attempt.replies.get(priest))
      return ballot?.decree === wish && { ...ends, tint: wish, weight: "thick" };
    const vote = attempt.replies.get(priest);
    if (vote && vote.ballot === report?.ballot && vote.decree !== report.decree) return { ...ends, tint: vote.decree };
    if (priest !== report?.priest) return { ...ends, weight: "thin", state: "context" };
    return { ...ends, tint: report.decree, weight: "thick" };
  });
  return [
    source &&
      report && {
        id: "earlier vote",
        from: voteId(source, report.priest),
        to: `reply ${id} ${report.priest}`,
        tint: report.decree,
        weight: "thick",
      },
    ...heard.map((priest): BoardArrow | false => {
      const vote = attempt.replies.get(priest);
      const twin = earlier.find(
        (one) =>
          one !== source &&
          one.number === source?.number &&
          one.ballot.decree === vote?.decree &&
          one.ballot.voters.includes(priest),
      );
      return (
        twin !== undefined && {
          id: `tied vote ${priest}`,
          from: voteId(twin, priest),
          to: `reply ${id} ${priest}`,
          tint: twin.ballot.decree,
        }
      );
    }),
    ...replies.toSorted((a, b) => Number(a && a.weight === "thick") - Number(b && b.weight === "thick")),
    ballot && {
      id: "poll",
      from: PROPOSAL,
      to: electorate(ballot).map((one) => voteId(attempt, one)),
      tint: ballot.decree,
    },
  ];
}

/** The highest ballot's messages travel between its cells, and all others between the priests. */
export function routeOf(
  message: Message,
  from: NodeId,
  to: NodeId,
  latest: Attempt | undefined,
  earlier: readonly Poll[],
): BoardMessage | undefined {
  if (message.type === "Success") return undefined;
  const president = message.type === "NextBallot" || message.type === "BeginBallot" ? from : to;
  const owns = (one: Attempt): boolean => one.number === message.ballot && one.president === president;
  if (!latest || !owns(latest)) {
    const poll = earlier.find(owns);
    return poll && message.type === "BeginBallot" ? { from: voteId(poll, from), to: voteId(poll, to) } : undefined;
  }
  switch (message.type) {
    case "NextBallot":
    case "HigherBallot":
      return undefined;
    case "LastVote":
      if (latest.heard.includes(from)) return { from: `reply ${latest.id} ${from}`, to: PROPOSAL };
      return latest.ballot ? { quiet: true } : { from: `reply ${latest.id} ${from}`, to: PROPOSAL, route: "elbow" };
    case "BeginBallot":
      return { from: PROPOSAL, to: voteId(latest, to) };
    case "Voted":
      return { from: voteId(latest, from), to: PROPOSAL, route: "elbow", tint: latest.ballot?.decree };
  }
}
