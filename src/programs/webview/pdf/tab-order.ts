// Decides which of a paper's links, switches and cards Tab visits, and in which order.
import type { OpenPaper } from "./paper-actions";

/** Makes the controls that Tab must pass over inert while the key is handled. */
export function guideTab({ elements: { scroller, notes }, viewer }: OpenPaper, event: KeyboardEvent): void {
  const view = scroller.getBoundingClientRect();
  const stops = [...scroller.querySelectorAll<HTMLElement>(`.notes-slot, :is(${controls}):not(.notes-slot *)`)];
  // Focusing a control that is out of view would scroll the paper.
  const visible = stops.filter((stop) => {
    const { top, bottom, left, right } = stop.getBoundingClientRect();
    if (stop.contains(document.activeElement)) return true;
    if (stop.matches(".notes-slot")) return bottom > view.top && top < view.bottom;
    return top >= view.top && bottom <= view.bottom && right >= view.left && left <= view.right;
  });
  const open = viewer.map.isStream ? tabDownTheColumn(scroller, visible, event) : visible;
  const skipped = [
    ...notes.querySelectorAll<HTMLElement>("[data-placement=away]:not(:focus-within)"),
    ...stops.filter((stop) => !open.some((each) => stop.contains(each))),
  ];
  if (event.defaultPrevented) return;
  for (const element of skipped) element.inert = true;
  setTimeout(() => {
    for (const element of skipped) element.inert = false;
  });
}

const controls = "a[href], button, input, select, textarea, summary, [tabindex='0']";

const controlsOf = (stop: HTMLElement): readonly HTMLElement[] =>
  (stop.matches(".notes-slot") ? [...stop.querySelectorAll<HTMLElement>(controls)] : [stop]).filter(
    (control) =>
      control.tabIndex >= 0 &&
      !control.matches(":disabled, [type=radio]:not(:checked)") &&
      control.getClientRects().length > 0 &&
      getComputedStyle(control).visibility === "visible",
  );

/**
 * The document has all links, then all switches, then all cards. This moves the focus between them from top to bottom
 * instead. Moves within a card, and into or out of the pages, are left to the browser, among the stops returned.
 */
function tabDownTheColumn(
  scroller: HTMLElement,
  visible: readonly HTMLElement[],
  event: KeyboardEvent,
): readonly HTMLElement[] {
  const focused = document.activeElement;
  const inTabOrder = (all: readonly HTMLElement[]) => (event.shiftKey ? all.toReversed() : all);
  const stops = inTabOrder(
    visible
      .filter((stop) => controlsOf(stop).length > 0)
      .toSorted((one, other) => one.getBoundingClientRect().top - other.getBoundingClientRect().top),
  );
  const current = stops.findLast((stop) => stop.contains(focused));
  if (focused?.closest(".popover")) return visible;
  if (!current) return focused !== scroller && scroller.contains(focused) ? visible : stops.slice(0, 1);
  const next = stops[stops.indexOf(current) + 1];
  const isLeaving = focused === inTabOrder(controlsOf(current)).at(-1) || (focused === current && event.shiftKey);
  if (next && isLeaving) {
    event.preventDefault();
    inTabOrder(controlsOf(next))[0]?.focus();
  }
  return [current];
}
