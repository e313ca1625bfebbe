// Records when the reader last worked on a session, so that Continue follows their work rather than their last glance.
import { useLayoutEffect, useRef } from "preact/hooks";
import { withWork } from "#reading/path/progress";
import type { StepProps } from "./step-props";

/** This much time in one place counts as work. */
const WORK_MS = 60_000;
/** A longer pause between two inputs counts only for this long, because the reader may have walked away. */
const PAUSE_MS_MAX = 30_000;
/** A note or a tick that arrives later than this after the reader's last input was made in another tab. */
const SAVE_DELAY_MS_MAX = 10_000;

const inputs = ["wheel", "touchmove", "pointerdown", "keydown", "input"];

interface WorkPlace extends Pick<StepProps<never>, "progress" | "notes" | "update"> {
  /** The id of the reading on screen, if there is one. */
  readonly reading: string | undefined;
  /** Whether a command has brought the reader to a simulation's passage. Time there does not count. */
  readonly isVisit: boolean;
}

/** A note, an answer, a finished step and a minute's reading all count. */
export function useWorkLog({ progress, notes, update, reading, isVisit }: WorkPlace): void {
  const lastInputAt = useRef(-Infinity);
  const record = (paper: string | undefined): void => update((before) => withWork(before, paper, Date.now()));

  useLayoutEffect(() => {
    let spent = 0;
    let countedUntil = Date.now();
    const onInput = (): void => {
      const now = Date.now();
      spent += isVisit ? 0 : Math.min(now - countedUntil, PAUSE_MS_MAX);
      countedUntil = now;
      lastInputAt.current = now;
      if (spent < WORK_MS) return;
      spent = 0;
      record(reading);
    };
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true, passive: true };
    for (const type of inputs) addEventListener(type, onInput, options);
    return () => listeners.abort();
  }, [reading, isVisit]);

  const seen = useRef({ notes, doneCount: progress.done.length });
  useLayoutEffect(() => {
    const before = seen.current;
    seen.current = { notes, doneCount: progress.done.length };
    if (Date.now() - lastInputAt.current > SAVE_DELAY_MS_MAX) return;
    const bodies = new Map(before.notes.map(({ id, body }) => [id, body]));
    if (notes.some(({ id, body, author }) => author === undefined && bodies.get(id) !== body)) record(reading);
    // A finished step may lead into a paper, which the reader has yet to begin.
    else if (progress.done.length > before.doneCount) record(undefined);
  }, [notes, progress.done.length]);
}
