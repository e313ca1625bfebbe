// Typesets articles into a PDF: the browser lays them out, out of sight, and each word is then written where it lies.
import { PDFDict, PDFDocument, PDFHexString, PDFName } from "pdf-lib";
import { articlePage } from "#reading/papers/layout/article-page";
import { originalKey } from "#reading/articles/marks";
import type { ArticleNode, ArticleSet } from "#programs/wire/article";
import { htmlElement } from "../../platform/html-element";
import { importWithRetry } from "../../platform/import-with-retry";
import { type ArticleElements, buildElements } from "./build-elements";
import { ColourGlyphs } from "./colour-glyphs";
import { PdfFonts } from "./fonts";
import { loadImages } from "./load-images";
import { paginate } from "./paginate";
import { readBoxes } from "./read-boxes";
import { articleCss } from "./styles";
import { writeLinks, type WrittenPage } from "./write-links";
import { writePage } from "./write-page";

/** The longest stretch of writing before the page gets to handle its events. */
const sliceMs = 200;

export async function typesetArticles(set: ArticleSet): Promise<Uint8Array> {
  const [images, highlighter] = await Promise.all([
    loadImages(set),
    hasListing(set) ? importWithRetry(() => import("../../ui/code/highlighter")) : undefined,
  ]);
  const elements = buildElements(set, images, highlighter);
  const holder = htmlElement("div", { inert: true });
  Object.assign(holder.style, {
    position: "fixed",
    top: 0,
    left: 0,
    visibility: "hidden",
    height: 0,
    overflow: "hidden",
  });
  const shadow = holder.attachShadow({ mode: "closed" });
  shadow.adoptedStyleSheets = [await new CSSStyleSheet().replace(articleCss)];
  shadow.append(elements.main);
  document.body.append(holder);
  try {
    markWrappedListings(elements);
    shrinkWideContent(elements.main);
    return await writePdf(elements, set);
  } finally {
    holder.remove();
  }
}

const holdsListing = (node: ArticleNode): boolean =>
  typeof node !== "string" && (node.tag === "pre" || node.children.some(holdsListing));
const hasListing = ({ articles }: ArticleSet): boolean => articles.some(({ body }) => body.some(holdsListing));

/** Makes room for the viewer's button above each listing that has a wrapped line. */
function markWrappedListings({ languages }: ArticleElements): void {
  const isWrapped = ({ clientHeight }: Element): boolean => clientHeight > 2 * articlePage.codeSize;
  const wrapped = [...languages.keys()].filter(({ children }) => [...children].some(isWrapped));
  for (const { classList } of wrapped) classList.add("wrapped");
}

/** Measures everything before it changes anything, so that the layout is computed only twice. */
function shrinkWideContent(main: Element): void {
  const { textWidth } = articlePage;
  const measured = [...main.querySelectorAll<HTMLElement | MathMLElement>("table,math")].map((element) => ({
    element,
    rect: element.getBoundingClientRect(),
    size: parseFloat(getComputedStyle(element).fontSize),
  }));
  for (const { element, rect, size } of measured.filter((each) => each.rect.right > textWidth + 1)) {
    if (element.localName === "table") element.classList.add("wide");
    else element.style.fontSize = `${(size * Math.max(textWidth - rect.left, 100)) / rect.width}px`;
  }
}

async function writePdf(elements: ArticleElements, set: ArticleSet): Promise<Uint8Array> {
  const { main, depths, languages } = elements;
  const pdf = await PDFDocument.create({ updateMetadata: false });
  describe(pdf, set);
  const pages = paginate(readBoxes(elements));
  const anchors = new Map([...elements.anchors].map(([key, element]) => [key, element.getBoundingClientRect().top]));
  const decorations = [...main.querySelectorAll("pre,blockquote,tr")].map((element) => ({
    name: element.localName,
    rect: element.getBoundingClientRect(),
  }));
  const fonts = new PdfFonts(pdf.context);
  const colourGlyphs = new ColourGlyphs(pdf);
  const written: WrittenPage[] = [];
  let sliceStart = performance.now();
  for (const page of pages) {
    written.push({
      ...page,
      sheet: await writePage(page, { pdf, fonts, colourGlyphs, decorations, depths, languages }),
    });
    if (performance.now() - sliceStart < sliceMs) continue;
    await new Promise((resume) => setTimeout(resume));
    sliceStart = performance.now();
  }
  fonts.finish();
  writeLinks(written, anchors);
  // `isSavedArticle` needs the information dictionary uncompressed.
  return pdf.save({ useObjectStreams: false, objectsPerTick: Infinity });
}

function describe(pdf: PDFDocument, { title, articles }: ArticleSet): void {
  const [first] = articles;
  pdf.setTitle((articles.length > 1 ? title : undefined) ?? first?.title ?? "");
  if (first?.author !== undefined) pdf.setAuthor(first.author);
  const year = Number(first?.published?.slice(-4));
  if (year) pdf.setCreationDate(new Date(Date.UTC(year, 0)));
  const information = pdf.context.lookup(pdf.context.trailerInfo.Info, PDFDict);
  information.set(PDFName.of(originalKey), PDFHexString.fromText(first?.url ?? ""));
}
