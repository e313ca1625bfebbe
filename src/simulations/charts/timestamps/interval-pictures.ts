// A TrueTime interval slides past a timestamp: in Table 1, in commit wait (§4.2.1) and at an abdication (§4.1.1).
import * as kit from "../chart-kit";
import { ARRIVAL, commitTimestamp, EPSILON, errors, firstInterval, type Interval } from "./example";
import { ttAfter, ttBefore, ttNow } from "./example";
import { aside, bar, FIRST, handle, LAST, numberLine, type Row, tag, timesTable } from "./number-line";
import type { Settings } from "./settings";

interface Data {
  /** The true time. */
  readonly now: number;
  readonly interval: Interval;
  /** The timestamp that the interval passes. */
  readonly stamp: number;
}

/** Within ε, so that true time lies visibly inside the interval. */
const typicalError = 2;
/** Beyond ε, so that the whole interval lies ahead of true time. */
const brokenError = 9;
/** The latest true time at which the broken clock's interval fits on the line. */
const latestBrokenReading = LAST - EPSILON - brokenError;
/** The earliest abdication whose successor's interval fits on the line. */
const earliestAbdication = FIRST + EPSILON - errors.slow;

const intervalRow = ({ earliest, latest }: Interval, gloss: string, hue: kit.Hue): Row => ({
  symbol: [["TT.now()"]],
  gloss,
  hue,
  draw: (lane) => bar(lane, { from: earliest, to: latest, hue, tags: "both", words: [`2ε = ${2 * EPSILON}`, "2ε"] }),
});

const trueTimeRow = (now: number, gloss: string, limits?: { min?: number; max?: number }): Row => ({
  symbol: [["t", "abs"]],
  gloss,
  hue: "ink",
  isShaded: true,
  draw: (lane) => handle(lane, "now", "True time", now, limits),
});

const stampRow = (symbol: Row["symbol"], gloss: string, time: number): Row => ({
  symbol,
  gloss,
  hue: "purple",
  draw: (lane) => tag(lane, time, "purple", "left"),
});

const shared = {
  isFluid: true,
  describe: ({ now, interval, stamp }: Data): string =>
    `At true time ${now}, TT.now() is ${interval.earliest} to ${interval.latest}. It is compared with the timestamp ${stamp}.`,
  table: ({ now, interval, stamp }: Data): kit.TableData =>
    timesTable({ "True time": now, Earliest: interval.earliest, Latest: interval.latest, Timestamp: stamp }),
  watches: ({ now, interval, stamp }: Data): kit.Watches => ({
    interval: {
      text: `interval\n${interval.earliest}–${interval.latest}`,
      tone: now < interval.earliest ? "bad" : undefined,
    },
    epsilon: { text: `ε = ${EPSILON} ms` },
    now: { text: `true time\n${now}` },
    stamp: { text: `highest\nis ${stamp}` },
    waited: { text: `waited\n${now - ARRIVAL} ms` },
    after: { text: ttAfter(interval, stamp) ? `${stamp} has\npassed` : `waiting\nfor ${stamp}` },
  }),
} as const;

export const readingAt = (now: number): Data => ({
  now,
  interval: ttNow(now, typicalError),
  stamp: firstInterval.latest,
});

function brokenReadingAt(time: number): Data {
  const now = Math.min(time, latestBrokenReading);
  return { ...readingAt(now), interval: ttNow(now, brokenError) };
}

const missesTrueTime = ({ now, interval }: Data): boolean => now < interval.earliest;

