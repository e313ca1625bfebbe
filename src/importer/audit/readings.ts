// Checks that the sessions and readings in the result are plausible.
import { collapseWhitespace } from "../../base/text";
import { mentionsNoMeeting } from "../../reading/dates/no-meeting";
import { resolvePaper } from "../../reading/papers/resolve-paper";
import { allWordsOccurIn, splitWords } from "../../reading/words";
import { titleWithin } from "../citations/citation-forms";
import { withFieldEdit, withLineRole } from "../edits";
import type { PageReading } from "../page";
import { findLinks, isGenericLabel, looksLikePaper, type MarkdownLink } from "../text/links";
import {
  addReading,
  type Audit,
  deletion,
  type Edit,
  editReadings,
  type Entry,
  type Fixes,
  groupPassages,
  titled,
} from "./context";
import { classifyItems } from "./items";
import {
  citationPattern,
  deadlinePattern,
  chapterPattern,
  isCoursework,
  isPerson,
  plainText,
  publisherPattern,
} from "./passages";

const event = /^tb[acd]$|\b(?:intro(?:duction)?|overview|review|welcome|meeting|session|presentations?|projects?)\b/i;
/** A long title may well contain a word such as "review". */
const isEvent = (title: string): boolean => event.test(title) && splitWords(title).length < 6;
/** Text on a day off that cannot describe a meeting. */
const noPlan = /^\W*(?:\w{2,4} ?\d+|[MTWRF]|none|\S+ holiday|week \d+\W+no class.*)?\W*$|(?:no class\W*|\. holiday)$/i;

const isEvidentPaper = ({ title, year, link }: PageReading): boolean =>
  year !== undefined ||
  (link !== undefined && (looksLikePaper({ label: "", target: link }) || splitWords(title).length > 4));

const promotion = (list: readonly Entry[]): Fixes => ({
  "Use title as reading": (all) =>
    list.reduce((next, each) => addReading(each, titled(titleWithin(each.title)))(next), all),
});

/** Plain text cannot show that words were struck out, so such a title says the opposite of what the page does. */
export function checkStruckTitles({ entries, report }: Audit): void {
  for (const entry of entries) {
    const { title, source } = entry;
    const struck = source.cells
      .flatMap(({ text }) => text.match(/~~[^~]+~~/g) ?? [])
      .map((text) => plainText(text))
      .find((words) => words !== "" && title.includes(words));
    if (struck === undefined) continue;
    const rest = collapseWhitespace(title.replace(struck, "").replace("~~~~", ""));
    const drop: Edit = (all) => withFieldEdit(all, source, "title", rest);
    report(
      "Titles with words that the page strikes out",
      entry,
      struck,
      rest ? { "Drop them": drop } : deletion(entry),
    );
  }
}

export function checkSessions(audit: Audit): void {
  const { page, entries, passages, report } = audit;
  for (const { plan = "", line = -1 } of page.cancelled) {
    const { text = "", cells = [] } = page.importReport[line] ?? {};
    const fixes: Fixes = { "Make it a session": (all) => withLineRole(all, text, "session") };
    if (cells.length > 0 && !plan.split("; ").every((clause) => noPlan.test(clause)))
      report("Days with no meeting that may hide one", { line }, plan, fixes);
  }
  // If most sessions that have a reading are named after it, the other titles may name readings too.
  // Only the page's own readings count, so that correcting one session cannot hide the doubts about others.
  const read = entries.filter(({ line, source }) => line !== undefined && source.read.readings !== "");
  const namesPapers = read.filter(({ title, readings }) => title === readings[0]?.title).length * 2 >= read.length;
  const mayBePaper = (title: string): boolean =>
    citationPattern.test(title) ||
    chapterPattern.test(title) ||
    (namesPapers && !isEvent(title) && !isCoursework(title));
  // A title that came from a list of readings is reported with its item.
  const items = [...classifyItems(audit).keys()];
  const unread: Entry[] = [];
  const byLine = groupPassages(passages, "line");
  for (const entry of entries) {
    const { title, readings, source, marked } = entry;
    const own = (byLine.get(entry.line) ?? []).map(({ text }) => plainText(text));
    if (own.length === 0 || source.hasEditedReadings || entry.isOpenSlot) continue;
    const isMarked = page.corrections.lines[source.line] === "session" || marked.length > 0;
    const isOff = own.some((text) => text.length < 120 && mentionsNoMeeting(text)) || /\bbreak$/i.test(title);
    const isNamed =
      /\bpaper(?:s| list)$/i.test(title) ||
      readings.some((each) => title.includes(each.title) || each.title.includes(title));
    // A deadline in brackets is a note on an item, as in "Old Logs (summary due)".
    const body = [...own, ...source.cells.map(({ text }) => text.replace(/\(.*?\)/g, ""))].join();
    const isDeadline = deadlinePattern.test(/^Session \d+$/.test(title) ? body : title);
    if (!isMarked && (isOff || isDeadline) && !readings.some(isEvidentPaper))
      report("Sessions that may not be meetings", entry, title, deletion(entry));
    else if (items.some(({ session, text }) => session === entry.session && plainText(text) === title)) continue;
    else if (readings.length === 0 ? mayBePaper(title) : citationPattern.test(title) && !isNamed) unread.push(entry);
  }
  // Many such titles are one decision, because the page evidently names topics in that position.
  const titles = unread.map(({ title }) => title).join("; ");
  if (titles && entries.every(({ readings }) => readings.length === 0))
    report("No session has a reading", {}, "The titles may name papers.", promotion(unread));
  else if (unread.length > 5) report("Titles that may name a reading", {}, titles, promotion(unread));
  else for (const each of unread) report("Titles that may name a reading", each, each.title, promotion([each]));
}

