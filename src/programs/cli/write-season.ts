// `schedule --out`: imports a page into a season's folder as the editor does. It lists what still differs.
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { formatCount } from "#base/text";
import { noCorrections } from "#reading/importer/corrections";
import { describeMisreading } from "#reading/importer/marked-source/misreading";
import { matchesSeason } from "#reading/importer/merge/match-sessions";
import { sheetOf } from "#reading/importer/merge/table-columns";
import { describeOpenOrder, type GroupPage } from "#reading/importer/page";
import { columnNames, withPublicColumn } from "#reading/importer/public-lines";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFolderName } from "#reading/importer/session-files";
import { findDifferences, followSheet } from "#reading/planner/differences";
import { findMeeting } from "#reading/planner/plan";
import { describeDoubleBookings } from "#reading/planner/review-plan";
import { membersOnlyFolder } from "#reading/publishing/audience";
import { passesGate } from "#reading/publishing/gate";
import { withoutSyntaxComments } from "#reading/publishing/comments";
import { mayBePrivateFile } from "#reading/publishing/private-files";
import { readSeason } from "#reading/season/read-season";
import type { Season } from "#reading/model/session";
import { isSessionFile } from "#reading/session/session-file";
import type { FileTexts } from "#reading/importer/season/file-access";
import { type Conflict, planImport, readEarlierImport } from "#reading/importer/season/plan";
import { hasMovedText, storedChanges, wholeTexts } from "#reading/importer/season/private-details";
import { hereAndNow, type ImportSource, readPinned } from "#reading/importer/season/source";
import { mergedTable } from "#reading/importer/season/table";
import { localFiles } from "#programs/site/local-files";
import { isInSessions } from "#programs/site/read/season-layout";
import { editFiles, finishInterruptedChange } from "#programs/site/write/write-files";
import { UsageError } from "./arguments";

interface ImportResult {
  /** The page, with the corrections that the season has stored. */
  readonly page: GroupPage;
  /** What was written and what was kept. Empty if the page has no sessions, in which case nothing is written. */
  readonly report: string;
}

/** The report may end up in a public build log, so it quotes no file that has private text. */
const hasPrivateText = (text = ""): boolean => mayBePrivateFile(text) || !passesGate(text, { hasCall: () => false });

const privatePlaceholder = "(private text)";

interface ImportChoices {
  /** The page wins every difference. */
  readonly usesSheet?: boolean;
  readonly dayFirst?: boolean | undefined;
}

