// Doubts presenters who may have been missed, and those who may not be people.
import { isAuthorList } from "../citations/author-names";
import { withFieldEdit } from "../edits";
import { isAsideColumn } from "../text/column-names";
import { isPlaceholder } from "../text/plain";
import { type Audit, deletion } from "./context";
import { plainText } from "./passages";

const event = /\b(?:workshop|conference|symposium|retreat|hackathon|social|party|planning)\b/i;

const guest = /(?<!\p{L})(\p{Lu}\p{Ll}+ \p{Lu}[\p{L}'’-]+) (?:is |will be )?(?:visiting|speaking)\b/u;

/** Finds the name in "Ada Holm is visiting", and in "Old Logs - Ada" if Ada presents on another day. */
function nameIn(text: string, members: ReadonlySet<string>): string | undefined {
  const last = text
    .split(/\s[-–—]\s/)
    .slice(1)
    .at(-1)
    ?.trim();
  return last && members.has(last) ? last : guest.exec(text)?.[1];
}

export function checkPresenters(audit: Audit): void {
  const { entries, report } = audit;
  const members = new Set(entries.flatMap(({ presenter }) => presenter?.split(/, | and /) ?? []));
  checkColumns(audit);
  for (const entry of entries) {
    const { presenter, readings, source } = entry;
    if (source.typed.some(({ field }) => field === "presenter")) continue;
    const name = presenter ? undefined : source.cells.map(({ text }) => nameIn(text, members)).find(Boolean);
    if (name !== undefined)
      report("Names that may be the presenter’s", entry, name, {
        "Use as presenter": (all) => withFieldEdit(all, source, "presenter", name),
      });
    else if (presenter && readings.length === 0 && event.test(presenter))
      report("Presenters that may not be people", entry, presenter, {
        "Use as title": (all) => withFieldEdit(withFieldEdit(all, source, "presenter", ""), source, "title", presenter),
        ...deletion(entry),
      });
  }
}

/** Fewer values than this may be states, such as "Done" and "Planned". */
const NAMES_MIN = 3;

/** Finds a column of names under a header that we do not know. */
function checkColumns({ page, entries, report }: Audit): void {
  const unused = page.tables
    .flatMap(({ columns }) => (columns.some(({ column }) => column === "presenter") ? [] : columns))
    .flatMap(({ name, column }) => (column === "other" ? name : []));
  const cells = entries.flatMap(({ presenter, source }) => (presenter ? [] : source.cells));
  for (const name of new Set(unused)) {
    if (isAsideColumn(name) || Object.hasOwn(page.corrections.columns, name)) continue;
    const values = cells.flatMap((cell) => (cell.name === name ? plainText(cell.text) || [] : []));
    const distinct = [...new Set(values)].filter((text) => !isPlaceholder(text));
    // Weekdays are capitalised like names.
    const names = distinct.filter((text) => isAuthorList(text, false) && !text.endsWith("day"));
    if (names.length >= NAMES_MIN && names.length * 4 >= distinct.length * 3)
      report("Columns that may name the presenters", {}, `${name}: ${names.slice(0, NAMES_MIN).join(", ")}`, {
        "Use them as presenters": (all) => ({ ...all, columns: { ...all.columns, [name]: "presenter" } }),
      });
  }
}
