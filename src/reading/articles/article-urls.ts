// Finds the web pages that make up a reading, and its copies.
import { withoutFragment } from "#base/text";
import { listingsOf, pdfUrls } from "../papers/identity/pdf-url";
import { outlineOf } from "../path/outline";
import { isArticle } from "../model/reading-kind";
import type { Reading, Session } from "../model/session";
import { linkedPages } from "./linked-pages";

/** Returns the ways to get an article, in order: its pages, and then each copy that it or its guide names. */
export function articleSourcesIn(session: Session, reading: Reading): readonly (readonly string[])[] {
  const pages = pagesOf(session, reading);
  const listed = listingsOf(session, reading.id);
  const copies = pdfUrls(reading, ...listed).map(withoutFragment);
  // The link of a reading in several pages leads to only one of them.
  const parts = pages.length > 1 ? [...pages, ...[reading, ...listed].flatMap((each) => each.link ?? [])] : pages;
  const others = copies.filter((url) => !parts.map(withoutFragment).includes(url));
  return [pages, ...others.map((url) => [url])].filter((source) => source.length > 0);
}

const pagesOf = (session: Session, reading: Reading): readonly string[] =>
  linkedPages(outlineOf(session).readings.find(({ id }) => id === reading.id) ?? { link: reading.link });

/** A reading that is spread over several web pages. */
export interface JoinedReading {
  readonly title: string;
  readonly pages: readonly string[];
}

export function joinedReading(session: Session, id: string): JoinedReading | undefined {
  const reading = session.readings.find((each) => each.id === id && isArticle(each.kind));
  const pages = reading ? pagesOf(session, reading) : [];
  return reading && pages.length > 1 ? { title: reading.title, pages } : undefined;
}
