// Rows with the owners of their locks, above what Ann's and Ben's transactions have done so far.
import * as kit from "../chart-kit";
import { type Client, clients, type LockEvent, type Operation, runOperations, type TableRow } from "./lock-table";
import { shade } from "./number-line";
import type { Settings } from "./settings";

interface Example {
  readonly rows: readonly TableRow[];
  readonly operations: readonly Operation[];
  /** The words after each client's name. */
  readonly roles: Readonly<Record<Client, string>>;
}

const balance = { name: "balance", value: 10 };

export const lockExamples = {
  deposits: {
    rows: [balance],
    operations: [
      { client: "Ann", kind: "read", row: "balance" },
      { client: "Ben", kind: "write", row: "balance", adds: 5 },
      { client: "Ann", kind: "write", row: "balance", adds: 1 },
    ],
    roles: { Ann: "adds 1", Ben: "adds 5" },
  },
  crossed: {
    rows: [balance, { name: "savings", value: 20 }],
    operations: [
      { client: "Ann", kind: "read", row: "balance" },
      { client: "Ben", kind: "read", row: "savings" },
      { client: "Ben", kind: "write", row: "balance", adds: 5 },
      { client: "Ann", kind: "write", row: "savings", adds: 1 },
    ],
    roles: { Ann: "older", Ben: "younger" },
  },
} as const satisfies Readonly<Record<string, Example>>;

interface Data extends Pick<Example, "roles"> {
  readonly events: readonly LockEvent[];
  /** The number of events that have happened. */
  readonly step: number;
  /** How much of the committed additions is missing from the rows. */
  readonly lost: number;
  readonly isDeadlocked: boolean;
}

const totalOf = (rows: readonly TableRow[]): number => kit.sum(rows.map(({ value }) => value));

export function lockRunOf({ rows, operations, roles }: Example, settings: Settings): Data {
  const events = runOperations(rows, operations, settings);
  const step = Math.min(settings.step, events.length);
  const latest = events[step - 1];
  const added = kit.sum(events.slice(0, step).map((event) => (event.kind === "write" ? event.value - event.from : 0)));
  const lost = totalOf(rows) + added - totalOf(latest?.rows ?? rows);
  return { roles, events, step, lost, isDeadlocked: latest?.waiting.length === clients.length };
}

const hues = { Ann: "blue", Ben: "orange" } as const;
const nameOf = (client: Client): kit.RichText => kit.styled(client, { colour: hues[client], bold: true });

function wordsOf(event: LockEvent): readonly [action: string, result: string] {
  switch (event.kind) {
    case "read": {
      const isLocked = event.rows.some(({ name, owner }) => name === event.row && owner === event.client);
      return [`reads ${event.row}: ${event.value}`, isLocked ? "and locks it" : "without a lock"];
    }
    case "write":
      return [`writes ${event.from} + ${event.value - event.from} = ${event.value}`, "and commits"];
    case "wait":
      return [`wants ${event.row}`, `and waits for ${event.other}`];
    case "wound":
      return [`wants ${event.row}`, `and aborts ${event.other}`];
  }
}

const sentenceOf = (event: LockEvent): string => `${event.client} ${wordsOf(event).join(" ")}.`;

function drawTableRow({ name, value, owner }: TableRow, box: kit.Box, size: number, isWrong: boolean): kit.Marks {
  const x = box.x + box.width / 2;
  const hue = isWrong ? "red" : owner ? hues[owner] : "grey";
  const amount = kit.styled(`${value}`, { bold: true, colour: isWrong ? "red" : "ink" });
  const lock = owner ? kit.rich`locked by ${nameOf(owner)}` : kit.styled("not locked", { colour: "muted" });
  return [
    kit.rect(box, { fill: kit.pale(hue, 0.1), stroke: hue, weight: owner || isWrong ? 2 : 1, radius: 8 }),
    kit.text({ x, y: box.y + 18 }, kit.rich`${name} = ${amount}`, { size: size + 4, align: "middle" }),
    kit.text({ x, y: box.y + 39 }, lock, { size, align: "middle" }),
  ];
}

