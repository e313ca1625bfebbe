// Corrects readings by what their titles say, whatever the layout that they came from.
import { chapterOf } from "#reading/papers/books/chapter";
import { phraseOf, resolvePaper } from "#reading/papers/identity/resolve-paper";
import type { PageReading } from "./page";
import { isCourseMaterial } from "./text/links";

const isKnown = (title: string): boolean => resolvePaper({ title }).known !== undefined;

/** Returns the parts of a list that names a known paper, such as "Bayou and Dynamo", or else nothing. */
function listedTitles(title: string): readonly string[] {
  const parts = title.split(title.includes(";") ? /\s*;\s*/ : /,? (?:and|&|\+|\/|vs\.?) |, /).filter(Boolean);
  return parts.length > 1 && !isKnown(title) && parts.some(isKnown) ? parts : [];
}

/** Whether a text is a known paper's whole title, as opposed to a name that could be a topic. */
export const isKnownTitle = (title: string): boolean =>
  phraseOf(resolvePaper({ title }).known?.title ?? "") === (phraseOf(title) || undefined);

/** Returns the names in "MapReduce paper, GFS paper, Slides", or nothing if a part is neither a paper nor material. */
function namedPapers(title: string): readonly string[] {
  const parts = title.split(/\s*[,;]\s+/);
  const papers = parts.filter((part) => !isCourseMaterial(part));
  const isList = parts.length > 1 && papers.every((part) => / paper$/i.test(part) || isKnown(part));
  return isList ? papers.map((part) => part.replace(/ paper$/i, "")) : [];
}

/** Splits a list of papers, unless a part could be an author or an aside, or a link could belong to any of them. */
export function splitKnownPapers(reading: PageReading): readonly PageReading[] {
  if (reading.link !== undefined || reading.authors.length > 0) return [reading];
  const named = isKnownTitle(reading.title) ? [] : namedPapers(reading.title);
  if (named.length > 0) return named.map((title) => ({ ...reading, title }));
  const parts = listedTitles(reading.title);
  const isName = (part: string): boolean => !reading.title.includes(",") && /^\p{Lu}[\p{L}\d-]*$/u.test(part);
  const isCertain =
    parts.length > 0 && parts.every((part) => isKnown(part) || isName(part) || chapterOf({ title: part }));
  return isCertain ? parts.map((title) => ({ ...reading, title })) : [reading];
}

/** Gives the session's title to a reading that has only a label, as in "Links: [Paper](…)". */
export function titledByHeading(reading: PageReading, heading: string): PageReading {
  const title = heading.replace(/^\p{L}+(?: #?|#)\d+\s*(?:[=-]>|[:.–—-]|$)\s*/u, "");
  // Entries without an address, as in "|| Slides: N/A", remain after the label.
  const isLabel = /^(?:links|resources|materials)(?:$|: \|)/i.test(reading.title);
  return title !== "" && isLabel ? { ...reading, title } : reading;
}
