// A page with one formula, in fonts that name their glyphs as TeX does and do not say what they stand for.
import { makePdf } from "./make-pdf";

function font(name: string, differences: string, base = ""): string {
  const widths = Array.from({ length: 128 }, (_, code) => (code === 13 && name === "CMSY10" ? 0 : 500));
  return `<< /Type /Font /Subtype /Type1 /BaseFont /${name} /FirstChar 0 /LastChar 127 /Widths [${widths.join(" ")}]
    /Encoding << ${base} /Differences [${differences}] >> >>`;
}

const fonts = {
  Sy: font(
    "CMSY10",
    `1 /minus 3 /precedesequal 5 /homemade 13 /negationslash 32 /arrowleft /arrowright 40 /arrowdblleft /arrowdblright
    50 /element 55 /mapsto 66 /B 106 /bar`,
  ),
  Mi: font(
    "CMMI10",
    "8 /epsilon1 10 /lscript 11 /kappa 14 /nu 44 /arrowhookleft /arrowhookright /triangleright /triangleleft 126 /vector",
  ),
  /** A publisher's copy of TeX's mathematical italic, whose "semicolon" is a comma. */
  House: font("HouseMath", "1 /u /semicolon /v"),
  /** Has its signs at their usual codes, and leaves those of TeX's Greek letters without names. */
  Win: font("CMMI10", "", "/BaseEncoding /WinAnsiEncoding"),
  /** Names its glyphs by their characters' numbers. */
  Num: font("MTSY", "43 /C43 60 /homemade"),
  Mt: font("MTSYN", "43 /plus 59 /semicolon 61 /equal 91 /bracketleft 93 /bracketright"),
  He: font("HouseRoman", "1 /uni05BC /uni21AA"),
};

/** The sentence reads "Hence FORMULA here." The formula's text operators start at (100, 676), and `lines` follow. */
export function paperWithFormula(formula: string, lines = "", hasSmallPrint = false): Buffer {
  const text = "The keeper checks every order in which the lamps were lit.";
  const rows = (length: number, size: number) =>
    Array.from(
      { length },
      (_, row) => ({ kind: "words", x: 72, y: 700 - 12 * row, size, font: "Times-Roman", text }) as const,
    );
  const later = hasSmallPrint ? [rows(25, 9), rows(50, 10)] : [];
  const operators = `BT /R 10 Tf 72 676 Td (Hence) Tj 28 0 Td ${formula} /R 10 Tf ( here.) Tj ET ${lines}`;
  return makePdf([rows(2, 10), ...later], { raw: { operators, fonts } });
}

export const notEqual = String.raw`(ticket ) Tj /Sy 10 Tf (\015) Tj /R 10 Tf (= turn) Tj`;
