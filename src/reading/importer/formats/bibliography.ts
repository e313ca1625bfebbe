// Reads BibTeX, RIS, CSL JSON and Zotero's CSV. Each reference becomes an undated session with one reading.
import { isObject } from "#base/json";
import { lettersAndDigits } from "#base/text";
import { firstNameFirst, lastYearInText } from "../citations/citation";
import { findPaperId } from "../citations/identifiers";
import type { PageBuilder } from "../builders";
import { parseDelimitedRows } from "../layouts/spreadsheet";
import { isWebUrl } from "../text/links";
import { valueToMarkdown } from "../text/markdown";
import { withoutEmphasis } from "../text/plain";
import { isBibtex, parseBibtex } from "./bibtex";
import { crossrefToText, withoutMathMl } from "./crossref-markup";
import { entryLineRanges, tryParseJson } from "./json-ranges";
import { hasLatex, latexToText, latexToUrl } from "./latex";
import { addScheduleSession } from "./schedule-json";
import type { ScheduleReading } from "./schedule-schema";

/** A reference in the terms that all four formats share. Missing fields are empty. */
interface Reference {
  readonly title: string;
  /** Either "Given Family" or "Family, Given". */
  readonly authors: readonly string[];
  readonly date: string;
  readonly venue: string;
  readonly doi: string;
  readonly url: string;
  /** The citation key. */
  readonly key?: string;
  readonly tags?: readonly string[];
  /** The paths of attached files. */
  readonly files?: readonly string[];
}

interface Located extends Reference {
  readonly from: number;
  readonly to: number;
  readonly warning?: string | undefined;
}

/** Returns undefined if the lines are in none of the four formats. */
export const parseBibliography = (lines: readonly string[]): readonly Located[] | undefined =>
  fromBibtex(lines) ?? fromRis(lines) ?? fromCslJson(lines) ?? fromZotero(lines);

/** Returns whether the page is a bibliography. */
export function readBibliography(page: PageBuilder): boolean {
  const references = parseBibliography(page.lines);
  if (references === undefined) return false;
  page.isVerbatim = true;
  if (references.length === 0) page.failure = "The bibliography has no entries.";
  for (const { from, to, warning, ...reference } of references) {
    const reading = referenceToReading(reference);
    if (page.roleOf(from) === "text") continue;
    const session = addScheduleSession(page, { readings: reading.title === "" ? [] : [reading] }, from, to);
    session.warning = reference.title === "" ? "This entry has no title." : warning;
  }
  return true;
}

/** Keeps the reference's own URL, and links to its DOI only if it has none. */
export function referenceToReading({ title, authors, date, venue, doi, url }: Reference): ScheduleReading {
  const plain = (text: string): string =>
    withoutEmphasis(valueToMarkdown(withoutMathMl(text)))
      .replace(/<\/?(?:su[bp]|scp?)>/g, "")
      .replace(/\s+/g, " ")
      .trim();
  const link = isWebUrl(url) ? url : findPaperId(doi)?.link;
  const names = authors
    .map((name) => (name === "others" ? "et al." : firstNameFirst(plain(name))))
    .filter((name) => name !== "");
  return {
    title: plain(title) || (link ?? ""),
    authors: names,
    year: lastYearInText(date.slice(0, 12)) ?? lastYearInText(date),
    venue: plain(venue) || undefined,
    link,
    kind: "paper",
  };
}

/** Returns a function that gives the first non-empty field among several names. */
const firstOf =
  (valueOf: (name: string) => string | undefined) =>
  (...names: readonly string[]): string =>
    names.map(valueOf).find(Boolean) ?? "";

function fromBibtex(lines: readonly string[]): readonly Located[] | undefined {
  const text = lines.join("\n");
  if (!isBibtex(text)) return undefined;
  return parseBibtex(text).map(({ key, fields, authors, from, to }) => {
    const raw = firstOf((name) => fields.get(name));
    const field = (...names: readonly string[]): string => latexToText(raw(...names));
    const venue = field("booktitle", "journal", "journaltitle", "school", "institution", "publisher");
    const preprint = findPaperId(`arXiv:${raw("eprint") || /arXiv:(\S+)/.exec(venue)?.[1]}`)?.link ?? "";
    // In a note, the URL ends at the brace that closes `\url{`, or else at a space.
    const [, braced, bare] =
      /\\url\s*\{((?:[^{}]|\{[^{}]*\})*)\}|(https?:\S*[^\s.,;])/.exec(`${raw("howpublished")} ${raw("note")}`) ?? [];
    const doi = latexToUrl(raw("doi"));
    const url = latexToUrl(raw("url")) || (findPaperId(doi) ? "" : latexToUrl(braced ?? bare ?? "") || preprint);
    const title = withSubtitle(field("title"), field("subtitle"));
    const isUnconverted = [title, venue, ...authors].some(hasLatex);
    const warning = isUnconverted ? "These entries contain LaTeX that could not be converted." : undefined;
    const tags = field("keywords").split(/[,;]/);
    const files = bibtexFiles(raw("file"));
    return { key, title, authors, date: field("year", "date"), venue, doi, url, tags, files, from, to, warning };
  });
}

