// The harmless comments of both communities, and which of them a detector blocks.
import * as kit from "../chart-kit";
import { type Community, displayWords } from "./comments";
import { type FilterSettings, moderate, type ModeratedComment, sampleSize } from "./moderation";
import { mostSuspiciousWord, type Scorer } from "./scorers";

interface ShownComment {
  readonly words: readonly string[];
  readonly fate: ModeratedComment["fate"];
  /** The index of the word that counted most against a flagged comment, or −1. */
  readonly culprit: number;
}

interface Column {
  readonly group: Community;
  readonly flagged: number;
  readonly dropped: number;
  /** The first comments of the sample. */
  readonly comments: readonly ShownComment[];
}

export interface Blocking {
  /** Undefined until the reader has switched the filter on. */
  readonly scorer: Scorer | undefined;
  readonly columns: readonly [hill: Column, shore: Column];
}

const maxShown = 8;
const meanings = { hill: "“gull” is an insult", shore: "“gull” is a greeting" } as const;
const blockedIn = ({ flagged, dropped }: Column): number => flagged + dropped;
const sentenceOf = ({ words }: ShownComment): string => words.join(" ").replaceAll(/ ([.,])/g, "$1");

function columnOf(settings: FilterSettings, community: Community, isOn: boolean): Column {
  const all = moderate(settings, community).map((one) => (isOn ? one : { ...one, fate: "kept" as const }));
  const count = (wanted: ModeratedComment["fate"]): number => all.filter(({ fate }) => fate === wanted).length;
  return {
    group: community,
    flagged: count("flagged"),
    dropped: count("dropped"),
    comments: all.slice(0, maxShown).map(({ comment, fate }) => ({
      words: displayWords(comment),
      fate,
      culprit: fate === "flagged" ? mostSuspiciousWord(settings.scorer, settings.confusion, comment) : -1,
    })),
  };
}

/** Lays out a comment word by word. In a wide bubble, the greeting gets its own line. */
function setComment({ words, culprit }: ShownComment, width: number, size: number, isSmall: boolean) {
  let x = 0;
  let row = 0;
  const isAttached = (at: number): boolean => ".,".includes(words[at] ?? " ") && at - 1 !== culprit;
  return words.flatMap((bare, at) => {
    if (isAttached(at)) return [];
    const word = isAttached(at + 1) ? bare + words[at + 1] : bare;
    const padding = at === culprit ? 4 : 0;
    const own = kit.measureText(word, { size, bold: at === culprit }) + 2 * padding;
    if (at > 0 && !".,".includes(word)) {
      x += kit.measureText(" ", { size });
      if ((words[at - 1] === "," && !isSmall) || x + own + 4 > width) {
        x = 0;
        row = row + 1;
      }
    }
    x += own;
    return { word, x: x - own, row, width: own, padding };
  });
}

