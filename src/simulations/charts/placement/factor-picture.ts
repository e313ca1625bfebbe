// The effective replication factors of Haystack and f4, as bars of blocks on one scale.
import * as kit from "../chart-kit";

/** §4.1 and §5.3: ten parts of data get two of parity under RAID-6, and four under Reed–Solomon. */
const DATA = 10;
const RAID_PARITY = 2;
const STRIPE_PARITY = 4;
/** §6.5: 1 ÷ (1 − 0.068), rounded as in the paper, because f4 keeps the space of deleted BLOBs. */
const DELETED_FACTOR = 1.07;

const hues = { data: "blue", parity: "purple", XOR: "teal" } as const;

/** The blocks that are stored in one place. */
interface Replica {
  readonly place: string;
  readonly blocks: readonly (keyof typeof hues)[];
  /** How many volumes share the cost. Defaults to 1. */
  readonly sharers?: number;
}

const repeat = <T>(item: T, length: number): readonly T[] => Array.from({ length }, () => item);
const coded = (parity: number, datacentre: number): Replica => ({
  place: `datacentre ${datacentre}`,
  blocks: [...repeat("data" as const, DATA), ...repeat("parity" as const, parity)],
});
const xorStripe: Replica = { place: "datacentre 3", blocks: repeat("XOR", DATA + STRIPE_PARITY), sharers: 2 };

const designs = {
  haystack: { title: "Haystack", replicas: [1, 1, 2].map((datacentre) => coded(RAID_PARITY, datacentre)) },
  cell: { title: "f4, one cell", replicas: [coded(STRIPE_PARITY, 1)] },
  double: { title: "f4, two cells", replicas: [coded(STRIPE_PARITY, 1), coded(STRIPE_PARITY, 2)] },
  xor: { title: "f4, with XOR", replicas: [coded(STRIPE_PARITY, 1), xorStripe] },
} as const;
type Design = keyof typeof designs;
const designIds = Object.keys(designs) as readonly Design[];

export const designOptions = [
  { value: "all", title: "All" },
  ...designIds.map((value) => ({ value, title: designs[value].title })),
];

export interface FactorSettings {
  readonly design: Design | "all";
  /** At 0, the picture shows 10 GB of data, and ignores deleted BLOBs. */
  readonly petabytes: number;
}

const paidBlocks = ({ blocks, sharers = 1 }: Replica): number => blocks.length / sharers;
const blockCount = (design: Design): number => kit.sum(designs[design].replicas.map(paidBlocks));
export const factorOf = (design: Design): number => blockCount(design) / DATA;

/** §6.5: returns the petabytes of disk that a design needs less than Haystack, which reclaims deleted space. */
export const savingOf = (design: Design, petabytes: number): number =>
  design === "haystack" ? 0 : (factorOf("haystack") - factorOf(design) * DELETED_FACTOR) * petabytes;

/** Writes a factor as the number of copies, times the size of each. */
function productOf(design: Design): string {
  const each = designs[design].replicas[0]?.blocks.length ?? DATA;
  return `${blockCount(design) / each} × ${each / DATA}`;
}

const shownDesigns = ({ petabytes }: FactorSettings): readonly Design[] =>
  designIds.filter((design) => petabytes === 0 || design !== "cell");
const savingText = (design: Design, petabytes: number): string => `${savingOf(design, petabytes).toFixed(1)} PB`;

const GAP = 8;

function drawReplicas(design: Design, bar: kit.Box): kit.Marks {
  const pitch = (bar.width - 2 * GAP) / blockCount("haystack");
  const { replicas } = designs[design];
  return replicas.map((replica: Replica, nth) => {
    const x = bar.x + nth * GAP + pitch * kit.sum(replicas.slice(0, nth).map(paidBlocks));
    const paid = paidBlocks(replica);
    const note = (dx: number, words: string): kit.Marks =>
      kit.text({ x: x + dx, y: bar.y + bar.height + 9 }, words, { size: 13, colour: "muted" });
    return [
      replica.blocks.map((use, at) =>
        kit.rect(
          { ...bar, x: x + at * pitch, width: pitch - 2 },
          { radius: 2, ...(at < paid ? { fill: hues[use] } : { stroke: hues[use], dash: [2, 3] }) },
        ),
      ),
      note(0, paid < replica.blocks.length ? `${replica.place}, shared` : replica.place),
    ];
  });
}

