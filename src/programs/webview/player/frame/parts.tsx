// The controls that protocols and charts share, so that each has one look and one place.
import type { JSX } from "preact";
import { Icon } from "#simulator/views/icon.tsx";
import { shortTitle } from "#simulator/views/presenter";
import { Button, IconButton } from "../../ui/button";

/** Shows the title up to its colon. Screen readers get all of it, as the heading. */
export const SimulationName = ({ title }: { readonly title: string }): JSX.Element => (
  <>
    <h1 class="visually-hidden">{title}</h1>
    <b class="simulation-name" title={title} aria-hidden="true">
      {shortTitle(title)}
    </b>
  </>
);

export interface ActTab {
  readonly title: string;
  readonly isCurrent: boolean;
  /** Whether the act is current, but shows a run other than its own, to which pressing it leads. */
  readonly isDetour?: boolean;
  readonly isDone: boolean;
  readonly choose: () => void;
}

export const ActTabs = ({ acts }: { readonly acts: readonly ActTab[] }): JSX.Element => (
  <nav class="acts" aria-label="Acts">
    {acts.map(({ title, isCurrent, isDetour, isDone, choose }) => (
      <button
        key={title}
        type="button"
        aria-current={isCurrent ? "step" : undefined}
        onClick={() => (isCurrent && !isDetour) || choose()}
      >
        {title}
        {isDone && <Icon name="tick" />}
        {isDone && <span class="visually-hidden"> (done)</span>}
      </button>
    ))}
  </nav>
);

export const LessonProgress = ({ made, count }: { readonly made: number; readonly count: number }): JSX.Element => (
  <span class="move-dots" role="img" aria-label={`${made} of ${count} moves made`}>
    {Array.from({ length: count }, (_, at) => (
      <i class={at < made ? "is-made" : ""} />
    ))}
  </span>
);

interface UndoProps {
  readonly undo: (() => void) | undefined;
  readonly startOver: (() => void) | undefined;
}

/** The end of the bottom bar. A button without a handler is disabled, and keeps its place. */
export const UndoButtons = ({ undo, startOver }: UndoProps): JSX.Element => (
  <>
    <Button variant="quiet" aria-disabled={!undo} onClick={() => undo?.()}>
      Undo
    </Button>
    <IconButton name="Start over" icon="replay" press={() => startOver?.()} off={!startOver} />
  </>
);
