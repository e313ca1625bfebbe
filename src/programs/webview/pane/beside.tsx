// What a screen puts in the pane for the passage that is being read: a heading, a few words and a picture.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useSelected } from "../platform/store";
import { HandoverContext } from "../stage/handover";
import type { Pane } from "./pane";
import { PaneHeader } from "./pane-header";
import type { PanePassage } from "./state";

interface BesideProps {
  readonly pane: Pane;
  readonly passage: PanePassage;
  readonly heading?: ComponentChildren;
  /** Controls at the end of the heading's row. */
  readonly action?: ComponentChildren;
  readonly words?: ComponentChildren;
  /** The picture. */
  readonly children?: ComponentChildren;
  /** Stays in view below the picture. */
  readonly foot?: ComponentChildren;
}

/** It is positioned against the window, so no ancestor within the screen may be a CSS container. */
export function Beside({ pane, passage, heading, action, words, children, foot }: BesideProps): JSX.Element {
  const isCovered = useSelected(pane.store, () => pane.isCovered);
  const root = useRef<HTMLElement>(null);
  const current = useRef(passage.id);
  // Reach the new passage before leaving the old one, so that the pane does not close in between.
  useLayoutEffect(() => {
    pane.reach(passage);
    if (current.current === passage.id) return;
    pane.leave(current.current);
    current.current = passage.id;
    root.current?.scrollTo(0, 0);
  });
  useLayoutEffect(() => () => pane.leave(current.current), []);
  // Covered words stay in the document, for printing. The picture goes, so that nothing plays unseen.
  return (
    <section class="beside" aria-label="Beside the text" tabIndex={0} ref={root}>
      {heading && <PaneHeader heading={heading}>{action}</PaneHeader>}
      {words && <div class="beside-words">{words}</div>}
      <div class="beside-picture">
        <HandoverContext.Provider value={pane}>{!isCovered && children}</HandoverContext.Provider>
      </div>
      {foot}
    </section>
  );
}
