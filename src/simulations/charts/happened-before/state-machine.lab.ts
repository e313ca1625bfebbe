// Replicas that learn of commands in different orders, and execute them in the same one.
import * as kit from "../chart-kit";
import { type Command, haveDiverged, LAST_ROUND, type Replica, type ReplicaSettings, replicasOf } from "./replicas";
import { footSlider, heading, note, paper, processName, SLIDER_HEIGHT, stepsOf } from "./upright";

const hues = ["blue", "orange", "purple"] as const;
const commandText = ({ stamp, process, verb }: Command): string => `${stamp}:${processName(process)} ${verb}`;
const namesOf = (processes: readonly number[], joint = ", "): string => processes.map(processName).join(joint);
const executedCounts = (settings: ReplicaSettings): readonly number[] =>
  replicasOf(settings).map(({ executed }) => executed.length);

function headline(settings: ReplicaSettings): kit.Headline {
  const replicas = replicasOf(settings);
  if (haveDiverged(replicas)) {
    const holders = replicas.flatMap(({ queue }, self) => (queue[0] === self ? [self] : []));
    return holders.length > 1
      ? kit.rich`In order of arrival, ${kit.red(`${namesOf(holders, " and ")} both hold the resource`)}.`
      : kit.rich`In order of arrival, the replicas ${kit.red("diverge")}.`;
  }
  if (settings.fails) return kit.rich`Without a word from P₂, ${kit.red("no command is ever executed")}.`;
  if (replicas.every(({ executed }) => executed.length === 0))
    return kit.rich`Nobody can execute yet: an earlier command may be in flight.`;
  return replicas.some(({ awaited }) => awaited.length > 0)
    ? kit.rich`Some replicas ${kit.strong("lag")}, but all are on the same sequence.`
    : kit.rich`Three orders of arrival, ${kit.strong("one order of execution")}, one state.`;
}

function chip(box: kit.Box, wordings: readonly string[], hue: kit.Hue, isSolid: boolean): kit.Marks {
  const font = { size: 13, bold: isSolid };
  const centre = kit.centreOf(box);
  const words = kit.firstFitting(wordings, box.width - 2, font);
  return [
    kit.rect(box, { fill: isSolid ? hue : kit.pale(hue, 0.16), stroke: hue, radius: 4 }),
    kit.text(centre, words, { ...font, colour: isSolid ? "paper" : "ink", align: "middle" }),
  ];
}

function draw(settings: ReplicaSettings, view: kit.PictureView<ReplicaSettings>): kit.Marks {
  const left = 62;
  const pitch = (view.width - left) / 3;
  const bottom = view.height - SLIDER_HEIGHT - 6;
  const rowHeight = Math.min((bottom - 26) / 9.1, 40);
  /** Rows count upwards: three for the commands learned, one for acks, three for those executed, one for the state. */
  const rowTop = (row: number): number =>
    bottom - 4 - (row + 1 + 0.45 * (Number(row > 3) + Number(row > 6))) * rowHeight;
  const replicaMarks = ({ isDown, learned, acks, executed, queue, awaited }: Replica, self: number): kit.Marks => {
    const x = left + self * pitch;
    const slot = (row: number): kit.Box => ({ x: x + 4, y: rowTop(row), width: pitch - 12, height: rowHeight - 4 });
    const middle = (row: number): kit.Point => ({ x: x + pitch / 2 - 2, y: rowTop(row) + rowHeight / 2 - 2 });
    const stack = (list: readonly Command[], first: number, isSolid: boolean): kit.Marks =>
      list.map((command, at) => {
        const text = commandText(command);
        return chip(slot(first + at), [text, `${text.slice(0, 8)}.`], hues[command.process] ?? "grey", isSolid);
      });
    const third = (pitch - 10) / 3;
    const top = rowTop(7) - 26;
    return [
      kit.rect({ x, y: top, width: pitch - 4, height: bottom - top }, { fill: kit.pale("grey", 0.12), radius: 8 }),
      kit.text({ ...middle(7), y: top + 12 }, processName(self), { size: 14, bold: true, align: "middle" }),
      isDown && kit.text(middle(5), "has failed", { size: 13, bold: true, colour: "red", align: "middle" }),
      stack(learned, 0, false),
      acks.map(({ stamp, process }, at) => {
        const box = { ...slot(3), x: x + 4 + (at * (pitch - 10)) / 2, width: (pitch - 10) / 2 - 2 };
        return chip(box, [`${stamp}:${processName(process)}`], hues[process] ?? "grey", false);
      }),
      stack(executed, 4, true),
      awaited.length > 0 &&
        kit.text(middle(4 + executed.length), `awaits ${namesOf(awaited)}`, {
          size: 13,
          colour: settings.fails ? "red" : "muted",
          align: "middle",
        }),
      !isDown &&
        queue.map((process, at) => {
          const box = { ...slot(7), x: x + 4 + at * third, width: third - 2 };
          return chip(box, [processName(process)], hues[process] ?? "grey", at === 0);
        }),
    ];
  };
  const rowName = (row: number, name: string, detail: string): kit.Marks => [
    kit.text({ x: 1, y: rowTop(row) + 3 }, name, { size: 13, bold: true }),
    note({ x: 1, y: rowTop(row) + 19 }, detail),
  ];
  return [
    replicasOf(settings).map(replicaMarks),
    heading({ x: 1, y: rowTop(7) + rowHeight / 2 - 2 }, "queue", "bright"),
    rowName(5, "executed", "latest ↑"),
    kit.text({ x: 1, y: rowTop(3) + rowHeight / 2 - 2 }, "acks", { size: 13, bold: true }),
    rowName(1, "learned", "latest ↑"),
    footSlider(view, {
      label: "Rounds of messages delivered",
      parameter: "round",
      values: stepsOf(0, LAST_ROUND),
      value: settings.round,
      grip: (round) => `round ${round}`,
      ends: ["issued", "all heard"],
    }),
  ];
}

