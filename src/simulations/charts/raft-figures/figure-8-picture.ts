// Figure 8's five stages, with the votes that S5 gets or could get, and what S1 has told the term-2 entry's client.
import { commitIndex, type Server } from "../../protocols/raft/state";
import * as kit from "../chart-kit";
import { clusterOf, deliver, fiveServers, holdElection, serversWith, votersForS5 } from "./cluster";
import { cellsOf, drawChoices, drawFrame, drawTable, layOutTable, type LogRow, verdictSpan } from "./log-marks";
import type { Settings } from "./settings";

type StageId = Settings["stage"];
type Logs = readonly (readonly number[])[];

interface Stage {
  /** The terms of each server's entries, as the figure prints them. */
  readonly logs: readonly string[];
  readonly leader: string;
  readonly term: number;
  readonly crashed?: string;
  /** The word above the stage's button. */
  readonly after: string;
  /** The heading of the column beside the logs. */
  readonly heading: string;
}

const wouldVote = "would vote for S5?";

const stages: Readonly<Record<StageId, Stage>> = {
  a: { logs: ["12", "12", "1", "1", "1"], leader: "S1", term: 2, after: "first", heading: "" },
  b: {
    logs: ["12", "12", "1", "1", "13"],
    leader: "S5",
    term: 3,
    crashed: "S1",
    after: "then",
    heading: "voted for S5?",
  },
  c: { logs: ["124", "12", "12", "1", "13"], leader: "S1", term: 4, crashed: "S5", after: "then", heading: wouldVote },
  d: { logs: ["13", "13", "13", "13", "13"], leader: "S5", term: 5, after: "either", heading: "" },
  e: { logs: ["124", "124", "124", "1", "13"], leader: "S1", term: 4, after: "or", heading: wouldVote },
};

const logsAt = (stage: StageId): Logs => stages[stage].logs.map((log) => log.split("").map(Number));

/** The term-2 entry's index. */
const oldIndex = 2;

/** Returns S1's commit index in term 4, once each follower has acknowledged the entries that it shares with S1. */
function commitIndexOfS1(logs: Logs, ownTerm: boolean): number {
  const cluster = clusterOf(fiveServers.length, {}, { ownTerm });
  const { S5: _crashed, ...running } = serversWith(logsAt("b"), cluster);
  const elected = holdElection(cluster, running, "S1").outcome.server;
  const [own = [], ...others] = logs;
  let leader: Server = { ...elected, log: own.map((term) => ({ term, command: "" })) };
  for (const [nth, log] of others.entries()) {
    const index = log.filter((term, at) => term === own[at]).length;
    const reply = { type: "Appended", term: leader.currentTerm, success: true, index, read: 0 } as const;
    leader = deliver(cluster, "S1", leader, `S${nth + 2}`, reply).server;
  }
  return commitIndex(leader);
}

interface Data {
  readonly stage: StageId;
  readonly logs: Logs;
  /** In (b), the servers that elected S5. Otherwise, those that would vote for it. */
  readonly voters: readonly string[];
  /** The number of servers that have the term-2 entry. */
  readonly copies: number;
  /** Whether S1 has committed the term-2 entry, and so answered its client. */
  readonly isAnswered: boolean;
}

export function figure8At({ stage, ownTerm }: Pick<Settings, "stage" | "ownTerm">): Data {
  const logs = logsAt(stage);
  const voters = stage === "b" ? votersForS5(logsAt("a"), stages.b.crashed) : votersForS5(logs);
  // S1 is back in charge from (c) on. Its last acknowledgements before (d) are those of (c).
  const isAnswered = stage >= "c" && commitIndexOfS1(logsAt(stage === "d" ? "c" : stage), ownTerm) >= oldIndex;
  return { stage, logs, voters, isAnswered, copies: logs.filter((log) => log.includes(2)).length };
}

export const breaksPromise = ({ copies, isAnswered }: Data): boolean => isAnswered && copies === 0;

