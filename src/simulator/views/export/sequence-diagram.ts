// Draws a counterexample as one self-contained sequence diagram. Time runs down the page, so each step has room for its
// sentence. A message is labelled just past its arrowhead, because no two messages arrive in the same step.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Recording } from "#simulator/kernel/recording";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { Packet } from "#simulator/kernel/world";
import { group } from "../draw/marks";
import { marksToFile, svgMargin } from "../draw/svg-file";
import { measureText, wrapLines } from "../draw/text-metrics";
import { narrate } from "../narration";
import { formatPhrase, type Presenter } from "../presenter";
import type { RunTrace } from "../run-trace";
import { type Point, straightCurve } from "../draw/geometry";
import { shapeMarks } from "../diagram/shape-marks";
import { arrow, box, crossMark, disc, line, type Shape, text, type TextShape } from "../diagram/shapes";
import { Palette } from "../tint";

interface DiagramCaption {
  readonly title: string;
  /** The simulation, and the rules that are off. */
  readonly source: string;
  readonly caption: readonly string[];
  /** The number of steps before a loop. The loop is marked if there is one, and otherwise the last step. */
  readonly repeatsFrom?: number | undefined;
}

interface Row {
  readonly event: TraceEvent;
  readonly lines: readonly string[];
  readonly y: number;
  readonly height: number;
}

interface Layout {
  readonly rows: readonly Row[];
  readonly xOf: (node: NodeId) => number;
  readonly bottom: number;
}

const columnWidth = 130;
const sentenceWidth = 380;
/** The space for a step's number and, if time passes, its time. */
const numberWidth = 36;
const timeWidth = 64;
const fontSize = 13;
const labelSize = 11;
const lineHeight = 17;
const dotRadius = 4.5;

export function sequenceDiagramSvg(trace: Recording, presenter: Presenter, caption: DiagramCaption): string {
  const { nodes } = trace.model;
  const isTimed = trace.model.times !== undefined;
  const lifelinesWidth = (nodes.length + 1) * columnWidth;
  const sentenceX = lifelinesWidth + numberWidth + (isTimed ? timeWidth : 0);
  const width = sentenceX + sentenceWidth + 8;
  const title = paragraph(
    wrapLines(caption.title, width, { size: 17, bold: true }),
    { x: 0, y: 12 },
    { size: 17, bold: true, ink: "bright" },
  );
  const source = paragraph(wrapLines(caption.source, width, { size: fontSize }), { x: 0, y: below(title) + 6 });
  const top = below(source) + 18;
  const rows = layOutRows(trace, presenter, top + 20);
  const bottom = rows.reduce((y, { height }) => y + height, top + 20);
  const layout = { rows, bottom, xOf: (node: NodeId) => (nodes.indexOf(node) + 1) * columnWidth };
  const firstMarked = rows[Math.min(caption.repeatsFrom ?? Infinity, rows.length - 1)];
  const markTop = firstMarked ? firstMarked.y - firstMarked.height / 2 : bottom;
  const mark = { x: width / 2, y: (markTop + bottom) / 2, width, height: bottom - markTop };
  const closing: TextShape[] = [];
  for (const [at, sentence] of caption.caption.entries()) {
    const start = { x: 0, y: at === 0 ? bottom + 24 : below(closing) + 6 };
    closing.push(
      ...paragraph(
        wrapLines(sentence, width, { size: fontSize, bold: at === 0 }),
        start,
        at === 0 ? { ink: "bad", bold: true } : {},
      ),
    );
  }
  const shapes = [
    ...title,
    ...source,
    box("violation", mark, 6, { paint: "wrong" }),
    ...nodes.flatMap((node) => lifeline(trace, node, presenter.word(node), top, layout)),
    ...messageShapes(presenter, layout),
    ...rows.flatMap((row) => [
      ...eventMark(row, layout),
      text("step", { x: lifelinesWidth + 22, y: row.y }, `${row.event.index + 1}`, { align: "end", bold: true }),
      ...(isTimed
        ? [text("time", { x: sentenceX - 12, y: row.y }, presenter.time(row.event.at), { align: "end" })]
        : []),
      ...paragraph(row.lines, { x: sentenceX, y: row.y - ((row.lines.length - 1) * lineHeight) / 2 }),
    ]),
    ...closing,
  ];
  const steps = rows.map(({ event, lines }) => `${event.index + 1}. ${lines.join(" ")}`);
  const description = [`${caption.source}.`, ...steps, ...caption.caption].join(" ");
  const size = { width: width + 2 * svgMargin, height: Math.max(bottom, below(closing)) + 2 * svgMargin };
  const marks = group(shapeMarks(shapes, new Palette()), { x: svgMargin, y: svgMargin });
  return marksToFile(marks, description, { size, theme: "light", title: caption.title });
}

