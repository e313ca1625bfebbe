// Finds the addresses from which a reading's PDF can be downloaded.
import type { Reading, Session } from "../../model/session";

/** Returns the PDF's address for an arXiv DOI or a page on arXiv, HAL, GitHub, Dropbox or Google Drive. */
export const directPdfUrl = (link: string): string =>
  link
    .replace(/^https?:\/\/(?:dx\.|www\.)?doi\.org\/10\.48550(?:\/|%2F)arxiv\./i, "https://arxiv.org/abs/")
    .replace(/^https?:\/\/(?:www\.)?arxiv\.org\/abs\/([^?#]+?)\/?(?:[?#].*)?$/i, "https://arxiv.org/pdf/$1")
    .replace(/^(https?:\/\/(?:[\w-]+\.)?hal\.science\/[a-z]+-\d+(?:v\d+)?)\/?$/i, "$1/document")
    .replace(/^(https?:\/\/github\.com\/[^/]+\/[^/]+)\/blob\/([^?#]+\.pdf)(?:[?#].*)?$/i, "$1/raw/$2")
    .replace(/^(https?:\/\/(?:www\.)?dropbox\.com\/.*[?&]dl=)0\b/i, (_, start: string) => `${start}1`)
    .replace(
      /^(https?:\/\/drive\.google\.com)\/file\/d\/([\w-]+)(?:\/\w*)?(?:\?usp=\w+)?$/i,
      "$1/uc?export=download&id=$2",
    );

type Addresses = Pick<Reading, "pdf" | "link" | "mirror">;

/** Returns the addresses to try, in order. The landing page of a known PDF comes last. */
export function pdfUrls(...sources: readonly Addresses[]): readonly string[] {
  const urls = sources.flatMap(({ pdf, link, mirror }) => [pdf ?? link, mirror, link]);
  return [...new Set(urls.filter((url) => url !== undefined).map(directPdfUrl))];
}

/** Returns a reading as its guides list it, the main guide first. A guide to a related paper may not list it. */
export const listingsOf = ({ borrowed = [] }: Pick<Session, "borrowed">, reading: string): readonly Reading[] =>
  borrowed.flatMap((guide) => (guide.reading === reading && guide.listed ? [guide.listed] : []));

/** Returns a reading's own addresses, followed by those that its guides know. */
export const pdfUrlsIn = (session: Pick<Session, "borrowed">, reading: Reading): readonly string[] =>
  pdfUrls(reading, ...listingsOf(session, reading.id));

/** Whether the address belongs to the ACM Digital Library, which serves only browsers. */
export const needsBrowser = (url: string): boolean =>
  /^https?:\/\/(?:(?:dl|portal|doi)\.acm\.org|(?:dx\.|www\.)?doi\.org\/10\.1145)\//i.test(url);

/** Whether the address is a DOI, or belongs to a publisher that may charge for the paper. */
export const mayNeedSubscription = (url: string): boolean =>
  /^https?:\/\/(?:[\w-]+\.)*(?:doi\.org|acm\.org|ieee\.org|computer\.org|springer\.com|sciencedirect\.com|wiley\.com)\//i.test(
    url,
  );
