// The safety argument of §5.4.3, on the servers of Figure 9 with T = 2 and U = 4. The committed entry is ★.
import * as kit from "../chart-kit";
import { fiveServers, votersForS5 } from "./cluster";
import {
  type Cell,
  cellsOf,
  drawBrackets,
  drawChoices,
  drawFrame,
  drawTable,
  drawTip,
  layOutTable,
  type LogRow,
  type LogTable,
} from "./log-marks";
import type { Settings } from "./settings";

const T = 2;
const U = 4;
const starIndex = 3;
const voterLog = [1, 2, 2];
/** The logs of S1 to S4. S1 led term T, and S2 the term in between. */
const otherLogs = [[1, 2, 2, 2], [1, 2, 2, 3], voterLog, [1]];
const voterRow = 2;
const candidateRow = 4;

/** One example of each way in which S5's last entry can compare with the voter's. */
const cases = {
  earlier: { log: [1, 1, 1, 1], words: ["earlier", "term"] },
  shorter: { log: [1, 2], words: ["same term,", "shorter"] },
  longer: { log: [1, 2, 2, 2], words: ["same term,", "no shorter"] },
  later: { log: [1, 2, 2, 3], words: ["later", "term"] },
} as const;

interface Data {
  readonly ending: Settings["ending"];
  /** S5's log. It is empty until a case has been chosen. */
  readonly log: readonly number[];
  readonly isGranted: boolean;
  /** The row of the leader that created S5's last entry, if S5 gets the vote. */
  readonly author: number | undefined;
}

const hasStar = (log: readonly number[]): boolean => log[starIndex - 1] === T;

export function proofCase({ ending }: Pick<Settings, "ending">): Data {
  if (ending === "unknown") return { ending, log: [], isGranted: true, author: undefined };
  const { log } = cases[ending];
  const isGranted = votersForS5([...otherLogs, log]).includes("S3");
  const author = otherLogs.findIndex((other) => other.at(-1) === log.at(-1));
  return { ending, log, isGranted, author: isGranted ? author : undefined };
}

export const winsWithoutStar = ({ log, isGranted }: Data): boolean => log.length > 0 && isGranted && !hasStar(log);

const star = kit.orange("★");
const stepOf = ({ log, isGranted }: Data): number => (isGranted ? (log.at(-1) === voterLog.at(-1) ? 6 : 7) : 5);

const starred = (log: readonly number[]): readonly Cell[] =>
  cellsOf(log).map((cell, at) =>
    at === starIndex - 1 && hasStar(log) ? { ...cell, text: `${T}★`, isSolid: true } : cell,
  );

function rowsOf({ log, isGranted }: Data): readonly LogRow[] {
  const roles = [
    ["leader T", `led term ${T}`],
    ["", `led term ${U - 1}`],
    ["the voter", isGranted ? "in both sets" : kit.strong("refuses S5")],
    [""],
    [isGranted ? "leader U" : "candidate", `for term ${U}`],
  ] as const;
  const unknown = Array.from({ length: 4 }, (): Cell => ({ text: "?", hue: "muted" }));
  return fiveServers.map((id, row) => ({
    name: [id, roles[row]?.[0]].filter(Boolean).join(", "),
    role: roles[row]?.[1],
    cells: row === candidateRow && log.length === 0 ? unknown : starred(otherLogs[row] ?? log),
  }));
}

/** Draws a titled note in the right-hand column, centred on a row, which may be fractional. */
function drawNote(row: number, title: string, words: string, hue: kit.Hue, table: LogTable, indent = 0): kit.Marks {
  const { noteX, foot, size } = table;
  const x = noteX + indent;
  const style = { size, colour: hue };
  const width = foot.x + foot.width - x;
  const height = (content: string, bold: boolean): number =>
    kit.paragraph({ x, y: 0 }, content, width, { ...style, bold }).height;
  const y = kit.centreOf(table.rowBox(row)).y - (height(title, true) + height(words, false)) / 2 + size * 0.65;
  return [
    kit.paragraph({ x, y }, title, width, { ...style, bold: true }).marks,
    kit.paragraph({ x, y: y + height(title, true) }, words, width, style).marks,
  ];
}

/** Draws an arrow from the end of one row to the end of a lower one. */
function drawLink(from: number, to: number, hue: kit.Hue, table: LogTable): kit.Marks {
  const x = table.noteX - 8;
  const start = kit.centreOf(table.rowBox(from)).y + 5;
  const end = kit.centreOf(table.rowBox(to)).y - 5;
  return [
    kit.path(`M${x} ${start}h6q7 0 7 7V${end - 7}q0 7 -7 7`, { stroke: hue, weight: 2 }),
    drawTip({ x, y: end }, hue, 90),
  ];
}