/** Zotero and JabRef write "Title:path:type" for each file, and Better BibTeX just the path. Backslashes escape. */
function bibtexFiles(field: string): readonly string[] {
  return (field.match(/(?:\\.|[^\\;])+/g) ?? []).map((file) => {
    const [, path = file] = /^(?:\\.|[^\\:])*:(.+):[\w/+.-]*$/.exec(file.trim()) ?? [];
    return path.replaceAll(/\\([\\:;{}$])/g, "$1");
  });
}

function fromRis(lines: readonly string[]): readonly Located[] | undefined {
  const starts = lines.flatMap((line, at) => (/^TY {1,2}- /.test(line) ? [at] : []));
  if (starts.length === 0) return undefined;
  return starts.map((from, index) => {
    const to = starts[index + 1] ?? lines.length;
    // A line without a tag continues the one above.
    const record = lines
      .slice(from, to)
      .join("\n")
      .replace(/\n(?![A-Z][A-Z\d] {1,2}-)/g, " ");
    const all = (tag: string): readonly string[] =>
      [...record.matchAll(new RegExp(`^(?:${tag}) {1,2}- (.*)$`, "gm"))].map(([, value = ""]) => value.trim());
    const field = firstOf((tag) => all(tag)[0]);
    const venue = field("T2", "JF", "JO", "BT", "JA", "PB");
    return {
      title: field("TI", "T1", "BT"),
      authors: all("AU|A1"),
      date: field("PY", "Y1", "DA"),
      venue,
      doi: field("DO"),
      url: field("UR", "L1"),
      tags: all("KW"),
      files: all("L1"),
      from,
      to,
    };
  });
}

/** CSL JSON is also what doi.org returns. Crossref wraps some strings in lists. */
export function parseCslReference(item: Readonly<Record<string, unknown>>): Reference {
  const text = (value: unknown): string | undefined =>
    [value].flat().find((each): each is string => typeof each === "string");
  const field = firstOf((name) => text(item[name]));
  const authors = [item["author"]]
    .flat()
    .filter(isObject)
    .map((name) => {
      const parts = ["given", "dropping-particle", "non-dropping-particle", "family"].map((part) => text(name[part]));
      return text(name["literal"] ?? name["name"]) ?? parts.filter(Boolean).join(" ");
    });
  const title = withSubtitle(crossrefToText(field("title")), crossrefToText(field("subtitle")));
  const date = /\d{4}/.exec(JSON.stringify(item["issued"] ?? ""))?.[0] ?? "";
  return {
    title,
    authors,
    date,
    venue: crossrefToText(field("container-title", "event-title", "event", "publisher")),
    key: field("citation-key"),
    doi: field("DOI"),
    url: field("URL"),
    tags: field("keyword").split(/[,;]/),
  };
}

function fromCslJson(lines: readonly string[]): readonly Located[] | undefined {
  const text = lines.join("\n");
  const { data } = /^\s*[[{]/.test(text) ? tryParseJson(text) : {};
  const items = [isObject(data) ? (data["items"] ?? data) : data].flat().filter(isObject);
  const isCsl = (item: (typeof items)[number]): boolean =>
    "type" in item && !("date" in item) && ["id", "issued", "DOI"].some((key) => key in item);
  if (items.length === 0 || !items.every(isCsl)) return undefined;
  const ranges = entryLineRanges(text, "items");
  return items.map((item, at) => ({
    ...parseCslReference(item),
    from: ranges[at]?.[0] ?? 0,
    to: ranges[at]?.[1] ?? lines.length,
  }));
}

function fromZotero(lines: readonly string[]): readonly Located[] | undefined {
  if (!/Item Type/.test(lines[0] ?? "") || !/Publication (?:Year|Title)/.test(lines[0] ?? "")) return undefined;
  const [header, ...rows] = parseDelimitedRows(
    lines,
    /Item Type"?([;\t])/.exec(lines[0] ?? "")?.[1] ?? ",",
    "File Attachments",
  );
  return rows
    .filter(({ cells }) => cells.some(Boolean))
    .map(({ cells, from, to }) => {
      const field = firstOf((name) => cells[header?.cells.indexOf(name) ?? -1]);
      const venue = field("Publication Title", "Conference Name", "Publisher");
      return {
        title: field("Title"),
        authors: field("Author").split(";"),
        date: field("Publication Year", "Date"),
        venue,
        doi: field("DOI"),
        url: field("Url"),
        tags: field("Manual Tags").split(";"),
        // A file name may itself contain a semicolon.
        files: field("File Attachments").split(/;\s*(?=[/\\]|[a-z]:[/\\]|$)/i),
        from,
        to,
      };
    });
}

/** Some publishers repeat the subtitle in the title, or end the title in its colon. */
function withSubtitle(title: string, subtitle: string): string {
  if (lettersAndDigits(title).endsWith(lettersAndDigits(subtitle))) return title;
  if (title === "" || /[:?!]$/.test(title)) return `${title} ${subtitle}`.trim();
  return `${title}: ${subtitle}`;
}
