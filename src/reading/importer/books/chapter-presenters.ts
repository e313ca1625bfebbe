// Takes the presenters out of titles such as "Chapter 2: Logs – Ada". "Chapter 5 – Types" has the same shape, so one
// row seldom settles it, and the whole schedule is consulted.
import { chapterOf } from "#reading/papers/books/chapter";
import { allWordsOccurIn } from "#reading/words";
import { isAuthorList } from "../citations/author-names";
import type { SessionBuilder } from "../builders";

const endings = [
  /\s+[-–—|]+\s+((?:(?!\s[-–—|]+\s).)+)$/,
  /\s*[([]([^()[\]]+)[)\]]$/,
  /:\s+([^:]+)$/,
  /,\s+([^,]+)$/,
  /\s(?:by|with|(?=@))\s?(.+)$/,
];
const vacancy = /^(?:presenter\S* )?(?:tb[adc]|\?+)$|^presenter\S*$/i;
const subjectWord =
  /\p{L}{3}(?:[ts]ion|ing|ment|it(?:y|ie)|ic|ure|[ae]nc[ey]|ism|ory|age|ness)s?\b|\b(?:data|intro|continued|overview)\b/iu;

function isPerson(text: string): boolean {
  const names = text.split(/\s*(?:[,&/+]|\band\b)\s*/);
  return (
    vacancy.test(text) ||
    names.every((name) => /^@[\w-]+$/.test(name) || (isAuthorList(name, false) && name.split(" ").length < 4))
  );
}

const isLikelySubject = (text: string): boolean => subjectWord.test(text) || /^\S+[^aius]s\b/.test(text);

export function takePresenters(sessions: readonly SessionBuilder[]): void {
  const chapters = sessions.filter(({ title }) => chapterOf({ title }));
  for (const ending of endings) {
    const endsSo = sessions.flatMap((session) => {
      const match = session.presenter === "" ? ending.exec(session.title) : null;
      const title = session.title.slice(0, match?.index);
      return match?.[1] ? { session, title, name: match[1], chapter: chapterOf({ title }) } : [];
    });
    const signed = endsSo.filter(({ name }) => isPerson(name));
    const likely = signed.filter(({ chapter, name }) => chapter && !isLikelySubject(name));
    const areTitled = likely.every(({ chapter }) => chapter?.name !== "");
    const isConvention =
      likely.length >= Math.max(areTitled ? 2 : 3, chapters.length / 2) &&
      likely.length >= (areTitled ? 0.6 : 0.8) * endsSo.filter(({ chapter }) => chapter).length;
    for (const each of signed) {
      const { session, title, name, chapter } = each;
      if (isConvention || (chapter && name.startsWith("@"))) {
        session.readings = session.readings.map((reading) =>
          reading.title === session.title ? { ...reading, title } : reading,
        );
        session.title = title;
        session.warning = chapter && session.warning;
        if (!vacancy.test(name)) session.set("presenter", name);
      } else if (chapter?.name && likely.includes(each) && endings.indexOf(ending) < 3)
        session.warning ??= `“${name}” was left in the title, but may name the presenter.`;
    }
  }
}

/**
 * "Ada – Chapter 2" has the shape of "Emma – Chapter 2", so either guess comes with a warning. `titles` holds the names
 * of the page and its book, which are not a presenter's.
 */
export function takeLeadingPresenters(sessions: readonly SessionBuilder[], titles: string): void {
  const rows = sessions.flatMap((session) => {
    const title = session.readings[0]?.title ?? session.title;
    const { book: name = "", ranges = [] } = chapterOf({ title }) ?? {};
    const rest = /^(?:\s+[-–—|]+|:)\s+(.+)/.exec(title.slice(name.length))?.[1];
    return name && rest ? { session, title, name, rest, number: parseInt(ranges[0]?.first ?? "") } : [];
  });
  const signed = rows.filter(
    ({ session, name }) =>
      session.presenter === "" && isPerson(name) && !/\p{Lu}{2}/u.test(name) && !allWordsOccurIn(name, titles),
  );
  const likely = signed.filter(({ name }) => !isLikelySubject(name));
  if (likely.length < Math.max(2, 0.6 * sessions.length)) return;
  // Words that change from link to link are the chapters' titles.
  if (rows.some(({ session, name }) => session.readings[0]?.link && name !== rows[0]?.name)) return;
  // Several books would each start from their first chapter.
  const countsOn = rows.every(({ number }, at) => number > (rows[at - 1]?.number ?? -1));
  const arePeople = countsOn && signed.some(({ name }) => name !== signed[0]?.name || !name.includes(" "));
  for (const { session, title, name, rest } of signed) {
    session.warning = arePeople
      ? `“${name}” was taken for the presenter. If it is a book, write “${name}, ${rest}”.`
      : `“${name}” was taken for a book, but may name the presenter.`;
    if (!arePeople) continue;
    session.readings = session.readings.map((each) => (each.title === title ? { ...each, title: rest } : each));
    if (session.title === title) session.title = rest;
    session.set("presenter", name);
  }
}
