// The count of a contested election, for a guide: who has voted for each candidate, against the majorities that it
// needs, and what each voter has on its disk.
import { type CellMark, draw, type GridRow, joinList, type Mark, type NodeId, type Trace, type View } from "../lab-kit";
import { configurationOf, isQuorumOf, type RaftTypes, serverAt, serversIn, termTint } from "./state";

const { grid, label } = draw;
/** Every cell fills its column. */
const cell: typeof draw.cell = (id, options) => draw.cell(id, { width: 3, ...options });

type RaftView = View<RaftTypes>;
type Steps = Pick<Trace<RaftTypes>, "steps">;

export interface Contest {
  readonly term: number;
  /** In the order in which they stood. */
  readonly candidates: readonly NodeId[];
}

/** Returns the latest election, if several servers have stood in it. */
export function contestIn({ steps }: Steps): Contest | undefined {
  const requests = steps.flatMap(({ sent }) =>
    sent.flatMap(({ from, message }) => (message.type === "RequestVote" ? { from, term: message.term } : [])),
  );
  const term = Math.max(...requests.map((request) => request.term));
  const candidates = [...new Set(requests.filter((request) => request.term === term).map(({ from }) => from))];
  return candidates.length > 1 ? { term, candidates } : undefined;
}

/** Returns the contest that a story is about: one in which no candidate has given way by the end of the run. */
export function openContestOf({ whole }: RaftView): Contest | undefined {
  const contest = contestIn(whole);
  const isStanding = (id: NodeId): boolean => serverAt(whole.steps.at(-1), id)?.role !== "follower";
  return contest?.candidates.every(isStanding) ? contest : undefined;
}

/** Returns the servers whose votes a candidate has received in a term, beginning with itself. */
export const votersOf = (id: NodeId, term: number, { steps }: Steps): readonly NodeId[] => [
  ...new Set([
    id,
    ...steps.flatMap(({ envelope, message }) =>
      envelope?.to === id && message?.type === "Vote" && message.granted && message.term === term ? envelope.from : [],
    ),
  ]),
];

type Answer = "own" | "granted" | "refused";

/** Returns how a server has answered a candidate, whether or not the answer has arrived. */
function answerOf(voter: NodeId, candidate: NodeId, term: number, { steps }: Steps): Answer | undefined {
  const isRequest = ({ from, message }: (typeof steps)[number]["sent"][number]): boolean =>
    from === candidate && message.type === "RequestVote" && message.term === term;
  if (voter === candidate) return steps.some(({ sent }) => sent.some(isRequest)) ? "own" : undefined;
  const step = steps.find(({ kind, envelope }) => kind === "deliver" && envelope?.to === voter && isRequest(envelope));
  if (!step) return undefined;
  return step.sent.some(({ message }) => message.type === "Vote" && message.granted) ? "granted" : "refused";
}

/** Returns a sentence for screen readers, or nothing before the candidate has stood. */
export const describeVotes = (candidate: NodeId, term: number, trace: Steps): string =>
  answerOf(candidate, candidate, term, trace)
    ? `${candidate} has the votes of ${joinList(votersOf(candidate, term, trace))}.`
    : "";

function voteCell(voter: NodeId, candidate: NodeId, contest: Contest, view: RaftView): CellMark {
  const { term, candidates } = contest;
  const id = `vote for ${candidate} by ${voter}`;
  const answer = answerOf(voter, candidate, term, view);
  if (answer === undefined) return cell(id, { state: "empty" });
  if (answer === "refused") return cell(id, { text: "refused", short: "no", state: "context" });
  const look = { text: answer === "own" ? "own vote" : "vote", short: "vote", tint: termTint(contest.term) };
  const backed = candidates.filter((one) => answerOf(voter, one, term, view) === "granted");
  if (backed.indexOf(candidate) > 0) return cell(id, { text: "second vote", short: "again", state: "wrong" });
  return cell(id, { ...look, state: votersOf(candidate, term, view).includes(voter) ? "final" : "pending" });
}

/** Returns the sets of members in each of which a candidate needs a majority. */
function electoratesOf(candidate: NodeId, view: RaftView): readonly (readonly NodeId[])[] {
  const server = serverAt(view, candidate);
  return server ? configurationOf(server, view) : [];
}

function countCell(candidate: NodeId, members: readonly NodeId[], contest: Contest, view: RaftView): CellMark | false {
  const { term } = contest;
  const isNeeded = electoratesOf(candidate, view).some((one) => one.join() === members.join());
  if (!isNeeded || answerOf(candidate, candidate, term, view) === undefined) return false;
  const voters = votersOf(candidate, term, view).filter((id) => members.includes(id));
  const isEnough = isQuorumOf(voters, [members]);
  return cell(`count for ${candidate} of ${members.length}`, {
    text: `${voters.length} of ${members.length}`,
    detail: isEnough ? "majority" : "too few",
    state: isEnough ? "context" : "empty",
    tint: termTint(contest.term),
  });
}

function diskRow(contest: Contest, view: RaftView): GridRow {
  const cells = serversIn(view).map(({ id, votedFor }) => {
    const content = votedFor !== null && view.rules.disk && { text: `voted ${votedFor}`, tint: termTint(contest.term) };
    return cell(`disk ${id}`, {
      shape: "cylinder",
      ...(content ? { ...content, state: "context" } : { text: "blank", state: "empty" }),
    });
  });
  return { head: label("disks", "On disk", { width: 0.7 }), size: "medium", cells };
}

function logRow(logs: readonly string[], { nodes }: RaftView): GridRow {
  const cells = logs.map((text, at) => cell(`${nodes[at]} entry 1`, { text, state: text ? "context" : "empty" }));
  return { head: label("logs", "Log", { width: 0.7 }), size: "medium", cells };
}

/** Draws a column for each server and a row for each candidate. `logs` names each server's entries. */
export function tally(contest: Contest, logs: readonly string[] | undefined, view: RaftView): Mark {
  const all = contest.candidates.flatMap((candidate) => electoratesOf(candidate, view));
  const electorates = all.filter((one, at) => all.findIndex((other) => other.join() === one.join()) === at);
  const names = electorates.length === 2 ? ["Old", "New"] : electorates.map(() => "Count");
  const heads = [
    ...view.nodes.map((id) => label(`${id} column`, id, { tone: "strong" })),
    ...electorates.map((members, at) => {
      const text = electorates.length > 1 ? `${names[at]}: ${members[0]}–${members.at(-1)}` : "Count";
      return label(`electorate ${at}`, text, { tone: "strong", short: names[at] });
    }),
  ];
  const votes = contest.candidates.map((candidate): GridRow => ({
    head: label(`votes for ${candidate}`, `For ${candidate}`, { tone: "strong", width: 0.7 }),
    size: "medium",
    cells: [
      ...view.nodes.map((voter) => voteCell(voter, candidate, contest, view)),
      ...electorates.map((members) => countCell(candidate, members, contest, view)),
    ],
  }));
  const hasCrash = view.whole.steps.some(({ kind }) => kind === "crash");
  return grid([...votes, hasCrash && diskRow(contest, view), logs && logRow(logs, view)], { heads });
}
