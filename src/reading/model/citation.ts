// Formats a reading as a plain-text citation or a BibTeX entry.
import { collapseWhitespace, ellipsise, foldText, joinList, upperFirst } from "#base/text";
import type { Reading } from "./session";

/** "Lamport", "Ongaro and Ousterhout" or "Corbett et al.". The list may itself end with "et al.". */
export const shortAuthors = (authors: readonly string[]): string =>
  authors.length > 2 || authors.includes("et al.") ? `${authors[0]} et al.` : joinList(authors);

const particle = "(?:v[ao]n|de[lnr]?|della|d[aiu]|dos|l[ae]|te[nr])";
/** A capitalised particle at the start of a name, as in "Van Jacobson", is a given name. */
const surnamePattern = new RegExp(`(?:(?:^|(?<= ))${particle} |(?<= )(?:V[ao]n|De|Le) )*\\S+$`);

/** Returns "van Renesse" for "Robbert van Renesse" and for "van Renesse, Robbert". "gRPC Authors" stays whole. */
export const surnameOf = (name: string): string =>
  name === "et al." || /^[^,]+ (?:Authors|Team|Contributors)$/.test(name)
    ? name
    : (surnamePattern.exec(collapseWhitespace(name.replace(/,.*/s, "")))?.[0] ?? "");

const titleLengthMax = 40;

/** Returns the part of a title before its subtitle. */
export const mainTitle = (title: string): string => title.split(/:\s/)[0] ?? title;

/** Returns "Ongaro and Ousterhout 2014", or the start of the title if the authors are unknown. */
export function sourceName({ authors, year, title, book }: Reading): string {
  const name =
    authors.length === 0
      ? ellipsise(mainTitle(book?.title || title), titleLengthMax)
      : shortAuthors(authors.map(surnameOf));
  return collapseWhitespace(`${name} ${year ?? ""}`);
}

/** "Corbett, et al. (2012). Spanner: Google's Globally-Distributed Database. OSDI 2012. https://…" */
export function formatPlainCitation(reading: Reading): string {
  const { title, link, book } = reading;
  const venue = reading.venue ?? (book && !title.includes(book.title) ? book.title : undefined);
  const year = reading.year === undefined ? "" : ` (${reading.year})`;
  const authors = reading.authors.join(", ");
  const sentences = [...(authors === "" ? [title + year] : [authors + year, title]), venue, link];
  return sentences
    .flatMap((text) => (text === undefined ? [] : [/[.!?]$/.test(text) || text === reading.link ? text : `${text}.`]))
    .join(" ");
}

