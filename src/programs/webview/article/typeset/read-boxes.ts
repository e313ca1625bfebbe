// Reads back where the browser has put each word, formula and picture.
import type { ArticleElements } from "./build-elements";
import { standardCharacters, type TextStyle, textStyleOf } from "./fonts";

/** What the boxes within one element share. */
export interface Context {
  /** The paragraph, row or other block. */
  readonly block: Element | null;
  readonly heading: Element | null;
  readonly link: string | undefined;
  readonly isTitle: boolean;
  readonly isCaption: boolean;
  readonly isStruck: boolean;
  readonly listing: Element | undefined;
  /** The colour of a token of code, in CSS. */
  readonly colour: string | undefined;
}

interface Placed {
  readonly rect: DOMRect;
  readonly context: Context;
}

export interface TextBox extends Placed {
  readonly kind: "text";
  readonly text: string;
  readonly style: TextStyle;
  readonly isStandard: boolean;
  /** In a listing: the white space before this text, whether its line wraps there, and whether the listing starts. */
  readonly code: { readonly gap: string; readonly isWrapped: boolean; readonly isFirst: boolean } | undefined;
}

export type Box =
  | TextBox
  | (Placed & { readonly kind: "formula"; readonly element: Element })
  | (Placed & { readonly kind: "picture"; readonly element: HTMLImageElement });

/** In these scripts a letter's shape or place depends on its neighbours, so words are drawn whole. */
const shapedScripts =
  "Arabic Hebrew Syriac Devanagari Bengali Gurmukhi Gujarati Tamil Telugu Kannada Malayalam Sinhala Myanmar Khmer Tibetan";
const shaped = shapedScripts
  .split(" ")
  .map((script) => `\\p{sc=${script}}`)
  .join("");
/** Matches a run of the standard fonts' characters, a word to be drawn, or a character to be drawn. */
const tokenPattern = new RegExp(
  `([${standardCharacters}]{1,200}(?!\\p{M}))|[${shaped}][${shaped}\\p{M}\\u200c\\u200d]{0,30}|\\p{RI}{2}|[^\\s\\p{C}](?:\\p{M}|\\p{EMod}|\\u200d\\S){0,8}`,
  "gu",
);

/** Returns the boxes in reading order. */
export function readBoxes({ main, links, depths }: ArticleElements): readonly Box[] {
  const boxes: Box[] = [];
  const range = new Range();
  const measure = (node: Text, start: number, end: number): readonly DOMRect[] => {
    range.setStart(node, start);
    range.setEnd(node, end);
    return [...range.getClientRects()].filter(({ width }) => width > 0);
  };
  /** The white space since the last word. */
  let gap = "";
  const codeAt = (rect: DOMRect, listing: Element): TextBox["code"] => {
    const last = boxes.at(-1)?.rect ?? rect;
    const isFirst = boxes.at(-1)?.context.listing !== listing;
    return { gap, isWrapped: !gap.includes("\n") && rect.top > last.bottom - 3, isFirst };
  };
  const readText = (node: Text, style: TextStyle, context: Context): void => {
    const { data } = node;
    const add = (start: number, end: number, isStandard: boolean): void => {
      const [rect, ...more] = measure(node, start, end);
      if (!rect) return;
      const middle = (start + end) >> 1;
      if (more.length > 0 && isStandard && middle > start) {
        // The word is broken across lines.
        add(start, middle, true);
        add(middle, end, true);
      } else {
        const code = context.listing && codeAt(rect, context.listing);
        boxes.push({ kind: "text", text: data.slice(start, end), rect, style, isStandard, code, context });
        gap = "";
      }
    };
    let end = 0;
    for (const { 0: token, 1: standard, index } of data.matchAll(tokenPattern)) {
      gap += data.slice(end, index);
      end = index + token.length;
      add(index, end, standard !== undefined);
    }
    gap += data.slice(end);
  };
  const read = (element: Element, outer: Context): void => {
    const name = element.localName;
    const context: Context = {
      block:
        /^(?:p|li|pre|dd|dt|div|tr|small|figcaption|h\d)$/.test(name) && outer.block?.localName !== "tr"
          ? element
          : outer.block,
      heading: depths.has(element) ? element : outer.heading,
      link: links.get(element) ?? outer.link,
      isTitle: outer.isTitle || element.classList.contains("title"),
      isCaption: outer.isCaption || name === "figcaption" || name === "small",
      isStruck: outer.isStruck || name === "s",
      listing: name === "pre" ? element : outer.listing,
      colour: element.matches("[class^=code-]") ? getComputedStyle(element).color : outer.colour,
    };
    if (name === "pre") gap = "\n\n";
    if (element instanceof HTMLImageElement)
      boxes.push({ kind: "picture", element, rect: element.getBoundingClientRect(), context });
    else if (name === "math") boxes.push({ kind: "formula", element, rect: element.getBoundingClientRect(), context });
    else {
      let style: TextStyle | undefined;
      for (const child of element.childNodes) {
        if (child instanceof Element) read(child, context);
        else if (child instanceof Text && (context.listing || /\S/.test(child.data)))
          readText(child, (style ??= textStyleOf(element)), context);
      }
    }
  };
  read(main, {
    block: null,
    heading: null,
    link: undefined,
    isTitle: false,
    isCaption: false,
    isStruck: false,
    listing: undefined,
    colour: undefined,
  });
  return boxes.filter(({ rect }) => rect.width > 0 && rect.height > 0);
}
