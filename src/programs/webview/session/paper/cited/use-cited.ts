// Follows what the text in view cites, and the reader's requests for a figure.
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { type IdeaCard, ideaOfPassage } from "#reading/ideas/place-ideas";
import { type Choice, citedInView, type InView, nothingInView } from "#reading/papers/references/beside";
import { firstLook, isFrontMatter, type PaperFigure } from "#reading/papers/plans/first-look";
import { type CitedItem, findMentions, itemNamed } from "#reading/papers/references/mentions";
import { termsUsedIn } from "#reading/search/defined-terms";
import { isFigureOnScreen } from "#programs/webview/follow/paper";
import type { PaperController } from "#programs/webview/pdf/paper-controller.tsx";
import { useMediaQuery } from "#programs/webview/ui/use-media-query";
import type { PaperProps } from "../../step-props";

export interface Cited {
  /** Undefined until the text has been read and the pages have come to rest. */
  readonly inView: InView | undefined;
  /** Set from when a section or a remark is scrolled to until the pages rest there. */
  readonly isPassing: boolean;
  readonly figures: readonly PaperFigure[];
  /** The names of those that the page itself shows. */
  readonly onScreen: readonly string[];
  /** Set at the top of the paper, and beside its title and abstract. */
  readonly isAtTop: boolean;
  /** The idea that the passage is about, unless the reader knows it. */
  readonly idea: IdeaCard | undefined;
  readonly pinned: CitedItem | undefined;
  /** Lasts until the reader reaches text that cites another figure, or another passage. */
  readonly choice: Choice | undefined;
  readonly choose: (choice: Choice | undefined) => void;
}

const restMs = 180;
/** A reader who moves less than `pixels` in this time is reading while they scroll, and may never rest. */
const drift = { ms: 1000, pixels: 220 };

const keyOf = ({ isDiscussed, terms = [], ...lists }: InView): string =>
  [
    isDiscussed,
    terms.map(({ line }) => line),
    ...Object.values(lists).map((list) => list.map(({ start }) => start)),
  ].join(" ");

interface Found {
  readonly content: unknown;
  /** The id of the section or remark at which the pages rested. */
  readonly passage: string;
  readonly inView: InView;
  readonly isAtTop: boolean;
  readonly idea: IdeaCard | undefined;
  readonly onScreen: readonly string[];
}

function figuresOnScreen({ state, viewer, elements: { scroller } }: PaperController): readonly string[] {
  const view = { top: scroller.scrollTop, bottom: scroller.scrollTop + scroller.clientHeight };
  const pages = viewer.map.pagesBetween(view.top, view.bottom);
  return (state.content?.passages.floats ?? []).flatMap(({ name, line: { page }, box }) => {
    const pieces = pages.includes(page) ? viewer.map.rectangles(page, box) : [];
    const [top, bottom] = [Math.min(...pieces.map((each) => each.top)), Math.max(...pieces.map((each) => each.bottom))];
    return pieces.length > 0 && isFigureOnScreen({ top, bottom }, view) ? [name] : [];
  });
}

