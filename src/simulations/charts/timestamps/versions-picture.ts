// Why timestamps must follow real time (§1): a read takes each row's latest version at or before its own timestamp.
import * as kit from "../chart-kit";
import { type Chain, chainOf, errors } from "./example";
import { aside, bar, dot, FIRST, handle, hop, type Lane, LAST, numberLine, shade, timesTable } from "./number-line";
import type { Settings } from "./settings";

type Data = Chain & Pick<Settings, "read">;

const snapshotOf = ({ s1, s2, read }: Data) => ({ isPrivate: read >= s1, hasPhoto: read >= s2 });

export function isAnomalous(data: Data): boolean {
  const { isPrivate, hasPhoto } = snapshotOf(data);
  return hasPhoto && !isPrivate;
}

export const versionsOf = ({ commit, read }: Settings): Data => ({ ...chainOf(commit, errors.slow), read });

const versions = (time: number, hue: kit.Hue, before: string, after: string) => (lane: Lane) => [
  bar(lane, { from: FIRST, to: time, hue: "grey", words: [before] }),
  bar(lane, { from: time, to: LAST, hue, words: [after], tags: "from" }),
];

function realOrder(lane: Lane, { s1, commit, start, s2 }: Data): kit.Marks {
  const { xOf, y, pitch, half } = lane;
  const labels = [
    aside(lane, commit, "left", ["T₁ commits", "T₁"], "blue"),
    aside(lane, start, "right", ["then T₂ starts", "then T₂", "T₂"], "orange"),
  ];
  return [
    hop({ x: xOf(commit), y: y - 8 }, { x: xOf(s1), y: y - pitch + half + 1 }, "blue", 1.75),
    hop({ x: xOf(start), y: y + 8 }, { x: xOf(s2), y: y + pitch - half - 5 }, "orange", 1.75),
    dot(lane, commit),
    dot(lane, start),
    // The labels have a backing, because the read's cursor passes behind them.
    labels.map((label) => [kit.rect(kit.textBox(label), { fill: shade, stroke: shade, weight: 4 }), label]),
  ];
}

const draw = (data: Data, view: kit.Size): kit.Marks =>
  numberLine(
    view,
    [
      { symbol: [["album"]], gloss: "T₁ hides it", hue: "blue", draw: versions(data.s1, "blue", "public", "private") },
      {
        symbol: [["true time"]],
        gloss: "the real order",
        hue: "ink",
        isShaded: true,
        draw: (lane) => realOrder(lane, data),
      },
      { symbol: [["photo"]], gloss: "T₂ adds it", hue: "orange", draw: versions(data.s2, "orange", "absent", "added") },
      {
        symbol: [["read"]],
        gloss: "at a timestamp",
        hue: "ink",
        draw: (lane) => handle(lane, "read", "The read's timestamp", data.read),
      },
    ],
    { time: data.read, hue: isAnomalous(data) ? "red" : "ink" },
  );

function headline(data: Data): kit.Headline {
  const { isPrivate, hasPhoto } = snapshotOf(data);
  if (isAnomalous(data))
    return kit.red(`A read at ${data.read} finds the photo in a public album, which never happened.`);
  return kit.rich`A read at ${`${data.read}`} finds a ${kit.blue(isPrivate ? "private" : "public")} album, ${kit.orange(hasPhoto ? "with the photo" : "without the photo")}.`;
}

export const versionsPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: versionsOf,
  headline,
  draw,
  describe: ({ s1, commit, start, s2 }) =>
    `T₁ makes an album private. It commits at true time ${commit}, stamped ${s1}. T₂ adds a photo. It starts at ${start}, and is stamped ${s2}.`,
  table: ({ s1, s2, read }) =>
    timesTable({ "The album is private from": s1, "The photo is there from": s2, Read: read }),
  watches: ({ s1, s2, read }) => ({
    order: kit.verdictWatch(`T₁: ${s1}\nT₂: ${s2}`, s1 < s2),
    read: { text: `read\nat ${read}` },
  }),
});
