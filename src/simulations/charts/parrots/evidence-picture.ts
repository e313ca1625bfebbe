// An argument: its claim, a column for each support, and below them what has been found since.
import * as kit from "../chart-kit";
import type { Bar, BarGroup, Case, LaterFinding, Support } from "./evidence";

export const parts = {
  all: "Nothing",
  claim: "The claim",
  first: "Its first support",
  second: "Its second support",
  since: "Later findings",
} as const;

export type EvidenceSettings = { readonly show: keyof typeof parts };

interface Data extends Case, EvidenceSettings {}

/** Marks whose top left corner is the origin. */
interface Block {
  readonly marks: kit.Marks;
  readonly height: number;
}

/** The width of a block, its font size, and the spare height that it may add to each row. */
interface Measure {
  readonly width: number;
  readonly size: number;
  readonly slack: number;
}

const gap = 10;
const padding = 8;

function stack(blocks: readonly Block[], spacing: number): Block {
  const topOf = (index: number): number => kit.sum(blocks.slice(0, index).map(({ height }) => height + spacing));
  return {
    marks: blocks.map(({ marks }, at) => kit.group(marks, { y: topOf(at) })),
    height: topOf(blocks.length) - spacing,
  };
}

const prose = (words: kit.RichText, { width, size }: Measure, style: kit.TextStyle = {}): Block =>
  kit.paragraph({ x: style.align === "middle" ? width / 2 : 0, y: size * 0.65 }, words, width, { size, ...style });

/** Leaves room for the value after a bar of full length. */
const lengthOf = (value: number, { max, unit }: BarGroup, { width, size }: Measure): number =>
  Math.max(((width - size * 2.2 - kit.measureText(unit, { size, bold: true })) * value) / max, 2);

function drawBar({ label, value, isKey }: Bar, group: BarGroup, measure: Measure): Block {
  const { size, slack } = measure;
  const height = size + 3 + slack;
  const length = lengthOf(value, group, measure);
  const y = height / 2;
  const figure = kit.strong(`${value}${group.unit}`);
  const isInside = kit.measureText(label, { size }) + 8 <= length;
  const after = kit.firstFitting([kit.rich`${figure}: ${label}`, figure], measure.width - length - 4, { size });
  return {
    height,
    marks: [
      kit.rect({ x: 0, y: 0, width: length, height }, { fill: isKey ? "blue" : kit.pale("blue", 0.24), radius: 3 }),
      isInside && kit.text({ x: 4, y }, label, { size, colour: isKey ? "paper" : "ink" }),
      kit.text({ x: length + 4, y }, isInside ? figure : after, { size }),
    ],
  };
}

const drawChance = (x: number, { size }: Measure): Block => ({
  height: size,
  marks: [
    kit.path("M0 0l5 8h-10z", { x, y: 0, fill: "muted" }),
    kit.text({ x: x + 9, y: size / 2 }, "guessing", { size, colour: "muted" }),
  ],
});

const drawGroup = (group: BarGroup, measure: Measure): Block =>
  stack(
    [
      prose(group.title, measure),
      ...group.bars.map((bar) => drawBar(bar, group, measure)),
      ...(group.chance === undefined ? [] : [drawChance(lengthOf(group.chance, group, measure), measure)]),
    ],
    1.5 + measure.slack / 4,
  );

const flame: kit.Marks = [
  kit.path("M0-25c3 12 17 18 17 33a17 17 0 0 1-34 0c0-7 3-11 7-15c1 4 2 6 4 7c-1-10 1-18 6-25z", { fill: "#e8641b" }),
  kit.path("M1 2c2 6 8 9 8 15a9 8 0 0 1-18 0c0-6 7-8 10-15z", { fill: "#f9c440" }),
];

