// The state of the simulation page. The player and the chart hold their own, because guides embed them too.
import type { Lab } from "#simulator/lab-kit/lab";
import { isUserLab, type UserLab } from "#simulator/lab-kit/user-lab";
import type { Study } from "#simulator/lab-kit/charts/study";
import type { LinkingSentence } from "#programs/wire/lab";
import type { LabTarget } from "#programs/wire/run";
import type { StudyState } from "../../chart/study-state";
import type { PlayerState } from "../../player/state/player-state";

/** With `restored`, the simulation starts afresh from that state. Otherwise it goes from where it is to `target`. */
export type SimulationScreen = { readonly target: LabTarget } & (
  | { readonly kind: "player"; readonly lab: Lab; readonly restored?: PlayerState | undefined }
  | { readonly kind: "chart"; readonly lab: Study; readonly restored?: StudyState | undefined }
);

export interface State {
  readonly screen:
    | { readonly kind: "loading" }
    | { readonly kind: "failed"; readonly reason: string }
    | SimulationScreen;
  /** Counts the restored states and the changes of cast, each of which gets a new player or chart. */
  readonly restorations: number;
  /** The last working version of a workspace simulation. */
  readonly userLab?: UserLab | undefined;
  /** Why its latest version does not run. */
  readonly problem?: string | undefined;
  /** The last error that its code threw. */
  readonly thrown?: string | undefined;
  /** That error as of opening, when only the trial run of its scenarios has happened. The player shows later ones. */
  readonly failure?: string | undefined;
  readonly hasPaper: boolean;
  readonly sentences: readonly LinkingSentence[];
}

export type PageEvent =
  | { readonly kind: "opened"; readonly screen: SimulationScreen }
  | { readonly kind: "failed"; readonly reason: string }
  | { readonly kind: "codeFailed"; readonly problem: string }
  | { readonly kind: "tried"; readonly failure: string | undefined; readonly hasHung?: boolean | undefined }
  | { readonly kind: "linked"; readonly hasPaper: boolean; readonly sentences: readonly LinkingSentence[] };

export const initialState: State = { screen: { kind: "loading" }, restorations: 0, hasPaper: false, sentences: [] };

export function update(state: State, event: PageEvent): State {
  switch (event.kind) {
    case "opened": {
      const { screen } = event;
      const userLab = screen.kind === "player" && isUserLab(screen.lab) ? screen.lab : undefined;
      const isRecast = "lab" in state.screen && state.screen.lab !== screen.lab;
      return {
        ...state,
        screen,
        userLab,
        problem: undefined,
        failure: state.thrown,
        restorations: state.restorations + (screen.restored || isRecast ? 1 : 0),
      };
    }
    case "failed":
      return { ...state, screen: event };
    case "codeFailed":
      return { ...state, problem: event.problem };
    case "tried":
      // After a hang, the run on screen cannot go on, so the reason is shown at once.
      return { ...state, thrown: event.failure, ...(event.hasHung && { failure: event.failure }) };
    case "linked":
      return { ...state, hasPaper: event.hasPaper, sentences: event.sentences };
  }
}
