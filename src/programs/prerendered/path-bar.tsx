// The bar at the bottom of every screen of a session. It holds the navigation and the forward button.
import type { ComponentChildren, JSX } from "preact";
import { partOf, summariseParts } from "#reading/path/parts";
import { hasGuide, partTitle, type Path, type PathPart, type StepOutline } from "#reading/path/path";
import type { PathProgress } from "#reading/path/progress";
import { guideStep } from "#reading/path/steps";
import { Icon } from "#simulator/views/icon.tsx";

/** The forward button. Without `act`, it waits for the reader to do something else first. */
export interface Forward {
  readonly label: string;
  readonly act?: (() => void) | undefined;
  /** Whether a press moves down the same screen. */
  readonly scrolls?: boolean;
}

export const loadingForward: Forward = { label: "Loading…" };

interface BarProps {
  /** Undefined on the last screen. */
  readonly forward: Forward | undefined;
  /** The forward button's shortcut, as the user's system writes it. */
  readonly shortcut?: string | undefined;
  readonly children: ComponentChildren;
}

export const PathBar = ({ forward, shortcut, children }: BarProps): JSX.Element => (
  <nav class="path-bar" aria-label="Session">
    {children}
    {forward && <ForwardButton {...forward} shortcut={shortcut} />}
  </nav>
);

/** While it waits, the button stays focusable, so that a keyboard user does not lose their place. */
function ForwardButton({ label, act, scrolls, shortcut }: Forward & Pick<BarProps, "shortcut">): JSX.Element {
  // Ignore the second click of a double click, which would skip what the first one has revealed.
  const press = ({ detail }: MouseEvent): void => void (detail > 1 || act?.());
  return (
    <button
      type="button"
      class="path-forward"
      data-scrolls={scrolls || undefined}
      aria-disabled={!act}
      aria-keyshortcuts="Control+Enter Meta+Enter"
      title={shortcut ? `${label} (${shortcut})` : label}
      onClick={press}
    >
      <span>{label}</span>
      <Icon name="forward" />
    </button>
  );
}

/** The label of the forward button while there is more of the guide to read. */
export const readOnLabel = "Read on";

export const nextPartLabel = (step: StepOutline, path: Path): string => `Next: ${partTitle(partOf(step), path)}`;

interface PartsProps {
  readonly path: Path;
  readonly progress: PathProgress;
  readonly current: PathPart;
  readonly noteCount?: number;
  /** `first` is the step at which the part opens. */
  readonly press?: (part: PathPart, first: StepOutline) => void;
}

/** A button for each part of the path. Without a guide, the first leads to the session's own page. */
export function PartButtons({ path, progress, current, noteCount = 0, press }: PartsProps): JSX.Element {
  const needsFront = !path.isBarePaper && path.steps[0]?.part !== "guide";
  const parts = summariseParts(needsFront ? [guideStep, ...path.steps] : path.steps, progress);
  return (
    <div class="path-track">
      {parts.map(({ part, status, step }) => (
        <button
          key={part}
          type="button"
          class={`to-${part}`}
          aria-current={part === current ? "step" : undefined}
          onClick={() => press?.(part, step)}
        >
          {part === "guide" && !hasGuide(path) ? "Session" : partTitle(part, path)}
          {part === "ready" && noteCount > 0 && <small> {noteCount}</small>}
          {status === "done" && part !== current && <span class="visually-hidden">, done</span>}
        </button>
      ))}
    </div>
  );
}
