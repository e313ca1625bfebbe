// The discussion that is folded at the end of a guide. The Discussion screen shows its points instead. It stays in the
// document, because notes are anchored to its text, and for a website's readers without scripts.
const movedClass = "in-discussion";

/** A fold stays visible if it has more than the screen shows: paragraphs, and the `points` with these ids. */
export function hideFoldedDiscussion(body: Element, points: readonly string[]): void {
  const fold = body.querySelector("#section-discussion")?.closest("details.closing");
  const isListed = (child: Element): boolean => child.matches("summary, h3.group, p") || points.includes(child.id);
  if (!fold || points.length === 0 || ![...fold.children].every(isListed)) return;
  if (fold.querySelector("figure:not(:has(table)), figure[data-lab]")) return;
  fold.classList.add(movedClass);
  fold.toggleAttribute("hidden", true);
  document.querySelector('.outline a[href="#section-discussion"]')?.closest("li")?.remove();
}

/** Returns the hidden fold's paragraphs that belong to no point. */
export const discussionIntroHtml = (): string =>
  [...document.querySelectorAll(`.${movedClass} > p[data-block]`)].map(({ outerHTML }) => outerHTML).join("");

/** Returns the id of the point that holds or follows an element of the hidden fold; undefined outside the fold. */
export function hiddenPointAt(element: Element | null | undefined): string | undefined {
  const fold = element?.closest(`.${movedClass}`);
  if (!element || !fold) return undefined;
  return (element.closest(".point") ?? element.closest(".group")?.nextElementSibling ?? fold.querySelector(".point"))
    ?.id;
}
