// When a replica may answer a read: with a prepared transaction (§4.1.3), and in an idle group (§4.1.4 to §4.2.4).
import * as kit from "../chart-kit";
import { commitTimestamp, errors, type Replica, replicas, safeTimesOf, ttNow } from "./example";
import { aside, bar, FIRST, handle, type Lane, LAST, numberLine, type Row, tag } from "./number-line";
import { timesTable, timeText, tinted } from "./number-line";
import type { Settings } from "./settings";

interface Data {
  readonly replica: Replica;
  readonly read: number;
  /** Set if safe time leaves prepared transactions out of account, against the rule. */
  readonly ignoresPrepared?: boolean;
}

const limitsOf = ({ replica, ignoresPrepared }: Data): ReturnType<typeof safeTimesOf> =>
  safeTimesOf(ignoresPrepared ? { ...replica, prepared: [] } : replica);

/** Whether a read is answered without an undecided transaction that will commit at or before its timestamp. */
const missesCommit = (data: Data): boolean =>
  data.replica.prepared.length > 0 && commitTimestamp <= data.read && data.read <= limitsOf(data).safe;

/** The reader's interval, just after the idle group's last write. */
const readerInterval = ttNow(replicas.idle.applied + 1, errors.fast);

const safeRow = (safe: number, gloss: string): Row => ({
  symbol: [["t", "safe"]],
  gloss,
  hue: "green",
  isShaded: true,
  draw: (lane) => [
    bar(lane, { from: safe, to: LAST, hue: "grey", isDashed: true, words: ["reads wait", "wait"] }),
    bar(lane, { from: FIRST, to: safe, hue: "green", tags: "to", words: ["reads are answered", "answered"] }),
  ],
});

const readRow = (symbol: Row["symbol"], read: number): Row => ({
  symbol,
  gloss: "the read’s timestamp",
  hue: "ink",
  draw: (lane) => handle(lane, "read", "The read's timestamp", read),
});

function button({ xOf, y, half, size }: Lane, label: string, sets: Partial<Settings>): kit.Marks {
  const font = { size, bold: true, colour: "orange", align: "middle" } as const;
  const box = { x: xOf(FIRST), y: y - half, width: kit.measureText(label, font) + 16, height: 2 * half };
  return [
    kit.rect(box, { fill: "paper", stroke: "orange", radius: half }),
    kit.text({ x: box.x + box.width / 2, y }, label, font),
    kit.settingTarget("toggle", box, label, sets),
  ];
}

function transactionRow(prepared: number | undefined): Row {
  if (prepared === undefined)
    return {
      symbol: [["s", "i"]],
      gloss: "Tᵢ has committed",
      hue: "purple",
      draw: (lane) => [button(lane, "Undo", { decided: false }), tag(lane, commitTimestamp, "purple", "right")],
    };
  const words = ["may commit here", "sᵢ is in here", "sᵢ?"];
  return {
    symbol: [["s", "i,g", "prepare"]],
    gloss: "Tᵢ is undecided",
    hue: "purple",
    draw: (lane) => [
      button(lane, "Let it commit", { decided: true }),
      bar(lane, { from: prepared, to: LAST, hue: "purple", tags: "from", isDashed: true, words }),
    ],
  };
}

const logRow = (paxos: number, gloss: string): Row => ({
  symbol: [["t", "safe", "Paxos"]],
  gloss,
  hue: "blue",
  draw: (lane) => bar(lane, { from: FIRST, to: paxos, hue: "blue", tags: "to", words: ["the log is complete"] }),
});

function drawLog({ replica, read }: Data, view: kit.Size): kit.Marks {
  const { paxos, safe } = safeTimesOf(replica);
  const rows = [logRow(paxos, "last write applied"), safeRow(safe, "safe time"), readRow([["t"]], read)];
  return numberLine(view, rows, { time: read, hue: "ink" });
}

function drawPrepared(data: Data, view: kit.Size): kit.Marks {
  const { replica, read, ignoresPrepared } = data;
  const { paxos, manager, safe } = limitsOf(data);
  const [prepared] = replica.prepared;
  return numberLine(
    view,
    [
      logRow(paxos, prepared === undefined ? "outcome logged" : "last write applied"),
      transactionRow(prepared),
      {
        symbol: [["t", "safe", "TM"]],
        gloss: prepared === undefined ? "none prepared" : ignoresPrepared ? "ignores Tᵢ" : "one tick earlier",
        hue: "purple",
        draw: (lane) =>
          bar(lane, {
            from: FIRST,
            to: manager,
            hue: "purple",
            tags: "to",
            words: Number.isFinite(manager) ? ["nothing undecided", "decided"] : ["no limit"],
          }),
      },
      safeRow(safe, "the shorter bar"),
      readRow([["t"]], read),
    ],
    { time: read, hue: missesCommit(data) ? "red" : "ink" },
  );
}