/** `columns` are added to those that may appear on the website. */
export async function writeSeason(
  source: ImportSource<string>,
  folder: string,
  columns: readonly string[],
  { usesSheet = false, dayFirst }: ImportChoices = {},
): Promise<ImportResult> {
  if (folder === "" || statSync(folder, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new UsageError("--out must name a folder.");
  finishInterruptedChange(folder);
  const season = await readSeasonIn(folder);
  const target = { folder, season };
  const now = hereAndNow();
  const { title } = readGroupPage(source.text, source.name, now).season;
  const earlier = season && (await readEarlierImport(localFiles, target, source, title));
  const stored = { ...(earlier?.corrections ?? noCorrections), ...(dayFirst !== undefined && { dayFirst }) };
  const corrections = columns.reduce((all, name) => withPublicColumn(all, name, true), stored);
  const pinned = readPinned(source, { ...now, year: earlier?.year, corrections });
  const { page } = pinned;
  if (page.sessions.length === 0) return { page, report: "" };
  const misreading = describeMisreading(page);
  if (misreading) throw new UsageError(`Nothing was written. ${misreading}`);
  const openOrder = describeOpenOrder(page);
  if (openOrder)
    throw new UsageError(`${openOrder} Nothing was written. Add --dates day-first or --dates month-first.`);
  const unknown = columns.find((name) => !columnNames(page).includes(name));
  if (unknown !== undefined) throw new UsageError(`The schedule has no column “${unknown}”.`);
  if (season && earlier?.title === undefined && !isVersionOf(page, season))
    throw new UsageError(`${folder} holds a different season, “${season.title}”. Name another folder with --out.`);
  const merge = await planImport(localFiles, target, source, pinned, earlier);
  const parse = (texts: FileTexts): Season => parseSeason(folder, texts);
  const table = mergedTable(merge, { season: season ?? parse(new Map()), parse, now: Date.now() }, now.place);
  const sheet = sheetOf(page, merge.keys, table.plan.zone);
  // The sheet may still have the text that was moved out of a file, so that file never follows it.
  const isMoved = (name: string): boolean => hasMovedText(merge.onDisk, name);
  const followed = usesSheet ? followSheet(table.plan, sheet) : table.plan;
  const meetings = followed.meetings.map((each) => (isMoved(each.key) && findMeeting(table.plan, each.key)) || each);
  const plan = { ...followed, meetings };
  const taken = table.conflicts.filter(({ name }) => usesSheet && !isMoved(name));
  const texts = table.filesWith(plan, taken);
  const { texts: written, notice } = storedChanges(merge.onDisk, texts, { isImport: true });
  const isMarked = (name: string): boolean =>
    isMoved(name) || [merge.stored, texts].some((files) => hasPrivateText(files.get(name)));
  const marked = plan.meetings.filter(({ key }) => isMarked(key));
  const conceal = (quote: string): string =>
    marked.some(({ title, short }) => [title, short].includes(quote.slice(1, -1))) ? privatePlaceholder : quote;
  const differences = [
    ...findDifferences(plan, sheet).map(({ key, field, text }) => {
      const meeting = marked.find((each) => each.key === key);
      return meeting
        ? `  Session ${meeting.number}: ${field} ${privatePlaceholder}`
        : `  ${text.replaceAll("\n", "; ")}`;
    }),
    ...describeConflicts(
      table.conflicts.filter((each) => !taken.includes(each)),
      isMarked,
    ),
  ];
  editFiles([...written].map(([name, after]) => ({ path: join(folder, name), before: merge.onDisk.get(name), after })));
  const report = [
    written.size === 0
      ? `${folder} is already up to date.`
      : `Wrote ${formatCount(written.size, "file")} to ${folder}.`,
    ...(season ? describeChanges([...written.keys()], season, await readSeasonIn(folder), isMarked) : []),
    ...(notice === "" ? [] : [notice]),
    ...merge.cancellations.map(({ description }) => description),
    ...(differences.length === 0 ? [] : [differencesHeading, ...differences]),
    ...describeDoubleBookings(plan).map((sentence) => `Warning: ${sentence.replace(/“[^”]*”/g, conceal)}`),
    ...(isInSessions(folder) ? [] : [strayFolderNotice(folder)]),
    `To preview the website, run: idsrg site ${/\s/.test(folder) ? `"${folder}"` : folder} --out site --serve`,
  ];
  return { page, report: report.join("\n") };
}

const strayFolderNotice = (folder: string): string =>
  `The editor lists only the seasons in “sessions”. To see this one there, move it to sessions/${basename(resolve(folder))}.`;

const differencesHeading = "The season differs from the sheet, and was left so. To use the sheet’s, add --use-sheet:";

const isVersionOf = (page: GroupPage, season: Season): boolean =>
  season.sessions.length === 0 || season.id === seasonFolderName(page) || matchesSeason(page, season);

/** Returns undefined if the folder holds no season. */
async function readSeasonIn(folder: string): Promise<Season | undefined> {
  const names = ["", `${membersOnlyFolder}/`]
    .filter((inner) => existsSync(join(folder, inner)))
    .flatMap((inner) => readdirSync(join(folder, inner)).map((name) => inner + name))
    .filter((name) => /\.md$/i.test(name));
  const read = async (name: string) => [name, (await localFiles.read(join(folder, name))) ?? ""] as const;
  const season = parseSeason(folder, wholeTexts(new Map(await Promise.all(names.map(read)))));
  return names.includes("season.md") || season.sessions.length > 0 ? season : undefined;
}

function parseSeason(folder: string, texts: FileTexts): Season {
  const files = [...texts]
    .map(([fileName, source]) => ({ fileName, source }))
    // An empty file holds nothing of the group's, so the import writes its session again.
    .filter(({ source }) => source.trim() !== "")
    .filter(
      ({ fileName, source }) => /\.md$/i.test(fileName) && isSessionFile(fileName, source, texts.has("season.md")),
    );
  // Only ids, readings and discussion points are matched, so links to simulations need not resolve.
  return readSeason(texts.get("season.md"), basename(resolve(folder)), files, { lab: () => undefined, ids: [] }).season;
}

/** Lists the files that a repeated import wrote, with the session that each holds and the values that it had. */
function describeChanges(
  names: readonly string[],
  before: Season,
  after: Season | undefined,
  isMarked: (name: string) => boolean,
): readonly string[] {
  return names.map((name) => {
    const session = after?.sessions.find(({ fileName }) => fileName === name);
    if (session === undefined) return `  Updated ${name}`;
    if (session.isPrivate) return `  Updated session ${session.number}, which is private`;
    if (isMarked(name)) return `  Updated session ${session.number}, which has private text`;
    const was = before.sessions.find(({ fileName }) => fileName === name);
    const old = (["meeting", "title", "presenter"] as const).flatMap((field) =>
      was?.[field] && was[field] !== session[field] ? was[field] : [],
    );
    const replaced = old.length === 0 ? "" : `: was ${old.join(", ")}`;
    return `  ${was ? "Changed" : "Added"} session ${session.number}, “${session.title}” (${name})${replaced}`;
  });
}

/** Lists the parts that both the page and the group have changed since the last import. */
function describeConflicts(conflicts: readonly Conflict[], isMarked: (name: string) => boolean): readonly string[] {
  const oneLine = (text: string): string =>
    withoutSyntaxComments(text)
      .replace(/^:::.*$/gm, "")
      .replace(/\s+/g, " ")
      .trim();
  return conflicts.flatMap(({ name, key, here, page }) => [
    `  ${name}: ${isMarked(name) && !/^\w+$/.test(key) ? privatePlaceholder : key}`,
    `    Yours: ${isMarked(name) ? privatePlaceholder : oneLine(here)}`,
    `    Page:  ${oneLine(page)}`,
  ]);
}
