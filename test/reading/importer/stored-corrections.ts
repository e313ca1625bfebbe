// Builds corrections as earlier releases stored them.
import type { Corrections, EditableField, LineRole } from "#reading/importer/corrections";
import type { ScheduleSession } from "#reading/importer/formats/schedule-schema";
import type { PageReading, SessionSource } from "#reading/importer/page";
import { lineShape } from "#reading/importer/similar";

export function withFieldEdit(all: Corrections, of: SessionSource, field: EditableField, text: string): Corrections {
  const { line, read, typed } = of;
  const others = (all.typed ?? []).filter((each) => each.field !== field || !typed.includes(each));
  // A session may lack a date or a presenter, but not a title.
  const isOriginal = text === read[field] || (field === "title" && text === "");
  return { ...all, typed: isOriginal ? others : [...others, { line, field, read: read[field], text }] };
}

/** Without a list, restores the page's own readings. */
export function withReadings(all: Corrections, source: SessionSource, list?: readonly PageReading[]): Corrections {
  const others = (all.readings ?? []).filter(({ line }) => line !== source.line);
  const edit = list === undefined ? [] : [{ line: source.line, read: source.read.readings, list: [...list] }];
  return { ...all, readings: [...others, ...edit] };
}

export const withoutSessions = (all: Corrections, keys: readonly string[]): Corrections => ({
  ...all,
  removed: [...(all.removed ?? []), ...keys],
});

export function withAddedSessions(all: Corrections, sessions: readonly ScheduleSession[]): Corrections {
  const added = all.added ?? [];
  const more = sessions.map((session, at) => ({ line: `Added session ${added.length + at + 1}`, session }));
  return { ...all, added: [...added, ...more] };
}

/** Marking a heading as the start of a session marks all headings of its level. */
export function withLineRole(all: Corrections, text: string, role: LineRole | undefined): Corrections {
  const { [text.trim()]: before, ...lines } = all.lines;
  const shape = lineShape(text) ?? "";
  const { [shape]: _, ...others } = all.similarLines ?? {};
  const next = { ...all, lines: role === undefined ? lines : { ...lines, [text.trim()]: role } };
  if (role === "session" && shape.startsWith("#")) return { ...next, similarLines: { ...others, [shape]: role } };
  return role === undefined && before !== undefined && all.similarLines ? { ...next, similarLines: others } : next;
}
