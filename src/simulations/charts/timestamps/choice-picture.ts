// The coordinator's choice of a commit timestamp (§4.2.1), as the overlap of four ranges.
import * as kit from "../chart-kit";
import { type Bound, bounds, commitTimestamp, leastAllowedBy } from "./example";
import { bar, FIRST, handle, type Lane, LAST, numberLine, timesTable } from "./number-line";
import type { Settings } from "./settings";

type Data = Pick<Settings, "chosen">;

const conditionOf = ({ time, isStrict }: Bound): string => `s ${isStrict ? ">" : "≥"} ${time}`;
/** Group g's safe time while it is prepared. */
const servedTo = bounds.g.time - 1;

function draw({ chosen }: Data, view: kit.Size): kit.Marks {
  const allowed = (bound: Bound, hue: kit.Hue) => (lane: Lane) => {
    const holds = chosen >= leastAllowedBy(bound);
    const font = { size: lane.size, bold: true, colour: holds ? hue : "red", align: "end" } as const;
    const words = `${conditionOf(bound)} ${holds ? "✓" : "✗"}`;
    return [
      bar(lane, { from: bound.time, to: LAST, hue, tags: "from" }),
      kit.text({ x: lane.xOf(LAST) - 4, y: lane.y }, words, font),
    ];
  };
  const isEarly = chosen < commitTimestamp;
  const served = [`has served reads to ${servedTo}`, `reads to ${servedTo}`];
  return numberLine(
    view,
    [
      { symbol: [["s", "i,f", "prepare"]], gloss: "from group f", hue: "purple", draw: allowed(bounds.f, "purple") },
      {
        symbol: [["s", "i,g", "prepare"]],
        gloss: "from group g",
        hue: "purple",
        draw: (lane) => [
          bar(lane, { from: FIRST, to: servedTo, hue: isEarly ? "red" : "grey", isDashed: true, words: served }),
          allowed(bounds.g, "purple")(lane),
        ],
      },
      {
        symbol: [["TT.now().latest"]],
        gloss: "as the request came",
        hue: "blue",
        draw: allowed(bounds.latest, "blue"),
      },
      { symbol: [["last timestamp"]], gloss: "from this leader", hue: "teal", draw: allowed(bounds.previous, "teal") },
      {
        symbol: [["s"]],
        gloss: "commit timestamp",
        hue: "ink",
        isShaded: true,
        draw: (lane) => handle(lane, "chosen", "The commit timestamp", chosen),
      },
    ],
    { time: chosen, hue: isEarly ? "red" : "ink" },
  );
}

function headline({ chosen }: Data): kit.Headline {
  if (chosen < commitTimestamp) return kit.red(`Group g has already served a read at ${servedTo} without this write.`);
  return chosen === commitTimestamp
    ? kit.rich`${kit.strong(`${chosen}`)} is the earliest timestamp that lies in all four coloured bars.`
    : kit.rich`${kit.strong(`${chosen}`)} is correct too, but commit wait ends ${`${chosen - commitTimestamp}`} ms later.`;
}

export const choicePicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: ({ chosen }) => ({ chosen }),
  headline,
  draw,
  describe: ({ chosen }) =>
    `The conditions are ${kit.joinList(Object.values(bounds).map(conditionOf))}. The coordinator picks ${chosen}.`,
  table: ({ chosen }) =>
    timesTable({
      "Prepared in group f": bounds.f.time,
      "Prepared in group g": bounds.g.time,
      "TT.now().latest": bounds.latest.time,
      "The leader's last timestamp": bounds.previous.time,
      "Commit timestamp": chosen,
    }),
  watches: ({ chosen }) =>
    Object.fromEntries(
      Object.entries(bounds).map(([name, bound]) => [
        name,
        kit.verdictWatch(conditionOf(bound), chosen >= leastAllowedBy(bound)),
      ]),
    ),
});
