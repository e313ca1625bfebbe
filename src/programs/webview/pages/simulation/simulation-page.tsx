// Renders the simulation page: a protocol's player or a chart.
import type { JSX } from "preact";
import { useCallback } from "preact/hooks";
import type { LinkingSentence } from "#programs/wire/lab";
import { RealProgramPane, type RealProgramPaneProps } from "../../chart/real-program-pane";
import { StudyPage } from "../../chart/study-page";
import { type ReadableStore, useStore } from "../../platform/store";
import { Player, type PlayerProps } from "../../player/player";
import { OpenSource } from "../../player/rule-code";
import { Alert } from "../../ui/alert";
import type { Actions } from "./actions";
import type { State } from "./state";

export interface PageProps {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}

interface SimulationProps extends PageProps {
  /** Opens the question box for the run on screen. */
  readonly ask: PlayerProps["ask"];
  /** Set in a session's pane. */
  readonly inPane?: Pick<PlayerProps, "observe" | "guesses" | "openPaper">;
}

export function SimulationPage({ store, actions, ask, inPane }: SimulationProps): JSX.Element | null {
  const { screen, restorations, sentences, hasPaper } = useStore(store);
  const realPane = useCallback(
    (props: RealProgramPaneProps) => <RealProgramPane {...props} editor={actions.programs} />,
    [actions],
  );
  if (screen.kind === "loading") return null;
  if (screen.kind === "failed") return <Alert kind="banner" text={screen.reason} />;
  const { id, session } = screen.lab;
  const key = `${id} ${restorations}`;
  const shared = {
    target: screen.target,
    sentences,
    port: actions.sharing,
    onChange: actions.run.changed,
    ...(!inPane &&
      (session !== "" || sentences.length > 0) && {
        onRead: (sentence: LinkingSentence | undefined) => actions.read(sentence, session),
      }),
  };
  return screen.kind === "chart" ? (
    <StudyPage
      key={key}
      {...shared}
      study={screen.lab}
      restored={screen.restored}
      real={realPane}
      isBesideText={inPane !== undefined}
    />
  ) : (
    <OpenSource.Provider value={actions.openSource}>
      <Player
        key={key}
        {...shared}
        lab={screen.lab}
        isBesideText={inPane !== undefined}
        restored={screen.restored}
        openPaper={hasPaper ? actions.openPaper : undefined}
        ask={ask && ((run) => ask({ ...run, target: { ...run.target, casts: screen.target.casts } }))}
        {...inPane}
      />
    </OpenSource.Provider>
  );
}
