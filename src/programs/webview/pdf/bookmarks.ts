// The outline that is embedded in a PDF.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { ignoring } from "#programs/wire/failures";

export interface OutlineNode {
  readonly title: string;
  readonly target: string | readonly unknown[];
  readonly children: readonly OutlineNode[];
}

/** Returns no bookmarks if the outline is damaged. */
export const readOutline = async (pdf: PDFDocumentProxy): Promise<readonly OutlineNode[]> =>
  outlineFromPdf(
    (await pdf.getOutline().catch(ignoring("a PDF needs no outline", null))) as readonly PdfOutlineItem[] | null,
  );

/** Converts the embedded outline, omitting entries without a destination and very deep levels. */
function outlineFromPdf(items: readonly PdfOutlineItem[] | null, depth = 0): readonly OutlineNode[] {
  if (items === null || depth > 5) return [];
  return items.flatMap(({ title, dest, items: inside }) => {
    const children = outlineFromPdf(inside, depth + 1);
    return dest === null ? children : [{ title: title.trim() || "…", target: dest, children }];
  });
}

interface PdfOutlineItem {
  readonly title: string;
  readonly dest: string | unknown[] | null;
  readonly items: readonly PdfOutlineItem[];
}

export function flattenOutline(nodes: readonly OutlineNode[]): readonly OutlineNode[] {
  return nodes.flatMap((node) => [node, ...flattenOutline(node.children)]);
}
