// The notes on those paragraphs of the guide that cite the section being read.
import type { JSX } from "preact";
import { memoize } from "#base/maps";
import { stepAt } from "#reading/path/guide-passages";
import type { Note } from "#programs/wire/note";
import { visibleNotes } from "../../notes/notes-state";
import { useStore } from "../../platform/store";
import type { PaperProps } from "../step-props";
import { guidePassageOf, ListedNote } from "./listed-note";

/** A passage may run on into the next paragraph, so only its start is looked for. */
const openingLength = 40;
const unspaced = (text: string): string => text.replaceAll(/\s+/g, "");

/** Returns the links to a paper in the paragraph that a note is on. */
const citationsBeside = memoize((note: Note): readonly HTMLElement[] => {
  const opening = unspaced(guidePassageOf(note) ?? "").slice(0, openingLength);
  if (opening === "") return [];
  const blocks = [...document.querySelectorAll("#guide [data-block]")].filter(({ textContent }) =>
    unspaced(textContent).includes(opening),
  );
  const before = unspaced(note.target.quote?.prefix ?? "").slice(-openingLength / 4);
  const block = blocks.find(({ textContent }) => unspaced(textContent).includes(before + opening)) ?? blocks[0];
  return [...(block?.querySelectorAll<HTMLElement>("a[data-paper][data-place]") ?? [])];
});

export function GuideNotes({ paper, host, reading, step }: PaperProps): JSX.Element | null {
  const citesStep = ({ dataset }: HTMLElement): boolean =>
    dataset["paper"] === reading.id && stepAt(dataset["place"] ?? "", reading.steps)?.id === step.id;
  const notes = visibleNotes(useStore(paper.notes.service)).filter(
    (note) => !note.citation && citationsBeside(note).some(citesStep),
  );
  if (notes.length === 0) return null;
  return (
    <ol class="listed-notes" aria-label="My notes on the guide">
      {notes.map((note) => (
        <ListedNote key={note.id} {...{ note, paper, host }} list="section" />
      ))}
    </ol>
  );
}
