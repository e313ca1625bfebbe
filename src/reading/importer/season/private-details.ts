// Keeps a public season's calls and its sheet's extra columns out of Git. Imports and the planner work on *whole*
// texts. This module turns those into the *stored* texts, in which such details are in the ignored folder, and back.
import { escapeRegExp, lettersAndDigits } from "#base/text";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { detailsFile, isMembersOnly, membersOnlyFolder, movedTextFileOf } from "#reading/publishing/audience";
import { type CallTest, callTest, definiteCallTest } from "#reading/publishing/calls";
import { joinLocation, type Location, publicPart, splitLocation } from "#reading/publishing/location";
import { hasPrivateTag, withoutPrivateTags } from "#reading/publishing/privacy";
import { dayOffWithoutReason } from "#reading/schedule/days-off";
import {
  callFields,
  callPlaceholder,
  damagedDetails,
  type Details,
  fieldsOf,
  type FileDetails,
  formatDetails,
  locationIn,
  parseDetails,
  publicValue,
  wholeFileNames,
  withDetails,
} from "#reading/season/members-only";
import {
  callEntries,
  formatRecord,
  parseRecord,
  recordFile,
  sessionEntries,
  textEntry,
} from "#reading/season/private-record";
import { quoted, setField } from "#reading/session/edit-front-matter";
import { extractKeptLines, fenceKeptLines, keptLinesHeading, setKeptLines } from "#reading/session/kept-lines";
import { keepingLineEndings, withLineFeeds } from "#reading/lossless";
import { type Corrections, noCorrections, readCorrections, writeCorrections } from "../corrections";
import type { GroupPage } from "../page";
import { extraColumns, publicLineTest } from "../public-lines";
import { readGroupPage } from "../read-page";
import { correctionsFileName, pageFileName } from "../session-files";
import type { FileAccess, FileTexts } from "./file-access";

const records = [correctionsFileName, pageFileName];
const ignored = (name: string): string => `${membersOnlyFolder}/${name}`;
const isSeasonText = (name: string): boolean => /^[^/]+\.md$/i.test(name) && name !== pageFileName;

const hasMovedTextHere = (stored: FileTexts, name: string): boolean =>
  isSeasonText(name) && Boolean(stored.get(movedTextFileOf(name)));

/** Whether private text has been moved out of one of the season's own files, on any computer. */
export const hasMovedText = (stored: FileTexts, name: string): boolean =>
  hasMovedTextHere(stored, name) || parseRecord(stored.get(recordFile)).has(textEntry(name, stored.get(name)));

/** Reads the files called `names`, season.md, the records of the last import and the members-only files. */
export async function readStored<Location>(
  files: FileAccess<Location>,
  folder: Location,
  names: readonly string[] = [],
): Promise<FileTexts> {
  const own = ["season.md", ...names, ...records, recordFile];
  const all = new Set([...own, ...own.map(ignored), detailsFile]);
  const read = async (name: string) => ({ name, text: await files.read(files.join(folder, name)) });
  const texts = await Promise.all([...all].map(read));
  return new Map(texts.flatMap(({ name, text }) => (text === undefined ? [] : [[name, text]])));
}

/** Returns the last imported page and its corrections. The ignored copies apply while the committed page is empty. */
export function lastImport(stored: FileTexts): { readonly text?: string; readonly corrections: Corrections } {
  const [corrections = "", text] = records.map((name) => recordIn(stored, name));
  return { ...(text && { text }), corrections: readCorrections(corrections) };
}

const recordIn = (stored: FileTexts, name: string): string | undefined =>
  stored.get(!stored.get(pageFileName) && stored.has(ignored(pageFileName)) ? ignored(name) : name);

function detailsIn(stored: FileTexts): Details {
  const details = parseDetails(stored.get(detailsFile));
  if (details === undefined) throw new Error(damagedDetails);
  return details;
}

const renamed = (texts: FileTexts, names: ReadonlyMap<string, string>): FileTexts =>
  new Map([...texts].map(([name, text]) => [names.get(name) ?? name, text]));

export function wholeTexts(onDisk: FileTexts): FileTexts {
  const stored = renamed(onDisk, wholeFileNames(onDisk));
  const details = detailsIn(stored);
  const own = [...stored].filter(([name]) => !isMembersOnly(name) && ![...records, recordFile].includes(name));
  return new Map([
    ...own.map(([name, text]) => [name, withDetails(text, details[name])] as const),
    ...records.flatMap((name) => {
      const text = recordIn(stored, name);
      return text ? [[name, text] as const] : [];
    }),
  ]);
}

