// The stills of the page's simulation figures. Each is drawn when it is about to be seen, so a figure whose picture is
// on the article's stage costs nothing.
import { type JSX, render } from "preact";
import { errorMessage } from "#base/errors";
import { breakpoints } from "../ui/breakpoints";
import { loadLab } from "../player/code/lab-code";
import { figureViewOf, labTargetOf } from "../platform/clicks";
import { whenIdle } from "../platform/idle";
import { pageWidth } from "../platform/page-width";
import { loadPlayers } from "./load-players";

/** The height of a run's picture on a narrow screen. The style sheet reserves the same. */
const narrowHeight = 380;
const printWidth = 640;

interface Figures {
  /** Draws again the stills of a simulation whose new version has been loaded. */
  readonly reload: (lab: string) => void;
  readonly unmount: () => void;
}

/** Returns the still of a figure that is a scene's cue, or undefined to draw it like any other figure. */
type CueStill = (figure: HTMLElement) => Promise<JSX.Element | undefined>;

/** How long loading the simulations for print waits for an idle moment. */
const PREPARE_WITHIN_MS = 5000;

/** If the page `canPrint`, its simulations are loaded beforehand, because printing does not wait for a promise. */
export function mountFigures(page: Element, cueStill: CueStill, canPrint: boolean): Figures {
  const stills = findStills(page);
  const drawn = new Set<HTMLElement>();
  const draw = (still: HTMLElement): void => {
    observer.unobserve(still);
    drawn.add(still);
    drawStill(still, cueStill);
  };
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) if (isIntersecting) draw(target as HTMLElement);
    },
    { rootMargin: "200px 0px" },
  );
  for (const still of stills) observer.observe(still);
  const printable = new Map<HTMLElement, JSX.Element | undefined>();
  const prepare = async (): Promise<void> => {
    for (const still of stills) printable.set(still, await contentOf(still, cueStill, true));
  };
  const print = (): void => {
    for (const still of stills) {
      const content = printable.get(still);
      if (!content) draw(still);
      else if (!drawn.has(still)) {
        drawn.add(still);
        show(still, content);
      }
    }
  };
  const stopPreparing = canPrint ? whenIdle(() => void prepare(), PREPARE_WITHIN_MS) : undefined;
  addEventListener("beforeprint", print);
  return {
    reload: (lab) => [...drawn].filter((still) => still.parentElement?.dataset["lab"] === lab).forEach(draw),
    unmount: () => {
      observer.disconnect();
      stopPreparing?.();
      removeEventListener("beforeprint", print);
      for (const still of drawn) render(null, still);
    },
  };
}

/** The figure's title stays until the simulation has loaded. */
export function drawStill(still: HTMLElement, cueStill?: CueStill): void {
  contentOf(still, cueStill, false)
    .then((content) => content && show(still, content))
    .catch(console.warn);
}

/** Loads a figure's code, but draws nothing. A chart `isForPrint` is computed when it is rendered, not in a worker. */
async function contentOf(
  { parentElement: figure }: HTMLElement,
  cueStill: CueStill | undefined,
  isForPrint: boolean,
): Promise<JSX.Element | undefined> {
  const target = figure && labTargetOf(figure);
  if (!target) return undefined;
  try {
    const lab = await loadLab(target.lab);
    const view = figureViewOf(figure);
    const ofCue = lab.kind === "study" ? undefined : await cueStill?.(figure);
    if (ofCue) return ofCue;
    const { ExportedFigure, StaticFigureView } = await loadPlayers();
    if (lab.kind === "study" && isForPrint) return <ExportedFigure {...{ lab, target, view }} width={printWidth} />;
    const height = lab.kind !== "study" && pageWidth() < breakpoints.medium ? narrowHeight : undefined;
    return <StaticFigureView {...{ lab, target, height, view }} />;
  } catch (error) {
    return isForPrint ? undefined : <p role="alert">{errorMessage(error)}</p>;
  }
}

function show(still: HTMLElement, content: JSX.Element): void {
  still.querySelector(".lab-fallback")?.remove();
  if (still.isConnected) render(content, still);
}

export const findStills = (text: Element): readonly HTMLElement[] => [
  ...text.querySelectorAll<HTMLElement>("figure.lab[data-lab] > .lab-stage"),
];
