// Parses a reading's "chapter" and "pages".
import { chapterLabel, chapterOf, type NumberRange } from "../papers/books/chapter";
import type { YamlFields } from "../markdown/yaml/fields";
import type { Reading } from "../model/session";
import type { ReadingFormat } from "./session-format";
import { mergeRanges, readRanges, type SectionRange } from "../papers/books/section-ranges";

type Fields = YamlFields<ReadingFormat>;

/** The chapter becomes part of the title, which is what tells two readings of one book apart. */
export function parseChapter(reading: Fields, written: string): Pick<Reading, "title" | "pages"> {
  const numbers = reading.leniently(() => parseNumbers(reading));
  const pages = reading.leniently(() => parsePages(reading));
  const isNamed = chapterOf({ title: written }) !== undefined;
  const title =
    numbers && !isNamed
      ? `${written}, ${chapterLabel({ ranges: numbers })
          .toLowerCase()
          .replace(/^sections?/, "ch.")}`
      : written;
  if (pages && !numbers && !isNamed)
    reading.leniently(() => reading.error("pages", `Pages apply only to a chapter. Add one, such as "chapter: 5".`));
  return { title, ...(pages && { pages }) };
}

function parseNumbers(reading: Fields): readonly SectionRange[] | undefined {
  const text = reading.text("chapter");
  if (text === undefined) return undefined;
  const { ranges, rest } = readRanges(text);
  if (ranges.length > 0 && rest === "") return mergeRanges(ranges);
  reading.error("chapter", "Enter a number, a range or a list, such as 5, 3-4, 5.1-5.4, or 2 and 5.");
  return undefined;
}

function parsePages(reading: Fields): NumberRange | undefined {
  const text = reading.text("pages");
  if (text === undefined) return undefined;
  const [, first = "", last = first] = /^(\d{1,4})(?:\s*[–-]\s*(\d{1,4}))?$/.exec(text) ?? [];
  if (Number(first) >= 1 && Number(last) >= Number(first)) return { first: Number(first), last: Number(last) };
  reading.error("pages", "Enter a number or a range, such as 151-197.");
  return undefined;
}
