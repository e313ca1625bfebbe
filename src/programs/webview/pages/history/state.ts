// The state of the history view. Verdicts and the layout are derived from it.
import type { HistoryFile, HistoryState } from "#programs/wire/history";

type Screen =
  | { readonly kind: "loading" }
  | { readonly kind: "failed"; readonly reason: string }
  | { readonly kind: "history"; readonly file: HistoryFile };

export interface State {
  readonly screen: Screen;
  /** The user's choice of model, key, operation and viewport, which outlives changes to the file. */
  readonly asked: HistoryState;
}

export type PageEvent =
  | { readonly kind: "loaded"; readonly file: HistoryFile }
  | { readonly kind: "asked"; readonly change: Partial<HistoryState> }
  | { readonly kind: "failed"; readonly reason: string };

export const initialState: State = { screen: { kind: "loading" }, asked: { version: 1, model: "linearizable" } };

export function update(state: State, event: PageEvent): State {
  switch (event.kind) {
    case "loaded":
      return { ...state, screen: { kind: "history", file: event.file } };
    case "asked":
      return { ...state, asked: { ...state.asked, ...event.change } };
    case "failed":
      return { ...state, screen: event };
  }
}