/** Draws a word, which the training data holds, beside the thing that it stands for. */
function drawSign(measure: Measure): Block {
  const width = measure.width * 0.45;
  const height = 48 + 3 * measure.slack;
  const right = measure.width - width;
  const y = height / 2;
  const caption = (x: number, name: string, words: string, colour: kit.Hue): Block => {
    const lines = [kit.styled(name, { bold: true }), words].map((each) =>
      prose(each, { ...measure, width }, { colour, align: "middle" }),
    );
    const block = stack(lines, 0);
    return { ...block, marks: kit.group(block.marks, { x, y: height + 3 }) };
  };
  const captions = [
    caption(0, "form", "is in the training data", "purple"),
    caption(right, "meaning", "is not, say the authors", "muted"),
  ];
  const halves = [
    kit.rect({ x: 0, y: 0, width, height }, { fill: kit.pale("purple", 0.16), stroke: "purple", radius: 4 }),
    kit.text({ x: width / 2, y }, "“fire”", { size: 20, face: "serif", colour: "bright", align: "middle" }),
    kit.line({ x: width, y }, { x: right, y }, { stroke: "grey", weight: 1.5, dash: [3, 3] }),
    kit.rect({ x: right, y: 0, width, height }, { stroke: "grey", dash: [4, 3], radius: 4 }),
    kit.group(flame, { x: right + width / 2, y, scale: height / 62 }),
    captions.map(({ marks }) => marks),
  ];
  const sign = { marks: halves, height: height + 3 + Math.max(...captions.map((each) => each.height)) };
  return stack([prose("A sign has two halves [14, 37]", measure), sign], 3);
}

function drawGap(missing: string, measure: Measure): Block {
  const height = 40 + 3 * measure.slack;
  const marks = [
    kit.rect({ x: 0, y: 0, width: measure.width, height }, { stroke: "purple", dash: [4, 3], radius: 4 }),
    kit.text({ x: measure.width / 2, y: height / 2 }, "?", { size: 24, bold: true, colour: "purple", align: "middle" }),
  ];
  return stack([{ marks, height }, prose(missing, measure)], 6);
}

function drawSupport(support: Support, hue: kit.Hue, measure: Measure): Block {
  const title = prose(support.title, { ...measure, size: measure.size + 1 }, { bold: true, colour: hue });
  const body =
    support.kind === "bars"
      ? support.groups.map((group) => drawGroup(group, measure))
      : [support.kind === "sign" ? drawSign(measure) : drawGap(support.missing, measure)];
  return stack([title, ...body], 1 + measure.slack);
}

const drawFinding = ({ bearing, text, source }: LaterFinding, measure: Measure): Block =>
  prose(kit.rich`${kit.strong(`${bearing}.`)} ${text} ${kit.orange(source)}`, measure);

const cardWidth = (count: number, { width }: Measure): number => (width - gap * (count - 1)) / count;

/** Sets cards of equal size side by side. */
function cardRow<T>(
  items: readonly T[],
  measure: Measure,
  content: (item: T, inner: Measure, at: number) => Block,
  style: (at: number) => kit.MarkStyle,
): Block {
  const width = cardWidth(items.length, measure);
  const blocks = items.map((item, at) => content(item, { ...measure, width: width - 2 * padding }, at));
  const inset = 4 + measure.slack / 2;
  const height = Math.max(...blocks.map((block) => block.height)) + 2 * inset;
  const marks = blocks.map((block, at) => {
    const x = at * (width + gap);
    return [
      kit.rect({ x, y: 0, width, height }, { ...style(at), radius: 8 }),
      kit.group(block.marks, { x: x + padding, y: inset }),
    ];
  });
  return { marks, height };
}

const hueOf = (support: number): kit.Hue => (support === 0 ? "blue" : "purple");

function drawSupports({ supports, show }: Data, measure: Measure): Block {
  const isLit = (at: number): boolean => show === (at === 0 ? "first" : "second");
  const width = cardWidth(supports.length, measure);
  const height = 9 + measure.slack;
  const arrows = supports.map((_, at) =>
    kit.path(`M0 ${height}V2m-4 5l4-5 4 5`, { x: at * (width + gap) + width / 2, stroke: hueOf(at), weight: 2 }),
  );
  const cards = cardRow(
    supports,
    measure,
    (support, inner, at) => drawSupport(support, hueOf(at), inner),
    (at) => ({ fill: kit.pale(hueOf(at), isLit(at) ? 0.07 : 0), stroke: hueOf(at), weight: isLit(at) ? 2.5 : 1 }),
  );
  return stack([{ marks: arrows, height }, cards], 0);
}

