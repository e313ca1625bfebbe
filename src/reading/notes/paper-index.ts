// The format of papers.json, the index of the user's own PDFs beside a season's notes. Unknown fields are preserved.
import { isObject, type JsonObject, parseJson, stringOrEmpty } from "#base/json";
import { uniqueBy } from "#base/maps";
import { collapseWhitespace } from "#base/text";
import type { Publication } from "../papers/identity/publication";
import { hashText } from "../hash";

export interface PaperIndex {
  /** Links by reading id: a path relative to the index, or a URI. */
  readonly papers: Readonly<Record<string, string>>;
  /** The complete file. */
  readonly json: JsonObject;
}

/** Describes a paper that belongs to no session. `authors` is absent until the PDF has been read. */
export interface PaperDetails extends Publication {
  readonly title: string;
  readonly authors?: readonly string[] | undefined;
  /** The key of the entry in the user's bibliography that supplied the details. */
  readonly citekey?: string | undefined;
  /** Set once the user has checked the details. Until then they are guesses. */
  readonly confirmed?: boolean | undefined;
}

/** The fields of the index that map reading ids to values. */
const fields = ["papers", "fingerprints", "details", "added", "tags"] as const;
type Field = (typeof fields)[number];

const entriesOf = (json: JsonObject, field: Field): readonly (readonly [string, unknown])[] =>
  isObject(json[field]) ? Object.entries(json[field]) : [];

const papersOf = (json: JsonObject): PaperIndex => ({
  papers: Object.fromEntries(
    entriesOf(json, "papers").flatMap(([id, link]) => (typeof link === "string" ? [[id, link]] : [])),
  ),
  json,
});

export const emptyPaperIndex = papersOf({ version: 1 });

/** Returns undefined if the text is not a valid index, in which case it must not be overwritten. */
export function parsePapers(text: string): PaperIndex | undefined {
  if (text.trim() === "") return emptyPaperIndex;
  const json = parseJson(text);
  return isObject(json) && json["version"] === 1 ? papersOf(json) : undefined;
}

/** Sets a reading's value in a field, or removes it if undefined. */
export const withIndexField = (index: PaperIndex, field: Field, id: string, value: unknown): PaperIndex =>
  withIndexValues(index, field, [[id, value]]);

/** Like `withIndexField`, for many readings. Ids are sorted, so that copies merge cleanly. */
export function withIndexValues(
  { json }: PaperIndex,
  field: Field,
  values: readonly (readonly [id: string, value: unknown])[],
): PaperIndex {
  const all = [...new Map([...entriesOf(json, field), ...values])].filter(([, value]) => value !== undefined);
  const sorted = Object.fromEntries(all.toSorted(([one], [other]) => (one < other ? -1 : 1)));
  return papersOf({ ...json, [field]: all.length === 0 && field !== "papers" ? undefined : sorted });
}

/** Adds the values that only `other` has. */
export const withMissingPapers = (index: PaperIndex, other: PaperIndex): PaperIndex =>
  fields.reduce(
    (merged, field) =>
      withIndexValues(merged, field, [...entriesOf(other.json, field), ...entriesOf(index.json, field)]),
    index,
  );

/**
 * Returns the ids that `other` cannot take from `index`: those that it lists, and those that it has for another PDF. A
 * paper that has been removed keeps its fingerprint, so that no other PDF inherits its notes.
 */
export function idsTakenIn(other: PaperIndex, index: PaperIndex): ReadonlySet<string> {
  const own = fingerprintsIn(index);
  const foreign = [...fingerprintsIn(other)].flatMap(([id, fingerprint]) => (own.get(id) === fingerprint ? [] : id));
  return new Set([...paperDetailsIn(other).keys(), ...foreign]);
}

/** Returns an index without its links, and without the ids that are taken in `other`. */
export function withoutPapersOf(index: PaperIndex, other: PaperIndex): PaperIndex {
  const taken = idsTakenIn(other, index);
  // The times decide under which folder a paper's progress is stored, so a paper that `other` has known gets none.
  const known = fingerprintsIn(other);
  const isLeftOut = (field: Field, id: string): boolean =>
    field === "papers" || taken.has(id) || (field === "added" && known.has(id));
  const kept = (field: Field) => entriesOf(index.json, field).filter(([id]) => !isLeftOut(field, id));
  return fields.reduce((rest, field) => withIndexValues(rest, field, kept(field)), emptyPaperIndex);
}

