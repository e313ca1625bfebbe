// Orders My papers by when the reader last worked on them.
import type { SessionEntry } from "../library/catalogue";
import { compareDescending, lastWritten, type NoteIndex } from "./note-index";

/** The latest note or addition comes first. Opening a paper does not count, so that a click moves no row. */
export async function recentFirst(
  papers: readonly SessionEntry[],
  notes: Pick<NoteIndex, "annotated">,
): Promise<readonly SessionEntry[]> {
  const written = new Map((await notes.annotated(papers)).map((each) => [each.entry, lastWritten(each.notes)]));
  return papers
    .map((entry) => {
      const added = entry.pdf?.added ?? "";
      const noted = written.get(entry) ?? "";
      return { entry, time: noted > added ? noted : added };
    })
    .toSorted((one, other) => compareDescending(one.time, other.time))
    .map(({ entry }) => entry);
}
