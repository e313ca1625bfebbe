// What the history view can do, including every call to its host.
import { errorMessage } from "#base/errors";
import type { HostConnection } from "../../platform/connection";
import type { Store } from "../../platform/store";
import { type historyHostContract, type HistoryState, historyStateSchema } from "#programs/wire/history";
import type { PageEvent, State } from "./state";

export interface Actions {
  readonly start: () => void;
  readonly change: (change: Partial<HistoryState>) => void;
  readonly showLine: (line: number) => void;
}

export function createActions(
  store: Store<State, PageEvent>,
  { call, savedState, saveState }: HostConnection<typeof historyHostContract>,
): Actions {
  const { dispatch } = store;
  const fail = (error: unknown): void => dispatch({ kind: "failed", reason: errorMessage(error) });
  let frame = 0;
  return {
    start: () => {
      dispatch({ kind: "asked", change: historyStateSchema.safeParse(savedState).data ?? {} });
      call("ready", {}).then((file) => dispatch({ kind: "loaded", file }), fail);
    },
    change: (change) => {
      dispatch({ kind: "asked", change });
      // Dragging the timeline changes the viewport several times per frame.
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => saveState(store.state.asked));
    },
    showLine: (line) => void call("showLine", { line }).catch((error: unknown) => console.warn(error)),
  };
}
