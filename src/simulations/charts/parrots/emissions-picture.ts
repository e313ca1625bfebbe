// The emissions of training GPT-3, and who gains and loses by it. These are published figures, not a simulation.
import * as kit from "../chart-kit";
import { tonnes } from "./evidence";
import type { Settings } from "./settings";

const trainingTonnes = tonnes.gpt3;
const personTonnes = tonnes.personYear;
export const personYears = Math.round(trainingTonnes / personTonnes);

interface Training {
  readonly isTrained: boolean;
}

const served = ["Who is served", "Mainly English speakers: 93% of its training text was English."] as const;
const harmed = [
  "Who feels the warming first",
  "The paper names the Maldives and Sudan, threatened by rising seas and floods.",
] as const;

function arrow(from: kit.Point, to: kit.Point, colour: kit.Colour, weight: number): kit.Marks {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const dx = (to.x - from.x) / length;
  const dy = (to.y - from.y) / length;
  const head = 2.6 * weight;
  const neck = { x: to.x - dx * head, y: to.y - dy * head };
  const barbs = [1, -1].map((side) => ({ x: neck.x - side * dy * head * 0.55, y: neck.y + side * dx * head * 0.55 }));
  return [kit.line(from, neck, { stroke: colour, weight }), kit.polygon([to, ...barbs], { fill: colour })];
}

/** Centres artwork of 200 by 200 at the bottom of a box. */
function placed(marks: kit.Marks, box: kit.Box): kit.Marks {
  const scale = Math.min(box.width, box.height) / 200;
  return kit.group(marks, { x: box.x + box.width / 2 - 100 * scale, y: box.y + box.height - 200 * scale, scale });
}

const speakers: kit.Marks = [62, 138].map((x) => [
  kit.circle({ x, y: 116 }, 17, { fill: "bright" }),
  kit.path(`M${x - 32} 178Q${x - 32} 140 ${x} 140Q${x + 32} 140 ${x + 32} 178Z`, { fill: "bright" }),
]);

const island: kit.Marks = [
  kit.path("M0 200Q14 132 100 132Q186 132 200 200Z", { fill: kit.pale("yellow", 0.5) }),
  kit.path("M62 146Q66 100 54 64", { stroke: "sand", weight: 6 }),
  kit.path("M54 64Q24 46 6 74Q30 64 54 64Q40 34 64 20Q66 46 54 64Q88 44 104 72Q78 62 54 64Z", { fill: "teal" }),
  kit.rect({ x: 104, y: 94, width: 60, height: 44 }, { fill: "paper", stroke: "ink", weight: 2 }),
  kit.path("M95 95L134 63L173 95ZM126 138V110H142V138Z", { fill: "ink" }),
];

function drawSea({ x, y, width, height }: kit.Box, depth: number): kit.Marks {
  const waves = Array.from({ length: 9 }, (_, at) => `q${width / 18} ${at % 2 === 0 ? -6 : 6} ${width / 9} 0`).join("");
  return kit.path(`M${x} ${y + height - depth}${waves}v${depth - 8}q0 8 -8 8h${16 - width}q-8 0 -8 -8Z`, {
    fill: kit.pale("blue", 0.6),
  });
}

function drawRack(box: kit.Box, isOn: boolean, size: number): kit.Marks {
  const pitch = (box.height * 0.66) / 4;
  return [
    kit.rect(box, { fill: kit.pale("ink", 0.08), stroke: "muted", radius: 9 }),
    [0, 1, 2, 3].map((row) => {
      const slot = { x: box.x + box.width * 0.14, y: box.y + box.height * 0.09 + row * pitch };
      return [
        kit.rect(
          { ...slot, width: box.width * 0.72, height: pitch * 0.76 },
          { fill: "paper", stroke: "muted", weight: 1.5, radius: 3 },
        ),
        kit.circle({ x: slot.x + 10, y: slot.y + pitch * 0.38 }, 3, { fill: isOn ? "orange" : "muted" }),
      ];
    }),
    kit.text({ x: box.x + box.width / 2, y: box.y + box.height * 0.86 }, "GPT-3", {
      size,
      bold: true,
      colour: "bright",
      align: "middle",
    }),
  ];
}