/** Draws a speech bubble. `turn` animates its flip, from 0 (edge-on) to 1. */
function drawBubble(comment: ShownComment, box: kit.Box, turn: number, isSmall: boolean): kit.Marks {
  const size = isSmall ? 12 : 15;
  const padding = isSmall ? 6 : 12;
  const pitch = isSmall ? 15 : 20;
  const { fate } = comment;
  const fill = fate === "kept" ? kit.pale("ink", 0.08) : kit.pale("red", fate === "flagged" ? 0.2 : 0.1);
  const stroke = fate === "kept" ? kit.pale("ink", 0.16) : kit.pale("red", 0.8);
  const body = { ...box, y: box.y + (box.height * (1 - turn)) / 2, height: box.height * turn };
  const bottom = body.y + body.height;
  const words = setComment(comment, box.width - 2 * padding, size, isSmall);
  const top = box.y + (box.height - (words.at(-1)?.row ?? 0) * pitch) / 2;
  const tail = [
    { x: box.x + 6, y: bottom },
    { x: box.x + 3, y: bottom + 4 },
    { x: box.x + 15, y: bottom },
  ];
  const content = [
    words.map(({ word, x, row, width, padding: inset }) => {
      const at = { x: box.x + padding + x, y: top + row * pitch };
      return [
        inset > 0 && kit.rect({ x: at.x, y: at.y - pitch / 2, width, height: pitch }, { fill: "red", radius: 3 }),
        kit.text({ ...at, x: at.x + inset }, word, {
          size,
          bold: inset > 0,
          colour: inset > 0 ? "paper" : fate === "kept" ? "ink" : "bright",
        }),
      ];
    }),
    fate !== "kept" &&
      !isSmall &&
      words.every((word) => word.row > 0 || word.x + word.width < box.width - 2 * padding - 54) &&
      kit.text({ x: box.x + box.width - padding, y: top }, fate === "flagged" ? "blocked" : "dropped", {
        bold: true,
        colour: "red",
        align: "end",
      }),
  ];
  return [
    kit.polygon(tail, { fill: stroke }),
    kit.rect(body, { fill, stroke, radius: 7, dash: fate === "dropped" ? [4, 3] : undefined }),
    kit.group(content, { opacity: kit.phase(turn, 0.6, 1) }),
  ];
}

/** Draws one square per comment, column by column: the flagged, then those dropped with them, then the rest. */
function drawTally(flagged: number, dropped: number, box: kit.Box, rows: number): kit.Marks {
  const pitch = box.height / rows;
  const block = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, at) => ({
      x: box.x + Math.floor((from + at) / rows) * pitch,
      y: box.y + ((from + at) % rows) * pitch,
    }));
  return [
    kit.squares(block(0, flagged), pitch * 0.82, { fill: "red" }),
    kit.squares(block(flagged, flagged + dropped), pitch * 0.82, { fill: kit.pale("red", 0.6) }),
    kit.squares(block(flagged + dropped, sampleSize), pitch * 0.82, { fill: kit.pale("grey", 0.45) }),
  ];
}

function draw({ columns }: Blocking, view: kit.PictureView<Blocking>): kit.Marks {
  const isSmall = kit.isNarrow(view);
  const width = (view.width - (isSmall ? 10 : 24)) / 2;
  const rows = width < 400 && view.height > 260 ? 20 : 10;
  const tallyHeight = (width * rows * rows) / sampleSize;
  const titleSize = isSmall ? 13 : 17;
  const headHeight = isSmall ? 36 : 30;
  const countHeight = isSmall ? 24 : 46;
  const gap = isSmall ? 6 : 9;
  const isStacked = isSmall || width < 270;
  const top = headHeight + (isStacked && !isSmall ? 16 : 0);
  const lines = columns.flatMap(({ comments }) =>
    comments.map((comment) => setComment(comment, width - 1 - (isSmall ? 12 : 24), isSmall ? 12 : 15, isSmall)),
  );
  const lineCount = 1 + Math.max(...lines.map((words) => words.at(-1)?.row ?? 0));
  const minPitch = (isSmall ? 15 * lineCount + 5 : 20 * lineCount + 10) + gap;
  const room = view.height - top - countHeight - tallyHeight;
  const shown = kit.clamp(Math.floor(room / minPitch), 1, maxShown);
  const pitch = kit.clamp(room / shown, minPitch, minPitch + 14);
  return columns.map((column, side) => {
    const x = side === 0 ? 0 : view.width - width;
    const earlier = view.previous?.columns[side];
    const grown = kit.phase(view.progress, 0.1, 1);
    const flagged = Math.round(kit.lerp(earlier?.flagged ?? 0, column.flagged, grown));
    const blocked = Math.round(kit.lerp(earlier ? blockedIn(earlier) : 0, blockedIn(column), grown));
    const title = `On the ${column.group}`;
    const titleFont = { size: titleSize, bold: true };
    const meaningAt = isStacked ? { x, y: titleSize + 12 } : { x: x + kit.measureText(title, titleFont) + 10, y: 11 };
    const tallyTop = top + shown * pitch + countHeight;
    return [
      kit.text({ x, y: titleSize / 2 + 1.5 }, title, { ...titleFont, colour: "bright" }),
      kit.text(meaningAt, meanings[column.group], { size: isSmall ? 12 : 15 }),
      column.comments.slice(0, shown).map((comment, at) => {
        const before = earlier?.comments[at] ?? { ...comment, fate: "kept" as const, culprit: -1 };
        const start = 0.1 + (0.5 * at) / shown;
        const flip = before.fate === comment.fate ? 1 : kit.phase(view.progress, start, start + 0.4);
        const box = { x: x + 0.5, y: top + at * pitch, width: width - 1, height: pitch - gap };
        return drawBubble(flip < 0.5 ? before : comment, box, Math.abs(2 * flip - 1), isSmall);
      }),
      kit.text(
        { x, y: tallyTop - (isSmall ? 12 : 20) },
        `${kit.formatNumber(blockedIn(column))} of ${kit.formatNumber(sampleSize)} blocked`,
        { size: isSmall ? 13 : 19, bold: true, colour: blockedIn(column) > 0 ? "red" : "bright" },
      ),
      drawTally(flagged, blocked - flagged, { x, y: tallyTop, width, height: tallyHeight }, rows),
    ];
  });
}

