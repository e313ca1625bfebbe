// The switches on the sentences of a guide that state a rule.
import { withCurlyQuotes } from "#reading/markdown/escape";
import type { PlacedSwitch, Scene, Switch } from "#reading/model/scene";
import type { Pane } from "../pane/pane";
import { htmlElement } from "../platform/html-element";
import { watch } from "../platform/store";
import type { Showing } from "../stage/showing";
import type { GuideText } from "./guide-text";
import type { View } from "../follow/layout";
import { passageOf } from "./passages";

/** The room below a rule's card for three lines about the cause, in pixels. */
const CAUSE_HEIGHT = 84;

/** Returns what writes a switch's cause on its card. If the reader could not see it there, the stage must show it. */
export function causeWriter(sentence: HTMLElement, view: View): Showing["explain"] {
  const card = sentence.closest(".rule-card");
  const hasRoom = sentence.getBoundingClientRect().bottom + CAUSE_HEIGHT <= view.bottom;
  return card && hasRoom ? (cause) => card.setAttribute("data-cause", withCurlyQuotes(cause)) : undefined;
}

export class Switches {
  readonly #text: GuideText;
  readonly #pane: Pane;
  /** The switches whose rules are off in their scenes' runs, as far as the stage has found them. */
  readonly #startingOff = new WeakSet<Switch>();
  #sentences: readonly HTMLElement[] = [];
  #flipped: HTMLElement | undefined;

  constructor(text: GuideText, pane: Pane) {
    this.#text = text;
    this.#pane = pane;
    watch(
      pane.store,
      ({ protocol }) => protocol?.rules.off.join(),
      () => this.#mark(),
    );
  }

  /** Marks the sentence whose flipped rule is on the stage. */
  showFlipped(sentence: HTMLElement | undefined): void {
    this.#flipped = sentence;
    this.#mark();
  }

  mount(page: HTMLElement): void {
    this.#sentences = [...page.querySelectorAll<HTMLElement>(".body .rule-sentence")];
    const control = { className: "sentence-switch", role: "switch", ariaChecked: "true" };
    for (const sentence of this.#sentences)
      sentence.prepend(htmlElement("button", { ...control, ariaLabel: sentence.textContent }));
  }

  of(sentence: HTMLElement): PlacedSwitch | undefined {
    const { ruleLab: lab = "", rule: id = "" } = sentence.dataset;
    const scene = passageOf(this.#text.passages, sentence)?.scene;
    const rule = scene?.switches.find((each) => each.lab === lab && each.id === id);
    return scene && { scene, rule: rule ?? { lab, id, sentence: sentence.textContent } };
  }

  readonly startOff = (scene: Scene, switches: readonly Switch[]): void => {
    for (const rule of scene.switches) this.#startingOff.delete(rule);
    for (const rule of switches) this.#startingOff.add(rule);
    this.#mark();
  };

  /** Only a rule that the reader has switched off is struck through, because a cure has yet to be read. */
  #mark(): void {
    const rules = this.#pane.state.protocol?.rules;
    for (const sentence of this.#sentences) {
      const rule = this.of(sentence)?.rule;
      const startsOff = rule !== undefined && this.#startingOff.has(rule);
      const isFlipped = sentence === this.#flipped;
      const isOff = rule && rules?.lab === rule.lab ? rules.off.includes(rule.id) : isFlipped !== startsOff;
      sentence.classList.toggle("crossed-out", isOff && !startsOff);
      sentence.querySelector(".sentence-switch")?.setAttribute("aria-checked", String(!isOff));
    }
  }
}
