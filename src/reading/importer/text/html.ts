// Converts an HTML document, or the HTML within a Markdown page, to Markdown. Tables become pipe tables.
import { Parser } from "htmlparser2";
import { escapeLinkTarget } from "./links";
import { type HtmlCell, toPipeTable, type SourceLine } from "./pipe-table";

const blocks = /^(?:p|h[1-6]|ul|ol|dl|table|blockquote|hr|pre|summary|details)$/;
const lineBreaks = /^(?:br|div|li|dt|dd|section|article|main|header|footer|caption|center|button|figure)$/;
/** Elements whose content is HTML text, in which a newline is only a space. */
const textElements = /^(?:p|h[1-6]|li|dt|dd|table|summary)$/;
const invisible = /^(?:head|style|script|nav|iframe|svg|template|select)$/;
const otherTags =
  "a|b|i|u|s|em|strong|del|strike|span|font|img|cite|small|code|link|t[rdh]|t(?:head|body|foot)|col(?:group)?";
const emphasis = new Map(Object.entries({ b: "**", strong: "**", em: "*", i: "*", del: "~~", s: "~~", strike: "~~" }));

const tagNames = [...[blocks, lineBreaks, invisible].map(({ source }) => source.slice(1, -1)), otherTags].join("|");
/** In Markdown, these only look like HTML: code, autolinks, "<draft>", "R&D" and entities for Markdown's own syntax. */
const code = "^ {0,3}(`{3,}|~{3,})[^]*?\\n {0,3}\\1|`[^`\\n]+`|\\\\<";
const notTag = `<(?!!--[^]*?-->|/?(?:${tagNames})(?:\\s[^<]*?)?/?>)`;
const notHtml = new RegExp(`${code}|${notTag}|&(?!#?\\w+;)|&(?:lt|gt|vert|#124|#6[02]);`, "gim");
// Unicode noncharacters hide those from the parser without shifting any offset.
const mask = (text: string): string => text.replaceAll("<", "\ufdd0").replaceAll("&", "\ufdd1");
const unmask = (text: string): string => text.replaceAll("\ufdd0", "<").replaceAll("\ufdd1", "&");

/** Spans may split a word, so they are joined, but a time in a span of its own does not continue the date. */
const beforeTime = /(?<=\w<\/span>)(?=<span[^<>]*>\d{1,2}:\d\d)/gi;

