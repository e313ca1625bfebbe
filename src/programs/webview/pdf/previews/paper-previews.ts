// Supplies the previews in a paper. It shows figures in the pane or, without one, in a card and a dock.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { ShownFigure } from "#reading/papers/references/beside";
import { bibliographiesFor, findBibliographies } from "#reading/papers/structure/bibliography";
import { linkInEntry } from "#reading/papers/references/cited-entry";
import { isExcerpt } from "#reading/papers/structure/excerpt";
import { landedOn } from "#reading/papers/references/excerpt-references";
import { firstLook } from "#reading/papers/plans/first-look";
import { headingIn } from "#reading/papers/structure/headings";
import { joinLines } from "#reading/papers/text/lines";
import { type CitedItem, type FigureMention, findMentions, itemNamed } from "#reading/papers/references/mentions";
import type { InternalLink } from "#reading/papers/text/paper-text";
import { canonicalFloatName, crossReferenceAt } from "#reading/papers/references/reference";
import { htmlElement } from "../../platform/html-element";
import type { TextLayerMap } from "../notes/text-layer-map";
import type { LocationResolver } from "../location-resolver";
import { announceFailure } from "../../ui/status";
import { citationCard, entryItem } from "./citation-card";
import { drawFloat } from "./draw-float";
import { HoverPreviews, type PreviewTarget, type TextReference } from "./hover-previews";
import { figurePreview, pinFigure, unpinFigure } from "./pinned-figure";
import type { ReaderHost } from "../../platform/connection";

interface PreviewedPaper {
  readonly pdf: PDFDocumentProxy;
  readonly resolver: LocationResolver;
  readonly textLayers: TextLayerMap;
}

interface PreviewActions {
  readonly host: ReaderHost;
  /** Called when the user pins a figure, and with undefined when they unpin it. */
  readonly pinned: (name: string | undefined) => void;
  readonly goTo: (place: string) => void;
  readonly links: () => readonly InternalLink[] | undefined;
}

interface FigurePane {
  /** False while it holds something that the reader has opened, which mere pointing must not replace. */
  readonly isFree: () => boolean;
  /** Returns to the cited figures, and shows this one if it is given. */
  readonly show: (figure?: ShownFigure) => void;
}

/** How many lines of a section's text its card shows. */
const sectionLines = 5;

export class PaperPreviews {
  readonly #hover: HoverPreviews;
  readonly #actions: PreviewActions;
  #paper: PreviewedPaper | undefined;
  #pane: FigurePane | undefined;
  #pinned: string | undefined;

