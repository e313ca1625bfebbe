// Previews the figure, table, section or bibliography entry that the text under the pointer refers to. References are
// recognised in the text itself; an embedded link is used where that fails, and when the link has the focus.
import type { FigureMention } from "#reading/papers/references/mentions";
import type { CrossReference } from "#reading/papers/references/reference";
import { htmlElement } from "../../platform/html-element";
import { HoverPopover } from "../../ui/hover-popover";
import { anchorAt } from "../../ui/popover";
import { ignoring } from "#programs/wire/failures";

/** How far to the left of the pointer a card starts, in pixels. */
const overhang = 24;
const linkSelector = ".linkAnnotation a[href^='#']";

/** A reference in the text, and the text piece that holds it. */
export type TextReference = CrossReference & {
  readonly page: number;
  readonly piece: number;
  readonly mention?: FigureMention;
};
export type PreviewTarget = TextReference | { readonly kind: "link"; readonly target: string | readonly unknown[] };

interface PreviewSource {
  /** Returns the reference at an offset in a text node of the text layer. */
  readonly referenceAt: (node: Node, offset: number) => TextReference | undefined;
  readonly goTo: (place: string) => void;
  /** Returns false if there is no pane. */
  readonly showBeside: (mention: FigureMention) => boolean;
  /** Returns a preview's content, or undefined if the paper has nothing to show for the reference. */
  readonly contentOf: (preview: PreviewTarget) => Promise<Node | undefined>;
}

export class HoverPreviews {
  readonly #source: PreviewSource;
  readonly #popover = new HoverPopover<string>();

  constructor(pagesElement: HTMLElement, source: PreviewSource) {
    this.#source = source;
    pagesElement.addEventListener("pointermove", (event) => this.#followPointer(event));
    pagesElement.addEventListener("focusin", ({ target }) => {
      const link = target instanceof Element ? target.closest(linkSelector) : null;
      if (link) this.#schedule(linkPreview(link), link.getBoundingClientRect(), link);
      else this.hide();
    });
    pagesElement.addEventListener("click", (event) => this.#click(event), { capture: true });
    pagesElement.addEventListener("pointerleave", () => this.#popover.leave());
    pagesElement.addEventListener("scroll", () => this.hide(), { passive: true });
  }

  hide(): void {
    this.#popover.hide();
  }

  #click(event: MouseEvent): void {
    const { clientX: x, clientY: y, target } = event;
    // Ignore clicks that end a selection or a drag.
    if (!(target instanceof Element && target.closest(`.textLayer, ${linkSelector}`) && getSelection()?.isCollapsed))
      return;
    const { reference } = this.#referenceAt(x, y);
    const isLink = target.closest(linkSelector) !== null;
    // An embedded link navigates by itself.
    if (reference?.kind === "section" && !isLink) this.#source.goTo(reference.place);
    if (!reference?.mention || !this.#source.showBeside(reference.mention)) return;
    this.hide();
    // The link would scroll away from the sentence.
    event.preventDefault();
    if (isLink) event.stopPropagation();
  }

  #followPointer({ clientX: x, clientY: y, buttons, target, pointerType }: PointerEvent): void {
    if (buttons !== 0 || pointerType === "touch" || !(target instanceof Element)) return this.#popover.leave();
    const link = target.closest(linkSelector);
    const { piece, reference } = this.#referenceAt(x, y);
    document.body.classList.toggle("over-section-link", reference?.kind === "section");
    const { top = y, height = 0 } = (piece ?? link)?.getBoundingClientRect() ?? {};
    const preview = reference ?? (link ? linkPreview(link) : undefined);
    this.#schedule(preview, new DOMRect(x - overhang, top, 0, height), link);
  }

  #referenceAt(
    x: number,
    y: number,
  ): { readonly piece?: Element | undefined; readonly reference?: TextReference | undefined } {
    const piece = document
      .elementsFromPoint(x, y)
      .find((element) => element.matches(".textLayer span:not(.markedContent)"));
    const caret = piece && caretIn(piece, x, y);
    return { piece, reference: caret && this.#source.referenceAt(caret.node, caret.offset) };
  }

  #schedule(preview: PreviewTarget | undefined, box: DOMRect, link: Element | null): void {
    if (!preview) return this.#popover.leave();
    const key = JSON.stringify({ ...preview, mention: preview.kind === "float" && preview.mention?.start });
    this.#popover.point(key, async () => {
      const content = await this.#source.contentOf(preview).catch(ignoring("a link works without its preview"));
      if (!content) return undefined;
      const card = htmlElement("div", { id: "reference-card", className: "reference-card", role: "note" }, content);
      return { card, anchor: anchorAt(box), opener: link ?? undefined };
    });
  }
}

/** Finds the character at a point. `caretRangeFromPoint` would hit a link that lies over the text instead. */
function caretIn(piece: Element, x: number, y: number): { readonly node: Node; readonly offset: number } | undefined {
  const walker = document.createTreeWalker(piece, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    for (let offset = 0; offset < (node.textContent?.length ?? 0); offset++) {
      range.setStart(node, offset);
      range.setEnd(node, offset + 1);
      const { left, right, top, bottom } = range.getBoundingClientRect();
      if (x >= left && x <= right && y >= top && y <= bottom) return { node, offset };
    }
  }
  return undefined;
}

/** pdf.js encodes a link's destination in its URL fragment, as a name or as a JSON array. */
function linkPreview(link: Element): PreviewTarget | undefined {
  try {
    const fragment = decodeURIComponent((link.getAttribute("href") ?? "").slice(1));
    if (!fragment.startsWith("[")) return fragment === "" ? undefined : { kind: "link", target: fragment };
    const target: unknown = JSON.parse(fragment);
    return Array.isArray(target) ? { kind: "link", target } : undefined;
  } catch {
    return undefined;
  }
}
