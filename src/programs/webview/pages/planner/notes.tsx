// A meeting's notes, each with whether the website shows it.
import type { JSX } from "preact";
import type { GroupPage } from "#reading/importer/page";
import { publicLineTest } from "#reading/importer/public-lines";
import { joinNotes, type Note, noteLines, splitNotes } from "#reading/planner/notes";
import type { PlannedMeeting } from "#reading/planner/plan";
import { hasPrivateTag } from "#reading/publishing/privacy";
import type { PlannerProps } from "./actions";

export interface NoteRules {
  readonly columns: readonly string[];
  readonly isPublic: (note: Note) => boolean;
}

export interface MeetingProps extends PlannerProps {
  readonly meeting: PlannedMeeting;
  readonly rules: NoteRules;
}

/** Applies the website's own test, with the page that the season will have once it is saved. */
export function noteRules(page: GroupPage): NoteRules {
  const extra = page.tables.flatMap(({ columns }) => columns.filter(({ column }) => column === "other"));
  const isPublic = publicLineTest(page);
  return {
    columns: extra.length === 0 ? ["Notes"] : [...new Set(extra.map(({ name }) => name))],
    isPublic: ({ column, text }) =>
      noteLines({ column, text: text || "empty" }).some(
        (line) => line !== "" && isPublic(line) && !hasPrivateTag(line),
      ),
  };
}

export function NoteFields({ meeting: { key, notes }, rules, actions }: MeetingProps): JSX.Element {
  const all = splitNotes(notes, rules.columns);
  const change = (at: number, note: Note): void =>
    actions.edit({ kind: "describe", key, field: "notes", text: joinNotes(all.with(at, note)) });
  return (
    <div class="fields">
      {all.map((note, at) => (
        <label key={note.column} class="field">
          <span>
            {note.column || "Other text"} ({rules.isPublic(note) ? "on the website" : "not on the website"})
          </span>
          <textarea
            value={note.text}
            onInput={({ currentTarget }) => change(at, { ...note, text: currentTarget.value })}
          />
        </label>
      ))}
    </div>
  );
}

/** Clicking a note opens the row's details, as its menu does. */
export function RowNotes({ meeting: { key, where, call, notes }, rules, actions }: MeetingProps): JSX.Element {
  const shown = splitNotes(notes, rules.columns).filter(({ text }) => text !== "");
  return (
    <p class="notes" onClick={() => actions.unfold(key)}>
      {where && <small>{where}</small>}
      {call && !notes?.includes(call) && <small>{call}</small>}
      {shown.map((note) => (
        <small key={note.column} title={note.text}>
          <span class="tag">{rules.isPublic(note) ? "On the website" : "Not on the website"}</span>{" "}
          {rules.columns.length > 1 ? joinNotes([note]) : note.text}
        </small>
      ))}
    </p>
  );
}
