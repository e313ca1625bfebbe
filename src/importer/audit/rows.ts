// Doubts rows that may not be a paper, or whose remarks say that the plan has changed.
import { resolvePaper } from "../../reading/papers/resolve-paper";
import { splitWords } from "../../reading/words";
import { withLineRole } from "../edits";
import { columnKindOf } from "../text/column-names";
import { type Audit, deletion, editReadings, type Entry, type Fixes } from "./context";
import { chapterPattern, plainText } from "./passages";

const changedPlan = /(?<!\p{L})(?:postponed|rescheduled|moved to|swapped with)(?!\p{L})/iu;
const activity =
  /\b(?:social|party|pizza|lunch|dinner|drinks|planning|retro|offsite|hackathon|continued|skip(?:ped|ping))\b/i;

/** The word after a link that leads to an event. */
const eventKind = /^(?:workshop|conference|symposium|summer school)$/i;

/** An answer to "Is there a paper?", a leftover placeholder, or a guess. */
const answer = /^(?:yes|no|ok|done|x|(?:paper |talk )?title)$|^\?/i;

/** Whether nothing but its place in the schedule shows a row's text to be a paper. */
function isBare({ readings }: Entry): boolean {
  return readings.every((reading) => {
    const { title, link, authors, year } = reading;
    return !link && !year && authors.length === 0 && !chapterPattern.test(title) && !resolvePaper(reading).closest;
  });
}

/** `isDoubted` holds for a session that another check has reported already. */
export function checkRows({ page, entries, report }: Audit, isDoubted: (entry: Entry) => boolean): void {
  const hasPresenters = entries.filter(({ presenter }) => presenter).length * 3 >= entries.length;
  for (const entry of entries) {
    const { line = -1, title, readings, presenter, source, marked } = entry;
    const row = page.importReport[line];
    if (!row || row.isProse || row.role || source.hasEditedReadings || marked.length > 0) continue;
    const fixes: Fixes = { "No meeting": (all) => withLineRole(all, row.text, "off"), ...deletion(entry) };
    const change = source.cells
      .flatMap(({ name, text, written = text }) => (columnKindOf(name) === "date" ? [] : written))
      .find((text) => text.length < 200 && changedPlan.test(text));
    const isActivity = answer.test(title) || (splitWords(title).length < 5 && activity.test(title));
    const isEvent = readings.length === 1 && eventKind.test(readings[0]?.venue ?? "");
    if (change && !source.typed.some(({ field }) => field === "date"))
      report("Meetings that may have moved", entry, plainText(change), fixes);
    else if (isDoubted(entry) || entry.isOpenSlot || source.typed.length > 0 || !(isEvent || isBare(entry))) continue;
    else if (readings.length > 0 && (isEvent || isActivity || (hasPresenters && !presenter)))
      report("Rows that may not be papers", entry, title, {
        ...fixes,
        "Meet without a paper": editReadings(entry, () => []),
      });
    else if (readings.length === 0 && !presenter && /^Session \d+$/.test(title))
      report("Rows that may not be papers", entry, plainText(entry.kept.join(" ")) || title, fixes);
  }
}
