// The bars in the margin. Each passage has a pale one that shows its picture, and the current passage's is solid. They
// do not show how far the picture has read, because a moving bar pulls the eye from the text.
import { getOrInsert } from "#base/maps";
import { type Layout, PASSAGE_GAP, passageAt } from "../follow/layout";
import { htmlElement } from "../platform/html-element";
import { type ScenePassage, topOf } from "./passages";

export class PassageBars {
  readonly element = htmlElement("div", { className: "scene-bars" });
  readonly #press: (passage: ScenePassage, bar: HTMLElement) => void;
  readonly #bars = new Map<ScenePassage, HTMLElement>();

  constructor(press: (passage: ScenePassage, bar: HTMLElement) => void) {
    this.#press = press;
  }

  /** Call this when the passages may have changed, moved or been unveiled. */
  place(passages: readonly ScenePassage[], layout: Layout): void {
    const origin = topOf(this.element);
    for (const [passage, bar] of this.#bars)
      if (!passages.includes(passage) && this.#bars.delete(passage)) bar.remove();
    for (const passage of passages.filter(({ start }) => start.matches("[data-scene]"))) {
      const bar = getOrInsert(this.#bars, passage, () => this.#add(passage));
      const { top = 0, bottom = 0 } = passageAt(layout, passage.scene.id) ?? {};
      // The picture of a blurred passage would give an answer away.
      bar.toggleAttribute("hidden", passage.start.closest(".veiled, .solution") !== null);
      bar.style.top = `${Math.round(top - origin)}px`;
      bar.style.height = `${Math.round(Math.max(bottom - top - PASSAGE_GAP, 0))}px`;
    }
  }

  mark(current: ScenePassage | undefined): void {
    for (const [passage, bar] of this.#bars) bar.classList.toggle("scene-marker", passage === current);
  }

  /** Only a pointer needs a bar, because the keyboard has each cue's link. */
  #add(passage: ScenePassage): HTMLElement {
    const bar = htmlElement("div", {
      className: "scene-bar",
      title: "Show this passage’s picture",
      ariaHidden: "true",
    });
    bar.addEventListener("click", () => this.#press(passage, bar));
    return this.element.appendChild(bar);
  }
}
