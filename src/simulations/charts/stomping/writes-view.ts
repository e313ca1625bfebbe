// Draws one conflict, and below it a row of squares for each region's writes.
import {
  type Box,
  cloudRegions,
  firstFitting,
  fontSizes,
  isNarrow,
  lerp,
  type Marks,
  pale,
  phase,
  type PictureView,
  type Point,
  rect,
  squares,
  text,
  wholePercent,
} from "../chart-kit";
import type { Write } from "./conflict";
import { conflictCount, type RegionTally, type Settings, shareKept, type Tally } from "./tally";

export interface RegionRow extends RegionTally {
  readonly region: number;
  readonly name: string;
  /** The region's replica ID, starting at 1. Undefined if the IDs change from key to key. */
  readonly id: number | undefined;
  /** The percentage of its writes that it keeps if the order of the IDs is reversed, where that order matters. */
  readonly shareIfReversed: number | undefined;
}

export interface WritesByRegion extends Pick<Tally, "apart" | "example"> {
  readonly settings: Settings;
  /** In descending order of ID. */
  readonly rows: readonly RegionRow[];
  /**
   * The regions that keep the largest and the smallest share of their writes. Undefined if the differences are due to
   * chance.
   */
  readonly best?: RegionRow | undefined;
  readonly worst?: RegionRow | undefined;
}

export const comparesVersions = ({ rule }: Settings): boolean => ["precedence", "rotating", "hashed"].includes(rule);

/** Returns the property of a write that decided its conflict with `other`. */
function decidingProperty(write: Write, other: Write, settings: Settings): string {
  const thousandths = (fraction: number): number => Math.round(1000 * fraction);
  if (comparesVersions(settings) && write.count !== other.count) return `version ${Math.floor(write.count)}`;
  switch (settings.rule) {
    case "precedence":
    case "rotating":
    case "id":
      return `ID ${settings.numbering === "keys" ? thousandths(write.number) : write.number + 1}`;
    case "hashed":
      return `hash ${thousandths(write.hash)}`;
    case "busier":
      return `${thousandths(write.work)} changes`;
    case "clock":
      return `at ${Math.round(write.clock).toLocaleString("en")} ms`;
    case "value":
      return `value ${thousandths(write.content)}`;
    case "first":
    case "last":
      return `there at ${Math.round(write.arrives)} ms`;
    case "coin":
      return "by coin";
  }
}

function exampleConflict(box: Box, { example, settings }: WritesByRegion, view: PictureView<unknown>): Marks {
  if (!example) return undefined;
  const { small, large } = fontSizes(view);
  const middle = box.x + box.width / 2;
  const gap = 18;
  const width = Math.min(box.width / 2 - gap, 240);
  const card = (x: number, write: Write, other: Write, outcome: string, hue: "red" | "blue"): Marks => {
    const name = cloudRegions[write.region]?.name ?? "";
    const property = decidingProperty(write, other, settings);
    const wordings = [`${name}’s write, ${property}`, `${name}, ${property}`, name];
    const at = (share: number): Point => ({ x: x + width / 2, y: box.y + share * box.height });
    return [
      rect({ x, y: box.y, width, height: box.height }, { fill: pale(hue, 0.16), stroke: pale(hue, 0.7), radius: 6 }),
      text(at(0.3), firstFitting(wordings, width - 8, { size: small }), { size: small, align: "middle" }),
      text(at(0.7), outcome, { size: large, bold: true, colour: hue, align: "middle" }),
    ];
  };
  const sign = ["first", "rotating", "coin"].includes(settings.rule) ? "vs" : "<";
  return [
    card(middle - gap - width, example.stomped, example.kept, "stomped", "red"),
    text({ x: middle, y: box.y + box.height / 2 }, sign, { size: large + 3, align: "middle" }),
    card(middle + gap, example.kept, example.stomped, "kept", "blue"),
  ];
}

interface Grid {
  /** The number of writes that one square represents. */
  readonly unit: number;
  /** The number of lines of squares in one region's row. */
  readonly lines: number;
  readonly pitch: number;
  /** The x coordinate at which overwritten ("stomped") and kept writes meet. */
  readonly axis: number;
}

/** Finds the largest squares that fit, each standing for as few writes as possible. */
function fitGrid({ rows, settings }: WritesByRegion, left: number, right: number, rowHeight: number): Grid {
  const most = (of: (row: RegionRow) => number): number => Math.max(...rows.map(of));
  // With two writers the axis stays in the middle, so that the rows can be compared across rules.
  const whole = settings.writers === 2 ? most(({ kept, stomped }) => kept + stomped) : 0;
  const stomped = whole || most((row) => row.stomped);
  const kept = whole || most((row) => row.kept);
  const best = (unit: number): Grid =>
    [1, 2, 3, 4, 5]
      .map((lines): Grid => {
        const before = Math.ceil(stomped / unit / lines);
        const after = Math.ceil(kept / unit / lines);
        const pitch = Math.min((0.8 * rowHeight) / lines, (right - left - 6) / (before + after));
        return { unit, lines, pitch, axis: (left + right + (before - after) * pitch) / 2 };
      })
      .reduce((one, other) => (other.pitch > one.pitch ? other : one));
  return [1, 2, 5, 10].map(best).find(({ pitch }) => pitch >= 3.4) ?? best(20);
}

/** Returns the counts to draw: the writes so far on opening, and a blend of two runs after a change. */
function countsShown(row: RegionRow, data: WritesByRegion, { progress, previous }: PictureView<WritesByRegion>) {
  const isComparable = previous?.settings.writers === data.settings.writers;
  const before = isComparable ? previous.rows.find(({ region }) => region === row.region) : undefined;
  const share = phase(progress, 0, 1);
  return { kept: lerp(before?.kept ?? 0, row.kept, share), stomped: lerp(before?.stomped ?? 0, row.stomped, share) };
}