function draw({ roles, events, step, lost, isDeadlocked }: Data, view: kit.Size): kit.Marks {
  const size = view.width < 440 ? 12 : 13;
  const width = Math.min(view.width - 4, 460);
  const left = (view.width - width) / 2;
  const headHeight = 88;
  const pitch = Math.min((view.height - headHeight - 4) / events.length, 54);
  const top = (view.height - headHeight - pitch * events.length) / 2;
  const gutter = 24;
  const columnWidth = (width - gutter) / clients.length;
  const xOf = (column: number): number => left + gutter + column * columnWidth;
  const rows = events[step - 1]?.rows ?? [];
  const offset = (clients.length - rows.length) / 2;
  return [
    rows.map((row, nth) =>
      drawTableRow(row, { x: xOf(offset + nth) + 4, y: top, width: columnWidth - 8, height: 52 }, size, lost > 0),
    ),
    clients.map((client, nth) =>
      kit.text({ x: xOf(nth + 0.5), y: top + headHeight - 14 }, kit.rich`${nameOf(client)} (${roles[client]})`, {
        size: size + 1,
        align: "middle",
      }),
    ),
    events.map((event, nth) => {
      const band = { x: left, y: top + headHeight + nth * pitch, width, height: pitch - 3 };
      const column = clients.indexOf(event.client);
      const at = { x: xOf(column + 0.5), y: band.y + band.height / 2 };
      const isLatest = nth === step - 1;
      const isHarm = isDeadlocked ? event.kind === "wait" : isLatest && lost > 0;
      const hue = isHarm ? "red" : hues[event.client];
      return [
        kit.rect(band, { fill: shade, radius: 6 }),
        kit.text({ ...at, x: left + gutter / 2 }, `${nth + 1}`, { size, colour: "muted", align: "middle" }),
        nth < step && [
          kit.rect(
            { ...band, x: xOf(column), width: columnWidth },
            { fill: kit.pale(hue, 0.14), stroke: hue, weight: isLatest ? 2 : 1, radius: 6 },
          ),
          wordsOf(event).map((words, line) =>
            kit.text({ ...at, y: at.y + (line - 0.5) * (size + 2) }, words, {
              size,
              bold: line === 0,
              align: "middle",
            }),
          ),
        ],
        kit.settingTarget(`step ${nth + 1}`, band, `Step ${nth + 1}`, { step: nth + 1 }),
      ];
    }),
  ];
}

function headline({ events, step, lost, isDeadlocked }: Data): kit.Headline {
  const latest = events[step - 1];
  const total = totalOf(latest?.rows ?? []);
  if (isDeadlocked) return kit.red("Each waits for the other, so neither can finish.");
  if (lost > 0) return kit.red(`Ben’s ${lost} is lost: the balance is ${total}, not ${total + lost}.`);
  if (latest && step < events.length) return kit.rich`${sentenceOf(latest)}`;
  return events.some(({ kind }) => kind === "wound")
    ? kit.rich`Ann is older, so she aborts Ben and commits.`
    : kit.rich`Ben waits for Ann’s lock, so the balance gets both additions.`;
}

export const lockPicture = (example: Example): kit.StudyPicture<Settings, unknown> =>
  kit.definePicture<Settings, Data>({
    isFluid: true,
    compute: (settings) => lockRunOf(example, settings),
    headline,
    draw,
    describe: ({ events, step }) => events.slice(0, step).map(sentenceOf).join(" "),
    table: ({ events, step }) => ({
      columns: ["Event", "Rows afterwards"],
      rows: events
        .slice(0, step)
        .map((event) => [
          sentenceOf(event),
          event.rows.map(({ name, value, owner }) => `${name} = ${value}${owner ? ` (${owner})` : ""}`).join(", "),
        ]),
    }),
  });
