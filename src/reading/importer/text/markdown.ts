// Normalises a page to one dialect of Markdown, so that the layouts need to know only inline links, "#" headings and
// pipe tables.
import { parseDocument } from "yaml";
import { htmlToMarkdown } from "./html";
import { escapeLinkTarget } from "./links";
import { type SourceLine, withTableRules } from "./pipe-table";

/** The first `verbatim` lines, which hold the front matter, only have their variables filled in. */
export function toMarkdown(page: readonly string[], verbatim = 0): readonly SourceLine[] {
  const source = verbatim === 0 ? page : withVariables(page, verbatim);
  const body = source.slice(verbatim).map(withoutLiquid);
  const isWiki = body.some((line) => /^\s*\{\|/.test(line));
  const converted = body.length === 0 ? [] : htmlToMarkdown((isWiki ? body.map(fromWiki) : body).join("\n"));
  const lines = withInlineLinks(withTableRules(joinLines(converted)));
  const front = source.slice(0, verbatim).map((text, at) => ({ text, source: at }));
  return [...front, ...lines.map((line) => ({ ...line, source: line.source + verbatim }))];
}

/** Normalises a value from a data file. */
export function valueToMarkdown(value: string): string {
  const lines = /[<&{]|\]\(/.test(value) ? toMarkdown(value.split("\n")) : [{ text: value }];
  return lines.map(({ text }) => text).join("\n");
}

/** Fills in the URLs that the front matter defines, as in "{{ page.urls.raft }}". */
function withVariables(lines: readonly string[], frontLength: number): readonly string[] {
  const front = parseDocument(lines.slice(1, frontLength - 1).join("\n"));
  const fill = (whole: string, path: string): string =>
    /^(?:https?:|\/)\S+$/.exec(String(front.getIn(path.split("."))))?.[0] ?? whole;
  return lines.map((line) => line.replace(/\{\{\s*page\.([\w.-]+)\s*\}\}/g, fill));
}

/** Resolves Jekyll's ways of writing the site's root, and drops kramdown attributes such as {:target="_blank"}. */
function withoutLiquid(line: string): string {
  return line
    .replace(/(?:\{\{\s*site\.(?:base)?url\s*\}\})+\/?/g, "/")
    .replace(/\{\{\s*["']\/?([^"']+)["']\s*\|[^{}]*\}\}|\/?\{%\s*link\s+\/?(\S+)\s*%\}/g, "/$1$2")
    .replace(/(?<=\]\()[^()]*\{[{%][^()]*(?=\))/g, (target) => target.replace(/[\s|]/g, ""))
    .replace(/\{:[^{}]*\}/g, "");
}

/** Rewrites MediaWiki's tables as HTML, and its internal links, headings and bold text as Markdown. */
function fromWiki(line: string): string {
  const text = line
    .replace(/\[\[(?:[^[\]|]*\|)?([^[\]|]*)\]\](?!\()/g, "$1")
    .replace(/'''(.+?)'''/g, "**$1**")
    .replace(/^(={2,6})\s*(.+?)\s*\1\s*$/, (_, marks: string, title: string) => `${"#".repeat(marks.length)} ${title}`);
  const [, sign = "", rest = ""] = /^\s*(\{\||\|[-}+]?|!)(.*)$/.exec(text) ?? [];
  if (sign !== "|" && sign !== "!")
    return { "{|": "<table>", "|-": "<tr>", "|}": "</table>", "|+": rest }[sign] ?? text;
  return rest
    .split(/\|\||!!/)
    .map((cell) => cell.replace(/^(?:([^|[\]]*=[^|[\]]*)\|)?/, "<td $1>"))
    .join("");
}

/** Joins links that wrap onto the next line, and underlined headings with their underlines. */
function joinLines(source: readonly SourceLine[]): readonly SourceLine[] {
  const lines: SourceLine[] = [];
  let isInFence = false;
  for (const line of source) {
    if (/^ {0,3}(?:```|~~~)/.test(line.text)) isInFence = !isInFence;
    const last = (isInFence ? undefined : lines.at(-1)) ?? { text: "", source: 0 };
    const isWrapped = /\[[^[\]]*$/.test(last.text) && /^(?!\s*(?:[-*+|#]|\d+[.)])\s)[^[\]]*\]\(\S+\)/.test(line.text);
    const isAlone = /^\p{L}[^|]*$/u.test(last.text) && (lines.at(-2)?.text ?? "") === "";
    const level = isAlone ? /^(?:(=)|-)(?:={2,}|-{2,})\s*$/.exec(line.text) : null;
    if (isWrapped) lines.splice(-1, 1, { ...last, text: `${last.text.trimEnd()} ${line.text.trim()}` });
    else if (level !== null) lines.splice(-1, 1, { ...last, text: `${level[1] ? "#" : "##"} ${last.text}` });
    else lines.push(isInFence ? line : { ...line, text: line.text.replace(/^(\s*): /, "$1- ") });
  }
  return lines;
}

const linkDefinition = /^ {0,3}\[(?!\^)([^\]]+)\]:\s*<?([^\s>]*[/.][^\s>]+)>?(?:\s+["'(].*)?\s*$/;
const keyOf = (name: string): string => name.toLowerCase().replace(/\s+/g, " ").trim();

/** Inlines reference links and MediaWiki's external links, and drops the definitions that were used. */
function withInlineLinks(lines: readonly SourceLine[]): readonly SourceLine[] {
  const definitions = lines.map(({ text }) => linkDefinition.exec(text));
  const targets = new Map(definitions.flatMap((found) => (found ? [[keyOf(found[1] ?? ""), found[2]] as const] : [])));
  const used = new Set<string>();
  const inlined = (whole: string, label: string, name: string | undefined): string => {
    const key = keyOf(name || label);
    used.add(key);
    return targets.has(key) ? `[${label}](${targets.get(key)})` : whole;
  };
  const tidied = (text: string): string =>
    text
      .replace(/(?<!\[)\[(https?:\/\/[^\s\]]+)\s+([^\]]+)\](?![([])/g, "[$2]($1)")
      .replace(/\] (?=\(https?:)/g, "]")
      // A URL that was pasted twice: "[Logs](https://a.example/]https://a.example/)".
      .replace(/\]\((https?:[^\s()[\]]+)\]\1\)/g, "]($1)")
      .replace(/\[([^[\]]+)\](?:\[([^[\]]*)\](?!\[|\(\S+\))|(?![[(]))/g, inlined)
      .replace(/\[\\?\[([^[\]]+?)\\?\]\]\(/g, "[$1](")
      .replace(
        /\]\(\s*(?:<([^<>]+)>|([^\s()]+|[^:()"]+\.pdf))(?:\s+"[^"]*")?\s*\)/g,
        (_, a, b) => `](${escapeLinkTarget(a ?? b)})`,
      )
      .replace(/\]\((?:\/\/|(?=www\.))/g, "](https://");
  return lines
    .map((line, at) => (definitions[at] ? line : { ...line, text: tidied(line.text) }))
    .filter((_, at) => !definitions[at] || !used.has(keyOf(definitions[at][1] ?? "")));
}
