// Renders the reader's notebook as a standalone file, to print or to take to the meeting.
import { mapAroundFormulas, withoutParagraph } from "../markdown/quoted-formulas";
import { escapeHtml } from "../markdown/escape";
import type { NoteRenderer } from "../notes/note-html";
import type { Public } from "../publishing/privacy";
import { type ExportContent, isSafeSvg } from "../render/printable";

/** An item's `text` is Markdown, as in a note. Its `context` is its question or passage, and may be empty. */
export interface ExportedNotebook {
  readonly title: string;
  readonly subtitle: string;
  /** The papers' full citations. */
  readonly citations?: readonly string[] | undefined;
  readonly svg?: string | undefined;
  readonly lists: readonly {
    readonly title: string;
    readonly items: readonly {
      readonly context: string;
      /** The parts of the context that are formulas, with their dollar signs. */
      readonly formulas?: readonly string[] | undefined;
      /** A passage of code, which the context then lacks. */
      readonly code?: string | undefined;
      readonly text: string;
      /** The annotated area of a page, as a PNG data URL. */
      readonly picture?: string | undefined;
      /** A link to a run, without its base. */
      readonly link?: string | undefined;
    }[];
  }[];
}

export const withItems = (lists: ExportedNotebook["lists"]): ExportedNotebook["lists"] =>
  lists.filter(({ items }) => items.length > 0);

const layout =
  "body{max-width:44em;margin:2em auto;padding:0 1em;font:15px/1.5 system-ui,sans-serif;overflow-wrap:anywhere}" +
  "h1,h2,i{font-family:Charter,Georgia,serif}h1{margin:0;font-size:2em}h2{margin:1.4em 0 .3em;font-size:1.3em}" +
  "h2+ul{margin:0;padding:0;list-style:none}i{display:block;opacity:.8}svg,img{display:block;max-width:100%;height:auto}" +
  "pre{white-space:pre-wrap}h2+ul>li{padding:.6em 0;border-top:1px solid #8885;break-inside:avoid}";

interface NotebookOptions {
  /** Styles the picture and the notes' text. */
  readonly css: string;
  /** Completes the links to runs. */
  readonly linkBase: string;
  readonly renderNote: NoteRenderer;
  readonly notePictures?: ExportContent["notePictures"];
}

/** Makes a note keep only its links to the web. */
const noSession: ExportContent = { session: "", readings: [], pictures: [], notes: [] };

export function notebookAsHtml(
  { title, subtitle, citations = [], svg, lists }: Public<ExportedNotebook>,
  { css, linkBase, renderNote, notePictures }: NotebookOptions,
): string {
  const noteBody = (body: string): string =>
    `<div class="note-body">${renderNote({ body }, { paper: noSession, pictureUrl: (path) => notePictures?.get(path) })}</div>`;
  const typeset = (body: string): string => withoutParagraph(renderNote({ body }));
  const replay = (link: string | undefined): string =>
    link ? `<a href="${escapeHtml(linkBase + link)}">Replay</a>` : "";
  const image = (url: string | undefined): string =>
    url ? `<img alt="An area of the page" src="${escapeHtml(url)}">` : "";
  const sections = withItems(lists).map((list) => {
    const items = list.items.map(
      ({ context, formulas = [], code = "", text, picture, link }) =>
        `<li>${context && `<i>${mapAroundFormulas(context, formulas, escapeHtml, typeset)}</i>`}${code && `<pre>${escapeHtml(code)}</pre>`}${image(picture)}${noteBody(text)}${replay(link)}</li>`,
    );
    return `<h2>${escapeHtml(list.title)}</h2><ul>${items.join("")}</ul>`;
  });
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)}</title>
<style>${css}${layout}</style>
</head>
<body>
<h1>${escapeHtml(title)}</h1>
${[...citations, subtitle].map((text) => `<p>${escapeHtml(text)}</p>`).join("\n")}
${svg !== undefined && isSafeSvg(svg) ? svg : ""}
${sections.join("\n")}
</body>
</html>
`;
}