/** Draws a cloud with a disc for each person-year, filling it from the middle outwards. */
function drawCloud(box: kit.Box, count: number): kit.Marks {
  const pitch = Math.min(box.width / 21, box.height / 10.6);
  const centre = kit.centreOf(box);
  const at = (x: number, y: number): kit.Point => ({ x: centre.x + x * pitch, y: centre.y + y * pitch });
  const places = Array.from({ length: 8 * 20 }, (_, index) => {
    const row = Math.floor(index / 20);
    return { x: (index % 20) - 9.5 + (row % 2) / 2 - 0.25, y: row - 3.3 };
  }).toSorted((a, b) => Math.hypot(a.x / 2.1, a.y - 0.6) - Math.hypot(b.x / 2.1, b.y - 0.6));
  const puffs = [
    [-7.4, 1.6, 2.8],
    [-5.4, -1.2, 2.7],
    [-2, -2.4, 2.8],
    [2, -2.4, 2.8],
    [5.4, -1.2, 2.7],
    [7.4, 1.6, 2.8],
    [-4, 2.4, 2.8],
    [0, 1, 4.2],
    [4, 2.4, 2.8],
  ] as const;
  return [
    kit.group(
      puffs.map(([x, y, radius]) => kit.circle(at(x, y), radius * pitch, { fill: kit.pale("orange", 0.14) })),
      { opacity: count > 0 ? 1 : 0.4 },
    ),
    kit.dots(
      places.slice(0, count).map(({ x, y }) => at(x, y)),
      pitch * 0.39,
      "orange",
    ),
  ];
}

type Layout = Readonly<Record<"users" | "rack" | "coast" | "cloud", kit.Box>>;

function layOut({ width, height }: kit.Size): Layout {
  const panel = { y: height * 0.45, height: Math.min(height * 0.3, width * 0.3) };
  return {
    users: { ...panel, x: 1, width: width * 0.23 },
    rack: { ...panel, x: width * 0.32, width: width * 0.18 },
    coast: { ...panel, x: width * 0.68, width: width * 0.32 - 1 },
    cloud: { x: width * 0.45, y: 0, width: width * 0.55, height: panel.y - 52 },
  };
}

/** Draws where the benefit and the cost go. */
function drawEffects({ users, rack, coast, cloud }: Layout, view: kit.Size): kit.Marks {
  const { width, height } = view;
  const { small, large } = kit.fontSizes(view);
  const isSmall = kit.isNarrow(view);
  const middle = rack.y + rack.height / 2;
  const rackEnd = rack.x + rack.width;
  const weight = isSmall ? 4 : 8;
  const cross = { x: (rackEnd + coast.x) / 2, y: middle - 20 };
  const rain = coast.x + coast.width / 2;
  const bubble = {
    x: users.x + users.width * 0.14,
    y: users.y + users.height * 0.1,
    width: users.width * 0.72,
    height: users.height * 0.24,
  };
  const caption = (
    [title, body]: readonly [string, string],
    x: number,
    room: number,
    colour: kit.Colour,
  ): kit.Marks => {
    const y = rack.y + rack.height + large + 4;
    return [
      kit.text({ x, y }, title, { size: isSmall ? 13 : large, bold: true, colour }),
      kit.paragraph({ x, y: y + large + 5 }, body, room, { size: small }).marks,
    ];
  };
  const right = width < 760 ? width * 0.46 : coast.x;
  const source = "Tonnes: Patterson et al., 2021. The rest: §2, §3.";
  const note = { size: isSmall ? 12 : 13 };
  return [
    arrow({ x: rain, y: cloud.height + 2 }, { x: rain, y: coast.y - 6 }, "orange", weight),
    arrow({ x: rack.x - 2, y: middle }, { x: users.x + users.width + 3, y: middle }, "blue", weight),
    kit.labelledBar(bubble, "blue", ["Hello!"], large),
    kit.line({ ...cross, x: rackEnd + 4 }, { ...cross, x: coast.x - 4 }, { stroke: "muted", weight: 2, dash: [5, 5] }),
    kit.circle(cross, 12, { fill: "paper", stroke: "red", weight: 2 }),
    kit.path(`M${cross.x - 5} ${cross.y - 5}l10 10m0 -10l-10 10`, { stroke: "red", weight: 2 }),
    kit.paragraph({ ...cross, y: middle + 6 }, "no such model in their language", coast.x - rackEnd - 4, {
      ...note,
      align: "middle",
    }).marks,
    caption(served, 0, width * 0.4, "blue"),
    caption(harmed, right, width - right, "orange"),
    kit.text({ x: 0, y: height - 8 }, source, { ...note, colour: "muted" }),
  ];
}

