// What the dialog for questions and recaps can do, including every call to its host.
import { errorMessage } from "#base/errors";
import type { HostConnection } from "../../platform/connection";
import type { Store } from "../../platform/store";
import type { Additions, questionsHostContract } from "#programs/wire/meeting";
import type { Paste } from "../../meeting/paste/review";
import type { PageEvent, State } from "./state";

export interface Actions {
  readonly start: () => void;
  readonly change: (paste: Partial<Paste>) => void;
  readonly add: (additions: Additions, publish: boolean) => void;
  readonly cancel: () => void;
}

export function createActions(
  { dispatch }: Store<State, PageEvent>,
  { call }: HostConnection<typeof questionsHostContract>,
): Actions {
  const fail = (error: unknown): void => dispatch({ kind: "failed", reason: errorMessage(error) });
  return {
    start: () => void call("ready", {}).then(({ sessions }) => dispatch({ kind: "loaded", sessions }), fail),
    change: (paste) => dispatch({ kind: "changed", paste }),
    add: (additions, publish) => void call("add", { ...additions, publish }).catch(fail),
    cancel: () => void call("cancel", {}).catch(fail),
  };
}
