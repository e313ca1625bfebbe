// `schedule --out`: imports a page into a season's folder as the editor does. In a conflict, the local text is kept.
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { formatCount } from "../base/text";
import { noCorrections } from "../importer/corrections";
import { describeCancellation } from "../importer/merge/cancellations";
import { matchesSeason } from "../importer/merge/match-sessions";
import { mergeThreeWay } from "../importer/merge/merge";
import type { GroupPage } from "../importer/page";
import { columnNames, withPublicColumn } from "../importer/public-lines";
import { readGroupPage } from "../importer/read-page";
import { seasonFolderName } from "../importer/session-files";
import type { FileChange } from "../reading/session/edit-front-matter";
import { readSeason } from "../reading/session/read-season";
import type { Season } from "../reading/session/session";
import { isSessionFile } from "../reading/session/session-file";
import { importRecords, planImport, type PlannedFile, readEarlierImport, renumberings } from "../importer/season/plan";
import { hereAndNow, type ImportSource, readPinned } from "../importer/season/source";
import { UsageError } from "./arguments";
import { localFiles } from "./local-files";

interface ImportResult {
  /** The page, with the corrections that the season has stored. */
  readonly page: GroupPage;
  /** What was written and what was kept. Empty if the page has no sessions, in which case nothing is written. */
  readonly report: string;
}

/** `columns` are added to those that may appear on the website. */
export async function writeSeason(
  source: ImportSource<string>,
  folder: string,
  columns: readonly string[],
): Promise<ImportResult> {
  if (folder === "" || statSync(folder, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new UsageError("--out must name a folder.");
  const season = await readSeasonIn(folder);
  const target = { folder, season };
  const now = hereAndNow();
  const { title } = readGroupPage(source.text, source.name, now).season;
  const earlier = season && (await readEarlierImport(localFiles, target, source, title));
  const stored = earlier?.corrections ?? noCorrections;
  const corrections = columns.reduce((all, name) => withPublicColumn(all, name, true), stored);
  const pinned = readPinned(source, { ...now, year: earlier?.year, corrections });
  const { page } = pinned;
  if (page.sessions.length === 0) return { page, report: "" };
  const unknown = columns.find((name) => !columnNames(page).includes(name));
  if (unknown !== undefined) throw new UsageError(`The schedule has no column “${unknown}”.`);
  if (season && earlier?.title === undefined && !isVersionOf(page, season))
    throw new UsageError(`${folder} holds a different season, “${season.title}”. Name another folder with --out.`);
  const { planned, cancellations } = await planImport(localFiles, target, source, pinned, earlier);
  const changed = planned.flatMap((file) => {
    const { text } = mergeThreeWay(file);
    return text === file.now ? [] : [{ name: basename(file.location), change: () => text }];
  });
  const changes = [...renumberings(page, season), ...changed, ...cancellations, ...importRecords(source, pinned)];
  mkdirSync(folder, { recursive: true });
  const written = new Set<string>();
  for (const change of changes) if (await apply(folder, change)) written.add(change.name);
  const report = [
    written.size === 0
      ? `${folder} is already up to date.`
      : `Wrote ${formatCount(written.size, "file")} to ${folder}.`,
    ...(season ? describeChanges([...written], season, await readSeasonIn(folder)) : []),
    ...cancellations.map(describeCancellation),
    ...describeConflicts(planned),
    `To preview the website, run: idsrg site ${/\s/.test(folder) ? `"${folder}"` : folder} --out site --serve`,
  ];
  return { page, report: report.join("\n") };
}

const isVersionOf = (page: GroupPage, season: Season): boolean =>
  season.sessions.length === 0 || season.id === seasonFolderName(page) || matchesSeason(page, season);

/** Returns undefined if the folder holds no season. */
async function readSeasonIn(folder: string): Promise<Season | undefined> {
  const read = (name: string): Promise<string | undefined> => localFiles.read(join(folder, name));
  const source = await read("season.md");
  const names = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => /\.md$/i.test(name));
  const texts = await Promise.all(names.map(async (fileName) => ({ fileName, source: (await read(fileName)) ?? "" })));
  const files = texts.filter((file) => isSessionFile(file.fileName, file.source, source !== undefined));
  if (source === undefined && files.length === 0) return undefined;
  // Only ids, readings and discussion points are matched, so links to simulations need not resolve.
  return readSeason(source, basename(resolve(folder)), files, { lab: () => undefined, ids: [] }).season;
}

/** Returns whether the file's text changed. If it did not, nothing is written. */
async function apply(folder: string, { name, change }: FileChange): Promise<boolean> {
  const path = join(folder, name);
  const before = await localFiles.read(path);
  const after = change(before ?? "");
  if (after !== before) writeFileSync(path, after);
  return after !== before;
}

/** Lists the files that a repeated import wrote, with the session that each one holds. */
function describeChanges(names: readonly string[], before: Season, after: Season | undefined): readonly string[] {
  return names.map((name) => {
    const session = after?.sessions.find(({ fileName }) => fileName === name);
    if (session === undefined) return `  Updated ${name}`;
    const verb = before.sessions.some(({ fileName }) => fileName === name) ? "Changed" : "Added";
    return `  ${verb} session ${session.number}, “${session.title}” (${name})`;
  });
}

/** Lists the parts that both the page and the group have changed since the last import. */
function describeConflicts(planned: readonly PlannedFile<string>[]): readonly string[] {
  const oneLine = (text: string): string =>
    text
      .replace(/^:::.*$/gm, "")
      .replace(/\s+/g, " ")
      .trim();
  const lines = planned.flatMap((file) =>
    mergeThreeWay(file)
      .differences.filter(({ isNew }) => isNew)
      .flatMap(({ key, here, page }) => [
        `  ${basename(file.location)}: ${key}`,
        `    Yours: ${oneLine(here)}`,
        `    Page:  ${oneLine(page)}`,
      ]),
  );
  return lines.length === 0 ? [] : ["These parts differ from the page, and your version was kept:", ...lines];
}
