// Lays out a set of logs. Unlike other marks, it divides up whatever room it is given and then chooses type to suit,
// because its rows and the *gaps* between them, where message cards rest, must survive a very small picture.
import { clamp, sum } from "#base/numbers";
import { lerp, type Rect } from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import type { CellMark, LogsRow, LogsMark, Mark, MessageCard } from "./contract";
import { present } from "./draw";
import type { Placed } from "./placed";
import { measure } from "./measure";
import { LEGIBLE_SIZE, type Metrics, withLegibleText } from "./metrics";
import { bottom, fromEdges, left, right, top } from "../../draw/rects";

/** Lengths in pixels. Each minimum is what the smallest legible text needs. */
const ROW_MAX = 66;
const TWO_LINES = 30;
const CARD_HEIGHT = { min: 14, max: 38 };
const COLUMN = { tiny: { min: 13, wanted: 20, max: 40 }, named: { min: 44, wanted: 50, max: 92 } };
const ROLE_WIDTH = { min: 64, max: 92 };
const STATUS_WIDTH = { min: 50, wanted: 84, max: 150 };
const VERDICT_WIDTH_MIN = 64;
/** A lower picture has no room for the legend. */
const LEGEND_FROM = 350;
/** A wide margin leaves room for this many columns from the start, so that the servers stay in place as logs grow. */
const WIDE_MARGIN = { width: 90, columns: 4 };

/** Divides the height between the client, the column headings, the rows, their gaps and the legend. */
function heightsOf({ rows: { length }, client, heads, summary, legend }: LogsMark, rect: Rect) {
  const clientHeight = client ? clamp(rect.height * 0.09, 22, 42) : 0;
  const ruler = (heads ?? summary) ? clamp(rect.height * 0.055, 16, 26) : client ? 12 : 6;
  const legendHeight = legend && rect.height >= LEGEND_FROM ? 24 : 0;
  const room = Math.max(rect.height - clientHeight - ruler - legendHeight, length * 8);
  // Up to three logs have gaps that hold two cards.
  const gapRatio = length <= 3 ? 1.45 : 0.88;
  const row = Math.min(room / (length + (length - 1) * gapRatio || 1), ROW_MAX);
  const gap = length > 1 ? (room - length * row) / (length - 1) : 0;
  const berths = length <= 3 && gap >= 2 * 19 ? 2 : 1;
  const spacing = clamp(gap / berths / 8 - 1, 1, 5);
  const card = Math.min((gap - spacing) / berths - spacing, CARD_HEIGHT.max);
  const first = top(rect) + clientHeight + ruler;
  return { client: clientHeight, ruler, legend: legendHeight, row, gap, berths, spacing, card, first };
}

/** Divides the width. The roles are the first to go, and then the statuses narrow. */
function widthsOf({ rows, wideMargin }: LogsMark, rect: Rect, rowHeight: number) {
  const count = Math.max(...rows.map(({ cells }) => cells.length), 1);
  const limits = rows.every(({ cells }) => cells.every(({ size }) => size === "tiny")) ? COLUMN.tiny : COLUMN.named;
  const usual = clamp(rect.width * (rows.length > 3 ? 0.1 : 0.088), 26, 64);
  const disc = clamp(rowHeight * 0.98, 32, rect.width * 0.1);
  const needed =
    disc + ROLE_WIDTH.min - 14 + Math.max(count, WIDE_MARGIN.columns) * limits.wanted + STATUS_WIDTH.wanted;
  const gutter = wideMargin ? clamp(rect.width - needed, usual, WIDE_MARGIN.width) : usual;
  const room = rect.width - gutter - disc;
  const leastStatus = limits === COLUMN.tiny ? STATUS_WIDTH.min : STATUS_WIDTH.wanted;
  const spare = room - count * limits.wanted - leastStatus;
  const role = spare < ROLE_WIDTH.min - 16 ? 0 : clamp(spare * 0.45, ROLE_WIDTH.min, ROLE_WIDTH.max);
  const status = clamp((room - role) * (limits === COLUMN.tiny ? 0.17 : 0.34), leastStatus, STATUS_WIDTH.max);
  const squeezed = Math.min(limits.min, Math.max(room - role - STATUS_WIDTH.min, count * 4) / count);
  const column = clamp((room - role - status) / count, squeezed, limits.max);
  const start = left(rect) + gutter;
  return { count, start, disc, role, column, logStart: start + disc + role };
}

