// The main area of the player: the picture with an optional space-time diagram, or a tool or comparison in its place.
import type { ComponentChildren, JSX } from "preact";
import type { RunIndex } from "#simulator/views/run-index";
import type { SelectionTarget } from "#simulator/views/selection";
import { Alert } from "../ui/alert";
import { useImport } from "../ui/use-loaded";
import { comparedRunOf } from "./compare/comparing";
import type { VisibleRange } from "./space-time-window";
import { showsDiagram, toolIn } from "./state/player-state";
import type { ToolProps } from "./tools/tool-props";
import { findTool } from "./tools/tools";

/** The inputs of both of the player's views: the story and “Your turn”. */
export interface ViewProps extends ToolProps {
  readonly index: RunIndex;
  readonly hovered: SelectionTarget | undefined;
  readonly visibleRange: VisibleRange;
}

type Inspectors = Awaited<ReturnType<typeof importInspectors>>;

const importInspectors = () => import("./inspectors");
let loadedInspectors: Inspectors | undefined;

/** Renders at once if any player has loaded the inspectors before. */
function WithInspectors({ children }: { readonly children: (views: Inspectors) => JSX.Element }): JSX.Element {
  const { value, error } = useImport(importInspectors);
  loadedInspectors ??= value;
  return loadedInspectors ? children(loadedInspectors) : <Alert kind="banner" text={error} />;
}

export function PictureArea({ children, ...props }: ViewProps & { readonly children: ComponentChildren }): JSX.Element {
  const { state } = props;
  const other = comparedRunOf(state);
  const tool = findTool(state.lab, toolIn(state) ?? "");
  if (other)
    return (
      <div class="card tool-sheet">
        <WithInspectors>{({ ComparePane }) => <ComparePane {...props} other={other} />}</WithInspectors>
      </div>
    );
  if (tool) return <WithInspectors>{({ ToolSheet }) => <ToolSheet {...props} tool={tool} />}</WithInspectors>;
  return (
    <div class="pictures">
      {children}
      {showsDiagram(state) && <WithInspectors>{({ SpaceTimePane }) => <SpaceTimePane {...props} />}</WithInspectors>}
    </div>
  );
}
