// The state of the planner: the season as it is stored, the table with the user's unsaved edits, and their history.
import { joinList } from "#base/text";
import { editPlan, type PlanEdit } from "#reading/planner/edit-plan";
import { findMeeting, isSaved, type Plan } from "#reading/planner/plan";
import { rebaseOntoImport, rebasePlan } from "#reading/planner/rebase-plan";
import type { PendingImport, PlannerSetup, StoredSeason } from "#programs/wire/planner";

/** Everything that Undo restores. */
interface Table {
  readonly plan: Plan;
  /** The import or paste that `plan` builds on, until it is saved. */
  readonly pending?: PendingImport | undefined;
  /** The text in the box for titles, links and rows. */
  readonly pasted: string;
}

export type Panel = "papers" | "import" | "settings";

export interface Planning extends Omit<PlannerSetup, "draft">, Table {
  readonly screen: "plan";
  /** The earlier tables, oldest first. */
  readonly history: readonly Table[];
  /** The field that the last edit typed into. Further typing there is undone with it. */
  readonly typingIn?: string | undefined;
  readonly panel?: Panel | undefined;
  /** The key of the meeting whose paper the next chosen one replaces. */
  readonly replacing?: string | undefined;
  /** The key of the meeting whose details are unfolded. */
  readonly unfolded?: string | undefined;
  /** The keys of the meetings whose date cell holds a text that is no date. */
  readonly rejected: readonly string[];
  readonly isSaving: boolean;
  readonly warning?: string | undefined;
}

export type State = Planning | { readonly screen: "loading"; readonly warning?: string };

export type PageEvent =
  | { readonly kind: "loaded"; readonly setup: PlannerSetup }
  | { readonly kind: "failed"; readonly reason: string }
  | { readonly kind: "edited"; readonly edit: PlanEdit }
  /** Several edits that are undone together. */
  | { readonly kind: "changed"; readonly plan: Plan; readonly pasted?: string }
  /** The host has merged a new source, or the same one with other corrections or with files that have changed. */
  | { readonly kind: "imported" | "corrected" | "merged"; readonly pending: PendingImport }
  /** The host has merged the source without the row that the user removed from `day`. */
  | { readonly kind: "removed"; readonly pending: PendingImport; readonly day: string }
  | { readonly kind: "typed"; readonly pasted: string }
  | { readonly kind: "panelChosen"; readonly panel: Panel | undefined }
  | { readonly kind: "replacing" | "unfolded"; readonly key: string | undefined }
  | { readonly kind: "dateChecked"; readonly key: string; readonly isRejected: boolean }
  | { readonly kind: "unticked"; readonly key: string }
  | { readonly kind: "folderChosen"; readonly folder: string | undefined }
  | { readonly kind: "filesChanged" | "saved" | "refused" | "cancelled"; readonly stored: StoredSeason }
  | { readonly kind: "undone" | "discarded" | "saving" };

export const initialState: State = { screen: "loading" };

export function update(state: State, event: PageEvent): State {
  if (event.kind === "loaded") return load(event.setup);
  if (state.screen === "loading") return event.kind === "failed" ? { ...state, warning: event.reason } : state;
  const { plan, stored, history } = state;
  switch (event.kind) {
    case "failed":
      return { ...state, isSaving: false, warning: event.reason };
    case "edited":
      return withTable(state, { plan: editPlan(plan, event.edit) }, fieldTypedIn(event.edit));
    case "changed":
      return withTable(state, { plan: event.plan, pasted: event.pasted ?? state.pasted });
    case "imported":
      return withImport({ ...withTable(state, { pasted: "" }), panel: undefined }, event.pending);
    case "corrected":
      return withImport(withTable(state, {}), event.pending);
    case "removed": {
      const next = withImport(withTable(state, {}), event.pending);
      return {
        ...next,
        plan: editPlan(next.plan, { kind: "dayOff", day: event.day, isOff: true }),
        warning: undefined,
      };
    }
    case "merged":
      return withImport(state, event.pending);
    case "dateChecked": {
      const others = state.rejected.filter((key) => key !== event.key);
      return { ...state, rejected: event.isRejected ? [...others, event.key] : others };
    }
    case "unticked":
      return untick(state, event.key);
    case "replacing":
      return { ...state, panel: "papers", unfolded: undefined, replacing: event.key };
    case "typed":
      return { ...state, pasted: event.pasted };
    case "panelChosen":
      return { ...state, panel: event.panel, replacing: undefined };
    case "discarded":
      return withTable(state, { plan: stored.plan, pending: undefined });
    case "undone":
      return undo(state, history.at(-1));
    case "unfolded":
      return { ...state, unfolded: event.key };
    case "folderChosen":
      return { ...state, folder: event.folder };
    case "saving":
      return { ...state, isSaving: true, warning: undefined };
    case "cancelled":
      return { ...state, isSaving: false };
    case "saved": {
      // One step takes back the whole save. An import is excepted, because its source stays as the base of the next.
      const earlier = state.pending || state.season === undefined ? [] : [{ plan: stored.plan, pasted: "" }];
      const table = { plan: event.stored.plan, pending: undefined, history: earlier, typingIn: undefined };
      return { ...state, ...table, stored: event.stored, isSaving: false, unfolded: undefined, replacing: undefined };
    }
    case "refused": {
      const warning = "The season’s files changed meanwhile, so nothing was saved. Check the plan and save again.";
      return rebase({ ...state, isSaving: false, warning }, stored.plan, event.stored);
    }
    case "filesChanged":
      // During a save, the files change one by one, and its answer brings them all.
      return state.isSaving ? state : rebase(state, stored.plan, event.stored);
  }
}

