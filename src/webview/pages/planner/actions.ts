// What the planner can do, including every call to its host.
import { errorMessage } from "../../../base/errors";
import type { PlanEdit } from "../../../reading/planner/edit-plan";
import { findMeeting } from "../../../reading/planner/plan";
import type { PlanDraft, PlannerDestination, plannerHostContract } from "../../../wire/planner";
import type { RpcResult } from "../../../wire/rpc";
import type { HostConnection } from "../../platform/connection";
import type { Store } from "../../platform/store";
import { announce } from "../../ui/status";
import { createDraftKeeper } from "./draft-keeper";
import { createPaperActions, type PaperActions } from "./paper-actions";
import type { PageEvent, Planning, State } from "./state";

export interface Actions extends PaperActions {
  readonly start: () => void;
  readonly edit: (edit: PlanEdit) => void;
  readonly type: (pasted: string) => void;
  readonly undo: () => void;
  readonly discard: () => void;
  readonly unfold: (key: string | undefined, field?: "link") => void;
  readonly save: () => void;
  readonly chooseFolder: () => void;
  /** Fetches the details of a meeting's first paper from its DOI or arXiv link. */
  readonly lookUp: (key: string, link: string) => void;
  readonly poster: (lab: string) => Promise<RpcResult<typeof plannerHostContract, "poster">>;
  readonly openSession: (key: string, atMinutes: boolean) => void;
  readonly goTo: (destination: PlannerDestination) => void;
}

export interface PlannerProps {
  readonly state: Planning;
  readonly actions: Actions;
}

const isUntouched = ({ stored, plan, pasted }: Planning): boolean => plan === stored.plan && pasted === "";

const draftOf = ({ stored, plan, pasted }: Planning): PlanDraft => ({ base: stored.plan, plan, pasted });

export function createActions(
  store: Store<State, PageEvent>,
  { call, saveState }: HostConnection<typeof plannerHostContract>,
): Actions {
  const { dispatch } = store;
  const fail = (error: unknown): void => dispatch({ kind: "failed", reason: errorMessage(error) });
  const drafts = createDraftKeeper(call);
  const withPlan = (act: (state: Planning) => unknown): void =>
    void (store.state.screen === "plan" && act(store.state));
  const change = (event: PageEvent): void => {
    dispatch(event);
    withPlan((state) => drafts.keep(state.draftName, isUntouched(state) ? undefined : draftOf(state)).catch(fail));
  };
  const edit = (planEdit: PlanEdit): void => change({ kind: "edited", edit: planEdit });
  const load = async (): Promise<void> => {
    const setup = await call("ready", {});
    saveState({ season: setup.season });
    change({ kind: "loaded", setup: { ...setup, draft: drafts.recover(setup) } });
  };
  const save = async (state: Planning): Promise<void> => {
    dispatch({ kind: "saving" });
    const { isSaved, stored } = await call("save", draftOf(state));
    change({ kind: isSaved ? "saved" : "refused", stored });
  };
  const lookUp = async (key: string, link: string): Promise<void> => {
    announce("Looking the paper up…");
    const found = await call("lookUp", { link });
    withPlan(({ plan }) => {
      const paper = findMeeting(plan, key)?.papers[0];
      if (paper?.link === link)
        edit({ kind: "paper", key, index: 0, paper: { ...paper, ...found, title: paper.title || found.title } });
    });
  };
  return {
    start: () => void load().catch(fail),
    edit,
    type: (pasted) => change({ kind: "typed", pasted }),
    ...createPaperActions({
      withPlan,
      change,
      requestPdfs: (paths, target) => void call("choosePdfs", { paths, target }).catch(fail),
    }),
    undo: () => change({ kind: "undone" }),
    discard: () => change({ kind: "discarded" }),
    unfold: (key, field) => dispatch({ kind: "unfolded", key, isAddingLink: field === "link" }),
    save: () => withPlan((state) => state.isSaving || save(state).catch(fail)),
    chooseFolder: () =>
      void call("chooseFolder", {}).then(({ folder }) => dispatch({ kind: "folderChosen", folder }), fail),
    lookUp: (key, link) => void lookUp(key, link).catch(fail),
    poster: (lab) => call("poster", { lab }),
    openSession: (key, atMinutes) => void call("openSession", { key, atMinutes }).catch(fail),
    goTo: (destination) => void call("goTo", { destination }).catch(fail),
  };
}