function regionRow(
  row: RegionRow,
  y: number,
  grid: Grid,
  data: WritesByRegion,
  view: PictureView<WritesByRegion>,
): Marks {
  const { small, large } = fontSizes(view);
  const { unit, lines, pitch, axis } = grid;
  const isBest = row.region === data.best?.region;
  const isWorst = row.region === data.worst?.region;
  const isNamed = isBest || isWorst;
  const right = sharesEnd(data, view);
  const block = (writes: number, side: 1 | -1, hue: "red" | "blue"): Marks => {
    const corners = Array.from({ length: Math.round(writes / unit) }, (_, at) => ({
      x: axis + side * (3 + Math.floor(at / lines) * pitch) - (side < 0 ? 0.85 * pitch : 0),
      y: y + ((at % lines) - lines / 2) * pitch,
    }));
    return squares(corners, 0.85 * pitch, { fill: isNamed || !data.best ? hue : pale(hue, 0.55) });
  };
  const shown = countsShown(row, data, view);
  const lateStyle = { size: small, opacity: phase(view.progress, 0.85, 1) };
  const lostEdge = axis - 10 - Math.ceil(row.stomped / unit / lines) * pitch;
  const lostToNewer = isBest && comparesVersions(data.settings) && row.stomped > 0 && row.stomped === row.superseded;
  const newer = firstFitting([`${row.stomped} lost to newer versions`], lostEdge - namesEnd(small), lateStyle);
  const allLost = firstFitting([`all ${row.stomped} writes lost`, "all lost"], right - axis - 4.5 * small, {
    size: small,
    bold: true,
  });
  return [
    text({ x: 1.2 * small, y }, String(row.id ?? ""), { size: small, colour: "muted", align: "end" }),
    text({ x: 1.8 * small, y }, row.name, { size: small, bold: isNamed, colour: isNamed ? "bright" : "ink" }),
    block(shown.stomped, -1, "red"),
    block(shown.kept, 1, "blue"),
    lostToNewer && text({ x: lostEdge, y }, newer, { ...lateStyle, colour: "muted", align: "end" }),
    isWorst && row.kept === 0 && text({ x: axis + 8, y }, allLost, { ...lateStyle, bold: true, colour: "red" }),
    text({ x: right, y }, wholePercent(shareKept({ ...row, ...shown })), {
      size: isNamed ? large : small,
      bold: isNamed,
      colour: isBest ? "blue" : isWorst ? "red" : "muted",
      align: "end",
    }),
  ];
}

/** Returns the right edge of the column of shares. The shares under reversed IDs follow it. */
const sharesEnd = ({ rows }: WritesByRegion, view: PictureView<unknown>): number =>
  view.width - (rows[0]?.shareIfReversed === undefined ? 0 : 6.4 * fontSizes(view).small);

function reversedShares({ rows }: WritesByRegion, yOf: (row: number) => number, view: PictureView<unknown>): Marks {
  const { small, large } = fontSizes(view);
  const shares = rows.flatMap(({ shareIfReversed }) => shareIfReversed ?? []);
  return shares.map((share, at) => {
    const hue = (share === Math.max(...shares) && "blue") || (share === Math.min(...shares) && "red");
    const style = hue
      ? ({ size: large, bold: true, colour: hue } as const)
      : ({ size: small, colour: "muted" } as const);
    return text({ x: view.width, y: yOf(at) }, `${hue ? "→ " : ""}${wholePercent(share)}`, { ...style, align: "end" });
  });
}

const namesEnd = (fontSize: number): number => 6.9 * fontSize;

export function drawWrites(data: WritesByRegion, view: PictureView<WritesByRegion>): Marks {
  const { width, height } = view;
  const { small } = fontSizes(view);
  const exampleHeight = isNarrow(view) ? 44 : 56;
  const captionY = exampleHeight + 10 + small / 2 + 1;
  const headerY = captionY + small + 10;
  const top = headerY + small / 2 + 3;
  const rowHeight = (height - top) / data.rows.length;
  const yOf = (row: number): number => top + (row + 0.5) * rowHeight;
  const right = sharesEnd(data, view);
  const grid = fitGrid(data, namesEnd(small), right - 3.4 * small, rowHeight);
  const muted = { size: small, colour: "muted" } as const;
  const unit = grid.unit === 1 ? "one write" : `${grid.unit} writes`;
  const whose = data.settings.rule === "coin" ? " as one replica decides them" : " like this one";
  const captions = [whose, ""].map((more) => `${conflictCount} conflicts${more}. Each square is ${unit}.`);
  const shareTitle = firstFitting(["share kept"], right - grid.axis - 3.5 * small, muted);
  return [
    exampleConflict({ x: 1, y: 1, width: width - 2, height: exampleHeight }, data, view),
    text({ x: width / 2, y: captionY }, firstFitting(captions, width, muted), { ...muted, align: "middle" }),
    data.settings.numbering !== "keys" && text({ x: 1.2 * small, y: headerY }, "ID", { ...muted, align: "end" }),
    text({ x: grid.axis - 4, y: headerY }, "stomped", { size: small, bold: true, colour: "red", align: "end" }),
    text({ x: grid.axis + 4, y: headerY }, "kept", { size: small, bold: true, colour: "blue" }),
    text({ x: right, y: headerY }, shareTitle, { ...muted, align: "end" }),
    right < width && text({ x: width, y: headerY }, "IDs reversed", { size: small, bold: true, align: "end" }),
    reversedShares(data, yOf, view),
    data.rows.map((row, at) => regionRow(row, yOf(at), grid, data, view)),
  ];
}
