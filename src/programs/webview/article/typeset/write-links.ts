// Makes an article's links work in the PDF: those to the web, and those to its own sections and footnotes.
import { PDFHexString, type PDFPage } from "pdf-lib";
import type { Page } from "./paginate";
import { pdfX, pdfY } from "./write-page";

export interface WrittenPage extends Page {
  readonly sheet: PDFPage;
}

/** `anchors` gives the vertical position of each target within the reading. */
export function writeLinks(pages: readonly WrittenPage[], anchors: ReadonlyMap<string, number>): void {
  const actionOf = (link: string) => {
    if (/^https?:/.test(link)) {
      const digits = Array.from(new TextEncoder().encode(link), (byte) => byte.toString(16).padStart(2, "0"));
      return { A: { S: "URI", URI: PDFHexString.of(digits.join("")) } };
    }
    const top = anchors.get(link) ?? Infinity;
    const page = pages.find(({ bottom }) => bottom > top);
    return page && { Dest: [page.sheet.ref, "XYZ", 0, pdfY(Math.max(top, page.top) - 8, page), null] };
  };
  for (const page of pages) {
    const { context } = page.sheet.doc;
    for (const { link, left, right, top, bottom } of linkedAreas(page)) {
      const action = actionOf(link);
      const Rect = [pdfX(left), pdfY(bottom, page), pdfX(right), pdfY(top, page)];
      if (action)
        page.sheet.node.addAnnot(
          context.register(context.obj({ Type: "Annot", Subtype: "Link", Rect, Border: [0, 0, 0], ...action })),
        );
    }
  }
}

type LinkedArea = { readonly link: string } & Pick<DOMRect, "left" | "right" | "top" | "bottom">;

/** Joins the words of a link that share a line. A heading's link only leads back to the heading. */
function linkedAreas({ boxes }: Page): readonly LinkedArea[] {
  const areas: LinkedArea[] = [];
  boxes.forEach(({ rect: { left, right, top, bottom }, context: { link, heading } }, index) => {
    if (link === undefined || heading) return;
    const last = areas.at(-1);
    if (last?.link === link && last.top === top && boxes[index - 1]?.context.link === link)
      areas[areas.length - 1] = { ...last, left: Math.min(last.left, left), right: Math.max(last.right, right) };
    else areas.push({ link, left, right, top, bottom });
  });
  return areas;
}
