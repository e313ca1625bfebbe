// Shows the area of a page that a note is on, or the formulas that it quotes.
import type { JSX } from "preact";
import type { Note } from "#reading/model/note";
import type { PaperController } from "../pdf/paper-controller";
import { useStore } from "../platform/store";
import { useLoaded } from "../ui/use-loaded";

export function AreaPicture({
  paper,
  note,
}: {
  readonly paper: PaperController;
  readonly note: Note;
}): JSX.Element | null {
  const { content } = useStore(paper.store);
  const { value: url } = useLoaded(
    () => paper.notes.pictureOf(note),
    `${note.id} ${note.citation?.picture} ${content !== undefined}`,
  );
  const isArea = note.citation?.area !== undefined;
  const name = isArea ? "An area of the page" : "The formula as it is printed";
  if (!url) return isArea ? <i>{name}</i> : null;
  // A formula is drawn at three pixels per point, and is shown at about the size of the text around it.
  return <img class="area-picture" src={url} srcset={isArea ? undefined : `${url} 2x`} alt={name} />;
}
