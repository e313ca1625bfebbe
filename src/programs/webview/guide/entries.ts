// Joins a guide's entries to the pane. Unfolding an entry opens its run, and pressing its instruction also makes the
// first move. From then on the run narrates, and the entry no longer gives the instruction.
import { type Casts, castsFor, type GuideCasts } from "#reading/model/scene";
import type { LabTarget } from "#programs/wire/run";
import type { Pane } from "../pane/pane";
import { isRunOf, type PaneRun } from "../pane/state";
import { labTargetOf } from "../platform/clicks";
import { htmlElement } from "../platform/html-element";
import { controlNamed, operate } from "../platform/operate";
import { unfoldAncestors } from "../ui/folded-parts";

const ENTRY = "details.entry";
const CONTROL = "a.control-name";
const COLUMN = "run-column";
/** The reader's run, but not its static copy in the first paint. */
const RUN = ".simulation-beside:not(#first-paint *)";
/** The button for the move that a protocol's lesson suggests. A prediction's options are left to the reader. */
const SUGGESTION = "section.is-guided .turn-suggestion.primary";
/** A simulation sets this attribute once it has left its first screen, to "narrated" if its card tells the rest. */
const MOVED = "data-moved";

/** Returns the entry whose title has this anchor. */
export const entryAt = (anchor: string | undefined): HTMLDetailsElement | undefined =>
  (anchor && document.getElementById(anchor)?.closest("summary")?.closest<HTMLDetailsElement>(ENTRY)) || undefined;

/** Returns the alternative papers that a part of the text is about. Empty if it serves them all. */
export const readingsOf = (element: Element): readonly string[] =>
  JSON.parse(element.closest<HTMLElement>("[data-readings]")?.dataset["readings"] ?? "[]") as readonly string[];

function targetOf(entry: Element): LabTarget | undefined {
  const control = entry.querySelector<HTMLElement>(CONTROL);
  return control ? labTargetOf(control) : undefined;
}

/** Returns the run that an entry describes, or undefined if it names no control. */
export function runOfEntry(entry: Element | undefined, guide: GuideCasts): LabTarget | undefined {
  const target = entry && targetOf(entry);
  return target && withCasts(target, castsFor(guide, readingsOf(entry)[0]));
}

/** Gives a run the names that its guide uses, if the guide has any for that simulation. */
export const withCasts = (target: LabTarget, casts: Casts): LabTarget =>
  Object.hasOwn(casts, target.lab) ? { casts, ...target } : target;

const movedMark = (): string | undefined =>
  document.querySelector(`${RUN} [${MOVED}]`)?.getAttribute(MOVED) ?? undefined;

const beganAt = (run: PaneRun | undefined, target: LabTarget | undefined): boolean =>
  run !== undefined && target !== undefined && isRunOf({ ...run, saved: undefined }, target);

/** An instruction that shares its paragraph with the entry's introduction cannot be replaced. */
function markInstruction(entry: Element, isMade: boolean, isNarrated: boolean): void {
  for (const link of entry.querySelectorAll<HTMLElement>(CONTROL)) {
    link.ariaDisabled = isMade ? "true" : null;
    link.tabIndex = isMade ? -1 : 0;
    const paragraph = link.closest("p");
    const isAlone = paragraph?.textContent.startsWith((link.closest("strong") ?? link).textContent) === true;
    paragraph?.classList.toggle("is-instruction", isAlone);
    paragraph?.classList.toggle("is-replaced", isMade && isNarrated && isAlone);
  }
  entry.classList.toggle("is-made", isMade);
}

/** Gives the run a place for its card, at the end of its entry. It keeps that place through all of its acts. */
function placeColumn(page: Element, pane: Pane): void {
  const { column } = pane.state;
  const entry = [...page.querySelectorAll(`${ENTRY}[open]`)].find(
    (each) => beganAt(pane.run, targetOf(each)) && !each.closest("details:not([open]), [hidden]"),
  );
  const left = column?.parentElement;
  if (entry ? entry === left : !column) return;
  // The text below would otherwise take the place of a long article, as if the reader had scrolled on.
  if (left && isReadingRun() && left.getBoundingClientRect().top < 0) left.scrollIntoView({ behavior: "instant" });
  column?.remove();
  const placed = entry?.appendChild(htmlElement("div", { className: COLUMN }));
  const observer = new MutationObserver(() => markArticle(page));
  // The entry may also hold the first paint's column, until the page takes over.
  if (entry && placed) for (const parent of [entry, placed]) observer.observe(parent, { childList: true });
  markArticle(page);
  pane.report({ column: placed });
}

