// Hover cards preview a link's target while the link is hovered or focused. The card can itself be hovered, follows its
// link in the tab order, and closes on Escape.
import type { PaperFigureCards } from "../pdf/previews/guide-figures";
import { labHoverCard } from "../figures/lab-card";
import { htmlElement } from "../platform/html-element";
import { type HoverContent, HoverPopover } from "../ui/hover-popover";
import { lastLineOf } from "../ui/popover";

const linkSelector = "a[data-card], a[data-note-mark], a[data-lab], a[data-paper][data-place]";
/** A card from blurred text could give away the answer that the blur hides. */
const blurredSelector = ":is(.veiled, .article.with-stage .solution):not([data-cue], .notes-slot, .is-finding *)";

export class HoverCards {
  /** Supplies the cards of links to the paper's figures and tables. */
  readonly #figures: PaperFigureCards;
  readonly #popover = new HoverPopover<HTMLAnchorElement>();

  readonly #isPreviewed: (link: HTMLElement) => boolean;

  /** `isPreviewed` says whether a link's target is on screen anyway. */
  constructor(figures: PaperFigureCards, isPreviewed: (link: HTMLElement) => boolean) {
    this.#isPreviewed = isPreviewed;
    this.#figures = figures;
    this.#followPointer();
    document.addEventListener("focusin", ({ target }) => {
      const link = linkAt(target);
      if (link?.matches(":focus-visible")) this.show(link);
      else if (this.#popover.shown && !this.#popover.contains(target)) this.hide();
    });
  }

  /** Shows a link's card immediately. Returns false if the link has no card. */
  show(link: HTMLAnchorElement): boolean {
    if (this.#popover.shown !== link) this.#popover.show(link, this.#cardOf(link));
    return this.#popover.shown === link;
  }

  hide(): void {
    this.#popover.hide();
  }

  #cardOf(link: HTMLAnchorElement): HoverContent | undefined {
    if (!link.isConnected || link.closest(blurredSelector) || this.#isPreviewed(link)) return undefined;
    const content = labHoverCard(link) ?? this.#figures.card(link, () => this.hide()) ?? contentFor(link);
    if (!content) return undefined;
    // The native tooltip would cover the card and repeat it.
    link.removeAttribute("title");
    return {
      card: htmlElement("span", { id: "hover-card", className: "hover-card", role: "note" }, content),
      anchor: { getBoundingClientRect: () => lastLineOf(link), contextElement: link },
      opener: link,
      after: link,
    };
  }

  #followPointer(): void {
    const positionOf = ({ screenX, screenY }: PointerEvent): string => `${Math.round(screenX)} ${Math.round(screenY)}`;
    let restsAt = "";
    let pointed: HTMLAnchorElement | undefined;
    const follow = (event: PointerEvent): void => {
      const { target, pointerType, type } = event;
      if (pointerType === "touch") return; // touch has no hover, so a tap is handled as a click
      // A scroll, or a panel that opens, can shift a link under a pointer that has not moved.
      const hasMoved = positionOf(event) !== restsAt;
      restsAt = positionOf(event);
      const link = linkAt(target);
      if (link === pointed && type === "pointermove") return;
      pointed = hasMoved ? link : undefined;
      if (link && hasMoved) this.#popover.point(link, () => this.#cardOf(link));
      else if (!this.#popover.contains(target)) this.#popover.leave();
    };
    document.addEventListener("pointerover", follow);
    document.addEventListener("pointermove", follow);
    // No pointer events arrive from other panels, so hide on leave. Touch is exempt: it fires on every lift.
    document.documentElement.addEventListener("pointerleave", ({ pointerType }) => {
      restsAt = "";
      if (pointerType !== "touch" && !this.#popover.shown?.matches(":focus-visible")) this.#popover.leave();
    });
  }
}

function contentFor({ dataset }: HTMLAnchorElement): Node | undefined {
  const { card, noteMark } = dataset;
  if (card !== undefined)
    return document
      .querySelector<HTMLTemplateElement>(`template[data-card="${CSS.escape(card)}"]`)
      ?.content.cloneNode(true);
  const note = document.getElementById(`note-${noteMark}`);
  // No card is needed for a side note that is already open.
  if (!note || note.classList.contains("open")) return undefined;
  const copy = document.createDocumentFragment();
  for (const paragraph of note.querySelectorAll(".side-note-paragraph")) copy.append(paragraph.cloneNode(true));
  return copy;
}

function linkAt(target: EventTarget | null): HTMLAnchorElement | undefined {
  const link = target instanceof Element ? target.closest<HTMLAnchorElement>(linkSelector) : undefined;
  return link && !link.closest(".hover-card") ? link : undefined;
}
