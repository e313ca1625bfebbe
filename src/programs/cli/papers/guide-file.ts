// Reads a session file with its season and its project's simulations, and checks it. Nothing is executed.
import { readFile } from "node:fs/promises";
import { basename, dirname, join, posix, resolve } from "node:path";
import { decodeText } from "#reading/decode-text";
import { checkGuide } from "#reading/guide-check/check-guide";
import { drawingPathsOf } from "#reading/guide-check/picture-claims";
import type { SourcePaper } from "#reading/guide-check/source-paper";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { mayPublish } from "#reading/publishing/audience";
import { refuseDoubts } from "#reading/publishing/gate";
import { doubtsIn } from "#reading/season/gated-files";
import { remarksFolder } from "#reading/session/remarks-file";
import { type OwnRemarks, ownRemarksOf, remarksProblems } from "#reading/remarks/remarks-problems";
import type { FileProblem } from "#reading/model/problem";
import { readSeason } from "#reading/season/read-season";
import type { LabRegistry, ParsedSession, Reading, Season } from "#reading/model/session";
import { isSessionFile } from "#reading/session/session-file";
import { isInsideFolder } from "#programs/site/files";
import { createLabRegistry, findUserLabs, shippedLabs } from "#programs/site/read/read-labs";
import { readMarkdownFiles } from "#programs/site/read/read-season-folder";
import { labFoldersWithGuides } from "#programs/site/read/guide-folders";
import { isSamePath, type SharedPaper } from "#programs/wire/shared-paper";

export interface GuideFile extends ParsedSession {
  readonly problems: readonly FileProblem[];
  readonly season: Season;
  readonly remarks: readonly OwnRemarks[];
  readonly folder: string;
  readonly source: string;
  readonly registry: LabRegistry;
  /** The path of each of the group's own simulations, by id. */
  readonly labFiles: ReadonlyMap<string, string>;
}

/** Refuses any file that is not a session, because a report quotes from the file, which might hold notes. */
export async function readGuideFile(path: string): Promise<GuideFile> {
  const folder = dirname(resolve(path));
  const texts = basename(dirname(folder)) === "sessions" ? await readMarkdownFiles(folder) : [];
  const season = texts.find(({ fileName }) => fileName === "season.md")?.source;
  const files = texts.filter(({ fileName, source }) => isSessionFile(fileName, source, season !== undefined));
  const labs = await findUserLabs(await labFoldersWithGuides([folder]));
  const registry = createLabRegistry([...shippedLabs, ...labs.map(({ description }) => description)]);
  const file = files.find(({ fileName }) => fileName === basename(path));
  const remarks = file ? await readMarkdownFiles(folder, `${remarksFolder}/`) : [];
  const { sessions, season: written } = readSeason(season, basename(folder), [...files, ...remarks], registry);
  const parsed = sessions.find(({ session }) => session.fileName === file?.fileName);
  if (!file || !parsed)
    throw new Error(
      `There is no session at ${path}. A session is a Markdown file with front matter, in sessions/SEASON/.`,
    );
  const labFiles = new Map(labs.map(({ folder: own, description: { id } }) => [id, join(own, `${id}.lab.ts`)]));
  const { session } = parsed;
  return {
    session,
    problems: [...parsed.problems, ...remarksProblems(written, session, registry)],
    season: written,
    remarks: ownRemarksOf(written, session, registry),
    folder,
    source: file.source,
    registry,
    labFiles,
  };
}

/** Throws unless all of a guide may go to an assistant or be passed on. */
export function refusePrivateGuide({ session, season, source }: GuideFile): void {
  const { fileName, isPrivate, doubts = [], publicVersion } = session;
  if (isPrivate) throw new Error(`${fileName} is tagged as private, so none of it can be shown. Remove the tag first.`);
  const rules = { withholdsMinutes: !mayPublish(season, "minutes") };
  refuseDoubts({
    doubts: [...doubts, ...doubtsIn({ fileName, source }, rules).filter(({ kind }) => kind === "minutes")],
  });
  if (publicVersion) throw new Error(`The remarks of ${fileName} are private, or have a conflict copy that is.`);
}

/** Prefers the reading's own file, because two editions have the same title. */
export const sharedCopyOf = (
  reading: Reading,
  { folder }: GuideFile,
  shared: readonly SharedPaper[],
): SharedPaper | undefined =>
  shared.find(({ pdf }) => reading.file !== undefined && isSamePath(pdf, resolve(folder, reading.file))) ??
  shared.find(({ title }) => title === reading.title || isSamePaper({ title }, reading));

/** The result includes the parser's problems, and any that were found in the guide's runs. */
export async function checkGuideFile(
  guide: GuideFile,
  papers: ReadonlyMap<string, SourcePaper>,
  inRuns: readonly FileProblem[] = [],
): Promise<ReturnType<typeof checkGuide>> {
  const drawings = new Map<string, string>();
  for (const name of drawingPathsOf(guide.session)) {
    const path = join(guide.folder, name);
    if (await isInsideFolder(guide.folder, path)) drawings.set(name, decodeText(await readFile(path)));
  }
  const { problems, ...check } = checkGuide(
    guide.source,
    guide.session,
    papers,
    guide.registry,
    drawings,
    guide.remarks,
  );
  const all = [...guide.problems, ...problems, ...inRuns];
  return { ...check, problems: all.toSorted(byFileAndLine) };
}

export const byFileAndLine = (one: FileProblem, other: FileProblem): number =>
  (one.file ?? "").localeCompare(other.file ?? "", "en") || one.line - other.line;

/** `path` leads to the session's file. */
export const formatProblem = (path: string, { file, line, from = 0, severity, message }: FileProblem): string =>
  `${file === undefined ? path : posix.join(dirname(path), file)}:${line + 1}:${from + 1}: ${severity}: ${message}`;
