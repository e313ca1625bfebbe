// Lamport's mutual exclusion algorithm with three processes. The timestamps are computed from the clock rules.
import { arrow } from "#simulator/views/draw/curves";
import { straightCurve } from "#simulator/views/draw/geometry";
import { circle, line, type Marks, type MarkStyle } from "#simulator/views/draw/marks";
import { dashed, figureWidth, guideLine, label, pen, period, solid, type StaticFigure } from "./figure";

interface Event {
  readonly id: string;
  readonly process: number;
  readonly x: number;
  /** The event that sent the message received here. */
  readonly from?: string;
  /** Puts the timestamp below the line, for a row with arrows on both sides. */
  readonly below?: true;
}

/** Each process's clock before the first event shown. */
const initialClocks = [4, 4, 3];
export const mutexEvents: readonly Event[] = [
  { id: "ask3", process: 2, x: 70 },
  { id: "ask1", process: 0, x: 96 },
  { id: "ask1-2", process: 1, x: 116, from: "ask1", below: true },
  { id: "ack2-1", process: 1, x: 140, below: true },
  { id: "ack2-1-in", process: 0, x: 178, from: "ack2-1" },
  { id: "ask3-2", process: 1, x: 222, from: "ask3" },
  { id: "ask1-3", process: 2, x: 230, from: "ask1" },
  { id: "ack3-1", process: 2, x: 252 },
  { id: "ack2-3", process: 1, x: 246 },
  { id: "ask3-1", process: 0, x: 290, from: "ask3" },
  { id: "ack2-3-in", process: 2, x: 280, from: "ack2-3" },
  { id: "ack3-1-in", process: 0, x: 320, from: "ack3-1" },
  { id: "release", process: 2, x: 366 },
  { id: "release-2", process: 1, x: 416, from: "release" },
  { id: "release-1", process: 0, x: 392, from: "release" },
];

/**
 * Returns each event's timestamp by rules IR1 and IR2: one more than both the local clock and the message's timestamp.
 */
export function lamportTimestamps(): ReadonlyMap<string, number> {
  const now = [...initialClocks];
  const numbers = new Map<string, number>();
  for (const { id, process, from } of mutexEvents) {
    const number = Math.max(now[process] ?? 0, from === undefined ? 0 : (numbers.get(from) ?? 0)) + 1;
    now[process] = number;
    numbers.set(id, number);
  }
  return numbers;
}

const rowY = (process: number): number => 44 + process * 72;
const holdingPeriods = [
  { process: 2, from: 280, to: 366 },
  { process: 0, from: 392, to: figureWidth - 12 },
];

const styleOf = (sender: string): MarkStyle =>
  sender.startsWith("ask") ? pen("blue") : dashed(pen(sender === "release" ? "purple" : "orange"));

function message({ process, x, from }: Event): Marks {
  const sent = mutexEvents.find(({ id }) => id === from);
  return sent && arrow(straightCurve({ x: sent.x, y: rowY(sent.process) }, { x, y: rowY(process) }), styleOf(sent.id));
}

function describeEvents(numbers: ReadonlyMap<string, number>): string {
  return mutexEvents
    .map(({ id, process, from }) => {
      const what = from === undefined ? "sends" : `receives what was sent at ${numbers.get(from) ?? ""}`;
      return `P${process} at ${numbers.get(id) ?? ""}: ${what}.`;
    })
    .join(" ");
}

export const requestQueuesFigure: StaticFigure = {
  height: 232,
  altText: `${describeEvents(lamportTimestamps())} P2 has the printer until its release, and P0 after it.`,
  draw() {
    const numbers = lamportTimestamps();
    return [
      ["P0", "P1", "P2"].map((name, process) => [
        label({ x: 14, y: rowY(process) }, name, { bold: true }),
        line({ x: 44, y: rowY(process) }, { x: figureWidth - 12, y: rowY(process) }, guideLine),
      ]),
      holdingPeriods.map(({ process, from, to }) => period(from, to, rowY(process))),
      mutexEvents.map(message),
      mutexEvents.map(({ id, process, x, below }) => [
        circle({ x, y: rowY(process) }, 3, solid("ink")),
        label({ x, y: rowY(process) + (process === 2 || below ? 12 : -13) }, numbers.get(id) ?? "", {
          size: 12,
          align: "middle",
        }),
      ]),
      label({ x: 88, y: rowY(0) - 13 }, "asks", { align: "end" }),
      label({ x: 62, y: rowY(2) + 12 }, "asks", { align: "end" }),
      label({ x: 323, y: rowY(2) + 12 }, "prints", { align: "middle" }),
      label({ x: 436, y: rowY(0) - 13 }, "prints", { align: "middle" }),
    ];
  },
};
