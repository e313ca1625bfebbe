// The pointer on an annotated page. Resting on a passage, or clicking it, opens its remark. Within the open one,
// pointing at the words that move its picture shows their step, and a click keeps it.
import type { TextSpan } from "#reading/anchors/searchable-text";
import { paintHighlight } from "../../platform/paint-highlight";
import { SpokenOrder } from "../notes/spoken-order";
import type { PaperParts } from "../paper-parts";
import { passageBoxes } from "./passage-boxes";
import { markerId, type NumberedRemark, REST_MS } from "./shown-remarks";

/** The pointer may be this far below a phrase, on its underline. In pixels. */
const reach = 4;
/** A hand on the wheel nudges the pointer, so after a scroll it must travel this far before it opens anything. */
const travel = 24;

export class RemarkPhrases {
  readonly #paper: PaperParts;
  readonly #spoken = new SpokenOrder();
  #unsubscribe: (() => void) | undefined;

  constructor(paper: PaperParts) {
    this.#paper = paper;
    const { scroller } = paper.elements;
    const pacing = () => paper.state.remarks?.pacing;
    let parked: MouseEvent | undefined;
    let hasTravelled = false;
    let resting: ReturnType<typeof setTimeout> | undefined;
    const open = (event: MouseEvent): void => {
      const remark = this.#closedRemarkAt(event);
      if (remark && event.type === "click") paper.state.remarks?.choose(remark);
      else if (remark) paper.state.remarks?.point(remark);
    };
    scroller.addEventListener("pointermove", (event) => {
      clearTimeout(resting);
      // The browser also reports the words that scroll under a resting pointer.
      if (event.buttons !== 0 || (event.movementX === 0 && event.movementY === 0)) return;
      pacing()?.point(this.#phraseAt(event));
      parked ??= event;
      hasTravelled ||= Math.hypot(event.x - parked.x, event.y - parked.y) > travel;
      if (hasTravelled) resting = setTimeout(() => open(event), REST_MS);
    });
    const stop = (): void => {
      clearTimeout(resting);
      parked = undefined;
      hasTravelled = false;
      pacing()?.point(undefined);
    };
    for (const type of ["pointerleave", "scroll"]) scroller.addEventListener(type, stop, { passive: true });
    scroller.addEventListener("click", (event) => {
      // A click that a key has made has no position.
      if (event.detail === 0 || getSelection()?.isCollapsed === false) return;
      const phrase = this.#phraseAt(event);
      if (phrase === undefined) open(event);
      else pacing()?.keep(phrase);
    });
  }

  #closedRemarkAt({ clientX, clientY, target }: MouseEvent): NumberedRemark | undefined {
    const { state, viewer, elements } = this.#paper;
    const { remarks, content } = state;
    const isFree = target instanceof Element && target.closest(".page, .remark-bar") && !target.closest("a, .note");
    if (!remarks || !content || !isFree || getSelection()?.isCollapsed === false) return undefined;
    const { left, top, width } = elements.scroller.getBoundingClientRect();
    const y = clientY - top + elements.scroller.scrollTop;
    const hasColumns = !viewer.map.isStream && viewer.map.stacks?.hasColumns;
    const side = hasColumns && clientX < left + width / 2 ? "left" : "right";
    const under = remarks.placed.filter(({ lines }) =>
      passageBoxes(viewer.map, content.passages.paper.lines, lines).some(
        (box) => box.side === side && box.top <= y && y <= box.bottom,
      ),
    );
    return under.some((each) => each === remarks.current) ? undefined : under.at(-1);
  }

  get #phrases(): readonly { readonly phrase: number; readonly span: TextSpan }[] {
    const current = this.#paper.state.remarks?.current;
    return (current?.remark.fragments ?? []).flatMap(({ phrase }, at) => {
      const span = current?.fragments[at]?.span;
      return phrase !== undefined && span ? [{ phrase, span }] : [];
    });
  }

  #phraseAt({ clientX: x, clientY: y }: MouseEvent): number | undefined {
    const holds = ({ left, right, top, bottom }: DOMRect): boolean =>
      x >= left && x <= right && y >= top && y <= bottom + reach;
    return this.#phrases.find(({ span }) => this.#paper.state.content?.textLayers.boxes(span).some(holds))?.phrase;
  }

  /** Call this after the state has changed, or a page's text layer has been rendered. */
  paint(): void {
    this.#unsubscribe?.();
    this.#unsubscribe = this.#paper.state.remarks?.pacing.current.subscribe(() => this.#paintPhrases());
    this.#paintPhrases();
    this.#placeForScreenReaders();
  }

  #paintPhrases(): void {
    const { content, remarks } = this.#paper.state;
    const rangesOf = ({ span }: { readonly span: TextSpan }) => content?.textLayers.ranges(span) ?? [];
    const shown = this.#phrases.filter(({ phrase }) => phrase === remarks?.pacing.current.state);
    paintHighlight("phrase", this.#phrases.flatMap(rangesOf), 1);
    paintHighlight("phrase-shown", shown.flatMap(rangesOf), 1);
  }

  /** A screen reader meets each remark at the end of its passage. */
  #placeForScreenReaders(): void {
    const { state, host } = this.#paper;
    const { content, remarks } = state;
    const owners = (remarks?.placed ?? []).flatMap((each) => {
      const line = content?.passages.paper.lines[each.lines.end - 1];
      const word = line && content?.textLayers.elementNear(line.page, line.pieces[1]);
      return word ? [[markerId(each, host.reading), word] as const] : [];
    });
    this.#spoken.set(new Map(owners));
  }
}
