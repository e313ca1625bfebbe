// Strips Markdown from text.

/** Matches a list item, capturing its indentation and its text. */
export const bulletPattern = /^(\s*)(?:[-*+•]|\d{1,3}[.)])(?:\s+(.*))?$/;

export const withoutBullet = (line: string): string => line.replace(bulletPattern, "$2").trim();

export function stripMarkup(text: string): string {
  return text
    .replace(/<br\s*\/?>/gi, " ")
    .replace(/!\[[^\]]*\]\([^)]*\)/g, "")
    .replace(/\[([^[\]]*)\]\((?:[^()]|\([^()]*\))*\)/g, "$1")
    .replace(/(?<!\\)<[^>]*>/g, "")
    .replace(
      /(\*\*|(?<![\p{L}\p{N}])__|__(?![\p{L}\p{N}])|(?<![\p{L}\p{N}/])~~?(?=\S)|(?<=\S)~~?(?![\p{L}\p{N}])|`|(?<!\\)\*|(?<!\w)_|_(?!\w))/gu,
      "",
    )
    .replace(/\\([|*_#[\]<>])/g, "$1")
    .replace(/\s+/g, " ")
    .trim();
}

/** Removes only paired emphasis and code marks, so that "A* search" keeps its asterisk. */
export function withoutEmphasis(text: string): string {
  const plain = text.replace(/(?<![\w*/\\])(\*{1,3}|_{1,3}|`)(?=[^\s*])(.+?)(?<=[^\s*])\1(?![\w*])/g, "$2");
  return plain === text ? text : withoutEmphasis(plain);
}

/** Trims the punctuation that a Markdown heading would lose, so that the title survives an export. */
export function cleanTitle(text: string): string {
  return text
    .replace(/\s+/g, " ")
    .replaceAll("\\<", "<")
    .replace(/^(?:[\s:.–—]|-(?!\d))+|(?:\s+#+)?\s*$/g, "");
}

/** Splits a table cell into its non-empty lines. */
export const splitCellLines = (text: string): readonly string[] =>
  text.split(/\s*(?:<br\s*\/?>|\n)\s*/i).filter((line) => /[^\s*_]/.test(line));

export const isPlaceholder = (text: string): boolean =>
  /^(?:[[(]?(?:tb[adc]|to be (?:announced|confirmed|decided|determined)|none|n\/?a)[\])]?|[-–—?.]+)\.?$/i.test(
    stripMarkup(text),
  );
