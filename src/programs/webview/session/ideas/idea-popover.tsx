// Explains an idea beside its underlined words, once the reader has asked.
import type { JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { IdeaMention } from "#reading/ideas/find-ideas";
import type { IdeaCard } from "#reading/ideas/place-ideas";
import type { PaperController } from "../../pdf/paper-controller";
import { breakpoints } from "../../ui/breakpoints";
import { Popover } from "../../ui/popover";
import { pageWidth } from "../../platform/page-width";
import { IdeaCardBody } from "./idea-card";

interface Props {
  readonly paper: PaperController;
  readonly card: IdeaCard;
}

/** Returns the box of a mention's line in the window, even if its page has not been rendered. */
function boxOf({ viewer, elements: { scroller }, state }: PaperController, mention: IdeaMention): DOMRect {
  const line = state.content?.passages.paper.lines[mention.line];
  const view = scroller.getBoundingClientRect();
  if (!line) return view;
  const { x, y, width, height } = viewer.map.rectangle(line.page, { ...line, bottom: line.top - line.height });
  return new DOMRect(view.left + x - scroller.scrollLeft, view.top + y - scroller.scrollTop, width, height);
}

export function IdeaPopover({ paper, card }: Props): JSX.Element {
  const anchor = useMemo(
    () => ({
      contextElement: paper.elements.marks,
      getBoundingClientRect: () => paper.ideas.boxesOf(card.at)[0] ?? boxOf(paper, card.at),
    }),
    [card],
  );
  const isWide = pageWidth() >= breakpoints.column;
  const body = useRef<HTMLElement>(null);
  useEffect(() => {
    body.current?.focus({ preventScroll: true });
    paper.ideas.point(card.at);
    return () => paper.ideas.point(undefined);
  }, [card]);
  const close = (): void => {
    paper.ideas.open(undefined);
    if (body.current?.contains(document.activeElement)) paper.actions.focus();
  };
  return (
    <Popover
      class="idea-popover"
      anchor={anchor}
      placement={isWide ? "right-start" : "bottom-start"}
      mayCover={isWide}
      onDismiss={close}
    >
      <section key={card.idea.id} class="idea" role="dialog" aria-label={card.idea.title} tabIndex={-1} ref={body}>
        <IdeaCardBody card={card} paper={paper} />
      </section>
    </Popover>
  );
}
