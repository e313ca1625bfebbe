// A sentence that is quoted from the paper, with a link to its place.
import type { JSX } from "preact";
import { readBody } from "#reading/papers/structure/body";
import type { PaperController } from "../../pdf/paper-controller";
import { Button } from "../../ui/button";

interface Props {
  readonly paper: PaperController;
  readonly text: string;
  /** The index of one of its lines. */
  readonly line: number;
  /** The link's label, if not the line's section. */
  readonly place?: string | undefined;
}

export function OwnWords({ paper, text, line, place }: Props): JSX.Element {
  const { content, names } = paper.state;
  const page = content?.passages.paper.lines[line]?.page ?? 1;
  const section = content && readBody(content.passages.paper).sectionAt(line)?.label;
  const show = (): void => {
    const { navigation, actions, elements } = paper;
    const span = content?.passages.findAnywhere({ exact: text, prefix: "", suffix: "", start: 0 });
    actions.set({ evidence: span && [span] });
    elements.scroller.addEventListener("pointerdown", () => actions.set({ evidence: undefined }), { once: true });
    if (navigation.visibleLines().slice(0, -linesBelowMin).includes(line)) return;
    navigation.recordPosition();
    navigation.scrollToLine(line, 0.3);
  };
  return (
    <>
      <q>{text}</q>{" "}
      <Button variant="link" class="in-sentence" title="Show in the paper" aria-description={text} onClick={show}>
        {place ?? section ?? `p. ${names?.labelOf(page) ?? page}`}
      </Button>
    </>
  );
}

/** A sentence that starts this near the bottom of the screen may end below it. */
const linesBelowMin = 3;
