// The frame of the pane: the reader's run while that is shown, the divider, and the bar that says what is showing.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { Icon } from "#simulator/views/icon.tsx";
import { useSelected, useStore } from "../platform/store";
import { Button, IconButton } from "../ui/button";
import { Divider } from "./divider";
import { onFreeEscape } from "./free-escape";
import type { Pane } from "./pane";
import { AskButton } from "../player/ask-button";
import { PaneSharing } from "../player/frame/pane-sharing";
import { isWide, type PaneRun, shownRun } from "./state";
import { useRunFocus } from "./use-run-focus";

interface PaneProps {
  readonly pane: Pane;
  readonly renderRun: (run: PaneRun) => ComponentChildren;
  /** Asks about the text's picture. Unset unless that is a run. */
  readonly ask: (() => void) | undefined;
  /** Copies the HTML that embeds the run in another page. Only a website offers it. */
  readonly embed: ((title: string) => void) | undefined;
}

export function PaneView({ pane, renderRun, ask, embed }: PaneProps): JSX.Element | null {
  const run = useSelected(pane.store, shownRun);
  const isOpen = useSelected(pane.store, ({ passage }) => pane.isCovered || passage !== undefined);
  const canResume = useSelected(pane.store, ({ closed }) => closed !== undefined);
  const hidesText = useSelected(pane.store, isWide);
  const root = useRunFocus(pane, run);
  useLayoutEffect(() => run && onFreeEscape(pane.closeRun), [run?.id]);
  if (!isOpen && !canResume) return null;
  const sharing = embed ? [{ title: "Embed", choose: () => embed(run?.title ?? "Simulation") }] : [];
  return (
    <aside class="session-pane" aria-label="Pane" ref={root}>
      {run && (
        <section class="simulation-beside" aria-label="Simulation" tabIndex={-1}>
          <PaneSharing.Provider value={sharing}>{renderRun(run)}</PaneSharing.Provider>
        </section>
      )}
      <PaneBar pane={pane} ask={ask} />
      {isOpen && !hidesText && <Divider />}
    </aside>
  );
}

function PaneBar({ pane, ask }: Pick<PaneProps, "pane" | "ask">): JSX.Element {
  const { content, closed, isLowered, passage, handover, box } = useStore(pane.store);
  const isRun = content.kind === "run";
  // “Close” and “Resume” are one button, so that it keeps the focus.
  const switchLabel = isRun ? "Close" : closed && resumeLabel(closed);
  return (
    <div class="pane-bar">
      {switchLabel ? (
        <Button class="pane-switch" onClick={isRun ? pane.closeRun : pane.resume}>
          <Icon name={isRun ? "close" : "simulation"} />
          <span>{switchLabel}</span>
        </Button>
      ) : (
        isLowered && <p class="pane-title">{content.kind === "answer" ? "Your question" : passage?.title}</p>
      )}
      {isRun && (
        <IconButton
          name={content.isWide ? "Show the text" : "Use the whole width"}
          icon="width"
          press={() => pane.store.dispatch({ kind: "resized", isWide: !content.isWide })}
        />
      )}
      {content.kind === "picture" && (box ?? (ask && <AskButton ask={ask} />))}
      {content.kind === "picture" && handover && !handover.isInteractive && (
        <Button class="take-controls" onClick={pane.takeControls}>
          <Icon name="play" />
          Take the controls
        </Button>
      )}
      <span class="sheet-toggle">
        <IconButton
          name={isLowered ? "Show the pane" : "Hide the pane"}
          icon={isLowered ? "up" : "down"}
          press={() => pane.setLowered(!isLowered)}
        />
      </span>
    </div>
  );
}

const resumeLabel = ({ title = "the simulation" }: PaneRun): string => `Resume ${title.replace(/:.*/, "")}`;
