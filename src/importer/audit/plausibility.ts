// Doubts results that account for all of the page's text, but that no group would plausibly have meant.
import { addToGroup } from "../../base/maps";
import { splitWords } from "../../reading/words";
import { quotedTitleIn } from "../citations/citation-forms";
import type { Corrections } from "../corrections";
import { withFieldEdit } from "../edits";
import { listedTitles } from "../known-titles";
import type { PageReading } from "../page";
import { isWebUrl, looksLikePaper } from "../text/links";
import { type Audit, deletion, type Edit, editReadings, type Entry } from "./context";

const replacing = (entry: Entry, { title }: PageReading, ...replacements: readonly PageReading[]): Edit =>
  editReadings(entry, (list) => list.flatMap((each) => (each.title === title ? replacements : each)));

export function checkPlausibility(audit: Audit): void {
  const { page, entries, report } = audit;
  if (!page.corrections.title && /^(?:(?:discussion|meeting) )?(?:notes|minutes)$/i.test(page.season.title))
    report("The season may need a name of its own", {}, page.season.title);
  checkNews(audit);
  checkRepeatedTitles(audit);
  checkNamesAsTitles(audit);
  // A reading that the user added or marked is not in doubt.
  for (const entry of entries.filter(({ source, marked }) => source.cells.length > 0 && marked.length === 0))
    for (const reading of entry.readings)
      if (entry.source.read.readings.split("\n").includes(reading.link ?? reading.title))
        checkReading(audit, entry, reading);
}

function checkNews({ page, entries, report }: Audit): void {
  let heading = "";
  const headings = page.importReport.map(({ text }) => (heading = text.startsWith("#") ? text : heading));
  const news = entries.filter(({ line = -1 }) =>
    /^#+\W*(?:news|announcements|updates)\W*$/i.test(headings[line] ?? ""),
  );
  // Some groups announce all their meetings as news.
  if (news.length < entries.length)
    for (const entry of news) report("Sessions that may be news items", entry, entry.title, deletion(entry));
}

/** A paper may well take two meetings. */
const REPEATS_MIN = 3;

/** One book for many weeks is plausible. One title for different links, or beside each paper, is not. */
function checkRepeatedTitles({ entries, report }: Audit): void {
  const byTitle = new Map<string, (readonly [Entry, PageReading])[]>();
  for (const entry of entries)
    for (const reading of entry.readings)
      if (reading.role !== "related") addToGroup(byTitle, reading.title, [entry, reading]);
  for (const [title, uses] of byTitle) {
    if (uses.length < REPEATS_MIN || uses.length * 2 <= entries.length) continue;
    const isExtra = uses.every(([{ readings }]) => readings.length > 1);
    if (!isExtra && new Set(uses.map(([, { link }]) => link)).size < uses.length) continue;
    for (const [entry, reading] of uses)
      report("Readings that have one title in most sessions", entry, title, {
        "Use the session’s title":
          !isExtra && entry.title !== title && replacing(entry, reading, { ...reading, title: entry.title }),
        Remove: replacing(entry, reading),
      });
  }
}

/** Members take turns, so short titles that keep coming back, on a page without presenters, may be their names. */
function checkNamesAsTitles({ entries, report }: Audit): void {
  const named = entries.filter(
    ({ title, readings }) =>
      /^\p{Lu}\p{L}+(?: \p{Lu}\p{L}*\.?)?$/u.test(title) && readings.length > 0 && title !== readings[0]?.title,
  );
  const titles = [...new Set(named.map(({ title }) => title))];
  const returns = named.filter(
    ({ title }, at) => named[at - 1]?.title !== title && named.findIndex((each) => each.title === title) < at,
  );
  if (entries.some(({ presenter }) => presenter) || named.length * 2 <= entries.length || returns.length < 2) return;
  const useAsPresenter = (all: Corrections, { source, title, readings }: Entry): Corrections =>
    withFieldEdit(withFieldEdit(all, source, "presenter", title), source, "title", readings[0]?.title ?? title);
  report("Titles that may be the presenters’ names", {}, titles.join(", "), {
    "Use them as presenters": (all) => named.reduce(useAsPresenter, all),
  });
}

/** Whether the text is too long for a title, or reads like an instruction to the members. */
const isSentence = (title: string): boolean =>
  splitWords(title).length > (/\b(?:please|attend|instead of|we will|we['’]ll|this week)\b/i.test(title) ? 7 : 24);

/** A product's home page or repository, or an encyclopaedia's entry. */
const homePage = /^https?:\/\/(?:[^/]+|github\.com\/[^/]+\/[^/]+|\w+\.wikipedia\.org\/.*)\/?$/i;

/** A page or an office document within the group's own site. */
const ownPage = /^(?!https?:).*\.(?:md|odt|docx?)$/i;

/** Slides that are hosted online, and so have no file type to tell by. */
const slideDeck = /^https?:\/\/(?:docs\.google\.com\/presentation|(?:www\.)?(?:speakerdeck\.com|slideshare\.net))\//i;

function checkReading({ entries, report }: Audit, entry: Entry, reading: PageReading): void {
  const { title, link = "", authors, role } = reading;
  const parts = link === "" && authors.length === 0 && !/[,;]/.test(title) ? listedTitles(title) : [];
  const hasPaper = entry.readings.some((each) => looksLikePaper({ label: "", target: each.link ?? "" }));
  const quoted = /\(\d{4}\)/.test(title) ? quotedTitleIn(title) : undefined;
  // "*WIP:* [Old Logs](…)"
  const [, tag, label = ""] = /^(\p{Lu}{1,4}:) (.+)/u.exec(title) ?? [];
  const isTagged = tag !== undefined && entry.source.cells.some(({ text }) => text.includes(`*${tag}* [${label}]`));
  // "[Old Logs](…), with the [full proofs](…)"
  const isPhrase = reading !== entry.readings[0] && link !== "" && /^\p{Ll}+(?: \p{Ll}+){1,2}$/u.test(title);
  if (quoted === undefined && isSentence(title))
    report("Readings whose title is a sentence", entry, title, { Remove: replacing(entry, reading) });
  else if (ownPage.test(link) && entries.some(({ readings }) => readings.some((each) => isWebUrl(each.link ?? ""))))
    report("Readings that may be the group’s own pages", entry, title, {
      Remove: replacing(entry, reading),
      ...(entry.readings.length === 1 && deletion(entry)),
    });
  else if (quoted !== undefined)
    report("Readings that hold a whole citation", entry, title, {
      "Keep only the title": replacing(entry, reading, { ...reading, title: quoted }),
    });
  else if (isTagged)
    report("Titles that may begin with a tag", entry, title, {
      "Keep only the title": replacing(entry, reading, { ...reading, title: label }),
    });
  else if (role !== "related" && slideDeck.test(link))
    report("Readings that may be slides", entry, title, { Remove: replacing(entry, reading) });
  else if (parts.length > 0)
    report("Readings that mention a known paper", entry, title, {
      Split: replacing(entry, reading, ...parts.map((part) => ({ ...reading, title: part }))),
    });
  else if (role !== "related" && hasPaper && (isPhrase || (homePage.test(link) && splitWords(title).length < 4)))
    report("Readings that may be passing links", entry, title, {
      "Make it optional": replacing(entry, reading, { ...reading, role: "related" }),
      Remove: replacing(entry, reading),
    });
  if (authors.length === 1 && /^(?:various|multiple|unknown)(?: authors)?$/i.test(authors.join()))
    report("Authors that are not names", entry, authors.join(), {
      "Clear the authors": replacing(entry, reading, { ...reading, authors: [] }),
    });
}