/** With `:has()` in place of this class, every change to the text would restyle all of it. */
function markArticle(page: Element): void {
  page.classList.toggle("with-run-article", page.querySelector(`.${COLUMN} > *`) !== null);
}

/** Call this whenever the pane's run or the text has changed. */
export function markRunningEntry(page: Element, pane: Pane): void {
  const { run } = pane;
  const moved = movedMark();
  for (const entry of page.querySelectorAll(ENTRY)) {
    const target = targetOf(entry);
    const isRunning = run !== undefined && target !== undefined && isRunOf(run, target);
    const isMade = isRunning ? moved !== undefined : beganAt(run, target);
    entry.classList.toggle("is-running", isRunning);
    markInstruction(entry, isMade, !isRunning || moved === "narrated");
  }
  placeColumn(page, pane);
  const isAtOpening = page.querySelector(`${ENTRY}.is-visited.is-running:not(.is-made)`) !== null;
  page.querySelector(".page-bar")?.classList.toggle("at-entry", isAtOpening);
}

/** Unfolds the entry that a command has led to, and folds the one that an earlier command unfolded. */
export function unfoldVisitedEntry(page: Element, anchor: string | undefined): void {
  const visited = entryAt(anchor);
  for (const entry of page.querySelectorAll<HTMLDetailsElement>(ENTRY)) {
    if (entry !== visited && entry.matches(".is-visited")) entry.open = false;
    entry.classList.toggle("is-visited", entry === visited);
  }
  unfoldAncestors(visited);
}

/** Makes the first move of an entry's run. A setting is named before the option to choose. */
function makeFirstMove(entry: Element, target: LabTarget, pane: Pane): void {
  const link = [...entry.querySelectorAll<HTMLElement>(CONTROL)].at(-1);
  if (!link) return;
  // A closed run may be past its first move, so the instruction starts another.
  if (!entry.matches(".is-running") && beganAt(pane.state.closed, target)) pane.openLink(target);
  else pane.enter(target);
  const id = pane.run?.id;
  const name = link.dataset["control"] ?? link.textContent;
  const find = (): HTMLElement | undefined => {
    const places = [...document.querySelectorAll(`.${COLUMN}, ${RUN}`)];
    // A lesson has no Play button at first, and one that has been finished before still waits for its first move.
    const suggested = name === "Play" ? places.map((place) => place.querySelector<HTMLElement>(SUGGESTION)) : [];
    return suggested.find(Boolean) ?? places.map((place) => controlNamed(place, name)).find(Boolean);
  };
  // The control's own name may contain a direction.
  const words = (link.closest("strong") ?? link).textContent.replace(link.textContent, "");
  operate(find, words, () => pane.run?.id === id && movedMark() === undefined);
}

export function listenToEntries(page: Element, pane: Pane, guide: () => GuideCasts): void {
  const observer = new MutationObserver(() => markRunningEntry(page, pane));
  observer.observe(document.body, { subtree: true, attributeFilter: [MOVED] });
  page.addEventListener("toggle", () => placeColumn(page, pane), { capture: true });
  page.addEventListener("click", (event) => {
    const pressed = event.target as Element;
    const entry = pressed.closest<HTMLDetailsElement>(ENTRY) ?? undefined;
    const target = runOfEntry(entry, guide());
    if (!entry || !target) return;
    const isInstruction =
      pressed.closest(CONTROL) !== null ||
      (pressed.closest("strong")?.querySelector(CONTROL) && !pressed.closest("a") && getSelection()?.isCollapsed);
    if (isInstruction) {
      event.preventDefault();
      if (!entry.matches(".is-made")) makeFirstMove(entry, target, pane);
    } else if (!entry.open && pressed.closest("summary")) {
      pane.enter(target);
      // The reader has yet to read the entry that they are unfolding.
      pane.leaveFocus();
    }
  });
}

/** Whether a run is writing into an entry that is on screen. However long that has grown, the reader is still there. */
export function isReadingRun(): boolean {
  const { top = 0, bottom = 0 } = document.querySelector(`.${COLUMN}`)?.getBoundingClientRect() ?? {};
  return bottom > 0 && top < innerHeight;
}

/** “Read the guide from here” folds the entry, and leaves the reader at the text that follows it. */
export function listenToReadOn(page: Element, turnToText: () => void): void {
  page.addEventListener("click", ({ target }) => {
    const entry = (target as Element).closest(`.${COLUMN} .read-on`)?.closest<HTMLDetailsElement>(ENTRY);
    if (!entry) return;
    entry.open = false;
    entry.scrollIntoView({ block: "start", behavior: "instant" });
    entry.querySelector("summary")?.focus({ preventScroll: true });
    turnToText();
  });
}
