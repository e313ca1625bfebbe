// The lesson, whose stops are in `lesson-stops.ts`, and the goal of steering one sentence across three shelves.
import * as kit from "../chart-kit";
import { stops } from "./lesson-stops";
import { drawWriting, type LessonPicture } from "./lesson-view";
import { latestWords, listOf, outlook, quoted, sourcesOf } from "./narration";
import type { Settings } from "./settings";
import { scrapTable } from "./stitched-picture";
import {
  blockedWord,
  filterMove,
  finishMove,
  isMove,
  startMove,
  starts,
  storySeed,
  tortoiseMove,
  wordMoves,
  writeSentence,
  type Writing,
} from "./writing";

type Frame = LessonPicture & kit.LessonFrame;

const GOAL_SOURCES = 3;
const goalStart = startMove(starts.indexOf("put the cake"));

const handOver = { label: "Hand over to the parrot", move: finishMove };
const unblock = { label: `Unblock “${blockedWord}”`, move: filterMove };
const newStart = ({ start }: Writing): kit.NextMove => ({
  label: "New sentence",
  move: startMove((start + 1) % starts.length),
});

function detour(writing: Writing) {
  const [title, text] = latestWords(writing);
  const others = [handOver, writing.isFiltered ? unblock : newStart(writing)];
  return { title, paragraphs: [text], others };
}

const lessonFrame = (input: string, seed: number): Frame => ({
  ...kit.lessonFrameOf({ stops, isMove, detour, play: (moves) => writeSentence(moves, seed) }, input),
  offersShelves: true,
});

function goalFrame(moves: string, seed: number): Frame {
  const writing = writeSentence(goalStart + moves, seed);
  const frame = { ...writing, offersShelves: false };
  const sources = sourcesOf(writing);
  const others = [newStart(writing)];
  if (writing.isComplete && sources.length >= GOAL_SOURCES) {
    const text = kit.rich`Your sentence wanders through the ${listOf(sources)}. Each word may follow the two before it, and the parrot checks nothing more.`;
    return { ...frame, text, card: { title: "Fluent at every step, and about nothing", status: "won", others } };
  }
  if (writing.isComplete)
    return {
      ...frame,
      text: kit.rich`The sentence is over, and it drew only on the ${listOf(sources)}.`,
      card: { title: "Not this time", status: "lost", others },
    };
  const text =
    moves !== ""
      ? kit.rich`So far, ${`${sources.length} of ${GOAL_SOURCES}`} shelves: the ${listOf(sources)}. ${outlook(writing)}`
      : kit.rich`Each word has the colour of the shelf that it is found on. Choose words until the sentence has three colours, and then finish it.`;
  const hint =
    "Shelves meet at little words, such as “on the” and “to the”. Put the cake on a ferry, and see where it can go.";
  return { ...frame, text, card: { title: "Lead one sentence across three shelves", status: "open", others, hint } };
}

const written = (frameOf: (moves: string, seed: number) => Frame) =>
  kit.definePicture<Settings, Frame>({
    seed: storySeed,
    ignoresSettings: true,
    isFluid: true,
    isGame: true,
    motion: { change: 1500 },
    compute: (_, seed, { text }) => frameOf(text, seed),
    next: ({ next }) => next,
    card: ({ card }) => card,
    interim: ({ latest }) => (latest?.kind === "finish" ? "The parrot is drawing lots…" : undefined),
    headline: ({ text }) => text,
    draw: drawWriting,
    describe: ({ words, isComplete }) => `The sentence${isComplete ? "" : " so far"}: ${quoted(words)}`,
    table: ({ choices, scraps }) =>
      choices.length === 0
        ? scrapTable(scraps)
        : { columns: ["Next word", "Count"], rows: choices.map(({ word, count }) => [word, count]) },
  });

export const lessonFindings: Readonly<Record<string, kit.Finding<Settings>>> = {
  lesson: {
    title: "Be the parrot",
    claim: "The parrot only counts what follows what, so a filter on its pages changes what it can say.",
    picture: written(lessonFrame),
    holds: () =>
      writeSentence(tortoiseMove, storySeed).words.includes(blockedWord) &&
      !writeSentence(filterMove + tortoiseMove, storySeed).words.includes(blockedWord),
  },
  patchwork: {
    title: "One sentence across three shelves",
    claim: "A sentence can wander through three kinds of page, although the parrot has read any three words in a row.",
    picture: written(goalFrame),
    holds: () =>
      goalFrame(wordMoves(goalStart, "on the ferry to the family .").slice(goalStart.length), storySeed).card.status ===
      "won",
  },
};
