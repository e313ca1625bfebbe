// Figure 7's seven logs, with the votes that a candidate gets, or with the matchIndex values that commit an entry.
import { commitIndex, lastPosition, type LogPosition, newServer, termAt } from "../../protocols/raft/state";
import * as kit from "../chart-kit";
import { holdElection, termsOf } from "./cluster";
import {
  afterFirstCommand,
  assumedCommitIndex,
  figure7Cluster,
  type Figure7Id,
  figure7Ids,
  figure7Names,
  figure7Servers,
} from "./figure-7";
import { cellsOf, drawChoices, drawFrame, drawTable, layOutTable, type LogTable, verdictSpan } from "./log-marks";
import type { Settings } from "./settings";

const majority = Math.floor(figure7Ids.length / 2) + 1;

const layOut = (view: kit.Size): LogTable =>
  layOutTable(
    { rows: figure7Ids.length, columns: 12, nameWidth: 48, noteWidth: view.width < 420 ? 76 : 104, footHeight: 48 },
    view,
  );

/** Draws a caption, and returns the room below it for buttons. */
const footOf = (caption: string, { foot, size }: LogTable): readonly [kit.Mark, kit.Box] => [
  kit.text({ x: foot.x + 2, y: foot.y + 7 }, caption, { size, colour: "muted" }),
  { ...foot, y: foot.y + 19, height: foot.height - 20 },
];

interface Ballot {
  readonly id: Figure7Id;
  readonly terms: readonly number[];
  readonly last: LogPosition;
  readonly isGranted: boolean;
}

interface Election {
  readonly candidate: Figure7Id;
  readonly term: number;
  readonly last: LogPosition;
  readonly ballots: readonly Ballot[];
  readonly votes: number;
  readonly wins: boolean;
  /** The indexes of the committed entries that the candidate lacks, if it wins. */
  readonly lost: readonly number[];
}

export function electionOf({ candidate, upToDate }: Pick<Settings, "candidate" | "upToDate">): Election {
  const cluster = figure7Cluster({ upToDate });
  const { outcome, voters } = holdElection(cluster, figure7Servers(cluster), candidate);
  const { currentTerm, log, role } = outcome.server;
  const ballots = figure7Ids.map((id) => {
    const server = newServer(id, cluster);
    return { id, terms: termsOf(server), last: lastPosition(server.log), isGranted: voters.includes(id) };
  });
  const committed = termsOf(newServer("S1", cluster)).slice(0, assumedCommitIndex("S1"));
  const missing = committed.flatMap((term, at) => (term === termAt(log, at + 1) ? [] : at + 1));
  return {
    candidate,
    lost: role === "leader" ? missing : [],
    term: currentTerm,
    last: lastPosition(log),
    ballots,
    votes: voters.length,
    wins: role === "leader",
  };
}

/** Says how a voter's log compares with the candidate's, in a long and a short wording. */
function comparisonOf({ last: own, isGranted }: Ballot, { last }: Election): readonly string[] {
  const isAhead = own.term === last.term ? own.index > last.index : own.term > last.term;
  if (isAhead && isGranted) return ["unchecked", "anyway"];
  if (own.term === last.term) return [isAhead ? "longer" : "shorter"];
  return isAhead ? ["later term", "later"] : ["earlier term", "earlier"];
}

function drawElection(election: Election, view: kit.Size): kit.Marks {
  const { ballots, candidate, lost } = election;
  const [firstLost] = lost;
  const table = layOut(view);
  const rows = ballots.map((ballot) => {
    const words = comparisonOf(ballot, election).at(view.width < 420 ? -1 : 0) ?? "";
    const note = ballot.id === candidate ? kit.strong("candidate") : verdictSpan(ballot.isGranted, words);
    return { name: figure7Names[ballot.id], cells: cellsOf(ballot.terms), note };
  });
  const [caption, buttons] = footOf("Who stands for election?", table);
  const choices = figure7Ids.map((id) => ({
    lines: [figure7Names[id]],
    label: `Let ${figure7Names[id]} stand`,
    sets: { candidate: id },
    isChosen: id === candidate,
  }));
  return [
    drawTable(rows, "its vote", table),
    ballots.map(({ id, last }, row) => {
      const box = table.cellBox(row, last.index);
      return drawFrame(id === candidate ? table.cellBox(row, 1) : box, box, id === candidate ? "orange" : "ink");
    }),
    firstLost !== undefined && drawFrame(table.cellBox(0, firstLost), table.cellBox(0, Math.max(...lost)), "red"),
    caption,
    drawChoices(choices, buttons, table.size),
  ];
}

function resultOf({ candidate, votes, wins, lost }: Election): string {
  const name = candidate === "S1" ? "The top server" : figure7Names[candidate];
  return lost.length > 0
    ? `${name} wins, although it lacks the committed entries ${lost[0]} to ${lost.at(-1)}.`
    : `${name} gets ${votes} of ${figure7Ids.length} votes, and ${wins ? "wins" : "loses"}.`;
}

