// Outlines the areas that have notes. Only the corner takes clicks, so that the text inside can still be selected.
import type { JSX } from "preact";
import type { PdfBox } from "#reading/model/pdf-box";
import type { Note } from "#programs/wire/reader";
import type { Marker } from "../../notes/note-highlights";
import { noteKindLabels } from "../../notes/note-kinds";
import { boxStyle } from "../../platform/html-element";
import type { PaperViewer } from "../viewer";

export interface AreaMark {
  /** Undefined while the note is still a draft. */
  readonly id: string | undefined;
  readonly kind: Note["kind"];
  readonly colour: Marker;
  /** Set if the area is only a guess at where the note belongs. */
  readonly isChanged: boolean;
  readonly page: number;
  readonly area: PdfBox;
}

interface Props {
  readonly areas: readonly AreaMark[];
  readonly viewer: PaperViewer;
  readonly reveal: (id: string) => void;
}

export const AreaMarks = ({ areas, viewer, reveal }: Props): JSX.Element => (
  <>
    {areas.flatMap(({ id, kind, colour, isChanged, page, area }) => {
      const label = `Show the ${noteKindLabels[kind].toLowerCase()} on this area`;
      return viewer.map.rectangles(page, area).map((box, index) => (
        <div class={`area-mark colour-${colour}${isChanged ? " changed" : ""}`} style={boxStyle(box)}>
          {id !== undefined && index === 0 && (
            <button type="button" class="primary" aria-label={label} title={label} onClick={() => reveal(id)} />
          )}
        </div>
      ));
    })}
  </>
);
