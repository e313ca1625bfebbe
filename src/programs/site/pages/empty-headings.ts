// Omits the empty headings that an import leaves: "Discussion" without points, and the heading of the schedule's table.
import type { MarkdownContext } from "#reading/render/markdown-context";
import type { LabRegistry, Session } from "#reading/model/session";
import { parseMarkdown } from "#reading/typesetting";

/** Returns the line numbers of the one-line, second-level headings that have nothing under them. */
function emptyHeadingLines(markdown: string, context: MarkdownContext): readonly number[] {
  const { tokens } = parseMarkdown(markdown, context);
  return tokens.flatMap(({ type, markup, level, map }, index) => {
    // A heading consists of three tokens.
    const next = tokens[index + 3];
    const isEmpty = next === undefined || (next.type === "heading_open" && next.tag === "h2");
    return type === "heading_open" && markup === "##" && level === 0 && map && isEmpty ? [map[0]] : [];
  });
}

const blankLines = (text: string, lines: readonly number[]): string =>
  text
    .split(/\r\n?|\n/)
    .map((line, index) => (lines.includes(index) ? "" : line))
    .join("\n");

export const withoutEmptyHeadings = (markdown: string, context: MarkdownContext): string =>
  blankLines(markdown, emptyHeadingLines(markdown, context));

export function withoutEmptyDiscussion(session: Session, registry: LabRegistry): Session {
  const { body, bodyLine, groups, points, sections } = session;
  const discussion = sections.find(({ title }) => title === "Discussion");
  if (discussion === undefined || points.length > 0) return session;
  const line = discussion.line - bodyLine;
  if (!emptyHeadingLines(body, { groups, registry, home: () => undefined }).includes(line)) return session;
  return { ...session, body: blankLines(body, [line]), sections: sections.filter((each) => each !== discussion) };
}
