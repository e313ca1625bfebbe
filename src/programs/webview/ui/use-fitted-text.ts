// Fits a card's text to the card, whose height is limited so that the picture above it keeps its size.
import { useLayoutEffect, useRef } from "preact/hooks";

/** Classes that are added one after another until the text fits. */
const STEPS = ["has-small-title", "is-small", "is-tiny"] as const;

function fit(card: HTMLElement): void {
  const overflows = (): boolean => card.scrollHeight > card.clientHeight;
  // A scrollbar would narrow the text that is being measured.
  card.style.overflow = "hidden";
  // As a last resort, `is-brief` hides what the card can do without.
  for (const isBrief of [false, true]) {
    card.classList.remove(...STEPS);
    card.classList.toggle("is-brief", isBrief);
    for (const step of STEPS) if (overflows()) card.classList.add(step);
    if (!overflows()) break;
  }
  card.style.overflow = "";
}

/** The card's `class` must be constant. Text that is too long even in the smallest type scrolls. */
export function useFittedText<E extends HTMLElement>(): { current: E | null } {
  const ref = useRef<E>(null);
  useLayoutEffect(() => {
    const card = ref.current;
    if (!card) return undefined;
    let frame = 0;
    const refit = (): void => fit(card);
    const changes = new MutationObserver(refit);
    changes.observe(card, { childList: true, characterData: true, subtree: true });
    // An observer must not resize what it observes.
    const sizes = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(refit);
    });
    sizes.observe(card, { box: "border-box" });
    document.fonts.addEventListener("loadingdone", refit);
    refit();
    return () => {
      changes.disconnect();
      sizes.disconnect();
      cancelAnimationFrame(frame);
      document.fonts.removeEventListener("loadingdone", refit);
    };
  }, []);
  return ref;
}
