// The group with which this page's notes can be shared. It is the same for the guide and for each paper.
import type { NoteAudience } from "#reading/model/note";
import type { NoteGroup } from "#programs/wire/note";
import { createStore } from "../platform/store";

/** Undefined for a reader without a group, and on a website. */
export const pageGroup = createStore<NoteGroup | undefined, NoteGroup | undefined>(undefined, (before, group) =>
  JSON.stringify(before) === JSON.stringify(group) ? before : group,
);

/** The page names the audience of each new note, so that a change of setting cannot share one behind its back. */
export const defaultAudience = (): NoteAudience => pageGroup.state?.defaultAudience ?? "personal";
