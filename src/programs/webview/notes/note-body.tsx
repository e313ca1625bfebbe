// The body of a note. The host renders its Markdown; this component fills in its pictures and simulation figures.
import { type JSX, render } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { drawStill, findStills } from "../figures/figures";
import { loadLocalImages } from "../platform/local-images";

export function NoteBody({ html }: { readonly html: string }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    loadLocalImages(element.current);
    // A card leaves its answers, and the runs that they are about, to the pane.
    const stills = element.current
      ? findStills(element.current).filter(
          (still) => !still.closest(".model-answer, figure:has(+ blockquote.model-answer)"),
        )
      : [];
    for (const still of stills) drawStill(still);
    return () => stills.forEach((still) => render(null, still));
  }, [html]);
  return <div class="note-body" ref={element} dangerouslySetInnerHTML={{ __html: html }} />;
}
