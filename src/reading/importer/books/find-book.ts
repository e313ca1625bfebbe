// Finds the book that a page says its group is reading. If the page names several books, none is chosen.
import { lettersAndDigits } from "#base/text";
import type { Book } from "#reading/model/session";
import type { PageBuilder } from "../builders";
import { findLinks, isGenericLabel, isWebUrl } from "../text/links";
import { stripMarkup } from "../text/plain";
import { namesChapter } from "./chapter-text";

/** A title that is set off as a link, by emphasis or in quotation marks. */
const setOff = String.raw`([*_"“]*\[[^[\]]+\](?:\([^\s)]+\)|\[\w*\])|\*+[^*\n]+\*+|_+[^_\n]+_+|["“][^"“”\n]+["”])`;

/** Two or more capitalised words, with the small words that titles have between them. */
const titleCase = String.raw`(\p{Lu}[\p{L}\d+#-]*:?(?:\s(?:(?:of|for|in|and|the|to|with|an?|on|from)\s){0,2}\p{Lu}[\p{L}\d+#-]*:?){1,9})`;
const club = "(?:book[ -]?club|(?:reading|study) (?:group|club))";

/** The most explicit comes first. */
const mentions = [
  new RegExp(String.raw`^\W*(?:current |the )?(?:text)?book[*_]*:[*_]* +(?:${setOff}|(.+?)(?=,? by |$))`, "gim"),
  new RegExp(String.raw`(?<=^|[\s(])${setOff}[*_"”]*(?:\s\([^()]*\))?,?\sby\s\[?\p{Lu}`, "gmu"),
  new RegExp(
    String.raw`\b(?:(?:are|be|[’']re|currently) (?:reading|studying|covering|\w+ing through)|(?:to|will|[’']ll) (?:read|cover|study)|the (?:text)?book)[:,]?\s${setOff}`,
    "gi",
  ),
  /\bbook\b[^.\n]{0,30} (?:is|will be) (\p{Lu}[^.]{3,90}?),?\sby\s/gu,
  new RegExp(`^# ${setOff} (?:book ?club|(?:reading|study) group)`, "gim"),
  /^# (.+?),? (?<!(?:ed|run) )by \p{Lu}/gmu,
  new RegExp(
    String.raw`(?:${club} (?:for|on)|chapters (?:of|from)|read and discuss|(?:read|work|go)(?:ing)? through)\s(?:\S+[’']s\s)?${setOff}`,
    "gi",
  ),
  new RegExp(String.raw`${setOff}\s(?:\(\w+\) )?(?:(?:text)?book\b|${club})`, "gi"),
  new RegExp(
    String.raw`\b(?:featuring|read(?:ing)?|through|studying|discuss(?:ing)?|(?:group|club) (?:for|on))\s${titleCase},?\sby\s\p{Lu}`,
    "gu",
  ),
  new RegExp(String.raw`(?:\b[Tt]he|[’']s) (?:text)?book,? ${titleCase}(?=[.,]| by | \(|$)`, "gmu"),
  new RegExp(String.raw`\b(?:for|through|reading) the ${titleCase} (?:text)?book\b(?![ -]?club)`, "gu"),
];

export function findBook({ lines, notes }: PageBuilder): Book | undefined {
  const start = notes.findIndex(({ session }) => session);
  const outside = lines.filter((_, at) => !notes[at]?.session);
  // Below the schedule, a title with an author is more often further reading.
  const sentences = outside
    .flatMap((line) => line.split(/(?<=\p{Ll}{3}\.) /u))
    .filter(
      (line) => /\b(?:we|this (?:study |reading )?group)\b/i.test(line) && !/\b(?:also|next|previous|last)/i.test(line),
    );
  return bookIn(lines.slice(0, Math.max(0, start)).join("\n")) ?? bookIn(sentences.join("\n"));
}

/** A club may be named after a town or a firm, so its name counts only if the page also treats it as a title. */
export function bookInName({ lines, title, group = "" }: PageBuilder): Book | undefined {
  const pattern = new RegExp(`^(.+?)\\W+${club}\\W*$|^${club}(?::| for| [-–—]) (.+)`, "i");
  const [, before, after] = pattern.exec(title) ?? pattern.exec(group) ?? [];
  const name = before ?? after ?? "";
  const titles = lines
    .flatMap((line) => line.match(new RegExp(setOff, "g")) ?? [])
    .filter((text) => !/meetup\.com/.test(text));
  const isTitle =
    after !== undefined || titles.some((text) => lettersAndDigits(stripMarkup(text)) === lettersAndDigits(name));
  return isTitle && /^\p{Lu}\S* \D+$/u.test(name) ? { title: name } : undefined;
}

function bookIn(text: string): Book | undefined {
  for (const pattern of mentions) {
    const books = [...text.matchAll(pattern)].flatMap(([, marked, plain]) => {
      const written = marked ?? plain ?? "";
      const title = stripMarkup(written)
        .replaceAll("\n", " ")
        .replaceAll(/^["“]|[,.]?["”]$/g, "");
      const link = findLinks(written).find(({ target }) => isWebUrl(target))?.target;
      const isTitle = /^[\p{Lu}\d]/u.test(title) && !isGenericLabel(title) && !namesChapter(title);
      return isTitle ? { title, ...(link && { link }) } : [];
    });
    if (new Set(books.map(({ title }) => lettersAndDigits(title))).size > 1) return undefined;
    if (books.length > 0) return books.find(({ link }) => link) ?? books[0];
  }
  return undefined;
}
