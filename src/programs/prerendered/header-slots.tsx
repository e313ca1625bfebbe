// The parts of a session's header that depend on the reader, by the slot of the page's HTML that each one fills.
import type { JSX } from "preact";
import { isSharedQuestionId } from "#reading/model/point-header";
import type { HeaderSlot } from "#reading/page/session-header";
import { pointsOf } from "#reading/path/path";
import { isStarted, type PathProgress } from "#reading/path/progress";
import { readyStep } from "#reading/path/steps";
import { type ChoiceProps, PaperChoice } from "./paper-choice";

export interface HeaderActions {
  readonly run: (command: "addToCalendar" | "moveSeason") => void;
  readonly declineSimulation: () => void;
  readonly discuss: () => void;
  readonly askGroup: () => void;
  readonly updateProgress: (change: (before: PathProgress) => PathProgress) => void;
}

interface SlotProps extends Omit<ChoiceProps, "choose"> {
  readonly progress: PathProgress;
  /** Whether the session has a meeting date. */
  readonly hasDate: boolean;
  /** Omitted for static HTML. */
  readonly actions?: HeaderActions;
}

/** Questions that were shared as notes are not in the page's HTML. The latest is shown, with a count of the others. */
function SharedQuestions({ path }: Pick<SlotProps, "path">): JSX.Element | null {
  const shared = pointsOf(path).filter(({ id }) => isSharedQuestionId(id));
  const latest = shared.at(-1);
  if (!latest) return null;
  return (
    <li>
      <button type="button" data-question={latest.id}>
        {latest.text}
      </button>{" "}
      <span>
        From {latest.by ?? "a member"}
        {shared.length > 1 && (
          <>
            , with{" "}
            <button type="button" class="link" data-question="">
              {shared.length - 1} more
            </button>
          </>
        )}
      </span>
    </li>
  );
}

export function headerSlots({ actions, hasDate, ...props }: SlotProps): Readonly<Record<HeaderSlot, JSX.Element>> {
  const link = (label: string, act: () => void): JSX.Element => (
    <button type="button" class="link" onClick={act}>
      {label}
    </button>
  );
  const choose = (chosen: readonly string[]): void =>
    actions?.updateProgress((before) => ({
      ...before,
      chosen,
      at: before.at === readyStep.id ? undefined : before.at,
    }));
  return {
    choice: <PaperChoice {...props} choose={choose} />,
    start: <>{`${isStarted(props.progress) ? "Continue" : "Start"} the session`}</>,
    ask: link("Ask the group", () => actions?.askGroup()),
    shared: <SharedQuestions path={props.path} />,
    decline: link("Remove it", () => actions?.declineSimulation()),
    actions: (
      <>
        {hasDate && link("Add to calendar", () => actions?.run("addToCalendar"))}
        {link(hasDate ? "Change the date" : "Set a date", () => actions?.run("moveSeason"))}
        {link("Lead the meeting", () => actions?.discuss())}
      </>
    ),
  };
}
