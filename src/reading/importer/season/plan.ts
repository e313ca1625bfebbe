// Computes what an import writes into a season's folder, for the editor and the terminal alike.
import { type Corrections, noCorrections, writeCorrections } from "../corrections";
import { type Cancellation, findCancellations, withdrawalOf } from "../merge/cancellations";
import { mergeBases } from "../compat/session-files";
import { matchSessions, type PageVersions, traceLastImport } from "../merge/match-sessions";
import { type MergeConflict, type MergeInputs, mergeThreeWay } from "../merge/merge";
import { readGroupPage } from "../read-page";
import { correctionsFileName, pageFileName, seasonFiles } from "../session-files";
import type { FileChange } from "#reading/session/edit-front-matter";
import type { Season } from "#reading/model/session";
import type { FileAccess, FileTexts } from "./file-access";
import { createLinkResolver } from "./linked-files";
import { lastImport, readStored, wholeTexts } from "./private-details";
import type { ImportSource, PinnedPage } from "./source";
import { errorMessage } from "#base/errors";

export interface ImportTarget<Location> {
  readonly folder: Location;
  /** Undefined for a new season. */
  readonly season: Season | undefined;
}

export interface EarlierImport {
  readonly corrections: Corrections;
  /** The year of the season's first meeting. */
  readonly year: number | undefined;
  /** If the season came from the same file with the same title: the corrected title, which may not be the season's. */
  readonly title: string | undefined;
}

/** Reads what the last import recorded in a season's folder. `title` is the page's uncorrected title. */
export async function readEarlierImport<Location>(
  files: FileAccess<Location>,
  { folder, season }: ImportTarget<Location>,
  source: ImportSource<Location>,
  title: string,
): Promise<EarlierImport> {
  const { text, corrections } = lastImport(await readStored(files, folder));
  const stored = corrections.source === source.file ? text : undefined;
  const isSameFile = stored !== undefined && readGroupPage(stored, source.name).season.title === title;
  const first = season?.sessions.find(({ meeting }) => meeting !== undefined)?.meeting;
  return {
    corrections,
    year: first === undefined ? undefined : Number(first.slice(0, 4)),
    title: isSameFile ? (corrections.title ?? title) : undefined,
  };
}

export interface ImportPlan extends PageVersions {
  /** The season's files as they are on disk. */
  readonly onDisk: FileTexts;
  /** The same files, with the details that are kept out of Git put back. */
  readonly stored: FileTexts;
  /** season.md, and then a file for each session of the page that the group has not deleted. */
  readonly planned: readonly (MergeInputs & { readonly name: string })[];
  /** The file name for each session of the page. */
  readonly keys: readonly string[];
  readonly cancellations: readonly Cancellation[];
  readonly records: readonly FileChange[];
}

/** Recomputes the merge base by reading the stored page as the `earlier` import did, with the season's current ids. */
export async function planImport<Location>(
  files: FileAccess<Location>,
  { folder, season }: ImportTarget<Location>,
  source: ImportSource<Location>,
  { page: whole, options }: PinnedPage,
  earlier: EarlierImport | undefined,
): Promise<ImportPlan> {
  const { text, corrections: record } = lastImport(await readStored(files, folder));
  const isOtherSource = record.source !== source.file;
  const lastOptions = earlier ? { year: earlier.year, corrections: earlier.corrections } : options;
  const last = text === undefined ? undefined : readGroupPage(text, source.name, lastOptions);
  const traced = last && traceLastImport(last, season);
  const [previous, since] = isOtherSource ? [] : [last, traced];
  const page = { ...whole, sessions: whole.sessions.filter((row) => !since?.deletedFileOf(row)) };
  const listed = matchSessions(page, season, { last: since?.listing });
  const versions = { page, previous, listed, wasListed: since?.listing ?? new Map() };
  const withPrivateRows = source.privateLines === 0 ? [] : readGroupPage(source.written, source.name, options).sessions;
  const withdrawn = [...matchSessions({ sessions: withPrivateRows }, season, { last: traced?.listing }).keys()].filter(
    (session) => traced?.listing.has(session) && !listed.has(session),
  );
  const remaining = season && { ...season, sessions: season.sessions.filter((each) => !withdrawn.includes(each)) };
  const locate = await createLinkResolver(files, [page, ...(last ? [last] : [])], source.folder, folder);
  const before = last && mergeBases(last, season, locate, traced?.listing);
  const written = seasonFiles(page, season, locate, listed);
  const onDisk = await readStored(files, folder, [...namesIn(season), ...written.map(({ name }) => name)]);
  const stored = wholeTexts(onDisk);
  const keys = whole.sessions.map(
    (row) => since?.deletedFileOf(row) ?? written[page.sessions.indexOf(row) + 1]?.name ?? "",
  );
  const byLine = Object.fromEntries(whole.sources.map(({ line }, at) => [line, keys[at] ?? ""]));
  return {
    ...versions,
    onDisk,
    stored,
    keys,
    planned: written.map(({ name, text: next }) => ({
      name,
      next,
      before: before?.get(name),
      // An empty file holds nothing of the group's, so it is written again.
      now: stored.get(name)?.trim() ? stored.get(name) : undefined,
      isOtherSource,
    })),
    cancellations: [
      ...(remaining && page.cause === undefined ? findCancellations(versions, remaining, options.today ?? "") : []),
      ...withdrawn.filter(({ isPrivate }) => !isPrivate).map(withdrawalOf),
    ],
    // The page comes last, so that an interrupted import is merged against the previous page when it is repeated.
    records: [
      {
        name: correctionsFileName,
        change: () =>
          writeCorrections({
            ...(options.corrections ?? noCorrections),
            publicLines: undefined,
            source: source.file,
            files: byLine,
          }),
      },
      { name: pageFileName, change: () => source.text },
    ],
  };
}

/** Returns the files of the sessions, even deleted ones, and of their questions. */
export const namesIn = (season: Season | undefined): readonly string[] => [
  ...(season?.sessions ?? []).flatMap(({ fileName, points }) => [
    fileName,
    ...points.flatMap(({ file }) => file ?? []),
  ]),
  ...(season?.deleted ?? []).map(({ fileName }) => fileName),
];

/** A part of a file that both the page and the group have changed since the last import. */
export interface Conflict extends MergeConflict {
  readonly name: string;
}

/** Computes a change to a file, and names the file if that fails. */
export function changing<T>(name: string, compute: () => T): T {
  try {
    return compute();
  } catch (cause) {
    throw new Error(`${name} cannot be changed. ${errorMessage(cause)}`, { cause });
  }
}

export const conflictsOf = ({ planned }: Pick<ImportPlan, "planned">): readonly Conflict[] =>
  planned.flatMap((file) =>
    changing(file.name, () => mergeThreeWay(file)).differences.flatMap((each) =>
      each.isNew ? { ...each, name: file.name } : [],
    ),
  );

/** Returns the season's files after the import, in writing order. The page wins the `taken` conflicts. */
export function importedFiles(plan: ImportPlan, taken: readonly Conflict[] = []): FileTexts {
  const merges = plan.planned.map((file): FileChange => {
    const keys = new Set(taken.filter(({ name }) => name === file.name).map(({ key }) => key));
    return { name: file.name, change: () => mergeThreeWay(file, keys).text };
  });
  const texts = new Map(plan.stored);
  for (const { name, change } of [...merges, ...plan.cancellations, ...plan.records]) {
    const text = changing(name, () => change(texts.get(name) ?? ""));
    texts.delete(name);
    texts.set(name, text);
  }
  return texts;
}
