// The panel that a study's ⋯ menu opens, where a protocol's player has its rules.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { SidePlace } from "../player/frame/side-place";
import { FULL_LIFT, SheetGrip } from "../player/side/sheet-grip";
import { useDrawer } from "../player/side/use-drawer";
import { aboutTool } from "../player/tools/tools";
import { IconButton } from "../ui/button";

export const panelTitles = { settings: "Settings and data", about: aboutTool.title } as const;

export type StudyPanel = keyof typeof panelTitles;

interface PanelProps {
  readonly panel: StudyPanel;
  readonly place: SidePlace;
  readonly close: () => void;
  /** Closes the panel, and leaves the focus where it is. */
  readonly dismiss: () => void;
  readonly children: ComponentChildren;
}

export function StudySidePanel({ panel, place, close, dismiss, children }: PanelProps): JSX.Element {
  const title = panelTitles[panel];
  const [lift, setLift] = useState(FULL_LIFT);
  const ref = useRef<HTMLElement>(null);
  useDrawer(ref, place, dismiss);
  useLayoutEffect(() => ref.current?.focus({ preventScroll: true }), [place, panel]);
  const section = (
    <section
      class="side-panel"
      aria-label={title}
      popover={place === "drawer" ? "manual" : undefined}
      tabIndex={-1}
      ref={ref}
      style={{ "--lift": `${lift}px` }}
    >
      <IconButton name={`Close “${title}”`} icon="close" press={close} />
      {place === "sheet" && <SheetGrip {...{ lift, setLift }} />}
      <div>
        <h2>{title}</h2>
        <div class="study-panel">{children}</div>
      </div>
    </section>
  );
  return place === "column" ? <div class="player-column">{section}</div> : section;
}
