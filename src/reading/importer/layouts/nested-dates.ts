// Reads a list of readings, such as a book's contents, in which each has the dates of its meetings nested below it.
import { type DatedText, splitLeadingDate } from "#reading/dates/dated-text";
import { isDayOff } from "#reading/dates/no-meeting";
import { namesChapter } from "../books/chapter-text";
import { citesPaper, classifyText } from "../citations/entries";
import type { PageBuilder } from "../builders";
import { stripMarkup, withoutBullet } from "../text/plain";
import { itemEndLine, type ListItem, readNestedLines } from "./lists";

/** Returns the item's dated lines, each with the lines up to the next. A date with its own reading does not count. */
function meetingsBelow({ text, below }: ListItem): readonly (ListItem & DatedText)[] {
  if (!/^\[[^[\]]+\]\(http/.test(text) && !namesChapter(text)) return [];
  const dated = below.flatMap((line, at) => {
    const date = splitLeadingDate(withoutBullet(line.text));
    return date ? { ...line, ...date, at } : [];
  });
  if (dated.some(({ rest }) => citesPaper(rest) || namesChapter(rest))) return [];
  return dated.map((line, nth) => ({ ...line, below: below.slice(line.at + 1, dated[nth + 1]?.at) }));
}

/** Returns false, having added no session, if the list has another shape. */
export function readNestedDates(page: PageBuilder, items: readonly ListItem[]): boolean {
  if (items.flatMap(meetingsBelow).length < 2) return false;
  for (const item of items) {
    const meetings = meetingsBelow(item);
    page.keep(meetings.length > 0 ? item.to : item.from, meetings[0]?.from ?? itemEndLine(item));
    for (const meeting of meetings) {
      if (page.roleOf(meeting.from) === "text") {
        page.keep(meeting.from, itemEndLine(meeting));
        continue;
      }
      const session = page.addSession("", meeting === meetings[0] ? item.from : meeting.from, meeting.to);
      session.set("date", stripMarkup(meeting.when));
      session.isOff = isDayOff(stripMarkup(meeting.rest));
      if (!session.isOff) session.add(classifyText(item.text, "column"));
      if (meeting.rest !== "") session.keep(meeting.rest);
      readNestedLines(page, session, meeting);
    }
  }
  return true;
}
