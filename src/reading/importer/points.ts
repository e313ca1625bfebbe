// Collects a session's discussion points from nested lists, grouped under the lines that precede them.
import { indentOf } from "#base/text";
import { undecidedRegex } from "#reading/dates/meeting-text";
import { splitWords } from "#reading/words";
import type { PagePointGroup, PagePoint } from "./page";
import { bulletPattern } from "./text/plain";

/** A group title must not look like a heading or a label when it is exported. */
const isTitle = (text: string): boolean => splitWords(text).length > 0 && !/^(?:#|\*\*|__)/.test(text);

export class DiscussionPointReader {
  readonly #keep: (line: number) => void;
  readonly #groups: { readonly title: string; readonly points: PagePoint[] }[] = [];
  /** A line that becomes a group title if a list item follows. */
  #pending: { line: number; text: string } | undefined;
  #parents: { indent: number; at: number }[] = [];
  /** The line that says "tbd". */
  #undecidedLine: number | undefined;

  /** `keep` receives the lines that turn out not to be points. */
  constructor(keep: (line: number) => void) {
    this.#keep = keep;
  }

  read(line: string, at: number, isAfterBlank: boolean): void {
    const item = bulletPattern.exec(line);
    if (item) return this.add((item[2] ?? "").trim(), indentOf(line));
    const text = line.trim();
    const group = this.#groups.at(-1);
    const last = this.#groups.at(-1)?.points.at(-1);
    if (!isAfterBlank && this.#pending !== undefined) {
      this.flush();
      return this.#keep(at);
    }
    if (group && last && this.#pending === undefined && (!isAfterBlank || /^\s{2,}/.test(line))) {
      group.points[group.points.length - 1] = { ...last, text: `${last.text} ${text}` };
      return;
    }
    this.flush();
    if (undecidedRegex.test(text)) this.#undecidedLine = at;
    this.#pending = { line: at, text: text.replace(/^#{3,6}\s+/, "") };
  }

  add(text: string, indent = 0): void {
    if (text === "") return;
    if (this.#pending !== undefined && isTitle(this.#pending.text)) {
      this.#groups.push({ title: this.#pending.text, points: [] });
      this.#parents = [];
      if (this.#pending.line === this.#undecidedLine) this.#undecidedLine = undefined;
      this.#pending = undefined;
    }
    this.flush();
    if (this.#groups.length === 0) this.#groups.push({ title: "Points", points: [] });
    const points = this.#groups.at(-1)?.points ?? [];
    this.#parents = this.#parents.filter((parent) => parent.indent < indent);
    const under = this.#parents.at(-1)?.at;
    this.#parents.push({ indent, at: points.push({ text, ...(under === undefined ? {} : { under }) }) - 1 });
  }

  /** Keeps the pending line as text, because no list item followed it. */
  flush(): void {
    if (this.#pending === undefined || this.#pending.line === this.#undecidedLine) return;
    this.#keep(this.#pending.line);
    this.#pending = undefined;
  }

  /** `open` means that the page leaves the points to be decided. */
  finish(): { readonly groups: readonly PagePointGroup[]; readonly open: boolean } {
    this.flush();
    const open = this.#undecidedLine !== undefined && this.#groups.length === 0;
    if (this.#undecidedLine !== undefined && !open) this.#keep(this.#undecidedLine);
    return { groups: this.#groups, open };
  }
}
