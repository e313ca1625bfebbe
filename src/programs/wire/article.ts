// The messages with which the host has a page find an article and typeset it. The host fetches everything, and parses
// nothing; the page parses everything, and fetches nothing.
import * as z from "zod/mini";
import { bytesSchema } from "./paper-file";
import type { RpcContract } from "./rpc";

export const articleLimits = {
  /** The number of web pages in one reading. */
  pages: 12,
  pageBytes: 10_000_000,
  elements: 150_000,
  nesting: 150,
  /** Of one page's article. */
  characters: 1_500_000,
  /** These apply to a whole reading. */
  pictures: 200,
  allPicturesBytes: 60_000_000,
  pictureBytes: 10_000_000,
  picturePixels: 40_000_000,
} as const;

const names = <Name extends string>(...all: readonly Name[]): readonly Name[] => all;

export const textTags = [
  ...names("h1", "h2", "h3", "h4", "h5", "h6", "p", "div", "pre", "blockquote", "ul", "ol", "li", "dl", "dt", "dd"),
  ...names("table", "caption", "tr", "td", "th", "figure", "figcaption", "img", "a", "b", "i", "s", "code"),
  ...names("sub", "sup", "br"),
];
export const mathTags = [
  ...names("math", "mi", "mn", "mo", "mtext", "mspace", "mrow", "mstyle", "mpadded", "mphantom", "mfrac", "msqrt"),
  ...names("mroot", "msub", "msup", "msubsup", "mover", "munder", "munderover", "mtable", "mtr", "mtd"),
];
/** Attributes that affect only the layout. */
export const layoutAttributes = [
  ...names("colspan", "rowspan", "start", "dir", "display", "displaystyle", "mathvariant", "stretchy", "accent"),
  ...names("linethickness", "lspace", "rspace", "width"),
];

/** All that is kept of a page. No tag or attribute in it can run or load anything. */
export type ArticleNode = string | ArticleElement;

export interface ArticleElement {
  readonly tag: (typeof textTags | typeof mathTags)[number];
  readonly attributes?: Partial<Record<(typeof layoutAttributes)[number], string>> | undefined;
  /** The address to which a link leads, or at which a picture is. */
  readonly url?: string | undefined;
  /** The fragments by which the article's own links refer to this element. */
  readonly anchors?: readonly string[] | undefined;
  /** The page's label for a listing's language, such as "go". */
  readonly language?: string | undefined;
  /** A picture's children describe it. */
  readonly children: readonly ArticleNode[];
}

const nodesSchema: z.ZodMiniType<readonly ArticleNode[]> = z.lazy(() => z.array(z.union([z.string(), elementSchema])));
const elementSchema = z.object({
  tag: z.enum([...textTags, ...mathTags]),
  attributes: z.optional(z.partialRecord(z.enum(layoutAttributes), z.string())),
  url: z.optional(z.string()),
  anchors: z.optional(z.array(z.string())),
  language: z.optional(z.string()),
  children: nodesSchema,
});

/** Why a page's text may not be the reading: it stands before a login, only describes a paper, or has few words. */
const doubtSchema = z.enum(["login", "abstract", "brief"]);
export type ArticleDoubt = z.infer<typeof doubtSchema>;

const articleSchema = z.object({
  title: z.string(),
  author: z.optional(z.string()),
  /** The day of publication, as it is printed. It ends in the year. */
  published: z.optional(z.string()),
  /** The page's own address: the one from which it was fetched or, for a saved file, the one that it states. */
  url: z.optional(z.string()),
  body: nodesSchema,
  words: z.int(),
  doubt: z.optional(doubtSchema),
  /** The addresses of the pictures that the host has to load. */
  pictures: z.array(z.string()),
  /** Set if much of the page's prose lies outside the article: the number of its words. */
  omittedWords: z.optional(z.int()),
  /** Whether the page shows signs of a paywall, so that the text may be only the article's opening. */
  hasPaywall: z.optional(z.boolean()),
  /** Whether any formula could not be typeset. */
  hasRawFormulas: z.optional(z.boolean()),
});
export type Article = z.infer<typeof articleSchema>;

const refusalSchema = z.enum(["login", "empty", "too complex"]);
export type ArticleRefusal = z.infer<typeof refusalSchema>;

const webPageSchema = z.object({
  text: z.string(),
  /** A `file:` URL stands for a saved file. */
  url: z.string(),
  contentType: z.string(),
});
export type WebPage = z.infer<typeof webPageSchema>;

const articleSetSchema = z.object({
  /** The reading's title, which is printed above several pages. */
  title: z.optional(z.string()),
  /** The day of saving, as it is printed. */
  date: z.string(),
  articles: z.array(articleSchema),
  /** The addresses of the reading's pages that the copy lacks. */
  lostPages: z.array(z.string()),
  pictures: z.array(z.object({ url: z.string(), bytes: bytesSchema })),
});
export type ArticleSet = z.infer<typeof articleSetSchema>;

export const articlePageContract = {
  findArticle: { params: webPageSchema, result: z.union([articleSchema, z.object({ refusal: refusalSchema })]) },
  /** Returns a PDF. */
  typesetArticles: { params: articleSetSchema, result: z.object({ bytes: bytesSchema }) },
} as const satisfies RpcContract;

/** Whether a file's name is that of a saved web page or of Markdown. */
export const isArticleFile = (name: string): boolean =>
  articleExtensions.includes(name.split(".").at(-1)?.toLowerCase() ?? "");
export const articleExtensions: readonly string[] = ["html", "htm", "xhtml", "md", "markdown"];
