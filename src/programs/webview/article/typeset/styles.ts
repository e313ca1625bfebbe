// How an article is laid out. Lengths are in CSS pixels, two to a PDF unit.
import { articlePage } from "#reading/papers/layout/article-page";

const { textWidth, textSize, codeSize, shown } = articlePage;
const tabSize = 4;
/** In characters, how much further the rest of a wrapped line of code is indented. */
const hang = 2;

/** Returns the padding of a line of code. One that must wrap gives up some of a deep indentation. */
export function linePadding(indent: string, length: number): string {
  const columns = indent.split("\t").reduce((sum, part) => sum - (sum % tabSize) + tabSize + part.length, -tabSize);
  return `min(${columns + hang}ch, max(40%, 100% - ${length - hang}ch - 1px))`;
}

/** The fonts have the same metrics as the PDF's standard fonts, which stand in for them. */
export const articleCss = `
  main { all: initial; display: block; width: ${textWidth}px; font: ${textSize}px/1.38 "Times New Roman", "Liberation Serif", serif; overflow-wrap: break-word }
  * { font-kerning: none; font-variant-ligatures: none; text-rendering: geometricPrecision }
  h1, h2, h3, h4, h5, h6, header, small, figcaption, caption { font-family: Arial, "Liberation Sans", sans-serif; line-height: 1.25 }
  h1, h2, h3, h4, h5, h6 { font-size: 22px; margin: 34px 0 12px }
  .major { font-size: 27px }
  h1.title, header { font-size: 36px; font-weight: bold; margin: 20px 0 8px }
  header + small + .title, header + .title, header ~ .title { font-size: 31px }
  small, figcaption, caption { font-size: 17px; margin: 8px 0 20px; text-align: start }
  small { display: block }
  p, ul, ol, dl, pre, table, figure, blockquote { margin: 16px 0 }
  li :is(ul, ol), :is(td, th) > * { margin-block: 4px }
  ul, ol { list-style: none; padding-inline-start: 36px }
  dt { font-weight: bold }
  dd { margin-inline-start: 28px }
  blockquote { padding-inline-start: 20px }
  .deep { margin-inline-start: 0; padding-inline-start: 0 }
  .marker { display: inline-flex; justify-content: end; width: 28px; margin-inline: -36px 8px; white-space: pre }
  pre, code { font-family: "Courier New", "Liberation Mono", monospace; font-size: max(0.83em, ${codeSize}px) }
  pre { margin-inline: -${shown.side}px; padding: 12px ${shown.side}px; font-size: ${codeSize}px; line-height: 1.35; white-space: pre-wrap; tab-size: ${tabSize}; direction: ltr }
  pre.wrapped { padding-top: 30px }
  .line { display: block; text-indent: -${hang}ch }
  .code-comment { color: #1d6321 }
  .code-string { color: #9c1414 }
  .code-keyword { color: #7a1aa6 }
  .code-literal { color: #0a3fc4 }
  .code-call { color: #664a12 }
  sup, sub { font-size: 70%; line-height: 0 }
  table { border-collapse: collapse; font-size: 19px }
  table.wide { font-size: 15px; overflow-wrap: anywhere }
  table.wide code { font-size: 1em }
  td, th { padding: 5px 8px; text-align: start; vertical-align: top }
  img { max-width: 100%; max-height: 900px; object-fit: contain }
  img.large { display: block; margin: 16px auto }
  math[display="block"] { width: max-content; margin: 12px auto }`;
