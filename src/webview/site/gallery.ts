// Filters the gallery's posters by kind and by words.
import { formatCount } from "../../base/text";

export function enableGalleryFilter(): void {
  const form = document.querySelector<HTMLFormElement>(".site-filter");
  if (!form) return;
  const query = (): string => form.querySelector("input")?.value ?? "";
  const buttons = [...form.querySelectorAll("button")];
  const cards = [...document.querySelectorAll<HTMLElement>(".site-gallery li")];
  const update = (): void => {
    const kind = buttons.find(({ ariaPressed }) => ariaPressed === "true")?.value ?? "";
    const words = query().toLowerCase().split(/\s+/);
    for (const card of cards) {
      const text = `${card.textContent} ${card.dataset["summary"]}`.toLowerCase();
      card.hidden = (kind !== "" && card.dataset["kind"] !== kind) || !words.every((word) => text.includes(word));
    }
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
  for (const button of buttons)
    button.addEventListener("click", () => {
      for (const each of buttons) each.ariaPressed = String(each === button);
      update();
    });
}
