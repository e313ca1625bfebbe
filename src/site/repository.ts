// A public repository exposes notes and call links whatever the website withholds. This module finds them before they
// are committed, and keeps them out on request.
import { isUtf8 } from "node:buffer";
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { appendFile } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { promisify } from "node:util";
import { joinList } from "../base/text";
import { readCorrections, writeCorrections } from "../importer/corrections";
import { publicLineTest } from "../importer/public-lines";
import { readGroupPage } from "../importer/read-page";
import { correctionsFileName, pageFileName } from "../importer/session-files";
import { questionsFolder } from "../reading/meeting/question-files";
import { mayPublish, membersOnlyFolder } from "../reading/publishing/audience";
import { remarksFolder } from "../reading/session/remarks-file";
import { editField, quoted } from "../reading/session/edit-front-matter";
import { extractKeptLines } from "../reading/session/kept-lines";
import type { Season, Session } from "../reading/model/session";
import { ignoring } from "../wire/failures";
import {
  callLinkPattern,
  callLinksFile,
  callUrlsOf,
  hasCalls,
  movedCallLabel,
  publicPart,
  redactCallParagraphs,
  redactCalls,
  redactLocations,
  type Schedule,
} from "./call-links";
import { numberedSessions } from "./disclosure";
import { isInsideFolder, listFolder, readText, replaceFile } from "./files";
import { createLabRegistry } from "./read-labs";
import { projectRootOf, readMarkdownFiles, readMovedCalls, readSeasonFolder } from "./read-season-folder";
import { workflowPath } from "./workflow";

interface Exposure {
  readonly warning: string;
  readonly fix?: {
    /** An imperative sentence. */
    readonly description: string;
    /** Throws if it would change one of the `unsaved` files, because saving that would undo the fix. */
    apply(unsaved?: readonly string[]): Promise<void>;
  };
}

/** Lists what committing these seasons' projects would expose. A project with no sign of Git has nothing to expose. */
export async function findExposures(folders: readonly string[]): Promise<readonly Exposure[]> {
  const found: (Exposure | undefined)[] = [];
  for (const project of new Set(folders.map(projectRootOf))) {
    const tracked = await listInGit(project, "notes", "--cached");
    if (tracked === undefined && !existsSync(join(project, workflowPath))) continue;
    found.push(tracked ? trackedNotes(project) : await untrackedNotes(project), await membersPapers(project));
    for (const folder of folders)
      if (projectRootOf(folder) === project) found.push(await callLinks(folder), await scheduleNotes(folder));
  }
  return found.filter((exposure) => exposure !== undefined);
}

const isInRepository = (folder: string): boolean =>
  existsSync(join(folder, ".git")) || (dirname(folder) !== folder && isInRepository(dirname(folder)));

/** Returns undefined if Git is not installed, or the project is not a repository. */
async function listInGit(project: string, path: string, ...flags: readonly string[]): Promise<string | undefined> {
  // On a Mac without the developer tools, running Git raises a prompt to install them.
  if (!isInRepository(resolve(project))) return undefined;
  // The folder may be untrusted, and its configuration can name programs for watching files and for fetching.
  const options = ["-c", "core.fsmonitor=false", "-C", project];
  const env = { ...process.env, GIT_ALLOW_PROTOCOL: "none" };
  return promisify(execFile)("git", [...options, "ls-files", ...flags, "--", path], { env }).then(
    ({ stdout }) => stdout,
    () => undefined,
  );
}

/** Offers no fix, because a group may share its notes through the repository on purpose. */
const trackedNotes = (project: string): Exposure => ({
  warning:
    `Git tracks ${join(project, "notes")}, so anyone who can see the repository can read those notes. ` +
    "To stop, run “git rm -r --cached notes”.",
});

async function untrackedNotes(project: string): Promise<Exposure | undefined> {
  const unignored = await listInGit(project, "notes", "--others", "--exclude-standard");
  if (unignored === "" || !existsSync(join(project, "notes")) || isIgnored(project, "notes")) return undefined;
  return {
    warning: "A public repository would expose your notes, because Git does not ignore notes/.",
    fix: { description: "Add notes/ to .gitignore.", apply: (unsaved = []) => ignore(project, "notes", unsaved) },
  };
}

/** Offers no fix, because a workflow that publishes the site needs these files. */
async function membersPapers(project: string): Promise<Exposure | undefined> {
  const path = `papers/${membersOnlyFolder}`;
  const listed = await listInGit(project, `:(icase)${path}`, "--cached", "--others", "--exclude-standard");
  if (!(listed ?? (existsSync(join(project, path)) && !isIgnored(project, path)))) return undefined;
  return { warning: `Anyone who can see the repository can read the PDFs in ${path}, and any annotations in them.` };
}

