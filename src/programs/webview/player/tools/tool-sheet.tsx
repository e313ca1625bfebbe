// An open tool, which takes the picture's place until it is closed.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { setupAtPoint, type SweepPlan } from "#simulator/lab-kit/sweeps/sweep";
import { IconButton } from "../../ui/button";
import { ExhibitPane } from "../exhibit-pane";
import { changeSetting, changeSetup, followLink } from "../state/opening";
import { type PlayerState, runView } from "../state/player-state";
import { snapshotAtCursor } from "../state/selectors";
import { AboutTool } from "./about-tool";
import { AttemptsTool } from "./attempts-tool";
import { CheckTool } from "./check-tool";
import { MeasuresTool } from "./measures-tool";
import { SettingsTool } from "./settings-tool";
import { SweepTool } from "./sweep-tool";
import type { ToolProps } from "./tool-props";
import type { Tool } from "./tools";

type SheetProps = ToolProps & { readonly tool: Tool };

export function ToolSheet(props: SheetProps): JSX.Element {
  const { tool, setState } = props;
  const body = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (body.current?.closest(".player:focus-within")) body.current.focus({ preventScroll: true });
  }, [tool]);
  return (
    <div class="card tool-sheet">
      <div class="tool-title">
        <h2>{tool.title}</h2>
        <IconButton
          name="Close"
          keys="Escape"
          icon="close"
          press={() => setState((prev) => ({ ...prev, view: runView }))}
        />
      </div>
      <div class={`tool-body panel-${tool.id}`} ref={body} role="region" aria-label={tool.title} tabIndex={0}>
        <ToolContent {...props} />
      </div>
    </div>
  );
}

function ToolContent({ tool, ...props }: SheetProps): JSX.Element {
  const { state, setState, context } = props;
  const { lab, setup } = state;
  switch (tool.id) {
    case "properties":
      return <CheckTool {...props} />;
    case "exhibits":
      return (
        <div class="exhibits">
          {lab.exhibits?.(snapshotAtCursor(state, context.presenter).world, setup).map((exhibit) => (
            <ExhibitPane key={exhibit.title} exhibit={exhibit} tints={context.tints} />
          ))}
        </div>
      );
    case "measures":
      return <MeasuresTool {...props} />;
    case "sweep":
      return <SweepTool {...props} openRun={(...run) => setState((prev) => openSweepRun(prev, ...run))} />;
    case "branches":
      return <AttemptsTool {...props} />;
    case "parameters":
      return (
        <SettingsTool
          {...{ lab, setup }}
          change={(parameter, value) => setState((prev) => changeSetting(prev, parameter, value))}
          reseed={(seed) => setState((prev) => changeSetup(prev, { seed }, `Seed ${seed}.`))}
        />
      );
    case "guide":
      return <AboutTool {...props} />;
  }
}

function openSweepRun(state: PlayerState, plan: SweepPlan, at: number, seed: number): PlayerState {
  const { lab, parameters, off } = setupAtPoint(plan, plan.axis.values[at] ?? "", seed);
  const next = followLink(state, { lab, scenario: plan.scenario, parameters, off: [...off], seed });
  return { ...next, notice: { ...next.notice, text: `A run from the sweep, seed ${seed}.` } };
}
