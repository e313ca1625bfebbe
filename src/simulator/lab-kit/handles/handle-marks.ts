// Draws a scene's handles: a slider over a strip of outcomes for each handle, plus lanes above a dragged event.
// The page and the proofs use the same marks.
import { clamp } from "#base/numbers";
import type { ParameterValue } from "#simulator/kernel/model";
import { type Colour, mix, pale } from "#simulator/views/draw/colours";
import { type Box, centreOf, type Point } from "#simulator/views/draw/geometry";
import { circle, type Marks, path, rect, slider, text } from "#simulator/views/draw/marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { measureText, wrapText } from "#simulator/views/draw/text-metrics";
import { messageLabel } from "#simulator/views/diagram/message-label";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { formatParameterValue } from "../charts/measure-chart";
import { type EventTrack, packetOf, type Track } from "./handle";
import type { HandledRun } from "./handled-run";
import { type LaneFrame, laneMarks, laneNamesWidth, laneY, toneHues, wordsOn } from "./lane-marks";
import type { Lanes } from "./lanes";
import { type Outcome, type Zone, zonesOf } from "./outcomes";

export interface HandleRow {
  readonly track: Track;
  readonly value: ParameterValue;
  /** Undefined while it is being computed. */
  readonly strip: readonly Outcome[] | undefined;
  /** While a switch is flipped, the strip as it was before. */
  readonly former?: { readonly strip: readonly Outcome[] | undefined; readonly hadRule: boolean } | undefined;
  /** Whether the grip is drawn in the picture rather than on the strip. */
  readonly isInPicture: boolean;
  /** Where the grip slides, if it slides sideways in the picture. The strip lies exactly below if it fits. */
  readonly extent?: readonly [number, number] | undefined;
}

export interface HandlePanel {
  readonly played: HandledRun;
  readonly rows: readonly HandleRow[];
  readonly lanes: Lanes | undefined;
  /** Describes the run's outcome to a screen reader. */
  readonly caption: string;
}

const GRIP_HEIGHT = 32;
const STRIP_HEIGHT = 26;
/** A cell has two lines: its setting, and what comes of it. */
const CELL_HEIGHT = 36;
const FORMER_HEIGHT = 22;
const GAP = 4;
/** A strip with at most this many stops labels each of them. */
const CELLS_MAX = 8;
const NOTE = { size: 12, colour: "muted" } as const;

function eventName({ event }: EventTrack, { lab: { presenter }, run }: HandledRun): string {
  const node = presenter.word(event.node);
  if (event.type !== "arrival") {
    const verbs = { crash: "crashes", restart: "restarts", pause: "pauses", resume: "resumes", request: "asks" };
    return `${node} ${verbs[event.type]}`;
  }
  const packet = packetOf(event, run);
  return `“${applyVocabulary(packet ? messageLabel(packet, presenter) : event.message, presenter)}” reaches ${node}`;
}

const nameOf = (track: Track, played: HandledRun): string =>
  track.handle.name ??
  (track.kind === "event" ? eventName(track, played) : applyVocabulary(track.setting.title, played.lab.presenter));

function valueText(track: Track, value: ParameterValue, presenter: Presenter): string {
  if (track.kind === "setting") return applyVocabulary(formatParameterValue(track.setting, value), presenter);
  return track.line === undefined ? `at time ${value}` : `after step ${value}`;
}

/** Returns the label on a handle's grip. */
export function gripText({ track, value }: HandleRow, played: HandledRun): string {
  const name = nameOf(track, played);
  if (track.kind === "event") return name;
  const shown = valueText(track, value, played.lab.presenter);
  return typeof value === "number" ? `${name} = ${shown}` : `${name}: ${shown}`;
}

/** A yellow dark enough for white text looks muddy, so yellow zones use dark text instead. */
const chosenLook = (tone: Outcome["tone"]): { readonly fill: Colour; readonly colour: Colour } =>
  tone === "waiting"
    ? { fill: "#f0b429", colour: "#241900" }
    : { fill: mix(toneHues[tone], 0.8, "bright"), colour: "paper" };

/** Returns the two lines of a label that is too long for one, or none if those do not fit either. */
function inTwoLines(label: string, width: number) {
  const font = { size: 12, bold: true };
  const lines = wrapText(label, width, font).map((line) => ({ words: plainText(line), font }));
  return lines.length <= 2 && lines.every(({ words }) => measureText(words, font) <= width) ? lines : [];
}