/** Returns the reader's own key for a standalone paper, or else one such as "khandelwal2022jiffy". */
export function citationKey({ id, citekey, authors: [author = ""], year, title }: Reading): string {
  if (citekey !== undefined) return citekey;
  const wordsOf = (text: string): readonly string[] => foldText(text).match(/[a-z\d]+/g) ?? [];
  const surname = wordsOf((author.split(",")[0] ?? "").replaceAll(/['’-]/g, "")).at(-1);
  const word = wordsOf(title).find((each) => !/^(?:an?|the|on|in|of|to|towards?)$/.test(each));
  return surname === undefined ? id : `${surname}${year ?? ""}${word ?? ""}`;
}

/** Formats such papers, with distinct keys. */
export function formatOwnBibtex(readings: readonly Reading[]): string {
  const keys = readings.map(citationKey);
  const entries = readings.map((reading, at) => {
    const earlier = keys.slice(0, at).filter((key) => key === keys[at]).length;
    return formatBibtex({ ...reading, id: `${keys[at]}${earlier === 0 ? "" : `-${earlier + 1}`}` });
  });
  return entries.join("\n");
}

/** Returns a BibTeX entry. "et al." becomes "others". */
export function formatBibtex(reading: Reading): string {
  const { type, container, volume, number, pages } = inferPublication(reading);
  const doi = doiIn(reading.link ?? "");
  const fields: readonly (readonly [string, string | undefined])[] = [
    ["author", reading.authors.map(bibtexAuthor).join(" and ") || undefined],
    ["title", `{${escapeLatex(reading.title)}}`],
    ["year", reading.year === undefined ? undefined : String(reading.year)],
    [containerField[type], container === "" ? undefined : escapeLatex(container)],
    ["volume", volume],
    ["number", number],
    ["pages", pages],
    ["doi", doi === undefined ? undefined : escapeUrl(doi)],
    ["url", reading.link === undefined ? undefined : escapeUrl(reading.link)],
    ["note", reading.note === undefined ? undefined : escapeLatex(reading.note)],
  ];
  const lines = fields.flatMap(([name, value]) => (value === undefined ? [] : [`  ${name} = {${value}}`]));
  return `@${type}{${reading.id},\n${lines.join(",\n")}\n}\n`;
}

/** Extracts a DOI. Publishers' URLs may continue after it and may escape some of its characters. */
export function doiIn(link: string): string | undefined {
  const found = /\b10\.\d{4,9}(?:\/|%2f)[^\s?#&]+/i
    .exec(link)?.[0]
    .replace(/\/?\.?(?:pdf|epdf|full|html|abstract)$/i, "");
  return found?.replace(/%[0-7][\da-f]/gi, decodeURIComponent);
}

const containerField = {
  article: "journal",
  inproceedings: "booktitle",
  inbook: "booktitle",
  misc: "howpublished",
} as const;

interface Publication {
  readonly type: keyof typeof containerField;
  /** The journal, the proceedings or the book. */
  readonly container: string;
  readonly volume?: string | undefined;
  readonly number?: string | undefined;
  readonly pages?: string | undefined;
}

const journalPattern =
  /\b(?:journal|transactions|communications of|letters|review|magazine|annals|bulletin|acta|quarterly|CACM|TOCS|TOPLAS|TODS|JACM)\b|^(?:Nature|Science)\b/i;
const conferencePattern = /\b(?:proceedings|proc\.|conference|symposium|workshop|congress)/i;
/** Matches "OSDI 2012" or "SOSP '07". */
const venueAcronymPattern = /^(?:In:?\s+)?[A-Z][A-Za-z]*[A-Z][\w/-]*\s*['’]?\d{2,4}\b/;

/** Matches a trailing "21(7)" or "vol. 16, no. 2 (1998)". */
const volumeAndNumber = new RegExp(
  [
    /[\s,]+(?:vol(?:ume|\.)?\s*)?(\d{1,4})\s*(?:\(|,?\s*(?:no|issue|number)\.?\s*)(\d{1,4})\)?/,
    /(?=[\s.,:;]*(?:\(?\d{4}\)?[\s.,:;]*)?$)/,
  ]
    .map(({ source }) => source)
    .join(""),
  "i",
);

/**
 * Infers the publication type from the venue. Infers nothing unless the venue indicates a journal, conference or book.
 */
function inferPublication({ kind, venue = "", year }: Reading): Publication {
  if (kind !== "paper") return { type: "misc", container: venue || upperFirst(kind) };
  const range = /(?:^|[\s,.:;(])(?:pp?\.?\s*)?(\d{1,5})\s*[-–—]{1,2}\s*(\d{1,5})\)?[.,]?\s*$/.exec(venue);
  const pages = range === null ? undefined : `${range[1]}--${range[2]}`;
  const before = range === null ? venue : venue.slice(0, range.index);
  const issue = volumeAndNumber.exec(before);
  const rest = issue === null ? before : before.slice(0, issue.index);
  const type =
    issue !== null || (journalPattern.test(venue) && !conferencePattern.test(venue))
      ? "article"
      : conferencePattern.test(venue) || venueAcronymPattern.test(venue)
        ? "inproceedings"
        : pages === undefined
          ? "misc"
          : "inbook";
  // The year has its own field, but is kept where it is part of a conference's name.
  const dated =
    type === "inproceedings" || year === undefined
      ? rest
      : rest.replace(new RegExp(`[\\s.,(]+${year}\\)?[\\s.,:;]*$`), "");
  const container = pages === undefined && issue === null && dated === rest ? venue : dated.replace(/[\s.,:;]+$/, "");
  const [, volume, number] = issue ?? [];
  return { type, container, volume, number, pages };
}

const corporateAuthorPattern = new RegExp(
  `\\b(?:${[
    "authors?",
    "contributors",
    "developers",
    "team",
    "group",
    "project",
    "foundation",
    "consortium",
    "committee",
    "community",
    "radio",
    "inc",
    "ltd",
    "gmbh",
    "labs?",
    "university",
    "institute",
  ].join("|")})\\b`,
  "i",
);

/** BibTeX splits names into first and last, so a corporate author such as "gRPC Authors" needs braces. */
function bibtexAuthor(name: string): string {
  if (/^et al\.?$/i.test(name)) return "others";
  const isReversed = /^[^,]+,\s+\p{Lu}[^,]*$/u.test(name); // "Bender, Emily M.", which BibTeX accepts
  const isNotOnePerson = /^\p{Ll}+\p{Lu}|\d|[&/]|\s(?:and|with)\s/u.test(name) || (name.includes(",") && !isReversed);
  const isCorporate = corporateAuthorPattern.test(name) || isNotOnePerson;
  return isCorporate ? `{${escapeLatex(name)}}` : escapeLatex(name);
}

// BibTeX balances braces even after a backslash, so braces are written as named commands.
const latexEscapes: Readonly<Record<string, string>> = {
  "\\": "\\textbackslash{}",
  "{": "\\textbraceleft{}",
  "}": "\\textbraceright{}",
  "&": "\\&",
  "%": "\\%",
  $: "\\$",
  "#": "\\#",
  _: "\\_",
  "~": "\\textasciitilde{}",
  "^": "\\textasciicircum{}",
};

function escapeLatex(text: string): string {
  return collapseWhitespace(text.replace(/[\\{}&%$#_~^]/g, (character) => latexEscapes[character] ?? ""));
}

/** URLs are verbatim, including percent signs. Only braces could end the field early. */
function escapeUrl(link: string): string {
  return link.replace(/[{}\\]/g, encodeURIComponent);
}
