// Renders the reader's notebook as Markdown.
import { collapseWhitespace } from "#base/text";
import type { Public } from "../publishing/privacy";
import { type ExportedNotebook, withItems } from "./export-notebook";
import { escapeRawHtml } from "../markdown/raw-html";
import { escapeMarkdown } from "../markdown/text-as-markdown";
import { withHeadingsDemoted } from "../notes/note-body";
import { fenceCode } from "../markdown/code-quotation";
import { mapAroundFormulas } from "../markdown/quoted-formulas";
import { withPictureUrls } from "../render/picture-links";
import type { ExportContent } from "../render/printable";

/** `linkBase` completes the links to runs. */
export function notebookAsMarkdown(
  { title, subtitle, citations = [], lists }: Public<ExportedNotebook>,
  linkBase: string,
  notePictures?: ExportContent["notePictures"],
): string {
  const line = (text: string): string => escapeMarkdown(collapseWhitespace(text));
  const blocks = withItems(lists).flatMap((list) => [
    `## ${line(list.title)}`,
    ...list.items.flatMap(({ context, formulas = [], code, text, picture, link }) => [
      context &&
        `> ${mapAroundFormulas(collapseWhitespace(context), formulas.map(collapseWhitespace), escapeMarkdown)}`,
      code && fenceCode(code),
      picture && `![An area of the page](${picture})`,
      escapeRawHtml(withPictureUrls(withHeadingsDemoted(text), notePictures), "note"),
      link && `[Replay](<${linkBase}${link}>)`,
    ]),
  ]);
  return `${[`# ${line(title)}`, ...citations.map(line), line(subtitle), ...blocks].filter(Boolean).join("\n\n")}\n`;
}
