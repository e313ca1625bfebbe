// The frame of the pane: the reader's run while that is shown, the divider, and the bar that says what is showing.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { Icon } from "#simulator/views/icon.tsx";
import { useStore } from "../platform/store";
import { Button, IconButton } from "../ui/button";
import { Divider } from "./divider";
import { onFreeEscape } from "./free-escape";
import type { Pane } from "./pane";
import { AskButton } from "../player/ask-button";
import { PaneSharing } from "../player/frame/pane-sharing";
import type { PaneRun } from "./state";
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
  const { run: shown, closed, isWide = false, isLowered = false } = useStore(pane.store);
  const passage = useStore(pane.passage);
  const handover = useStore(pane.handover);
  const question = useStore(pane.question);
  const box = useStore(pane.box);
  const root = useRunFocus(pane, shown);
  useLayoutEffect(() => shown && onFreeEscape(pane.closeRun), [shown?.id]);
  if (!shown && !closed && !passage && !question) return null;
  const sharing = embed ? [{ title: "Embed", choose: () => embed(shown?.title ?? "Simulation") }] : [];
  return (
    <aside class="session-pane" aria-label="Pane" ref={root}>
      {shown && (
        <section class="simulation-beside" aria-label="Simulation" tabIndex={-1}>
          <PaneSharing.Provider value={sharing}>{renderRun(shown)}</PaneSharing.Provider>
        </section>
      )}
      <div class="pane-bar">
        {(shown ?? closed) && (
          <Button class="pane-switch" onClick={shown ? pane.closeRun : pane.resume}>
            <Icon name={shown ? "close" : "simulation"} />
            <span>{!shown && closed ? resumeLabel(closed) : "Close"}</span>
          </Button>
        )}
        {shown && (
          <IconButton
            name={isWide ? "Show the text" : "Use the whole width"}
            icon="width"
            press={() => pane.store.dispatch({ kind: "resized", isWide: !isWide })}
          />
        )}
        {!shown && !closed && isLowered && <p class="pane-title">{question ? "Your question" : passage?.title}</p>}
        {!shown && !question && box}
        {!shown && !question && !box && ask && <AskButton ask={ask} />}
        {!shown && !question && handover && !handover.isInteractive && (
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
      {(shown ?? question ?? passage) && !isWide && <Divider />}
    </aside>
  );
}

const resumeLabel = ({ title = "the simulation" }: PaneRun): string => `Resume ${title.replace(/:.*/, "")}`;
