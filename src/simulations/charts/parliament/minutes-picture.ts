// The worst case of §2.4 as nine hops, in each of which a priest acts and a messenger walks.
import * as kit from "../chart-kit";
import type { Settings } from "./settings";

const actMinutes = 7;
const walkMinutes = 4;
export const minutesAfter = (hops: number): number => hops * (actMinutes + walkMinutes);

const phases = [
  { id: "wait", title: "p times out", hue: "slate", hops: ["old request", "no reply"] },
  { id: "learn", title: "p is outbid", hue: "orange", hops: ["NextBallot", "higher nextBal"] },
  { id: "pass", title: "p succeeds", hue: "teal", hops: ["NextBallot", "LastVote", "BeginBallot", "Voted", "Success"] },
] as const;

const allHops = phases.flatMap((phase) => phase.hops.map((name, nth) => ({ name, phase, isFirst: nth === 0 })));

function draw({ hops }: Pick<Settings, "hops">, view: kit.Size): kit.Marks {
  const width = Math.min(view.width, 560);
  const left = (view.width - width) / 2;
  const row = Math.min((view.height - 62) / allHops.length, 34);
  const top = (view.height - row * allHops.length - 62) / 2;
  const xOf = kit.linearScale(0, minutesAfter(allHops.length), left + 102, left + width - 14);
  const axis = top + row * allHops.length + 14;
  const bars = allHops.map(({ name, phase, isFirst }, nth) => {
    const y = top + row * nth + 1.5;
    const bar = (from: number, minutes: number): kit.Box => ({
      x: xOf(from),
      y,
      width: xOf(from + minutes) - xOf(from),
      height: row - 3,
    });
    const start = minutesAfter(nth);
    const middle = y + row / 2 - 1.5;
    const isLast = phase === phases.at(-1);
    const title = `${phase.title}: ${minutesAfter(phase.hops.length)} min`;
    const titleAt = isLast ? { x: left + 104, y: middle + 2 * row } : { x: left + width - 14, y: middle };
    return kit.group(
      [
        isFirst && kit.line({ x: left, y: y - 1.5 }, { x: left + width, y: y - 1.5 }, { stroke: "faint" }),
        isFirst && kit.text(titleAt, title, { bold: true, colour: phase.hue, align: isLast ? "start" : "end" }),
        kit.text({ x: left + 94, y: middle }, name, { align: "end" }),
        kit.labelledBar(bar(start, actMinutes), phase.hue, [`${actMinutes}`], 13),
        kit.rect(bar(start + actMinutes, walkMinutes), { fill: kit.pale(phase.hue, 0.3), radius: 3 }),
        kit.text({ x: xOf(start + actMinutes + walkMinutes / 2), y: middle }, `${walkMinutes}`, {
          align: "middle",
        }),
      ],
      { opacity: nth < hops ? 1 : 0.25 },
    );
  });
  const stops = allHops.map((_, nth) => ({
    value: nth + 1,
    x: xOf(minutesAfter(nth + 1)),
    text: `${minutesAfter(nth + 1)} minutes`,
  }));
  return [
    bars,
    kit.text({ x: left + 94, y: axis + 22 }, "minutes", { colour: "muted", align: "end" }),
    stops.map(({ value, x }) =>
      kit.text({ x, y: axis + 22 }, `${minutesAfter(value)}`, {
        bold: value === hops,
        colour: value === hops ? "ink" : "muted",
        align: "middle",
      }),
    ),
    kit.slider(
      { x: xOf(0), y: top, width: left + width - xOf(0), height: axis + 30 - top },
      { label: "Time", parameter: "hops", stops, value: hops, track: axis },
    ),
  ];
}

export const minutesPicture = kit.definePicture<Settings, Pick<Settings, "hops">>({
  isFluid: true,
  compute: ({ hops }) => ({ hops }),
  headline: ({ hops }) =>
    kit.rich`${kit.formatCount(hops, "hop")} of ${`${actMinutes} + ${walkMinutes}`} minutes: ${kit.strong(`${minutesAfter(hops)} minutes`)}${hops === allHops.length ? ", and every ledger in the Chamber has the decree" : ""}.`,
  draw,
  describe: () => phases.map(({ title, hops }) => `${title} in ${minutesAfter(hops.length)} minutes.`).join(" "),
  table: () => ({
    columns: ["Hop", "Over after (min)"],
    rows: allHops.map(({ name }, nth) => [name, `${minutesAfter(nth + 1)}`]),
  }),
  watches: () => ({
    hop: { text: `one hop:\n${minutesAfter(1)} min` },
    elapsed: { text: `${allHops.length} hops:\n${minutesAfter(allHops.length)} min` },
  }),
});
