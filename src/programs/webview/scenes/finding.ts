// Lifts the blur from a guide while Find is in use. Find marks a match without selecting it or telling the page, so it
// counts as in use from when it is opened until the reader returns to the page.
import { isFindKey } from "../follow/keys";

export const setFinding = (page: Element, isFinding: boolean): void =>
  void page.classList.toggle("is-finding", isFinding);

export function watchFinding(page: Element): void {
  addEventListener("keydown", (event) => setFinding(page, isFindKey(event)), true);
  addEventListener("focus", () => setFinding(page, false));
  addEventListener("pointerdown", () => setFinding(page, false), true);
}
