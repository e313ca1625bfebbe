// Shows the simulation beside the text, whose bundle is loaded when one is first opened.
import type { JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { importWithRetry } from "../../platform/import-with-retry";
import { type Store, useStore } from "../../platform/store";
import { announce } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import type * as Pane from "./simulation-pane";
import type { PaneProps } from "./simulation-pane";
import type { PageEvent, State } from "./state";

interface Props extends Pick<PaneProps, "editor" | "userLabEvents"> {
  readonly store: Store<State, PageEvent>;
}

const loadPane = (): Promise<typeof Pane> => importWithRetry<typeof Pane>("simulation-pane.js");

export function LazySimulationPane({ store, ...props }: Props): JSX.Element | null {
  const { simulation, lastRun, screen } = useStore(store);
  if (!simulation) return null;
  return (
    <LoadedPane
      {...props}
      {...{ simulation, lastRun }}
      isPublic={screen.kind === "meeting"}
      dispatch={store.dispatch}
    />
  );
}

function LoadedPane(props: PaneProps): JSX.Element | null {
  const { value: loaded, error } = useLoaded(loadPane);
  useLayoutEffect(() => {
    if (error === undefined) return;
    announce(error);
    props.dispatch({ kind: "simulationClosed" });
  }, [error]);
  return loaded ? <loaded.SimulationPane key={props.simulation.target.lab} {...props} /> : null;
}
