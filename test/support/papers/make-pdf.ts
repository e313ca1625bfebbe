// Writes minimal uncompressed PDFs that use only the standard fonts.
import { createHash } from "node:crypto";
import type { Mark } from "./set-paper";

export interface PdfOptions {
  readonly width?: number;
  readonly height?: number;
  /** Outline entries and their target pages, numbered from 1. */
  readonly outline?: readonly (readonly [title: string, page: number])[];
  /** Link annotations. `box` is measured from the lower left of the page. */
  readonly links?: readonly {
    readonly page: number;
    readonly box: readonly [number, number, number, number];
    /** A page or a URL. */
    readonly to: number | string;
  }[];
  /** Embedded highlight annotations and their comments. */
  readonly highlights?: readonly {
    readonly page: number;
    readonly box: readonly [number, number, number, number];
    readonly says: string;
    /** Replaces the subtype and the colour. */
    readonly entries?: string;
  }[];
  /** JavaScript for the file's open action, which the viewer must not run. */
  readonly script?: string;
  readonly password?: string;
  /** The rotation of every page, in degrees. */
  readonly rotate?: 90 | 180 | 270;
  /** Makes the image black and CCITT-encoded, as document scanners do. */
  readonly fax?: boolean;
  /** More operators for each page, the dictionaries of the fonts that they name, and any other resources. */
  readonly raw?: {
    readonly operators: string;
    readonly fonts: Readonly<Record<string, string>>;
    readonly resources?: string;
  };
}

export function makePdf(pages: readonly (readonly Mark[])[], options: PdfOptions = {}): Buffer {
  const {
    width = 612,
    height = 792,
    outline = [],
    links = [],
    highlights = [],
    script,
    password,
    rotate = 0,
    fax = false,
    raw,
  } = options;
  const objects: string[] = [];
  const add = (text: string): number => objects.push(text);
  const set = (number: number, text: string): void => {
    objects[number - 1] = text;
  };
  const key = password === undefined ? undefined : new Lock(password);
  const catalog = add("");
  const tree = add("");
  const roman = add(font("Times-Roman"));
  const bold = add(font("Times-Bold"));
  const rawFonts = Object.entries(raw?.fonts ?? {}).map(([name, entries]) => ` /${name} ${add(entries)} 0 R`);
  const picture = add("");
  const [entries, content] = fax ? faxed : coloured;
  set(picture, stream(`/Type /XObject /Subtype /Image ${entries}`, content, picture, key));
  const sheets = pages.map(() => add(""));
  const leadTo = (page: number): string => `[${sheets[page - 1] ?? 0} 0 R /XYZ 0 ${height} 0]`;
  pages.forEach((marks, index) => {
    const content = add("");
    set(content, stream("", [...marks.map(drawn), ...(raw ? [raw.operators] : [])].join("\n"), content, key));
    const own = [
      ...links
        .filter(({ page }) => page === index + 1)
        .map(
          ({ box, to }) =>
            `/Subtype /Link /Border [0 0 0] /Rect [${box.join(" ")}] ${typeof to === "string" ? `/A << /S /URI /URI (${to}) >>` : `/Dest ${leadTo(to)}`}`,
        ),
      ...highlights
        .filter(({ page }) => page === index + 1)
        .map(
          ({ box: [x1, y1, x2, y2], says, entries = "/Subtype /Highlight /C [1 0.9 0.2]" }) =>
            `${entries} /Rect [${x1} ${y1} ${x2} ${y2}] /Contents (${escaped(says)})` +
            ` /QuadPoints [${x1} ${y2} ${x2} ${y2} ${x1} ${y1} ${x2} ${y1}]`,
        ),
    ].map((entries) => `${add(`<< /Type /Annot ${entries} >>`)} 0 R`);
    set(
      sheets[index] ?? 0,
      `<< /Type /Page /Parent ${tree} 0 R /MediaBox [0 0 ${width} ${height}] /Rotate ${rotate} /Contents ${content} 0 R /Annots [${own.join(" ")}]` +
        ` /Resources << /Font << /R ${roman} 0 R /B ${bold} 0 R${rawFonts.join("")} >> /XObject << /I ${picture} 0 R >>${raw?.resources ?? ""} >> >>`,
    );
  });
  set(tree, `<< /Type /Pages /Count ${sheets.length} /Kids [${sheets.map((sheet) => `${sheet} 0 R`).join(" ")}] >>`);
  const entriesOfOutline = outline.map(([title, page]) => `/Title (${escaped(title)}) /Dest ${leadTo(page)}`);
  const top = outline.length === 0 ? "" : ` /Outlines ${addOutline(entriesOfOutline, add, set)} 0 R`;
  const action = script === undefined ? "" : ` /OpenAction << /S /JavaScript /JS (${escaped(script)}) >>`;
  set(catalog, `<< /Type /Catalog /Pages ${tree} 0 R${top}${action} >>`);
  return written(objects, catalog, key);
}

