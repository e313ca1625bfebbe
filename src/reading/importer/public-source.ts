// Leaves a schedule's private rows out of an import. Any other private text stops it, because the importer spreads a
// page over many fields and files, where the mark would be parted from the text.
import { splitIntoLines } from "#reading/markdown/block-model";
import type { LineDoubt } from "#reading/model/doubt";
import { describeDoubt, findDoubts } from "#reading/publishing/gate";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { mayBePrivateFile } from "#reading/publishing/private-files";
import { rangeTag } from "#reading/publishing/wide-marks";
import type { GroupPage } from "./page";
import { readGroupPage } from "./read-page";

export interface PublicSource {
  readonly text: string;
  /** The number of lines that were left out. */
  readonly privateLines: number;
}

/** Throws, naming `file` and the line, if private text is anywhere but in a row. */
export function publicSource(written: string, file: string): PublicSource {
  const lines = splitIntoLines(written);
  const count = (some: readonly string[]): number => some.filter((line) => line.trim() !== "").length;
  // In Jekyll's themes, "share: false" only hides the buttons for social media.
  const isPrivate = mayBePrivateFile(written.replace(/^(?:share|builder|published):.*/gm, ""));
  if (!isPrivate && !hasPrivateTag(written) && !/%%|<!--/.test(written)) return { text: written, privateLines: 0 };
  const json = withoutPrivateElements(written);
  if (json) return json;
  if (isPrivate) return { text: "", privateLines: count(lines) };
  const page = readGroupPage(written, "");
  const isSheet = !page.importReport.some(({ isProse }) => isProse) && !/^\s*[{[<]/.test(written);
  const marks = findMarks(written, isSheet);
  // Any tag may be one end of a range.
  const tagged = rangeTag.test(written) ? [] : marks.flatMap(({ line, kind }) => (kind === "tag" ? line : []));
  const rows = isSheet ? entriesOf(page) : tableRowsOf(lines);
  const omitted = new Set(rows.filter((row) => row.some((line) => tagged.includes(line))).flat());
  const stops = marks.filter(({ line }) => !omitted.has(line)).map((mark) => describeDoubt(file, mark));
  if (stops.length > 0) throw new Error([...stops, advice].join("\n"));
  const privateLines = count(lines.filter((_, at) => omitted.has(at)));
  return { text: privateLines === 0 ? written : lines.filter((_, at) => !omitted.has(at)).join("\n"), privateLines };
}

const advice =
  "Nothing was imported. Only a tagged row is left out, so take any other private text out of the schedule.";

/**
 * Web pages are full of comments, which the importer skips, so one counts only if it may mark the text around it. In
 * BibTeX, "%%" starts a line's comment. Guesses are left to the files that the import writes.
 */
function findMarks(written: string, isSheet: boolean): readonly LineDoubt[] {
  const lines = splitIntoLines(written);
  const isMark = (line = ""): boolean =>
    (isSheet ? /(?<!%)%%[^%]+%%(?!%)/ : /%%/).test(line) ||
    /<!--[^>]*(?:\bprivate\b|confidential|(?:not|n['’]t) publish)/i.test(line);
  return findDoubts(written).filter(({ line, kind }) => kind === "tag" || (kind === "comment" && isMark(lines[line])));
}

/** Returns the lines of each row or entry. A tag in a header is meant for more than that, so such a table has none. */
function entriesOf({ text, sources, cancelled, tables, importReport }: GroupPage): readonly (readonly number[])[] {
  if (tables.some(({ columns }) => columns.some(({ name }) => hasPrivateTag(name)))) return [];
  return [
    ...[...sources, ...cancelled].map(({ lines }) => lines.map((at) => importReport[at]?.source ?? at)),
    ...splitIntoLines(text).map((_, at) => [at]),
  ];
}

/** Returns the rows of a page's Markdown tables, without their headers. */
const tableRowsOf = (lines: readonly string[]): readonly (readonly number[])[] =>
  lines.flatMap((line, at) => (/^\s*\|/.test(line) && /^\s*\|/.test(lines[at - 1] ?? "") ? [[at]] : []));

/** Leaves out the tagged elements of a JSON file's lists, each of which counts as a line, if that leaves no mark. */
function withoutPrivateElements(written: string): PublicSource | undefined {
  let privateLines = 0;
  const filter = (_: string, value: unknown): unknown => {
    if (!Array.isArray(value)) return value;
    const kept = value.filter((element) => !hasPrivateTag(JSON.stringify(element)));
    privateLines += value.length - kept.length;
    return kept;
  };
  try {
    const text = JSON.stringify(JSON.parse(written.trim(), filter), undefined, 2);
    return privateLines > 0 && findMarks(text, true).length === 0 ? { text, privateLines } : undefined;
  } catch {
    return undefined;
  }
}
