// A committed record of what a season keeps in members-only, so that a clone which lacks that folder holds back the
// same things. Anyone may read it, so no entry derives from private words: even a short hash would confirm a guess.
import { hashText } from "../hash";
import { propertyIn } from "../markdown/front-matter";
import { callService } from "../publishing/calls";
import { anyUrl, withoutMaps } from "../publishing/location";

/** A second copy, in members-only, lists this computer's entries. Only those are ever removed from the record. */
export const recordFile = ".members-only.txt";

/** Identifies a public file that has private text, by its id if it has one, since that survives a rename. */
export const textEntry = (name: string, text = ""): string => `text ${propertyIn(text, "id") || name}`;

/** Identify a private session by its number and its date. A schedule may change either, but seldom both. */
export const sessionEntries = (text: string): readonly string[] =>
  [propertyIn(text, "number"), propertyIn(text, "meeting").slice(0, 10)]
    .filter(Boolean)
    .map((value) => `session ${value}`);

/**
 * Identify each link in a text by its server and the length of its path, which says nothing about the room. Links to
 * the common services need no entry. A link without a path gets none, because its server is the secret.
 */
export const callEntries = (text: string): readonly string[] =>
  (withoutMaps(text).match(anyUrl) ?? []).flatMap((url) => {
    const [server, ...path] = url.replace(/^[\w+.-]+:\/\/(?:[^/]*@)?|[/*_`]*(?:[?#].*)?$/g, "").split("/");
    if (callService.test(url) || path.length === 0) return [];
    return `call ${hashText(`${server} ${path.join("/").length}`.toLowerCase())}`;
  });

export const parseRecord = (text = ""): ReadonlySet<string> => new Set(text.match(/^\w+ .+/gm));

export const formatRecord = (entries: readonly string[]): string =>
  entries.length === 0
    ? ""
    : `# Tells a clone what to hold back, although it lacks members-only. Commit this file.\n${[...new Set(entries)].toSorted().join("\n")}\n`;
