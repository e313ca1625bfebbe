// What commit wait costs, under an ε that the reader drags: Ann's wait for one write, and the writes to a popular row.
import { ann, band, party } from "../../protocols/spanner/album";
import { albumHues } from "../album-order";
import * as kit from "../chart-kit";
import { sampleTransactions, type Settings } from "./simulation";

const { cell, column, label, lanes, photo, pin, row, space } = kit.board;

/** As many as the study's measures average over. */
const sampleCount = 2500;
const ms = (time: number): string => `${Math.round(time)} ms`;

const meanOf = (field: "latency" | "locked", settings: Settings, seed: number): number =>
  kit.mean(sampleTransactions(settings, sampleCount, kit.seededChoose(seed)).map((one) => one[field]));

/** Draws the handle for ε along the bottom of a picture. `xOf` places its values. */
function epsilonSlider(value: number, values: readonly number[], xOf: (value: number) => number, y: number): kit.Marks {
  const stops = values.map((each) => ({ value: each, x: xOf(each), text: `${each} ms` }));
  const left = (stops[0]?.x ?? 0) - 14;
  const width = (stops.at(-1)?.x ?? 0) + 14 - left;
  return [
    kit.text({ x: 6, y }, `ε = ${value} ms`, { size: 13, bold: true, colour: "bright" }),
    kit.slider({ x: left, y: y - 18, width, height: 36 }, { label: "ε", parameter: "epsilon", stops, value, track: y }),
  ];
}

const places = { america: "Across North America", near: "Between neighbouring datacentres" } as const;

/** Averages, in milliseconds. */
interface Bill {
  readonly place: string;
  /** The latency without commit wait, with it, and with it if ε were 1 ms. */
  readonly replicated: number;
  readonly replied: number;
  readonly repliedAtBest: number;
}

interface Bills {
  readonly epsilon: number;
  readonly bills: readonly Bill[];
}

function drawBills({ epsilon, bills }: Bills, view: kit.Size): kit.Marks {
  const time = [0, Math.max(150, 2.6 * epsilon)] as const;
  const bar = (id: string, lane: number, length: number, tint: string) => [
    pin([0, length], band(lane, 0.36), cell(id, { tint })),
    pin(length + time[1] / 70, lane, label(`${id} length`, ms(length), { tint, align: "start" })),
  ];
  const groups = bills.map(({ place, replicated, replied }) => {
    const items = [
      ...bar(`${place} replication`, 0, replicated, "replication"),
      ...bar(`${place} wait`, 1, 2 * epsilon, "wait"),
      ...bar(`${place} reply`, 2, replied, ann.tint),
    ];
    const waits = ["Replication", "Commit wait"].map((name) => label(`${place} ${name}`, name, { detail: "" }));
    const heads = [...waits, label(`${place} Ann`, "Ann waits", { detail: "on average" })];
    return column([lanes(place, items, { heads, time, bare: true, height: 140 })], { title: place, gap: "tight" });
  });
  const size = { ...view, height: view.height - 34 };
  const hues = { ...albumHues, replication: "slate", wait: "purple" } as const;
  const { marks, at } = kit.boardMarks({ root: column(groups, { gap: "tight" }) }, size, hues);
  const values = [1, 4, 7, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55];
  return [marks, epsilonSlider(epsilon, values, (value) => at(2 * value, 0).x, view.height - 18)];
}

export const billPicture = kit.definePicture<Settings, Bills>({
  compute: (settings, seed) => ({
    epsilon: settings.epsilon,
    bills: (["america", "near"] as const).map((where) => ({
      place: places[where],
      replicated: meanOf("latency", { ...settings, where, wait: "no" }, seed),
      replied: meanOf("latency", { ...settings, where, wait: "yes" }, seed),
      repliedAtBest: meanOf("latency", { ...settings, where, wait: "yes", epsilon: 1 }, seed),
    })),
  }),
  headline({ epsilon, bills }) {
    const [far = 0, near = 0] = bills.map(
      ({ replied, repliedAtBest }) => Math.round(replied) - Math.round(repliedAtBest),
    );
    if (epsilon <= 1) return kit.rich`With ε at 1 ms, Ann waits only for the replicas. Drag it higher.`;
    return kit.rich`Raising ε from 1 ms to ${ms(epsilon)} adds ${far < 10 ? "only " : ""}${kit.strong(ms(far))} across North America, and ${kit.strong(ms(near))} between neighbours.`;
  },
  draw: drawBills,
  describe: ({ epsilon, bills }) =>
    `Commit wait takes ${ms(2 * epsilon)}. ${bills.map(({ place, replicated, replied }) => `${place}, replication takes ${ms(replicated)}, and a write ${ms(replied)}.`).join(" ")}`,
  table: ({ epsilon, bills }) => ({
    columns: ["Replicas", "Replication", "Commit wait", "Until the reply"],
    rows: bills.map(({ place, replicated, replied }) => [place, ms(replicated), ms(2 * epsilon), ms(replied)]),
  }),
});

