// Finds who wrote an article and when: in the page's metadata, or else in the lines around its title.
import { isObject } from "#base/json";
import type { Article } from "#programs/wire/article";
import { all, headings, textOf } from "./dom";

type Publication = Pick<Article, "author" | "published">;

/** What a page says before its scripts and its clutter are removed. */
export interface Credits {
  readonly stated: Publication;
  /** The blocks that have text of their own, in order. */
  readonly lines: readonly (Publication & { readonly element: Element })[];
}

const month = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]{0,6}\\.?";
const day = "\\d\\d?(?:st|nd|rd|th)?";
const datePattern = new RegExp(`\\b(?:(?:${day} ${month}|${month} ${day}),? \\d{4}|\\d{4}-\\d\\d-\\d\\d)`);
const bylinePattern =
  /(?:^|(?:[Pp]osted|[Ww]ritten|[\d·•|,]) )[Bb]y:? (\p{Lu}[\p{L}.'’-]*(?: (?:(?:and|de|van|von|&) )?\p{Lu}[\p{L}.'’-]*(?![\p{L}.]| \d| by))+)/u;
const authors = "[rel=author],[itemprop=author],.author,.author-name,.post-author,.p-author";
const blocks = `p,div,li,td,dd,pre,address,header,footer,section,article,${headings}`;
const lineLengthMax = 120;
/** The offsets from the title, in lines, at which a byline is looked for. */
const nearTitle = [1, 2, -1, 3, 4, -2];

export function readCredits(page: Document): Credits {
  const meta = (selector: string): readonly string[] =>
    all(page, `meta:is(${selector})`).map((each) => each.getAttribute("content")?.trim() ?? "");
  const data = linkedData(page);
  const names = [
    meta("[name=citation_author]"),
    [data["author"]].flat().map((each: unknown) => (isObject(each) ? each["name"] : each)),
    meta("[name=author i]"),
    meta("[property='article:author'],[name='dc.creator' i]"),
  ].map((list) => [...new Set(list)].filter((name) => typeof name === "string" && /^[^/@]+$/.test(name)).join(", "));
  const dates = [
    ...meta("[property='article:published_time'],[name=date],[itemprop=datePublished],[name='dc.date' i]"),
    String(data["datePublished"]),
    page
      .querySelector("time:is([pubdate],[itemprop=datePublished],[itemprop=dateCreated])")
      ?.getAttribute("datetime") ?? "",
  ];
  const texts = all(page.body, ":not(script,style,nav *)").filter(({ childNodes }) =>
    [...childNodes].some((child) => child instanceof Text && child.data.trim() !== ""),
  );
  const elements = new Set(texts.map((each) => each.closest(blocks) ?? each));
  return {
    stated: { author: names.find(Boolean)?.slice(0, 300), published: dates.map(dateIn).find(Boolean) },
    lines: [...elements].map((element) => ({ element, ...creditsIn(element) })),
  };
}

/** Removes a line that says no more than the result, which is printed anyway. */
export function takePublication({ stated, lines }: Credits, title: Element | undefined): Publication {
  const at = lines.findIndex(({ element }) => title?.contains(element));
  const near = at < 0 ? [] : nearTitle.flatMap((offset) => lines[at + offset] ?? []);
  const author = stated.author ?? near.find((line) => line.author)?.author;
  const published = near.find((line) => line.published)?.published ?? stated.published;
  for (const { element, ...line } of near) {
    const text = textOf(element);
    const rest = (line.published === published ? text.replace(datePattern, "") : text).replace(author ?? "", "");
    const isRepeated = rest !== text && /^(?:posted|published|written|by|on|[\s\p{P}|])*$/iu.test(rest);
    if (isRepeated && !element.querySelector("figure")) element.remove();
  }
  return { author, published };
}

function creditsIn(element: Element): Publication {
  const [date, author] = ["time,.date,.post-date", authors].map((selector) =>
    element.matches(selector)
      ? element
      : element.querySelector(`:scope > :is(${selector}),:scope > span :is(${selector})`),
  );
  const shortText = (each: Element | null | undefined): string => {
    const text = each ? textOf(each) : "";
    return text.length <= lineLengthMax ? text : "";
  };
  const text = shortText(element);
  // A sentence or a revision may give another date than the article's.
  const isOtherDate = /^\D*(?:update|modif|revis|edit)/i.test(text) || /(?: \p{Ll}+){3}/u.test(text);
  return {
    author: bylinePattern.exec(text)?.[1] ?? /^(?:by:? )?(\D+)$/i.exec(shortText(author))?.[1],
    published: isOtherDate ? undefined : dateIn(shortText(date) || text),
  };
}

/** Returns the first date in a text, in the form “3 March 2019”. */
function dateIn(text: string): string | undefined {
  const found = datePattern.exec(text)?.[0].replace(/(?<=\d)(?:st|nd|rd|th)/, "") ?? "";
  const date = new Date(found.includes(" ") ? `${found} UTC` : found);
  return date.getUTCFullYear() > 1900
    ? date.toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" })
    : undefined;
}

/** Returns the page's JSON-LD description of its article, or an empty one. */
function linkedData(page: Document): Readonly<Record<string, unknown>> {
  const items = all(page, "script[type='application/ld+json']").flatMap(({ textContent }): unknown => {
    try {
      const data: unknown = JSON.parse(textContent);
      return isObject(data) ? (data["@graph"] ?? data) : data;
    } catch {
      return [];
    }
  });
  return items.filter(isObject).find((item) => typeof item["datePublished"] === "string") ?? {};
}
