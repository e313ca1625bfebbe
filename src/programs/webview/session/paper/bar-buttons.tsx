// The start of a paper's toolbar, which the first page shows too before the rest of the screen has loaded.
import type { JSX } from "preact";
import { Icon } from "#simulator/views/icon.tsx";
import { Button } from "../../ui/button";

export const readingText = "Reading the PDF’s text…";

interface ContentsProps {
  readonly title: string;
  /** What is being waited for, which is shown in place of the title. */
  readonly work: string | undefined;
  readonly isOpen: boolean;
  readonly press: () => void;
}

export const ContentsButton = ({ title, work, isOpen, press }: ContentsProps): JSX.Element => (
  <>
    <button
      type="button"
      class="paper-title"
      title="Contents"
      aria-label={`Contents: ${title}`}
      aria-expanded={isOpen}
      onClick={press}
    >
      <Icon name="outline" />
      <span>{work === undefined && title}</span>
      <Icon name="down" />
    </button>
    {work !== undefined && <b role="status">{work}</b>}
  </>
);

/** A phone leaves the button out if it `isSpare`. */
export const NotesButton = ({
  isSpare,
  press,
}: {
  readonly isSpare: boolean;
  readonly press: () => void;
}): JSX.Element => (
  <Button
    variant="quiet"
    class={isSpare ? "list-notes spare" : "list-notes"}
    title="My summary and notes"
    onClick={press}
  >
    My notes
  </Button>
);
