// Back and forward navigation within a page. Jumps add history entries; scrolling does not.
import * as z from "zod/mini";

/** A history entry. With `fromOtherPanel`, going back to it also returns to the panel that the user came from. */
type Entry<Position> = Position & { readonly fromOtherPanel?: boolean | undefined };

export interface PageHistory<Position> {
  readonly back: readonly Entry<Position>[];
  readonly forward: readonly Entry<Position>[];
}
export type HistoryDirection = "back" | "forward";

export const noHistory: PageHistory<never> = { back: [], forward: [] };
const jumpsMax = 50;

/** Returns the schema of a persisted history, given the schema of a position. */
export function historySchema<Shape extends z.core.$ZodLooseShape>(position: z.ZodMiniObject<Shape>) {
  const positions = z.array(z.extend(position, { fromOtherPanel: z.optional(z.boolean()) }));
  return z.object({ back: positions, forward: positions });
}

/** Records a jump away from `from` and clears the forward stack, as browsers do. */
export function recordJump<Position extends object>(
  { back }: PageHistory<Position>,
  from: Position,
  fromOtherPanel = false,
): PageHistory<Position> {
  const isDuplicate =
    !fromOtherPanel && JSON.stringify({ ...back.at(-1), fromOtherPanel: undefined }) === JSON.stringify(from);
  return { back: isDuplicate ? back : [...back, toEntry(from, fromOtherPanel)].slice(-jumpsMax), forward: [] };
}

function toEntry<Position extends object>(position: Position, fromOtherPanel: boolean): Entry<Position> {
  return { ...position, ...(fromOtherPanel ? { fromOtherPanel } : {}) };
}

/**
 * Moves one entry back or forward, or returns undefined if there is none. `beyond` means that Back leads to another
 * panel.
 */
export function stepHistory<Position extends object>(
  all: PageHistory<Position>,
  direction: HistoryDirection,
  current: Position,
): { readonly history: PageHistory<Position>; readonly to: Entry<Position>; readonly beyond: boolean } | undefined {
  const to = all[direction].at(-1);
  if (to === undefined) return undefined;
  const rest = all[direction].slice(0, -1);
  const fromOtherPanel = to.fromOtherPanel === true;
  const history =
    direction === "back"
      ? { back: rest, forward: [...all.forward, toEntry(current, fromOtherPanel)] }
      : { back: [...all.back, toEntry(current, fromOtherPanel)], forward: rest };
  return { history, to, beyond: direction === "back" && fromOtherPanel };
}

/** The operations that `navigateHistory` needs from a page. */
interface NavigablePage<Position extends object> {
  readonly history: PageHistory<Position>;
  readonly setHistory: (history: PageHistory<Position>) => void;
  /** Returns the current position, or undefined while nothing is shown. */
  readonly here: () => Position | undefined;
  readonly goTo: (position: Position) => void;
  /** Returns to the panel that the user came from. */
  readonly goBeyond: () => void;
}

/** Navigates back or forward. Returns false if there is no entry in that direction. */
export function navigateHistory<Position extends object>(
  page: NavigablePage<Position>,
  direction: HistoryDirection,
): boolean {
  const current = page.here();
  const found = current && stepHistory(page.history, direction, current);
  if (!found) return false;
  page.goTo(found.to);
  page.setHistory(found.history);
  if (found.beyond) page.goBeyond();
  return true;
}

/** Handles the back and forward buttons of a mouse. */
export function onMouseNavigation(go: (direction: HistoryDirection) => void): void {
  const directionOf = ({ button }: MouseEvent): HistoryDirection | undefined =>
    button === 3 ? "back" : button === 4 ? "forward" : undefined;
  // Cancelling `pointerdown` instead would suppress `mouseup`, on which the browser decides to navigate.
  for (const kind of ["mousedown", "mouseup"] as const) {
    document.addEventListener(kind, (event) => {
      const direction = directionOf(event);
      if (direction === undefined) return;
      event.preventDefault(); // do not navigate the frame itself
      if (kind === "mouseup") go(direction);
    });
  }
}
