// The guide's note on a section. Each of its remarks waits until the sentence that it explains comes into view.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { memoize } from "../../../base/maps";
import type { PassageFinder } from "../../../reading/papers/passages";
import { SentenceFinder } from "../../../reading/papers/sentence-finder";
import { type PaperProps, rendered } from "../step-props";

const finderOf = memoize((passages: PassageFinder) => new SentenceFinder(passages));

export function SectionNote({ step, paper }: Pick<PaperProps, "step" | "paper">): JSX.Element {
  const note = useRef<HTMLParagraphElement>(null);
  const { content, extent } = paper.state;
  useLayoutEffect(() => {
    const marked = [...(note.current?.querySelectorAll<HTMLElement>("[data-beside]") ?? [])];
    if (!content || marked.length === 0) return undefined;
    // A remark whose sentence this edition lacks stays in the paragraph.
    const remarks = marked.flatMap((element) => {
      const sentence = finderOf(content.passages).find(element.dataset["beside"] ?? "");
      return sentence ? [{ element, sentence, line: content.passages.paper.lines.indexOf(sentence.firstLine) }] : [];
    });
    const follow = (): void => {
      const lastVisible = Math.max(...paper.navigation.visibleLines());
      const reached = remarks
        .filter(({ line }) => line <= lastVisible)
        .toSorted((one, other) => one.line - other.line)
        .at(-1);
      for (const remark of remarks) remark.element.className = remark === reached ? "read-remark" : "visually-hidden";
      if (paper.store.state.remarked !== reached?.sentence) paper.actions.set({ remarked: reached?.sentence });
    };
    follow();
    const { scroller } = paper.elements;
    scroller.addEventListener("scroll", follow, { passive: true });
    return () => {
      scroller.removeEventListener("scroll", follow);
      paper.actions.set({ remarked: undefined });
    };
  }, [step.html, content, extent]);
  return <p class="path-voice" ref={note} hidden={step.html === ""} {...rendered(step.html)} />;
}
