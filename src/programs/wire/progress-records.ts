// The stored form of progress, in the editor and on the website: one record for each paper, and small ones for each
// session. A record maps entry names to values, as in { "done read:/5.2": true }. Entries are validated one by one, and
// a write touches only those that it changes, so an entry that this version cannot read is preserved.
import { isInGuide } from "#reading/path/steps";
import * as z from "zod/mini";
import { isObject, type JsonObject, stringOrEmpty } from "#base/json";
import { hasWorked, lastWorkAt, type PathProgress, pathNotStarted } from "#reading/path/progress";
import { applyProgressChange, entryName, type ProgressChange } from "#reading/path/progress-changes";
import {
  aliasKinds,
  changeInReading,
  concernsPaper,
  type PaperOnPath,
  type ProgressScope,
  type StepNaming,
  titleIdOf,
} from "#reading/path/progress-scope";
import { progressChangeSchema } from "./path";
import { areUnrelatedTitles } from "#reading/papers/identity/unrelated-titles";
import { wasTakenForNamesake } from "#reading/compat/namesake-progress";
import { uniqueBy } from "#base/maps";
import type { RecordKey } from "./stored-keys";

export interface RecordAddress {
  /** "person" is shared by all of the reader's folders. A website keeps both areas in the browser's storage. */
  readonly area: "person" | "folder";
  readonly key: RecordKey;
}

export type ProgressRecord = RecordAddress & { readonly record: JsonObject };

export interface ProgressSource {
  readonly scope: ProgressScope;
  /** Returns the latest stored value. */
  readonly get: (address: RecordAddress) => unknown;
  /** Returns the entries that a chapter takes over from a record that several chapters shared. */
  readonly chapterShare: (record: JsonObject, id: string, wasOpened: boolean) => JsonObject;
}

interface RecordLayout extends RecordAddress {
  readonly holds: (change: ProgressChange) => boolean;
  /** The paper's naming in this session, which the record leaves out of its entries. */
  readonly naming: StepNaming;
  /** Entries that the record takes over, unless it has its own. */
  readonly inherited?: JsonObject | undefined;
  /** Fields to store beside the entries. */
  readonly fields?: JsonObject;
  /** Set for the record of the same paper under another id. Its entries can be changed, but it gains none. */
  readonly isBorrowed?: boolean;
}

/** The papers that a session had when its progress last changed. */
const formerPapersSchema = z.object({
  papers: z.array(z.object({ id: z.string(), title: z.string(), reading: z.string() })),
});

/** Returns the chapters and book in a chapter's id, which do not depend on its title's wording. */
const chapterIn = (id: string): string => id.slice(titleIdOf(id).length);

/** Whether a reading has a new paper id because its title was corrected, rather than because it is another paper. */
const isRetitled = (former: Omit<PaperOnPath, "steps" | "checkSuffix">, paper: PaperOnPath): boolean =>
  former.reading === paper.reading &&
  former.id !== paper.id &&
  (former.id.startsWith("file:") ||
    wasTakenForNamesake(former, paper) ||
    (chapterIn(paper.id) !== "" && chapterIn(former.id) === chapterIn(paper.id)) ||
    (former.id.startsWith("title:") && !areUnrelatedTitles(former.title, paper.title)));

const unnamed: StepNaming = { reading: "", checkSuffix: "" };

export const paperAddress = (id: string): RecordAddress => ({ area: "person", key: `paper ${id}` });

/** Returns the address of a session's own record in an area. */
export const sessionAddress = ({ session }: ProgressScope, area: RecordAddress["area"]): RecordAddress => ({
  area,
  key: `${area === "person" ? "session" : "screen"} ${session}`,
});

function layoutsOf(source: ProgressSource): readonly RecordLayout[] {
  const { scope, get } = source;
  const session: RecordLayout = {
    ...sessionAddress(scope, "person"),
    // The current step may belong to no one paper, as the last page does.
    holds: ({ field }) =>
      field === "chosen" || field === "worked" || ((field === "at" || field === "workedAt") && scope.papers.length > 1),
    naming: unnamed,
    fields: { papers: scope.papers.map(({ id, title, reading }) => ({ id, title, reading })) },
  };
  const screen: RecordLayout = {
    ...sessionAddress(scope, "folder"),
    // Two folders may link one question to different answers, and each keeps its own.
    holds: ({ field }) => field === "isOpen" || field === "notes",
    naming: unnamed,
  };
  const formerPapers = formerPapersSchema.safeParse(get(session)).data?.papers;
  const papers = scope.papers.map((paper): RecordLayout => {
    const former = formerPapers?.find((each) => isRetitled(each, paper));
    return {
      ...paperAddress(paper.id),
      holds: (change) => concernsPaper(scope, paper, change),
      naming: paper,
      inherited: inheritedEntries(paper.id, former?.id, source),
    };
  });
  const borrowed = scope.papers.flatMap((paper) =>
    otherIdsOf(paper, source).map((id): RecordLayout => ({
      ...paperAddress(id),
      holds: (change) => concernsPaper(scope, paper, change),
      naming: paper,
      isBorrowed: true,
    })),
  );
  return [...uniqueBy(borrowed, ({ key }) => key), ...papers, session, screen];
}