/** Splits "Old Logs; New Locks" and "Old Logs, A Note on Locks". */
const twoTitles =
  /\s*;\s+|["”]\s*(?:,|and|&)\s*["“]|(?:,| and) (?=(?:An?|The|On) \p{Lu})|\s[+/]\s|(?<=\p{Ll}.*)\sAND\s/u;

/** Returns the sentence around a short quotation that is embedded in it, as in "On the “Slow Drift” of Clocks". */
function titleAround(title: string, text: string): string | undefined {
  if (splitWords(title).length > 4 || !text.includes(title)) return undefined;
  const sentences = plainText(text, "").split(/(?<=\p{Ll}{2}["”]?)\. |(?<!\w): | \(/u);
  const embedded = /\b(?:[Tt]he|[Aa]n?|of) ["“]¶|¶["”]:? (?!(?:by|in|from|at|and)\b)\p{L}\p{Ll}/u;
  return sentences.find((each) => embedded.test(each.replace(title, "¶")));
}

const isBalanced = (text: string): boolean => text.split("(").length === text.split(")").length;

export function checkReadings({ entries, report }: Audit): void {
  const all = entries.flatMap(({ readings }) => readings);
  const isMostlyLinked = all.filter(({ link }) => link).length > all.length / 2;
  for (const entry of entries.filter(({ source }) => source.cells.length > 0))
    for (const { title, link, ...rest } of entry.readings) {
      if (!entry.source.read.readings.split("\n").includes(link ?? title)) continue;
      const replace = (...names: readonly string[]): Edit => {
        const linked =
          names.find((name) => entry.source.cells.some(({ text }) => text.includes(`[${name}](`))) ?? names[0];
        const parts = names.map((name) => ({ ...rest, title: name, link: name === linked ? link : undefined }));
        return editReadings(entry, (list) => list.flatMap((r) => (r.title === title && r.link === link ? parts : r)));
      };
      const doubt = (that: string, fixes: Fixes = { Remove: replace() }): boolean =>
        report(`Readings that ${that}`, entry, title, fixes);
      const parts = title.split(twoTitles).map((part) => part.replace(/^["“]|["”]$/g, ""));
      const better = title.includes("]") ? title.replace(/^[^\]]*\[|\].*$/g, "") : entry.title;
      const isItsAuthor = (each: MarkdownLink): boolean => each.target === link && isPerson(each);
      const isCited = rest.authors.length > 0 || !!rest.year || chapterPattern.test(title) || /\(\d{4}\)/.test(title);
      const whole = rest.year
        ? undefined
        : entry.source.cells.map(({ text }) => titleAround(title, text)).find(Boolean);
      const isMarked = entry.marked.some((line) => allWordsOccurIn(link ?? title, line));
      const venue = rest.venue ?? "";
      if (!isBalanced(title) && !title.includes("]")) doubt("have an unmatched bracket", {});
      else if (!isBalanced(venue))
        report("Venues with an unmatched bracket", entry, venue, {
          "Clear the venue": editReadings(entry, (list) =>
            list.map((each) => (each.venue === venue ? { ...each, venue: undefined } : each)),
          ),
        });
      else if (parts.length > 1 && parts.every((part) => /^\p{Lu}.* /u.test(part)))
        doubt("may hold two titles", { Split: replace(...parts) });
      else if (isGenericLabel(title) || title === link || /^[^[]*\]|\][[(]/.test(title))
        doubt("lack a proper title", {
          "Repair the title": better !== title && replace(better),
          Remove: !isMarked && replace(),
        });
      else if (whole !== undefined) doubt("may be part of a title", { "Use the whole title": replace(whole) });
      else if (titleWithin(title) !== title)
        doubt("may be whole citations", { "Keep only the title": replace(titleWithin(title)) });
      else if (isMarked || publisherPattern.test(link ?? "")) continue;
      else if (/^\p{Ll}+(?: [\p{Ll}'’]+){4}/u.test(venue) && splitWords(title).length < 3)
        doubt("may only be remarks", { Remove: replace(), ...(entry.readings.length === 1 && deletion(entry)) });
      else if (entry.source.cells.some(({ name, text }) => !/reading/i.test(name) && findLinks(text).some(isItsAuthor)))
        doubt("may be people");
      else if (isCoursework(title)) doubt("may be course material");
      else if (!link && !isCited && !resolvePaper({ title }).known && (isMostlyLinked || event.test(title)))
        doubt("may only be remarks", { Remove: replace(), ...(entry.readings.length === 1 && deletion(entry)) });
    }
}