/** Two images: four coloured pixels, and eight identical rows in ITU-T T.6 encoding. */
const coloured = [
  "/Width 2 /Height 2 /ColorSpace /DeviceRGB /BitsPerComponent 8",
  "\xd0\x30\x30\x30\x90\x30\x30\x30\xd0\xe0\xc0\x20",
] as const;
const faxed = [
  "/Width 8 /Height 8 /ColorSpace /DeviceGray /BitsPerComponent 1 /Filter /CCITTFaxDecode /DecodeParms << /K -1 /Columns 8 /Rows 8 /BlackIs1 true >>",
  "\xff\x00\x10\x01",
] as const;

const font = (name: string): string =>
  `<< /Type /Font /Subtype /Type1 /BaseFont /${name} /Encoding /WinAnsiEncoding >>`;
const escaped = (text: string): string => text.replaceAll(/[\\()]/g, (letter) => `\\${letter}`);

function drawn(mark: Mark): string {
  if (mark.kind === "picture") return `q ${mark.width} 0 0 ${mark.height} ${mark.x} ${mark.y} cm /I Do Q`;
  return `BT /${mark.font === "Times-Bold" ? "B" : "R"} ${mark.size} Tf ${mark.x} ${mark.y} Td (${escaped(mark.text)}) Tj ET`;
}

function stream(entries: string, content: string, number: number, key: Lock | undefined): string {
  const bytes = key ? key.locked(content, number) : content;
  return `<< ${entries} /Length ${bytes.length} >>\nstream\n${bytes}\nendstream`;
}

function addOutline(
  entries: readonly string[],
  add: (text: string) => number,
  set: (number: number, text: string) => void,
): number {
  const top = add("");
  const items = entries.map(() => add(""));
  entries.forEach((entry, at) => {
    const beside = (name: string, item: number | undefined): string =>
      item === undefined ? "" : ` /${name} ${item} 0 R`;
    set(
      items[at] ?? 0,
      `<< ${entry} /Parent ${top} 0 R${beside("Prev", items[at - 1])}${beside("Next", items[at + 1])} >>`,
    );
  });
  set(top, `<< /Type /Outlines /First ${items[0] ?? 0} 0 R /Last ${items.at(-1) ?? 0} 0 R /Count ${items.length} >>`);
  return top;
}

function written(objects: readonly string[], catalog: number, key: Lock | undefined): Buffer {
  let text = "%PDF-1.4\n%\xe2\xe3\xcf\xd3\n";
  const places = objects.map((object, index) => {
    const place = text.length;
    text += `${index + 1} 0 obj\n${object}\nendobj\n`;
    return place;
  });
  const table = text.length;
  const id = key
    ? ` /ID [<${hex(key.id)}> <${hex(key.id)}>] /Encrypt << /Filter /Standard /V 1 /R 2 /P -4` +
      ` /O <${hex(key.owner)}> /U <${hex(key.user)}> >>`
    : "";
  text +=
    `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n${places.map((place) => `${String(place).padStart(10, "0")} 00000 n \n`).join("")}` +
    `trailer\n<< /Size ${objects.length + 1} /Root ${catalog} 0 R${id} >>\nstartxref\n${table}\n%%EOF\n`;
  return Buffer.from(text, "latin1");
}

const hex = (bytes: string): string => Buffer.from(bytes, "latin1").toString("hex");
const md5 = (bytes: string): string =>
  createHash("md5").update(Buffer.from(bytes, "latin1")).digest().toString("latin1");

/**
 * The oldest form of PDF encryption (ISO 32000-1, 7.6.3), which suffices to trigger a password prompt. Encrypts only
 * streams, not strings.
 */
class Lock {
  readonly id = "0123456789abcdef";
  readonly owner: string;
  readonly user: string;
  readonly #key: string;

  constructor(password: string) {
    const padding = Buffer.from("28BF4E5E4E758A4164004E56FFFA01082E2E00B6D0683E802F0CA9FE6453697A", "hex").toString(
      "latin1",
    );
    const padded = (password + padding).slice(0, 32);
    this.owner = rc4(md5(padded).slice(0, 5), padded);
    this.#key = md5(`${padded}${this.owner}\xfc\xff\xff\xff${this.id}`).slice(0, 5);
    this.user = rc4(this.#key, padding);
  }

  locked(content: string, number: number): string {
    return rc4(
      md5(`${this.#key}${String.fromCharCode(number & 255, (number >> 8) & 255, 0, 0, 0)}`).slice(0, 10),
      content,
    );
  }
}

function rc4(key: string, text: string): string {
  const box = Array.from({ length: 256 }, (_, at) => at);
  const swap = (one: number, other: number): void => {
    [box[one], box[other]] = [box[other] ?? 0, box[one] ?? 0];
  };
  for (let at = 0, other = 0; at < 256; at++) {
    other = (other + (box[at] ?? 0) + key.charCodeAt(at % key.length)) & 255;
    swap(at, other);
  }
  let one = 0;
  let other = 0;
  return [...text]
    .map((letter) => {
      one = (one + 1) & 255;
      other = (other + (box[one] ?? 0)) & 255;
      swap(one, other);
      return String.fromCharCode(letter.charCodeAt(0) ^ (box[((box[one] ?? 0) + (box[other] ?? 0)) & 255] ?? 0));
    })
    .join("");
}
