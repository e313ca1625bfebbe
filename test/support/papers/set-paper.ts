// Typesets text as a paper, with columns, hyphenation, headings and figures. The same text in another `Measure`
// simulates another edition.

export type Block =
  | { readonly kind: "title" | "heading" | "text" | "caption"; readonly text: string }
  /** An image as wide as the column. */
  | { readonly kind: "figure"; readonly height: number };

export interface Measure {
  readonly columns: 1 | 2;
  /** In points. */
  readonly size: number;
  readonly width: number;
  readonly height: number;
  /** The printed number of the first page. */
  readonly firstPage: number;
  readonly partsWords: boolean;
}

export const journal: Measure = { columns: 2, size: 9, width: 612, height: 792, firstPage: 133, partsWords: true };
export const preprint: Measure = { columns: 1, size: 11, width: 595, height: 842, firstPage: 1, partsWords: false };

export type Font = "Times-Roman" | "Times-Bold";

export type Mark =
  | {
      readonly kind: "words";
      readonly x: number;
      readonly y: number;
      readonly size: number;
      readonly font: Font;
      readonly text: string;
    }
  | {
      readonly kind: "picture";
      readonly x: number;
      readonly y: number;
      readonly width: number;
      readonly height: number;
    };

/** Times glyph widths from the space character onwards, in thousandths of the font size. */
const widths = (
  "250 333 408 500 500 833 778 333 333 333 500 564 250 333 250 278 500 500 500 500 500 500 500 500 500 500 278 278 564 564 564 444 921 722 667" +
  " 667 722 611 556 722 722 333 389 722 611 889 722 722 556 722 667 556 611 722 722 944 722 722 611 333 278 333 469 500 333 444 500 444 500 444 333 500" +
  " 500 278 278 500 278 778 500 500 500 500 333 389 278 500 500 722 500 500 444"
)
  .split(" ")
  .map(Number);

export const widthOf = (text: string, size: number): number =>
  ([...text].reduce((sum, letter) => sum + (widths[letter.charCodeAt(0) - 32] ?? 500), 0) * size) / 1000;

const margin = 54;
const gutter = 20;

/** Returns the marks on each page. */
export function setPaper(blocks: readonly Block[], measure: Measure): readonly (readonly Mark[])[] {
  const { columns, size, width, height, firstPage } = measure;
  const column = (width - 2 * margin - (columns - 1) * gutter) / columns;
  const pages: Mark[][] = [[]];
  let at = 0;
  let y = height - margin;
  const room = (needed: number): void => {
    if (y - needed >= margin) return;
    y = height - margin;
    if (++at < columns) return;
    at = 0;
    pages.push([]);
  };
  const put = (mark: (x: number) => Mark): void => void pages.at(-1)?.push(mark(margin + at * (column + gutter)));
  for (const block of blocks) {
    if (block.kind === "figure") {
      room(block.height + size);
      y -= block.height;
      put((x) => ({ kind: "picture", x, y, width: column, height: block.height }));
      y -= size / 2;
      continue;
    }
    const own =
      block.kind === "title"
        ? size * 1.8
        : block.kind === "heading"
          ? size * 1.2
          : block.kind === "caption"
            ? size * 0.9
            : size;
    const font: Font = block.kind === "title" || block.kind === "heading" ? "Times-Bold" : "Times-Roman";
    if (block.kind === "heading") room(own * 5);
    for (const text of linesOf(block.text, column, own, measure.partsWords && block.kind === "text")) {
      room(own * 1.2);
      y -= own * 1.2;
      put((x) => ({ kind: "words", x, y, size: own, font, text }));
    }
    y -= size * 0.6;
  }
  return pages.map((marks, index) => [
    ...marks,
    { kind: "words", x: width / 2, y: margin / 2, size, font: "Times-Roman", text: String(firstPage + index) },
  ]);
}

function linesOf(text: string, width: number, size: number, parts: boolean): readonly string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(/\s+/)) {
    const longer = line === "" ? word : `${line} ${word}`;
    if (widthOf(longer, size) <= width) {
      line = longer;
      continue;
    }
    const [head, tail] = parts ? parted(word, width - widthOf(`${line} -`, size), size) : ["", word];
    lines.push(head === "" ? line : `${line} ${head}-`);
    line = tail;
  }
  return line === "" ? lines : [...lines, line];
}

/** Hyphenates a word to fit `width`, leaving at least three letters on each side. */
function parted(word: string, width: number, size: number): readonly [string, string] {
  if (!/^[A-Za-z]{7,}/.test(word)) return ["", word];
  let length = word.search(/[^A-Za-z]|$/) - 3;
  while (length >= 3 && widthOf(word.slice(0, length), size) > width) length--;
  return length < 3 ? ["", word] : [word.slice(0, length), word.slice(length)];
}
