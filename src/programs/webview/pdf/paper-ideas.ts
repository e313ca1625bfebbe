// Finds the ideas that the open paper assumes, underlines them, and opens the one that the reader clicks.
import { memoize } from "#base/maps";
import { escapeRegExp } from "#base/text";
import { findIdeas, type FoundIdea, type IdeaMention } from "#reading/ideas/find-ideas";
import { type IdeaCard, placeIdeaCards } from "#reading/ideas/place-ideas";
import type { TextSpan } from "#reading/anchors/searchable-text";
import { firstLook } from "#reading/papers/plans/first-look";
import type { PaperText } from "#reading/papers/text/paper-text";
import { announceFailure } from "../ui/status";
import { paintHighlight } from "../platform/paint-highlight";
import { ignoring } from "#programs/wire/failures";
import type { PaperParts } from "./paper-parts";
import type { AssumedIdeas } from "./paper-state";

/** Loads the catalogue and searches the paper. A failure leaves no ideas. */
export async function findAssumedIdeas({ host }: PaperParts, text: PaperText): Promise<AssumedIdeas> {
  const { ideas, ...links } = await host
    .call("background", {})
    .catch(ignoring("the paper can be read without its ideas", { ideas: [], more: {}, guided: [] }));
  return { ...links, found: findIdeas(text, ideas) };
}

const cardsFor = memoize((found: readonly FoundIdea[]) =>
  memoize((known: readonly string[]) => placeIdeaCards(found.filter(({ idea }) => !known.includes(idea.id)))),
);

/** How far into the text from the start of its line a name may end. */
const reach = 300;

export class PaperIdeas {
  readonly #paper: PaperParts;
  #pointed: IdeaMention | undefined;

  constructor(paper: PaperParts) {
    this.#paper = paper;
    const { scroller } = paper.elements;
    scroller.addEventListener("pointermove", (event) =>
      scroller.classList.toggle("over-idea", event.buttons === 0 && this.#underlinedAt(event) !== undefined),
    );
    scroller.addEventListener("click", (event) => {
      // A click on one of the reader's own marks opens that instead.
      const card =
        getSelection()?.isCollapsed === false || paper.notes.noteAt(event) ? undefined : this.#underlinedAt(event);
      if (card) this.open(card);
    });
    // The reader may have marked an idea, or written about a cited paper, in another tab.
    addEventListener("focus", () => void (paper.state.assumed && this.refreshKnown()));
  }

  open(openIdea: IdeaCard | undefined): void {
    this.#paper.store.dispatch({ kind: "switched", data: { openIdea } });
  }

  /** Plays an idea's clip beside the page. The line that it explains stays in place while the pages make way. */
  play({ idea, at }: IdeaCard): void {
    const { store, viewer, state } = this.#paper;
    const line = state.content?.passages.paper.lines[at.line];
    if (!line || !idea.clip) return;
    viewer.holdInPlace(line);
    const pressed = { kind: "run", target: idea.clip.target, idea } as const;
    store.dispatch({ kind: "switched", data: { pressed, openIdea: undefined, picturedRules: undefined } });
  }

  /** Loads what the reader knows: the ideas that they have marked, and the cited papers that they have read. */
  async refreshKnown(): Promise<void> {
    void this.#refreshCitedReadings().catch(ignoring("the cited papers are then shown as unread"));
    const { ids } =
      (await this.#paper.host.call("knownIdeas", {}).catch(ignoring("every idea is then shown as new"))) ?? {};
    if (ids && ids.join() !== this.#paper.state.knownIdeas.join()) this.#setKnown(ids);
  }

  async #refreshCitedReadings(): Promise<void> {
    const { host, store, state } = this.#paper;
    const { references = [] } = state.content ? firstLook(state.content.passages.paper) : {};
    if (!host.editor || references.length === 0) return;
    const { found } = await host.editor("citedReadings", { entries: references.map(({ text }) => text) });
    const pairs = found.flatMap((reading) => {
      const work = references[reading.index];
      return work ? [[work, reading] as const] : [];
    });
    if (store.state.content === state.content)
      store.dispatch({ kind: "switched", data: { citedReadings: new Map(pairs) } });
  }

  know(id: string, isKnown: boolean): void {
    const others = this.#paper.state.knownIdeas.filter((each) => each !== id);
    this.#setKnown(isKnown ? [...others, id] : others);
    announceFailure(this.#paper.host.call("knowIdea", { id, isKnown }));
  }

  #setKnown(knownIdeas: readonly string[]): void {
    this.#paper.store.dispatch({ kind: "switched", data: { knownIdeas } });
  }

  /** Marks the words that the open card explains. */
  point(mention: IdeaMention | undefined): void {
    if (mention === this.#pointed) return;
    this.#pointed = mention;
    this.paint();
  }

  /** Call this after a text layer has been rendered, and after the ideas have changed. */
  paint(): void {
    const rangesOf = (mention: IdeaMention): readonly StaticRange[] => {
      const span = this.#spanOf(mention);
      return (span && this.#paper.state.content?.textLayers.ranges(span)) ?? [];
    };
    paintHighlight(
      "idea",
      this.#underlined().flatMap(({ at }) => rangesOf(at)),
    );
    paintHighlight("idea-open", this.#pointed ? rangesOf(this.#pointed) : []);
  }

  /** Returns where a name is in the window, or nothing if its page is not rendered. */
  boxesOf(mention: IdeaMention): readonly DOMRect[] {
    const span = this.#spanOf(mention);
    return (span && this.#paper.state.content?.textLayers.boxes(span)) ?? [];
  }

  /** The cards of the ideas that the reader does not know. */
  #underlined(): readonly IdeaCard[] {
    const { assumed, knownIdeas } = this.#paper.state;
    return assumed ? cardsFor(assumed.found)(knownIdeas) : [];
  }

  #underlinedAt({ target, clientX: x, clientY: y }: MouseEvent): IdeaCard | undefined {
    const page = target instanceof Element ? this.#paper.viewer.map.viewHolding(target)?.id : undefined;
    const holdsPoint = ({ left, right, top, bottom }: DOMRect): boolean =>
      x >= left && x <= right && y >= top && y <= bottom;
    return this.#underlined().find(({ at }) => at.page === page && this.boxesOf(at).some(holdsPoint));
  }

  readonly #spanOf = memoize(({ line, name }: IdeaMention): TextSpan | undefined => {
    const paper = this.#paper.state.content?.passages.paper;
    const { page, pieces } = paper?.lines[line] ?? {};
    if (!paper || page === undefined || !pieces) return undefined;
    const from = paper.offsetOf({ page, piece: pieces[0], offset: 0 });
    // The name comes from repaired text, so the printed one may be hyphenated, spaced out or short of a ligature.
    const letters = name.match(/ff[il]?|f[il]|[^\s-]/g) ?? [];
    const pattern = letters.map((each) => (each.length > 1 ? `(?:${each}|\\W)` : escapeRegExp(each))).join("[\\s‐–-]*");
    const match = new RegExp(`(?<![A-Za-z])${pattern}`).exec(paper.text.slice(from, from + reach));
    return match ? { start: from + match.index, end: from + match.index + match[0].length } : undefined;
  });
}
