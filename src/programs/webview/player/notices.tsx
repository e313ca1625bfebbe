// Messages at the top of the card: the progress of background work, and notices about the run.
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Button, IconButton } from "../ui/button";
import { compareWithReplacedRun } from "./compare/comparing";
import { seek } from "./state/moves";
import { type Notice, type PlayerState, type SetState, type StateProps, runView } from "./state/player-state";
import { cancelBackgroundWork, advanceBackgroundWork } from "./state/work";

export const Notices = (props: StateProps): JSX.Element => (
  <div class="notices">
    <WorkBar state={props.state} setState={props.setState} />
    {props.state.notice && <NoticeBar {...props} notice={props.state.notice} />}
  </div>
);

function NoticeBar({ notice, setState }: StateProps & { readonly notice: Notice }): JSX.Element {
  const { text, step, undo } = notice;
  return (
    <div class="notice" role="status">
      <span>{text}</span>
      <UnplayedSteps steps={notice.unplayed ?? []} />
      <span class="notice-actions">
        {step !== undefined && (
          <Button
            variant="link"
            onClick={() => setState((prev) => ({ ...seek(prev, step), notice: prev.notice, view: runView }))}
          >
            {`Go to step ${step}`}
          </Button>
        )}
        {undo && (
          <>
            <Button
              variant="link"
              title="Compare this run with the previous one (C)"
              onClick={() => setState(compareWithReplacedRun)}
            >
              Compare
            </Button>
            <Button variant="link" title="Return to the previous run" onClick={() => setState(() => undo)}>
              Restore
            </Button>
          </>
        )}
        <IconButton name="Dismiss" icon="close" press={() => setState((prev) => ({ ...prev, notice: undefined }))} />
      </span>
    </div>
  );
}

const UnplayedSteps = ({ steps }: { readonly steps: readonly string[] }): JSX.Element | null =>
  steps.length === 0 ? null : (
    <details class="notice-steps">
      <summary>The remaining steps</summary>
      <pre tabIndex={0}>{steps.join("\n")}</pre>
    </details>
  );

function WorkBar({ state: { work, length }, setState }: StateProps): JSX.Element | null {
  if (!work) return null;
  const number = (count: number): string => count.toLocaleString("en");
  return (
    <div class="work-bar">
      <progress aria-label="Preparing" value={length} max={work.to} />
      <span>{`Preparing: ${number(length)} of ${number(work.to)} steps`}</span>
      <Button variant="link" onClick={() => setState(cancelBackgroundWork)}>
        Cancel
      </Button>
    </div>
  );
}

/**
 * The duration of a slice of work and of the pause after it, in milliseconds. This leaves time for the rest of a frame.
 */
const SLICE_MS = 8;
/** The number of steps between two checks of the clock. */
const STEPS_PER_CHECK = 50;
/**
 * The interval between state updates, in milliseconds. If every slice caused a render, the JavaScript engine would
 * treat rendered objects as long-lived, like the simulation states created alongside them, and collecting them would
 * make scrubbing stutter.
 */
const UPDATE_MS = 250;

/** Runs the state's background work in short slices with pauses between them. */
export function useBackgroundWork(state: PlayerState, setState: SetState): void {
  const latest = useRef(state);
  latest.current = state;
  const { work } = state;
  useEffect(() => {
    if (!work) return undefined;
    const begun = performance.now();
    let from = latest.current;
    let next = latest.current;
    const slice = (): void => {
      // The user changed the state in the meantime, so continue from the new state.
      if (from !== latest.current) from = next = latest.current;
      const until = performance.now() + SLICE_MS;
      while (next.work && performance.now() < until) next = advanceBackgroundWork(next, STEPS_PER_CHECK);
      if (next.work && performance.now() < begun + UPDATE_MS) timer = setTimeout(slice, SLICE_MS);
      else setState((prev) => (prev === from ? next : catchUp(prev)));
    };
    let timer = setTimeout(slice);
    return () => clearTimeout(timer);
  }, [work, state.length]);
}

/** Applies the steps appended so far to a state that the user changed during the work. */
const catchUp = (state: PlayerState): PlayerState => advanceBackgroundWork(state, 0);
