// What the planner can do, including every call to its host.
import { errorMessage } from "#base/errors";
import { lacksTitle } from "#reading/importer/typed-cells";
import type { PlanEdit } from "#reading/planner/edit-plan";
import { findMeeting } from "#reading/planner/plan";
import type { PlanDraft, PlannerDestination, plannerHostContract } from "#programs/wire/planner";
import type { HostConnection } from "../../platform/connection";
import type { Store } from "../../platform/store";
import { announce, copyText } from "../../ui/status";
import { createDraftKeeper } from "./draft-keeper";
import { createImportActions, type ImportActions } from "./import-actions";
import { createPaperActions, type PaperActions } from "./paper-actions";
import { isSame, type PageEvent, type Panel, type Planning, type State } from "./state";

export interface Actions extends PaperActions, ImportActions {
  readonly start: () => void;
  readonly edit: (edit: PlanEdit) => void;
  readonly type: (pasted: string) => void;
  readonly undo: () => void;
  readonly discard: () => void;
  readonly showPanel: (panel: Panel | undefined) => void;
  readonly unfold: (key: string | undefined) => void;
  readonly save: () => void;
  /** Records whether a meeting's date cell holds a text that is no date. */
  readonly markRejected: (key: string, isRejected: boolean) => void;
  readonly chooseFolder: () => void;
  /** Fetches the details of a meeting's first paper from its DOI or arXiv link. */
  readonly lookUp: (key: string, link: string) => void;
  readonly openSession: (key: string, atMinutes: boolean) => void;
  readonly copyAnnouncement: () => void;
  readonly copyRows: (noteColumns: readonly string[]) => void;
  readonly goTo: (destination: PlannerDestination) => void;
}

export interface PlannerProps {
  readonly state: Planning;
  readonly actions: Actions;
}

const isUntouched = ({ stored, plan, pasted, pending }: Planning): boolean =>
  !pending && pasted === "" && isSame(plan, stored.plan);

const draftOf = ({ stored, plan, pasted, pending }: Planning): PlanDraft => ({
  base: stored.plan,
  plan,
  pasted,
  pending,
});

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
  const imports = createImportActions({ call, withPlan, change, fail });
  const load = async (): Promise<void> => {
    const setup = await call("ready", { zone: new Intl.DateTimeFormat().resolvedOptions().timeZone });
    saveState({ season: setup.season });
    change({ kind: "loaded", setup: { ...setup, draft: drafts.recover(setup) } });
    imports.mergeAgain();
  };
  const save = async (): Promise<void> => {
    dispatch({ kind: "saving" });
    await imports.settled();
    const { state } = store;
    // A correction that failed has ended the save.
    if (state.screen !== "plan" || !state.isSaving) return;
    const { outcome, stored } = await call("save", draftOf(state));
    change({ kind: outcome, stored });
    imports.mergeAgain();
  };
  const lookUp = async (key: string, link: string): Promise<void> => {
    announce("Looking the paper up…");
    const found = await call("lookUp", { link });
    withPlan(({ plan }) => {
      const paper = findMeeting(plan, key)?.papers[0];
      if (paper?.link === link)
        edit({
          kind: "paper",
          key,
          index: 0,
          paper: { ...paper, ...found, title: lacksTitle(paper) ? found.title : paper.title },
        });
    });
  };
  const copyAnnouncement = async (): Promise<void> => {
    const { text } = await call("announcement", {});
    if (text === "") return announce("No meeting has a date to announce.");
    const lacksAddress = store.state.screen === "plan" && store.state.plan.site === "";
    if (lacksAddress) dispatch({ kind: "panelChosen", panel: "settings" });
    const hint = "To include a link to the website, enter its address above, save, and copy again.";
    copyText(text, lacksAddress ? `Copied. ${hint}` : `Copied for the chat: ${text}`);
  };
  return {
    start: () => void load().catch(fail),
    edit,
    type: (pasted) => change({ kind: "typed", pasted }),
    ...createPaperActions({
      withPlan,
      change,
      importSource: imports.importSource,
      requestPdfs: (paths, target) => void call("choosePdfs", { paths, target }).catch(fail),
    }),
    ...imports,
    showPanel: (panel) => dispatch({ kind: "panelChosen", panel }),
    undo: () => change({ kind: "undone" }),
    discard: () => change({ kind: "discarded" }),
    unfold: (key) => dispatch({ kind: "unfolded", key }),
    save: () => withPlan((state) => state.isSaving || save().catch(fail)),
    markRejected: (key, isRejected) => dispatch({ kind: "dateChecked", key, isRejected }),
    chooseFolder: () =>
      void call("chooseFolder", {}).then(({ folder }) => dispatch({ kind: "folderChosen", folder }), fail),
    lookUp: (key, link) => void lookUp(key, link).catch(fail),
    openSession: (key, atMinutes) => void call("openSession", { key, atMinutes }).catch(fail),
    copyAnnouncement: () => void copyAnnouncement().catch(fail),
    copyRows: (noteColumns) =>
      withPlan(({ plan }) => void call("rows", { plan, noteColumns }).then(({ text }) => copyText(text), fail)),
    goTo: (destination) => void call("goTo", { destination }).catch(fail),
  };
}