export const apiPicture = kit.definePicture<Settings, Data>({
  ...shared,
  compute: ({ now, broken }) => (broken ? brokenReadingAt(now) : readingAt(now)),
  headline({ now, interval, stamp }) {
    if (ttAfter(interval, stamp) && now <= stamp)
      return kit.red(`The server is sure that ${stamp} has passed, but it is only ${now}.`);
    if (missesTrueTime({ now, interval, stamp })) return kit.red(`The interval misses true time, which is ${now}.`);
    if (ttAfter(interval, stamp)) return kit.rich`The whole interval is past ${`${stamp}`}, so true time is too.`;
    return ttBefore(interval, stamp)
      ? kit.rich`The whole interval is short of ${`${stamp}`}, so true time is too.`
      : kit.rich`${`${stamp}`} is inside the interval, so the server cannot tell whether it has passed.`;
  },
  draw({ now, interval, stamp }, view) {
    const isBroken = missesTrueTime({ now, interval, stamp });
    const hueOfTrue = isBroken && ttAfter(interval, stamp) ? "red" : "green";
    const answerRow = (method: string, gloss: string, isTrue: boolean): Row => ({
      symbol: [[`TT.${method}(t)`]],
      gloss,
      hue: "ink",
      draw: (lane) => ({ ...aside(lane, stamp, "right", [`${isTrue}`], isTrue ? hueOfTrue : "muted"), bold: true }),
    });
    const rows = [
      trueTimeRow(now, "true time, unknown", isBroken ? { max: latestBrokenReading } : {}),
      intervalRow(interval, "earliest to latest", isBroken ? "red" : "blue"),
      stampRow([["t"]], "some timestamp", stamp),
      answerRow("after", "is earliest > t?", ttAfter(interval, stamp)),
      answerRow("before", "is latest < t?", ttBefore(interval, stamp)),
    ];
    return numberLine(view, rows, { time: stamp, hue: "purple", isDashed: true });
  },
});

export const waitPicture = kit.definePicture<Settings, Data>({
  ...shared,
  compute: ({ now }) => ({ now, interval: ttNow(now, errors.fast), stamp: commitTimestamp }),
  headline: ({ now, interval, stamp }) =>
    ttAfter(interval, stamp)
      ? kit.rich`After ${kit.strong(`${now - ARRIVAL} ms`)}, the whole interval has passed ${`${stamp}`}, and the locks open.`
      : kit.rich`The interval starts at ${kit.orange(`${interval.earliest}`)}, so ${`${stamp}`} may not have passed yet.`,
  draw({ now, interval, stamp }, view) {
    const lockRow: Row = {
      symbol: [["locks"]],
      gloss: "at the coordinator",
      hue: "ink",
      draw: (lane) => [
        bar(lane, { from: ARRIVAL, to: now, hue: "slate", words: [`held for ${now - ARRIVAL} ms`, "held"] }),
        ttAfter(interval, stamp) && bar(lane, { from: now, to: LAST, hue: "green", words: ["released"] }),
      ],
    };
    const rows = [
      intervalRow(firstInterval, "as the request came", "blue"),
      stampRow([["s"]], "commit timestamp", stamp),
      intervalRow(interval, "asked again", "orange"),
      lockRow,
      trueTimeRow(now, "true time"),
    ];
    return numberLine(view, rows, { time: stamp, hue: "purple", isDashed: true });
  },
});

export function abdicationOf(settings: Settings): Data {
  const now = Math.max(settings.now, earliestAbdication);
  return { now, interval: ttNow(now, errors.fast), stamp: firstInterval.latest };
}

export const abdicationPicture = kit.definePicture<Settings, Data>({
  ...shared,
  compute: abdicationOf,
  headline({ now, interval, stamp }) {
    const next = ttNow(now, errors.slow).latest;
    if (next <= stamp) return kit.red(`The successor stamps a write ${next}, although ${stamp} has been used.`);
    return ttAfter(interval, stamp)
      ? kit.rich`${`${stamp}`} has certainly passed, so every successor’s timestamps are later.`
      : kit.rich`This successor gets past ${`${stamp}`}, but one with a slower clock would not.`;
  },
  draw({ now, interval, stamp }, view) {
    const { earliest, latest } = ttNow(now, errors.slow);
    const hue = latest <= stamp ? "red" : "orange";
    const successorRow: Row = {
      symbol: [["successor"]],
      gloss: "its first timestamp",
      hue: "orange",
      draw: (lane) => [
        bar(lane, { from: earliest, to: latest, hue, tags: "to", words: ["TT.now()"] }),
        aside(lane, Math.max(latest, stamp), "right", [`clock ${-errors.slow} ms slow`, "slow clock"], hue),
      ],
    };
    const rows = [
      stampRow([["s", "max"]], "highest one used", stamp),
      intervalRow(interval, "at the old leader", "blue"),
      trueTimeRow(now, "when it abdicates", { min: earliestAbdication }),
      successorRow,
    ];
    return numberLine(view, rows, { time: stamp, hue: "purple", isDashed: true });
  },
});
