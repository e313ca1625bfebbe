// What the text in view cites: its figures and statements, and below them the acronyms and works.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { uniqueBy } from "#base/maps";
import {
  fitFigures,
  type InView,
  listingHeight,
  type PanePicture,
  type ShownFigure,
} from "#reading/papers/references/beside";
import { areTwins } from "#reading/papers/structure/floats";
import type { CitedItem } from "#reading/papers/references/mentions";
import type { Size } from "#simulator/views/draw/geometry";
import type { PaperController } from "#programs/webview/pdf/paper-controller.tsx";
import { useLoaded } from "#programs/webview/ui/use-loaded";
import { useSize } from "#programs/webview/ui/use-size";
import { CitedFigure, drawForPane, type DrawnFigure, frameSize } from "./cited-figure";
import { CitedList } from "./cited-list";
import { EnlargedFigure } from "./enlarged-figure";
import type { Cited } from "./use-cited";

interface Props {
  readonly paper: PaperController;
  readonly pdf: PDFDocumentProxy;
  readonly cited: Cited;
  readonly inView: InView;
  readonly picture: PanePicture;
  /** Whether there is a simulation to go back to. */
  readonly hasScene: boolean;
  /** Further remarks on the text in view, which follow the figures. */
  readonly remarks: ComponentChildren;
  /** What fills the room that is left if there are no figures. */
  readonly children: ComponentChildren;
}

/** The height of the tabs, in pixels. */
const barHeight = 38;
const figuresMax = 4;

export function CitedView(props: Props): JSX.Element {
  const { picture, children } = props;
  const [root, { width, height }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const first = picture.kind === "figures" ? picture.figures[0]?.target : undefined;
  useLayoutEffect(() => root.current?.scrollTo(0, 0), [first]);
  // A focused tab or reference may leave as the text scrolls.
  const hadFocus = root.current?.contains(document.activeElement);
  useLayoutEffect(() => void (hadFocus && document.activeElement === document.body && props.paper.actions.focus()));
  const room = {
    width: width - frameSize.width,
    height: height - barHeight,
  };
  return (
    <div class="cited" ref={root}>
      {picture.kind === "figures" && width > 0 && <Figures {...props} {...picture} room={room} />}
      {props.remarks}
      <CitedList {...props} />
      {children}
    </div>
  );
}

/** A statement may be restated under the same name. */
const idOf = ({ name, line }: CitedItem): string => `${name} ${line.page} ${line.top}`;

type FiguresProps = Props & Extract<PanePicture, { readonly kind: "figures" }> & { readonly room: Size };

function Figures({ paper, pdf, cited, inView, hasScene, figures, required, room }: FiguresProps): JSX.Element {
  const wanted = figures.slice(0, figuresMax);
  const { value, error } = useLoaded(
    () => Promise.all(wanted.map(({ target }) => drawForPane(pdf, target, room))),
    wanted.map(({ target }) => idOf(target)).join(),
  );
  // The last figures stay until the next have been drawn.
  const last = useRef<readonly (ShownFigure & DrawnFigure)[]>([]);
  if (value || error) last.current = wanted.flatMap((figure, at) => (value?.[at] ? { ...figure, ...value[at] } : []));
  const drawn = last.current;
  const [enlarged, enlarge] = useState<CitedItem>();
  // Two figures keep their places while the reader moves between their mentions.
  const lines = paper.state.content?.passages.paper.lines ?? [];
  const rank = ({ target }: ShownFigure): number => (target === cited.pinned ? -1 : lines.indexOf(target.line));
  const inOrder = (one: ShownFigure, other: ShownFigure): number => rank(one) - rank(other);
  const shown = fitFigures(drawn, required, room, frameSize.height)
    .flatMap((scale, at) => (drawn[at] ? { ...drawn[at], scale } : []))
    .toSorted(inOrder);
  const citing = shown.flatMap(({ start, end }) => (start === undefined || end === undefined ? [] : { start, end }));
  useLayoutEffect(() => {
    paper.actions.set({ citing });
    return () => paper.actions.set({ citing: undefined });
  }, [JSON.stringify(citing)]);
  const twins = cited.figures.filter((each) => figures.some(({ target }) => areTwins(each, target)));
  const offered = [...figures, ...inView.figures, ...twins.map((target) => ({ target }))];
  const tabs = uniqueBy(offered, ({ target }) => target).toSorted(inOrder);
  const showScene = (): void => {
    cited.choose("scene");
    // The button disappears, and would lose the focus.
    paper.actions.focus();
  };
  return (
    <>
      <div class="cited-bar">
        <div class="cited-tabs" role="group" aria-label="Figures cited here">
          {tabs.map((tab) => (
            <button
              type="button"
              key={idOf(tab.target)}
              aria-pressed={shown.some(({ target }) => target === tab.target)}
              onClick={() => cited.choose(tab)}
            >
              {tab.target.name}
            </button>
          ))}
          {hasScene && (
            <button type="button" aria-pressed={false} onClick={showScene}>
              Simulation
            </button>
          )}
        </div>
      </div>
      {error !== undefined && <p class="path-meta">The figure could not be drawn: {error}</p>}
      {error === undefined && drawn.length === 0 && <p class="path-meta">Drawing {wanted[0]?.target.name}…</p>}
      {shown.map((figure) => (
        <CitedFigure
          key={idOf(figure.target)}
          {...{ paper, pdf, figure }}
          heightMax={listingHeight(room, Math.min(required, shown.length)) - frameSize.height}
          isStale={!wanted.some(({ target }) => target === figure.target)}
          scrolls={figure.scale * figure.width > room.width + 1}
          enlarge={() => enlarge(figure.target)}
        />
      ))}
      {enlarged && <EnlargedFigure pdf={pdf} figure={enlarged} onClose={() => enlarge(undefined)} />}
    </>
  );
}
