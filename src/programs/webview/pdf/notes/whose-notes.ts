// The reader's choice of whose notes are on the pages.
import * as z from "zod/mini";
import { storedValue } from "../../platform/stored";
import type { MenuItem } from "../../ui/menu";
import type { OpenPaper } from "../paper-actions";
import type { WhoseNotes } from "../paper-state";

/** "None" is never stored, because the reader's own notes would seem lost on a later day. */
const stored = storedValue("whose notes", z.enum(["everyone", "mine"]));

export const usualWhoseNotes = (): WhoseNotes => stored.get() ?? "everyone";

export function whoseNotesItems({ state: { notes, whoseNotes }, actions }: OpenPaper): readonly MenuItem[] {
  const item = (title: string, whose: WhoseNotes): MenuItem => ({
    group: "notes",
    title,
    isCurrent: whose === whoseNotes,
    choose: () => {
      if (whose !== "none") stored.set(whose);
      actions.set({ whoseNotes: whose });
    },
  });
  if (notes.length === 0) return [];
  // Where nobody else has written, "Mine" must not hide the members' notes on other papers.
  const shown = notes.some(({ author }) => author !== undefined)
    ? [item("Everyone’s", "everyone"), item("Mine", "mine")]
    : [item("Mine", whoseNotes === "none" ? usualWhoseNotes() : whoseNotes)];
  return [...shown, item("None", "none")];
}