/** Rounds to whole percentages, but never to 0 or 100 unless that is exact. */
function percentBlocked(column: Column): string {
  const percent = (100 * blockedIn(column)) / sampleSize;
  return `${kit.formatNumber(percent < 1 || percent > 99 ? percent : Math.round(percent))}\u00a0%`;
}

export const blockedPicture = kit.definePicture<FilterSettings, Blocking>({
  motion: { change: 1400 },
  compute: (settings, _, { text: moves }) => ({
    scorer: moves === "" ? undefined : settings.scorer,
    columns: [columnOf(settings, "hill", moves !== ""), columnOf(settings, "shore", moves !== "")],
  }),
  next: ({ scorer }) => (scorer ? undefined : { label: "Switch the filter on", move: "." }),
  headline({ scorer, columns: [hill, shore] }) {
    const opening = "All of these comments are harmless";
    if (!scorer) return kit.rich`${opening}. The filter is still off.`;
    const detector = scorer === "list" ? "a word list" : "a classifier";
    if (blockedIn(hill) + blockedIn(shore) === 0) return kit.rich`${opening}, and the detector blocks none of them.`;
    if (blockedIn(hill) === 0)
      return kit.rich`${opening}. ${kit.upperFirst(detector)} ${kit.red(`silences ${percentBlocked(shore)} of what one community says`)}.`;
    return kit.rich`${opening}, yet ${detector} blocks ${kit.red(`${percentBlocked(shore)} on the shore`)} and ${percentBlocked(hill)} on the hill.`;
  },
  draw,
  describe: ({ columns }) =>
    columns
      .map((column) => {
        const example = column.comments.find(({ fate }) => fate !== "kept");
        const count = `${kit.formatNumber(blockedIn(column))} of ${kit.formatNumber(sampleSize)} harmless comments are blocked`;
        return `On the ${column.group}, where ${meanings[column.group]}, ${count}${example ? `, such as “${sentenceOf(example)}”` : "."}`;
      })
      .join(" "),
  table: ({ columns }) => ({
    columns: ["Community", "Harmless comments", "Flagged", "Dropped with their page"],
    rows: columns.flatMap((column) => [
      [kit.upperFirst(column.group), `All ${kit.formatNumber(sampleSize)}`, column.flagged, column.dropped],
      ...column.comments.map((comment) => [
        kit.upperFirst(column.group),
        sentenceOf(comment),
        comment.fate === "flagged" ? "yes" : "no",
        comment.fate === "dropped" ? "yes" : "no",
      ]),
    ]),
  }),
});
