// Draws a sentence as it is written: the parrot and its words, then either the words that may come next or the pages
// that the finished sentence is found on, and the shelves of training pages.
import * as kit from "../chart-kit";
import { drawBird } from "./bird";
import { droppedCount } from "./filtered-picture";
import { drawPageCard } from "./page-cards";
import { hueOf, pageSources } from "./page-sources";
import { bottomOf, serif } from "./sentence-view";
import { joinWords } from "./stitching";
import { CHOICES_MAX, isRemoved, shelfMove, starts, wordMove, type Writing } from "./writing";

export interface LessonPicture extends Writing {
  /** Whether a click takes a shelf away. */
  readonly offersShelves: boolean;
}

const LABEL = { size: 13 } as const;
const ROWS = 6;
const GAP = 4;
/** The share of the animation in which the parrot writes. */
const WRITING_END = 0.8;

function setTiles(words: readonly string[], size: number, room: kit.Box): readonly kit.Box[] {
  const height = Math.round(size * 1.55);
  let { x, y } = room;
  return words.map((word) => {
    const width = kit.measureText(word, serif(size)) + size * 0.55;
    if (x + width > room.x + room.width) {
      x = room.x;
      y += height + GAP;
    }
    const tile = { x, y, width, height };
    x += width + GAP;
    return tile;
  });
}

/** The words that the parrot remembers are outlined, and the others have faded. */
function drawSentence(
  { words, scraps, context, isComplete, latest }: Writing,
  room: kit.Box,
  progress: number,
): kit.Marks {
  const all = isComplete ? words : [...words, " ? "];
  const size = [26, 23, 20, 17, 15].find((each) => bottomOf(setTiles(all, each, room).at(-1)) <= bottomOf(room)) ?? 12;
  const slack = bottomOf(room) - bottomOf(setTiles(all, size, room).at(-1));
  const hues = scraps.flatMap((scrap) => scrap.words.map(() => hueOf(scrap)));
  const isWriting = latest?.kind === "finish" && progress < WRITING_END;
  const count = isWriting ? Math.floor(kit.lerp(latest.from, words.length, progress / WRITING_END)) : words.length;
  const remembered = isWriting ? 2 : context.length;
  return setTiles(all, size, { ...room, y: room.y + Math.max(slack / 2, 0) })
    .slice(0, count + 1)
    .map((tile, at) => {
      const centre = kit.centreOf(tile);
      const font = { ...serif(size), align: "middle" } as const;
      if (at === count)
        return [
          kit.rect(tile, { stroke: "muted", dash: [3, 3], radius: 5 }),
          kit.text(centre, "?", { ...font, colour: "muted" }),
        ];
      const hue = hues[at] ?? "grey";
      const isRemembered = at >= count - remembered;
      const isFaded = remembered > 0 && !isRemembered;
      return [
        kit.rect(tile, {
          fill: kit.pale(hue, isFaded ? 0.12 : 0.3),
          stroke: isRemembered ? hue : undefined,
          weight: 2,
          radius: 5,
        }),
        kit.text(centre, words[at] ?? "", { ...font, colour: isFaded ? "muted" : "bright" }),
      ];
    });
}

const heading = (box: kit.Box, words: string): kit.Mark =>
  kit.text({ x: box.x, y: box.y + 8 }, words, { ...LABEL, bold: true });

/** Each word is a button, filled in proportion to its count on each shelf. */
function drawChoices({ choices, context, shelves }: Writing, box: kit.Box, pointed: string | undefined): kit.Marks {
  const shown = choices.slice(0, CHOICES_MAX);
  const [first] = shown;
  if (!first) return undefined;
  const columns = Math.ceil(shown.length / ROWS);
  const rows = Math.ceil(shown.length / columns);
  const across = (box.width + GAP) / columns;
  const pitch = Math.min((box.height - 22) / rows, 46);
  const size = across < 130 || pitch < 28 ? 15 : 18;
  return [
    heading(box, `What followed “${joinWords(context)}”`),
    kit.text(
      { x: box.x + box.width, y: box.y + 8 },
      choices.length > shown.length ? `top ${shown.length} of ${choices.length}` : "times read",
      { ...LABEL, colour: "muted", align: "end" },
    ),
    shown.map(({ word, counts, count }, index) => {
      const cell = {
        x: box.x + Math.floor(index / rows) * across,
        y: box.y + 22 + (index % rows) * pitch,
        width: across - GAP,
        height: pitch - GAP,
      };
      const y = cell.y + cell.height / 2;
      const unit = cell.width / first.count;
      const hues = shelves.map(({ source }) => pageSources[source].hue);
      const move = wordMove(index);
      const sources = shelves.filter((_, shelf) => counts[shelf] !== 0).map(({ source }) => pageSources[source].title);
      return [
        hues.map(
          (hue, shelf) =>
            counts[shelf] !== 0 &&
            kit.rect(
              { ...cell, x: cell.x + unit * kit.sum(counts.slice(0, shelf)), width: unit * (counts[shelf] ?? 0) },
              { fill: kit.pale(hue, 0.3), radius: 5 },
            ),
        ),
        kit.rect(cell, {
          stroke: hues[counts.indexOf(Math.max(...counts))],
          weight: pointed === move ? 2.5 : 1,
          radius: 5,
        }),
        kit.text({ x: cell.x + 8, y }, word === "." ? "(full stop)" : word, { ...serif(size), colour: "bright" }),
        kit.text({ x: cell.x + cell.width - 6, y }, `${count}`, { ...LABEL, align: "end" }),
        kit.target(move, cell, `“${word}”, read ${kit.formatCount(count, "time")} (${sources.join(", ")})`, move),
      ];
    }),
  ];
}

