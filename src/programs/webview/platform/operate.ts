// Operates a simulation's controls as an instruction in the text describes, by sending them input events.
import { withCurlyQuotes } from "#reading/markdown/escape";

/** How long a simulation may take to load and draw its controls. */
const PATIENCE_MS = 30_000;

const towardsStart = /\b(?:left|down|back|earlier|zero|start)\b/i;
const towardsEnd = /\b(?:right|up|later?)\b/i;
const allTheWay = /\b(?:zero|start|as far|until|enough)\b/i;

/** Returns the visible name of a control or, if it has none, the name that screen readers announce. */
export function nameOf(control: HTMLElement): string {
  const [label = control] = ("labels" in control && (control as HTMLInputElement).labels) || [];
  // A slider's label continues with its value.
  const text = document.createTreeWalker(label, NodeFilter.SHOW_TEXT).nextNode()?.textContent ?? "";
  return withCurlyQuotes(control.getAttribute("aria-label") ?? text).trim();
}

/** Returns the control with this name. The card's button comes before its duplicate in the picture. */
export function controlNamed(within: Element, name: string): HTMLElement | undefined {
  const named = [...within.querySelectorAll<HTMLElement>("button, input, select, option, textarea, legend")].filter(
    (control) => nameOf(control) === withCurlyQuotes(name),
  );
  return named.find((control) => control.closest(".outcome")) ?? named[0];
}

/** Returns the stop to which an instruction drags a slider: halfway to one end, unless it asks for that end. */
function stopFor({ valueAsNumber: now, max }: HTMLInputElement, instruction: string): number {
  const last = Number(max);
  const asked = towardsStart.test(instruction) ? 0 : towardsEnd.test(instruction) ? last : now;
  const end = asked === now ? (now > last / 2 ? 0 : last) : asked;
  return allTheWay.test(instruction) ? end : now + Math.sign(end - now) * Math.ceil(Math.abs(end - now) / 2);
}

function select(list: HTMLSelectElement, index: number): HTMLElement {
  list.selectedIndex = index;
  list.dispatchEvent(new Event("change", { bubbles: true }));
  return list;
}

/** Makes the move, and returns the element that takes further input. A choice moves on to its next option. */
function use(control: HTMLElement, instruction: string): HTMLElement | undefined {
  if (control instanceof HTMLOptionElement) return select(control.parentElement as HTMLSelectElement, control.index);
  if (control instanceof HTMLSelectElement) return select(control, (control.selectedIndex + 1) % control.length);
  if (control instanceof HTMLLegendElement) {
    const options = [...(control.parentElement?.querySelectorAll("input") ?? [])];
    const next = options[(options.findIndex(({ checked }) => checked) + 1) % options.length];
    return next && use(next, instruction);
  }
  if (control instanceof HTMLInputElement && control.type === "range") {
    control.valueAsNumber = stopFor(control, instruction);
    control.dispatchEvent(new Event("input", { bubbles: true }));
  } else control.click();
  return control;
}

/**
 * Operates the control that `find` returns, as soon as it returns one, and gives it the focus so that the reader can
 * carry on. Gives up once `isWanted` returns false.
 */
export function operate(find: () => HTMLElement | undefined, instruction: string, isWanted: () => boolean): void {
  const deadline = performance.now() + PATIENCE_MS;
  requestAnimationFrame(function attempt(now) {
    if (!isWanted() || now > deadline) return;
    const control = find();
    if (control) use(control, instruction)?.focus({ preventScroll: true });
    else requestAnimationFrame(attempt);
  });
}
