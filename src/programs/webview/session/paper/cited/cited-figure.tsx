// One whole figure, table, statement or equation, as it is printed. A click enlarges it.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { type FigureSize, legibilityOf, type ShownFigure, widestScale } from "#reading/papers/references/beside";
import { isExcerpt } from "#reading/papers/structure/excerpt";
import { offsetOfNamedPart } from "#reading/papers/structure/listing";
import type { CitedItem } from "#reading/papers/references/mentions";
import { paperStopId } from "#reading/path/talk";
import type { Size } from "#simulator/views/draw/geometry";
import { Icon } from "#simulator/views/icon.tsx";
import type { PaperController } from "#programs/webview/pdf/paper-controller.tsx";
import { drawFloat, measureFloat } from "#programs/webview/pdf/previews/draw-float";
import { loadOnce } from "#programs/webview/platform/load-once";
import { Button } from "#programs/webview/ui/button.tsx";
import { TalkButton } from "#programs/webview/ui/talk-item.tsx";
import { useLoaded } from "#programs/webview/ui/use-loaded";

export interface DrawnFigure extends FigureSize {
  readonly lacksCaption: boolean;
  readonly canvas: HTMLCanvasElement;
}

/** What the sheet's border and the buttons add to a figure, in pixels. */
export const frameSize: Size = { width: 14, height: 44 };
/** A figure that has grown by more than this is drawn again. */
const stretchMax = 1.1;

/** The most recently used comes last. */
const recent = new Map<CitedItem, Promise<DrawnFigure>>();
const recentMax = 8;

export function drawForPane(pdf: PDFDocumentProxy, float: CitedItem, room: Size): Promise<DrawnFigure> {
  const drawn = loadOnce(recent, float, async () => {
    const size = { ...(await measureFloat(pdf, float)), ...legibilityOf(float) };
    const scale = widestScale(size, room) * devicePixelRatio;
    const canvas = await drawFloat(pdf, float, { scale, isCaptionOptional: true });
    return { ...size, canvas, height: (size.width * canvas.height) / canvas.width };
  });
  for (const key of [float, ...[...recent.keys()].slice(0, -recentMax)]) recent.delete(key);
  recent.set(float, drawn);
  return drawn;
}

interface Props {
  readonly paper: PaperController;
  readonly pdf: PDFDocumentProxy;
  readonly figure: ShownFigure & DrawnFigure & { readonly scale: number };
  /** Set while the figure that replaces it is being drawn. */
  readonly isStale: boolean;
  /** Set if it is wider than the pane. */
  readonly scrolls: boolean;
  /** The height, in pixels, beyond which a listing scrolls. */
  readonly heightMax?: number;
  readonly enlarge: () => void;
}

export function CitedFigure({ paper, pdf, figure, isStale, scrolls, heightMax, enlarge }: Props): JSX.Element {
  const { target } = figure;
  const { name, line } = target;
  const isPinned = paper.state.pinned === name;
  const { scale } = figure;
  const isSharp = scale * figure.width * devicePixelRatio <= stretchMax * figure.canvas.width;
  const { value: canvas = figure.canvas } = useLoaded(
    async () =>
      isSharp ? undefined : drawFloat(pdf, figure.target, { scale: scale * devicePixelRatio, isCaptionOptional: true }),
    isSharp ? "" : scale.toFixed(1),
  );
  const sheet = useRef<HTMLDivElement>(null);
  const print = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const own = sheet.current?.parentElement;
    return () => void (own?.contains(document.activeElement) && paper.actions.focus());
  }, []);
  useLayoutEffect(() => print.current?.replaceChildren(canvas), [canvas]);
  const lines = paper.state.content?.passages.paper.lines ?? [];
  const { isListing, line: citing } = figure;
  const offset = isListing && !isExcerpt(target) && citing !== undefined ? offsetOfNamedPart(target, lines, citing) : 0;
  useLayoutEffect(
    () => sheet.current?.scrollTo({ top: (offset * (print.current?.clientWidth ?? 0)) / figure.width }),
    [offset],
  );
  const goTo = (): void => {
    if (!isExcerpt(target)) return paper.navigation.show({ place: name });
    paper.navigation.recordPosition();
    paper.navigation.scrollToLine(target.index, 0.3);
  };
  return (
    <figure class="cited-figure" aria-label={name} aria-busy={isStale}>
      <div
        class="cited-sheet"
        ref={sheet}
        tabIndex={scrolls || isListing ? 0 : undefined}
        style={isListing && heightMax !== undefined ? { maxBlockSize: `${heightMax}px` } : undefined}
      >
        <div
          ref={print}
          // A listing that fits the pane yields the width of its vertical scrollbar.
          style={{ inlineSize: `${Math.round(scale * figure.width)}px`, maxInlineSize: scrolls ? "none" : "100%" }}
          onClick={enlarge}
        />
      </div>
      {figure.lacksCaption && !isExcerpt(target) && <p class="cited-caption">{target.caption}</p>}
      <div class="figure-actions">
        {(figure.lacksCaption || target.of === "equation") && <b>{name}</b>}
        <Button variant="quiet" title={`Go to ${name}`} onClick={goTo}>
          {paper.state.savedArticle ? "In the text" : `p. ${paper.state.names?.labelOf(line.page) ?? line.page}`}
        </Button>
        <Button variant="quiet" aria-label={`Enlarge ${name}`} onClick={enlarge}>
          Enlarge
        </Button>
        <Button
          variant="quiet"
          aria-label={`${isPinned ? "Unpin" : "Pin"} ${name}`}
          class={isPinned ? "pinned" : ""}
          onClick={() => paper.actions.set({ pinned: isPinned ? undefined : name })}
        >
          <Icon name="pin" />
          {isPinned ? "Unpin" : "Pin"}
        </Button>
        {!isExcerpt(target) && <TalkButton stop={paperStopId(paper.host.reading, name)} />}
      </div>
    </figure>
  );
}
