// Recognises DOIs and arXiv identifiers, whether bare or as URLs.
import { safeDecodeUri } from "#reading/model/anchor";
import { doiIn } from "#reading/model/citation";

export interface PaperId {
  readonly service: "doi" | "arxiv";
  readonly id: string;
  /** The URL that was given, or else the paper's landing page. */
  readonly link: string;
  /** Stands in for the title until that is known. */
  readonly name: string;
}

/** A resolver's path is the DOI, whatever it ends in. */
const resolver = /^(?:https?:\/\/)?(?:dx\.|www\.)?doi\.org\//i;
const webAddress = /^(?:https?:\/\/|(?:[a-z\d-]+\.)+[a-z]{2,}\/)\S+$/i;
const doi = /^(?:doi[:\s]\s*)?(10\.\d{4,9}\/\S+)$/i;
/** What precedes the identifier in "https://arxiv.org/pdf/1608.06696" or "arXiv:1608.06696". */
const arxivSite = /^(?:(?:https?:\/\/)?(?:www\.)?arxiv\.org\/(?:abs|pdf|html)\/|arxiv:\s*)/i;
/** "1608.06696v2" or "cs.DC/0701001", with any extension, query, fragment or subject class. */
const arxiv =
  /^((?:\d{4}\.\d{4,5}|[a-z-]+(?:\.[a-z]{2})?\/\d{7})(?:v\d+)?)(?:\.pdf)?\/?(?:[?#].*|\s*\[[\w.-]+\](?: \d+ \w+ \d{4})?)?$/i;
/** Without a prefix, a number counts only if it starts with a year and a month. */
const bareArxiv =
  /^(?:\d\d(?:0[1-9]|1[0-2])\.\d{4,5}|(?:cs|math|quant-ph)(?:\.[A-Z]{2})?\/\d\d(?:0[1-9]|1[0-2])\d{3})(?:v\d+)?$/;

/** ACM lists other publishers' papers, such as USENIX's, under 10.5555, which doi.org does not resolve. */
export const isAcmListing = (id: string): boolean => id.startsWith("10.5555/");

function landingPage({ service, id }: Pick<PaperId, "service" | "id">): string {
  if (service === "arxiv") return `https://arxiv.org/abs/${id}`;
  const path = id.replace(/[%#?<>]/g, encodeURIComponent);
  return isAcmListing(id) ? `https://dl.acm.org/doi/${path}` : `https://doi.org/${path}`;
}

/** Returns the same URL for every link to one DOI or preprint. Any other text is returned unchanged. */
export function canonicalLink(link: string): string {
  const id = findPaperId(link);
  return id === undefined ? link : landingPage(id);
}

function findDoi(text: string): string | undefined {
  if (!resolver.test(text) && webAddress.test(text)) return doiIn(text);
  const path = resolver.test(text) ? text.replace(resolver, "").replace(/[?#].*/, "") : text;
  return doi.exec(safeDecodeUri(path))?.[1];
}

export function findPaperId(written: string): PaperId | undefined {
  // Punctuation at the end belongs to the sentence that the identifier was copied from.
  const text = written.trim().replace(/[.,;]$/, "");
  const isPreprint = arxivSite.test(text) || bareArxiv.test(text);
  const id = isPreprint ? arxiv.exec(text.replace(arxivSite, ""))?.[1] : findDoi(text);
  if (id === undefined) return undefined;
  const service = isPreprint ? "arxiv" : "doi";
  const link = /^https?:/i.test(text) ? text : landingPage({ service, id });
  return { service, id, link, name: `${isPreprint ? "arXiv" : "doi"}:${id}` };
}
