// The answer buttons for a question about the next step, which replace the caption and Next.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { recordingOf, type SetState } from "../state/player-state";
import { animateMove } from "../state/animation";
import { submitAnswer, setQuestionsEnabled, type PredictionQuestion } from "./asking";
import { Button } from "../../ui/button";

interface AnswersProps {
  readonly question: PredictionQuestion;
  readonly setState: SetState;
}

export const AnswerButtons = ({ question: { prediction }, setState }: AnswersProps): JSX.Element => {
  const answer = (choice: number | undefined): void =>
    setState((prev) => animateMove(prev, (from) => submitAnswer(from, recordingOf(from), choice)));
  const isDeliberate = useDeliberateClick();
  const group = useFocusHandover();
  return (
    <div
      ref={group}
      tabIndex={-1}
      class="answers"
      role="group"
      aria-label="What happens next?"
      onClickCapture={(event) => isDeliberate(event) || event.stopPropagation()}
    >
      <h2>{prediction.ask}</h2>
      {prediction.answers.map(({ text }, at) => (
        <Button onClick={() => answer(at)}>{text}</Button>
      ))}
      <p>
        <Button variant="link" onClick={() => answer(undefined)}>
          Show me
        </Button>
        <Button variant="link" onClick={() => setState((prev) => setQuestionsEnabled(prev, false))}>
          Turn off questions
        </Button>
      </p>
    </div>
  );
};

/** Takes the focus from the controls that the answers replace, and returns it to Next afterwards. */
function useFocusHandover(): { current: HTMLDivElement | null } {
  const group = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = group.current;
    const player = element?.closest<HTMLElement>(".player");
    if (player?.querySelector(".outcome-offers :focus")) element?.focus({ preventScroll: true });
    return () => {
      if (!element?.contains(document.activeElement)) return;
      player?.focus({ preventScroll: true });
      requestAnimationFrame(() => player?.querySelector<HTMLElement>("button.next")?.focus({ preventScroll: true }));
    };
  }, []);
  return group;
}

/** How long after the answers appear a click from a stationary mouse is ignored. */
const GRACE_MS = 1000;

/**
 * The answers replace the Next button, so a user who keeps clicking it would choose one by accident. Returns a test
 * that rejects such clicks until the mouse has moved or the grace period has passed.
 */
function useDeliberateClick(): (click: MouseEvent) => boolean {
  const ignoreUntil = useRef(0);
  useLayoutEffect(() => {
    ignoreUntil.current = performance.now() + GRACE_MS;
    const accept = (): void => void (ignoreUntil.current = 0);
    const onMove = ({ movementX, movementY }: MouseEvent): void => {
      if (Math.abs(movementX) + Math.abs(movementY) > 2) accept();
    };
    // The first move after the mouse enters the page reports no movement.
    const root = document.documentElement;
    root.addEventListener("mouseenter", accept);
    root.addEventListener("mousemove", onMove);
    return () => {
      root.removeEventListener("mouseenter", accept);
      root.removeEventListener("mousemove", onMove);
    };
  }, []);
  // A click made with the keyboard has `detail` 0.
  return ({ detail, timeStamp }) => detail === 0 || timeStamp > ignoreUntil.current;
}
