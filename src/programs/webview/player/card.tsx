// The card of a turn or of “Invent it”. Beside a guide, it is written into the text, and leaves one line of narration
// in its place. Under the picture, its type adapts to its text, so that it seldom has to grow.
import { type ComponentChildren, createPortal, type JSX } from "preact";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import { prefersReducedMotion } from "../platform/reduced-motion";
import { Button } from "../ui/button";
import { useFittedText } from "../ui/use-fitted-text";
import { TextColumn } from "./frame/text-column";

interface CardProps {
  /** In the text, it replaces the entry's own words. The lesson has none, because it continues them. */
  readonly heading?: string | undefined;
  /** Stays under the picture while the card is in the text. */
  readonly narration?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Card({ heading, narration, children }: CardProps): JSX.Element {
  const column = useContext(TextColumn);
  if (!column) return <FittedCard>{children}</FittedCard>;
  return (
    <div class="narration-line">
      {narration}
      <WayBack column={column} />
      <InText heading={heading}>{children}</InText>
    </div>
  );
}

/** A chart's finding uses this directly, because its card holds sliders that belong under the picture. */
export const FittedCard = ({ children }: Pick<CardProps, "children">): JSX.Element => (
  <div class="words player-card" ref={useFittedText<HTMLDivElement>()}>
    {children}
  </div>
);

/** The part of an article that waits for the reader. */
const latestIn = (article: Element): HTMLElement | null => article.querySelector<HTMLElement>(".tray");

const focusIn = (article: Element): void =>
  latestIn(article)?.querySelector<HTMLElement>("[tabindex], button:enabled")?.focus({ preventScroll: true });

const reveal = (element: Element | null, block: ScrollLogicalPosition): void =>
  element?.scrollIntoView({ block, behavior: prefersReducedMotion() ? "instant" : "smooth" });

const showEntry = (column: Element): void =>
  column.parentElement?.scrollIntoView({ block: "start", behavior: "instant" });

const isOnScreen = (element: Element): boolean => {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
};

/** Keeps the end of the article in view as it is written, unless the reader has left it for other text. */
function useFollowing(column: HTMLElement, heading: string | undefined) {
  const article = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = article.current;
    if (!element) return undefined;
    // Another act has been chosen, in the pane or at the end of the one before.
    const act = heading ?? "";
    if ((column.dataset["act"] ?? act) !== act) {
      showEntry(column);
      focusIn(element);
    } else if (isOnScreen(column) && element.querySelector(".lesson-move"))
      latestIn(element)?.scrollIntoView({ block: "nearest", behavior: "instant" });
    column.dataset["act"] = act;
    let words = element.textContent;
    const observer = new MutationObserver(() => {
      if (words === element.textContent) return;
      words = element.textContent;
      // A chart's first headline arrives late, while the reader is still at the start of the entry.
      if (element.querySelector(".is-opening")) return;
      const isPlayed = document.activeElement?.closest(".player, .run-column");
      if (isPlayed || isOnScreen(element)) reveal(latestIn(element), "nearest");
    });
    observer.observe(element, { childList: true, characterData: true, subtree: true });
    return () => observer.disconnect();
  }, [column, heading]);
  // The text below would otherwise take the place of a long article, as if the reader had scrolled on.
  useLayoutEffect(() => () => void (isOnScreen(column) && showEntry(column)), [column]);
  return article;
}

function Article({ column, heading, children }: CardProps & { readonly column: HTMLElement }): JSX.Element {
  const toPicture = (): void => document.querySelector<HTMLElement>(".simulation-beside .player")?.focus();
  return (
    <div class={heading ? "run-article has-heading" : "run-article"} ref={useFollowing(column, heading)}>
      {heading && <h3>{heading}</h3>}
      {children}
      <Button variant="link" class="for-keyboard" onClick={toPicture}>
        Go to the picture
      </Button>
    </div>
  );
}

/** Writes into the text beside the simulation, if there is any. */
export function InText(props: CardProps): JSX.Element | null {
  const column = useContext(TextColumn);
  return column ? createPortal(<Article {...props} column={column} />, column) : null;
}

/** The guide handles the click, in `guide/entries.ts`. */
export const ReadOn = (): JSX.Element => (
  <Button variant="link" class="read-on">
    Read the guide from here
  </Button>
);

/** Leads from the picture to the card. Only the keyboard needs it while the card is on screen. */
function WayBack({ column }: { readonly column: HTMLElement }): JSX.Element {
  const [isAway, setAway] = useState(false);
  useLayoutEffect(() => {
    const observer = new IntersectionObserver((entries) => setAway(entries.at(-1)?.isIntersecting === false));
    observer.observe(column);
    return () => observer.disconnect();
  }, [column]);
  const go = (): void => {
    reveal(latestIn(column), "center");
    focusIn(column);
  };
  return (
    <Button variant="link" class={isAway ? "" : "for-keyboard"} onClick={go}>
      Back to the lesson
    </Button>
  );
}
