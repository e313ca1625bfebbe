// Reads what the user types into the planner's cells for a date and a paper.
import { weekdayPattern } from "#reading/dates/parse-date-time";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import type { PlanEdit } from "#reading/planner/edit-plan";
import type { LibraryPaper, Plan, PlannedMeeting, PlannedPaper, Slot } from "#reading/planner/plan";
import { slotInZone } from "#reading/planner/read-plan";
import { findPaperId } from "./citations/identifiers";
import { parseEditedMeeting } from "./meetings";
import { readPastedPapers } from "./pasted-papers";
import { chapterOf } from "#reading/papers/books/chapter";

const leadingWeekday = new RegExp(`^\\s*${weekdayPattern}[.,]?\\s+`, "iu");

/** Returns undefined if the text is no date. A missing year is the nearest to the `old` slot, whose time is kept. */
export function readTypedDate(
  text: string,
  plan: Plan,
  old: Slot,
  { today, dayFirst }: { readonly today: string; readonly dayFirst: boolean },
): Slot | undefined {
  const near = old.day || (plan.meetings.findLast(({ day }) => day !== "")?.day ?? today);
  // The weekday is usually left over from the date that is being overwritten.
  const { meeting } = parseEditedMeeting(text.replace(leadingWeekday, ""), near, { dayFirst, place: plan.zone });
  if (meeting === undefined) return undefined;
  const { day, time } = slotInZone(meeting, plan.zone);
  return { day, time: time || (old.day ? old.time : plan.time) };
}

/** Whether a paper is named only by its link or its identifier, if at all. */
export const lacksTitle = ({ title, link }: PlannedPaper): boolean =>
  ["", link, findPaperId(link)?.name].includes(title.trim());

/**
 * Typing over a paper replaces it if either it or the new one is a known paper, or the text brings another link.
 * Anything else corrects its title, or supplies its missing link.
 */
export function readTypedPaper(
  text: string,
  { key, title, short, papers: [old] }: PlannedMeeting,
  library: readonly LibraryPaper[],
): PlanEdit | undefined {
  const [typed] = readPastedPapers(text, library);
  if (!typed) return undefined;
  if (!old) return { kind: "replace", key, by: typed };
  if (short === "" && title !== old.title && !chapterOf({ title: text }))
    return { kind: "describe", key, field: "title", text };
  const correct = (fields: Partial<PlannedPaper>): PlanEdit => ({
    kind: "paper",
    key,
    index: 0,
    paper: { ...old, ...fields },
  });
  const { paper } = typed;
  const hasLink = paper.link !== "" && text.includes("/");
  if (hasLink && old.link === "" && paper.title === "") return correct({ link: paper.link });
  const isAnother = hasLink || (!lacksTitle(old) && resolvePaper(paper).known?.id !== resolvePaper(old).known?.id);
  if (isAnother) return { kind: "replace", key, by: typed };
  return short === "" ? correct({ title: text }) : { kind: "describe", key, field: "short", text };
}
