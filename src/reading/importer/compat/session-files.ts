// Converts a file that an earlier release wrote to today's form, so that it still merges with its page. Each conversion
// applies only where the merge base shows that today's importer would write the same content differently.
import type { Season } from "#reading/model/session";
import { allWordsOccurIn } from "#reading/words";
import { quoteYaml } from "#reading/yaml-string";
import { fenceKeptLines, keptLinesHeading, extractKeptLines } from "#reading/session/kept-lines";
import { fieldsOf, locationIn } from "#reading/season/members-only";
import { quoted, setField } from "#reading/session/edit-front-matter";
import { locationOf } from "../location";
import { extractMaterial } from "../material";
import { minutesHeading } from "../minutes";
import type { GroupPage } from "../page";
import { escapeAsParagraph } from "../paragraph";
import { readGroupPage } from "../read-page";
import { type LinkResolver, locationFields, seasonFiles } from "../session-files";
import { parentKey, splitIntoParts, type TextByKey, textByKey } from "../merge/file-parts";
import type { Listing } from "../merge/match-sessions";

type Conversion = (text: string, base: TextByKey) => string;

const keptKey = `section ${keptLinesHeading}`;
const minutesKey = `section ${minutesHeading}`;
const partsOf = (text: string): TextByKey => textByKey(splitIntoParts(text));

/** `before` is the merge base. */
export function upgradeFile(text: string, before: string): string {
  const conversions = [moveKeptFields, moveMaterial, moveMinutes, dropSettings, markOpenSlot, unescapePoints];
  const base = partsOf(before);
  return conversions.reduce((result, convert) => convert(result, base), text);
}

/** Returns the keys that the base has and the file lacks. */
function missingFrom(text: string, base: TextByKey, ...keys: readonly string[]): readonly string[] {
  const here = partsOf(text);
  return keys.filter((key) => base.has(key) && !here.has(key));
}

/** Replaces the unplaced lines, and adds `fields` to the front matter and a `section` above those lines. */
function rewrite(text: string, kept: readonly string[], fields: readonly string[], section = ""): string {
  const parts = splitIntoParts(text).flatMap(({ key, text: part }) => {
    if (key === "readings") return [...fields, part];
    if (key !== keptKey) return [part];
    // The user may have written below the fence.
    const rest = part.replace(fenceKeptLines(extractKeptLines(part)), () =>
      kept[0] === undefined ? "" : fenceKeptLines(kept),
    );
    return [section && `${section.trimEnd()}\n\n`, rest.trim() === `## ${keptLinesHeading}` ? "" : rest];
  });
  return `${parts.join("").trimEnd()}\n`;
}

/** The place, length and presenter used to be unplaced text. */
const moveKeptFields: Conversion = (text, base) => {
  const moved = missingFrom(text, base, "minutes", "where", "presenter");
  if (moved.length === 0) return text;
  const lines = extractKeptLines(text);
  const [session] = readGroupPage(`## Session 1: Kept\n\n${lines.join("\n")}`, "page").sessions;
  if (session === undefined || session.readings.length > 0 || session.groups.length > 0) return text;
  const { minutes, where, presenter, kept, record } = session;
  const fields = [
    ...(minutes !== undefined && moved.includes("minutes") ? [`minutes: ${minutes}\n`] : []),
    ...(where !== undefined && moved.includes("where")
      ? locationFields({ where, kept: [] }).map((line) => `${line}\n`)
      : []),
    ...(presenter !== undefined && moved.includes("presenter") ? [`presenter: ${quoteYaml(presenter)}\n`] : []),
  ];
  // Slides and minutes are left for the conversions that follow.
  const stays = (line: string): boolean =>
    kept.includes(line) || record.includes(line) || extractMaterial([line]).kept.length === 0;
  const rest = lines.filter(stays).join("\n").trim();
  return fields.length === 0 ? text : rewrite(text, rest === "" ? [] : rest.split("\n"), fields);
};

