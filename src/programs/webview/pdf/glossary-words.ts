// Explains a paper's terms and symbols on hover. The first use of each term on a page is underlined.
import { wordFinder } from "#reading/markdown/word-finder";
import type { TextSpan } from "#reading/anchors/searchable-text";
import { isEverydayUse } from "#reading/papers/references/everyday-use";
import { findSymbols, type PlacedDefinition } from "#reading/remarks/symbols";
import type { PaperDescription } from "#programs/wire/paper";
import { htmlElement } from "../platform/html-element";
import { HoverPopover } from "../ui/hover-popover";
import { anchorAt } from "../ui/popover";
import { paintHighlight } from "../platform/paint-highlight";
import type { TextLayerMap } from "./notes/text-layer-map";

type Entry = NonNullable<PaperDescription["words"]>[number];

interface Use extends TextSpan {
  readonly entry: Entry;
  readonly page: number;
}

export class GlossaryWords {
  #textLayers: TextLayerMap | undefined;
  #uses: readonly Use[] = [];
  #firstUses: readonly Use[] = [];
  #symbolUses: readonly Use[] = [];
  readonly #popover = new HoverPopover<Use>();

  constructor(scroller: HTMLElement) {
    scroller.addEventListener("pointermove", (event) => this.#point(event));
    for (const event of ["pointerleave", "pointerdown", "scroll"])
      scroller.addEventListener(event, () => this.#popover.hide(), { passive: true });
    document.addEventListener("keydown", () => this.#popover.hide());
  }

  setPaper(textLayers: TextLayerMap | undefined, entries: readonly Entry[]): void {
    const paper = textLayers?.passages.paper;
    const byWord = new Map(entries.map((entry) => [entry.word, entry]));
    const text = paper?.text.replaceAll("\n", " ") ?? "";
    const matches = byWord.size > 0 ? wordFinder([...byWord.keys()])(text) : [];
    this.#textLayers = textLayers;
    this.#uses = matches.flatMap(({ word, start, end }) => {
      const entry = byWord.get(word);
      return entry && !isEverydayUse(text, { start, end })
        ? [{ entry, start, end, page: paper?.characterAt(start)?.page ?? 0 }]
        : [];
    });
    this.#firstUses = [
      ...new Map(this.#uses.toReversed().map((use) => [`${use.page} ${use.entry.word}`, use])).values(),
    ];
    this.#symbolUses = [];
    this.#popover.hide();
    this.repaint();
  }

  setSymbols(definitions: readonly PlacedDefinition[]): void {
    const paper = this.#textLayers?.passages.paper;
    this.#symbolUses = findSymbols(paper?.text ?? "", definitions).map(({ start, end, symbol: { term, meaning } }) => ({
      entry: { word: term, from: "", to: "In this paper", meaning: `${term}: ${meaning}` },
      start,
      end,
      page: paper?.characterAt(start)?.page ?? 0,
    }));
  }

  /** Call this after a page's text layer has been rendered. */
  repaint(): void {
    const ranges = this.#firstUses.flatMap((use) => this.#textLayers?.ranges(use) ?? []);
    paintHighlight("glossary-word", ranges);
  }

  #point({ target, buttons, clientX: x, clientY: y }: PointerEvent): void {
    const element = buttons === 0 && target instanceof Element ? target.closest(".textLayer span") : null;
    const page = Number(element?.closest(".page")?.getAttribute("data-page-number"));
    for (const use of [...this.#symbolUses, ...this.#uses].filter((each) => each.page === page)) {
      const box = this.#textLayers
        ?.boxes(use)
        .find(({ left, right, top, bottom }) => x >= left && x <= right && y >= top && y <= bottom);
      if (box) return this.#popover.point(use, () => ({ card: wordCard(use.entry), anchor: anchorAt(box) }));
    }
    this.#popover.hide();
  }
}

function wordCard({ to, meaning, detail }: Entry): HTMLElement {
  const card = htmlElement("div", { className: "reference-card word-card", role: "tooltip" });
  const line = htmlElement("p", {});
  // Put only a short leading synonym in bold. A longer meaning is a definition, and stays in plain text.
  const [, name = "", rest = meaning] = /^(.{1,32}?)((?:[:;]|, which) .*|)$/.exec(meaning) ?? [];
  line.append(htmlElement("span", { textContent: `${to}: ` }), htmlElement("strong", { textContent: name }), rest);
  card.append(line, ...(detail === undefined ? [] : [htmlElement("p", { textContent: detail })]));
  return card;
}
