// Copies a section or discussion point of a guide, to unfold it on the path.
import type { GroupQuestion, GuideExcerpt } from "#reading/path/path";

function htmlOnPage(anchor: string): string {
  const start = document.getElementById(anchor);
  if (!start) return "";
  const container = start.matches(".point") ? start : start.closest("summary")?.parentElement;
  if (container) return container.innerHTML;
  const blocks: string[] = [];
  for (
    let next = start.nextElementSibling;
    next && !next.matches("h2, h3, h4, .folded, .point");
    next = next.nextElementSibling
  )
    blocks.push(next.outerHTML);
  return blocks.join("");
}

function removeAll(root: Element, selector: string): void {
  for (const element of root.querySelectorAll(selector)) element.remove();
}

function copyOf({ anchor, html }: GuideExcerpt): HTMLElement {
  const copy = document.createElement("div");
  copy.innerHTML = html ?? htmlOnPage(anchor);
  removeGuideControls(copy);
  return copy;
}

export function removeGuideControls(copy: Element): void {
  removeAll(
    copy,
    "summary, button, .prediction, [data-cue], .notes-slot, .note-mark, .side-note, .point-number, .claim",
  );
  for (const element of copy.querySelectorAll("*"))
    for (const name of ["id", "data-block", "data-scene", "data-cause", "tabindex", "aria-current"])
      element.removeAttribute(name);
  for (const block of copy.querySelectorAll(".veiled")) block.classList.remove("veiled");
  for (const phrase of copy.querySelectorAll(".step-phrase"))
    for (const name of ["class", "role"]) phrase.removeAttribute(name);
}

/** Figures are omitted, because only the guide's own page can run or style them. */
function proseIn(copy: Element): string {
  removeAll(copy, "figure:not(:has(table)), figure[data-lab]");
  return copy.textContent.trim() === "" ? "" : copy.innerHTML;
}

export const excerptHtml = (excerpt: GuideExcerpt): string => proseIn(copyOf(excerpt));

/** Returns the text of HTML from our own renderer. */
export const plainText = (html: string): string => copyOf({ anchor: "", html }).textContent;

interface PointAnswer {
  /** The first paragraph after the question. Empty for a member's question, which is followed only by its context. */
  readonly shortHtml: string;
  /** Everything after the question, except a paragraph that only invites the reader to try the point's run. */
  readonly html: string;
  /** What the link to the point's run says that it shows. */
  readonly invitation: string | undefined;
  /** The link of that paragraph, shortened to “Try it”. Empty if there is none. */
  readonly tryHtml: string;
}

export const answerTo = (question: GroupQuestion): PointAnswer =>
  trimToAnswer(copyOf({ anchor: question.id, html: question.html }), question);

/** Leaves only the answer in a copy of a point, and describes it. */
export function trimToAnswer(copy: Element, { by, run }: GroupQuestion): PointAnswer {
  const link = [...copy.querySelectorAll<HTMLElement>("p > a[data-lab]")].find(
    ({ dataset }) => dataset["lab"] === run?.target.lab && dataset["scenario"] === run?.target.scenario,
  );
  const short = by === undefined ? copy.querySelector(":scope > p") : null;
  const invitation = link?.dataset["invitation"] ?? link?.textContent;
  const shortHtml = short?.innerHTML ?? "";
  const isAlone = link?.dataset["invitation"] !== undefined && link.parentElement?.textContent === link.textContent;
  if (isAlone) {
    link.parentElement?.remove();
    link.setAttribute("aria-label", link.textContent);
    // The picture already says which rules are off.
    delete link.dataset["rulesOff"];
    link.textContent = "Try it";
  }
  return { shortHtml, html: proseIn(copy), invitation, tryHtml: isAlone ? link.outerHTML : "" };
}

/** Returns a point's side notes, which cite the sources of its answer. */
export function sourcesOf({ id, html }: GroupQuestion): readonly string[] {
  const copy = document.createElement("div");
  copy.innerHTML = html ?? htmlOnPage(id);
  removeAll(copy, ".notes-slot, .side-note-number");
  return [...copy.querySelectorAll(".side-note")].map(({ innerHTML }) => innerHTML);
}
