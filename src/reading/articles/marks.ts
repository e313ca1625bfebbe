// What a saved article's PDF states about itself, so that the viewer need not guess.
import { stringOrEmpty } from "#base/json";
import type { PaperIdentity } from "../papers/identity/identity";

/** The key, in the PDF's information dictionary, of the original's address. It is empty if that is unknown. */
export const originalKey = "IDSRGOriginal";

/** Returns the tag of the marked content that holds a heading. */
export const headingTag = (depth: number): string => `IDSRGHeading${depth}`;

export const headingDepthOf = (tag: string | null | undefined): number | undefined =>
  Number(/^IDSRGHeading(\d)$/.exec(tag ?? "")?.[1]) || undefined;

/** Returns the tag of the empty marked content that precedes a listing. */
export const listingTag = (language: string): string =>
  `IDSRGListing${language.replaceAll("+", "p").replaceAll("#", "sharp").replaceAll(/\W/g, "")}`;

export const listingLanguageOf = (tag: string | null | undefined): string | undefined =>
  /^IDSRGListing(\w{1,40})$/.exec(tag ?? "")?.[1];

const gapLetters: Readonly<Record<string, string>> = { "\n": "n", "\t": "t", " ": "s" };

/**
 * Returns the tag of the marked content that holds a stretch of code. A PDF has no white space, so the tag spells out
 * the `gap` before that stretch: "n1s4" is a line feed and four spaces.
 */
export function codeTag(gap: string): string {
  const lines = gap.replaceAll(/\S/g, "").split("\n");
  const kept = "\n".repeat(lines.length - 1) + lines.at(-1)?.replaceAll(/[^\t]/g, " ");
  const runs = (kept.match(/\n{1,999}|\t{1,999}| {1,999}/g) ?? []).slice(0, 20);
  return `IDSRGCode${runs.map((run) => `${gapLetters[run.charAt(0)]}${run.length}`).join("")}`;
}

export const codeGapOf = (tag: string | null | undefined): string | undefined =>
  /^IDSRGCode((?:[nts]\d{1,3}){0,20})$/
    .exec(tag ?? "")?.[1]
    ?.replaceAll(/(\D)(\d+)/g, (_, letter: string, count: string) =>
      "\n\t ".charAt("nts".indexOf(letter)).repeat(Number(count)),
    );

/** Recognises a saved article without parsing it. Misses one whose information dictionary is compressed. */
export const isSavedArticle = (pdf: Uint8Array): boolean =>
  String.fromCharCode(...pdf.subarray(0, 32_000)).includes(`/${originalKey}`);

/** Reads a PDF's information dictionary, as pdf.js reports it. Undefined unless the PDF is a saved article. */
export function savedArticleIdentity(information: Readonly<Record<string, unknown>>): PaperIdentity | undefined {
  const { Title, Author, CreationDate, Custom } = information;
  const original: unknown = Custom instanceof Map ? Custom.get(originalKey) : undefined;
  if (typeof original !== "string") return undefined;
  return {
    kind: "article",
    title: stringOrEmpty(Title).slice(0, 1000),
    authors: [stringOrEmpty(Author).slice(0, 1000)].filter(Boolean),
    year: Number(/^D:(\d{4})/.exec(stringOrEmpty(CreationDate))?.[1]) || undefined,
    link: /^https?:\/\/\S{1,990}$/.test(original) ? original : undefined,
  };
}