function noteOf(data: Data, nth: number): kit.RichText | undefined {
  const { stage, logs, voters } = data;
  const name = fiveServers[nth] ?? "";
  if (stage === "d")
    return logsAt("c")[nth]?.includes(2)
      ? kit.styled("lost the term-2 entry", { colour: breaksPromise(data) ? "red" : "muted" })
      : undefined;
  if (stage === "a") return undefined;
  if (name === "S5") return verdictSpan(true, "its own vote");
  if (name === stages[stage].crashed) return kit.styled("no reply", { colour: "muted" });
  return verdictSpan(voters.includes(name), `ends in term ${logs[nth]?.at(-1)}`);
}

function rowOf(data: Data, name: string, nth: number): LogRow {
  const { leader, term, crashed } = stages[data.stage];
  const log = data.logs[nth] ?? [];
  const known = data.stage === "e" ? log.length : oldIndex;
  return {
    name,
    role: name === leader ? `leads term ${term}` : name === crashed ? "crashed" : undefined,
    leads: name === leader,
    cells: cellsOf(log, data.isAnswered && log.includes(2) ? known : 1),
    note: noteOf(data, nth),
  };
}

const answerOf = ({ isAnswered }: Data): string => (isAnswered ? "was told “done”" : "has no answer");

function draw(data: Data, view: kit.Size): kit.Marks {
  const { stage, logs, isAnswered } = data;
  const table = layOutTable({ rows: logs.length, columns: 3, nameWidth: 84, noteWidth: 136, footHeight: 64 }, view);
  const { foot, size } = table;
  const choices = Object.entries(stages).map(([id, { after }]) => ({
    lines: [kit.styled(after, { colour: "muted" }), kit.strong(`(${id})`)],
    label: `Stage (${id})`,
    sets: { stage: id },
    isChosen: id === stage,
  }));
  const colour = breaksPromise(data) ? "red" : isAnswered ? "green" : "ink";
  const answer = kit.styled(answerOf(data), { colour, bold: true });
  const rows = fiveServers.map((name, nth) => rowOf(data, name, nth));
  return [
    drawTable(rows, stages[stage].heading, table),
    drawFrame(table.cellBox(0, oldIndex), table.cellBox(logs.length - 1, oldIndex), "grey"),
    kit.text({ x: foot.x + 2, y: foot.y + 7 }, kit.rich`The term-2 entry’s client ${answer}.`, { size }),
    drawChoices(choices, { ...foot, y: foot.y + 22, height: foot.height - 23 }, size),
  ];
}

function summaryOf(data: Data): string {
  const { stage, copies, voters } = data;
  switch (stage) {
    case "a":
      return `S1’s term-2 entry is on only ${copies} of the ${fiveServers.length} servers.`;
    case "b":
      return `S5 wins term 3 with ${voters.length} votes, and adds its own entry at index 2.`;
    case "c":
      return `The term-2 entry is on ${copies} servers, but S5 could still get ${voters.length} votes.`;
    case "d":
      return breaksPromise(data)
        ? "S5 has overwritten an entry that S1 had committed."
        : "S5 has overwritten the term-2 entry, which was never committed.";
    case "e":
      return `The term-4 entry is on ${copies} servers, so S5 can get only ${voters.length} votes.`;
  }
}

const stageData = (stage: StageId): Data => figure8At({ stage, ownTerm: true });
const votesWatch = (stage: StageId): kit.Watch => ({ text: `S5 gets\n${stageData(stage).voters.length} votes` });

export const figure8Picture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: figure8At,
  headline: (data) => (breaksPromise(data) ? kit.red(summaryOf(data)) : kit.rich`${summaryOf(data)}`),
  draw,
  describe: (data) =>
    `In stage (${data.stage}), ${stages[data.stage].leader} leads. ${summaryOf(data)} The term-2 entry's client ${answerOf(data)}.`,
  table: ({ stage, logs, voters }) => ({
    columns: ["Server", "Terms", stage === "b" ? "Voted for S5" : "Would vote for S5"],
    rows: fiveServers.map((id, nth) => [id, logs[nth]?.join(" ") ?? "", voters.includes(id) ? "yes" : "no"]),
  }),
  // The caption tells every stage, so its values do not follow the picture.
  watches: () => ({
    copies: { text: `on ${stageData("c").copies} of ${fiveServers.length}\nservers` },
    afterC: votesWatch("c"),
    afterE: votesWatch("e"),
  }),
});