/** How long each write keeps the row locked, on average, at Google's usual ε and then at the chosen one. */
type Turns = readonly { readonly epsilon: number; readonly locked: number }[];

const usualEpsilon = 4;
const rateOf = (locked: number): number => Math.round(1000 / locked);

function drawTurns(turns: Turns, view: kit.Size): kit.Marks {
  const time = [0, 1000] as const;
  const ticks = [0, 500, 1000].map((at) => ({ at, text: at === 1000 ? "1 s" : `${at} ms` }));
  const items = turns.map(({ locked }, lane) =>
    pin(
      0,
      lane + 0.32,
      label(`rate ${lane}`, `${rateOf(locked)} writes in a second`, { tone: "strong", align: "start", width: 2 }),
    ),
  );
  const heads = turns.map(({ epsilon }, lane) => label(`lane ${lane}`, `ε = ${epsilon} ms`, { detail: "" }));
  const subject = [
    photo("photo", { ...party, width: 170, height: 140 }),
    label("subject", "One row counts this photo’s likes", {
      detail: "Each write locks it, waits, and lets the next one in.",
      width: 2.4,
      align: "start",
    }),
  ];
  const root = column([
    row(subject),
    space(0.5),
    lanes("second", items, { heads, time, ticks, bare: true, height: 250 }),
  ]);
  const { marks, at } = kit.boardMarks({ root }, { ...view, height: view.height - 34 });
  const blocks = turns.flatMap(({ locked }, lane) =>
    Array.from({ length: rateOf(locked) }, (_, nth) => {
      const from = at(nth * locked, lane - 0.38);
      const to = at(Math.min((nth + 1) * locked, 1000), lane + 0.14);
      const box = { ...from, width: Math.max((to.x - from.x) * 0.96 - 1, 0.8), height: to.y - from.y };
      return kit.labelledBar(box, "purple", [ms(locked)], 13);
    }),
  );
  const values = [1, 2, 4, 7, 10, 15, 20, 30, 50, 70, 100, 150, 200];
  const xOf = (value: number): number => at(60 + (900 * values.indexOf(value)) / (values.length - 1), 0).x;
  return [marks, blocks, epsilonSlider(turns.at(-1)?.epsilon ?? usualEpsilon, values, xOf, view.height - 18)];
}

/** Returns whether a row's write rate is so far below its rate at the usual ε that ε is to blame. */
export const isLimitedByClock = (rate: number, usualRate: number): boolean => rate < 0.8 * usualRate;

function describeTurns([usual, chosen]: Turns): string {
  if (!usual || !chosen) return "";
  const rate = rateOf(chosen.locked);
  const usualRate = rateOf(usual.locked);
  const baseline = rate === usualRate ? "as it does" : `against ${usualRate}`;
  const comparison = chosen.epsilon === usual.epsilon ? "" : `, ${baseline} at ${usual.epsilon} ms`;
  return isLimitedByClock(rate, usualRate)
    ? `A clock uncertainty of ${chosen.epsilon} ms limits a row to ${rate} writes per second${comparison}.`
    : `With a clock uncertainty of ${chosen.epsilon} ms, a row takes ${rate} writes per second${comparison}.`;
}

export const hotRowPicture = kit.definePicture<Settings, Turns>({
  compute: (settings, seed) =>
    [usualEpsilon, settings.epsilon].map((epsilon) => ({
      epsilon,
      locked: meanOf("locked", { ...settings, epsilon }, seed),
    })),
  headline: (turns) => kit.rich`${describeTurns(turns)}`,
  draw: drawTurns,
  describe: describeTurns,
  table: (turns) => ({
    columns: ["ε", "Each write locks the row for", "Writes per second"],
    rows: turns.map(({ epsilon, locked }) => [ms(epsilon), ms(locked), rateOf(locked)]),
  }),
});
