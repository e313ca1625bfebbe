// Figure 1 with time running to the right, coloured by each event's relation to the one that the reader selects.
import * as kit from "../chart-kit";
import { events, type FigureEvent, links, processes, related, type Relation, relationOf } from "./figure";

interface Data {
  readonly selected: string;
  readonly hasSeenExample: boolean;
}

/** The paper's example of concurrent events. */
const example = "p3";
const unrelated = "q3";
const hues: Readonly<Record<Relation, kit.Hue>> = {
  before: "blue",
  after: "orange",
  concurrent: "grey",
  selected: "bright",
};

const nameOf = (id: string): string => events.find((event) => event.id === id)?.name ?? id;
const moveOf = (id: string): string => String.fromCharCode(97 + events.findIndex((event) => event.id === id));

function headline({ selected }: Data): kit.Headline {
  const name = kit.strong(nameOf(selected));
  const count = related("before", selected).length;
  if (selected === example && relationOf(unrelated, selected) === "concurrent")
    return kit.rich`No path joins ${name} and ${nameOf(unrelated)} in either direction, so they are concurrent.`;
  return count === 0
    ? kit.rich`No path leads to ${name}, so nothing here could have influenced it.`
    : kit.rich`${kit.blue(kit.formatCount(count, "event"))} happened before ${name}: a path leads from each of them to it.`;
}

export function arrow(from: kit.Point, to: kit.Point, gap: number, hue: kit.Hue, weight: number): kit.Marks {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const tip = kit.lerpPoint(to, from, gap / Math.hypot(dx, dy));
  const rotation = (Math.atan2(dy, dx) * 180) / Math.PI;
  return [
    kit.line(from, kit.lerpPoint(to, from, (gap + 8) / Math.hypot(dx, dy)), { stroke: hue, weight }),
    kit.path("M0 0l-13 -6v12z", { ...tip, rotation, fill: hue }),
  ];
}

function draw({ selected }: Data, view: kit.PictureView<Data>): kit.Marks {
  const { width, height } = view;
  const isSmall = kit.isNarrow(view);
  const radius = isSmall ? 16 : 21;
  const size = isSmall ? 13 : 17;
  const keyTop = height - 3 * (size + 6);
  const top = size + 18 + radius;
  const bottom = keyTop - radius - 14;
  const left = radius + 2 * size;
  const right = width - radius - 8;
  const yOf = (process: number): number => kit.lerp(top, bottom, process / 2);
  const placeOf = ({ process, time }: FigureEvent): kit.Point => ({
    x: kit.lerp(left, right, time / 6),
    y: yOf(process),
  });
  const lines = links.map(([from, to]) => {
    const start = relationOf(from.id, selected);
    const end = relationOf(to.id, selected);
    const isCause = end === "before" || end === "selected";
    const hue = isCause ? "blue" : start === "after" || start === "selected" ? "orange" : "grey";
    const weight = hue === "grey" ? 1.5 : 3.5;
    return from.process === to.process
      ? kit.line(placeOf(from), placeOf(to), { stroke: hue, weight })
      : arrow(placeOf(from), placeOf(to), radius + 1, hue, weight);
  });
  const disc = (at: kit.Point, relation: Relation, length: number): kit.Marks =>
    kit.circle(at, length, {
      fill: relation === "concurrent" ? kit.pale("grey", 0.25) : hues[relation],
      stroke: hues[relation],
    });
  const discs = events.map((event) => {
    const at = placeOf(event);
    const relation = relationOf(event.id, selected);
    const box = { x: at.x - radius, y: at.y - radius, width: 2 * radius, height: 2 * radius };
    const colour = relation === "concurrent" ? "bright" : "paper";
    return [
      selected === example && event.id === unrelated && kit.circle(at, radius + 4, { stroke: "bright", weight: 3 }),
      disc(at, relation, radius),
      kit.text(at, event.name, { size: size + 1, bold: true, colour, align: "middle" }),
      kit.target(event.id, box, `Select ${event.name}`, moveOf(event.id)),
    ];
  });
  const name = nameOf(selected);
  const meanings: readonly (readonly [Relation, string])[] = [
    ["before", `happened before ${name}: a possible cause`],
    ["after", `happened after ${name}: a possible effect`],
    ["concurrent", `no path to or from ${name}`],
  ];
  const key = meanings
    .filter(([relation]) => related(relation, selected).length > 0)
    .map(([relation, words], row) => {
      const at = { x: left - radius + 7, y: keyTop + (row + 0.5) * (size + 6) };
      return [disc(at, relation, 7), kit.text({ ...at, x: at.x + 15 }, words, { size: size - 1 })];
    });
  return [
    processes.map((process, at) =>
      kit.text({ x: size * 0.7, y: yOf(at) }, process, { size, bold: true, colour: "bright", align: "middle" }),
    ),
    kit.text({ x: left - radius, y: size }, "time", { size: size - 1, colour: "muted" }),
    arrow({ x: left - radius + 2.4 * size, y: size }, { x: left + 7 * size, y: size }, 0, "muted", 1.5),
    lines,
    discs,
    key,
  ];
}

const listOf = (relation: Relation, selected: string): string =>
  kit.joinList(related(relation, selected).map(({ name }) => name)) || "none";

export const figurePicture = kit.definePicture<{ readonly event: string }, Data>({
  compute: ({ event }, _, { text: moves }) => ({
    selected: events.find(({ id }) => moves.endsWith(moveOf(id)))?.id ?? event,
    hasSeenExample: moves.includes(moveOf(example)),
  }),
  next: ({ hasSeenExample }) =>
    hasSeenExample ? undefined : { label: `Select ${nameOf(example)}`, move: moveOf(example) },
  headline,
  draw,
  describe: ({ selected }) =>
    `Before ${nameOf(selected)}: ${listOf("before", selected)}. After it: ${listOf("after", selected)}. ` +
    `Concurrent with it: ${listOf("concurrent", selected)}. Messages go from ` +
    `${kit.joinList(links.filter(([a, b]) => a.process !== b.process).map(([a, b]) => `${a.name} to ${b.name}`))}.`,
  table: ({ selected }) => ({
    columns: ["Event", `Relation to ${nameOf(selected)}`],
    rows: events.map(({ id, name }) => [name, relationOf(id, selected)]),
  }),
});
