// Reads and edits the summary: everything in a notes file besides its front matter, its title, its notes and their
// heading. The summary may lie in several stretches, between which there are notes. An edit leaves each section in its
// stretch.
import { getOrInsert } from "#base/maps";
import { collapseWhitespace, foldedWords } from "#base/text";
import { readIntendedBlocks } from "../markdown/block-model";
import { outsideComments, withoutComments } from "../publishing/comments";
import { frontMatterIn } from "./front-matter";
import { trimBlankLines, trimBody } from "./note-body";
import { boundariesIn } from "./note-extent";
import { escapeProse, unescapeProse } from "./note-text";
import { annotationsHeading, isAnnotationsHeading, type NotesFile, rawTextOf } from "./notes-file";

/** A file is its head, followed by the text of each stretch and the note, or the notes' heading, that ends it. */
interface Layout {
  readonly head: string;
  readonly hasTitle: boolean;
  readonly stretches: readonly { readonly raw: string; readonly note: string }[];
  readonly eol: string;
}

const titlePattern = /^(?:[ \t]*\r?\n)*#[ \t][^\n]*(?:\n|$)/;

const annotationsHeadingAtEnd = new RegExp(String.raw`(?<=^|\n)${annotationsHeading}\r?\n\s*$`);
const annotationsHeadingAtStart = new RegExp(String.raw`^${annotationsHeading}\r?\n(?:[ \t]*\r?\n)*`);

function layoutOf({ parts, eol }: NotesFile): Layout {
  const stretches: { raw: string; note: string }[] = [];
  let raw = "";
  const firstNote = parts.findIndex(({ kind }) => kind === "note");
  // The reader may have typed text between the heading and the first note.
  const headingAt = parts.findLastIndex(
    (part, at) => at < firstNote && annotationsHeadingAtStart.test(rawTextOf(part)),
  );
  for (const [at, part] of parts.entries()) {
    const text = rawTextOf(part);
    if (part.kind === "note" || part.owner !== undefined || at === headingAt) {
      const note = annotationsHeadingAtStart.exec(text)?.[0] ?? text;
      stretches.push({ raw, note });
      raw = text.slice(note.length);
    } else raw += text;
  }
  // The heading remains when the last note is deleted by hand.
  const end = (stretches.length === 0 ? annotationsHeadingAtEnd.exec(raw)?.index : undefined) ?? raw.length;
  const last = { raw: raw.slice(0, end), note: raw.slice(end) };
  const [first = last, ...others] = [...stretches, last];
  const frontMatter = frontMatterIn(first.raw);
  const title = titlePattern.exec(first.raw.slice(frontMatter.length))?.[0] ?? "";
  const head = frontMatter + title;
  return { head, hasTitle: title !== "", stretches: [{ ...first, raw: first.raw.slice(head.length) }, ...others], eol };
}

const textsOf = ({ stretches }: Pick<Layout, "stretches">): readonly string[] =>
  stretches.filter(({ raw }) => raw.trim() !== "").map(({ raw }) => unescapeProse(trimBody(raw)));

/** Returns the summary's text, and the 0-based line on which it starts. */
export function readSummary(file: NotesFile): { readonly text: string; readonly line: number } {
  const { head, stretches } = layoutOf(file);
  const first = stretches.findIndex(({ raw }) => raw.trim() !== "");
  const above = head + stretches.slice(0, Math.max(first, 0)).reduce((text, { raw, note }) => text + raw + note, "");
  const blank = /^\s*\n/.exec(stretches[first]?.raw ?? "")?.[0] ?? "";
  return { text: textsOf({ stretches }).join("\n\n"), line: (above + blank).split("\n").length - 1 };
}

/**
 * Splits the summary after its first section, which ends at a note, a rule or the next heading. A section with a
 * heading of its own keeps its subheadings.
 */
export function splitSummary(file: NotesFile): { readonly first: string; readonly rest: string } {
  const [opening = "", ...others] = textsOf(layoutOf(file));
  const lines = opening.split("\n");
  const isUncommented = outsideComments(lines);
  const [top, ...blocks] = readIntendedBlocks(opening);
  const levelMax = top?.kind === "heading" ? Math.max(top.level, 2) : Infinity;
  const ends = blocks.filter((block) => block.kind === "rule" || (block.kind === "heading" && block.level <= levelMax));
  const end = ends.find(({ start }) => isUncommented(start))?.start ?? lines.length;
  const rest = [lines.slice(end).join("\n"), ...others].filter(Boolean).join("\n\n");
  return { first: lines.slice(0, end).join("\n").trimEnd(), rest };
}

