// Works out what a bibliography entry refers to: its title, its link, and whether it is one of the known papers.
import { foldText } from "#base/text";
import type { Reading } from "../../model/session";
import { joinLines, type PaperLine } from "../text/lines";
import type { PdfLink } from "../text/paper-text";

/** Matches the text that commonly follows an address. */
const afterAddress =
  /^(?:$|[([↑]|(?:19|20)\d\d[a-z]?(?:[.,]? |\.?$)|https?:|(?:accessed|retrieved|last|visited|online|arxiv|doi|url|isbn|issn)[ :;]|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.?,? \d)/i;

/** Joins the lines of an entry. An address that wraps gets no space and keeps its hyphen. */
export function appendEntryLine(text: string, next: string): string {
  const [word = ""] = next.split(" ");
  const tail = text.slice(text.lastIndexOf(" ") + 1);
  if (/^h(?:tt?p?s?)?$/.test(tail) && /^https?:/.test(tail + word)) return text + next;
  if (/(?:https?:|www\.).*\/-$/.test(tail)) return text.slice(0, -1) + next;
  const wraps =
    /https?:|www\.|\b10\.(?:\d{4}|$)/.test(tail) &&
    (!/[,;]$/.test(tail) || /^[\w,-]+\.(?:html?|pdf|php|asp)/.test(word)) &&
    (/[-_=?&#:~]$/.test(tail) ||
      (!afterAddress.test(next) &&
        (/^\.|[/_]|\w\.\w/.test(word) ||
          ((/^[a-z\d~]/.test(word) || !tail.endsWith(".")) && afterAddress.test(next.slice(word.length + 1))))));
  return wraps || /-\p{L}+-$/u.test(tail) || /^\p{L}-\p{Lu}\p{Ll}/u.test(text.slice(-2) + next)
    ? text + next
    : joinLines([{ text }, { text: next }]);
}

/** Returns the DOI, URL or arXiv record that an entry states. An address that may be incomplete is left out. */
export function linkInEntry(entry: string): string | undefined {
  const whole = (pattern: RegExp): string | undefined => {
    const match = pattern.exec(entry);
    if (!match) return undefined;
    const address = match[0];
    const rest = entry.slice(match.index + match[0].length + 1);
    const hasEnded =
      afterAddress.test(rest) || /[,;>]$/.test(address) || (address.endsWith(".") && /^\p{Lu}\p{L}*[ ,:]/u.test(rest));
    return hasEnded && !/[-_=?&:~]$/.test(address) ? address : undefined;
  };
  const doi = whole(/\b10\.\d{4,9}\/\S+/);
  const url = whole(/\b(?:https?:\/\/|www\.)[\w-]+\.\w\S*/)?.replace(/^www/, "https://www");
  const preprint = /\b(?:arXiv: ?|abs\/)(\d{4}\.\d{4,5})/i.exec(entry)?.[1];
  const link = doi ? `https://doi.org/${doi}` : (url ?? (preprint && `https://arxiv.org/abs/${preprint}`));
  return link
    ?.replaceAll(/[∼˜]/g, "~")
    .replaceAll("\\", "")
    .replace(link.includes("(") ? /[.,;]+$/ : /[.,;)>”"]+$/, "");
}

/** Prefers the PDF's own link to the printed address, which line breaks make ambiguous. */
export function linkOfEntry(
  { text, lines }: { readonly text: string; readonly lines: readonly PaperLine[] },
  links: readonly PdfLink[],
): string | undefined {
  const covers = (link: PdfLink, { page, left, right, top, height }: PaperLine): boolean =>
    link.page === page &&
    link.left < right &&
    link.right > left &&
    Math.abs((link.top + link.bottom) / 2 - (top - 0.7 * height)) < height / 2;
  const [own, continuation] = links.filter((link) => lines.some((line) => covers(link, line)));
  const printed = linkInEntry(text);
  // TeX sometimes leaves spaces or markup in a link.
  if (own && printed && /%20|\$/.test(own.url)) return printed;
  // Some publishers add links automatically, to the first line of an address only.
  return !own || (!continuation && printed?.startsWith(own.url)) ? printed : own.url.replace(/\.$/, "");
}

const initials = String.raw`\p{Lu}\p{Ll}?\.(?:[ -]{0,2}\p{L}\.)*`;
const invertedName = String.raw`(?:[\p{L}'’-]+ ){0,2}[\p{L}'’-]+ ?, ?(?:J[Rr]\., )?${initials}`;
const authorLists = [
  // "Leslie Lamport. 1998." and "Lamport, L. (1998)."
  /^(?:(?! \p{Ll}{4}|\p{Ll}{3}\. \p{Lu}).)*?(?:\. (?:\d{4}(?:[a-z]|-\d{4})?|\[n\. ?d\.\])\.| \(\d{4}[a-z]?\)[.:,]?) (?=.{4})/u,
  // "Lamport, L., and Shostak, R."
  new RegExp(
    String.raw`^${invertedName}(?:(?: ?[,;]? (?:and|AND|&)| ?[,;]) ${invertedName})*(?:,? (?:(?:and )?et al|ET AL) ?\.)?[:,]? `,
    "u",
  ),
  // "L. Lamport and R. Shostak,"
  new RegExp(String.raw`^(?:(?:and )?${initials} [\p{L}'’-]+,? )+(?<=, )(?!and |et al|${initials}|Jr)`, "u"),
  // "L. Lamport and Robert E. Shostak."
  /^.*?(?:[\p{L})]{2} ?)(?<!\b(?:Jr|St))(?:\.|(?<=[.,].*):) /u,
];

/** Returns the cited work's title, or the start of the entry if no title stands out. */
export function titleInEntry(entry: string): string {
  const text = entry.replace(/^(?:\[[^\]]*\]|\d{1,3}\.) ?(?:(?:\d{4}|\[n\. ?d\.\])\. )?/, "");
  const words = text.replace(/[ ,]*(?:URL:? )?(?:https?:|www\.).*/, "");
  const quoted = /(?:^|[,.:] )(?:“|"|‘‘|``)(.{6,}?)(?:[,.] ?(?:”|"|’’|'')|(?:”|"|’’|'')[,.])/u.exec(words)?.[1];
  const authors = authorLists.map((pattern) => pattern.exec(words)?.[0]).find(Boolean) ?? "";
  const [title = ""] = words
    .slice(authors.length)
    .split(/(?<!\bvs)\.(?: |$)|(?<=[?!]) (?=In\b)|, (?:[Ii]n )?(?=Proc|\d{4})/);
  return quoted ?? (/^(?![,;:&]|and\b).*\p{L}{2}/u.test(title) ? title : (words || text).replace(/\.$/, ""));
}

/** Returns what an author-year citation of the entry would name. */
export function authorAndYear(entry: string): { readonly surname: string; readonly year: string } | undefined {
  const [firstAuthor = ""] = entry.split(/ ?,| and | & | et al|(?<=\p{L}{2})\. | \(/u, 1);
  const surname = firstAuthor.match(/\p{Lu}[\p{L}'’-]+/gu)?.at(-1);
  const years = entry.match(/(?<=[ (])(?:19|20)\d\d[a-z]?(?=\)|[.,](?!\d)|$)/g) ?? [];
  const year = authorLists[0]?.test(entry) ? years[0] : years.at(-1);
  return surname && year ? { surname, year } : undefined;
}

const letters = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, "");

/**
 * Whether an entry cites a paper. The whole title must appear between punctuation marks, after the first author's
 * surname, because "Paxos made simple" is also the start of other titles.
 */
export function citesPaper(entry: string, { title, authors }: Pick<Reading, "title" | "authors">): boolean {
  const wanted = letters(foldText(title.replace(/\([^()]*\)\s*$/, "")));
  const surname = letters(
    foldText(
      authors[0]
        ?.replace(/ et al\.?$|,.*/, "")
        .split(" ")
        .at(-1) ?? "",
    ),
  );
  if (wanted === "" || surname === "") return false;
  // A comma followed by a lower-case word continues the title, unless the word introduces the venue.
  const phrases = entry.split(/[.;?“”"()]|,(?! (?!in )\p{Ll})/u).map((phrase) => letters(foldText(phrase)));
  return phrases.some((_, start) => {
    let joined = "";
    for (let at = start; at < phrases.length && joined.length < wanted.length; at++) joined += phrases[at] ?? "";
    return joined === wanted && phrases.slice(0, start).join("").includes(surname);
  });
}