export function htmlToMarkdown(html: string): readonly SourceLine[] {
  const source = html.replace(beforeTime, " ");
  const isDocument =
    /^\s*<(?:!doctype|html|body)\b/im.test(source) ||
    (/^\s*<[a-z!][^\s:]*[\s>]/i.test(source) && !/^(?:#+ |[-*] |\|)|\]\(/m.test(source));
  const input = isDocument ? source : source.replace(notHtml, mask);
  const writer = new MarkdownWriter(isDocument, source.split("\n"));
  let offset = 0;
  let hidden = 0;
  const isVisible = (): boolean => {
    for (; offset < parser.startIndex; offset++) if (input[offset] === "\n") writer.source++;
    return hidden === 0;
  };
  const parser: Parser = new Parser({
    onopentag: (name, attributes) => {
      if (name === "body") hidden = 0;
      if (invisible.test(name)) hidden++;
      if (isVisible()) writer.open(name, attributes);
    },
    onclosetag: (name) => {
      if (invisible.test(name)) hidden = Math.max(0, hidden - 1);
      if (isVisible()) writer.close(name);
    },
    ontext: (text) => isVisible() && writer.text(unmask(text)),
    oncomment: () => writer.close("comment"),
  });
  parser.end(input);
  return writer.finish();
}

interface Span {
  readonly name: string;
  readonly start: string;
  readonly end: string;
  /** The start mark waits for the first word, so that empty elements leave nothing behind. */
  isStarted: boolean;
}

interface Table {
  readonly outer: SourceLine[];
  readonly rows: HtmlCell[][];
  isRowOpen: boolean;
}

class MarkdownWriter {
  /** The source line that the parser has reached. */
  source = 0;
  readonly #isDocument: boolean;
  readonly #sourceLines: readonly string[];
  readonly #tables: Table[] = [];
  /** The output of the current table cell, or else of the page. */
  #lines: SourceLine[] = [];
  #line = "";
  #lineSource = 0;
  #hasTags = false;
  #prefix = "";
  #spans: Span[] = [];
  #listDepth = 0;
  #textDepth = 0;
  #isPreformatted = false;

  constructor(isDocument: boolean, sourceLines: readonly string[]) {
    this.#isDocument = isDocument;
    this.#sourceLines = sourceLines;
  }

  open(name: string, attributes: Readonly<Record<string, string>>): void {
    this.#break(name, 1);
    const href = escapeLinkTarget(unmask(attributes["href"] ?? ""));
    const mark = emphasis.get(name);
    if (name === "a") this.#endSpans(0);
    if (name === "a" && href !== "") this.#spans.push({ name, start: "[", end: `](${href})`, isStarted: false });
    if (mark !== undefined && this.#spans.length === 0)
      this.#spans.push({ name, start: mark, end: mark, isStarted: false });
    if (name === "table") this.#tables.push({ outer: this.#lines, rows: [], isRowOpen: false });
    if (name === "td" || name === "th") this.#startCell(attributes);
    if (this.#isInPipeRow()) return;
    if (name === "li" || name === "dd") this.#prefix = `${"  ".repeat(Math.max(0, this.#listDepth - 1))}- `;
    if (/^(?:h\d|summary)$/.test(name)) this.#prefix = `${"#".repeat(Number(name[1]) || 6)} `;
  }

  close(name: string): void {
    const span = this.#spans.findIndex((each) => each.name === name);
    // An icon may be the only content of a link.
    if (name === "a" && this.#spans[span]?.isStarted === false && !this.#spans[span].end.startsWith("](#"))
      this.#write("link");
    if (span >= 0) this.#endSpans(span);
    if (name !== "br") this.#break(name, -1);
    if (/^(?:li|dd|h\d|summary)$/.test(name)) this.#prefix = "";
    const table = name === "table" ? this.#tables.pop() : undefined;
    if (table === undefined) return;
    this.#lines = table.outer;
    for (const line of toPipeTable(table.rows)) this.#lines.push(line);
    this.#blank();
  }

  text(text: string): void {
    // As in CommonMark, text after a blank line is Markdown again, even if an element was left open.
    if (!this.#isDocument && this.#tables.length === 0 && /\n\s*\n\s*\S/.test(text)) {
      this.#endSpans(0);
      this.#textDepth = 0;
      this.#listDepth = 0;
    }
    const isHtml = this.#isDocument || this.#textDepth > 0;
    if (!this.#isPreformatted && (isHtml || this.#spans.at(-1)?.name === "a")) {
      const collapsed = text.replace(/\s+/g, " ").replaceAll("<", "\\<");
      return this.#write(/(?:^|\s)$/.test(this.#line) ? collapsed.trimStart() : collapsed);
    }
    const first = this.source;
    text.split("\n").forEach((part, index) => {
      if (index > 0) {
        this.#endLine(!this.#hasTags);
        this.#hasTags = false;
        this.source = first + index;
        this.#lineSource = first + index;
      }
      this.#write(part.replaceAll("\u00a0", " "));
    });
    this.source = first;
  }

  finish(): readonly SourceLine[] {
    this.#endLine(!this.#hasTags);
    return this.#lines;
  }

  /** A row of a Markdown table has to stay on one line, whatever its cells contain. */
  #isInPipeRow(): boolean {
    const isMarkdown = !this.#isDocument && this.#textDepth === 0;
    return isMarkdown && /^\s*\||^[^<].*\|/.test(this.#sourceLines[this.source] ?? "");
  }

  #break(name: string, step: 1 | -1): void {
    this.#hasTags = true;
    const table = this.#tables.at(-1);
    if (table !== undefined && /^t[rdh]$/.test(name)) {
      this.#endLine();
      this.#lines = table.outer;
      if (name === "tr") table.isRowOpen = false;
    }
    if (!blocks.test(name) && !lineBreaks.test(name)) return;
    if (name !== "table" && this.#isInPipeRow()) {
      this.#endSpans(0);
      if (!/(?:<br>|\|)\s*$/.test(this.#line)) this.#line += "<br>";
      return;
    }
    const indent = /^\s*(?:[-*+] )?/.exec(this.#line)?.[0].length ?? 0;
    this.#endLine();
    if (name === "br" && this.#listDepth === 0) this.#prefix ||= " ".repeat(indent);
    if (name === "pre") this.#isPreformatted = step > 0;
    if (textElements.test(name)) this.#textDepth = Math.max(0, this.#textDepth + step);
    if (name === "ul" || name === "ol") this.#listDepth = Math.max(0, this.#listDepth + step);
    if (blocks.test(name) && this.#listDepth === 0) this.#blank();
  }

  #startCell({ rowspan, colspan }: Readonly<Record<string, string>>): void {
    const table = this.#tables.at(-1);
    if (table === undefined) return;
    if (!table.isRowOpen) table.rows.push([]);
    table.isRowOpen = true;
    this.#lines = [];
    table.rows
      .at(-1)
      ?.push({ lines: this.#lines, source: this.source, rows: Number(rowspan) || 1, columns: Number(colspan) || 1 });
  }

  #write(text: string): void {
    const [, space = "", rest = ""] = /^(\s*)([^]*)$/.exec(text) ?? [];
    if (rest !== "" && this.#line.trim() === "") {
      this.#line = (this.#prefix || "  ".repeat(this.#listDepth)) + this.#line;
      this.#prefix = "";
      this.#lineSource = this.source;
    }
    const starting = rest === "" ? [] : this.#spans.filter(({ isStarted }) => !isStarted);
    for (const span of starting) span.isStarted = true;
    const words = this.#spans.at(-1)?.name === "a" ? rest.replace(/[[\]]/g, "") : rest;
    this.#line += space + starting.map(({ start }) => start).join("") + words;
  }

  #endSpans(from: number): void {
    const ends = this.#spans.splice(from).flatMap(({ isStarted, end }) => (isStarted ? [end] : []));
    const text = this.#line.trimEnd();
    this.#line = text + ends.toReversed().join("") + this.#line.slice(text.length);
  }

  #endLine(keepsEmpty = false): void {
    if (this.#spans.some(({ isStarted }) => isStarted)) this.#endSpans(0);
    const text = this.#hasTags ? this.#line.trimEnd() : this.#line;
    if (keepsEmpty || text.trim() !== "") this.#lines.push({ text, source: this.#lineSource });
    this.#line = "";
  }

  #blank(): void {
    if ((this.#lines.at(-1)?.text ?? "") !== "") this.#lines.push({ text: "", source: this.source });
  }
}
