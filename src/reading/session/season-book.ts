// A season names its book once. Every chapter that names no other book, and has no source of its own, is read from it.
import { chapterOf, isSameBookTitle } from "../papers/books/chapter";
import type { YamlFields } from "../markdown/yaml/fields";
import type { Book, Reading, Season, Session } from "../model/session";
import { foldedWords } from "#base/text";

export function parseBook(fields: YamlFields): Pick<Season, "book"> {
  const title = fields.text("book") ?? "";
  const link = fields.leniently(() => fields.address("bookLink"));
  const path = fields.text("bookFile");
  const file = /^(?:[a-z][\w+.-]*:|\/)|\\/i.test(path ?? "") ? undefined : path;
  if (file !== path) fields.warn("bookFile", 'Enter a path relative to this file, such as "../../papers/book.pdf".');
  return title || link || file ? { book: { title, ...(link && { link }), ...(file && { file }) } } : {};
}

const nameWords = (name: string): readonly string[] =>
  foldedWords(name).filter((word) => !/^(?:the|an?|(?:text)?book)$/.test(word));

const initialsOf = (words: readonly string[]): string => words.map(([letter]) => letter).join("");

/** Whether a schedule's name for a book, such as "the xv6 book" or "DDIA", stands for this title. */
export function refersToBook(name: string, title: string): boolean {
  const key = nameWords(name).join("");
  const forms = [title, title.replace(/(?:[:,(]| [-–—] | by ).*/, "")]
    .map(nameWords)
    .flatMap((words) => [
      words.join(""),
      initialsOf(words),
      initialsOf(words.filter((word) => !/^(?:of|and|in|on|to|for|with)$/.test(word))),
    ]);
  // "The Rust book" is a nickname, whereas "Rust" may be another book's title.
  const isNickname = /book$/i.test(name) && nameWords(name).every((word) => nameWords(title).includes(word));
  return name === "" || isSameBookTitle(name, title) || isNickname || (key.length > 1 && forms.includes(key));
}

/** Adds the season's book to a title that does not name it, for those who see the title alone. */
export function titleWithBook(title: string, readings: readonly Pick<Reading, "book">[]): string {
  const book = readings[0]?.book?.title;
  return book && !chapterOf({ title })?.book && !title.includes(book) ? `${title} — ${book}` : title;
}

/** Titles stay as they are written, because notes refer to them. */
function fromBook(reading: Reading, book: Book): Reading {
  const named = chapterOf(reading)?.book;
  if (named === undefined || !refersToBook(named, book.title)) return reading;
  const { title, ...source } = book;
  return {
    ...reading,
    book: { title },
    ...((reading.link ?? book.link) === book.link && !reading.file && { ...source, book }),
  };
}

export function withBook(session: Session, season: Pick<Season, "id" | "uid" | "book">): Session {
  const { book, id, uid } = season;
  if (!session.readings.some(chapterOf)) return session;
  return {
    ...session,
    readings: session.readings.map((reading) =>
      chapterOf(reading) ? { ...(book ? fromBook(reading, book) : reading), seasonId: uid || id } : reading,
    ),
  };
}

/** Returns a reading without the link and the file that it has from its season's book. */
export function withOwnSource(reading: Reading): Reading {
  const { link: _link, file: _file, ...own } = reading;
  return reading.book?.link || reading.book?.file ? own : reading;
}