const picture = kit.definePicture<ReplicaSettings, ReplicaSettings>({
  isFluid: true,
  compute: ({ round, order, fails }) => ({ round, order, fails }),
  headline,
  draw,
  describe: (settings) =>
    replicasOf(settings)
      .map(({ isDown, executed, queue }, self) =>
        isDown
          ? `${processName(self)} has failed.`
          : `${processName(self)} has executed ${kit.joinList(executed.map(commandText)) || "nothing"}, and its queue is ${namesOf(queue) || "empty"}.`,
      )
      .join(" "),
  table: (settings) => ({
    columns: ["Process", "Learned", "Executed", "Queue"],
    rows: replicasOf(settings).map(({ learned, executed, queue }, self) => [
      processName(self),
      ...[learned, executed].map((list) => list.map(commandText).join(", ")),
      namesOf(queue),
    ]),
  }),
  watches(settings) {
    const replicas = replicasOf(settings);
    const isSame = !haveDiverged(replicas);
    return {
      state: { text: `P₀’s queue:\n${namesOf(replicas[0]?.queue ?? []) || "empty"}` },
      sequence: kit.verdictWatch(isSame ? "one order\nfor all" : "the orders\ndiffer", isSame),
      executed: { text: `P₀ has run\n${kit.formatCount(executedCounts(settings)[0] ?? 0, "command")}` },
    };
  },
});

export default kit.defineStudy<ReplicaSettings>({
  id: "state-machine",
  partOf: "happened-before",
  title: "Replicated state machine",
  session: "s4",
  paper,
  summary: "Three processes execute the same commands in timestamp order, and so reach the same state.",
  simplifications: [
    "The commands and their order of arrival are ours. P₀ holds the resource at first.",
    "The paper omits the algorithm. Here a process waits for a message from every other, stamped no earlier than the command.",
  ],
  parameters: {
    round: {
      kind: "integer",
      title: "Rounds of messages",
      help: "Rounds 1 and 2 deliver the commands, and round 3 the acknowledgments.",
      min: 0,
      max: LAST_ROUND,
      initial: LAST_ROUND,
    },
    order: {
      kind: "choice",
      title: "Order of execution",
      help: "Whether a process sorts the commands before executing them.",
      initial: "timestamp",
      options: [
        { value: "timestamp", title: "By timestamp" },
        { value: "arrival", title: "On arrival" },
      ],
    },
    fails: { kind: "switch", title: "P₂ fails", help: "P₂ stops before sending anything.", initial: false },
  },
  measures: {
    executed: {
      title: "Commands that P₀ has executed",
      unit: "commands",
      exact: true,
      of: (settings) => executedCounts(settings)[0] ?? 0,
    },
    states: {
      title: "Different states",
      unit: "states",
      exact: true,
      of: (settings) => new Set(replicasOf(settings).map(({ queue }) => queue.join())).size,
    },
  },
  findings: {
    replicas: {
      title: "Same commands, same state",
      claim: "Replicas that execute commands in timestamp order reach one state, but a single failure stops them all.",
      picture,
      controls: [],
      holds: (of) =>
        of("states") === 1 && of("states", { order: "arrival" }) > 1 && of("executed", { fails: true }) === 0,
    },
  },
  guide: kit.parseGuide(`
# Agree on the order, and the state follows
Each process learns of the commands in its own order, but [all execute them in the same one](replicas).
`),
});
