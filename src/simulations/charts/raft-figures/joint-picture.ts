// The change from three servers to five (Figures 10 and 11), and who could take over if its leader, S3, crashed.
import { type Entry, isQuorumOf, newServer, type Server } from "../../protocols/raft/state";
import * as kit from "../chart-kit";
import { clusterOf, fiveServers, holdElection } from "./cluster";
import { drawBrackets, drawChoices, drawTable, layOutTable, type LogTable, verdictSpan } from "./log-marks";
import type { Settings } from "./settings";

const oldMembers = fiveServers.slice(0, 3);
const leader = "S3";

interface Change {
  readonly name: string;
  readonly hue: kit.Hue;
  readonly members: readonly (readonly string[])[];
}

const oldOnly: Change = { name: "old", hue: "green", members: [oldMembers] };
const both: Change = { name: "old,new", hue: "purple", members: [oldMembers, fiveServers] };
const newOnly: Change = { name: "new", hue: "blue", members: [fiveServers] };
const twoPhases = [oldOnly, both, newOnly];

/** The length of each server's log at each moment of the change. */
const moments: readonly (readonly number[])[] = [
  [1, 1, 2, 2, 2],
  [1, 2, 2, 2, 2],
  [1, 2, 3, 3, 2],
  [1, 2, 3, 3, 3],
];

/** The configuration entries, and how many of them each server has. */
interface Logs {
  readonly changes: readonly Change[];
  readonly lengths: readonly number[];
}

const holdersOf = (index: number, { lengths }: Logs): readonly string[] =>
  fiveServers.filter((_, nth) => (lengths[nth] ?? 0) >= index);

/** An entry is committed under the configuration that it introduces. */
const isCommitted = (index: number, logs: Logs): boolean =>
  isQuorumOf(holdersOf(index, logs), logs.changes[index - 1]?.members ?? []);

interface Data extends Logs {
  readonly moment: number;
  /** The servers that would win an election if they were the first to stand after the leader's crash. */
  readonly winners: readonly string[];
  /** The servers that win the same term if, as in Figure 10, S1 and S2 hold one election and the rest another. */
  readonly rivals: readonly string[];
}

/** The two sides of Figure 10. The first server of each stands for election. */
const sides = [fiveServers.slice(0, 2), fiveServers.slice(2)];

export function changeAt(settings: Pick<Settings, "moment" | "joint">): Data {
  // A direct switch has only one entry to spread, and Figure 10 shows it at the first moment.
  const [changes, moment] = settings.joint ? [twoPhases, settings.moment] : [[oldOnly, newOnly], 1];
  const lengths = moments[moment - 1] ?? [];
  const cluster = clusterOf(fiveServers.length, { members: oldMembers.length });
  const entries = changes.map(({ name, members }): Entry => ({ term: 1, command: name, members }));
  const servers = fiveServers.map((id, nth): readonly [string, Server] => [
    id,
    { ...newServer(id, cluster), currentTerm: 1, log: entries.slice(0, lengths[nth]) },
  ]);
  const wins = (id: string, among: readonly string[]): boolean => {
    const reachable = Object.fromEntries(servers.filter(([other]) => among.includes(other)));
    return holdElection(cluster, reachable, id).outcome.server.role === "leader";
  };
  const survivors = fiveServers.filter((id) => id !== leader);
  return {
    moment,
    changes,
    lengths,
    winners: survivors.filter((id) => wins(id, survivors)),
    rivals: sides.flatMap((side) => side.slice(0, 1).filter((id) => wins(id, side))),
  };
}

const isSplit = ({ rivals }: Data): boolean => rivals.length > 1;

const nameAt = ({ changes }: Logs, index = 0): string => changes[index - 1]?.name ?? "";

interface Tally {
  readonly text: string;
  readonly holds: boolean;
}

/** Counts the copies of the leader's latest entry among each set of members that has to approve it. */
function talliesOf(logs: Logs): readonly Tally[] {
  const latest = Math.max(...logs.lengths);
  return (logs.changes[latest - 1]?.members ?? []).map((members) => {
    const holders = holdersOf(latest, logs).filter((id) => members.includes(id));
    return {
      text: `${holders.length} of ${members.length} ${members.length === oldMembers.length ? "old" : "new"}`,
      holds: isQuorumOf(holders, [members]),
    };
  });
}