  constructor(pagesElement: HTMLElement, actions: PreviewActions) {
    this.#actions = actions;
    this.#hover = new HoverPreviews(pagesElement, {
      referenceAt: (node, offset) => this.#referenceAt(node, offset),
      contentOf: (preview) => this.#contentOf(preview),
      goTo: actions.goTo,
      showBeside: (mention) => {
        this.#pane?.show(mention);
        return this.#pane !== undefined;
      },
    });
  }

  /** Undefined while no paper is ready. */
  setPaper(paper: PreviewedPaper | undefined): void {
    this.#paper = paper;
    this.#hover.hide();
    unpinFigure();
  }

  /** Shows figures in a pane until the returned function is called. */
  showIn(pane: FigurePane): () => void {
    const set = (now: FigurePane | undefined): void => {
      this.#pane = now;
      this.setPinned(this.#pinned);
    };
    set(pane);
    return () => set(undefined);
  }

  /** Docks the pinned figure, unless a pane shows it or the paper has no such figure. */
  setPinned(name: string | undefined): void {
    this.#pinned = name;
    if (name === undefined || this.#pane) unpinFigure();
    else announceFailure(this.#dock(name));
  }

  /** Returns undefined while no paper is ready, or if it has no such figure. */
  draw(name: string): Promise<HTMLCanvasElement> | undefined {
    const item = this.#itemNamed(name);
    return this.#paper && item && drawFloat(this.#paper.pdf, item);
  }

  async #dock(name: string): Promise<void> {
    const image = await this.draw(name);
    if (image && name === this.#pinned && !this.#pane) pinFigure(name, image, () => this.#actions.pinned(undefined));
  }

  /** Shows a figure in the pane, without moving the pages. Returns false if there is no pane, or no such figure. */
  showBeside(place: string): boolean {
    const target = this.#itemNamed(canonicalFloatName(place));
    if (target) this.#pane?.show({ target });
    return target !== undefined && this.#pane !== undefined;
  }

  pin(name: string): void {
    this.#hover.hide();
    this.#actions.pinned(name);
    this.#pane?.show();
  }

  get #mentions(): readonly FigureMention[] {
    return this.#paper ? findMentions(this.#paper.textLayers.passages, this.#actions.links()).figures : [];
  }

  #itemNamed(name: string | undefined): CitedItem | undefined {
    return this.#paper && itemNamed(this.#paper.textLayers.passages, name);
  }

  async #card(item: CitedItem | undefined): Promise<Node | undefined> {
    if (!this.#paper || !item) return undefined;
    return figurePreview(item.name, await drawFloat(this.#paper.pdf, item), () => this.pin(item.name));
  }

  #referenceAt(node: Node, offset: number): TextReference | undefined {
    const textLayers = this.#paper?.textLayers;
    const position = textLayers?.characterAt(node, offset);
    if (!textLayers || !position) return undefined;
    const { paper, floats } = textLayers.passages;
    const at = paper.offsetOf(position);
    const mention = this.#mentions.find(({ start, end }) => start <= at && at < end);
    if (mention)
      return { kind: "float", name: mention.target.name, page: position.page, piece: position.piece, mention };
    const reference = crossReferenceAt(paper.text, at);
    // A caption's own label is not a reference.
    const isLabel = floats.some(
      ({ name, line: { page, pieces } }) =>
        reference?.kind === "float" &&
        name === reference.name &&
        page === position.page &&
        position.piece >= pieces[0] &&
        position.piece <= pieces[1],
    );
    return isLabel || !reference ? undefined : { ...reference, page: position.page, piece: position.piece };
  }

  async #contentOf(preview: PreviewTarget): Promise<Node | undefined> {
    if (!this.#paper) return undefined;
    const { resolver, textLayers } = this.#paper;
    const { paper } = textLayers.passages;
    const { lines, links } = paper;
    switch (preview.kind) {
      case "float": {
        if (preview.mention && this.#pane?.isFree()) return void this.#pane.show(preview.mention);
        return this.#card(preview.mention?.target ?? this.#itemNamed(preview.name));
      }
      case "section": {
        const { page, top = Infinity, left = 0 } = (await resolver.find(preview.place)) ?? {};
        const number = preview.place.slice(1).replace(/.*[.-](?=[A-Z])/, "");
        const start = lines.findIndex(
          (line) =>
            line.page === page && line.top <= top + line.height && line.right > left && line.text.startsWith(number),
        );
        const [heading, ...text] = start < 0 ? [] : lines.slice(start, start + 1 + sectionLines);
        if (!heading) return undefined;
        const title = headingIn(lines, heading);
        const opening = joinLines([{ text: heading.text.slice(title.length) }, ...text]).trim();
        return htmlElement(
          "div",
          {},
          htmlElement("p", {}, htmlElement("strong", {}, title)),
          htmlElement("p", {}, `${opening} …`),
        );
      }
      case "citation":
        return citationCard(
          preview.keys,
          bibliographiesFor(findBibliographies(lines), preview),
          links,
          this.#actions.host,
        );
      case "link": {
        const to = await resolver.destination(preview.target);
        const excerpt = to && landedOn({ to }, this.#mentions.map(({ target }) => target).filter(isExcerpt));
        if (excerpt && !String(preview.target).startsWith("cite.")) return this.#card(excerpt);
        const text = await resolver.textAt(preview.target);
        const work = firstLook(paper).references.find((each) => each.text === text);
        // Elsewhere, the text near a destination is often not what the link means. LaTeX names its entries "cite.KEY".
        const isEntry = text !== "" && String(preview.target).startsWith("cite.");
        return work || isEntry ? entryItem(work ?? { text, link: linkInEntry(text) }, this.#actions.host) : undefined;
      }
    }
  }
}