/** Chooses type with which a cell of this height holds two lines, if it can. */
function metricsFor(height: number, m: Metrics): Metrics {
  const small = clamp(height * 0.3, LEGIBLE_SIZE, 14);
  const title = height < TWO_LINES ? 13 : clamp(height / 1.23 - small, LEGIBLE_SIZE, Math.min(height * 0.4, 20));
  const smallCell = clamp(height - small * 1.3 - 6, 15, 24);
  return {
    ...m,
    title,
    body: clamp(height * 0.33, LEGIBLE_SIZE, 15.5),
    small,
    smallCell,
    corner: Math.min(height / 4, 11),
  };
}

/** Moves a cell's detail up beside its text, if it fits there. */
const onOneLine = (cell: CellMark): CellMark =>
  cell.text && cell.detail
    ? { ...cell, text: `${cell.text}, ${cell.detail}`, short: cell.short ?? cell.text, detail: undefined }
    : cell;

/** Removes a status's second line if there is no room for it. */
function fitStatus(status: Mark, { width, height }: Rect, m: Metrics): Mark {
  if (status.kind === "label" && status.detail && height < TWO_LINES) return { ...status, detail: "" };
  if (status.kind !== "quorum") return status;
  const fits = height >= TWO_LINES + 2 && measureText(status.text ?? "", { size: LEGIBLE_SIZE }) <= width + m.padding;
  return fits ? status : { ...status, text: "" };
}

export function placeLogs(
  mark: LogsMark,
  rect: Rect,
  outer: Metrics,
  place: (mark: Mark, rect: Rect, m: Metrics) => Placed,
): Placed {
  const heights = heightsOf(mark, rect);
  const widths = widthsOf(mark, rect, heights.row);
  const { start, column, logStart } = widths;
  const logEnd = logStart + widths.count * column;
  const padding = clamp((heights.row - TWO_LINES) / 3.5, 1.5, 7);
  const m = metricsFor(heights.row - 2 * padding, withLegibleText(outer));
  const levelOf = (row: number): number => heights.first + heights.row / 2 + row * (heights.row + heights.gap);
  const band = (from: number, to: number, y: number, height: number): Rect =>
    fromEdges(from, y - height / 2, Math.max(to, from), y + height / 2);
  const slot = (index: number, y: number, height: number): Rect => ({
    x: logStart + (index + 0.5) * column,
    y,
    width: column - clamp(column * 0.085, 2, 8),
    height,
  });
  const statusRect = (y: number, height: number): Rect =>
    band(logEnd + padding + 2, right(rect) - padding - 1, y, height);

  const placeRow = ({ head, note, cells, status }: LogsRow, at: number): Placed => {
    const y = levelOf(at);
    const height = heights.row - 2 * padding;
    const hasNote = note !== undefined && widths.role > 0 && heights.row >= TWO_LINES;
    const noteRect = band(start + widths.disc, logStart, y + m.body * 0.62, m.small * 1.3);
    const children = present([
      hasNote && place({ ...note, align: "start" }, noteRect, m),
      ...cells.map((cell, index) => place(height < TWO_LINES ? onOneLine(cell) : cell, slot(index, y, height), m)),
      status && place(fitStatus(status, statusRect(y, height), m), statusRect(y, height), m),
    ]);
    return {
      mark: head,
      rect: band(start, right(rect), y, heights.row),
      routing: "side",
      logHead: {
        disc: band(start, start + widths.disc, y, heights.row),
        role: band(start + widths.disc, logStart, hasNote ? y - m.small * 0.62 : y, m.body),
      },
      children: children.map((child) => ({ ...child, routing: "around" })),
    };
  };

  const clientY = top(rect) + heights.client / 2;
  const placeClient = ({ head, marks }: NonNullable<LogsMark["client"]>): readonly Placed[] => {
    const metrics = {
      ...m,
      title: m.body,
      padding: 14,
      figure: heights.client * 0.78,
      body: clamp(heights.client * 0.36, 12, 14),
    };
    const from = start + Math.max(widths.disc + widths.role - 12, heights.client + 54);
    const lengths = marks.map((one) => measure(one, m).width);
    const edge = (at: number): number => lerp(from, right(rect) + 5, sum(lengths.slice(0, at)) / (sum(lengths) || 1));
    const own = place(head, band(start, from, clientY, heights.client), metrics);
    return [
      { ...own, use: "row head", routing: "side", metrics },
      ...marks.map((one, at) => {
        const area = band(edge(at), edge(at + 1) - 5, clientY, heights.client);
        return { ...place(one, area, metrics), metrics };
      }),
    ];
  };

  const levels = new Map(mark.rows.map(({ head }, at) => [head.id, levelOf(at)]));
  if (mark.client) levels.set(mark.client.head.id, clientY);

  const cardMetrics = { ...m, ...metricsFor(heights.card - 4, m), title: clamp(heights.card * 0.4, 12, 14) };
  const cards = berthsOf(mark, heights.card < CARD_HEIGHT.min ? 0 : heights.berths).map(
    ({ card, row, facing, depth }) => {
      const reach = heights.row / 2 + heights.spacing + heights.card / 2 + depth * (heights.card + heights.spacing);
      const y = levelOf(row) - facing * reach;
      const cellHeight = heights.card - (heights.card < TWO_LINES + 5 ? 2 : 5);
      const cells = (card.cells ?? [])
        .slice(0, widths.count)
        .flatMap((cell, index) => (cell ? place(cell, slot(index, y, cellHeight), cardMetrics) : []));
      const room = statusRect(y, cellHeight);
      const status = card.status && place(card.status, { ...room, width: Math.min(room.width, 88) }, cardMetrics);
      const [firstCell, lastCell] = [cells[0]?.rect, cells.at(-1)?.rect];
      const end = lastCell ? right(lastCell) + 3 : Math.min(Math.max(logStart, start + (status ? 96 : 122)), logEnd);
      const bounds = band(start + 4, status ? right(status.rect) + 3 : end, y, heights.card);
      const after = band(end + 7, status ? left(status.rect) - 8 : right(rect), y, heights.card + heights.spacing);
      const verdict = card.verdict && after.width >= VERDICT_WIDTH_MIN && { ...card.verdict, align: "start" as const };
      const words = band(left(bounds) + 6, (firstCell ? left(firstCell) : end) - 2, y, heights.card);
      const children = [
        ...present([...cells, status]).map((cell) => ({ ...cell, metrics: cardMetrics })),
        ...(verdict ? [place(verdict, after, m)] : []),
      ];
      return { card, rect: bounds, words, facing, children };
    },
  );

  const rulerY = heights.first - Math.min(heights.ruler / 2, 10);
  const last = levelOf(mark.rows.length - 1);
  const heads = mark.heads ?? [];
  return {
    mark,
    rect,
    metrics: m,
    furniture: {
      gutter: fromEdges(left(rect), levelOf(0), start, last),
      levels,
      litColumns: heads.flatMap(({ id }, index) => {
        const x = logStart + index * column;
        const area = fromEdges(x, rulerY - 9, x + column, last + heights.row / 2 + 3);
        return mark.lit?.includes(id) ? { id, rect: area } : [];
      }),
      cards,
      legend: heights.legend > 0 ? band(start, right(rect), bottom(rect) - 6, 14) : undefined,
    },
    children: [
      ...(mark.client ? placeClient(mark.client) : []),
      ...heads.map((head, index): Placed => ({ ...place(head, slot(index, rulerY, 15), m), use: "column head" })),
      ...(mark.summary ? [place({ ...mark.summary, align: "end" }, band(logEnd, right(rect), rulerY, 15), m)] : []),
      ...mark.rows.map(placeRow),
      ...cards.flatMap(({ children }) => children),
    ],
  };
}

