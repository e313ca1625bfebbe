// Copies a section or discussion point of a guide, to unfold it on the path.
import { escapeProse } from "../../reading/markdown/escape";
import type { GroupQuestion, GuideExcerpt } from "../../reading/path/path";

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
  removeAll(
    copy,
    "summary, button, .prediction, [data-cue], .notes-slot, .note-mark, .side-note, .point-number, .claim",
  );
  for (const element of copy.querySelectorAll("*"))
    for (const name of ["id", "data-block", "data-scene", "data-cause", "tabindex", "aria-current"])
      element.removeAttribute(name);
  for (const block of copy.querySelectorAll(".veiled")) block.classList.remove("veiled");
  for (const phrase of copy.querySelectorAll(".step-phrase")) phrase.removeAttribute("class");
  return copy;
}

/** Figures are omitted, because only the guide's own page can run or style them. */
function proseIn(copy: Element): string {
  removeAll(copy, "figure:not(:has(table)), figure[data-lab]");
  return copy.textContent.trim() === "" ? "" : copy.innerHTML;
}

export const excerptHtml = (excerpt: GuideExcerpt): string => proseIn(copyOf(excerpt));

/** Returns the text of HTML from our own renderer. */
export const plainText = (html: string): string => copyOf({ anchor: "", html }).textContent;

/** Returns a point's question, with any links, code and formulas that it has in the session's text. */
export function claimHtml({ id, text, html }: GroupQuestion): string {
  const claim = html === undefined ? document.getElementById(id)?.querySelector(".claim") : undefined;
  return claim?.querySelector("a, code, math") ? excerptHtml({ anchor: id, html: claim.innerHTML }) : escapeProse(text);
}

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

export function answerTo({ id, by, html, run }: GroupQuestion): PointAnswer {
  const copy = copyOf({ anchor: id, html });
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
