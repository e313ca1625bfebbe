// Converts annotations from other programs to the W3C model, preserving comments, tags, colours and pages. Reads
// Hypothesis (export and API, h.readthedocs.io), Zotero (its own list and API items) and Readium annotation sets
// (github.com/readium/annotations).
import { upperFirst } from "#base/text";
import { isObject, type JsonObject, stringOrEmpty } from "#base/json";

/** Returns a file's annotations in the W3C model; undefined if the format is not recognised. */
export function toW3cAnnotations(json: unknown): readonly unknown[] | undefined {
  const items = itemsOf(json);
  return items?.map((item) => (isObject(item) ? toW3cModel(item) : item));
}

/** Returns how many annotations a paginated export lacks; undefined if it is complete. */
export function countMissingAnnotations(json: unknown): number | "some" | undefined {
  if (!isObject(json)) return undefined;
  const presentCount = itemsOf(json)?.length ?? 0;
  if (typeof json["total"] === "number" && json["total"] > presentCount) return json["total"] - presentCount;
  const pages = pagesOf(json);
  return [json["first"], pages.at(-1)?.["next"]].some((page) => typeof page === "string") ? "some" : undefined;
}

/** Returns the pages of a collection that are embedded in the file. */
function pagesOf(json: JsonObject): readonly JsonObject[] {
  const pages: JsonObject[] = [];
  for (let page = json["first"] ?? json["next"]; isObject(page); page = page["next"]) pages.push(page);
  return pages;
}

function itemsOf(json: unknown): readonly unknown[] | undefined {
  if (Array.isArray(json)) return json;
  if (!isObject(json)) return undefined;
  // A Hypothesis export has "annotations", and its API returns "rows".
  const all = ["items", "annotations", "rows"].map((name) => json[name]).find(Array.isArray);
  const pages = pagesOf(json);
  if (all !== undefined || pages.length > 0)
    return [...(all ?? []), ...pages.flatMap((page) => itemsOf({ ...page, next: undefined }) ?? [])];
  if (typeof json["first"] === "string") return [];
  return "target" in json || isZotero(json) ? [json] : undefined;
}

function toW3cModel(item: JsonObject): JsonObject {
  if (isZotero(item)) return ofZotero(item);
  return "text" in item || "tags" in item || "uri" in item ? ofHypothesis(item) : item;
}

/** Hypothesis has "text" and "tags" instead of bodies, and "updated" instead of "modified". */
function ofHypothesis(item: JsonObject): JsonObject {
  const { text: words, tags, updated, uri } = item;
  return {
    ...item,
    modified: item["modified"] ?? updated,
    target: item["target"] ?? uri,
    body: [
      ...toArray(item["body"]),
      ...(stringOrEmpty(words).trim() === "" ? [] : [{ type: "TextualBody", value: words }]),
      ...toArray(tags).map(tagBody),
    ],
  };
}

function isZotero(item: JsonObject): boolean {
  const data = isObject(item["data"]) ? item["data"] : item;
  return ["comment", "pageLabel", "annotationText", "annotationComment", "annotationPageLabel"].some(
    (name) => name in data,
  );
}

/** In items from Zotero's API, the field names are prefixed with "annotation". */
function ofZotero(item: JsonObject): JsonObject {
  const data = isObject(item["data"]) ? item["data"] : item;
  const field = (name: string): unknown => data[name] ?? data[`annotation${upperFirst(name)}`];
  const quotation = withoutFormatting(stringOrEmpty(field("text")));
  const page = stringOrEmpty(field("pageLabel"));
  const created = stringOrEmpty(data["dateAdded"]) || stringOrEmpty(data["dateModified"]);
  const key = stringOrEmpty(item["key"]) || stringOrEmpty(data["key"]) || stringOrEmpty(data["id"]);
  return {
    type: "Annotation",
    ...(key === "" ? {} : { id: `zotero:${key}` }),
    ...(created === "" ? {} : { created }),
    ...(stringOrEmpty(data["dateModified"]) === "" ? {} : { modified: data["dateModified"] }),
    body: [
      ...(stringOrEmpty(field("comment")).trim() === ""
        ? []
        : [{ type: "TextualBody", value: withoutFormatting(stringOrEmpty(field("comment"))) }]),
      ...toArray(data["tags"]).map(tagBody),
      ...colourBody(field("color")),
    ],
    target: {
      source: stringOrEmpty(data["parentItem"]) || stringOrEmpty(data["attachmentURI"]),
      selector: [
        ...(page === "" ? [] : [{ type: "PageSelector", label: page }]),
        ...(quotation === "" ? [] : [{ type: "TextQuoteSelector", exact: quotation }]),
      ],
    },
  };
}

/** Zotero stores its few formatting options as HTML tags. */
const withoutFormatting = (words: string): string => words.replaceAll(/<\/?(?:b|i|sub|sup)>/g, "");

/** Returns the tags and the colour that Readium stores on a body. */
export function readiumTagsAndColour(body: JsonObject): readonly JsonObject[] {
  const tags = [...toArray(body["tags"]), ...toArray(body["tag"]), ...toArray(body["keyword"])];
  return [...tags.map(tagBody), ...colourBody(body["color"])];
}

/** Returns the printed page number that a target refers to. */
export function printedPageOf(target: JsonObject): string {
  const selectors = toArray(target["selector"]).filter(isObject);
  const fragment = selectors
    .map((each) => stringOrEmpty(each["value"]))
    .flatMap((value) => /(?:^|[#&])page=([^&]+)/.exec(value)?.[1] ?? [])[0];
  const selector = selectors.find(({ type }) => type === "PageSelector");
  const label =
    stringOrEmpty(selector?.["label"]) ||
    (typeof selector?.["index"] === "number" ? String(selector["index"] + 1) : "");
  const meta = isObject(target["meta"]) ? stringOrEmpty(target["meta"]["page"]) : "";
  return (label || fragment || meta).trim();
}

function tagBody(tag: unknown): JsonObject {
  return {
    type: "TextualBody",
    purpose: "tagging",
    value: isObject(tag) ? stringOrEmpty(tag["tag"]) || stringOrEmpty(tag["name"]) : stringOrEmpty(tag),
  };
}

// Zotero's palette. Any other colour is named after the nearest of these.
const palette: Readonly<Record<string, readonly [number, number, number]>> = {
  yellow: [255, 212, 0],
  red: [255, 102, 102],
  green: [95, 178, 54],
  blue: [46, 168, 229],
  purple: [162, 138, 229],
  magenta: [229, 110, 238],
  orange: [241, 152, 55],
  gray: [170, 170, 170],
};

/** Users sort annotations by colour, so a colour is imported as a tag such as #yellow. */
function colourBody(colour: unknown): readonly JsonObject[] {
  const parts = /^#([\da-f]{2})([\da-f]{2})([\da-f]{2})/i
    .exec(stringOrEmpty(colour))
    ?.slice(1)
    .map((part) => Number.parseInt(part, 16));
  const colourDistance = ([, rgb]: readonly [string, readonly number[]]): number =>
    rgb.reduce((sum, part, at) => sum + (part - (parts?.[at] ?? 0)) ** 2, 0);
  const name =
    parts === undefined
      ? stringOrEmpty(colour)
      : (Object.entries(palette).toSorted((one, other) => colourDistance(one) - colourDistance(other))[0]?.[0] ?? "");
  return /^\p{L}/u.test(name) ? [tagBody(name)] : [];
}

export function toArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : value === undefined || value === null ? [] : [value];
}