/** Draws a strip. `labels` returns a zone's candidate labels, best first, and `titles` those for a line above. */
function stripMarks(
  zones: readonly Zone[],
  box: Box,
  chosen: number,
  labels: (zone: Zone) => readonly string[],
  titles: (zone: Zone) => readonly string[] = () => [],
): Marks {
  if (zones.length === 0) return rect(box, { fill: pale("grey", 0.12), radius: 5 });
  const pitch = box.width / ((zones.at(-1)?.last ?? 0) + 1);
  return zones.map((zone) => {
    const { first, last, tone } = zone;
    const hue = toneHues[tone];
    const isChosen = first <= chosen && chosen <= last;
    const cell = { ...box, x: box.x + first * pitch + 0.75, width: Math.max((last - first + 1) * pitch - 1.5, 1) };
    const fitting = (candidates: readonly string[], bold: boolean) =>
      candidates
        .flatMap((words) => (bold ? [14, 12] : [12]).map((size) => ({ words, font: { size, bold } })))
        .filter(({ words, font }) => measureText(words, font) < cell.width - 6)
        .slice(0, 1);
    const whole = [...fitting(titles(zone), false), ...fitting(labels(zone), true)];
    const isWrapped = whole.length === 0 && box.height >= STRIP_HEIGHT;
    const lines = isWrapped ? inTwoLines(labels(zone)[0] ?? "", cell.width - 4) : whole;
    const { fill, colour } = isChosen
      ? chosenLook(tone)
      : { fill: pale(hue, tone === "bad" ? 0.36 : 0.22), colour: wordsOn(hue) };
    const middle = centreOf(cell);
    return [
      rect(cell, { fill, radius: Math.min(5, cell.width / 2) }),
      lines.map(({ words, font }, at) =>
        text({ ...middle, y: middle.y + (isWrapped ? 12 : 15) * (at - (lines.length - 1) / 2) }, words, {
          ...font,
          align: "middle",
          colour,
        }),
      ),
    ];
  });
}

const hasCells = ({ kind, stops }: Track): boolean => kind === "setting" && stops.length <= CELLS_MAX;
const stripHeightOf = (track: Track): number => (hasCells(track) ? CELL_HEIGHT : STRIP_HEIGHT);

const heightOf = ({ track, isInPicture, former }: HandleRow): number =>
  (isInPicture ? 0 : GRIP_HEIGHT) + stripHeightOf(track) + (former ? 2 + FORMER_HEIGHT : 0) + GAP;

/** Cells name their own setting. */
const isNamedBeside = ({ track, isInPicture }: HandleRow): boolean => isInPicture && !hasCells(track);

/** `reach` is the top of the slider's area, including any lanes. The slider's `parameter` is the row index. */
function rowMarks(row: HandleRow, { played, rows, caption }: HandlePanel, span: Box, reach: number): Marks {
  const { track, value, strip = [], former, isInPicture } = row;
  const { presenter } = played.lab;
  const { stops } = track;
  const chosen = stops.indexOf(value);
  const zones = (outcomes: readonly Outcome[]): readonly Zone[] =>
    hasCells(track) ? outcomes.map((outcome, at) => ({ ...outcome, first: at, last: at })) : zonesOf(outcomes);
  const labels = ({ name }: Zone): readonly string[] => [applyVocabulary(name, presenter)];
  const titles = ({ first }: Zone): readonly string[] => {
    const stop = stops[first] ?? "";
    return hasCells(track) ? [gripText({ ...row, value: stop }, played), valueText(track, stop, presenter)] : [];
  };
  const box = { ...span, y: span.y + (isInPicture ? 0 : GRIP_HEIGHT), height: stripHeightOf(track) };
  const formerBox = { ...box, y: box.y + box.height + 2, height: FORMER_HEIGHT };
  const beside = ({ x, y, width, height }: Box): Point => ({ x: x + width + 8, y: y + height / 2 });
  const name = nameOf(track, played);
  const spoken = (stop: ParameterValue, at: number): string =>
    `${valueText(track, stop, presenter)}: ${applyVocabulary(strip[at]?.name ?? "", presenter)}. ${at === chosen ? caption : ""}`;
  return [
    isNamedBeside(row) &&
      text({ x: box.x - 8, y: box.y + STRIP_HEIGHT / 2 }, name, { size: 14, bold: true, align: "end" }),
    stripMarks(zones(strip), box, chosen, labels, titles),
    former && [
      stripMarks(zones(former.strip ?? []), formerBox, -1, labels),
      text(beside(box), former.hadRule ? "without the rule" : "with the rule", NOTE),
      text(beside(formerBox), former.hadRule ? "with the rule" : "without the rule", NOTE),
    ],
    slider(
      { ...span, y: reach, height: box.y + box.height - reach },
      {
        label: name,
        parameter: String(rows.indexOf(row)),
        value,
        stops: stops.map((stop, at) => ({ value: stop, x: stopX(span, stops.length, at), text: spoken(stop, at) })),
        ...(!isInPicture && { track: span.y + GRIP_HEIGHT / 2, grip: gripText(row, played) }),
      },
    ),
  ];
}

