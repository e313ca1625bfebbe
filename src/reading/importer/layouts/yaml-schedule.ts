// Reads the YAML or JSON data files of static site generators. Each list of entries is read as a table.
import { isMap, isScalar, isSeq, LineCounter, parseDocument, type YAMLMap, type YAMLSeq } from "yaml";
import { indentOf } from "#base/text";
import type { PageBuilder } from "../builders";
import { escapeLinkTarget } from "../text/links";
import { valueToMarkdown } from "../text/markdown";
import { inferColumns, isScheduleTable, type SourceTable } from "./columns";
import { readTable } from "./rows";

/** A key and its quoted value, which may span lines. */
const quoted = /^([ -]*\w[\w-]*: +)(?:"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*')(?= *(?: #.*)?$)/gm;

/** The keys of what a site shows beside a name or a link. */
const decoration = /^(?:photo|image|img|picture|avatar|icon|logo)(?:[_-]?(?:url|path))?$/i;

/** Reads the lines from `from` up to `to`, and returns whether they held a schedule. */
export function readYamlSchedule(page: PageBuilder, from: number, to: number, allowsUndated: boolean): boolean {
  const lines = page.lines.slice(from, to);
  const first = lines.find((line) => !/^\s*(?:#.*|-{3})?$/.test(line)) ?? "";
  // Markdown often parses as YAML too, so only a file that starts like a data file is reported as broken.
  const isData =
    /^\s*(?:(?:-\s+)?[a-z][\w-]*:(?:\s|$)|-\s*$|- \{(?!.*\]\()|- \[(?![ xX]?\])[^\]]*(?:\]\s*)?$|\{\s*(?:"|$)|\[\s*(?:\{|$))/.test(
      first,
    );
  if (!isData && (!/^\s*(?:-\s+)?[\w -]+:/.test(first) || lines.some((line) => /^##|\*\*/.test(line)))) return false;
  const lineCounter = new LineCounter();
  // Some site generators let a quoted value continue without the indentation that the specification requires.
  const yaml = lines.join("\n").replace(quoted, (all, key: string) => all.replaceAll("\n", "\n".padEnd(key.length)));
  // The failsafe schema keeps dates such as 13.10 and rooms such as 0070 as they were written.
  // `prettyErrors` would scan a long line again for each of its errors.
  const options = { schema: "failsafe", uniqueKeys: false, prettyErrors: false, lineCounter };
  const { contents, errors } = parseDocument(yaml, options);
  const [error] = errors;
  if (error && isData && from === 0) {
    const { line, col } = lineCounter.linePos(error.pos[0]);
    page.failure = `The file is not valid YAML or JSON. ${error.message} at line ${line}, column ${col}.`;
  }
  if (error) return false;
  const lineOf = (offset: number): number => from + lineCounter.linePos(offset).line - 1;
  const isWanted = (table: SourceTable): boolean =>
    isScheduleTable(inferColumns(table, page.corrections), allowsUndated && isData);
  const tables = tablesIn(contents, { lineOf, isWanted, page });
  let at = from;
  for (const table of tables) {
    for (; at < table.line; at++) readOutside(page, at, tables.length > 1);
    readTable(page, table, true);
    at = table.rows.at(-1)?.to ?? at;
  }
  if (tables.length > 0) for (; at < to; at++) readOutside(page, at, tables.length > 1);
  return tables.length > 0;
}

/** Lines between the lists may give the title of the season, or the year of a term. */
function readOutside(page: PageBuilder, at: number, hasTerms: boolean): void {
  const [, key = "", value] = /^\s*(?:-\s+)?"?([\w-]+)"?:\s*["']?(.*?)["']?,?\s*$/.exec(page.line(at)) ?? [];
  const isTerm =
    (hasTerms || /^(?:term|semester|season|year|quarter)$/i.test(key)) && /(?:19|20)\d{2}/.test(value ?? "");
  if (key === "title" && page.title === "" && indentOf(page.line(at)) === 0 && !page.line(at).startsWith("-"))
    page.title = value ?? "";
  else if (isTerm && !/https?:/.test(value ?? "")) page.noteYear(value ?? "");
  else if (/[\p{L}\p{N}]/u.test(value ?? page.line(at))) return page.keep(at);
  page.cells.set(at, []);
}

type Entry = YAMLMap | YAMLSeq;
type Search = { lineOf: (offset: number) => number; isWanted: (table: SourceTable) => boolean; page: PageBuilder };

/** Returns the innermost lists that have dates, or else the outermost that pass `isWanted`. */
function tablesIn(node: unknown, search: Search): readonly SourceTable[] {
  const { lineOf, isWanted, page } = search;
  if (isMap(node)) return node.items.flatMap(({ value }) => tablesIn(value, search));
  if (!isSeq(node)) return [];
  const inner = node.items.flatMap((item) => (isMap(item) ? tablesIn(item, search) : []));
  if (inner.some(({ names }) => names.some((name) => /date|when|day/i.test(name)))) return inner;
  const entries = node.items.filter((item): item is Entry => isMap(item) || isSeq(item));
  const fields = entries.map(fieldsOf);
  const names = [...new Set(fields.flatMap((each) => [...each.keys()]))];
  const rows = entries.map(({ range }, at) => {
    const [start = 0, end = 0] = range ?? [];
    const from = lineOf(start) - (page.line(lineOf(start) - 1).trim() === "-" ? 1 : 0);
    return { cells: names.map((name) => fields[at]?.get(name) ?? ""), from, to: lineOf(Math.max(start, end - 1)) + 1 };
  });
  const table = { line: rows[0]?.from ?? 0, names, rows, isData: true };
  return fields.some(({ size }) => size > 1) && isWanted(table) ? [table] : inner;
}

function fieldsOf(entry: Entry): ReadonlyMap<string, string> {
  if (isMap(entry)) return new Map(entry.items.map(({ key, value }) => [textOf(key), textOf(value)]));
  return new Map(entry.items.map((item, at) => [`Column ${at + 1}`, textOf(item)]));
}

/** Writes a value as a table cell: a list has one item per line, and an object with a name and a URL is a link. */
function textOf(value: unknown): string {
  if (isScalar(value)) {
    const text = String(value.value).replace(/^(?:null|~)$/, "");
    return valueToMarkdown(text.replace(/\n(?=\s*[-*] |\s*\n\s*\S)/g, "<br>").replace(/\s+/g, " ")).trim();
  }
  if (isSeq(value)) return value.items.map(textOf).join("\n");
  if (!isMap(value)) return "";
  const fields = [...fieldsOf(value)].filter(([, text]) => text !== "");
  const [name, link] = [/^(?:name|title|text|label|paper)$/i, /^(?:link|url|href|pdf)$/i].map((key) =>
    fields.find(([each]) => key.test(each)),
  );
  const others = fields.filter((field) => field !== name && field !== link && !decoration.test(field[0]));
  if (name === undefined) return fields.map(([key, text]) => `${key}: ${text}`).join("\n");
  const details = others.map(([key, text]) => {
    if (/^(?:true|yes)$/.test(text)) return `(${key})`;
    return /^https?:/.test(text) ? `[${key}](${text})` : text.replaceAll("\n", ", ").replace(/^false$/, "");
  });
  const title = link === undefined ? name[1] : `[${name[1]}](${escapeLinkTarget(link[1])})`;
  return `${title} ${details.filter(Boolean).join(", ")}`.trim();
}
