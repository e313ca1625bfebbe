// What the Add Questions dialog can do, including every call to its host.
import { errorMessage } from "../../../base/errors";
import type { HostConnection } from "../../platform/connection";
import type { Store } from "../../platform/store";
import type { questionsHostContract } from "../../../wire/meeting";
import type { RpcParams } from "../../../wire/rpc";
import type { Choice } from "./review";
import type { PageEvent, State } from "./state";

export interface Actions {
  readonly start: () => void;
  readonly paste: (text: string) => void;
  readonly choose: (key: string, choice: Choice) => void;
  readonly add: (questions: RpcParams<typeof questionsHostContract, "add">["questions"], publish: boolean) => void;
  readonly cancel: () => void;
}

export function createActions(
  { dispatch }: Store<State, PageEvent>,
  { call }: HostConnection<typeof questionsHostContract>,
): Actions {
  const fail = (error: unknown): void => dispatch({ kind: "failed", reason: errorMessage(error) });
  return {
    start: () => void call("ready", {}).then(({ sessions }) => dispatch({ kind: "loaded", sessions }), fail),
    paste: (text) => dispatch({ kind: "pasted", text }),
    choose: (key, choice) => dispatch({ kind: "chosen", key, choice }),
    add: (questions, publish) => void call("add", { questions, publish }).catch(fail),
    cancel: () => void call("cancel", {}).catch(fail),
  };
}
