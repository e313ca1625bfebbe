// Compares papers as schedules name them.
import { normaliseWords } from "../words";
import { areDifferentChapters } from "./chapter";
import { resolvePaper } from "./resolve-paper";

interface Paper {
  readonly title: string;
  readonly link?: string | undefined;
}

/** Matches a remark in brackets. An edition, such as "(Extended Version)", belongs to the title instead. */
const remarkPattern = /\((?![^()]*\bversion\))/i;

/** A known paper has one name, whether a page calls it "Raft" or gives its title. A remark tells its parts apart. */
export const paperName = ({ title }: Paper): string =>
  (remarkPattern.test(title) ? undefined : resolvePaper({ title }).known?.id) ?? normaliseWords(title);

/** The chapters of a book share its link. */
export const isSamePaper = (one: Paper, other: Paper): boolean =>
  paperName(one) === paperName(other) || (!!one.link && one.link === other.link && !areDifferentChapters(one, other));