function withTable(state: Planning, changes: Partial<Table>, typingIn?: string): Planning {
  const { plan, pending, pasted } = state;
  const isSameStep = typingIn !== undefined && typingIn === state.typingIn;
  const history = isSameStep ? state.history : [...state.history, { plan, pending, pasted }];
  return { ...state, ...changes, history, typingIn, replacing: undefined, warning: undefined };
}

/** Text that has been typed into the box since is not taken back. */
function undo(state: Planning, table: Table | undefined): Planning {
  const pasted = state.pasted || (table?.pasted ?? "");
  const history = state.history.slice(0, -1);
  return { ...state, ...table, pasted, history, typingIn: undefined, replacing: undefined, warning: undefined };
}

function fieldTypedIn(edit: PlanEdit): string | undefined {
  if (edit.kind === "set") return edit.field;
  if (edit.kind === "describe") return `${edit.field} ${edit.key}`;
  return edit.kind === "paper" ? `${edit.index} ${edit.key}` : undefined;
}

/** Unticking a saved paper cancels its meeting, and a paper that is chosen next takes over its date. */
function untick(state: Planning, key: string): Planning {
  const meeting = findMeeting(state.plan, key);
  const next = withTable(state, { plan: editPlan(state.plan, { kind: "remove", key }) });
  return { ...next, replacing: meeting && isSaved(meeting) ? key : undefined };
}

function load({ draft, ...setup }: PlannerSetup): Planning {
  const { plan = setup.stored.plan, pasted = "", pending } = draft ?? {};
  const panel = plan.meetings.length === 0 || pasted !== "" ? "papers" : undefined;
  const state: Planning = {
    ...setup,
    screen: "plan",
    plan,
    pending,
    pasted,
    panel,
    history: [],
    rejected: [],
    isSaving: false,
  };
  return draft && setup.season !== undefined ? rebase(state, draft.base, setup.stored) : state;
}

const describeDropped = (cause: string, dropped: readonly string[]): string | undefined =>
  dropped.length === 0 ? undefined : `${cause}, so these edits of yours were dropped: ${joinList(dropped)}.`;

function withImport(state: Planning, pending: PendingImport): Planning {
  const { season, stored } = state;
  // The time that a new season starts with is only a suggestion, which a sheet without times does not adopt.
  const usualTime = season !== undefined || state.plan.time !== stored.plan.time ? state.plan.time : "";
  const { plan, dropped } = rebaseOntoImport(state.pending?.plan ?? stored.plan, state.plan, pending.plan, usualTime);
  const warning = describeDropped("The import changes the same cells", dropped) ?? state.warning;
  return { ...state, pending, plan, warning };
}

/** Earlier tables would take back what the files now say, so they are forgotten. An import has to be merged again. */
function rebase(state: Planning, base: Plan, stored: StoredSeason): Planning {
  if (state.plan === base)
    return { ...state, stored, plan: stored.plan, history: isSame(base, stored.plan) ? state.history : [] };
  if (isSame(base, stored.plan)) return { ...state, stored };
  if (state.pending) return { ...state, stored, history: [] };
  const { plan, dropped, contested } = rebasePlan(base, state.plan, stored.plan);
  const cause = "The season’s files changed meanwhile";
  const kept = contested.length > 0 && `${cause}. Your edits were kept, so saving will replace ${joinList(contested)}.`;
  const warning = [describeDropped(cause, dropped), kept].filter(Boolean).join(" ") || state.warning;
  return { ...state, stored, plan, history: [], typingIn: undefined, warning };
}

export const isSame = (one: Plan, other: Plan): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Whether a date such as 4/2 starts with the day. The table's own dates do, unless its source says otherwise. */
export const isDayFirst = ({ pending }: Planning): boolean => pending?.interpretation.corrections.dayFirst ?? true;
