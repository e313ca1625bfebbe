// Recognises a page that is nothing but a list. Every item of one names a paper, with or without a link.
import { splitLeadingDate } from "#reading/dates/dated-text";
import { bulletPattern, withoutBullet } from "../text/plain";
import { startsWithChapter } from "../books/chapter-text";

/** Whether the lines are a flat list under at most one heading, or are all plain text after a date. */
export function isOnlyAList(lines: readonly string[]): boolean {
  const all = lines.filter((line) => line.trim() !== "");
  const items = all.filter((line, at) => at > 0 || !line.startsWith("#"));
  return (
    items.every((line) => /^\S/.test(line) && bulletPattern.test(line)) ||
    all.every((line) => !/[[*_«"“]/.test(line) && !!splitLeadingDate(line)?.rest)
  );
}

const name = String.raw`\p{Lu}\p{Ll}[\p{L}'’-]*(?: \p{Lu}[\p{L}'’.-]*){0,2}`;
const signature = new RegExp(String.raw`\s+(?:[-–—]\s+(${name})|\((${name})\))$`, "u");

/** Splits the name from "7 Jan: Raft (Ana)" or "7 Jan: Raft – Ana". In an undated list, it is more likely an author. */
function splitSignature(item: string): { readonly text: string; readonly presenter: string } | undefined {
  const found = signature.exec(item);
  const text = item.slice(0, found?.index);
  // What follows a chapter may be its title.
  return found && splitLeadingDate(text)?.rest && !startsWithChapter(splitLeadingDate(text)?.rest ?? "")
    ? { text, presenter: found[1] ?? found[2] ?? "" }
    : undefined;
}

/** Returns a function that takes the presenter from an item, provided that most of the list's items have one. */
export function presenterSplitter(lines: readonly string[]): typeof splitSignature {
  const items = lines.filter((line) => bulletPattern.test(line)).map(withoutBullet);
  const signed = items.filter(splitSignature).length;
  return signed > 1 && signed * 2 > items.length ? splitSignature : () => undefined;
}