/** Quotes the pages of the scraps that follow the start, as many as fit. */
function drawPages({ scraps, start }: Writing, box: kit.Box): kit.Marks {
  const rows = Math.floor((box.height - 22) / 58);
  const given = starts[start]?.split(" ").length ?? 0;
  const isWritten = (at: number): boolean => scraps.slice(0, at + 1).flatMap(({ words }) => words).length > given;
  const quoted = [...scraps.entries()].filter(([at]) => isWritten(at)).slice(-rows);
  const pitch = Math.min((box.height - 22) / quoted.length, 84);
  return [
    heading(box, "Where it has read these words"),
    quoted.map(([at, scrap], row) =>
      drawPageCard(
        scrap,
        scraps[at + 1]?.overlap ?? 0,
        { ...box, y: box.y + 22 + row * pitch, height: pitch - GAP },
        15,
      ),
    ),
  ];
}

/** Each page is a spine on its shelf. */
function drawShelves(writing: LessonPicture, box: kit.Box, view: kit.ChartView): kit.Marks {
  const across = (box.width + 10) / writing.shelves.length;
  return writing.shelves.map((shelf, at) => {
    const { title, hue } = pageSources[shelf.source];
    const cell = { ...box, x: box.x + at * across, width: across - 10 };
    const base = bottomOf(cell) - 33;
    const pitch = cell.width / shelf.dropped.length;
    const kept = shelf.dropped.length - droppedCount(shelf);
    const move = shelfMove(at);
    const verb = isRemoved(writing, at) ? "Put back" : "Take away";
    const count = kept === shelf.dropped.length ? `${kept} pages` : `${kept} of ${shelf.dropped.length} left`;
    const font = { ...LABEL, bold: true, colour: hue };
    return [
      shelf.dropped.map((isDropped, page) => {
        const top = cell.y + ((page * 7) % 5);
        return kit.rect(
          { x: cell.x + page * pitch, y: top, width: pitch * 0.75, height: base - top },
          { fill: isDropped ? kit.pale("ink", 0.08) : hue },
        );
      }),
      kit.line({ x: cell.x, y: base }, { x: cell.x + cell.width, y: base }, { stroke: "ink", weight: 2 }),
      kit.text(
        { x: cell.x, y: base + 11 },
        kit.firstFitting([title, kit.upperFirst(shelf.source)], cell.width, font),
        font,
      ),
      kit.text({ x: cell.x, y: base + 26 }, view.pointed === move ? verb : count, { ...LABEL, colour: "muted" }),
      writing.offersShelves && kit.target(move, cell, `${verb} the ${title.toLowerCase()} (${count})`, move),
    ];
  });
}

export function drawWriting(writing: LessonPicture, view: kit.ChartView): kit.Marks {
  const width = view.width - 4;
  const perch = kit.clamp(view.height * 0.25, 90, 140);
  const bird = drawBird({ x: 0, y: perch - 4 }, Math.min(perch - 6, width * 0.2));
  const shelfHeight = kit.clamp(view.height * 0.14, 48, 70);
  const middle = { x: 2, y: perch + 6, width, height: view.height - perch - shelfHeight - 12 };
  const opacity = writing.latest?.kind === "finish" ? kit.phase(view.progress, WRITING_END, 1) : 1;
  return [
    bird.marks,
    drawSentence(
      writing,
      { x: bird.width + 10, y: 2, width: width - bird.width - 10, height: perch - 2 },
      view.progress,
    ),
    writing.isComplete
      ? kit.group(drawPages(writing, middle), { opacity })
      : drawChoices(writing, middle, view.pointed),
    drawShelves(writing, { x: 2, y: view.height - shelfHeight, width, height: shelfHeight }, view),
  ];
}
