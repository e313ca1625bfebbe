// Matches the corrections that earlier releases stored to the page as it is read today. They record what that release
// read, so they cannot be converted without the page, and a value that is merely parsed better now must not void them.
import { isOnlyTime } from "#reading/dates/dated-text";
import { allWordsOccurIn } from "#reading/words";
import { type Corrections, editableFields, type FieldEdit } from "../corrections";
import type { PageSession, SessionSource } from "../page";

/** Returns the latest typed value of each of a session's fields, unless the page has changed that field since. */
export function findFieldEdits(
  { typed = [] }: Corrections,
  keys: readonly string[],
  { read, cells }: Pick<SessionSource, "read" | "cells">,
): readonly FieldEdit[] {
  // A value that an earlier release missed, or did not trim, in the same line is not a change to the page.
  const isCurrent = ({ field, line, read: old }: FieldEdit): boolean =>
    old === read[field] ||
    (field === "title" && gainedSubtitle(old, read.title)) ||
    (field === "date" && old.startsWith(`${read.date} `) && allWordsOccurIn(old, ...cells.map(({ text }) => text))) ||
    (line.includes(read[field]) && (old === "" || (field === "title" && old.includes(read.title))));
  const own = typed.filter((each) => isCurrent(each) && keys.includes(each.line));
  return editableFields.flatMap((field) => own.findLast((each) => each.field === field) ?? []);
}

/** An earlier release ended a title at its first question or exclamation mark. */
const gainedSubtitle = (old: string, next: string): boolean => /[?!]$/.test(old) && next.startsWith(`${old} `);

/** An edited list lapses if the page drops a reading, or yields one that the user has neither seen nor added. */
export function covers(
  { read, list }: NonNullable<Corrections["readings"]>[number],
  fingerprint: string,
  links: SessionSource["otherLinks"],
): boolean {
  const before = read.match(/.+/g) ?? [];
  const now = fingerprint.match(/.+/g) ?? [];
  const seen = [...before, ...list.map(({ title, link }) => link ?? title)];
  const isSame = (old: string, next: string): boolean =>
    old === next || gainedSubtitle(old, next) || (/\d{4}/.test(old) && old.includes(`${next}.`));
  // An earlier release may have taken a call or a duplicate for a reading's link. The page has not dropped that link.
  const isDemoted = (old = ""): boolean =>
    !now.some((next) => next === old) && links.some(({ target }) => target === old);
  return (
    before.every((old) => isDemoted(old) || now.some((next) => isSame(old, next))) &&
    now.every((next, at) => isDemoted(before[at]) || seen.some((old) => isSame(old, next)))
  );
}

interface ReadSession {
  readonly session: PageSession;
  readonly source: SessionSource;
}

/** Whether the page's own session is one that the user had to add because an earlier release missed it. */
export function supersedes(own: ReadSession, { session, source }: ReadSession): boolean {
  if (!own.session.meeting?.startsWith(session.meeting?.slice(0, 10) ?? "none")) return false;
  const added = [session.title, ...session.readings.map(({ title }) => title)].join(" ");
  return (
    source.typed.every(({ text }) => isOnlyTime(text)) &&
    allWordsOccurIn(added, ...own.source.cells.map(({ text }) => text))
  );
}

/** An earlier release made a session of every line that was marked as a reading, and corrections may refer to it. */
export const isCorrectedSession = (
  { typed = [], readings = [], removed = [], order = [] }: Corrections,
  text: string,
): boolean => [...[...typed, ...readings].map(({ line }) => line), ...removed, ...order].includes(text);
