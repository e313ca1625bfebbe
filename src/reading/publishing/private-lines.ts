// Removes the private parts of a Markdown file before it is parsed, so that nothing derived from it can hold them.
import { hasPrivateTag } from "../notes/notes-tags";

const fenceMark = /^\s*(`{3,}(?=[^`]*$)|~{3,})(.*)$/;
const containerMark = /^\s*:{3,}\s*(\S*)\s*(\S*)/;
const minutesTitle = /^\W*(?:meeting )?minutes(?:\P{L}*$|:| (?:of|from|for)\b)/iu;

const indentOf = (line: string): number => line.replaceAll("\t", "    ").search(/\S|$/);

/** Maps the first line of each code block to its last. */
function findFences(lines: readonly string[]): ReadonlyMap<number, number> {
  const fences = new Map<number, number>();
  let open: { readonly at: number; readonly mark: string } | undefined;
  for (const [at, line] of lines.entries()) {
    const [, mark = "", info = ""] = fenceMark.exec(line) ?? [];
    if (open) fences.set(open.at, at);
    if (!open && mark !== "") open = { at, mark };
    else if (open && mark.startsWith(open.mark) && info.trim() === "") open = undefined;
  }
  return fences;
}

/** A text's lines, and the extent of the block that each one opens. */
class Blocks {
  readonly lines: readonly string[];
  /** The same lines, with those of code blocks blanked. */
  readonly #structure: readonly string[];
  readonly #fences: ReadonlyMap<number, number>;

  constructor(text: string) {
    this.lines = text.split(/\r\n?|\n/);
    this.#fences = findFences(this.lines);
    const structure = [...this.lines];
    for (const [first, last] of this.#fences) structure.fill("", first, last + 1);
    this.#structure = structure;
  }

  heading(at: number): { readonly level: number; readonly title: string } | undefined {
    const [line = "", next = ""] = this.#structure.slice(at, at + 2);
    const [, marks, title = ""] = /^ {0,3}(#{1,6})[ \t]+(.*)$/.exec(line) ?? [];
    if (marks) return { level: marks.length, title };
    const isUnderlined = /^[\p{L}\p{N}]/u.test(line) && /^(?:=+|-{2,})\s*$/.test(next);
    return isUnderlined ? { level: next.startsWith("=") ? 1 : 2, title: line } : undefined;
  }

  /** Returns the index after the section, container or code block that opens at `at`, or after its nested lines. */
  end(at: number): number {
    const line = this.lines[at] ?? "";
    const level = this.heading(at)?.level;
    let depth = 1;
    if (this.#fences.has(at)) return (this.#fences.get(at) ?? at) + 1;
    if (level !== undefined)
      return this.#find(at, (next) => {
        depth += this.#nesting(next);
        return depth === 0 || (depth === 1 && (this.heading(next)?.level ?? Infinity) <= level);
      });
    if (this.#nesting(at) > 0) return this.#find(at, (next) => (depth += this.#nesting(next)) === 0) + 1;
    const end = this.#find(
      at,
      (next) => /\S/.test(this.lines[next] ?? "") && indentOf(this.lines[next] ?? "") <= indentOf(line),
    );
    return this.lines.slice(0, end).findLastIndex((each) => each.trim() !== "") + 1;
  }

  /** Returns the id of the point that opens at `at`, if its header or its question is tagged. */
  privatePoint(at: number): string | undefined {
    const [, name, id] = containerMark.exec(this.#structure[at] ?? "") ?? [];
    if (name !== "point") return undefined;
    const question = this.#find(at, (next) => /\S/.test(this.lines[next] ?? ""));
    const end = this.#find(question, (next) => /^\s*(?::{3,}\s*)?$/.test(this.lines[next] ?? ""));
    return this.lines.slice(at, end).some(hasPrivateTag) ? id : undefined;
  }

  /** `endOf` returns the end of the block to remove at a line, or undefined to keep the line. */
  without(endOf: (line: string, at: number) => number | undefined): string {
    let end = 0;
    const isKept = (line: string, at: number): boolean => at >= (end = Math.max(end, endOf(line, at) ?? 0));
    return this.lines.filter(isKept).join("\n");
  }

  #nesting(at: number): number {
    const name = containerMark.exec(this.#structure[at] ?? "")?.[1];
    return name === undefined ? 0 : name === "" ? -1 : 1;
  }

  #find(after: number, test: (at: number) => boolean): number {
    let at = after + 1;
    while (at < this.lines.length && !test(at)) at++;
    return at;
  }
}

/** Joins the lines of each comment, because removing only its first line would uncover the rest. */
const withCommentsOnOneLine = (markdown: string): string =>
  markdown.replace(/<!--[^]*?-->/g, (comment) => comment.replace(/\s*\n/g, " "));

/** Returns the ids of the discussion points that are tagged #private. */
export function privatePointIds(markdown: string): readonly string[] {
  const blocks = new Blocks(markdown);
  return blocks.lines.flatMap((_, at) => blocks.privatePoint(at) ?? []);
}

/**
 * Removes each line tagged #private with whatever belongs to it: a list item's nested lines, a heading's section, or a
 * question's answer. The minutes of `privatePoints` go too, because their headings repeat the questions.
 */
export function withoutPrivateLines(markdown: string, privatePoints: readonly string[] = []): string {
  if (!hasPrivateTag(markdown) && privatePoints.length === 0) return markdown;
  const blocks = new Blocks(withCommentsOnOneLine(markdown));
  return blocks.without((line, at) => {
    const point = /^\s*<!--\s*point:\s*([\w.-]+)/.exec(line)?.[1];
    if (point !== undefined && privatePoints.includes(point))
      return blocks.end([at + 1, at + 2].find((next) => blocks.heading(next)) ?? at);
    if (blocks.privatePoint(at) !== undefined) return blocks.end(at);
    return hasPrivateTag(line) ? blocks.end(at) : undefined;
  });
}

/** Removes each field or list entry of front matter that is tagged #private, with its nested lines. */
export function withoutPrivateFields(yaml: string): string {
  let indent = Infinity;
  const isKept = (line: string): boolean => {
    if (line.trim() !== "" && indentOf(line) <= indent) indent = Infinity;
    if (indent === Infinity && hasPrivateTag(line)) indent = indentOf(line);
    return indent === Infinity;
  };
  return yaml
    .split(/(?<=\n)/)
    .filter(isKept)
    .join("");
}

export function withoutMinutes(markdown: string): string {
  const blocks = new Blocks(withCommentsOnOneLine(markdown));
  return blocks.without((_, at) => (minutesTitle.test(blocks.heading(at)?.title ?? "") ? blocks.end(at) : undefined));
}

/** Removes the names from questions. The guide's own label stays. */
export const withoutNames = (markdown: string): string =>
  markdown.replace(/^[\s>]*:{3,}\s*point\b.*$/gm, (header) =>
    header.replace(/\sby=(?!"guide"|guide\b)(?:"[^"]*"|\S*)/g, ""),
  );
