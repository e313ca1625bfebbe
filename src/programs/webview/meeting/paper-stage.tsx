// Shows a spot of the paper on its real page, enlarged, with the rest veiled until the leader scrolls. Only what is
// printed is drawn, so no annotation in the file reaches the room.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { clamp } from "#base/numbers";
import type { Spot } from "#reading/meeting/spots";
import { cropOf, drawRectangle, rectangleOf } from "../pdf/previews/draw-float";
import { onResolutionChange } from "../platform/resolution";
import { IconButton } from "../ui/button";
import { useLoaded } from "../ui/use-loaded";
import { useSize } from "../ui/use-size";
import { ignoring } from "#programs/wire/failures";
import { useKeys } from "./use-keys";

/** The stage spans at least this many PDF units: about one column of text. */
const widthMin = { text: 290, figure: 180 };
const zoomStep = 1.6;
const canvasSideMax = 4096;

const scaled = ({ x, y, width, height }: DOMRect, by: number) => new DOMRect(x * by, y * by, width * by, height * by);
const styleOf = ({ x, y, width, height }: DOMRect) => `left:${x}px;top:${y}px;width:${width}px;height:${height}px`;

/** Returns the spot's rectangles at the printed size. A figure's area is an estimate, which its crop replaces. */
async function measure(pdf: PDFDocumentProxy, { page: number, box, marks = [], figure }: Spot) {
  const page = await pdf.getPage(number);
  const { width, height } = page.getViewport({ scale: 1 });
  const sheet = new DOMRect(0, 0, width, height);
  const area = box ? rectangleOf(page, box, 1) : sheet;
  const crop = figure && (await cropOf(pdf, figure));
  const { left = 0, top = 0, right = 0, bottom = 0 } = crop?.box ?? {};
  const lit = crop ? scaled(new DOMRect(left, top, right - left, bottom - top), page.userUnit) : area;
  const marked = crop && (crop.isShared || !crop.isSure) ? [figure.captionBox] : marks;
  return { page, sheet, lit, marks: marked.map((mark) => rectangleOf(page, mark, 1)) };
}

