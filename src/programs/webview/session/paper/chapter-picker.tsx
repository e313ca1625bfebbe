// Asks where a chapter is, if it was not found in the book. It stands above the pages, where a phone shows it too.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { type Chapter, chapterLabel } from "#reading/papers/books/chapter";
import { spansBetween } from "#reading/papers/books/find-chapter";
import { isSection, rangeEnds } from "#reading/papers/books/section-ranges";
import type { ChapterChoice } from "../../pdf/book-memory";
import type { ChapterQuestion } from "../../pdf/open-chapter";
import type { PaperController } from "../../pdf/paper-controller";
import { Button } from "../../ui/button";
import { announce } from "../../ui/status";
import { Select } from "../../ui/select";

interface Props {
  readonly paper: PaperController;
  readonly chapter: Chapter;
  readonly question: ChapterQuestion;
}

const nameOf = (number: string): string => `${isSection(number) ? "section" : "chapter"} ${number}`;

/** Goes one level deeper than the number, because the outline may start with the book's parts. */
const optionsFor = (number: string, outline: ChapterQuestion["outline"]) => [
  { id: "-1", title: `Which heading is ${nameOf(number)}?` },
  ...outline.flatMap(({ title, depth }, index) =>
    depth <= number.split(".").length ? { id: String(index), title: "\u2003".repeat(depth) + title } : [],
  ),
];

export function ChapterPicker({ paper, chapter, question: { outline, found, choice } }: Props): JSX.Element {
  const { chapterPages } = paper.state;
  const [indexes, setIndexes] = useState(found);
  const [isAsking, setAsking] = useState(!chapterPages);
  const label = chapterLabel(chapter);
  const numbers = outline.length === 0 ? [] : rangeEnds(chapter.ranges);
  const answer = (chosen: ChapterChoice): void => {
    if (!choice.set(chosen)) return announce("This was not saved, because this browser’s storage is disabled or full.");
    paper.actions.focus();
    void paper.load();
  };
  const open = (): void =>
    spansBetween(outline, chapter, indexes)
      ? answer(indexes)
      : announce(numbers.length > 1 ? "Choose each heading, in the book’s order." : "Choose a heading first.");
  if (!isAsking)
    return (
      <p class="chapter-picker meta">
        {label}: you chose {chapterPages?.headings[0] ? `“${chapterPages.headings[0].title}”` : "the whole file"}.
        <Button variant="link" onClick={() => setAsking(true)}>
          Change…
        </Button>
      </p>
    );
  return (
    <div class="chapter-picker banner" role="group" aria-label="Find the chapter">
      <p role="status">
        {label}
        {chapter.name && ` (${chapter.name})`} could not be found in this PDF.
      </p>
      {numbers.map((number) => (
        <Select
          key={number}
          aria-label={`Heading of ${nameOf(number)}`}
          value={String(indexes[number] ?? -1)}
          options={optionsFor(number, outline)}
          choose={(id) => setIndexes({ ...indexes, [number]: Number(id) })}
        />
      ))}
      {numbers.length > 0 && (
        <Button variant="primary" onClick={open}>
          Open there
        </Button>
      )}
      <Button variant="link" onClick={() => answer("all")}>
        Read the whole file
      </Button>
      <Button variant="link" onClick={paper.actions.chooseFile}>
        Choose another PDF…
      </Button>
    </div>
  );
}