/** So were slides and recordings. */
const moveMaterial: Conversion = (text, base) => {
  const { kept, ...found } = extractMaterial(extractKeptLines(text));
  const keys = missingFrom(text, base, ...Object.keys(found));
  if (keys.length === 0) return text;
  const fields = Object.entries(found).flatMap(([key, url = ""]) =>
    keys.includes(key) ? `${key}: ${quoteYaml(url)}\n` : [],
  );
  return rewrite(text, kept, fields);
};

/** So were minutes, unless they became points, which stay points. */
const moveMinutes: Conversion = (text, base) => {
  const minutes = base.get(minutesKey) ?? "";
  const lines = extractKeptLines(text);
  if (missingFrom(text, base, minutesKey).length === 0) return text;
  const unplaced = extractKeptLines(base.get(keptKey) ?? "");
  const kept = lines.filter((line) => unplaced.includes(line) || !allWordsOccurIn(line, minutes));
  return kept.length === lines.length ? text : rewrite(text, kept, [], minutes);
};

/** A season's text used to include the settings of the page's front matter, such as "weight: 32". */
const dropSettings: Conversion = (text, base) => {
  const lines = extractKeptLines(text);
  const unplaced = extractKeptLines(base.get(keptKey) ?? "");
  const end = lines.findIndex((line) => unplaced.includes(line) || !/^(?:[a-z][\w-]*\s*[:=]|\s+\S)/.test(line));
  return base.has("number") || end === 0 || lines.length === 0
    ? text
    : rewrite(text, end < 0 ? [] : lines.slice(end), []);
};

/** An open slot used to be an ordinary session, named after its number. */
const markOpenSlot: Conversion = (text, base) => {
  const here = partsOf(text);
  const isUntouched = /^title: "Session \d+"/.test(here.get("title") ?? "") && here.get("readings")?.includes("[]");
  if (missingFrom(text, base, "openSlot").length === 0 || !isUntouched) return text;
  return rewrite(
    text.replace(/(?<=\n)title: [^\n]*\n/, () => base.get("title") ?? ""),
    extractKeptLines(text),
    ["openSlot: true\n"],
  );
};

/** A point that starts with a link or with emphasis used to be escaped, which showed its source. */
const unescapePoints: Conversion = (text, base) =>
  text.replace(/^(::: point (\S+).*\n)\\(.*)$/gm, (whole, header: string, id: string, line: string) =>
    escapeAsParagraph(line) === line && base.get(`point/${id}`)?.includes(`\n${line}\n`) === true
      ? header + line
      : whole,
  );

/** The call used to be in `where` or in an unplaced line. It moves only if one of the page's `versions` has one. */
export function withCallField(text: string, ...versions: readonly string[]): string {
  const { where, call } = locationIn(fieldsOf(text));
  if (call !== undefined || versions.every((version) => fieldsOf(version).call === undefined)) return text;
  const found = locationOf({ where, kept: extractKeptLines(text) });
  const changed = Object.entries(found).filter(([name, value]) => name === "call" || value !== where);
  return changed.reduce((result, [name, value]) => setField(name, quoted(value))(result), text);
}

/** Earlier releases dropped links to the group's own files, so a missing one was not deleted by the user. */
export const wasDropped = (key: string, file: TextByKey): boolean =>
  key.endsWith("/file") && file.has(`${parentKey({ key })}/id`);

/**
 * Returns what the last import wrote, by file name. Earlier releases dropped open slots, and numbered the sessions
 * without them, so a season that lacks a slot has its present numbers in the base and takes the page's.
 */
export function mergeBases(
  previous: GroupPage,
  season: Season | undefined,
  locate: LinkResolver,
  listed: Listing | undefined,
): ReadonlyMap<string, string> {
  const files = seasonFiles(previous, season, locate, listed);
  const numbers = new Map(season?.sessions.map(({ fileName, number }) => [fileName, number]));
  const lacksSlot = previous.sessions.some(
    ({ isOpenSlot }, at) => isOpenSlot && !numbers.has(files[at + 1]?.name ?? ""),
  );
  return new Map(
    files.map(({ name, text }) => [
      name,
      lacksSlot && numbers.has(name) ? text.replace(/^number:.*$/m, `number: ${numbers.get(name)}`) : text,
    ]),
  );
}