export function PaperStage({ pdf, spot }: { readonly pdf: PDFDocumentProxy; readonly spot: Spot }): JSX.Element {
  const [scroller, room] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const { value: measured, error } = useLoaded(() => measure(pdf, spot));
  const [zoom, setZoom] = useState(0);
  // The point of the spot's page that the leader has scrolled to the middle of the stage, and in which close-up.
  const [place, setPlace] = useState<Readonly<{ x: number; y: number; of: number }>>();
  const focusTop = spot.focus?.top ?? 0;
  const hasScrolled = place?.of === focusTop;
  const { page, sheet, lit = new DOMRect(), marks = [] } = measured ?? {};
  const needed =
    page && spot.focus ? rectangleOf(page, spot.focus, 1) : spot.box ? lit : new DOMRect(0, 0, lit.width, 1);
  const width = Math.max(needed.width / 0.93, widthMin[spot.figure ? "figure" : "text"]);
  const scale = Math.min(room.width / width, (0.95 * room.height) / needed.height) * zoomStep ** zoom;
  const shown = scaled(lit, scale);
  const isTall = lit.height * scale > room.height;
  const centred = isTall ? scaled(needed, scale) : shown;
  const x = centred.x - (room.width - centred.width) / 2;
  const middle = centred.y - Math.max(room.height - centred.height, 0) / 2;
  const y = isTall ? clamp(middle, shown.top, shown.bottom - room.height) : middle;
  const inView = new DOMRect(Math.round(x), spot.box ? Math.round(y) : 0, room.width, room.height);
  const aimed = useRef("");
  const positionOf = ({ scrollLeft, scrollTop }: Element): string => `${scrollLeft} ${scrollTop}`;
  const ownSheet = () => scroller.current?.querySelector<HTMLElement>("[role=img]") ?? { offsetLeft: 0, offsetTop: 0 };
  useLayoutEffect(() => {
    const view = scroller.current;
    const { offsetLeft, offsetTop } = ownSheet();
    view?.scrollTo(offsetLeft + inView.x, offsetTop + inView.y);
    aimed.current = view ? positionOf(view) : "";
    if (!hasScrolled) return setPlace(undefined);
    view?.scrollTo(offsetLeft + place.x * scale - room.width / 2, offsetTop + place.y * scale - room.height / 2);
  }, [measured, scale, room, y]);
  const keepPlace = ({ currentTarget: view }: { readonly currentTarget: Element }): void => {
    const { offsetLeft, offsetTop } = ownSheet();
    const { scrollLeft, scrollTop } = view;
    const left = scrollLeft - offsetLeft + room.width / 2;
    const top = scrollTop - offsetTop + room.height / 2;
    setPlace(positionOf(view) === aimed.current ? undefined : { x: left / scale, y: top / scale, of: focusTop });
  };
  useKeys(({ key }, isLineEmpty) => {
    const share = { ArrowDown: 0.4, ArrowUp: hasScrolled ? -0.4 : 0 }[key];
    const step = { "+": zoom < 3 ? 1 : 0, "-": zoom > 0 ? -1 : 0 }[key];
    if (!isLineEmpty || !(share || step)) return undefined;
    return () =>
      step ? setZoom(zoom + step) : scroller.current?.scrollBy({ top: Math.round((share ?? 0) * room.height) });
  }, true);
  const renderSheet = (whole: DOMRect, number: number): JSX.Element => {
    // The first drawing covers the part of the page that is in view, or a whole figure for all of its close-ups.
    const left = Math.max(inView.x, 0);
    const top = Math.max(inView.y, 0);
    const right = Math.min(inView.right, whole.width);
    const bottom = Math.min(inView.bottom, whole.height);
    const area = spot.figure ? shown : new DOMRect(left, top, right - left, bottom - top);
    const key = [area.width, area.height, scale].map((size) => size.toFixed(2)).join();
    const isOwn = number === spot.page;
    return (
      <div class="meeting-sheet" style={styleOf(whole)} {...(isOwn && { role: "img", "aria-label": spot.text })}>
        {isOwn && <Print key={key} {...{ pdf, number, scale, area }} />}
        {(hasScrolled || !isOwn) && <Print key={scale} {...{ pdf, number, scale }} area={whole} />}
        {isOwn && marks.map((mark) => <mark style={styleOf(scaled(mark, scale))} />)}
        {isOwn && spot.box && !hasScrolled && <i class={spot.figure && "figure"} style={styleOf(shown)} />}
      </div>
    );
  };
  return (
    <div class="meeting-paper">
      <div ref={scroller} tabIndex={0} role="group" aria-label="The paper" onScroll={keepPlace}>
        {!sheet && (error ?? "Drawing the page…")}
        {sheet &&
          scale > 0 &&
          Array.from({ length: pdf.numPages }, (_, at) => renderSheet(scaled(sheet, scale), at + 1))}
      </div>
      <p>
        <IconButton name="Zoom out" keys="−" icon="minus" press={() => setZoom(zoom - 1)} off={zoom < -2} />
        <IconButton name="Zoom in" keys="+" icon="plus" press={() => setZoom(zoom + 1)} off={zoom > 2} />
      </p>
    </div>
  );
}

type PrintProps = Readonly<{ pdf: PDFDocumentProxy; number: number; scale: number; area: DOMRect }>;

/** Draws an area of a page while it is in view. */
function Print({ pdf, number, scale, area }: PrintProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const [resolution, setResolution] = useState(devicePixelRatio);
  useEffect(() => {
    const density = Math.min(resolution, canvasSideMax / Math.max(area.width, area.height));
    const draw = async (): Promise<void> => {
      const canvas = await drawRectangle(await pdf.getPage(number), scaled(area, density), scale * density);
      frame.current?.replaceChildren(canvas);
    };
    const observer = new IntersectionObserver((entries) =>
      entries.at(-1)?.isIntersecting
        ? void draw().catch(ignoring("the page is drawn again when it next comes into view"))
        : frame.current?.replaceChildren(),
    );
    if (frame.current) observer.observe(frame.current);
    return () => observer.disconnect();
  }, [pdf, resolution]);
  useEffect(() => onResolutionChange(() => setResolution(devicePixelRatio)), []);
  return <div ref={frame} style={styleOf(area)} />;
}
