// Scrolls to and focuses a note, its editor or its passage.
import { unfoldAncestors } from "../ui/folded-parts";

export function scrollToRange(range: StaticRange): void {
  unfoldAncestors(range.startContainer.parentElement);
  range.startContainer.parentElement?.scrollIntoView({ block: "center", behavior: "instant" });
}

export function focusAndReveal(selector: string): void {
  // A note on a paper also has a card in the guide, which comes first and is hidden while the paper is shown.
  const element = [...document.querySelectorAll<HTMLElement>(selector)].at(-1);
  element?.focus({ preventScroll: true });
  // An editor's buttons are below its field.
  (element?.closest(".note-editor") ?? element)?.scrollIntoView({ block: "nearest", behavior: "instant" });
}
