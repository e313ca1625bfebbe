// Four models from the paper's Table 1, each drawn as a parrot whose area is proportional to its parameters. The view
// pulls back as each one arrives.
import * as kit from "../chart-kit";
import { birdRatio, drawBird } from "./bird";
import type { Settings } from "./settings";

/** A move is the index of the largest model to show. */
export const models = [
  { name: "BERT", year: 2019, parameters: 3.4e8, count: "340 million" },
  { name: "T5-11B", year: 2020, parameters: 1.1e10, count: "11 billion" },
  { name: "GPT-3", year: 2020, parameters: 1.75e11, count: "175 billion" },
  { name: "Switch-C", year: 2021, parameters: 1.57e12, count: "1.57 trillion" },
] as const;
type Model = (typeof models)[number];
const [bert] = models;

interface Growth {
  readonly largest: number;
}

export const timesBert = ({ parameters }: Model): number => Number((parameters / bert.parameters).toPrecision(2));

/** Lengths are in units of BERT's height. */
const heightOf = ({ parameters }: Model): number => Math.sqrt(parameters / bert.parameters);
/** The room that a bird takes, as a multiple of its width. BERT's also keeps its name clear of its neighbour's. */
const spacingOf = (model: Model): number => (model === bert ? 3 : 1.08);
const leftOf = (index: number): number =>
  kit.sum(models.slice(0, index).map((model) => heightOf(model) * birdRatio * spacingOf(model)));

/** Returns the pixels for each unit at which the models up to `largest` fill the space. */
function zoomFor(largest: number, space: kit.Size): number {
  const height = heightOf(models[largest] ?? bert);
  return Math.min(space.height / height, space.width / (leftOf(largest) + height * birdRatio)) * (largest ? 1 : 0.5);
}

/** Names each bird above its head. Where two names would collide, the smaller bird's is raised on a line. */
function drawNames(heads: readonly kit.Point[], size: number): kit.Marks {
  const height = size * 2.5;
  const taken: kit.Box[] = [];
  return [...heads.entries()].toReversed().map(([index, head]) => {
    const { name, count } = models[index] ?? bert;
    const isLow = index < heads.length - 1;
    let box = {
      x: head.x - 4,
      y: head.y - height - (isLow ? size : 0),
      width: kit.measureText(count, { size }) + 4,
      height,
    };
    while (taken.some((other) => kit.boxesOverlap(other, box))) box = { ...box, y: box.y - size / 2 };
    taken.push(box);
    return [
      isLow && kit.line({ x: head.x, y: box.y + height }, { x: head.x, y: head.y - 4 }, { stroke: "muted" }),
      kit.text({ x: box.x, y: box.y + size * 0.6 }, name, { size, bold: true, colour: "bright", halo: true }),
      kit.text({ x: box.x, y: box.y + size * 1.75 }, count, { size, halo: true }),
    ];
  });
}

function draw({ largest }: Growth, view: kit.PictureView<Growth>): kit.Marks {
  const { small } = kit.fontSizes(view);
  const margin = 10;
  const ground = view.height - 58;
  const space = { width: view.width - 2 * margin, height: ground - small * 2.8 };
  const [from = 1, to = 1] = [view.previous?.largest ?? largest, largest].map((index) => zoomFor(index, space));
  const zoom = from * (to / from) ** kit.phase(view.progress, 0.1, 1);
  const shown = models.slice(0, largest + 1);
  const birds = shown.map((model, at) => ({ x: margin + leftOf(at) * zoom, tall: heightOf(model) * zoom }));
  const toX = kit.linearScale(0, models.length - 1, 60, view.width - 60);
  const stops = models.map(({ name }, at) => ({ value: at, x: toX(at), text: name, move: String(at) }));
  const track = ground + 24;
  const heads = birds.map(({ x, tall }) => ({ x: x + tall * 0.55, y: ground - tall }));
  return [
    kit.group(
      birds.map(({ x, tall }) => drawBird({ x, y: ground }, tall).marks),
      { clip: { x: 0, y: 0, width: view.width, height: ground } },
    ),
    birds.map(
      ({ x, tall }) =>
        tall < 12 && kit.circle({ x: x + tall / 2, y: ground - tall / 2 }, 8, { stroke: "orange", weight: 2 }),
    ),
    kit.line({ x: 0, y: ground }, { x: view.width, y: ground }, { stroke: "ink", weight: 2 }),
    view.progress === 1 && drawNames(heads, small),
    // Only the grip is labelled, because a name at each stop would seem to belong to the bird above it.
    kit.line({ x: toX(0), y: track }, { x: toX(models.length - 1), y: track }, { stroke: "faint", weight: 4 }),
    kit.dots(
      stops.map(({ x }) => ({ x, y: track })),
      3.5,
      "grey",
    ),
    kit.slider(
      { x: 0, y: ground + 2, width: view.width, height: view.height - ground - 2 },
      { label: "Largest model shown", stops, value: largest, track, grip: kit.formatCount(shown.length, "model") },
    ),
  ];
}

function headline({ largest }: Growth): kit.Headline {
  const model = models[largest] ?? bert;
  if (model === bert) return kit.rich`Let this bird stand for BERT, and its area for BERT’s ${bert.count} parameters.`;
  const times = kit.orange(`${kit.formatNumber(timesBert(model))} times`);
  return kit.rich`${model.name} has ${times} the parameters of BERT, so its bird has that many times the area.`;
}

export const growthPicture = kit.definePicture<Settings, Growth>({
  ignoresSettings: true,
  motion: { change: 1500 },
  compute: (_, __, { text: moves }) => ({ largest: Number(moves.at(-1) ?? 0) }),
  next({ largest }) {
    const model = models[largest + 1];
    return model && { label: `Add ${model.name}`, move: String(largest + 1) };
  },
  headline,
  draw,
  describe: ({ largest }) =>
    [
      "Each model is a parrot whose area is proportional to its parameters.",
      ...models.slice(0, largest + 1).map(({ name, count }) => `${name} has ${count}.`),
    ].join(" "),
  table: () => ({
    columns: ["Model", "Year", "Parameters", "Times BERT’s"],
    rows: models.map((model) => [model.name, String(model.year), model.count, kit.formatNumber(timesBert(model))]),
  }),
});
