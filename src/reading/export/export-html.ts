// Exports a session as one self-contained HTML file, with inline figures and no scripts, for light, dark and print.
import { htmlAttributes, escapeHtml } from "../markdown/escape";
import type { Public, PublicSeason } from "../publishing/privacy";
import { isSafeSvg, type ExportContent } from "../render/printable";
import { renderPage } from "../page/page";
import type { LabRegistry, Session } from "../model/session";

export interface HtmlExportOptions {
  readonly content: ExportContent;
  /** The style sheet's text. Anything in it that would close the style element is escaped. */
  readonly css: string;
  readonly locale: string;
}

export function renderHtmlExport(
  season: PublicSeason,
  session: Public<Session>,
  registry: LabRegistry,
  { content, css, locale }: HtmlExportOptions,
): string {
  const harmless = { ...content, pictures: content.pictures.filter(({ svg }) => isSafeSvg(svg)) };
  const page = renderPage(season, session, [], registry, { locale, paper: harmless });
  return `<!DOCTYPE html>
<html${htmlAttributes({ lang: "en" })}>
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(session.title)}</title>
<style>${css.replaceAll("</", "<\\/")}</style>
</head>
<body>
<main id="page">${page}</main>
</body>
</html>
`;
}
