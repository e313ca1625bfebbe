// Tells a screen reader what a picture has just shown.
import { useEffect } from "preact/hooks";
import { htmlElement } from "../platform/html-element";

/** A live region that arrives together with its text is not announced, so the text follows after this delay. */
const DELAY_MS = 150;

/** Announces `text` whenever it changes. Nothing appears on screen. */
export function useNarration(text: string): void {
  useEffect(() => {
    if (text === "") return undefined;
    const region = htmlElement("p", { className: "visually-hidden narration", ariaLive: "polite" });
    document.body.append(region);
    const timer = setTimeout(() => region.append(text), DELAY_MS);
    return () => {
      clearTimeout(timer);
      region.remove();
    };
  }, [text]);
}
