// Selects the row that the reader has scrolled to, with the follower that a guide uses.
import { createContext, type RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { isScrollKey } from "../../follow/keys";
import type { Layout } from "../../follow/layout";
import { type FollowEvent, initialState, SETTLE_MS, update } from "../../follow/state";
import type { Pane } from "../../pane/pane";
import { debounce } from "../../platform/debounce";
import { paceIn } from "../../scenes/measure";
import { isInView, topOf } from "../../scenes/passages";
import { layoutOfRows } from "./row-layout";

/** Whether the reader's last move was a scroll. A row that opens then must neither scroll nor take the focus. */
export const ScrollingContext = createContext<{ readonly current: boolean }>({ current: false });

interface Rows {
  readonly ids: readonly string[];
  readonly current: string;
  readonly open: (id: string) => void;
  readonly pane: Pane;
}

const rowsIn = (column: Element): readonly Element[] => [...column.querySelectorAll(".think-row")];

const measure = (column: Element, ids: readonly string[]): Layout =>
  layoutOfRows(ids, {
    view: column.getBoundingClientRect(),
    anchors: rowsIn(column).map((row) => row.getBoundingClientRect()),
    scrollTop: column.scrollTop,
    now: performance.now(),
    pace: paceIn(column),
  });

/** A row stays while it is in view, if the reader is writing in it or trying its run. */
function isRowInUse(column: Element, pane: Pane): boolean {
  const row = column.querySelector(".think-row[aria-current]");
  const isWriting = Boolean(row?.querySelector<HTMLTextAreaElement>("textarea:focus")?.value);
  return row !== null && (isWriting || pane.showsRun) && isInView(row, column.getBoundingClientRect());
}

function scrollsColumn(event: KeyboardEvent): boolean {
  const isIn = (selector: string): boolean =>
    event.target instanceof Element && event.target.closest(selector) !== null;
  return isScrollKey(event, isIn("button, summary")) && !isIn("input, textarea, .menu");
}

/** Returns the value for `ScrollingContext`. */
export function useFollowedRows(ref: RefObject<HTMLElement | null>, rows: Rows): { readonly current: boolean } {
  const latest = useRef(rows);
  const state = useRef(initialState(0));
  const isScrolling = useRef(false);
  /** The position of the row that a scroll has just selected. */
  const arrivedAt = useRef(0);
  // A command may select a row without any input reaching the page.
  if (rows.current !== state.current.stage.at) isScrolling.current = false;
  latest.current = rows;
  const dispatch = (column: Element, event: FollowEvent): void => {
    state.current = update(state.current, event, measure(column, latest.current.ids));
  };
  const ignoreScroll = (column: Element): void =>
    dispatch(column, { kind: "shifted", distance: column.scrollTop - state.current.chosenAt });

  useLayoutEffect(() => {
    const column = ref.current;
    const index = rows.ids.indexOf(rows.current);
    const row = column && rowsIn(column)[index];
    if (!row) return;
    const stop = { phrase: -1, isPhrase: false, position: topOf(row) };
    if (!isScrolling.current) {
      dispatch(column, { kind: "chosen", at: rows.current, by: index, stop });
      // The row jumps into view in the next frame. If that counted, a scroll straight afterwards could seem to go back.
      requestAnimationFrame(() => ignoreScroll(column));
      return;
    }
    // The previous row has folded up, which must not move this one.
    column.scrollTop += topOf(row) - arrivedAt.current;
    ignoreScroll(column);
  }, [rows.current]);

  useLayoutEffect(() => {
    const column = ref.current;
    if (!column) return undefined;
    const settle = (): void => {
      const { ids, current, open, pane } = latest.current;
      if (!column.isConnected) return;
      if (!isScrolling.current || isRowInUse(column, pane)) return ignoreScroll(column);
      dispatch(column, { kind: "settled" });
      const { at = current } = state.current.stage;
      if (at === current) return;
      const row = rowsIn(column)[ids.indexOf(at)] ?? column;
      arrivedAt.current = topOf(row);
      // The focus would be lost with the row that folds up.
      if (column.querySelector(".think-row[aria-current] :focus"))
        row.querySelector("button")?.focus({ preventScroll: true });
      open(at);
    };
    const listeners = new AbortController();
    const options = { signal: listeners.signal, passive: true, capture: true };
    column.addEventListener("scroll", debounce(settle, SETTLE_MS), options);
    for (const type of ["wheel", "touchmove"])
      column.addEventListener(type, () => (isScrolling.current = true), options);
    // The scroll bar is part of the column itself.
    addEventListener("pointerdown", ({ target }) => (isScrolling.current = target === column), options);
    addEventListener("keydown", (event) => (isScrolling.current = scrollsColumn(event)), options);
    return () => listeners.abort();
  }, []);
  return isScrolling;
}
