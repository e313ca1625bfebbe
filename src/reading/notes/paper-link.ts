// The link that ends a quotation from a paper, in a notes file and on the clipboard: "[Lamport 1998, p. 7](…)".
import { collapseWhitespace } from "#base/text";
import { sourceName } from "../model/citation";
import type { Reading } from "../model/session";
import { toBlockQuote } from "./citation-block";
import { type Citation, type CitedPlace, placeName } from "../model/note";
import { withoutMarkup } from "./notes-heading";
import { fenceCode } from "../markdown/code-quotation";
import { escapeQuotation } from "./quotation-text";

const linkedWordsMax = 5;

const escapeLabel = (text: string): string => collapseWhitespace(text).replaceAll(/[\\[\]]/g, "\\$&");

export const linkLabel = (source: string, { page, heading }: CitedPlace): string =>
  `[${escapeLabel(`${source}, ${placeName({ page, heading: heading && withoutMarkup(heading) })}`)}]`;

/** `base` is the prefix of links to this extension. `passage` holds the fields that find the passage on its page. */
export function paperLink(
  base: string,
  source: string,
  cited: CitedPlace & Pick<Citation, "reading">,
  passage: Readonly<Record<string, string>>,
): string {
  const encode = (value: string): string => encodeURIComponent(value).replaceAll("(", "%28").replaceAll(")", "%29");
  const query = Object.entries({ id: cited.reading, page: cited.page, ...passage }).map(
    ([name, value]) => `${name}=${encode(value)}`,
  );
  return `${linkLabel(source, cited)}(${base}/paper?${query.join("&")})`;
}

/** Returns a quotation as Markdown. It belongs to no note, so its link holds the first `printed` words. */
export function linkedQuotation(
  base: string,
  session: string,
  paper: Reading,
  place: CitedPlace,
  quotation: string,
  printed = quotation,
  isCode = false,
): string {
  // The editor decodes a query before we split it, so the words must not contain its separator.
  const [words = ""] = printed.split("&").filter((part) => part.trim() !== "");
  const text = collapseWhitespace(words).split(" ").slice(0, linkedWordsMax).join(" ");
  const link = paperLink(
    base,
    sourceName(paper),
    { reading: paper.id, ...place },
    session === paper.id ? { text } : { session, text },
  );
  return quotationWithLink(quotation, link, isCode);
}

export const quotationWithLink = (quotation: string, link: string, isCode = false): string =>
  `${toBlockQuote(`${isCode ? fenceCode(quotation) : escapeQuotation(quotation)}\n\n— ${link}`, "\n")}\n`;