interface Berth {
  readonly card: MessageCard;
  /** The row that the card rests against, and on which side of the card that row lies. */
  readonly row: number;
  readonly facing: number;
  /** The number of cards between it and that row. */
  readonly depth: number;
}

/** Puts each card between its two ends if that gap has room. One at its receiver may also go on the far side. */
function berthsOf({ rows, cards }: LogsMark, capacity: number): readonly Berth[] {
  const rowOf = (id: string | undefined): number => rows.findIndex(({ head }) => head.id === id);
  const gapOf = ({ row, facing }: Pick<Berth, "row" | "facing">): number => (facing < 0 ? row : row - 1);
  const berths: Berth[] = [];
  for (const card of present(cards)) {
    const [from, to] = [rowOf(card.from), rowOf(card.to[0])];
    // Beside its sender, a blocked card for a distant row would seem to be meant for the row in between.
    const isDistant = card.to.length === 1 && to >= 0 && Math.abs(to - from) > 1;
    const isAtSender = card.state === "sent" || (card.state === "blocked" && !isDistant);
    // The client has no gap of its own.
    const [row, other] = isAtSender && from >= 0 ? [from, to] : [to, from];
    const towards = other > row ? -1 : 1;
    const sides = row === to || to < 0 ? [towards, -towards] : [towards];
    const facing = sides.find((side) => {
      const gap = gapOf({ row, facing: side });
      return gap >= 0 && gap < rows.length - 1 && berths.filter((one) => gapOf(one) === gap).length < capacity;
    });
    if (row < 0 || facing === undefined) continue;
    const depth = berths.filter((one) => one.row === row && one.facing === facing).length;
    berths.push({ card, row, facing, depth });
  }
  return berths;
}
