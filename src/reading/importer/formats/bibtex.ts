// Splits a BibTeX or BibLaTeX file into entries, expanding @string macros and cross-references. Unlike the libraries
// that were measured, it reports each entry's lines, and one bad entry costs only that entry
// (see docs/contributing/internals.md).
import { LimitError, sessionsMax, tooManySessions } from "../limits";
import { latexToText } from "./latex";

interface BibtexEntry {
  readonly key: string;
  /** LaTeX, by lower-case field name. */
  readonly fields: ReadonlyMap<string, string>;
  /** Plain text, given names first. */
  readonly authors: readonly string[];
  /** The entry's lines, from `from` up to `to`. */
  readonly from: number;
  readonly to: number;
}

/** Macros that repeat each other can double a value's length on every line. */
const valueLengthMax = 100_000;
/** "@article{" at the start of a line, or after the previous entry's brace. */
const entryStart = /(?<=^[ \t]*|\}[ \t]*)@(\w+)\s*[{(]/gm;

/** Whether the text is a bibliography, and not a page that quotes an entry. BibTeX ignores text between entries. */
export function isBibtex(text: string): boolean {
  if (!/^[ \t]*@\w+\s*[{(]/m.test(text) || /^(?:```|~~~|<(?:pre|code|html)\b)/im.test(text)) return false;
  const prose = text.replace(/^[ \t]*(?:@\w+\s*[{(]|[\w-]+\s*=|[%}]).*/gm, "");
  return !/^(?:#+ |<\w)/m.test(text) || (!/\]\(|^\||<a /m.test(prose) && prose.length * 4 < text.length * 3);
}

/** An entry ends where the next begins, so an unbalanced brace cannot swallow the rest of the file. */
export function parseBibtex(text: string): readonly BibtexEntry[] {
  const starts = [...text.matchAll(entryStart)];
  // Proceedings that only lend their details to other entries are not sessions.
  if (starts.filter(([, type = ""]) => !/^(?:comment|preamble|string|proceedings)$/i.test(type)).length > sessionsMax)
    throw new LimitError(tooManySessions);
  const macros = new Map<string, string>();
  let line = 0;
  let offset = 0;
  const entries = starts.flatMap(({ 0: opening, 1: type = "", index }, nth) => {
    const body = text.slice(index + opening.length, starts[nth + 1]?.index).replace(/^[ \t]*%.*/gm, "");
    line += text.slice(offset, index).split("\n").length - 1;
    offset = index;
    if (/^(?:comment|preamble)$/i.test(type)) return [];
    const fields = fieldsOf(body, macros);
    if (/^string$/i.test(type)) {
      for (const [name, value] of fields) macros.set(name, value);
      return [];
    }
    const key = body.slice(0, body.indexOf(",")).trim();
    return [{ key, fields, from: line, to: line + body.trimEnd().split("\n").length }];
  });
  const byKey = new Map(entries.map((entry) => [entry.key.toLowerCase(), entry]));
  const parentOf = ({ fields }: (typeof entries)[number]): (typeof entries)[number] | undefined =>
    fields.has("crossref") ? byKey.get(fields.get("crossref")?.trim().toLowerCase() ?? "") : undefined;
  const parents = new Set(entries.map(parentOf));
  return entries
    .filter((entry) => !parents.has(entry) || entry.fields.has("author"))
    .map((entry) => {
      const fields = new Map([...inherited(parentOf(entry)?.fields), ...entry.fields]);
      const names = splitOutsideBraces(fields.get("author") ?? fields.get("editor") ?? "", /\s+and\s+/i);
      return { key: entry.key, fields, authors: names.map(formatName), from: entry.from, to: entry.to };
    });
}

/** A paper takes its date and venue from its proceedings, but not their title or link. */
function inherited(parent: ReadonlyMap<string, string> = new Map()): readonly (readonly [string, string])[] {
  const venue = parent.get("booktitle") ?? (parent.has("journal") ? undefined : parent.get("title"));
  const shared = [...parent].filter(([name]) => /^(?:year|date|journal|publisher|author)$/.test(name));
  return venue === undefined ? shared : [...shared, ["booktitle", venue]];
}

/** Reorders "Holm, Ada" and "van Dam, Jr., Piet". */
function formatName(name: string): string {
  const [family = "", ...rest] = splitOutsideBraces(name, /(?<!\\),/);
  const parts = rest.length > 2 ? [name] : [rest.at(-1) ?? "", family, ...rest.slice(0, -1)];
  return latexToText(parts.join(" "));
}

/** Returns the index of the delimiter that closes the value opened at `start`. */
function closingIndex(body: string, start: number): number {
  let depth = 0;
  for (let at = start + 1; at < body.length; at++) {
    if (body[at] === "\\") at++;
    else if (depth === 0 && body[at] === (body[start] === "{" ? "}" : '"')) return at;
    else if (body[at] === "{") depth++;
    else if (body[at] === "}") depth--;
  }
  return body.length;
}

function fieldsOf(body: string, macros: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  const name = /([\w-]+)\s*=\s*/g;
  for (let found = name.exec(body); found !== null; found = name.exec(body)) {
    let value = "";
    let at = name.lastIndex;
    // A value is a chain of parts joined by "#".
    for (let joiner: string | undefined = ""; joiner !== undefined; joiner = /^\s*#\s*/.exec(body.slice(at))?.[0]) {
      at += joiner.length;
      const word = /^[^\s,#{}"()]*/.exec(body.slice(at))?.[0] ?? "";
      const end = word === "" ? closingIndex(body, at) : at + word.length - 1;
      value += word === "" ? body.slice(at + 1, end) : (macros.get(word.toLowerCase()) ?? word);
      at = end + 1;
      if (value.length > valueLengthMax)
        throw new LimitError(
          `The BibTeX value “${found[1]}” is longer than ${valueLengthMax.toLocaleString("en")} characters, which is the limit.`,
        );
    }
    fields.set((found[1] ?? "").toLowerCase(), value);
    name.lastIndex = at;
  }
  return fields;
}

/** Splits at a separator, except inside braces: "{Barnes and Noble}" is one author. */
function splitOutsideBraces(text: string, separator: RegExp): readonly string[] {
  const parts = [""];
  let depth = 0;
  for (const [at, token] of text.split(new RegExp(`([{}]|${separator.source})`, "i")).entries()) {
    depth += Number(token === "{") - Number(token === "}");
    if (depth === 0 && at % 2 === 1 && token !== "}") parts.push("");
    else parts[parts.length - 1] += token;
  }
  return parts;
}
