// The choices of notes for an export. It is often passed on, so it includes nothing private or foreign unannounced.
import { uniqueBy } from "#base/maps";
import { formatCount, joinList } from "#base/text";
import type { Note } from "../model/note";
import type { Public } from "../publishing/privacy";
import { notesWithConsent, omissions, omittedNotes, publicNotes } from "../publishing/public-notes";
import type { KnownText } from "../publishing/withheld-passages";

export interface NoteSelection {
  readonly scope: "session" | "paper" | "private";
  readonly notes: readonly Public<Note>[];
  /** Says what it includes or leaves out, besides the session's own notes. May be empty. */
  readonly detail: string;
}

/** Returns the distinct selections, narrowest first. */
export const noteSelections = (all: readonly Note[], known?: KnownText): readonly NoteSelection[] =>
  uniqueBy(Object.values(selectNotes(all, known)), ({ notes }) => JSON.stringify(notes.map(({ body }) => body)));

export function selectNotes(all: readonly Note[], known?: KnownText): Record<NoteSelection["scope"], NoteSelection> {
  const shareable = publicNotes(all, known);
  const origins = shareable.flatMap(({ origin }) => origin ?? []);
  const gathered =
    origins.length > 0 ? [`${formatCount(origins.length, "note")} from ${joinList([...new Set(origins)])}`] : [];
  const withheld = omittedNotes(all, known).map(({ omission, notes: { length } }) =>
    omission === "private"
      ? formatCount(length, "private note")
      : `${formatCount(length, "note")} ${omissions[omission]}`,
  );
  const sentence = (verb: string, ...items: readonly string[]): string =>
    items.length > 0 ? `${verb} ${joinList(items)}.` : "";
  return {
    session: {
      scope: "session",
      notes: shareable.filter(({ origin }) => origin === undefined),
      detail: sentence("Leaves out", ...gathered, ...withheld),
    },
    paper: {
      scope: "paper",
      notes: shareable,
      detail: `${sentence("Includes", ...gathered)} ${sentence("Leaves out", ...withheld)}`.trim(),
    },
    private: { scope: "private", notes: notesWithConsent(all), detail: sentence("Includes", ...gathered, ...withheld) },
  };
}
