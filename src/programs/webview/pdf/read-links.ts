// Reads the links with which a PDF leads from one of its places to another.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { getOrInsert } from "#base/maps";
import { type InternalLink, pagesRead, type PaperText } from "#reading/papers/text/paper-text";
import { findEquations } from "#reading/papers/structure/equations";
import { findStatements } from "#reading/papers/structure/statements";
import { ignoring } from "#programs/wire/failures";
import { waitUntilIdle } from "./extract-text";
import { destinationOf, type PageLocation } from "./location-resolver";

interface LinkAnnotation {
  readonly dest?: string | readonly unknown[] | null;
  readonly rect: readonly number[];
}

const pagesAtOnce = 4;

/** Omits the links to a bibliography, which LaTeX names "cite.KEY". A damaged link is ignored. */
export async function readInternalLinks(pdf: PDFDocumentProxy, paper: PaperText): Promise<readonly InternalLink[]> {
  // The links matter only for what they may lead to.
  if (findStatements(paper).length + findEquations(paper).length === 0) return [];
  const destinations = new Map<string, Promise<PageLocation | undefined>>();
  const links: InternalLink[] = [];
  for (const page of pagesRead(paper)) {
    if (page % pagesAtOnce === 0) await waitUntilIdle();
    const annotations: readonly LinkAnnotation[] = await pdf
      .getPage(page)
      .then((proxy) => proxy.getAnnotations())
      .catch(ignoring("a page with damaged annotations has no links", []));
    const own = annotations.map(async ({ dest, rect: [left = 0, bottom = 0, right = 0, top = 0] }) => {
      if (!dest || String(dest).startsWith("cite.")) return [];
      const to = await getOrInsert(destinations, JSON.stringify(dest), () =>
        destinationOf(pdf, dest).catch(ignoring("a damaged link leads nowhere")),
      );
      return to ? [{ page, left, bottom, right, top, to }] : [];
    });
    links.push(...(await Promise.all(own)).flat());
  }
  return links;
}
