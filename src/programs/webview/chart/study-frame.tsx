// The components around a chart simulation (a "study"): its header and its headline.
import type { ComponentChildren, JSX } from "preact";
import { groupFindings } from "#simulator/lab-kit/charts/study-parts";
import { themeColour } from "#simulator/views/draw/colours";
import { plainText, type RichText, spansOf } from "#simulator/views/draw/rich-text";
import { ActTabs, SimulationName } from "../player/frame/parts";
import { RunsMenu } from "../player/frame/runs-menu";
import { changedSettings, matchesFinding, type StudyState } from "./study-state";
import type { ComputedDrawing } from "./use-drawings";

/** A headline that was withheld for a shorter animation would only flicker. */
const BRIEF_MOTION_MS = 1000;

/**
 * Returns the headline above a table: the finding's claim or, if the user has changed settings, a list of the changes.
 */
export const claimOf = (state: StudyState): string =>
  matchesFinding(state) ? state.finding.claim : `Your settings: ${changedSettings(state).join(" · ")}`;

/** A headline longer than this many characters uses a smaller font. */
const longHeadline = 135;

interface HeadlineProps {
  readonly text: RichText;
  /** Keeps screen readers from announcing values that are still being refined. */
  readonly isBusy: boolean;
  /** Hides the text, but keeps its room. */
  readonly isPending?: boolean;
}

/** Withholds a result until the animation that leads to it has ended. */
export function headlineOf({ drawing, motion, run }: ComputedDrawing, isMoving: boolean): HeadlineProps {
  const interim = isMoving ? drawing?.interim : undefined;
  return {
    text: interim ?? drawing?.headline ?? "",
    isBusy: run.share !== undefined,
    isPending: isMoving && interim === undefined && (motion?.durationMs ?? 0) > BRIEF_MOTION_MS,
  };
}

export const StudyHeadline = ({ text, isBusy, isPending }: HeadlineProps): JSX.Element => (
  <p
    class={["study-headline", plainText(text).length > longHeadline && "is-long", isPending && "pending"]
      .filter(Boolean)
      .join(" ")}
    aria-live="polite"
    aria-atomic="true"
    aria-busy={isBusy}
  >
    <TintedText text={text} />
  </p>
);

export const TintedText = ({ text }: { readonly text: RichText }): JSX.Element => (
  <>
    {spansOf(text).map((span) => {
      // Keep each number on the same line as its unit.
      const words = span.text.replaceAll(/(?<=\d) (?=%|m?s\b)/g, "\u00a0");
      return span.colour ? <span style={{ "--tinted": themeColour(span.colour) }}>{words}</span> : words;
    })}
  </>
);

interface HeaderProps {
  readonly state: StudyState;
  readonly goTo: (finding: string) => void;
  /** Which acts the reader has finished. */
  readonly done: Readonly<Record<"lesson" | "goal", boolean>>;
  readonly listsRuns: boolean;
  /** The ⋯ menu. */
  readonly children: ComponentChildren;
}

/** A finding belongs to the first act, like a protocol's free play. */
export function StudyHeader({ state: { host, finding }, goTo, done, listsRuns, children }: HeaderProps): JSX.Element {
  const { acts } = host;
  const runs = Object.entries(groupFindings(host)).flatMap(([group, findings]) =>
    findings.map(({ id, title }) => ({ title, group, isCurrent: id === finding.id, choose: () => goTo(id) })),
  );
  return (
    <div class="lab-header">
      <SimulationName title={host.title} />
      {acts && (
        <ActTabs
          acts={[
            {
              title: "Make it work",
              isCurrent: finding.id !== acts.goal,
              isDetour: finding.id !== acts.lesson,
              isDone: done.lesson,
              choose: () => goTo(acts.lesson),
            },
            {
              title: "Break it",
              isCurrent: finding.id === acts.goal,
              isDone: done.goal,
              choose: () => goTo(acts.goal),
            },
          ]}
        />
      )}
      {listsRuns && runs.length > 1 && <RunsMenu runs={() => runs} />}
      {children}
    </div>
  );
}