const paragraph = (lines: readonly string[], { x, y }: Point, style: Partial<TextShape> = {}): readonly TextShape[] =>
  lines.map((words, at) =>
    text("text", { x, y: y + at * lineHeight }, words, { align: "start", size: fontSize, ...style }),
  );

const below = (lines: readonly TextShape[]): number => (lines.at(-1)?.y ?? 0) + lineHeight;

function layOutRows({ events, worlds }: RunTrace, presenter: Presenter, top: number): readonly Row[] {
  let bottom = top;
  return events.map((event) => {
    const { what, why } = narrate(event, worlds, presenter);
    const sentences = [what, ...why.map(({ phrase }) => phrase)].map((phrase) => formatPhrase(phrase, presenter));
    const lines = wrapLines(sentences.join(" "), sentenceWidth, { size: fontSize });
    const height = Math.max(lines.length * lineHeight + 12, 36);
    bottom += height;
    return { event, lines, height, y: bottom - height / 2 };
  });
}

/** Returns a node's name and its line, which is red while the node is down. */
function lifeline(
  { worlds }: RunTrace,
  node: NodeId,
  name: string,
  top: number,
  { rows, xOf, bottom }: Layout,
): readonly Shape[] {
  const x = xOf(node);
  const ends = [top, ...rows.map(({ y }) => y), bottom];
  return [
    ...ends.slice(1).map((y, step) =>
      line(
        "lifeline",
        { x, y: ends[step] ?? top },
        { x, y },
        {
          paint: worlds[step]?.nodes[node]?.up === false ? "broken" : "faint",
          weight: 2,
        },
      ),
    ),
    box("node", { x, y: top, width: columnWidth - 24, height: 26 }, 6, { paint: "card" }),
    text("name", { x, y: top }, name, { bold: true }),
  ];
}

/** Returns an arrow for each message that arrives or is lost. Those still in flight are left out. */
function messageShapes(presenter: Presenter, { rows, xOf }: Layout): readonly Shape[] {
  const sentAt = new Map(rows.flatMap(({ event, y }) => event.sent.map(({ id }) => [id, y] as const)));
  const firstY = (rows[0]?.y ?? 0) - (rows[0]?.height ?? 0) / 2;
  const drawn = rows.flatMap(({ event: { action, packet }, y }) => {
    if (!packet || (action.type !== "deliver" && action.type !== "drop")) return [];
    const from = { x: xOf(packet.from), y: sentAt.get(packet.id) ?? firstY };
    const side = Math.sign(xOf(packet.to) - from.x) || -1;
    const isLost = action.type === "drop";
    const to = { x: xOf(packet.to) - side * (isLost ? columnWidth / 4 : dotRadius + 1), y };
    const { term, tint = term } = presenter.message(packet.message);
    const path = straightCurve(from, to);
    const label = messageLabel(packet, presenter);
    const width = measureText(label, { size: labelSize }) + 6;
    const centre = { x: to.x + side * (width / 2 + 12), y: y - 7 };
    return {
      strokes: isLost
        ? [line("lost", from, to, { paint: "broken", weight: 1.5 }), ...crossMark("loss", to, 5)]
        : [arrow("message", path, { paint: "line", weight: 1.5, tint })],
      label: [
        box("mask", { ...centre, width, height: labelSize + 3 }, 3, { paint: "paper", opacity: 0.85 }),
        text("label", centre, label, { size: labelSize, ink: "tinted", tint }),
      ],
    };
  });
  return [...drawn.flatMap(({ strokes }) => strokes), ...drawn.flatMap(({ label }) => label)];
}

/** Returns the message's name, with its contents if they fit between two lifelines. */
function messageLabel({ message }: Packet<unknown>, presenter: Presenter): string {
  const { term, detail } = presenter.message(message);
  const full = `${presenter.word(term)} ${detail}`.trim();
  return measureText(full, { size: labelSize }) < columnWidth - 20 ? full : presenter.word(term);
}

function eventMark({ event: { action, node }, y }: Row, { xOf }: Layout): readonly Shape[] {
  if ("link" in action) {
    const from = xOf(action.link[0]);
    const to = xOf(action.link[1]);
    const link = line(
      "link",
      { x: from, y },
      { x: to, y },
      { paint: action.type === "cut" ? "broken" : "success", weight: 1.5 },
    );
    return action.type === "cut"
      ? [link, ...crossMark("cut", { x: from + Math.sign(to - from) * (columnWidth / 2), y }, 5)]
      : [link];
  }
  if (node === undefined) return [];
  const centre = { x: xOf(node), y };
  if (action.type === "crash") return crossMark("crash", centre, 7);
  return [disc("event", centre, dotRadius, { paint: action.type === "fire" ? "hollow" : "bright", weight: 2 })];
}