interface Rules {
  /** Never true on a mere guess, or for a season that publishes its calls. */
  readonly isCall: CallTest;
  readonly keepsCalls: boolean;
  /** Whether a text is from the imported page's prose, or from a column that is published. */
  readonly isPublic: (text: string) => boolean;
  /** Whether the imported page has a call or an extra column. */
  readonly isPagePrivate: boolean;
}

function rulesFor(whole: FileTexts, settings: Readonly<Record<string, unknown>>, before: Details): Rules {
  const { text = "", corrections } = lastImport(whole);
  const page = readGroupPage(text, "", { corrections });
  // The page also holds the rows that the user has removed.
  const rows = corrections.removed?.length
    ? readGroupPage(text, "", { corrections: { ...corrections, removed: [] } })
    : page;
  const calls = [...whole].flatMap(([name, file]) => (isSeasonText(name) && locationIn(fieldsOf(file)).call) || []);
  const keepsCalls = [settings.publish].flat().includes("call-links");
  const ask = String(settings.ask ?? "");
  const isDefinite = definiteCallTest(calls, [text], ask);
  // Whatever has once been kept out of Git as a call stays out.
  const moved = new Set(Object.values(before).flatMap(({ calls: paragraphs = [] }) => paragraphs));
  // A guess is enough to store the page itself in the ignored folder, which takes nothing off the website.
  const hasCall =
    callTest(calls, [text], ask)(text) || rows.sessions.some(({ where = "" }) => splitLocation(where).call);
  return {
    isCall: (words) => !keepsCalls && (moved.has(words) || isDefinite(words)),
    keepsCalls,
    isPublic: publicLineTest(page),
    isPagePrivate: (hasCall && !keepsCalls) || hasExtraText(rows),
  };
}

function hasExtraText(page: GroupPage): boolean {
  const unused = page.tables.flatMap(({ columns }) => columns.filter(({ column }) => column === "other"));
  const cells = page.importReport.flatMap((line) => (line.isProse ? [] : line.cells));
  const filled = unused.filter(({ name }) => cells.some((cell) => cell.name === name && cell.text.trim() !== ""));
  return [...extraColumns(page), ...filled.map(({ name }) => name)].some(
    (name) => !page.corrections.publicColumns?.includes(name),
  );
}

