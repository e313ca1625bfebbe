// Handles clicks on the page. Every link is intercepted here, so that the surrounding frame follows none.
import type { PaperTarget } from "#programs/wire/paper-target";
import { type FigureTarget, figureTargetSchema, labTarget, type LabTarget } from "#programs/wire/run";

interface ClickActions {
  readonly openLab: (target: LabTarget) => void;
  readonly openPaper: (target: PaperTarget) => void;
  readonly openExternal: (href: string) => void;
  /** Opens a file in the season's folder. Only a session's text has such links. */
  readonly openFile?: (path: string, guide: string | undefined) => void;
  /** Follows a link in the reader's note with the id `from`. */
  readonly followNoteLink?: (href: string, from: string) => void;
  /** Lists the notes with a tag, which is given without its hash. */
  readonly showTag?: (tag: string) => void;
  readonly openSession: (session: string, anchor: string | undefined) => void;
  readonly reveal: (anchor: string) => void;
  readonly copy: (text: string) => void;
  readonly showLine: (line: number) => void;
  readonly followMark: (mark: HTMLAnchorElement) => void;
  /** Shows a link's hover card. Returns false if it has none. */
  readonly showCard: (link: HTMLAnchorElement) => boolean;
}

export function handleClicks(actions: ClickActions): void {
  // Listen on the document, so as to run before VS Code's window listener, which would open any URL itself.
  document.addEventListener("click", (event) => {
    // An embedded player and a guide's stage handle their own links.
    if (event.defaultPrevented) return event.stopPropagation();
    const target = event.target instanceof Element ? event.target : undefined;
    const copied = target?.closest<HTMLElement>("button[data-copy]")?.dataset["copy"];
    if (copied !== undefined) return actions.copy(copied);
    const line = target?.closest<HTMLElement>("button[data-line]")?.dataset["line"];
    if (line !== undefined) return actions.showLine(Number(line));
    const link = target?.closest<HTMLAnchorElement>("a[href]");
    if (!link) return;
    event.preventDefault();
    event.stopPropagation();
    followLink(link, actions);
  });
}

function followLink(link: HTMLAnchorElement, actions: Omit<ClickActions, "copy" | "showLine">): void {
  const { session, anchor, noteMark, paper, place, file, guide, tag, link: personal, from = "" } = link.dataset;
  const lab = labTargetOf(link);
  const href = link.getAttribute("href") ?? "";
  if (noteMark !== undefined) return actions.followMark(link);
  // A citation first shows its card, which links to the paper. A glossary term has only a card.
  if (link.matches(".reading-link, .key-word") && !link.closest(".hover-card") && actions.showCard(link)) return;
  if (lab) actions.openLab(lab);
  else if (tag !== undefined) actions.showTag?.(tag);
  else if (personal !== undefined) actions.followNoteLink?.(personal, from);
  else if (paper !== undefined) {
    actions.openPaper({
      reading: paper,
      ...(session === undefined ? {} : { session }),
      ...(place === undefined ? {} : { place }),
    });
  } else if (session !== undefined) actions.openSession(session, anchor);
  else if (file !== undefined) actions.openFile?.(file, guide);
  else if (/^https?:/i.test(href)) actions.openExternal(href);
  else if (href.startsWith("#")) actions.reveal(decodeURIComponent(href.slice(1)));
}

/** Reads a simulation target from an element's data attributes. */
export function labTargetOf({ dataset }: HTMLElement): LabTarget | undefined {
  const { lab, scenario, moment, step, run } = dataset;
  if (lab === undefined) return undefined;
  return {
    ...(run === undefined ? {} : parseSharedRun(lab, run)),
    lab,
    ...(scenario === undefined ? {} : { scenario }),
    ...(moment === undefined ? {} : { moment }),
    ...(step === undefined ? {} : { step: Number(step) }),
  };
}

/** The view that a figure's code block asks for, if any. */
export const figureViewOf = ({ dataset }: HTMLElement): FigureTarget["view"] =>
  figureTargetSchema.shape.view.safeParse(dataset["view"]).data;

/** Parses a figure's custom run, which the host validated when it rendered the page. */
function parseSharedRun(lab: string, run: string): Partial<LabTarget> {
  const parsed = labTarget.safeParse({ ...(JSON.parse(run) as object), lab });
  return parsed.success ? parsed.data : {};
}
