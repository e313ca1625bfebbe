// The content of a row in a paper's outline.
import type { JSX } from "preact";
import { capitalise, formatCount } from "#base/text";
import type { ReadStep } from "#reading/path/path";
import { Icon } from "#simulator/views/icon.tsx";

interface Props extends Pick<ReadStep, "number" | "title"> {
  readonly depth: ReadStep["depth"] | undefined;
  readonly isDone: boolean;
  readonly noteCount: number;
}

export const SectionLabel = ({ number, title, depth = "read", isDone, noteCount }: Props): JSX.Element => (
  <>
    <span class="section-number">{number}</span> <span>{capitalise(title ?? `section ${number}`)}</span>{" "}
    {noteCount > 0 && <span class="note-count">{formatCount(noteCount, "note")}</span>}
    {isDone ? (
      <span role="img" aria-label="done">
        <Icon name="tick" />
      </span>
    ) : (
      depth !== "read" && <span class="read-depth">{depth}</span>
    )}
  </>
);
