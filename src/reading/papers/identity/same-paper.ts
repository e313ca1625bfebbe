// Compares papers as schedules name them.
import { normaliseWords } from "../../words";
import { areDifferentChapters, chapterOf, isSameBookTitle } from "../books/chapter";
import { namesWithoutAdvice } from "./reading-advice";
import { resolvePaper } from "./resolve-paper";

interface Paper {
  readonly title: string;
  readonly link?: string | undefined;
}

/** Matches an aside in brackets. An edition, such as "(Extended Version)", belongs to the title instead. */
const asidePattern = /\((?![^()]*\bversion\))/i;

/** A known paper has one name, whether a page calls it "Raft" or gives its title. An aside tells its parts apart. */
export const paperName = ({ title }: Paper): string =>
  (asidePattern.test(title) || namesWithoutAdvice(title).length > 0 ? undefined : resolvePaper({ title }).known?.id) ??
  normaliseWords(title);

/** The chapters of a book share its link. */
export const isSamePaper = (one: Paper, other: Paper): boolean =>
  paperName(one) === paperName(other) || (!!one.link && one.link === other.link && !areDifferentChapters(one, other));

/** Whether one title may be the other reworded or extended, as "Ch. 2" and "Chapters 2–3: Logs" may. */
export function startAtSameChapter(one: Paper, other: Paper): boolean {
  const own = chapterOf({ title: one.title });
  const others = chapterOf({ title: other.title });
  if (!own?.ranges[0] || !others?.ranges[0]) return false;
  const isSameBook = own.book === "" || others.book === "" || isSameBookTitle(own.book, others.book);
  return isSameBook && own.ranges[0].first === others.ranges[0].first;
}
