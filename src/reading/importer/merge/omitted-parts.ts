// Stops a less detailed page from overwriting details, such as authors, a meeting's time or a custom title.
import { type FilePart, type TextByKey, textByKey } from "./file-parts";
import { fenceKeptLines, extractKeptLines } from "#reading/session/kept-lines";
import { endingInBlankLine } from "#reading/lossless";

/** Fills the page's gaps from the current file, except for what the page has dropped since its `previous` version. */
export function fillOmittedParts(page: readonly FilePart[], here: TextByKey, previous: TextByKey): readonly FilePart[] {
  const next = textByKey(page);
  return page.flatMap((part) => {
    const { key } = part;
    const there = here.get(key);
    const old = previous.get(key);
    if (!isOmitted(key, next, here) || (old !== undefined && !isOmitted(key, previous, here))) return [part];
    if (there !== undefined) return [{ key, text: there }];
    // "Not yet known" must not replace a known date.
    return key === "when" && here.has("meeting") ? [] : [part];
  });
}

function isOmitted(key: string, all: TextByKey, here: TextByKey): boolean {
  const text = all.get(key)?.trim() ?? "";
  if (key === "text") return text === "";
  if (key === "when") return !all.has("meeting") && text === 'when: "not yet known"';
  if (key === "meeting")
    return /^meeting: \d{4}-\d\d-\d\d$/.test(text) && here.get(key)?.startsWith(`${text}T`) === true;
  if (key === "title") return isNamedAfterReading(all) && !isNamedAfterReading(here) && !here.has("openSlot");
  return /^readings\/.*\/authors$/.test(key) && text.endsWith("[]");
}

function isNamedAfterReading(all: TextByKey): boolean {
  const first = [...all].find(([key]) => /^readings\/.*\/title$/.test(key))?.[1];
  return first !== undefined && first.trim() === all.get("title")?.trim();
}

/** Merges unplaced lines, applying the page's additions and removals to the file's. */
export function mergeKeptLines(here: string, page: string, before: string): string {
  const lines = extractKeptLines(here);
  const next = extractKeptLines(page);
  const old = extractKeptLines(before);
  const joined = [
    ...lines.filter((line) => !old.includes(line) || next.includes(line)),
    ...next.filter((line) => !lines.includes(line) && !old.includes(line)),
  ];
  return lines.length === 0
    ? `${endingInBlankLine(here)}${fenceKeptLines(next)}\n`
    : here.replace(fenceKeptLines(lines), () => fenceKeptLines(joined));
}

/** Appends the paragraphs that only the page has. */
export function mergeProse(here: string, page: string): string {
  const added = page.split(/\n{2,}/).filter((paragraph) => !here.includes(paragraph.trim()));
  return added.length === 0 ? here : `${endingInBlankLine(here)}${added.join("\n\n").trim()}\n`;
}