function drawReasons(data: Data, table: LogTable, isRoomy: boolean): kit.Marks {
  const { log, author } = data;
  const around = (row: number, first: number, last: number, hue: kit.Hue): kit.Mark =>
    drawFrame(table.cellBox(row, first), table.cellBox(row, last), hue);
  if (log.length === 0)
    return [
      around(voterRow, starIndex, starIndex, "ink"),
      drawNote(voterRow - 0.5, "Steps 3, 4", "S3 took ★ before it voted, and kept it.", "ink", table),
      drawNote(candidateRow, "Suppose", "S5 lacks ★.", "teal", table),
    ];
  if (author === undefined)
    return (
      [
        [voterRow, voterLog],
        [candidateRow, log],
      ] as const
    ).map(([row, terms]) => [
      around(row, terms.length, terms.length, "ink"),
      drawNote(row, `term ${terms.at(-1)},`, `index ${terms.length}`, "ink", table),
    ]);
  const { length } = log;
  const matching = isRoomy ? `Entry ${length} is the same, so 1 to ${length - 1} are too.` : "";
  return [
    stepOf(data) === 7 && [
      drawLink(0, author, "purple", table),
      drawNote(
        0.5,
        isRoomy ? "By assumption" : "Assumed:",
        isRoomy ? `Term ${U - 1} is before U, so S2 has ★.` : "S2 has ★.",
        "purple",
        table,
        11,
      ),
    ],
    around(author, 1, length, "blue"),
    around(candidateRow, 1, length, "blue"),
    drawLink(author, candidateRow, "blue", table),
    drawNote(2.8, "Log Matching", matching, "blue", table, 11),
  ];
}

function draw(data: Data, view: kit.Size): kit.Marks {
  const isRoomy = view.width >= 440;
  const hasCases = data.log.length > 0;
  const shape = { rows: fiveServers.length, columns: 4, hasBrackets: true, nameWidth: isRoomy ? 104 : 90 };
  const table = layOutTable({ ...shape, noteWidth: isRoomy ? 128 : 84, footHeight: hasCases ? 76 : 0 }, view);
  const { foot, size } = table;
  const choices = (["earlier", "shorter", "longer", "later"] as const).map((ending) => {
    const one = proofCase({ ending });
    const outcome = one.isGranted ? kit.orange("has ★") : kit.styled("no vote", { colour: "muted" });
    return {
      lines: [...cases[ending].words, kit.strong(isRoomy ? kit.rich`Step ${`${stepOf(one)}`}: ${outcome}` : outcome)],
      label: `S5's log: ${cases[ending].words.join(" ")}`,
      sets: { ending },
      isChosen: ending === data.ending,
    };
  });
  return [
    drawTable(rowsOf(data), "", table),
    drawBrackets(
      [
        { words: "accepted ★", hue: "orange", rows: [0, voterRow] },
        {
          words: data.isGranted ? "voted for S5" : "votes needed",
          hue: "teal",
          rows: [voterRow, candidateRow],
        },
      ],
      table,
    ),
    drawReasons(data, table, isRoomy),
    hasCases && [
      kit.text({ x: foot.x + 2, y: foot.y + 6 }, "How does S5’s log end, next to the voter’s?", { size, bold: true }),
      drawChoices(choices, { ...foot, y: foot.y + 18, height: foot.height - 19 }, size),
    ],
  ];
}

function headline({ log, author }: Data): kit.Headline {
  if (log.length === 0) return kit.rich`Two majorities share a server: S3 has ${star}, and voted for S5.`;
  if (author !== undefined)
    return kit.rich`S5 was supposed to lack ${star}, but its log matches ${fiveServers[author] ?? ""}’s.`;
  return log.at(-1) === voterLog.at(-1)
    ? kit.rich`S5’s log ends in the same term, but is shorter. S3 refuses.`
    : kit.rich`S5’s log is longer, but ends in an earlier term. S3 refuses.`;
}

function watches(data: Data): kit.Watches {
  const { log, isGranted, author = 0 } = data;
  const step = log.length > 0 ? stepOf(data) : 0;
  const contradiction = { text: hasStar(log) ? "S5 has ★" : "no ★" };
  return {
    T: { text: `S1, T = ${T}` },
    U: { text: `S5, U = ${U}` },
    voter: { text: `voter: ${fiveServers[voterRow]}` },
    vote: { text: isGranted ? "S3 votes\nfor S5" : "S3 refuses" },
    ...(step === 6 && {
      length: { text: `length\n${log.length} ≥ ${voterLog.length}` },
      step6: contradiction,
    }),
    ...(step === 7 && {
      laterTerm: { text: `S5 ends\nin term ${log.at(-1)}` },
      voterTerm: { text: `S3 ends\nin term ${voterLog.at(-1)}` },
      author: { text: `leader ${fiveServers[author]}` },
      step7: contradiction,
    }),
  };
}

export const proofPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: proofCase,
  headline,
  draw,
  describe: (data) =>
    `S1 committed entry ${starIndex}, ★, in term ${T}, with S2 and S3. S5 stands in term ${U}. ${kit.plainText(headline(data))}`,
  table: ({ log }) => ({
    columns: ["Server", "Terms"],
    rows: fiveServers.map((id, row) => [id, (otherLogs[row] ?? log).join(" ") || "unknown"]),
  }),
  watches,
});