/** Other encodings are partly guessed on reading, so writing to such a file could garble it. */
function requireUtf8(file: string): void {
  if (existsSync(file) && !isUtf8(readFileSync(file)))
    throw new Error(`${file} cannot be changed. Save it as UTF-8, then try again.`);
}

/** Reads the rules as Git does, which does not understand UTF-16. */
function isIgnored(project: string, name: string): boolean {
  const file = join(project, ".gitignore");
  const rules = existsSync(file) ? readFileSync(file, "utf8") : "";
  return rules.split("\n").some((rule) => rule.trim().replace(/^\/|\/$/g, "") === name);
}

function requireSaved(file: string, unsaved: readonly string[]): void {
  if (unsaved.some((each) => relative(each, file) === ""))
    throw new Error(`${basename(file)} has unsaved changes. Save it, then publish again.`);
}

async function ignore(project: string, name: string, unsaved: readonly string[]): Promise<void> {
  if (isIgnored(project, name)) return;
  requireSaved(join(project, ".gitignore"), unsaved);
  await appendLines(project, ".gitignore", [`/${name}`]);
}

async function appendLines(project: string, name: string, lines: readonly string[]): Promise<void> {
  const file = join(project, name);
  const text = await readText(file);
  if (text !== undefined && !(await isInsideFolder(project, file)))
    throw new Error(`${file} is a link to a file outside the project.`);
  requireUtf8(file);
  await appendFile(file, `${text && !text.endsWith("\n") ? "\n" : ""}${lines.join("\n")}\n`);
}

interface FileWithCall {
  /** The path within the season's folder. */
  readonly name: string;
  readonly path: string;
  readonly text: string;
  readonly redacted: string;
}

/** Drops a changed field's comment too, as it may hold a passcode. Readings are left alone, so that they stay valid. */
function redactFields(text: string, values: Pick<Session, "where" | "slides" | "recording">, calls: RegExp): string {
  const { where = "" } = values;
  const edits = (["slides", "recording"] as const)
    .filter((name) => (values[name] ?? "").search(calls) >= 0)
    .map((name) => editField(name, (fields) => fields.delete(name)));
  if (publicPart(where) !== where)
    edits.push(editField("where", (fields) => fields.set("where", quoted(publicPart(where)))));
  try {
    return edits.reduce((result, edit) => edit(result), text);
  } catch (error) {
    return ignoring("the links in invalid YAML are only warned about", text)(error);
  }
}

/** Changes the keys and the string values in JSON. Invalid JSON is returned as it is. */
function mapJsonStrings(json: string, change: (text: string) => string): string {
  try {
    return json.replace(/"(?:[^"\\]|\\.)*"/g, (literal) => JSON.stringify(change(JSON.parse(literal) as string)));
  } catch {
    return json;
  }
}

/** Identifies removed rows by their fields if `redact` changes their lines, which would no longer match the sheet. */
function rekeyRemovedRows(json: string, sheet: string, redact: (line: string) => string): string {
  const { removed = [], ...corrections } = readCorrections(json);
  if (removed.every((line) => redact(line) === line)) return json;
  const rows = readGroupPage(sheet, "", { corrections }).sources;
  const keys = new Map(rows.map(({ line, fieldKey }) => [line, fieldKey]));
  const keyOf = (line: string): string => {
    if (redact(line) === line) return line;
    // The stored sheet may be redacted although its corrections are not.
    const storedLine = keys.has(line) ? line : redact(line);
    return keys.get(storedLine) ?? line;
  };
  return writeCorrections({ ...corrections, removed: removed.map(keyOf) });
}

interface StoredSeason {
  readonly season: Season;
  /** The sheet that it was imported from, or an empty string. */
  readonly sheet: string;
  /** Its sessions and the sheet's rows. */
  readonly schedule: Schedule;
}

/** An import's corrections quote the rows of its stored sheet, so both are redacted alike. */
function redactFile(name: string, text: string, { season, sheet, schedule }: StoredSeason, calls: RegExp): string {
  const redactRows = (rows: string): string => redactCallParagraphs(redactLocations(rows, schedule), calls);
  if (name === pageFileName) return redactRows(text);
  if (name === correctionsFileName) {
    const redactedSheet = redactRows(sheet);
    // On its own, a row may not show that its password is a call's.
    const redactRow = (row: string): string => {
      const withoutPassword = redactCalls(redactRows(row), calls);
      return redactedSheet.includes(withoutPassword) ? withoutPassword : redactRows(row);
    };
    return mapJsonStrings(rekeyRemovedRows(text, sheet, redactRow), redactRow);
  }
  const [fields = ""] = /^\s*---\s*\n[^]*?\n---/.exec(text) ?? [];
  const values = (name === "season.md" ? season : season.sessions.find((each) => each.fileName === name)) ?? {};
  return redactFields(fields, values, calls) + redactCallParagraphs(text.slice(fields.length), calls);
}

