// Reads and edits the summary: everything in a notes file besides its front matter, its title, its notes and their
// heading. The summary may lie in several stretches, between which there are notes. An edit leaves each section in its
// stretch.
import { sum } from "../../base/numbers";
import { collapseWhitespace } from "../../base/text";
import { frontMatterIn } from "./front-matter";
import {
  annotationsHeadingAtEnd,
  escapeProse,
  parseNotesFile,
  rawTextOf,
  splitAtHeadings,
  trimBlankLines,
  unescapeProse,
} from "./notes-file";

/** A file is its head, followed by the text of each stretch and the note that ends it. */
interface Layout {
  readonly head: string;
  readonly hasTitle: boolean;
  readonly stretches: readonly { readonly raw: string; readonly note: string }[];
  readonly eol: string;
}

const titlePattern = /^(?:[ \t]*\r?\n)*#[ \t].*\r?(?:\n|$)/;

function layoutOf(markdown: string): Layout {
  const { parts, eol } = parseNotesFile(markdown);
  const stretches: { raw: string; note: string }[] = [];
  let raw = "";
  for (const part of parts) {
    if (part.kind === "note") {
      const end = (stretches.length === 0 ? annotationsHeadingAtEnd.exec(raw)?.index : undefined) ?? raw.length;
      stretches.push({ raw: raw.slice(0, end), note: raw.slice(end) + rawTextOf(part) });
    }
    raw = part.kind === "note" ? "" : raw + part.raw;
  }
  const [first = { raw, note: "" }, ...others] = [...stretches, { raw, note: "" }];
  const frontMatter = frontMatterIn(first.raw);
  const title = titlePattern.exec(first.raw.slice(frontMatter.length))?.[0] ?? "";
  const head = frontMatter + title;
  return { head, hasTitle: title !== "", stretches: [{ ...first, raw: first.raw.slice(head.length) }, ...others], eol };
}

const textOf = (raw: string): string => trimBlankLines(raw.replaceAll("\r\n", "\n"));

/** Returns the summary's text, and the 0-based line on which it starts. */
export function readSummary(markdown: string): { readonly text: string; readonly line: number } {
  const { head, stretches } = layoutOf(markdown);
  const first = stretches.findIndex(({ raw }) => raw.trim() !== "");
  const above = head + stretches.slice(0, Math.max(first, 0)).reduce((text, { raw, note }) => text + raw + note, "");
  const blank = /^\s*\n/.exec(stretches[first]?.raw ?? "")?.[0] ?? "";
  const texts = stretches.filter(({ raw }) => raw.trim() !== "").map(({ raw }) => unescapeProse(textOf(raw)));
  return { text: texts.join("\n\n"), line: (above + blank).split("\n").length - 1 };
}

/** Replaces the summary. Stretches whose text is unchanged keep their bytes. `title` is for a file that lacks one. */
export function withSummary(markdown: string, summary: string, title: string): string {
  const { head, hasTitle, stretches, eol } = layoutOf(markdown);
  const old = stretches.map(({ raw }) => textOf(raw));
  const texts = distribute(splitAtHeadings(escapeProse(summary)), old);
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
 * Assigns the sections to the stretches, in order, so that as much text as possible stays where it was. A new section
 * joins the one before it. Only the first stretch can take text without a heading, which would otherwise extend a note.
 */
function distribute([lead = "", ...sections]: readonly string[], old: readonly string[]): readonly string[] {
  const places = old.flatMap((text, at) => (at === 0 || text !== "" ? [{ at, lines: new Set(text.split("\n")) }] : []));
  // kept[i][p] is the most characters of sections 0 to i that stay, if section i goes to place p.
  const kept: (readonly number[])[] = [];
  for (const section of sections) {
    const before = kept.at(-1) ?? [0];
    const lines = section.split("\n");
    kept.push(
      places.map(
        (place, p) =>
          Math.max(...before.slice(0, p + 1)) + sum(lines.map((line) => (place.lines.has(line) ? line.length : 0))),
      ),
    );
  }
  const texts = old.map(() => "");
  let last = places.length - 1;
  for (let i = sections.length - 1; i >= 0; i--) {
    const reachable = kept[i]?.slice(0, last + 1) ?? [];
    last = reachable.indexOf(Math.max(...reachable));
    const at = places[last]?.at ?? 0;
    texts[at] = `${sections[i]}${texts[at]}`;
  }
  return texts.map((text, at) => trimBlankLines(at === 0 ? lead + text : text));
}
