// `schedule --out`: imports a page into a season's folder as the editor does. It lists what still differs.
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { formatCount } from "../base/text";
import { noCorrections } from "../importer/corrections";
import { describeMisreading } from "../importer/marked-source/misreading";
import { matchesSeason } from "../importer/merge/match-sessions";
import { sheetOf } from "../importer/merge/table-columns";
import { describeOpenOrder, type GroupPage } from "../importer/page";
import { columnNames, withPublicColumn } from "../importer/public-lines";
import { readGroupPage } from "../importer/read-page";
import { seasonFolderName } from "../importer/session-files";
import { findDifferences, followSheet } from "../reading/planner/differences";
import { describeDoubleBookings } from "../reading/planner/review-plan";
import { withoutSyntaxComments } from "../reading/publishing/comments";
import { hasPrivateMarks, publicSession } from "../reading/publishing/privacy";
import { withoutPrivateParts } from "../reading/publishing/private-fields";
import { withheldTest } from "../reading/publishing/withheld-passages";
import { readSeason } from "../reading/season/read-season";
import type { Season } from "../reading/model/session";
import { isSessionFile } from "../reading/session/session-file";
import type { FileTexts } from "../importer/season/file-access";
import { type Conflict, planImport, readEarlierImport } from "../importer/season/plan";
import { storedChanges } from "../importer/season/private-details";
import { hereAndNow, type ImportSource, readPinned } from "../importer/season/source";
import { mergedTable } from "../importer/season/table";
import { localFiles } from "../site/local-files";
import { isInSessions } from "../site/season-layout";
import { editFiles } from "../site/write-files";
import { UsageError } from "./arguments";

interface ImportResult {
  /** The page, with the corrections that the season has stored. */
  readonly page: GroupPage;
  /** What was written and what was kept. Empty if the page has no sessions, in which case nothing is written. */
  readonly report: string;
}

const privatePlaceholder = "(private text)";

/** Returns a function that replaces a text which quotes a private part of `files`. */
function concealer(files: readonly string[]): (text: string) => string {
  const isWithheld = withheldTest(files.join("\n"), files.map((file) => withoutPrivateParts(file)).join("\n"));
  // A report sets a short value, such as a name, among words of its own.
  const quotes = (text: string): boolean => [text, ...text.split(/\s+/)].some(isWithheld);
  return (text) => (hasPrivateMarks(text) || quotes(text) ? privatePlaceholder : text);
}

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
  const plan = usesSheet ? followSheet(table.plan, sheet) : table.plan;
  const texts = table.filesWith(plan, usesSheet ? table.conflicts : []);
  const { texts: written, notice } = storedChanges(merge.onDisk, texts);
  const own = [...merge.stored, ...texts].filter(([name]) => /^(?!group-page\.).*\.md$/i.test(name));
  const conceal = concealer(own.map(([, text]) => text));
  const differences = [
    ...findDifferences(plan, sheet).map(({ text }) => `  ${text.replaceAll("\n", "; ").replace(clause, conceal)}`),
    ...(usesSheet ? [] : describeConflicts(table.conflicts, conceal)),
  ];
  editFiles([...written].map(([name, after]) => ({ path: join(folder, name), before: merge.onDisk.get(name), after })));
  const report = [
    written.size === 0
      ? `${folder} is already up to date.`
      : `Wrote ${formatCount(written.size, "file")} to ${folder}.`,
    ...(season ? describeChanges([...written.keys()], season, await readSeasonIn(folder)) : []),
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

/** Matches the session's title and each side in "TITLE: OURS here, but THEIRS in the sheet". */
const clause = /^.*?(?=: )|(?<=: ).*(?= here, but )|(?<= here, but ).*(?= in the sheet)/g;

const differencesHeading = "The season differs from the sheet, and was left so. To use the sheet’s, add --use-sheet:";

const isVersionOf = (page: GroupPage, season: Season): boolean =>
  season.sessions.length === 0 || season.id === seasonFolderName(page) || matchesSeason(page, season);

/** Returns undefined if the folder holds no season. */
async function readSeasonIn(folder: string): Promise<Season | undefined> {
  const names = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => /\.md$/i.test(name));
  const read = async (name: string) => [name, (await localFiles.read(join(folder, name))) ?? ""] as const;
  const season = parseSeason(folder, new Map(await Promise.all(names.map(read))));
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
function describeChanges(names: readonly string[], before: Season, after: Season | undefined): readonly string[] {
  return names.map((name) => {
    const session = after?.sessions.find(({ fileName }) => fileName === name);
    if (session === undefined) return `  Updated ${name}`;
    if (session.isPrivate) return `  Updated session ${session.number}, which is private`;
    const earlier = before.sessions.find(({ fileName }) => fileName === name);
    const was = earlier && publicSession(earlier);
    const old = (["meeting", "title", "presenter"] as const).flatMap((field) =>
      was?.[field] && was[field] !== publicSession(session)[field] ? was[field] : [],
    );
    const replaced = old.length === 0 ? "" : `: was ${old.join(", ")}`;
    return `  ${was ? "Changed" : "Added"} session ${session.number}, “${session.title}” (${name})${replaced}`;
  });
}

/** Lists the parts that both the page and the group have changed since the last import. */
function describeConflicts(conflicts: readonly Conflict[], conceal: (text: string) => string): readonly string[] {
  const oneLine = (text: string): string =>
    conceal(withoutSyntaxComments(text))
      .replace(/^:::.*$/gm, "")
      .replace(/\s+/g, " ")
      .trim();
  return conflicts.flatMap(({ name, key, here, page }) => [
    `  ${name}: ${/^\w+$/.test(key) ? key : conceal(key)}`,
    `    Yours: ${oneLine(here)}`,
    `    Page:  ${oneLine(page)}`,
  ]);
}