/** Nothing changes while the pages fly past, nor after a jump until they have been drawn. */
function useInView(paper: PaperController, passage: string): Omit<Cited, "figures" | "pinned" | "choice" | "choose"> {
  const { content, links, terms, assumed, knownIdeas } = paper.state;
  const [found, setFound] = useState<Found>();
  const isMoving = useRef(false);
  const wasScrolledTo = useMemo(() => isMoving.current, [passage]);
  useLayoutEffect(() => {
    if (!content) return undefined;
    const { scroller, marks } = paper.elements;
    let key: string | undefined;
    let last = { top: scroller.scrollTop, time: performance.now() };
    const follow = (): void => {
      isMoving.current = false;
      const { visible, reading } = paper.navigation.proseInView();
      const { paper: text } = content.passages;
      const cited =
        reading === undefined ? nothingInView : citedInView(findMentions(content.passages, links), visible, reading);
      // The title and the abstract get the paper at a glance.
      const isOpening = reading !== undefined && isFrontMatter(text, reading) && !cited.isDiscussed;
      const inView = isOpening ? nothingInView : { ...cited, terms: termsUsedIn(terms, visible) };
      const onScreen = figuresOnScreen(paper);
      const unknown = assumed?.found.filter(({ idea }) => !knownIdeas.includes(idea.id)) ?? [];
      const isAtTop = isOpening || scroller.scrollTop === 0;
      const idea = isAtTop ? undefined : ideaOfPassage(unknown, visible);
      const next = `${keyOf(inView)} ${onScreen.join()} ${idea?.at.line} ${idea?.idea.id} ${isAtTop}`;
      if (next !== key) setFound({ content, passage, inView, isAtTop, idea, onScreen });
      key = next;
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const followWhenSharp = async (): Promise<void> => {
      const awaited = timer;
      await paper.viewer.inView.untilSharp();
      if (timer === awaited) follow();
    };
    const wait = (): void => {
      clearTimeout(timer);
      // The pane's figures would compete with the pages for the worker.
      timer = setTimeout(() => (paper.viewer.inView.areSharp ? follow() : void followWhenSharp()), restMs);
    };
    const scrolled = (): void => {
      isMoving.current = true;
      wait();
      const elapsed = performance.now() - last.time;
      if (elapsed < drift.ms) return;
      if (elapsed < drift.ms + restMs && Math.abs(scroller.scrollTop - last.top) < drift.pixels) follow();
      last = { top: scroller.scrollTop, time: performance.now() };
    };
    // Lines move when a page has been measured. A growing note moves them too, but its writer has not read on.
    const sizes = new ResizeObserver(() => (key && document.activeElement?.closest(".note-editor")) || wait());
    wait();
    for (const element of [scroller, marks]) sizes.observe(element);
    // Captured, so that the pages are known to be moving before the pane follows them.
    scroller.addEventListener("scroll", scrolled, { passive: true, capture: true });
    return () => {
      clearTimeout(timer);
      timer = undefined;
      sizes.disconnect();
      scroller.removeEventListener("scroll", scrolled, { capture: true });
    };
  }, [content, passage, links, terms, assumed, knownIdeas.join()]);
  const own = found?.content === content ? found : undefined;
  const isPassing = own !== undefined && own.passage !== passage && wasScrolledTo;
  return {
    inView: own?.inView,
    isAtTop: own?.isAtTop ?? true,
    idea: own?.idea,
    onScreen: own?.onScreen ?? [],
    isPassing,
  };
}

/** `remark` is the id of the remark that has the pane. */
export function useCited({ paper, step }: PaperProps, remark: string | undefined): Cited {
  const { content, pinned } = paper.state;
  const { inView, ...rest } = useInView(paper, remark ?? step.id);
  const [choice, choose] = useState<Choice>();
  useLayoutEffect(() => choose(undefined), [inView?.figures[0]?.target, pinned, content, step.id, remark]);
  const figures = content && inView ? firstLook(content.passages.paper).figures : [];
  return { inView, ...rest, figures, pinned: content && inView && itemNamed(content.passages, pinned), choice, choose };
}

/** Lets the names in the text show their figures in the pane. Replacing a simulation takes a click. */
export function usePointedFigures({ paper, host: { pane } }: PaperProps, { choose }: Cited, showsScene: boolean): void {
  // In a narrower window, the pane is a sheet that is usually lowered.
  const isBeside = useMediaQuery("(width >= 700px)");
  useLayoutEffect(() => {
    if (!isBeside) return undefined;
    return paper.previews.showIn({
      isFree: () => !showsScene && !paper.state.listed && !paper.state.pressed && !pane.isCovered,
      show: (figure) => {
        paper.actions.set({ listed: undefined, pressed: undefined });
        pane.close();
        choose(figure);
      },
    });
  }, [isBeside, showsScene]);
}