type AliasKind = (typeof aliasKinds)[number];

/** The record of an alias lists the ids of the papers that have had it, and each paper's has its present aliases. */
export const aliasAddress = (kind: AliasKind, alias: string): RecordAddress => ({
  area: "person",
  key: `${kind} ${alias}`,
});

function recordAt(address: RecordAddress, get: ProgressSource["get"]): JsonObject {
  const record = get(address);
  return isObject(record) ? record : {};
}

export const storedAlias = (id: string, kind: AliasKind, get: ProgressSource["get"]): string =>
  stringOrEmpty(recordAt(paperAddress(id), get)[`alias ${kind}`]);

const isKnownPaper = (id: string): boolean => !/^(?:title|file):/.test(id);

/** Two readings of one session stay apart, and so do two known papers, one of which must have the wrong PDF. */
const otherIdsOf = ({ id, aliases }: PaperOnPath, { scope, get }: ProgressSource): readonly string[] =>
  aliasKinds
    .flatMap((kind) => {
      const alias = aliases?.[kind] ?? storedAlias(id, kind, get);
      const listed = alias === "" ? [] : Object.keys(recordAt(aliasAddress(kind, alias), get));
      return listed.filter((other) => storedAlias(other, kind, get) === alias);
    })
    .filter((other) => !scope.papers.some((paper) => paper.id === other) && !(isKnownPaper(id) && isKnownPaper(other)));

/** Returns the records that store the aliases of one of a session's papers, if it has been started. */
export function aliasRecords({ id, aliases }: PaperOnPath, get: ProgressSource["get"]): readonly ProgressRecord[] {
  const own = get(paperAddress(id));
  if (!isObject(own)) return [];
  const given = aliasKinds.flatMap((kind) => (aliases?.[kind] === undefined ? [] : { kind, alias: aliases[kind] }));
  const fields = Object.fromEntries(given.map(({ kind, alias }) => [`alias ${kind}`, alias]));
  const lists = given.flatMap(({ kind, alias }) => (alias === "" ? [] : aliasAddress(kind, alias)));
  return [
    { ...paperAddress(id), record: { ...own, ...fields } },
    ...lists.map((address) => ({ ...address, record: { ...recordAt(address, get), [id]: true } })),
  ].filter(({ record, ...address }) => JSON.stringify(record) !== JSON.stringify(get(address)));
}

/** `formerId` is the id that the session last had for the paper, if that was another. */
function inheritedEntries(
  id: string,
  formerId: string | undefined,
  { get, chapterShare }: ProgressSource,
): JsonObject | undefined {
  const isChapter = titleIdOf(id) !== id;
  const from = formerId ?? (isChapter && get(paperAddress(id)) === undefined ? titleIdOf(id) : undefined);
  const record = from && get(paperAddress(from));
  if (!isObject(record)) return undefined;
  return isChapter && from?.startsWith(titleIdOf(id)) && !from.includes(" ")
    ? chapterShare(record, id, formerId !== undefined)
    : record;
}

const storedEntries = ({ holds, naming }: RecordLayout, changes: readonly ProgressChange[]): JsonObject =>
  Object.fromEntries(
    changes
      .filter(holds)
      .map((change) => changeInReading(change, naming, unnamed))
      .map((change) => [entryName(change), change.value]),
  );

const loadRecords = (source: ProgressSource) =>
  layoutsOf(source).map((layout) => {
    const value = source.get(layout) ?? {};
    const record: JsonObject = {
      ...layout.inherited,
      ...(isObject(value) ? value : { unreadable: value }),
      ...layout.fields,
    };
    return { layout, record, movedAt: typeof record["movedAt"] === "number" ? record["movedAt"] : 0 };
  });

function parseEntries({ holds, naming }: RecordLayout, record: JsonObject): readonly ProgressChange[] {
  const candidates = Object.entries(record).map(([name, value]) => {
    const [field, key] = name.split(/ (.*)/s);
    return { field, key, value };
  });
  return candidates
    .flatMap((candidate) => progressChangeSchema.safeParse(candidate).data ?? [])
    .map((entry) => changeInReading(entry, unnamed, naming))
    .filter(holds);
}

