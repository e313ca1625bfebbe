// A committed record of what a season's members-only folders hold, so that a clone which lacks them reaches the same
// verdicts. It has no text: each line is a kind and a hash, too short to single out one guess among many.
import { hashText } from "../hash";
import { propertyIn } from "../markdown/front-matter";
import { callService } from "../publishing/calls";
import { anyUrl, withoutMaps } from "../publishing/location";

/** A copy in members-only lists that folder's own entries, so that it withdraws none of another computer's. */
export const recordFile = ".members-only.txt";

const entry = (kind: "text" | "session" | "call", value: string): string => `${kind} ${hashText(value).slice(-5)}`;

/** Stands for the text that has been moved out of a file. It uses the id, which survives a rename. */
export const textEntry = (name: string, text = ""): string => entry("text", propertyIn(text, "id") || name);

/** These stand for a private session. A schedule may renumber a session or move it, but seldom does both. */
export const sessionEntries = (text: string): readonly string[] =>
  [propertyIn(text, "id"), propertyIn(text, "meeting").slice(0, 10)]
    .filter(Boolean)
    .map((value) => entry("session", value));

/** These stand for the links in a text. The common services need none, since any computer recognises their links. */
export const callEntries = (text: string): readonly string[] =>
  (withoutMaps(text).match(anyUrl) ?? [])
    .filter((url) => !callService.test(url))
    .map((url) => entry("call", url.toLowerCase().replace(/^[\w+.-]+:\/\/|[/*_`]*(?:[?#].*)?$/g, "")));

export const parseRecord = (text = ""): ReadonlySet<string> => new Set(text.match(/^\w+ \w+(?=\r?$)/gm));

export const formatRecord = (entries: readonly string[]): string =>
  entries.length === 0
    ? ""
    : `# Hashes of what members-only holds, so that no clone publishes it. Commit this file.\n${[...new Set(entries)].toSorted().join("\n")}\n`;
