// Filters the gallery's posters by words.
import { formatCount, matchesWords } from "#base/text";

export function enableGalleryFilter(): void {
  const form = document.querySelector<HTMLFormElement>(".site-filter");
  if (!form) return;
  const query = (): string => form.querySelector("input")?.value ?? "";
  const cards = [...document.querySelectorAll<HTMLElement>(".site-gallery li")];
  const update = (): void => {
    for (const card of cards) card.hidden = !matchesWords(query(), [...textsOf(card), card.dataset["keywords"]]);
    for (const link of document.querySelectorAll<HTMLAnchorElement>(".site-topics a")) {
      const section = document.getElementById(link.hash.slice(1));
      const count = section?.querySelectorAll("li:not([hidden])").length ?? 0;
      link.lastElementChild?.replaceChildren(String(count));
      for (const element of section ? [link, section] : []) element.hidden = count === 0;
    }
    const count = cards.filter(({ hidden }) => !hidden).length;
    const status = document.querySelector(".site-gallery [role=status]");
    status?.classList.toggle("visually-hidden", count > 0);
    status?.replaceChildren(count === 0 ? "No simulation matches." : formatCount(count, "simulation"));
  };
  // On a slow connection, the visitor may have typed before this script arrived.
  if (query() !== "") update();
  form.addEventListener("input", update);
  form.addEventListener("submit", (event) => event.preventDefault());
}

const textsOf = (card: Element): readonly string[] =>
  [...card.querySelectorAll("h3, .eyebrow")].map(({ textContent }) => textContent);