export const votesPicture = kit.definePicture<Settings, Election>({
  isFluid: true,
  compute: electionOf,
  headline: (election) => (election.lost.length > 0 ? kit.red(resultOf(election)) : kit.rich`${resultOf(election)}`),
  draw: drawElection,
  describe: (election) =>
    `${resultOf(election)} Its voters are ${kit.joinList(election.ballots.flatMap(({ id, isGranted }) => (isGranted ? figure7Names[id] : [])))}.`,
  table: ({ ballots }) => ({
    columns: ["Server", "Terms", "Vote"],
    rows: ballots.map(({ id, terms, isGranted }) => [figure7Names[id], terms.join(" "), isGranted ? "yes" : "no"]),
  }),
  watches({ term, last, ballots, votes, lost }) {
    const isGranted = ballots.some((ballot) => ballot.id === "S6" && ballot.isGranted);
    return {
      term: { text: `term ${term}` },
      lastLogIndex: { text: `index ${last.index}` },
      lastLogTerm: { text: `term ${last.term}` },
      voteGranted: { text: `(e): ${isGranted}` },
      votes: { text: `${votes} of ${ballots.length}\nvotes`, tone: lost.length > 0 ? "bad" : undefined },
    };
  },
});

interface Replication {
  readonly copies: number;
  readonly logs: readonly { readonly id: Figure7Id; readonly terms: readonly number[]; readonly match: number }[];
  /** The highest index that a majority has confirmed, and the term of its entry. */
  readonly highest: LogPosition;
  readonly currentTerm: number;
  readonly committed: number;
}

export function replicationOf({ copies }: Pick<Settings, "copies">): Replication {
  const servers = afterFirstCommand(copies);
  const { log = [], followers = [], currentTerm = 0, executed = [] } = servers["S1"] ?? {};
  const logs = figure7Ids.map((id) => ({
    id,
    terms: termsOf(servers[id] ?? { log: [] }),
    match: followers.find((follower) => follower.id === id)?.matchIndex ?? log.length,
  }));
  const index = logs.map(({ match }) => match).toSorted((a, b) => b - a)[majority - 1] ?? 0;
  const highest = { index, term: termAt(log, index) };
  return { copies, logs, highest, currentTerm, committed: commitIndex({ executed }) };
}

function drawReplication({ copies, logs, highest, committed }: Replication, view: kit.Size): kit.Marks {
  const table = layOut(view);
  const rows = logs.map(({ id, terms, match }) => ({
    name: figure7Names[id],
    cells: cellsOf(terms, id === "S1" ? committed : 0),
    note: kit.styled(id === "S1" ? "itself" : `${match}`, {
      colour: match >= highest.index ? "green" : "muted",
      bold: true,
    }),
  }));
  const [caption, buttons] = footOf("How many servers have the term-8 entry?", table);
  const choices = Array.from({ length: majority }, (_, nth) => ({
    lines: [`${nth + 1}`],
    label: `Copies of the new entry: ${nth + 1}`,
    sets: { copies: nth + 1 },
    isChosen: nth + 1 === copies,
  }));
  return [
    drawTable(rows, view.width < 420 ? "match" : "matchIndex", table),
    logs.map(
      ({ match }, row) =>
        match >= highest.index &&
        drawFrame(table.cellBox(row, highest.index), table.cellBox(row, highest.index), "green"),
    ),
    caption,
    drawChoices(choices, buttons, table.size),
  ];
}

const commitText = ({ highest: { index, term }, committed }: Replication): string =>
  committed === index
    ? `Entry ${index} is from term ${term}, so it commits, with all before it.`
    : `Entry ${index} is on a majority, but from term ${term}, so it must wait.`;

export const commitPicture = kit.definePicture<Settings, Replication>({
  isFluid: true,
  compute: replicationOf,
  headline: (replication) => kit.rich`${commitText(replication)}`,
  draw: drawReplication,
  describe: (replication) => `${commitText(replication)} The leader's commitIndex is ${replication.committed}.`,
  table: ({ logs }) => ({
    columns: ["Server", "Terms", "matchIndex"],
    rows: logs.map(({ id, terms, match }) => [figure7Names[id], terms.join(" "), `${match}`]),
  }),
  watches: ({ logs, highest, currentTerm, committed }) => ({
    appended: { text: `entry ${logs[0]?.terms.length}` },
    N: { text: `N = ${highest.index}` },
    ownTerm: { text: `term ${highest.term} ${highest.term === currentTerm ? "=" : "≠"} ${currentTerm}` },
    commitIndex: { text: `commit\n${committed === highest.index ? "now" : "stays"} ${committed}` },
  }),
});
