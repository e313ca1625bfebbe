// A figure of the paper, cropped from its page with its printed caption.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { PaperFloat } from "#reading/papers/structure/floats";
import { htmlElement } from "../../platform/html-element";
import { lastingContext } from "../../platform/lasting-context";
import { loadOnce } from "../../platform/load-once";
import { drawFloat } from "./draw-float";

interface Props {
  readonly pdf: PDFDocumentProxy;
  readonly figure: PaperFloat;
}

const thumbnailPixels = 400;
const thumbnails = new WeakMap<PaperFloat, Promise<HTMLCanvasElement>>();

/** Returns a copy, because two lists may show the same thumbnail. */
async function drawThumbnail(pdf: PDFDocumentProxy, figure: PaperFloat): Promise<HTMLCanvasElement> {
  const source = await loadOnce(thumbnails, figure, () => drawFloat(pdf, figure, { pixelsMax: thumbnailPixels }));
  const { width, height, className, role } = source;
  const copy = htmlElement("canvas", { width, height, className, role, ariaLabel: figure.name });
  lastingContext(copy)?.drawImage(source, 0, 0);
  return copy;
}

export const FigureView = ({ pdf, figure }: Props): JSX.Element => (
  <figure class="paper-figure">
    <FigureCrop key={figure.name} {...{ pdf, figure }} />
  </figure>
);

/** Draws the figure when it first comes into view. */
export function FigureCrop({ pdf, figure, isThumbnail }: Props & { readonly isThumbnail?: boolean }): JSX.Element {
  const frame = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    let element = frame.current;
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      (isThumbnail ? drawThumbnail : drawFloat)(pdf, figure).then(
        (canvas) => element?.replaceChildren(canvas),
        () => element?.replaceChildren(`${figure.name} could not be drawn.`),
      );
    });
    if (element) observer.observe(element);
    return () => {
      observer.disconnect();
      element = null;
    };
  }, [pdf, figure]);
  return <span class="figure-crop" ref={frame} />;
}