function noteOf(data: Data, name: string, isRoomy: boolean): kit.RichText | undefined {
  if (isSplit(data)) {
    const [candidate] = sides.find((side) => side.some((id) => id === name)) ?? [];
    return name === candidate ? kit.red("wins") : `${isRoomy ? "votes " : ""}for ${candidate}`;
  }
  const canWin = data.winners.includes(name);
  const words = canWin ? "can win" : isRoomy ? "cannot win" : "cannot";
  return name === leader ? undefined : verdictSpan(canWin, words);
}

function drawProgress(data: Data, { foot, size }: LogTable): kit.Marks {
  const tallies = talliesOf(data).flatMap(({ text, holds }) => kit.rich`  ${verdictSpan(holds, text)}`);
  const choices = moments.map((lengths, nth) => {
    const index = Math.max(...lengths);
    const lines = [nameAt(data, index), isCommitted(index, { ...data, lengths }) ? "committed" : "spreading"];
    return { lines, label: lines.join(" "), sets: { moment: nth + 1 }, isChosen: nth + 1 === data.moment };
  });
  const words = kit.rich`Entry ${`${Math.max(...data.lengths)}`} is on${tallies}`;
  return [
    kit.text({ x: foot.x + 2, y: foot.y + 7 }, words, { size }),
    drawChoices(choices, { ...foot, y: foot.y + 22, height: foot.height - 23 }, size),
  ];
}

const drawMajorities = (data: Data, { foot, size }: LogTable): kit.Marks =>
  sides.map((side, nth) => {
    const { name = "", members = [] } = data.changes[nth] ?? {};
    const words = `${side[0]} has the votes of ${side.length} of the ${members[0]?.length} ${name} members.`;
    return kit.text({ x: foot.x + 2, y: foot.y + 14 + nth * 20 }, words, { size });
  });

function draw(data: Data, view: kit.Size): kit.Marks {
  const { changes, lengths, rivals } = data;
  const isRoomy = view.width >= 420;
  const shape = { rows: fiveServers.length, columns: twoPhases.length, hasBrackets: true, footHeight: 64 };
  const table = layOutTable({ ...shape, nameWidth: isRoomy ? 96 : 52, noteWidth: isRoomy ? 100 : 74 }, view);
  const rows = fiveServers.map((name, nth) => ({
    name,
    role: isRoomy ? `uses ${nameAt(data, lengths[nth])}` : undefined,
    leads: isSplit(data) ? rivals.includes(name) : name === leader,
    cells: changes
      .slice(0, lengths[nth])
      .map(({ name: text, hue }, at) => ({ text, hue, isSolid: isCommitted(at + 1, data) })),
    note: noteOf(data, name, isRoomy),
  }));
  return [
    drawTable(rows, isSplit(data) ? "in term 2" : isRoomy ? "if S3 crashes" : "if S3 dies", table),
    drawBrackets(
      [
        { words: "old members", hue: "green", rows: [0, oldMembers.length - 1] },
        { words: "new members", hue: "blue", rows: [0, fiveServers.length - 1] },
      ],
      table,
    ),
    (isSplit(data) ? drawMajorities : drawProgress)(data, table),
  ];
}

/** Names the configurations under which a successor could be elected. */
const rulesOf = (data: Data): readonly string[] => [
  ...new Set(fiveServers.flatMap((id, nth) => (data.winners.includes(id) ? nameAt(data, data.lengths[nth]) : []))),
];

function summaryOf(data: Data): string {
  if (isSplit(data)) return `${kit.joinList(data.rivals)} both win term 2, with no voter in common.`;
  const latest = Math.max(...data.lengths);
  const state = isCommitted(latest, data) ? "committed" : "not committed";
  const rules = rulesOf(data).map((name) => `“${name}”`);
  return `“${nameAt(data, latest)}” is ${state}. The next leader uses ${rules.join(" or ")}.`;
}

export const jointPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: changeAt,
  headline: (data) => (isSplit(data) ? kit.red(summaryOf(data)) : kit.rich`${summaryOf(data)}`),
  draw,
  describe: (data) => `${summaryOf(data)} If ${leader} crashes, ${kit.joinList(data.winners)} could each win.`,
  table: (data) => ({
    columns: ["Server", "Configuration", "Can succeed S3"],
    rows: fiveServers.map((id, nth) => [id, nameAt(data, data.lengths[nth]), data.winners.includes(id) ? "yes" : "no"]),
  }),
  watches: (data) => ({
    majorities: isSplit(data)
      ? { text: `${data.rivals.length} leaders`, tone: "bad" }
      : {
          text: talliesOf(data)
            .map(({ text }) => text)
            .join("\n"),
        },
    winners: { text: `${data.winners.length} servers\ncan win` },
  }),
});
