// Puts the pane on a session's page. The code for the reader's run is loaded when one is first shown.
import type { JSX } from "preact";
import { studyIds } from "#simulations/descriptions";
import { pathNotStarted } from "#reading/path/progress";
import { PaneView } from "../../pane/pane-view";
import { importWithRetry } from "../../platform/import-with-retry";
import { type ReadableStore, useSelected, useStore } from "../../platform/store";
import { Alert } from "../../ui/alert";
import { announceFailure } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import type { Actions } from "./actions";
import type * as RunBundle from "./run-view";
import { shownReading } from "./screens";
import type { State } from "./state";

interface Props extends Pick<RunBundle.RunProps, "userLabEvents"> {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}

export function SessionPane({ store, actions, userLabEvents }: Props): JSX.Element {
  const { screen, progress = pathNotStarted } = useStore(store);
  const reading = shownReading({ screen });
  const paper = actions.papers.get(reading);
  const isOfPaper = (lab: string): boolean => paper?.state.stated?.rules.some((rule) => rule.lab === lab) === true;
  const { pane, askAboutRun } = actions;
  const pictured = useSelected(pane.store, ({ handover }) => handover?.lab);
  const askAboutPicture = (): void => {
    const run = pane.picturedRun;
    if (run) askAboutRun(run);
  };
  return (
    <PaneView
      pane={pane}
      ask={pictured === undefined || studyIds.includes(pictured) ? undefined : askAboutPicture}
      embed={actions.editor ? undefined : (title) => announceFailure(actions.call("embedRun", { title }))}
      renderRun={(run) => (
        <LazyRun
          {...{ run, progress, userLabEvents }}
          session={actions}
          isBesideGuide={screen.kind === "guide"}
          isPublic={screen.kind === "meeting"}
          showCited={isOfPaper(run.target.lab) ? paper?.actions.showCited : undefined}
        />
      )}
    />
  );
}

/** Once the bundle is here, a run need not wait a frame for it. */
let runBundle: typeof RunBundle | undefined;

export const loadRunView = async (): Promise<typeof RunBundle> =>
  (runBundle ??= await importWithRetry(() => import("./run-view")));

function LazyRun(props: RunBundle.RunProps): JSX.Element | null {
  const { value: loaded = runBundle, error } = useLoaded(loadRunView);
  if (error !== undefined) return <Alert kind="banner" text={error} />;
  return loaded ? <loaded.RunView key={props.run.id} {...props} /> : null;
}
