// Filters a list of notes by words, tags and colours.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { type AnnotationFilter, colourOf } from "#reading/notes/annotation-list";
import { highlightColours } from "#reading/model/note";
import type { Note } from "#programs/wire/note";

export const noFilter: AnnotationFilter = { query: "", colours: [] };

interface FilterProps {
  readonly notes: readonly Note[];
  readonly filter: AnnotationFilter;
  readonly setFilter: (filter: AnnotationFilter) => void;
  readonly takesFocus?: boolean;
}

export function NoteFilter({ notes, filter, setFilter, takesFocus }: FilterProps): JSX.Element {
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => void (takesFocus && field.current?.focus()), []);
  // A chosen colour stays on offer after its last note has gone, so that it can be switched off.
  const colours = highlightColours.filter(
    (colour) => filter.colours.includes(colour) || notes.some((note) => colourOf(note) === colour),
  );
  return (
    <div class="note-filter">
      <input
        ref={field}
        type="search"
        aria-label="Filter notes"
        placeholder="Filter by word or #tag"
        value={filter.query}
        onInput={({ currentTarget }) => setFilter({ ...filter, query: currentTarget.value })}
      />
      {(colours.length > 1 || filter.colours.length > 0) &&
        colours.map((colour) => {
          const others = filter.colours.filter((each) => each !== colour);
          const isOn = filter.colours.includes(colour);
          return (
            <input
              key={colour}
              type="checkbox"
              class={`swatch colour-${colour}`}
              aria-label={`Only ${colour}`}
              title={`Only ${colour}`}
              checked={isOn}
              onChange={() => setFilter({ ...filter, colours: isOn ? others : [...others, colour] })}
            />
          );
        })}
    </div>
  );
}