function draw({ isTrained }: Training, view: kit.PictureView<Training>): kit.Marks {
  const layout = layOut(view);
  const { users, rack, coast, cloud } = layout;
  const isSmall = kit.isNarrow(view);
  const progress = isTrained ? view.progress : 0;
  const emitted = kit.phase(progress, 0, 0.65);
  const effects = kit.phase(progress, 0.65, 1);
  const figure = isSmall ? 15 : Math.min(view.width / 27, 30);
  const font = { size: kit.fontSizes(view).small };
  const key = { x: 22, y: 2 * figure + 60 };
  const chimney = { x: rack.x + rack.width / 2, y: rack.y - 4 };
  return [
    kit.text({ x: 0, y: figure + 8 }, `${isTrained ? trainingTonnes : "?"} tonnes of CO₂`, {
      size: figure,
      bold: true,
      colour: "orange",
    }),
    kit.paragraph({ x: 0, y: 2 * figure + 12 }, "to train GPT-3 once (an estimate)", cloud.x - 8, font).marks,
    kit.circle({ ...key, x: 8 }, isSmall ? 4 : 8, { fill: "orange" }),
    kit.paragraph(key, `= one person for a year, ${personTonnes} tonnes`, cloud.x - 30, font).marks,
    drawCloud(cloud, Math.round(personYears * emitted)),
    kit.rect(users, { fill: kit.pale("blue", 0.1), stroke: "blue", radius: 9 }),
    placed(speakers, users),
    kit.rect(coast, { fill: kit.pale("orange", 0.1), stroke: "orange", radius: 9 }),
    placed(island, coast),
    drawSea(coast, coast.height * (0.1 + 0.16 * effects)),
    drawRack(rack, isTrained, isSmall ? 13 : 20),
    progress > 0 && arrow(chimney, { x: view.width * 0.5, y: cloud.height - 4 }, "orange", isSmall ? 4 : 8),
    effects > 0 && kit.group(drawEffects(layout, view), { opacity: effects }),
  ];
}

export const emissionsPicture = kit.definePicture<Settings, Training>({
  ignoresSettings: true,
  motion: { change: 3200 },
  compute: (_, __, { text: moves }) => ({ isTrained: moves !== "" }),
  next: ({ isTrained }) => (isTrained ? undefined : { label: "Train GPT-3", move: "." }),
  headline: ({ isTrained }) =>
    isTrained
      ? kit.rich`The ${kit.blue("benefit")} goes one way, and the ${kit.orange("cost")} goes another.`
      : kit.rich`GPT-3 is about to be trained. Who will notice?`,
  draw,
  describe: ({ isTrained }) =>
    isTrained
      ? `Training emits ${trainingTonnes} tonnes of CO₂, as much as ${personYears} people do in a year. ${served.join("? ")} ${harmed.join("? ")}`
      : "GPT-3's servers stand between a group of English speakers and a low island.",
  table: () => ({
    columns: ["Source of emissions", "Tonnes of CO₂"],
    rows: [
      ["Training GPT-3 once (Patterson et al., 2021)", trainingTonnes],
      ["An average person for a year (§3)", personTonnes],
    ],
  }),
});
