// Stores the work that an earlier release left on a screen that is gone.
import { type Talk, withEntry } from "#reading/path/talk";
import { withStoredRun } from "#programs/webview/pane/stored-runs";
import type { Actions } from "../actions";
import type { SavedState } from "../saved-state";
import type { State } from "../state";

/** A page's own state used to hold the changes to its running order. */
function talkOf({ order, added, dropped }: NonNullable<SavedState["arrangement"]>): Talk {
  let talk: Talk = Object.fromEntries(order.map((id, position) => [id, { position }]));
  for (const id of [...added, ...dropped]) talk = withEntry(talk, id, { isIncluded: !dropped.includes(id) });
  return talk;
}

export function storeRestoredWork({ fullPath }: State, actions: Actions, saved: SavedState | undefined): void {
  for (const [index, target] of (saved?.marginTurns ?? []).entries())
    actions.updateProgress((before) => withStoredRun(before, { id: Date.now() + index, target }, target));
  const { arrangement } = saved ?? {};
  if (arrangement)
    actions.updateProgress((before) => ({ ...before, talk: { ...talkOf(arrangement), ...before.talk } }));
  // Such a paper used to have a page of notes, on which one may have been left open.
  if (fullPath.isBarePaper) actions.notes.saveAll();
}