/** Returns, by note id, the text of the reader's own heading that a note lies under. */
export function headingsAboveNotes({ parts }: NotesFile): ReadonlyMap<string, string> {
  const headings = new Map<string, string>();
  let current = "";
  for (const [at, part] of parts.entries()) {
    if (part.kind === "note") headings.set(part.id, current);
    // No note lies under the text just above our own heading, so that text need not be parsed.
    else if (isAnnotationsHeading(part) || isAnnotationsHeading(parts[at + 1])) current = "";
    else if (/^ {0,3}(?:#|[=-]+\s*$)/m.test(part.raw)) {
      const last = readIntendedBlocks(withoutComments(part.raw)).findLast((block) => block.kind === "heading");
      if (last) current = last.level > 1 && `## ${last.text}` !== annotationsHeading ? last.text : "";
    }
  }
  return headings;
}

/** Replaces the summary. Stretches whose text is unchanged keep their bytes. `title` is for a file that lacks one. */
export function withSummary(file: NotesFile, summary: string, title: string): string {
  const { head, hasTitle, stretches, eol } = layoutOf(file);
  const old = stretches.map(({ raw }) => trimBody(raw));
  const texts = distribute(sectionsOf(escapeProse(summary), old), old);
  const written = stretches.map(({ raw, note }, at) => {
    const text = texts[at] ?? "";
    if (text === old[at]) return raw + note;
    const lines = text === "" ? "" : text.replaceAll("\n", eol) + eol;
    if (at > 0) return lines + (lines && note && eol) + note;
    // Without a title, the summary's first lines could be mistaken for one, or for front matter.
    const heading = hasTitle || text === "" ? "" : `${head && eol}# ${collapseWhitespace(title)}${eol}`;
    const start = (head === "" || head.endsWith("\n") ? "" : eol) + heading;
    return start + (lines && eol + lines) + (note && (head || lines) && eol) + note;
  });
  return head + written.join("");
}

/**
 * Splits prose before each block that may follow a note without extending it: one that ends any note, or one that
 * starts an `old` stretch. The first piece starts with neither, and may be empty.
 */
function sectionsOf(prose: string, old: readonly string[]): readonly string[] {
  const lines = prose.split("\n");
  const firstLines = new Set(old.slice(1).map((text) => text.split("\n", 1)[0]));
  const openings = readIntendedBlocks(prose).flatMap(({ start }) => (firstLines.has(lines[start]) ? start : []));
  const starts = [...new Set([...boundariesIn(lines).map(({ line }) => line), ...openings])].toSorted((a, b) => a - b);
  return [0, ...starts].map((start, at) =>
    lines
      .slice(start, starts[at])
      .map((line) => `${line}\n`)
      .join(""),
  );
}

/**
 * Assigns the sections to the stretches, in order, so that as much text as possible stays where it was. A new section
 * joins the one before it. Only the first stretch can take the leading text, which would otherwise extend a note.
 */
function distribute([lead = "", ...sections]: readonly string[], old: readonly string[]): readonly string[] {
  const places = old.flatMap((text, at) => (at === 0 || text !== "" ? at : []));
  const placesOfLine = new Map<string, number[]>();
  for (const [place, at] of places.entries())
    for (const line of new Set(old[at]?.split("\n")))
      if (line !== "") getOrInsert(placesOfLine, line, () => []).push(place);
  // A heading that has been reworded is recognised by how its words start.
  const stemsOf = (text = ""): ReadonlySet<string> =>
    new Set(foldedWords(text.split("\n", 1)[0] ?? "").map((word) => word.slice(0, 4)));
  const placesOfStem = new Map<string, number[]>();
  for (const [place, at] of places.entries())
    for (const stem of stemsOf(old[at])) getOrInsert(placesOfStem, stem, () => []).push(place);
  // kept[i][p] is the most characters of sections 0 to i that stay, if section i goes to place p.
  const kept: Int32Array[] = [];
  for (const section of sections) {
    let most = 0;
    const row = (kept.at(-1) ?? new Int32Array(places.length)).map((count) => (most = Math.max(most, count)));
    for (const line of section.split("\n"))
      for (const place of placesOfLine.get(line) ?? []) row[place] = (row[place] ?? 0) + line.length;
    for (const stem of stemsOf(section))
      for (const place of placesOfStem.get(stem) ?? []) row[place] = (row[place] ?? 0) + 1;
    kept.push(row);
  }
  const texts = old.map(() => "");
  let last = places.length - 1;
  for (let i = sections.length - 1; i >= 0; i--) {
    const reachable = kept[i]?.subarray(0, last + 1) ?? new Int32Array(1);
    last = reachable.indexOf(reachable.reduce((most, count) => Math.max(most, count)));
    const at = places[last] ?? 0;
    texts[at] = `${sections[i]}${texts[at]}`;
  }
  return texts.map((text, at) => trimBlankLines(at === 0 ? lead + text : text));
}