/** A run of lines up to a blank line, or up to a line that gives a file its structure. */
const paragraph = /^(?!#+ |:::|```|~~~|<!--)[^\S\n]*\S[^\n]*(?:\n(?!#+ |:::|```|~~~|<!--)[^\S\n]*\S[^\n]*)*/gm;

/**
 * Takes out the imported paragraphs about a call. An invitation goes on after its link, so any later paragraph with an
 * address or a number goes too. What somebody wrote by hand stays, and publishing stops at it.
 */
function withoutCallParagraphs(text: string, { isCall, isPublic }: Rules, calls: string[]): string {
  const { bodyOffset = 0 } = findFrontMatter(text) ?? {};
  const body = text.slice(bodyOffset);
  let callEnd: number | undefined;
  const rest = body.replace(paragraph, (words, at: number) => {
    const followsCall = callEnd !== undefined && !/^#+ /m.test(body.slice(callEnd, at));
    const isAboutCall = isCall(words) || (followsCall && publicPart(words) !== words);
    if (!isAboutCall || !isPublic(words) || hasPrivateTag(words)) return words;
    callEnd = at;
    calls.push(words);
    return callPlaceholder;
  });
  return text.slice(0, bodyOffset) + rest;
}

/** Returns a file's room and call. A definite call in `where` joins the other, since the room is committed. */
function separatedLocation(location: Location, isCall: CallTest): Location {
  const { where = "", call } = location;
  const split = splitLocation(where);
  if (split.call === undefined || !isCall(where) || hasPrivateTag(where)) return location;
  return { ...split, call: call?.includes(split.call) ? call : joinLocation(call, split.call) };
}

/** Text with a private tag stays in its file, because the tag may cover more than its own line. */
function splitFile(name: string, whole: string, rules: Rules): readonly [string, FileDetails] {
  const { isCall, isPublic, keepsCalls, isPagePrivate } = rules;
  const values = fieldsOf(whole);
  const fields = callFields.flatMap((field) => {
    const value = values[field];
    if (typeof value !== "string" || hasPrivateTag(value) || publicPart(value) === value) return [];
    return isCall(value) ? [[field, value] as const] : [];
  });
  const { where, call } = keepsCalls ? {} : separatedLocation(locationIn(values), isCall);
  const remains = fields.map(([field, value]) => [field, publicValue(field, value)]);
  let text = Object.entries<string | undefined>({
    ...Object.fromEntries(remains),
    ...(call && { where, call: undefined }),
  })
    .filter(([field, rest]) => rest !== values[field])
    .reduce((result, [field, rest]) => setField(field, rest === undefined ? undefined : quoted(rest))(result), whole);
  const isSeason = name === "season.md";
  const isExtra = (line: string): boolean =>
    !isPublic(line) && (!isSeason || (isPagePrivate && line !== dayOffWithoutReason(line)));
  const lines = extractKeptLines(text);
  const notes = lines.filter(
    (line) => lettersAndDigits(line) !== "" && !hasPrivateTag(line) && (isCall(line) || isExtra(line)),
  );
  // Everybody's planner, and the website, still need the days off.
  const daysOff = isSeason ? notes.flatMap((line) => dayOffWithoutReason(line) ?? []) : [];
  const rest = [...lines.filter((line) => !notes.includes(line) && !daysOff.includes(line)), ...new Set(daysOff)];
  const section = new RegExp(`\\n+${escapeRegExp(`## ${keptLinesHeading}\n\n${fenceKeptLines(lines)}`)}\\n*`);
  if (notes.length > 0)
    text = keepingLineEndings(text, (source) =>
      setKeptLines(rest)(rest.length === 0 ? source.replace(section, "\n\n") : source).replace(/\n+$/, "\n"),
    );
  const calls: string[] = [];
  text = keepingLineEndings(text, (source) => withoutCallParagraphs(source, rules, calls));
  return [
    text,
    { ...(call && { call }), ...Object.fromEntries(fields), ...(notes[0] && { notes }), ...(calls[0] && { calls }) },
  ];
}

/** Whether a page still has a line or a field's value that has since been made private. */
function quotesMovedText(page: string, stored: FileTexts): boolean {
  const letters = lettersAndDigits(page);
  return [...stored.keys()]
    .filter((name) => hasMovedTextHere(stored, name))
    .flatMap((name) => stored.get(movedTextFileOf(name))?.split("\n") ?? [])
    .map((line) => lettersAndDigits(withoutPrivateTags(line).replace(/^[ -]*\w+:/, "")))
    .some((line) => line.length > 2 && letters.includes(line));
}

export interface StoredChanges {
  /** The files to write, in an order in which an interruption loses and exposes nothing. */
  readonly texts: FileTexts;
  /** Says that details have been moved out of existing files. Empty if none have. */
  readonly notice: string;
}

/**
 * Returns the files that an import must not write, because its page may still have text that somebody has made private
 * on another computer. Only the page of the last import could tell that text from what is new.
 */
function filesPrivateElsewhere(stored: FileTexts, whole: FileTexts, entries: ReadonlySet<string>): readonly string[] {
  const isRisky = ([name, text]: readonly [string, string]): boolean =>
    stored.has(name)
      ? !lastImport(stored).text && entries.has(textEntry(name, stored.get(name))) && text !== stored.get(name)
      : sessionEntries(text).some((entry) => entries.has(entry));
  return [...whole]
    .filter(([name]) => isSeasonText(name))
    .filter(isRisky)
    .map(([name]) => name);
}

/** `changed` holds the season's whole files after a change, and `onDisk` holds them as they were read. */
export function storedChanges(onDisk: FileTexts, changed: FileTexts, { isImport = false } = {}): StoredChanges {
  const privateNames = wholeFileNames(onDisk);
  const stored = renamed(onDisk, privateNames);
  const recorded = parseRecord(stored.get(recordFile));
  const known = parseRecord(stored.get(ignored(recordFile)));
  const elsewhere = new Set([...recorded].filter((entry) => !known.has(entry)));
  const skipped = isImport ? filesPrivateElsewhere(stored, changed, elsewhere) : [];
  const whole = new Map([...changed].filter(([name]) => !skipped.includes(name)));
  const hidesRows = privateNames.size > 0 || [...elsewhere].some((entry) => !entry.startsWith("call"));
  const { texts, notice } = withDetailsApart(stored, whole, hidesRows);
  const after = new Map([...stored, ...texts]);
  const forImports = [
    ...[...after].flatMap(([name, text]) => (hasMovedTextHere(after, name) ? textEntry(name, text) : [])),
    ...[...privateNames.values()].flatMap((name) => sessionEntries(after.get(name) ?? "")),
  ];
  const here = [
    ...(after.has(correctionsFileName) ? forImports : []),
    ...Object.values(detailsIn(after)).flatMap(({ call = "" }) => callEntries(call)),
  ];
  const record = [
    [recordFile, formatRecord([...elsewhere, ...here])],
    [ignored(recordFile), formatRecord(here)],
  ] as const;
  const paths = new Map([...privateNames].map(([path, name]) => [name, path]));
  return {
    texts: new Map([
      ...renamed(texts, paths),
      ...record.filter(([name, text]) => text !== withLineFeeds(stored.get(name) ?? "")),
    ]),
    notice: [notice, skipped.length > 0 ? skippedNotice : ""].filter(Boolean).join(" "),
  };
}

const skippedNotice =
  "Some sessions were not updated, because they have private text on another computer. To update them, copy that " +
  `computer’s ${membersOnlyFolder} folder here and import again.`;

/** `hidesRows` is set if the page may have private sessions, or text that is private on another computer. */
function withDetailsApart(stored: FileTexts, whole: FileTexts, hidesRows: boolean): StoredChanges {
  const changed = (texts: Iterable<readonly [string, string]>): FileTexts =>
    new Map([...texts].filter(([name, text]) => text !== stored.get(name)));
  const settings = fieldsOf(whole.get("season.md") ?? "");
  // Details that have once been kept out of Git do not return to it merely because the audience changes.
  if (settings.audience === "internal" && !hidesRows && ![...stored.keys()].some(isMembersOnly))
    return { texts: changed(whole), notice: "" };
  const before = detailsIn(stored);
  const rules = rulesFor(whole, settings, before);
  const was = wholeTexts(stored);
  const details = new Map(Object.entries(before));
  const own = new Map([...whole].filter(([name]) => !records.includes(name)));
  const moved: string[] = [];
  for (const [name, text] of [...own].filter(([each]) => isSeasonText(each))) {
    const [rest, entry] = splitFile(name, text, rules);
    const isSame = JSON.stringify(entry) === JSON.stringify(before[name] ?? {});
    const old = stored.get(name);
    const wasExposed = old !== undefined && splitFile(name, old, rules)[0] !== old;
    own.set(name, isSame && !wasExposed && text === was.get(name) ? (old ?? rest) : rest);
    if (wasExposed) moved.push(name);
    if (Object.keys(entry).length > 0) details.set(name, entry);
    else details.delete(name);
  }
  const isPagePrivate = rules.isPagePrivate || hidesRows || quotesMovedText(whole.get(pageFileName) ?? "", stored);
  if (isPagePrivate && stored.get(pageFileName)) moved.push(pageFileName);
  const isDetailsChanged = JSON.stringify([...details]) !== JSON.stringify(Object.entries(before));
  const texts = changed([
    ...(isDetailsChanged ? [[detailsFile, formatDetails(Object.fromEntries(details))] as const] : []),
    ...own,
    ...storedRecords(stored, whole, own, { ...rules, isPagePrivate }),
  ]);
  return { texts, notice: moved.length > 0 ? movedNotice : "" };
}

const movedNotice =
  `The season’s calls and its sheet’s extra columns have been moved to ${detailsFile} in its folder, which Git ` +
  "ignores. Give that file to the members who need it. Earlier commits still hold them.";

/** A page with private details is stored in the ignored folder, and only what publishing needs of it is committed. */
function storedRecords(stored: FileTexts, whole: FileTexts, own: FileTexts, { isPagePrivate, isPublic }: Rules) {
  const texts = records.flatMap((name) => (whole.has(name) ? [[name, whole.get(name) ?? ""] as const] : []));
  if (!isPagePrivate || !whole.has(pageFileName)) return texts;
  const { columns, publicColumns, year, dayFirst, place } = lastImport(whole).corrections;
  const lines = [...own].flatMap(([name, text]) => (isSeasonText(name) ? extractKeptLines(text) : []));
  const publicLines = [...new Set(lines.filter(isPublic))].toSorted();
  const committed = { ...noCorrections, columns, publicColumns, year, dayFirst, place, publicLines };
  return [
    ...texts.map(([name, text]) => [ignored(name), text] as const),
    ...(stored.has(pageFileName) ? [[pageFileName, ""] as const] : []),
    [correctionsFileName, writeCorrections(committed)] as const,
  ];
}
