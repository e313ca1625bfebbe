// `PAPERS=folder npm run bench columns`: cuts each PDF of a folder into the stream of columns, and checks the result
// against Poppler's rendering (`pdftoppm`) and the order of the file's own text. Without `PAPERS` it uses one of ours.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { getDocument, type PDFDocumentProxy, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import { gapBetween, grow, holds, type PageBox, pointBox } from "#reading/papers/layout/page-box";
import { pageContent } from "#reading/papers/layout/page-content";
import { measurePaper } from "#reading/papers/layout/page-geometry";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { placeInserts } from "#reading/papers/layout/flow";
import { type PageContent, type Slice, slicePage } from "#reading/papers/layout/slices";
import { extractPaperText } from "#programs/webview/pdf/extract-text";
import { readInk, renderSmall } from "#programs/webview/pdf/stream/read-ink";
import { projectRoot } from "#test/editor/paths";
import { slipway } from "#test/support/papers/slipway";

const dpi = 100;
/** In PDF units. */
const halfPixel = 36 / dpi;
/** A pixel of Poppler's counts as ink below this grey level. */
const darkLevel = 200;
/** A running head's rule lies within this distance of its text, in PDF units. */
const ruleReach = 20;

interface Tally {
  pages: number;
  inColumns: number;
  sliced: number;
  cut: number;
  losing: number;
  seams: number;
  ordered: number;
}
const emptyTally = (): Tally => ({ pages: 0, inColumns: 0, sliced: 0, cut: 0, losing: 0, seams: 0, ordered: 0 });

/** Returns the centres of the dark pixels in Poppler's rendering of a page, in PDF units. */
function popplerInk(file: Buffer, page: number): readonly PageBox[] {
  const options = ["-r", dpi, "-gray", "-cropbox", "-f", page, "-l", page, "-"].map(String);
  const image = execFileSync("pdftoppm", options, { input: file, maxBuffer: 2 ** 28, stdio: "pipe" });
  const [header = "", width = ""] = /^P5\s+(\d+)\s+\d+\s+255\s/.exec(image.toString("latin1", 0, 40)) ?? [];
  const points: PageBox[] = [];
  const units = (pixel: number): number => ((pixel + 0.5) * 72) / dpi;
  image.subarray(header.length).forEach((level, at) => {
    if (level < darkLevel) points.push(pointBox(units(at % Number(width)), units(Math.floor(at / Number(width)))));
  });
  return points;
}

/** Counts the ink that lies on a slice's edge, and the ink outside every slice other than running heads. */
function checkInk(ink: readonly PageBox[], slices: readonly Slice[], { heads }: PageContent) {
  const interiors = slices.map((slice) => grow(slice, -halfPixel));
  const outside = ink.filter((point) => interiors.every((interior) => gapBetween(interior, point) > 0));
  const rowLengths = new Map<number, number>();
  for (const { top } of outside) rowLengths.set(top, (rowLengths.get(top) ?? 0) + 1);
  const isHead = (point: PageBox): boolean =>
    heads.some((head) => gapBetween(head, point) <= 2) ||
    ((rowLengths.get(point.top) ?? 0) > 200 && heads.some((head) => Math.abs(head.bottom - point.top) < ruleReach));
  const rest = outside.filter((point) => !isHead(point));
  const cut = rest.filter((point) => slices.some((slice) => gapBetween(slice, point) < halfPixel)).length;
  return { cut, lost: rest.length - cut };
}

/** Returns, for each slice with running text, the median position of its lines in the file. */
const filePositions = (slices: readonly Slice[], { prose }: PageContent): readonly number[] =>
  slices.flatMap((slice) => {
    const own = prose.flatMap((line, at) => (holds(slice, line) ? [at] : []));
    return (slice.kind === "left" || slice.kind === "right") && own.length >= 3 ? [own[own.length >> 1] ?? 0] : [];
  });

async function check(name: string, file: Buffer, pdf: PDFDocumentProxy): Promise<Tally> {
  const text = await extractPaperText(pdf);
  const geometry = measurePaper(text);
  const labels = inferPageLabels(text, undefined);
  const tally = emptyTally();
  const { canvasFactory } = pdf as unknown as {
    readonly canvasFactory: { create(width: number, height: number): { readonly canvas: HTMLCanvasElement } };
  };
  let previous = -1;
  for (let number = 1; geometry?.columnWidth !== undefined && number <= pdf.numPages; number++) {
    const page = await pdf.getPage(number);
    if (page.rotate !== 0) continue;
    const { boxes: ink, rows } = readInk(await renderSmall(page, canvasFactory.create(1, 1).canvas));
    const content = pageContent({ text, geometry, labels }, number, page.view, ink);
    const slices = placeInserts(slicePage(content), content, rows);
    const { cut, lost } = checkInk(popplerInk(file, number), slices, content);
    const positions = filePositions(slices, content).map((at) => 1000 * number + at);
    const hasColumns = content.prose.length >= 20;
    const isSliced = slices.some(({ kind }) => kind === "left" || kind === "right");
    let misordered = 0;
    for (const position of positions) {
      if (previous >= 0) tally.seams++;
      if (previous >= 0 && position > previous) tally.ordered++;
      else if (previous >= 0) misordered++;
      previous = position;
    }
    tally.pages++;
    tally.inColumns += Number(hasColumns);
    tally.sliced += Number(hasColumns && isSliced);
    tally.cut += Number(cut > 0);
    tally.losing += Number(lost > 0);
    if (cut + lost + misordered > 0 || (hasColumns && !isSliced))
      console.log(
        `  ${name}, page ${number}: ${cut} pixels cut, ${lost} lost, ${misordered} seams out of order${isSliced ? "" : ", left whole"}`,
      );
  }
  return tally;
}

const summary = ({ pages, inColumns, sliced, cut, losing, seams, ordered }: Tally): string =>
  pages === 0
    ? "not set in two columns, so never cut"
    : `${pages} pages, ${sliced} of ${inColumns} in columns sliced, ${cut} with cut ink, ${losing} losing ink, ${ordered} of ${seams} seams in order`;

const folder = process.env["PAPERS"];
const files: readonly (readonly [string, Buffer])[] = folder
  ? readdirSync(folder)
      .filter((name) => name.endsWith(".pdf"))
      .map((name) => [name, readFileSync(join(folder, name))])
  : [["generated paper", slipway(6)]];
const resource = (name: string): string => `${join(projectRoot, "node_modules/pdfjs-dist", name)}/`;
const total = emptyTally();
for (const [name, file] of files) {
  const task = getDocument({
    data: new Uint8Array(file),
    verbosity: VerbosityLevel.ERRORS,
    standardFontDataUrl: resource("standard_fonts"),
    cMapUrl: resource("cmaps"),
    wasmUrl: resource("wasm"),
  });
  const tally = await check(name, file, await task.promise);
  await task.destroy();
  for (const key of Object.keys(total) as readonly (keyof Tally)[]) total[key] += tally[key];
  console.log(`${name}: ${summary(tally)}`);
}
console.log(`All: ${summary(total)} (aim: none cut or losing ink, 99% of seams in order)`);
