// The discussion in a session's text. The Discussion screen shows its points instead. It stays in the document, because
// notes are anchored to its text, and for a website's readers without scripts.
import { htmlElement } from "../platform/html-element";

const movedClass = "in-discussion";

/** A section stays visible if it has more than the screen shows: paragraphs, and the `points` with these ids. */
export function hideDiscussion(body: Element, points: readonly string[]): void {
  const isPoint = ({ id }: Element): boolean => points.includes(id);
  const isListed = (block: Element): boolean =>
    (block.matches("h3.group, p") || isPoint(block)) &&
    !block.querySelector("figure:not(:has(table)), figure[data-lab], img");
  // Members' questions get the second heading if another section follows the discussion.
  for (const heading of body.querySelectorAll("h2#section-discussion, h2#section-more-questions")) {
    const blocks = blocksAfter(heading.closest("summary") ?? heading);
    if (!blocks.some(isPoint) || !blocks.every(isListed)) continue;
    const section = heading.closest("details.closing") ?? wrap(heading, blocks);
    section.classList.add(movedClass);
    section.toggleAttribute("hidden", true);
    document.querySelector(`.outline a[href="#${heading.id}"]`)?.closest("li")?.remove();
  }
}

/** Returns an element's later siblings, up to the next section. */
function blocksAfter({ nextElementSibling: next }: Element): readonly Element[] {
  return next && !next.matches("h2, .closing, .borrowed, .guide-part") ? [next, ...blocksAfter(next)] : [];
}

function wrap(heading: Element, blocks: readonly Element[]): Element {
  const section = htmlElement("div", { className: "guide-part" });
  heading.before(section);
  section.append(heading, ...blocks);
  return section;
}

/** Returns the hidden paragraphs that belong to no point. */
export const discussionIntroHtml = (): string =>
  [...document.querySelectorAll(`.${movedClass} > p[data-block]`)].map(({ outerHTML }) => outerHTML).join("");

/** Returns the id of the point that holds or follows an element, in a hidden section or on the Discussion screen. */
export function hiddenPointAt(element: Element | null | undefined): string | undefined {
  const shown = element?.closest<HTMLElement>("[data-text-of]");
  if (shown) return shown.dataset["textOf"];
  const section = element?.closest(`.${movedClass}`);
  if (!element || !section) return undefined;
  return (element.closest(".point") ?? element.closest(".group")?.nextElementSibling ?? section.querySelector(".point"))
    ?.id;
}