function drawSince({ since, show }: Data, measure: Measure): Block {
  const { width, size, slack } = measure;
  const height = size + 6 + 2 * slack;
  const y = height / 2;
  const divider = [
    kit.path(`M0 ${y}H${width / 2 - size * 4.5}m${size * 9} 0H${width}`, { stroke: "faint" }),
    kit.text({ x: width / 2, y }, "Since the paper", { size, bold: true, colour: "bright", align: "middle" }),
  ];
  const cards = cardRow(
    since,
    measure,
    (findings, inner) =>
      stack(
        findings.map((finding) => drawFinding(finding, inner)),
        2 + slack,
      ),
    () => ({ fill: kit.pale("ink", 0.06), stroke: show === "since" ? "ink" : undefined, weight: 2 }),
  );
  return stack([{ marks: divider, height }, cards], 0);
}

const drawClaim = ({ claim, show }: Data, measure: Measure): Block =>
  cardRow(
    [`Claim: ${claim}`],
    measure,
    (words, inner) =>
      prose(words, { ...inner, size: inner.size + 2 }, { bold: true, colour: "paper", align: "middle" }),
    () => ({ fill: "ink", stroke: show === "claim" ? "orange" : undefined, weight: 2.5 }),
  );

/** Uses the roomiest layout that fits. If none does, shows either the supports or the later findings. */
function draw(data: Data, view: kit.ChartView): kit.Marks {
  const width = Math.min(view.width - 4, 720);
  const smallest = { width, size: kit.isNarrow(view) ? 12 : 13, slack: 0 };
  const measures = [15, 14, 13, 12]
    .filter((size) => size >= smallest.size && (size === smallest.size || size * 32 <= width))
    .flatMap((size) => [8, 6, 4, 2, ...(size === smallest.size ? [0] : [])].map((slack) => ({ width, size, slack })));
  const layOut = (measure: Measure, rows: readonly (typeof drawClaim)[]): Block =>
    stack(
      [drawClaim, ...rows].map((row) => row(data, measure)),
      0,
    );
  const whole = (measure: Measure): Block => layOut(measure, [drawSupports, drawSince]);
  const fitting = measures.find((measure) => whole(measure).height <= view.height - 4);
  const { marks } = fitting ? whole(fitting) : layOut(smallest, [data.show === "since" ? drawSince : drawSupports]);
  return kit.group(marks, { x: (view.width - width) / 2, y: 2 });
}

function rowsOf(support: Support): readonly (readonly [string, string])[] {
  switch (support.kind) {
    case "bars":
      return support.groups.map(({ title, bars, unit }) => [
        title,
        `${bars.map(({ label, value }) => `${label} ${value}${unit}`).join(", ")}.`,
      ]);
    case "sign":
      return [[support.title, "The word “fire” is in the training data, but the authors say that its meaning is not."]];
    case "gap":
      return [[support.title, support.missing]];
  }
}

const tableRows = ({ claim, supports, since }: Case): readonly (readonly [string, string])[] => [
  ["Claim", `${kit.upperFirst(claim)}.`],
  ...supports.flatMap(rowsOf),
  ...since.flat().map(({ bearing, text, source }) => [`${bearing} (${source})`, text] as const),
];

export const evidencePicture = (argument: Case): kit.StudyPicture<EvidenceSettings, unknown> =>
  kit.definePicture<EvidenceSettings, Data>({
    isFluid: true,
    compute: ({ show }) => ({ ...argument, show }),
    headline: ({ conclusion }) => kit.rich`${conclusion}`,
    draw,
    describe: (data) =>
      tableRows(data)
        .map((row) => row.join(": "))
        .join(" "),
    table: (data) => ({ columns: ["Part", "Content"], rows: tableRows(data) }),
  });
