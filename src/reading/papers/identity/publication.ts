// Guesses where and when a paper appeared, from the notices that publishers print on its first pages.
import { joinLines, type PaperLine } from "../text/lines";

export interface Publication {
  /** Absent for a paper. */
  readonly kind?: "article" | undefined;
  readonly year?: number | undefined;
  readonly venue?: string | undefined;
  /** The URL of its DOI, or else of the publisher's page. */
  readonly link?: string | undefined;
}

const year = String.raw`(?:19[5-9]|20[0-4])\d`;
const month = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\\.?";
/** "SOSP’03, October 19–22" or "(USENIX ATC ’13)". */
const conferencePattern = new RegExp(
  String.raw`(?:^|\()((?:USENIX )?[A-Z][A-Za-z/]*[A-Z][a-z]{0,3}) ?(?:['’‘] ?(\d\d)|(${year}))(?:\)|[,:]? (?:${month}|\d)|: )`,
);
const journalPattern = new RegExp(
  String.raw`^(?:\d+ )?((?:(?:ACM|IEEE\S*) Transactions on|Journal of|Communications of|Proceedings of) [\p{L} &-]+?),? (?:Vol\b|\d+ \().*?\b(${year})\b`,
  "iu",
);
/** Notices that span several lines: USENIX's cover sheet, PVLDB's reference format and a proceedings footnote. */
const noticePatterns = [
  String.raw`included in the Proceedings of (?:the )?(.{10,120}?)\.? ${month} \d.{0,20}?, (${year})`,
  String.raw`(?:Published|Appears) in (?:the )?Proceedings of (?:the )?(.{3,100}?),? (${year})\b`,
  String.raw`\b(PVLDB),? \d+ ?\(\d+\) ?:.{0,20}?, (${year})`,
  String.raw`Proceedings of the (VLDB Endowment), Vol.{0,60}?\b(${year})\b`,
  String.raw`Proceedings of the \d+ ?(?:st|nd|rd|th) ([A-Z][A-Za-z ]{5,80}?) ?,.{0,50}?\b(${year})\. Copyright`,
].map((source) => new RegExp(source));
/** "ACM Reference Format: A. Author. 2025. Title." */
const acmReference = new RegExp(String.raw`ACM Reference [Ff]ormat:.{0,400}?\. (${year})\. `);
const usenixLink = /https:\/\/www\.usenix\.org\/conference\/\S*\/presentation\/[\w-]+/;
const datePatterns = [
  `(?:©|Copyright) ?(?:c ?©? ?)?(${year})\\b`,
  `^(?:\\d\\d? )?${month} (?:\\d\\d?, )?(${year})$`,
].map((source) => new RegExp(source));

/** "arXiv:2311.04934v2 [cs.CL] 25 Apr 2024", printed along the first page's edge. */
const arxivStamp = new RegExp(String.raw`arXiv:\s?(\S+?)v\d+ ?\[[\w.-]+\] ?\d\d? ${month} (${year})`);
const usenixFooter = new RegExp(
  String.raw`(?:(${year})|(\d\d?) ?(?:st|nd|rd|th)) (USENIX (?:Annual Technical Conference|Security Symposium|(?:Symposium|Conference) on [A-Za-z ]+?(?:Implementation|Technologies)))`,
);
/** The footers of these series give only the meeting's number, from which its year follows. */
const usenixYears: readonly (readonly [name: RegExp, yearOf: (number: number) => number])[] = [
  [/Networked Systems/, (number) => 2003 + number],
  [/Operating Systems/, (number) => (number < 14 ? 1992 + 2 * number : 2006 + number) + Number(number === 3)],
  [/File and Storage/, (number) => (number < 5 ? 2001 : 2002) + number],
  [/Security/, (number) => 1991 + number],
];

/**
 * Reads the title page and what precedes it, then the running heads and footers of any page, and then arXiv's stamp,
 * which dates only that upload. `sideways` is the first page's rotated text, which lines omit.
 */
export function publicationOf(
  front: readonly PaperLine[],
  pages: readonly (readonly PaperLine[])[],
  sideways: string,
): Publication {
  const edges = pages.flatMap((page) => {
    const fromTop = page.toSorted((one, other) => other.top - one.top);
    const top = fromTop[0]?.top ?? 0;
    const bottom = fromTop.at(-1)?.top ?? 0;
    return fromTop.filter((line) => top - line.top < line.height || line.top - bottom < line.height);
  });
  const [, stated, number, series] = usenixFooter.exec(joinLines(edges)) ?? [];
  const usenixYear = Number(stated ?? usenixYears.find(([name]) => name.test(series ?? ""))?.[1](Number(number)));
  const running = usenixYear > 0 ? { year: usenixYear, venue: series } : publicationIn(edges);
  const [, id, uploaded] = arxivStamp.exec(sideways) ?? [];
  const preprint = id && { year: Number(uploaded), venue: "arXiv", link: `https://arxiv.org/abs/${id}` };
  return { ...preprint, ...(running.venue !== undefined && running), ...publicationIn(front) };
}

/** Omits whatever the lines do not state. A date in running text, or a file's creation date, is no evidence. */
export function publicationIn(lines: readonly PaperLine[]): Publication {
  const first = (pattern: RegExp): readonly (string | undefined)[] =>
    lines.map((line) => pattern.exec(line.text)).find((match) => match !== null) ?? [];
  const [, conference, shortYear, fullYear] = first(conferencePattern);
  const text = joinLines(lines);
  const [, journal, journalYear] =
    noticePatterns.map((pattern) => pattern.exec(text)).find(Boolean) ?? first(journalPattern);
  const conferenceYear = shortYear === undefined ? fullYear : `${Number(shortYear) < 50 ? 20 : 19}${shortYear}`;
  const printedYear =
    conferenceYear ??
    journalYear ??
    datePatterns.map((pattern) => first(pattern)[1]).find(Boolean) ??
    acmReference.exec(text)?.[1];
  const venue = conference === undefined ? journal : `${conference} ${conferenceYear ?? ""}`;
  // Templates carry a placeholder DOI: repeated letters, or words in brackets.
  const [, doi] = first(/\bdoi\b.{0,12}?\b(10\.\d{4,9}\/(?![([<]|\S*(?:nnnn|xxxx))\S*[a-z\d])\.?(?: |$)/i);
  const link = doi === undefined ? usenixLink.exec(text)?.[0] : `https://doi.org/${doi}`;
  return {
    ...(printedYear === undefined ? {} : { year: Number(printedYear) }),
    ...(venue === undefined ? {} : { venue }),
    ...(link === undefined ? {} : { link }),
  };
}