function drawSaving(design: Design, petabytes: number, bar: kit.Box): kit.Marks {
  const perPetabyte = bar.width / (factorOf("haystack") * petabytes);
  const live = factorOf(design) * petabytes;
  const saved = savingOf(design, petabytes) * perPetabyte;
  const end = bar.x + bar.width;
  const deleted = bar.x + live * perPetabyte;
  return [
    kit.labelledBar({ ...bar, width: live * perPetabyte }, "blue", [`${factorOf(design)} × ${petabytes} PB`], 13),
    saved > 0 && [
      kit.rect({ ...bar, x: deleted, width: end - saved - deleted }, { fill: "grey", radius: 3 }),
      kit.rect({ ...bar, x: end - saved, width: saved }, { stroke: "green", weight: 1.5, dash: [4, 4], radius: 3 }),
      kit.text({ x: end - saved, y: bar.y + bar.height + 9 }, `deleted BLOBs: × ${DELETED_FACTOR}`, {
        size: 13,
        colour: "muted",
        align: "end",
      }),
    ],
  ];
}

function drawRow(design: Design, settings: FactorSettings, row: kit.Box): kit.Marks {
  const { petabytes } = settings;
  const { title } = designs[design];
  const barHeight = kit.clamp(row.height - 50, 12, 34);
  const top = row.y + (row.height - barHeight - 42) / 2;
  const bar = { x: row.x + 8, y: top + 23, width: row.width - 16, height: barHeight };
  const result =
    petabytes === 0
      ? kit.rich`${productOf(design)} = ${kit.strong(String(factorOf(design)))}`
      : design === "haystack"
        ? `${(factorOf(design) * petabytes).toFixed(0)} PB of disk`
        : kit.styled(`saves ${savingText(design, petabytes)}`, { colour: "green", bold: true });
  return [
    design === settings.design &&
      kit.rect({ ...row, x: 1, width: row.width - 2 }, { fill: kit.pale("orange", 0.08), stroke: "orange", radius: 8 }),
    kit.text({ x: bar.x, y: top + 11 }, title, { size: 14, bold: true, colour: "bright" }),
    kit.text({ x: bar.x + bar.width, y: top + 11 }, result, { size: 16, align: "end" }),
    petabytes === 0 ? drawReplicas(design, bar) : drawSaving(design, petabytes, bar),
    kit.settingTarget(design, row, title, { design }),
  ];
}

function draw(settings: FactorSettings, { width, height }: kit.Size): kit.Marks {
  const shown = shownDesigns(settings);
  const hasLegend = settings.petabytes === 0;
  const pitch = (height - (hasLegend ? 22 : 2)) / shown.length;
  return [
    shown.map((design, at) => drawRow(design, settings, { x: 0, y: 1 + at * pitch, width, height: pitch - 2 })),
    hasLegend &&
      Object.entries(hues).map(([use, fill], at) => {
        const x = 8 + (at * (width - 8)) / 3;
        return [
          kit.rect({ x, y: height - 15, width: 10, height: 12 }, { fill, radius: 2 }),
          kit.text({ x: x + 15, y: height - 9 }, `1 GB of ${use}`, { size: 13 }),
        ];
      }),
  ];
}

function headline({ design, petabytes }: FactorSettings): kit.Headline {
  if (petabytes > 0)
    return kit.rich`On ${String(petabytes)} PB, the formula gives ${kit.strong(savingText("double", petabytes))} and ${kit.strong(savingText("xor", petabytes))}.`;
  const size = (one: Design): kit.RichText => kit.strong(`${blockCount(one)} GB`);
  const data = kit.blue(`${DATA} GB of data`);
  return design === "all"
    ? kit.rich`The same ${data} take ${size("haystack")}, ${size("double")} or ${size("xor")} of disk.`
    : kit.rich`${designs[design].title}: ${data} take ${size(design)} of disk.`;
}

export const factorPicture = kit.definePicture<FactorSettings, FactorSettings>({
  isFluid: true,
  compute: ({ design, petabytes }) => ({ design, petabytes }),
  headline,
  draw,
  describe: (settings) =>
    shownDesigns(settings)
      .map((design) => `${designs[design].title}: ${productOf(design)} = ${factorOf(design)}.`)
      .join(" "),
  table: (settings) => ({
    columns: ["Design", `Disk for ${DATA} GB`, "Effective replication factor"],
    rows: shownDesigns(settings).map((one) => [designs[one].title, `${blockCount(one)} GB`, String(factorOf(one))]),
  }),
  watches: ({ petabytes }) => ({
    ...Object.fromEntries(designIds.map((one) => [one, { text: `${blockCount(one)} GB to\nstore ${DATA} GB` }])),
    raid: { text: `${DATA + RAID_PARITY} disks,\n${RAID_PARITY} of parity` },
    savings: { text: `saves ${savingOf("double", petabytes).toFixed(1)}\nor ${savingText("xor", petabytes)}` },
  }),
});
