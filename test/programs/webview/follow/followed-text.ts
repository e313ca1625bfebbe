// Texts for the follower, as plain positions.
import type { Layout, Passage, Phrase } from "#programs/webview/follow/layout";
import { TICK_MS } from "#programs/webview/follow/read-along";
import { type FollowEvent, initialState, isTicking, update } from "#programs/webview/follow/state";

/** The reading line is at 380, a turn's solution arrives at 140, and a passage is legible from 800. */
export const view = { top: 0, bottom: 1000 };

const phraseAt = (top: number, index: number): Phrase => ({
  top,
  bottom: top + 20,
  reach: top + 10,
  firstLineBottom: top + 20,
  isInFirstParagraph: index < 2,
});

/** `steps`, `answers` and `invites` are positions below the passage's top. */
export type Shape = Partial<Passage> & {
  height?: number;
  steps?: readonly number[];
  answers?: number;
  invites?: number;
};

export const at = (top: number, { height = 300, steps = [], answers, invites, ...rest }: Shape = {}): Passage => ({
  id: "",
  top,
  start: top,
  bottom: top + height,
  picture: "clip",
  phrases: steps.map((step, index) => phraseAt(top + step, index)),
  question: answers === undefined ? undefined : { top: top + answers, bottom: top + answers + 120 },
  invitation: invites === undefined ? undefined : { top: top + invites, bottom: top + invites + 50 },
  ...rest,
});

/** Reading covers 20 pixels a second. */
export const layoutOf = (rest: Partial<Layout> = {}): Layout => ({
  view,
  passages: [],
  anchors: [],
  scrollTop: 0,
  now: 0,
  pace: 0.02,
  isCovered: false,
  ...rest,
});

/** Stands in for a page whose passages are "a", "b" and so on. Its pictures are drawn at once. */
export class FollowedText {
  state = initialState(0);
  scrollTop = 0;
  isCovered = false;
  readonly shapes: Shape[];
  readonly #anchors: number[] = [];
  #now = 0;

  constructor(...shapes: Shape[]) {
    this.shapes = shapes;
    this.send({ kind: "settled" });
  }

  get layout(): Layout {
    const { scrollTop, isCovered } = this;
    const passages: Passage[] = [];
    for (const shape of this.shapes)
      passages.push(at(passages.at(-1)?.bottom ?? -scrollTop, { id: "abcdefghijklmnop"[passages.length]!, ...shape }));
    const anchors = this.#anchors.map((top) => ({ top: top - scrollTop, bottom: top - scrollTop + 20 }));
    return layoutOf({ passages, anchors, scrollTop, isCovered, now: this.#now });
  }

  get at() {
    return this.state.stage.at;
  }

  /** As in "reading b". */
  get stage(): string {
    return `${this.state.stage.kind} ${this.at}`;
  }

  get cursor() {
    return this.state.cursors.get(this.at!)!;
  }

  send(event: FollowEvent): this {
    this.state = update(update(this.state, event, this.layout), { kind: "drawn" }, this.layout);
    return this;
  }

  scroll(distance: number): this {
    this.scrollTop += distance;
    return this.send({ kind: "settled" });
  }

  rest(seconds: number, isBusy = false): this {
    for (let ms = 0; ms < 1000 * seconds; ms += TICK_MS) {
      this.#now += TICK_MS;
      if (isTicking(this.state.stage)) this.send({ kind: "ticked", isBusy });
    }
    return this;
  }

  /** Acts on whatever is at a position in the whole text. */
  act(kind: Extract<FollowEvent, { by: unknown }>["kind"], top: number): this {
    if (!this.#anchors.includes(top)) this.#anchors.push(top);
    const position = top - this.scrollTop;
    const { id, phrases } = this.layout.passages.findLast((each) => each.top <= position)!;
    const phrase = phrases.findLastIndex((each) => each.top <= position);
    const stop = { phrase, isPhrase: phrases[phrase]?.top === position, position };
    return this.send({ kind, at: id, by: this.#anchors.indexOf(top), stop }).scroll(0);
  }

  cover(isCovered: boolean): this {
    this.isCovered = isCovered;
    return this.send({ kind: "paneChanged" }).scroll(0);
  }
}