function hasRecords(source: ProgressSource): boolean {
  const { scope, get } = source;
  const papers = [...new Set(scope.papers.flatMap(({ id }) => [id, titleIdOf(id)]))].map(paperAddress);
  const addresses = [...papers, sessionAddress(scope, "person"), sessionAddress(scope, "folder")];
  return (
    addresses.some((address) => get(address) !== undefined) ||
    scope.papers.some((paper) => otherIdsOf(paper, source).length > 0)
  );
}

/** Returns a session's progress. Its current step is that of the paper in which the reader last moved. */
export function readProgress(source: ProgressSource): PathProgress {
  // The sidebar reads every paper of a large library, and most have not been started.
  if (!hasRecords(source)) return pathNotStarted;
  const records = loadRecords(source).toSorted((one, other) => one.movedAt - other.movedAt);
  const progress = ["person", "folder"]
    .flatMap((area) => records.filter(({ layout }) => layout.area === area))
    .flatMap(({ layout, record }) => parseEntries(layout, record))
    .reduce(applyProgressChange, pathNotStarted);
  // The place may have moved into the guide in another session, or be a scene, which has no screen of its own.
  return isInGuide(progress.at) ? { ...progress, isOpen: false } : progress;
}

/** Returns when the reader last moved to a step of the session's papers, or 0 if that is unknown. */
const lastMovedAt = (source: ProgressSource): number => Math.max(...loadRecords(source).map(({ movedAt }) => movedAt));

/**
 * Sorts sessions by the reader's latest work, the most recent first. Those in which they have only looked around come
 * last. A session without a recorded time counts from the reader's last move.
 */
export const byLatestWork = <T>(sessions: readonly T[], sourceOf: (session: T) => ProgressSource): readonly T[] =>
  sessions
    .map((session) => {
      const source = sourceOf(session);
      const progress = readProgress(source);
      return { session, rank: Number(hasWorked(progress)), time: lastWorkAt(progress) || lastMovedAt(source) };
    })
    .toSorted((one, other) => other.rank - one.rank || other.time - one.time)
    .map(({ session }) => session);

/** Returns the session on other papers than `scope`'s in whose guide the reader has worked most recently. */
export function lastGuideBefore<T>(
  scope: ProgressScope,
  sessions: readonly T[],
  sourceOf: (session: T) => ProgressSource,
): T | undefined {
  const earlier = sessions.filter((session) => {
    const source = sourceOf(session);
    const isSamePaper = source.scope.papers.some(({ id }) => scope.papers.some((own) => own.id === id));
    return !isSamePaper && readProgress(source).done.some(isInGuide);
  });
  return byLatestWork(earlier, sourceOf)[0];
}

/**
 * Returns a session's scope as far as its own record gives it, which is enough for a guide's predictions. Undefined if
 * the reader has no progress in the session.
 */
export function storedScope(session: string, get: ProgressSource["get"]): ProgressScope | undefined {
  const stored = formerPapersSchema.safeParse(get(sessionAddress({ session, papers: [] }, "person"))).data;
  return stored && { session, papers: stored.papers.map((paper) => ({ ...paper, checkSuffix: "", steps: [] })) };
}

/** Returns the entries that would otherwise be contradicted by a record. Of two current steps, the later one counts. */
const overriding = (record: JsonObject, entries: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(entries).filter(([name, value]) => name in record && (name !== "at" || value === undefined)),
  );

/** Returns the records to store. */
export function changedRecords(
  source: ProgressSource,
  changes: readonly ProgressChange[],
  now: number,
): readonly ProgressRecord[] {
  if (changes.length === 0) return [];
  const records = loadRecords(source);
  // The order of moves must survive a clock that has been set back.
  const movedAt = Math.max(now, ...records.map((each) => each.movedAt + 1));
  return records.flatMap(({ layout, record }) => {
    const all = storedEntries(layout, changes);
    const changed = layout.isBorrowed ? overriding(record, all) : all;
    const entries = Object.entries({ ...record, ...changed, ...("at" in changed && { movedAt }) });
    const { area, key } = layout;
    const after = Object.fromEntries(entries.filter(([, value]) => value !== undefined));
    return JSON.stringify(after) === JSON.stringify(source.get(layout) ?? {}) ? [] : [{ area, key, record: after }];
  });
}

/** Returns all of a session's records, with the `defaults` added wherever a record has no such entry. */
export const recordsWithDefaults = (
  source: ProgressSource,
  defaults: readonly ProgressChange[],
): readonly ProgressRecord[] =>
  loadRecords(source)
    .filter(({ layout }) => !layout.isBorrowed)
    .map(({ layout, record }) => ({
      area: layout.area,
      key: layout.key,
      record: { ...storedEntries(layout, defaults), ...record },
    }));