/** `urls` are the links that only the season's `where` fields show to be calls. */
async function findCalls(
  folder: string,
): Promise<{ readonly files: readonly FileWithCall[]; readonly urls: readonly string[] }> {
  const { season, pages } = await readSeasonFolder(folder, createLabRegistry([]));
  // The stored sheet and its corrections also hold the rows that the user removed.
  const sheet = (await readText(join(folder, pageFileName))) ?? "";
  const corrections = await readText(join(folder, correctionsFileName));
  const rows = readGroupPage(sheet, "", { corrections: { ...readCorrections(corrections ?? ""), removed: [] } });
  const schedule = { ...season, sessions: [...season.sessions, ...rows.sessions] };
  const inner = await Promise.all(
    [questionsFolder, remarksFolder].map((name) => readMarkdownFiles(folder, `${name}/`)),
  );
  const written = { ...schedule, pages, sheet, corrections, inner };
  const moved = await readMovedCalls(folder);
  if (mayPublish(season, "call-links") || !hasCalls(written, moved)) return { files: [], urls: [] };
  // A removed row's place may be a conference's page, so it does not make other links calls.
  const calls = callLinkPattern(season, moved);
  const found: FileWithCall[] = [];
  for (const name of [...(await listFolder(folder)), ...inner.flat().map(({ fileName }) => fileName)]) {
    const path = join(folder, name);
    const mayHoldCalls = /\.md$/i.test(name) || name === correctionsFileName;
    if (!mayHoldCalls || !(await isInsideFolder(folder, path))) continue;
    const text = (await readText(path)) ?? "";
    const redacted = redactFile(name, text, { season, sheet, schedule }, calls);
    if (redacted !== text || text.search(calls) >= 0) found.push({ name, path, text, redacted });
  }
  return { files: found, urls: callUrlsOf(season).filter((url) => !moved.includes(url)) };
}

/** Offers no fix, because the notes are part of the sessions' files and of the stored sheet. */
async function scheduleNotes(folder: string): Promise<Exposure | undefined> {
  const { season, imported } = await readSeasonFolder(folder, createLabRegistry([]));
  const corrections = readCorrections(imported.corrections ?? "");
  const isPublic = publicLineTest(readGroupPage(imported.page ?? "", "", { corrections }));
  const noted = season.sessions.filter(({ body }) => !extractKeptLines(body).every(isPublic));
  if (noted.length === 0) return undefined;
  const notes = `The schedule’s notes on ${numberedSessions(noted)}`;
  return { warning: `${notes} are not on the website, but anyone who can see the repository can read them.` };
}

async function callLinks(folder: string): Promise<Exposure | undefined> {
  const { files } = await findCalls(folder);
  if (files.length === 0) return undefined;
  const names = joinList(files.map(({ name }) => name));
  const warning = `A public repository would expose the call links in ${names}.`;
  if (files.every(({ text, redacted }) => text === redacted)) return { warning };
  const description = `Move the call links to ${callLinksFile}, which Git will ignore. Earlier commits keep them.`;
  return { warning, fix: { description, apply: (unsaved = []) => moveCallLinks(folder, unsaved) } };
}

/** Reads the files again, as they may have changed since the warning, and saves each line before changing it. */
async function moveCallLinks(folder: string, unsaved: readonly string[]): Promise<void> {
  const project = projectRootOf(folder);
  const { files, urls } = await findCalls(folder);
  const changed = files.filter(({ text, redacted }) => text !== redacted);
  for (const file of [join(project, callLinksFile), ...changed.map(({ path }) => path)]) {
    requireUtf8(file);
    requireSaved(file, unsaved);
  }
  const removed = changed.flatMap(({ path, text, redacted }) => {
    const kept = new Set(redacted.split(/\r?\n/));
    return [`From ${relative(project, path)}:`, ...text.split(/\r?\n/).filter((line) => !kept.has(line)), ""];
  });
  await ignore(project, callLinksFile, unsaved);
  await appendLines(project, callLinksFile, [...urls.map((url) => movedCallLabel + url), ...removed]);
  for (const { path, redacted } of changed) await replaceFile(path, redacted);
}