/**
 * Adds the papers that only a conflict copy lists. The index records which copies it has merged, so that a paper which
 * the reader then removes does not come back. Any other text is ignored.
 */
export function withPapersOfCopy(index: PaperIndex, text: string): PaperIndex {
  const copy = parsePapers(text);
  if (!copy || !isObject(copy.json["papers"] ?? copy.json["details"])) return index;
  const imported = [index.json["imported"] ?? []].flat();
  const hash = hashText(JSON.stringify(copy.json));
  if (imported.includes(hash)) return index;
  return papersOf({ ...withMissingPapers(index, withDistinctIds(copy, index)).json, imported: [...imported, hash] });
}

/** An id comes from a file's name, so two computers may have given the same one to different PDFs. */
function withDistinctIds(copy: PaperIndex, index: PaperIndex): PaperIndex {
  const own = fingerprintsIn(index);
  const listed = paperDetailsIn(copy);
  const idsByFingerprint = new Map([...own].map(([id, fingerprint]) => [fingerprint, id]));
  const newIds = new Map(
    [...fingerprintsIn(copy)]
      .filter(([id, fingerprint]) => listed.has(id) && (own.get(id) ?? fingerprint) !== fingerprint)
      .map(([id, fingerprint]) => [
        id,
        idsByFingerprint.get(fingerprint) ?? `${id}-${hashText(fingerprint).slice(0, 4)}`,
      ]),
  );
  return fields.reduce(
    (renamed, field) =>
      withIndexValues(
        renamed,
        field,
        entriesOf(copy.json, field).map(([id, value]) => [newIds.get(id) ?? id, value]),
      ),
    emptyPaperIndex,
  );
}

export const withPaperLink = (papers: PaperIndex, id: string, link: string | undefined): PaperIndex =>
  withIndexField(papers, "papers", id, link);

export const fingerprintsIn = ({ json }: PaperIndex): ReadonlyMap<string, string> =>
  new Map(entriesOf(json, "fingerprints").map(([id, fingerprint]) => [id, stringOrEmpty(fingerprint)]));

/** Returns when each paper was added to the index, as an ISO 8601 timestamp. */
export const timesAddedIn = ({ json }: PaperIndex): ReadonlyMap<string, string> =>
  new Map(entriesOf(json, "added").map(([id, time]) => [id, stringOrEmpty(time)]));

/** Trims tags, drops a leading hash, and keeps the first spelling of those that differ only in case. */
export const normaliseTags = (tags: readonly string[]): readonly string[] =>
  uniqueBy(
    tags.map((tag) => collapseWhitespace(tag.replaceAll(",", " ")).replace(/^#\s*/, "")).filter(Boolean),
    (tag) => tag.toLowerCase(),
  );

export const tagsIn = ({ json }: PaperIndex): ReadonlyMap<string, readonly string[]> =>
  new Map(entriesOf(json, "tags").map(([id, tags]) => [id, normaliseTags([tags].flat().map(stringOrEmpty))]));

/** Returns undefined for a key that BibTeX would not accept. */
export const parseCitekey = (key = ""): string | undefined =>
  /^[^\s\p{C},{}"\\%#~=]{1,100}$/u.test(key) ? key : undefined;

/** An id becomes the name of a notes file, so entries whose id could be a path are skipped. */
export function paperDetailsIn({ json }: PaperIndex): ReadonlyMap<string, PaperDetails> {
  return new Map(
    entriesOf(json, "details").flatMap(([id, details]) => {
      if (!isObject(details) || !/^[a-z][a-z\d-]*$/.test(id)) return [];
      const authors = Array.isArray(details["authors"])
        ? details["authors"].map(stringOrEmpty).filter(Boolean)
        : undefined;
      const text = (field: string): string | undefined => stringOrEmpty(details[field]).trim() || undefined;
      const year = /^[12]\d{3}$/.test(String(details["year"])) ? Number(details["year"]) : undefined;
      const link = /^https?:\/\/\S+$/.test(text("link") ?? "") ? text("link") : undefined;
      const confirmed = details["confirmed"] === true || undefined;
      const citekey = parseCitekey(text("citekey"));
      const kind = details["kind"] === "article" && ({ kind: "article" } as const);
      return [
        [
          id,
          { ...kind, title: text("title") ?? id, authors, year, venue: text("venue"), link, citekey, confirmed },
        ] as const,
      ];
    }),
  );
}

export function serializePaperIndex({ json }: PaperIndex): string {
  return `${JSON.stringify(json, undefined, 2)}\n`;
}
