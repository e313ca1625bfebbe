// Rewrites other citation styles into one of the two that `parseCitation` parses: 'Holm (2019) [Old logs](https://…)'
// and 'Holm. "Old logs."'
import { isAuthorList } from "./author-names";
import { stripMarkup } from "../text/plain";

const address = "https?:\\/\\/[^\\s<>()[\\]]*(?:\\([^\\s()]*\\))?[^\\s<>()[\\]]*[^\\s<>()[\\].,;]";
/** A trailing URL: bare, in angle brackets, or behind a label that repeats it or its DOI. */
const addressLast = new RegExp(
  `[\\s,;:–—-]*(?:\\[(?:https?|doi):[^\\]]*\\]\\((${address})\\)|<?(${address})>?)\\.?$`,
  "i",
);

const names = String.raw`(?<names>[^()[\]"“”]+?)`;
/** A sentence between a question and a venue with a number. It continues the title, unless it is a venue itself. */
const subtitle = String.raw` (?!In |[^.]*(?:Proc|Journal|Conference|Press\b|, \d))(?:[^\s.()]+ ){2,}\p{L}{2,}[.?!] \p{Lu}[^.]*\d`;
const title = String.raw`(?:["“](?<quoted>[^"“”[\]]+?)[.,]?["”]\.?|(?<title>[^"“”[\]]+?)(?:(?<!\bvs|\.\p{Lu})\.|(?<=[?!])(?!${subtitle})|$))`;
const year = String.raw`(?<year>(?:18|19|20)\d{2})[a-z]?`;
const venue = "(?: (?<venue>.*))?";
/** "OSDI’16", "EuroSys 2016" or a technical report, "MIT CS TR". */
const shortVenue = String.raw`\p{Lu}\p{L}*\p{Lu}\p{L}* ?(?:['’]|19|20)\d\d|(?:\p{Lu}+ )+TR`;
/** Styles in which punctuation alone separates the names, the year, the title and the venue. */
const styles = [
  // APA: "Holm, A. (2019). Old logs. Storage."
  String.raw`${names} \((?:${year}|(?<status>preprint|in press|forthcoming))\)\. ${title}${venue}`,
  // Chicago and ACM: "Holm, Ada. 2019. Old logs. Storage."
  String.raw`${names}(?:(?<=\P{L}\p{Lu}\.)|(?<!\P{L}\p{Lu})\.) ${year}\. ${title}${venue}`,
  // "Holm et al., Old logs" and "Holm et al., Old logs, OSDI’16"
  String.raw`(?<names>[^()[\]"“”,]+? et al)\.?[,:] (?<title>\p{Lu}[^"“”[\]]+?)(?:, (?<venue>${shortVenue}))?\.?`,
  // "A. Holm and B. Lind. Old logs. OSDI 2019." A full stop after an initial does not end the names.
  String.raw`(?=[^"“”]+$)(?<names>[^()[\],]+?(?:,| and )[^()[\]]*?\p{Ll}{2})\. (?=[^.]{8,}[.?!])${title}${venue}`,
  // "Old logs. Holm et al. (2019) Storage"
  String.raw`(?<title>[^\s[\]]+ [^[\]]+?)(?:(?<=\S{2})\.|(?<=[?!])) (?<names>[^()[\]"“”.]+?(?: et al\.)?) \(${year}\)[.,]?${venue}`,
].map((style) => new RegExp(`^${style}$`, "u"));
const authorsLinked = new RegExp(
  `^["“]?([^"“”[\\]]{8,}?)["”]?[,.]? \\[([^[\\]()]+?),? ((?:18|19|20)\\d{2})\\]\\((${address})\\)[.,]?(.*)$`,
);

export function normaliseCitationStyle(text: string): string {
  const [end = "", inLink, bare] = addressLast.exec(text) ?? [];
  const link = inLink ?? bare;
  const rest = text.slice(0, text.length - end.length);
  if (rest.includes("](") || (link === undefined && text.includes("]("))) return withTitleLinked(text);
  for (const style of styles) {
    const { names = "", year, status = "", quoted, title = quoted, venue = "" } = style.exec(rest)?.groups ?? {};
    if (!isAuthorList(names, year !== undefined || status !== "")) continue;
    const authors = givenNamesFirst(names);
    const dated = year && `(${year})`;
    const where = `${status} ${stripMarkup(venue)}`;
    const parts = link ? [authors, dated, `[${title}](${link})`, where] : [`${authors}.`, `"${title}."`, where, dated];
    return parts.join(" ").replace(/\s+/g, " ").trim();
  }
  return text;
}

/** Returns a quotation that closes with its own punctuation, which marks a title rather than a phrase within one. */
export const quotedTitleIn = (text: string): string | undefined =>
  /[.,] ["“]([^"“”]{8,}?)(?:[.,]|(?<=[?!]))["”]/.exec(text)?.[1];

/** Handles 'Old logs [Holm, 2019](https://…)' and '["Old logs"](https://…)'. */
function withTitleLinked(text: string): string {
  const [, title = "", names = "", year = "", link = "", rest = ""] = authorsLinked.exec(text) ?? [];
  if (names !== "" && isAuthorList(names, false) && /\s/.test(title) && !title.endsWith(":"))
    return `${names} (${year}) [${title}](${link})${rest}`;
  return text.replace(/^\[["“]([^"“”[\]]+)["”]\](?=\()/, "[$1]");
}

/** Turns "Holm, A. B., & Lind, C." into "A. B. Holm, & C. Lind", and "Holm, Ada, and Bo Lind" likewise. */
export const givenNamesFirst = (names: string): string =>
  names
    .replace(/(?<=^|, |& |and )([^,&]+), ((?:\p{Lu}\.[ -]?)*\p{Lu}\.)/gu, "$2 $1")
    .replace(/^([^\s,]+), (?!et al)([^,&]+?)(?=(?<!(?: and|&) .*)$|, (?:and |& )?(?!and )\S+ \p{L}| et al)/u, "$2 $1");
