// The entry point of a tab that opens on a PDF without a guide. It draws the reader's page where the session's page
// will show it, and only then loads that page, which takes over the viewer. Keep this bundle small.
//
// Both pages must lay out the viewer alike, or the paper jumps. test/pages/pdf/first-page.test.ts checks that they do.
import { type JSX, render } from "preact";
import * as z from "zod/mini";
import { firstPageContract, paperViewportSchema } from "#programs/wire/paper-viewport";
import { applyShare, storedShare } from "../../pane/pane-width";
import { ContentsButton, NotesButton, readingText } from "../../session/paper/bar-buttons";
import { hasLongLines, roomForFigures, storedLayout } from "../../session/paper/stored-layout";
import { createPaperElements } from "../../pdf/paper-elements";
import { openPdf } from "../../pdf/pdf";
import { prestartPdfWorker } from "../../pdf/start-pdf-worker";
import { viewMenuLabel } from "../../pdf/view-menu";
import { untilPainted } from "../../pdf/pages-in-view";
import { PaperViewer } from "../../pdf/viewer";
import { connectToHost } from "../../platform/connection";
import { htmlElement } from "../../platform/html-element";
import { importWithRetry } from "../../platform/import-with-retry";
import { announceFailure } from "../../ui/status";
import { TextTools } from "../../ui/text-tools";

/** The part of a `SavedPaper` that decides what to draw. */
const savedPaper = z.object({ view: z.optional(paperViewportSchema) });
const savedSchema = z.object({
  reading: z.optional(z.string()),
  papers: z.record(z.string(), savedPaper),
  pane: z.optional(z.object({ isShown: z.boolean() })),
});
const { call, savedState } = connectToHost({}, {}, firstPageContract);
const closing = new AbortController();

async function draw(): Promise<void> {
  prestartPdfWorker();
  const { reading, version, file, view: lastView } = await call("firstPage", {});
  const saved = savedSchema.safeParse(savedState).data;
  const { view = lastView } = saved?.papers[reading] ?? {};
  // A run or a plan would change the layout, and a restored tab may have moved on to another screen.
  const hasPane = saved?.pane?.isShown || storedLayout.get()?.hasPlan;
  if (file.kind !== "bytes" || hasPane || (saved && saved.reading !== reading)) return;
  const pdf = await openPdf(file.bytes, { closed: closing.signal, call });
  const elements = createPaperElements();
  const frame = frameAround(elements.scroller, view?.page ?? 1);
  frame.classList.toggle("beside-pane", matchMedia(roomForFigures).matches && !storedLayout.get()?.isWide);
  applyShare(storedShare.get());
  document.querySelector(".first-page")?.append(frame);
  if (document.hasFocus()) elements.scroller.focus();
  const viewer = new PaperViewer(elements.scroller, view);
  const isSelectable = new Promise<void>((resolve) => (viewer.events = { drawn: () => resolve() }));
  await viewer.show(pdf);
  document.body.classList.toggle("on-wide-paper", hasLongLines(viewer.map.stacks?.geometry));
  await viewer.firstDrawn;
  await untilPainted(isSelectable);
  window.firstPage = { kind: "drawn", reading, version, pdf, elements, viewer, close: () => closing.abort() };
}

/** The toolbar's copy needs no handlers, because `takeOver` repeats its clicks on the live one. */
function Toolbar({ page }: { readonly page: number }): JSX.Element {
  const wait = (): void => {};
  const items = [{ title: readingText, choose: wait }];
  return (
    <>
      <ContentsButton title={document.title} work={readingText} isOpen={false} press={wait} />
      <NotesButton isSpare={false} press={wait} />
      <button type="button" class="page-field" title="Go to page…">{`p. ${page}`}</button>
      <TextTools find={wait} size={{ label: viewMenuLabel, items }} writeNote={wait} more={items} />
    </>
  );
}

/** Returns the frame that `PaperScreen` will put around the pages. */
function frameAround(pages: HTMLElement, page: number): HTMLElement {
  const box = (className: string, ...children: readonly Node[]) => htmlElement("div", { className }, ...children);
  const bar = box("paper-bar");
  render(<Toolbar page={page} />, bar);
  const frame = box("read-paper plain with-cards", box("read-stage", bar, box("sheets-room", pages)));
  return Object.assign(frame, { ariaBusy: "true" });
}

// The session's page opens the file again after a failure, to ask for its password or say what is wrong with it.
announceFailure(
  draw()
    .catch(() => closing.abort())
    .then(() =>
      Promise.all([
        importWithRetry(() => import("./main")),
        importWithRetry(() => import("../../session/paper/read-it")),
        importWithRetry(() => import("../../pdf/paper-controller")),
      ]),
    ),
);
