// Parses a reading's "chapter" and "pages".
import { chapterLabel, chapterOf, type NumberRange } from "../papers/chapter";
import type { YamlFields } from "./fields";
import type { Reading } from "./session";
import type { ReadingFormat } from "./session-format";

type Fields = YamlFields<ReadingFormat>;

/** The chapter becomes part of the title, which is what tells two readings of one book apart. */
export function parseChapter(reading: Fields, written: string): Pick<Reading, "title" | "pages"> {
  const numbers = reading.leniently(() => parseRange(reading, "chapter", "5, or 3-4"));
  const pages = reading.leniently(() => parseRange(reading, "pages", "151-197"));
  const isNamed = chapterOf({ title: written }) !== undefined;
  const title = numbers && !isNamed ? `${written}, ${chapterLabel(numbers).toLowerCase()}` : written;
  if (pages && !numbers && !isNamed)
    reading.leniently(() => reading.error("pages", `Pages apply only to a chapter. Add one, such as "chapter: 5".`));
  return { title, ...(pages && { pages }) };
}

function parseRange(reading: Fields, name: "chapter" | "pages", example: string): NumberRange | undefined {
  const text = reading.text(name);
  if (text === undefined) return undefined;
  const [, first = "", last = first] = /^(\d{1,4})(?:\s*[–-]\s*(\d{1,4}))?$/.exec(text) ?? [];
  if (Number(first) >= 1 && Number(last) >= Number(first)) return { first: Number(first), last: Number(last) };
  reading.error(name, `Enter a number or a range, such as ${example}.`);
  return undefined;
}
