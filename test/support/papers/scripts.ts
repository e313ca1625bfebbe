// A page with one sentence that has superscripts, "^{…}", subscripts, "_{…}", or small capitals, "~{…}".
import { makePdf } from "./make-pdf";
import { type Mark, widthOf } from "./set-paper";

const size = 10;
const rises: Readonly<Record<string, number>> = { "^": 3.6, _: -1.5, "~": 0 };

/** The sentence reads "Hence WORDS here." */
export function paperWithScripts(words: string): Buffer {
  const line = (text: string, y: number) => ({ kind: "words", x: 72, y, size, font: "Times-Roman", text }) as const;
  let x = 72;
  const sentence = `Hence ${words} here.`.split(/([\^_~]\{[^}]*\})/).map((part): Mark => {
    const rise = rises[part.charAt(0)];
    const text = rise === undefined ? part : part.slice(2, -1);
    const mark = { ...line(text, 676 + (rise ?? 0)), x, size: rise === undefined ? size : 7 };
    x += widthOf(text, mark.size);
    return mark;
  });
  const prose = "The keeper checks every order in which the lamps were lit.";
  return makePdf([[line(prose, 700), line(prose, 688), ...sentence, line(prose, 664)]]);
}
