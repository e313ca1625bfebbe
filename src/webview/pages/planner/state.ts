// The state of the planner: the season as it is stored, and the plan with the user's unsaved edits.
import { joinList } from "../../../base/text";
import { editPlan, type PlanEdit } from "../../../reading/planner/edit-plan";
import { findMeeting, isSaved, type Plan } from "../../../reading/planner/plan";
import { rebasePlan } from "../../../reading/planner/rebase-plan";
import type { PlannerSetup, StoredSeason } from "../../../wire/planner";

export interface Planning extends Omit<PlannerSetup, "draft"> {
  readonly screen: "plan";
  readonly plan: Plan;
  /** The text in the box for titles and links. */
  readonly pasted: string;
  /** Whether pasted dates such as 04/02/2027 start with the day, once the user has said so. */
  readonly dayFirst?: boolean;
  /** What was just added, and what Undo returns to. The next edit clears it. */
  readonly addition?: { readonly summary: string; readonly plan: Plan; readonly pasted: string } | undefined;
  /** The key of the meeting whose paper the next chosen one replaces. */
  readonly replacing?: string | undefined;
  /** The meeting whose date was just changed, and the day that it had. The later meetings can follow it. */
  readonly moved?: { readonly key: string; readonly from: string } | undefined;
  /** The plan that was just discarded, for Undo. */
  readonly discarded?: Plan | undefined;
  /** The key of the meeting whose details are unfolded. */
  readonly unfolded?: string | undefined;
  /** Whether those details open with the focus on the link. */
  readonly isAddingLink?: boolean;
  readonly isSaving: boolean;
  readonly warning?: string | undefined;
}

export type State = Planning | { readonly screen: "loading"; readonly warning?: string };

export type PageEvent =
  | { readonly kind: "loaded"; readonly setup: PlannerSetup }
  | { readonly kind: "failed"; readonly reason: string }
  | { readonly kind: "edited"; readonly edit: PlanEdit }
  | { readonly kind: "typed"; readonly pasted: string }
  | { readonly kind: "added"; readonly edits: readonly PlanEdit[]; readonly summary: string; readonly pasted: string }
  | { readonly kind: "replacing"; readonly key: string | undefined }
  | { readonly kind: "unticked"; readonly key: string }
  | { readonly kind: "dateOrderChosen"; readonly dayFirst: boolean }
  | { readonly kind: "unfolded"; readonly key: string | undefined; readonly isAddingLink: boolean }
  | { readonly kind: "folderChosen"; readonly folder: string | undefined }
  | { readonly kind: "filesChanged" | "saved" | "refused"; readonly stored: StoredSeason }
  | { readonly kind: "undone" | "discarded" | "saving" };

export const initialState: State = { screen: "loading" };

const nothingToUndo = { addition: undefined, discarded: undefined, replacing: undefined, moved: undefined };

export function update(state: State, event: PageEvent): State {
  if (event.kind === "loaded") return load(event.setup);
  if (state.screen === "loading") return event.kind === "failed" ? { ...state, warning: event.reason } : state;
  const { plan, pasted, addition } = state;
  switch (event.kind) {
    case "failed":
      return { ...state, isSaving: false, warning: event.reason };
    case "edited":
      return { ...state, ...nothingToUndo, plan: editPlan(plan, event.edit), moved: movedBy(state, event.edit) };
    case "unticked":
      return untick(state, event.key);
    case "replacing":
      return { ...state, addition: undefined, unfolded: undefined, replacing: event.key };
    case "dateOrderChosen":
      return { ...state, dayFirst: event.dayFirst };
    case "typed":
      return { ...state, addition: undefined, pasted: event.pasted };
    case "added": {
      const added = { plan: event.edits.reduce(editPlan, plan), pasted: event.pasted };
      return { ...state, ...nothingToUndo, ...added, addition: { summary: event.summary, plan, pasted } };
    }
    case "discarded":
      return { ...state, ...nothingToUndo, plan: state.stored.plan, discarded: plan, warning: undefined };
    case "undone":
      return {
        ...state,
        ...nothingToUndo,
        plan: addition?.plan ?? state.discarded ?? plan,
        pasted: addition?.pasted ?? pasted,
      };
    case "unfolded":
      return { ...state, unfolded: event.key, isAddingLink: event.isAddingLink };
    case "folderChosen":
      return { ...state, folder: event.folder };
    case "saving":
      return { ...state, isSaving: true, warning: undefined };
    case "saved":
      return {
        ...state,
        ...nothingToUndo,
        isSaving: false,
        unfolded: undefined,
        stored: event.stored,
        plan: event.stored.plan,
      };
    case "refused": {
      const warning = "The season’s files changed meanwhile, so nothing was saved. Check the plan and save again.";
      return rebase({ ...state, isSaving: false, warning }, state.stored.plan, event.stored);
    }
    case "filesChanged":
      // During a save, the files change one by one, and its answer brings them all.
      return state.isSaving ? state : rebase(state, state.stored.plan, event.stored);
  }
}

/** Further edits in the same meeting's form keep the offer open. */
function movedBy({ plan, moved }: Planning, edit: PlanEdit): Planning["moved"] {
  if (edit.kind !== "date" && edit.kind !== "describe" && edit.kind !== "paper") return undefined;
  if (moved?.key === edit.key) return moved;
  const from = findMeeting(plan, edit.key)?.day;
  return edit.kind === "date" && from ? { key: edit.key, from } : undefined;
}

/** Unticking a saved paper cancels its meeting, and a paper that is chosen next takes over its date. */
function untick(state: Planning, key: string): Planning {
  const meeting = findMeeting(state.plan, key);
  const plan = editPlan(state.plan, { kind: "remove", key });
  return { ...state, ...nothingToUndo, plan, replacing: meeting && isSaved(meeting) ? key : undefined };
}

function load({ draft, ...setup }: PlannerSetup): Planning {
  const { plan = setup.stored.plan, pasted = "" } = draft ?? {};
  const state: Planning = { ...setup, screen: "plan", plan, pasted, isSaving: false };
  return draft && setup.season !== undefined ? rebase(state, draft.base, setup.stored) : state;
}

function rebase(state: Planning, base: Plan, stored: StoredSeason): Planning {
  if (state.plan === base) return { ...state, ...nothingToUndo, stored, plan: stored.plan };
  const { plan, dropped } = rebasePlan(base, state.plan, stored.plan);
  const conflict = `The season’s files changed meanwhile, so these edits of yours were dropped: ${joinList(dropped)}.`;
  return { ...state, ...nothingToUndo, stored, plan, warning: dropped.length > 0 ? conflict : state.warning };
}