function logHeadline({ replica, read }: Data): kit.Headline {
  const { paxos } = safeTimesOf(replica);
  return read > paxos
    ? kit.rich`The read at ${`${read}`} waits: ${kit.blue(`the log has only reached ${paxos}`)}.`
    : kit.rich`The read at ${`${read}`} is ${tinted("green", "answered")}: nothing up to then can change.`;
}

function preparedHeadline(data: Data): kit.Headline {
  const { read } = data;
  const { paxos, manager, safe } = limitsOf(data);
  const subject = `The read at ${read}`;
  if (missesCommit(data))
    return kit.red(`${subject} is answered without Tᵢ, which then commits at ${commitTimestamp}.`);
  if (read > paxos) return logHeadline(data);
  if (read > safe) return kit.rich`${subject} waits: ${tinted("purple", `Tᵢ might yet commit at ${manager + 1}`)}.`;
  if (read < commitTimestamp) return logHeadline(data);
  return kit.rich`${subject} is ${tinted("green", "answered")}, and sees Tᵢ.`;
}

function drawIdle({ replica, read }: Data, view: kit.Size): kit.Marks {
  const { applied, minNextTS } = replica;
  const { earliest, latest } = readerInterval;
  const promiseRow = (from: number): Row => ({
    symbol: [["MinNextTS(n)"]],
    gloss: "the leader’s promise",
    hue: "purple",
    draw: (lane) => [
      bar(lane, {
        from: applied,
        to: from,
        hue: "grey",
        isDashed: true,
        words: ["no write will land here", "no writes"],
      }),
      bar(lane, { from, to: LAST, hue: "purple", tags: "from" }),
    ],
  });
  return numberLine(
    view,
    [
      {
        symbol: [["last write"]],
        gloss: "in this group",
        hue: "blue",
        draw: (lane) => [tag(lane, applied, "blue", "left"), aside(lane, applied, "right", ["none since"], "blue")],
      },
      minNextTS === undefined
        ? {
            symbol: [["TT.now()"]],
            gloss: "as the read starts",
            hue: "orange",
            draw: (lane) => bar(lane, { from: earliest, to: latest, hue: "orange", tags: "to", words: ["latest:"] }),
          }
        : promiseRow(minNextTS),
      safeRow(safeTimesOf(replica).safe, "none prepared"),
      readRow([["s", "read"]], read),
    ],
    { time: read, hue: read < applied ? "red" : "ink" },
  );
}

function idleHeadline({ replica, read }: Data): kit.Headline {
  const { safe } = safeTimesOf(replica);
  if (read < replica.applied) return kit.red(`A read at ${read} misses a write that finished before it began.`);
  return read > safe
    ? kit.rich`A read at ${`${read}`} waits, because safe time has only reached ${tinted("green", `${safe}`)}.`
    : kit.rich`A read at ${`${read}`} is ${tinted("green", "answered at once")}, and sees the write at ${kit.blue(`${replica.applied}`)}.`;
}

function watches(data: Data): kit.Watches {
  const { replica, read } = data;
  const { paxos, manager, safe } = limitsOf(data);
  const [prepared] = replica.prepared;
  return {
    paxos: { text: `applied\nup to ${paxos}` },
    manager: { text: `TM limit\nis ${timeText(manager)}` },
    safe: { text: `safe time\nis ${safe}` },
    prepared: { text: prepared === undefined ? "none\nprepared" : `prepared\nat ${prepared}` },
    read: {
      text: `read at ${read}\n${read <= safe ? "is served" : "waits"}`,
      tone: missesCommit(data) ? "bad" : undefined,
    },
    latest: { text: `latest\nis ${readerInterval.latest}` },
    last: { text: `last write\nat ${replica.applied}` },
    promise: { text: replica.minNextTS === undefined ? "no promise" : `next write\n≥ ${replica.minNextTS}` },
  };
}

const shared = {
  isFluid: true,
  watches,
  describe: (data: Data): string =>
    `The replica has applied a write stamped ${data.replica.applied}, and has ${kit.formatCount(data.replica.prepared.length, "prepared transaction")}. Its safe time is ${limitsOf(data).safe}.`,
  table(data: Data): kit.TableData {
    const { paxos, manager, safe } = limitsOf(data);
    return timesTable({
      "Paxos safe time": paxos,
      "Transaction manager's safe time": manager,
      "Safe time": safe,
      Read: data.read,
    });
  },
} as const;

export const logPicture = kit.definePicture<Settings, Data>({
  ...shared,
  compute: ({ read }) => ({ replica: replicas.unprepared, read }),
  headline: logHeadline,
  draw: drawLog,
});

export const safeTimePicture = kit.definePicture<Settings, Data>({
  ...shared,
  compute: ({ decided, read, safe }) => ({
    replica: decided ? replicas.committed : replicas.prepared,
    read,
    ignoresPrepared: !safe,
  }),
  headline: preparedHeadline,
  draw: drawPrepared,
});

export const idlePicture = kit.definePicture<Settings, Data>({
  ...shared,
  compute: ({ promised, read }) => ({ replica: promised ? replicas.promised : replicas.idle, read }),
  headline: idleHeadline,
  draw: drawIdle,
});
