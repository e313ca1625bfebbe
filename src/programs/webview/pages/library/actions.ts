// What the Library page can do, including every call to its host.
import { errorMessage } from "#base/errors";
import { getOrInsert } from "#base/maps";
import { ignoring } from "#programs/wire/failures";
import type { libraryHostContract, LibraryTarget } from "#programs/wire/library";
import type { RpcParams, RpcResult } from "#programs/wire/rpc";
import type { HostConnection } from "../../platform/connection";
import type { Store } from "../../platform/store";
import type { PageEvent, State, View } from "./state";

type Host = typeof libraryHostContract;
export type PosterImages = RpcResult<Host, "poster">;

export interface Actions {
  readonly start: () => void;
  readonly view: (view: Partial<View>) => void;
  /** Resolves to undefined if there is no poster. */
  readonly poster: (lab: string) => Promise<PosterImages | undefined>;
  readonly open: (target: LibraryTarget) => void;
  readonly searchText: () => void;
  readonly run: (command: RpcParams<Host, "run">["command"]) => void;
  /** Resolves to whether the tags were saved. */
  readonly setTags: (session: string, tags: string[]) => Promise<boolean>;
  readonly copyBibtex: (sessions: string[]) => void;
}

export function createActions(store: Store<State, PageEvent>, { call }: HostConnection<Host>): Actions {
  const { dispatch } = store;
  const fail = (error: unknown): false => {
    dispatch({ kind: "failed", reason: errorMessage(error) });
    return false;
  };
  const posters = new Map<string, Promise<PosterImages | undefined>>();
  return {
    start: () => void call("ready", {}).then((content) => dispatch({ kind: "loaded", content }), fail),
    view: (view) => dispatch({ kind: "viewed", view }),
    poster: (lab) => getOrInsert(posters, lab, () => call("poster", { lab }).catch(ignoring("a card needs no poster"))),
    open: (target) => void call("open", target).catch(fail),
    searchText: () => void call("search", { query: store.state.view.query }).catch(fail),
    run: (command) => void call("run", { command }).catch(fail),
    setTags: (session, tags) => call("setTags", { session, tags }).then(() => true, fail),
    copyBibtex: (sessions) => void call("copyBibtex", { sessions }).catch(fail),
  };
}
