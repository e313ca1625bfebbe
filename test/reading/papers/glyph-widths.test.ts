// Where the letters of a Type 3 font are printed, according to the operations of a real pdf.js.
import { getDocument, type PDFPageProxy, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import { expect, it } from "vitest";
import { shareBefore } from "#reading/papers/text/letter-places";
import { glyphWidthsOn } from "#programs/webview/pdf/glyph-widths";
import { readPageText } from "#programs/wire/paper-content";

const line = "if it is to be so then replicated configurations nevertheless converge";
const letters = [..."abcdefghijklmnopqrstuvwxyz"];
const stream = (text: string): string => `<</Length ${text.length}>>stream\n${text}\nendstream`;

/** Sets the line with letters that are 5 units wide, and spaces of 3. */
function inType3(scale: number, size: number): Uint8Array {
  const width = 5 / (scale * size);
  const objects = [
    "<</Type/Catalog/Pages 2 0 R>>",
    "<</Type/Pages/Kids[3 0 R]/Count 1>>",
    "<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Resources<</Font<</F 4 0 R>>>>/Contents 5 0 R>>",
    `<</Type/Font/Subtype/Type3/FontBBox[0 0 ${width} ${2 * width}]/FontMatrix[${scale} 0 0 ${scale} 0 0]` +
      `/FirstChar 97/LastChar 122/Widths[${letters.map(() => width).join(" ")}]` +
      `/Encoding<</Differences[97/${letters.join("/")}]>>/CharProcs<</${letters.join(" 6 0 R/")} 6 0 R>>>>`,
    stream(`BT /F ${size} Tf 72 700 Td [(${line.replaceAll(" ", `)${-3000 / size}(`)})] TJ ET`),
    stream(`${width} 0 0 0 ${width} ${width} d1 0 0 ${width} ${width} re f`),
  ];
  const body = objects.map((each, at) => `${at + 1} 0 obj\n${each}\nendobj\n`).join("");
  return new TextEncoder().encode(`%PDF-1.4\n${body}trailer<</Root 1 0 R>>\n%%EOF`);
}

it.each([
  [0.001, 10],
  [0.0125, 10],
  [0.125, 1],
])("a word starts at its print in a font with a matrix of %f, at size %f", async (scale, size) => {
  const task = getDocument({ data: inType3(scale, size), verbosity: VerbosityLevel.ERRORS });
  const pdf = await task.promise;
  const page = await pdf.getPage(1);
  // Only a page that has been drawn keeps its operations.
  const operatorList = { ...(await page.getOperatorList()), lastChunk: true };
  const drawn = { commonObjs: page.commonObjs, _intentStates: new Map([[0, { operatorList }]]) };
  const pieces = await readPageText(pdf, 1);
  const last = pieces.at(-1)!;
  const whole = { ...last, text: line, width: last.x + last.width - 72 };
  const widths = glyphWidthsOn(drawn as unknown as PDFPageProxy)?.get(last.font);
  await task.destroy();
  expect(shareBefore(whole, line.indexOf("replicated"), widths!)! * whole.width).toBeCloseTo(16 * 5 + 7 * 3, 0);
});