const stopX = ({ x, width }: Box, count: number, at: number): number => x + ((at + 0.5) * width) / count;

function eventMark({ event }: EventTrack, at: Point): Marks {
  if (event.type !== "crash") return circle(at, 6, { fill: "bright" });
  return [circle(at, 11, { fill: "bright" }), path("M2-7l-6 8.5h4l-1.5 5.5 6-8.5h-4z", { ...at, fill: "paper" })];
}

/** The fraction of the width that lies after the break in the lanes. */
const LATER_SHARE = 0.25;
const NOTE_WIDTH = 100;

/** Lays out the handles from top to bottom, starting with the dragged event, whose lanes are `lanesHeight` tall. */
export function handleMarks(
  panel: HandlePanel,
  width: number,
  lanesHeight: number,
): { readonly marks: Marks; readonly height: number } {
  const { played, lanes } = panel;
  const rows = panel.rows.toSorted((a, b) => Number(b.track.kind === "event") - Number(a.track.kind === "event"));
  const names = rows.map((row) =>
    isNamedBeside(row) ? measureText(nameOf(row.track, played), { size: 14, bold: true }) : 0,
  );
  const left = Math.max(...names.map((each) => each + 10), lanes ? laneNamesWidth(lanes) : 0);
  const notes = rows.some(({ former }) => former) ? NOTE_WIDTH : 10;
  const right = width - Math.max(notes, lanes ? width * LATER_SHARE : 0);
  const spanAt = (y: number): Box => ({ x: left, y, width: right - left, height: 0 });
  const marks: Marks[] = [];
  let y = 0;
  for (const row of rows) {
    const { track, value } = row;
    const reach = y;
    const fits =
      !hasCells(track) && row.extent && row.extent[0] >= 0 && row.extent[1] <= width - (row.former ? NOTE_WIDTH : 0);
    const [start, to] = fits ? row.extent : [left, right];
    let from = start;
    if (lanes && track.kind === "event") {
      const { stops } = track;
      const first = Number(stops[0]);
      const last = Number(stops.at(-1));
      // The lanes begin a little before the strip, so that a dragged message never seems to travel in no time.
      const sentAt = lanes.messages.find(({ isDragged }) => isDragged)?.sentAt ?? first;
      const lead = clamp(first - sentAt, 0, (last - first) / 4);
      const extra = lead > 0 ? (lead / (last - first)) * (stops.length - 1) : 0;
      const xOf = (at: number): number => stopX(spanAt(y), stops.length + extra, at + extra);
      const range = [first - lead, last] as const;
      const box = { x: 0, y, width, height: lanesHeight };
      const frame: LaneFrame = { box, range, left: xOf(-extra), right: xOf(stops.length - 1) };
      const event = { x: xOf(stops.indexOf(value)), y: laneY(lanes, frame, track.event.node) };
      const messages = lanes.messages.filter(({ dueAt }) => dueAt >= first);
      marks.push(laneMarks({ ...lanes, messages }, frame, event), eventMark(track, event));
      y += lanesHeight;
      from += ((right - left) * extra) / (stops.length + extra);
    }
    marks.push(rowMarks(row, panel, { ...spanAt(y), x: from, width: to - from }, reach));
    y += heightOf(row);
  }
  return { marks, height: y };
}

/** The combined height of a stage's words, a handle's strip, and the lowest picture whose labels keep their size. */
const HEIGHT_WITHOUT_LANES = 464;
/** The range of distances between lanes, before their share of the stage's height is capped. */
const LANE_PITCH = { tight: 44, usual: 54 };

/** Returns the height that lanes need on a stage, or 0 if they would leave too little room for the picture. */
export function lanesHeightOn(stageHeight: number, lanes: number): number {
  const gaps = Math.max(lanes - 1, 1);
  const pitchIn = (height: number): number => (height - 30) / gaps;
  const spare = clamp(pitchIn(stageHeight - HEIGHT_WITHOUT_LANES), LANE_PITCH.tight, LANE_PITCH.usual);
  const pitch = Math.min(pitchIn(stageHeight * 0.27), spare);
  return pitch < 30 || stageHeight < 440 ? 0 : Math.round(30 + pitch * gaps);
}
