// Ann's commit wait, whose length the reader drags. True time sweeps past her timestamp, and carries both servers'
// TrueTime intervals with it. Ben writes the instant that she is told.
import * as kit from "../chart-kit";
import { albumRoot } from "../../protocols/spanner/album";
import { albumHues, describeOrder } from "../album-order";
import type { Settings } from "./simulation";

/** In milliseconds. Ann's server is ε fast and Ben's ε slow, which is the worst case. */
const arrival = 100;
const epsilon = 4;
const waitMax = 12;
const firstMoveCode = 97;

interface Data {
  readonly wait: number;
}

/** Returns TT.now() at a true time, on a clock with this error. */
const intervalAt = (time: number, error: number): readonly [earliest: number, latest: number] => [
  time + error - epsilon,
  time + error + epsilon,
];

/** By the Start rule, each write takes the end of its server's interval. */
export const timestampsAfter = (wait: number): readonly [ann: number, ben: number] => [
  intervalAt(arrival, epsilon)[1],
  intervalAt(arrival + wait, -epsilon)[1],
];

function draw({ wait }: Data, view: kit.Size): kit.Marks {
  const now = arrival + wait;
  const [ann, ben] = timestampsAfter(wait);
  const clock = (error: number) => ({
    interval: intervalAt(now, error),
    error: `${epsilon} ms ${error > 0 ? "fast" : "slow"}`,
  });
  const root = albumRoot({
    now,
    time: [arrival - 2 * epsilon - 1, arrival + waitMax + 2 * epsilon + 1],
    clocks: [clock(epsilon), clock(-epsilon)],
    lock: { id: "A1.1", at: ann, began: arrival, told: now },
    post: { id: "B1.1", at: ben, began: now, told: now },
    hasCalled: true,
    isDragged: true,
  });
  const { marks, at, fontSize } = kit.boardMarks({ root }, view, albumHues);
  const stops = Array.from({ length: waitMax + 1 }, (_, value) => ({
    value,
    x: at(arrival + value, 0).x,
    text: `${value} ms`,
    move: String.fromCharCode(firstMoveCode + value),
  }));
  const from = at(arrival, 0).x;
  const to = at(arrival + waitMax, 0).x;
  const track = at(0, 0).y;
  const font = { size: fontSize, bold: true, colour: "blue", align: "end" } as const;
  return [
    marks,
    kit.text({ x: from - 16, y: track }, `Ann waits ${wait} ms`, font),
    kit.slider(
      { x: from - 16, y: track - 30, width: to - from + 32, height: at(0, 2).y - track + 44 },
      { label: "Ann’s wait", stops, value: wait, track },
    ),
  ];
}

export const sweepPicture = kit.definePicture<Settings, Data>({
  ignoresSettings: true,
  compute: (_settings, _seed, { text: moves }) => ({
    wait: moves === "" ? 0 : kit.clamp(moves.charCodeAt(moves.length - 1) - firstMoveCode, 0, waitMax),
  }),
  headline({ wait }) {
    const [ann, ben] = timestampsAfter(wait);
    const stamp = kit.blue(`${ann}`);
    if (wait === 0)
      return kit.rich`Ann is told at once, while ${stamp} is still in the future. Drag the handle to make her wait.`;
    return ben > ann
      ? kit.rich`A1’s whole interval has passed ${stamp}, so true time has too. No server’s interval can now end earlier.`
      : kit.rich`${stamp} is still inside A1’s interval, so A1 cannot be sure that it has passed.`;
  },
  draw,
  describe({ wait }) {
    const [ann, ben] = timestampsAfter(wait);
    return `Ann's write gets timestamp ${ann}, and she waits ${wait} ms for her reply. Ben then writes, and gets ${ben}. ${describeOrder(ann, ben)}`;
  },
  table: () => ({
    columns: ["Ann's wait (ms)", "Ann's timestamp", "Ben's timestamp"],
    rows: Array.from({ length: waitMax + 1 }, (_, wait) => [wait, ...timestampsAfter(wait)].map(String)),
  }),
});
