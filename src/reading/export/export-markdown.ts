// Exports a session as portable Markdown: front matter, discussion points and figures become headings, numbered items
// and images respectively. Footnotes and formulas are unchanged, because other programs use the same syntax.
import type { Token } from "markdown-it";
import { figureSvg } from "#simulations/figures/index";
import { lineBreaksIn, readInlines, writeLink } from "../markdown/inline-model";
import { replaceSpans, sliceOf } from "../markdown/spans";
import { formatPlainCitation } from "../model/citation";
import { withoutSyntaxComments } from "../publishing/comments";
import type { Public, PublicSeason } from "../publishing/privacy";
import { noteMarkdown } from "../render/exported-notes";
import { isLabFence, readEmbed } from "../markdown/lab-embed";
import { meetingDetails, meetingTimeLabels } from "../schedule/meeting";
import { foldedPartOpenedBy } from "../render/folded-parts-plugin";
import { isFigureFence, parseFigureFence } from "../markdown/figures-plugin";
import { opensInvitation } from "../render/invitations-plugin";
import { parseMarkdown, renderMarkdown } from "../render/markdown";
import type { MarkdownContext } from "../render/markdown-context";
import type { Note } from "../model/note";
import { locateNotes } from "../page/notes-in-place";
import type { ExportContent, PictureReference } from "../render/printable";
import { escapeRawHtml } from "../markdown/raw-html";
import { labelledLinks } from "../page/reading-links";
import { escapeMarkdown } from "../markdown/text-as-markdown";
import { draftedCaveat, draftedLabel } from "../model/drafted";
import { isCastFence, plainText } from "../markdown/blocks-plugin";
import { cueLinkOf } from "../scenes/find-scenes";
import { parseCue, parseSceneOptions } from "../scenes/scene-syntax";
import { pointHeaderOf, parsePointId } from "../model/point-header";
import { Problems } from "../model/problem";
import { sessionIdLookup } from "../session/season-ids";
import type { LabRegistry, Reading, Season, Session } from "../model/session";

export interface MarkdownExportOptions {
  readonly content: ExportContent;
  /** Returns the relative path of a simulation figure's image, or undefined if it has none. */
  pictureFile(reference: PictureReference): string | undefined;
  /** Returns the relative path of a named static figure's image, or undefined if it has none. */
  drawingFile(name: string, svg: string): string | undefined;
  readonly locale: string;
}

export function renderMarkdownExport(
  season: PublicSeason,
  session: Public<Session>,
  registry: LabRegistry,
  options: MarkdownExportOptions,
): string {
  const { notes } = options.content;
  const renderNote = (note: Note): string => plainNote(note, season, session, options.content);
  const context = { groups: session.groups, registry, home: sessionIdLookup(season) };
  const { placed, others } = locateNotes(`<div class="body">${renderMarkdown(session.body, context)}</div>`, notes);
  const unplaced = others.filter(({ target }) => !session.points.some(({ id }) => id === target.point));
  const below = placed
    .filter(({ note }) => note.target.point === undefined)
    .map(({ note, block }) => ({ block, text: renderNote(note) }));
  const parts = [
    `# ${escapeMarkdown(session.title)}`,
    renderHeader(season, session, options.locale),
    escapeMarkdown(session.standfirst ?? ""),
    session.drafted ? `**${draftedLabel}.** ${draftedCaveat}` : "",
    renderReadings(session.readings, options.content),
    renderBody(season, session, { ...options, context, below }),
    ...(unplaced.length === 0 ? [] : ["## My notes", ...unplaced.map(renderNote)]),
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

function renderHeader(season: Season, session: Session, locale: string): string {
  // A paper of the reader's own belongs to no season that has a title.
  const titles =
    session.number >= 1
      ? [`${season.title}, Session ${session.number}`]
      : season.title === season.id
        ? []
        : [season.title];
  return [...titles, ...meetingTimeLabels(season, session, locale), ...meetingDetails(season, session)]
    .map(escapeMarkdown)
    .join("  \n");
}

function renderReadings(all: readonly Reading[], content: ExportContent): string {
  if (all.length === 0) return "";
  const items = all.map((reading) => {
    const texts = [formatPlainCitation(reading), reading.why, reading.note].filter((text) => text !== undefined);
    const links = labelledLinks(content, reading).map(
      ([label, url]) => `[${label}](<${url.replace(/[<>\s]/g, encodeURIComponent)}>)`,
    );
    return `- ${[...texts.map(escapeMarkdown), ...(links.length === 0 ? [] : [links.join(" · ")])].join("  \n  ")}`;
  });
  return `## Readings\n\n${items.join("\n")}`;
}

interface BodyOptions extends MarkdownExportOptions {
  readonly context: MarkdownContext;
  /** Notes on passages, each with the number of the block that it follows. */
  readonly below: readonly { readonly block: number; readonly text: string }[];
}

function renderBody(season: Season, session: Session, options: BodyOptions): string {
  const { tokens } = parseMarkdown(session.body, options.context);
  const text = escapeRawHtml(withoutMarkers(session.body.split("\n"), tokens).join("\n"), "session");
  const lines = plainLinks(text, season, session).split("\n");
  const groups = new Set<string>();
  /** The first line after the most recent invitation. */
  let omittedUntil = 0;
  for (const [index, token] of tokens.entries()) {
    const [start = 0, end = 0] = token.map ?? [];
    const header = token.type === "point_open" ? pointHeaderOf(token.meta) : undefined;
    if (header) {
      const parts = parsePointId(header.id);
      const group = session.groups.find(({ id }) => id === parts?.group);
      const heading = group && !groups.has(group.id) ? [`### ${escapeMarkdown(group.title)}`, ""] : [];
      if (group) groups.add(group.id);
      lines[start] = [
        ...heading,
        `#### ${header.under === undefined ? "" : "… "}${String(token.meta?.["place"] ?? "")}`,
        "",
      ].join("\n");
      const pointNotes = options.content.notes
        .filter(({ target }) => target.point === header.id)
        .map((note) => plainNote(note, season, session, options.content));
      const after = pointNotes.length === 0 ? "" : `\n${pointNotes.join("\n\n")}\n`;
      if (header.closed) lines[end] = after;
      else lines[end - 1] += `\n${after}`;
    } else if (start >= omittedUntil && opensInvitation(token)) {
      omittedUntil = foldedPartOpenedBy(token)?.closed ? end + 1 : end;
      lines.fill("", start, omittedUntil);
    } else if (foldedPartOpenedBy(token)) {
      const { rest = "", closed } = foldedPartOpenedBy(token) ?? {};
      lines[start] = `${token.level > 0 ? "#####" : "###"} ${rest}\n`;
      if (closed) lines[end] = "";
    } else if (start < omittedUntil) {
      // An invitation's content is omitted, but notes on it are kept.
    } else if (isCastFence(token)) {
      lines.fill("", start, end);
    } else if (cueLinkOf(tokens.slice(index, index + 5))) {
      lines.fill("", start, end);
      lines[start] = renderCue(tokens.slice(index, index + 5), options);
    } else if (isLabFence(token)) {
      lines.fill("", start, end);
      const embed = readEmbed(token.content, 0, new Problems());
      lines[start] = renderFigure(
        embed && options.pictureFile({ ...embed.reference, view: embed.view }),
        embed?.caption,
      );
    } else if (isFigureFence(token)) {
      lines.fill("", start, end);
      const drawing = parseFigureFence(token.content, 0, new Problems());
      lines[start] = renderFigure(
        drawing && options.drawingFile(drawing.name, figureSvg(drawing.name)),
        drawing?.caption,
      );
    }
    const blockNotes = options.below
      .filter(({ block }) => block === token.attrGet("data-block"))
      .map(({ text }) => text);
    if (blockNotes.length > 0) lines[end - 1] += `\n\n${blockNotes.join("\n\n")}\n`;
  }
  return lines
    .join("\n")
    .replaceAll(/\n{3,}/g, "\n\n")
    .trim();
}

/** Removes the comments that only this extension understands. */
function withoutMarkers(lines: readonly string[], tokens: readonly Token[]): string[] {
  const code = tokens.flatMap(({ type, map }) => (map && ["fence", "code_block"].includes(type) ? [map] : []));
  const isCode = (at: number): boolean => code.some(([start, end]) => start <= at && at < end);
  return lines.map((line, at) => (line.includes("<!--") && !isCode(at) ? withoutSyntaxComments(line) : line));
}

function plainNote(note: Note, season: Season, session: Session, content: ExportContent): string {
  return plainLinks(noteMarkdown(note, content), season, session);
}

function renderCue(quote: readonly Token[], options: MarkdownExportOptions): string {
  const cue = parseCue(String(cueLinkOf(quote)?.attrGet("href")));
  const drawing = cue?.kind === "figure" ? options.drawingFile(cue.name, figureSvg(cue.name)) : undefined;
  const file = cue?.kind === "run" ? options.pictureFile(cue.target) : drawing;
  const { alt } = parseSceneOptions(String(cueLinkOf(quote)?.attrGet("title") ?? ""), () => {});
  return renderFigure(file, [plainText(quote[2]?.children ?? []), alt].filter(Boolean).join(" — "));
}

function renderFigure(file: string | undefined, caption = ""): string {
  const picture = file === undefined ? [] : [`![${escapeMarkdown(caption)}](${file})`];
  return [...picture, ...(caption === "" ? [] : [`*${escapeMarkdown(caption)}*`])].join("\n\n");
}

/**
 * Replaces internal links, which other programs cannot follow, with their text. Links to readings get the reading's
 * URL. The text keeps its number of lines.
 */
function plainLinks(text: string, season: Season, session: Session): string {
  const readings = [...session.readings, ...season.sessions.flatMap((each) => each.readings)];
  return replaceSpans(text, readInlines(text), (inline) => {
    if (inline.kind !== "link" && inline.kind !== "definition") return undefined;
    const [, kind, id] = /^(lab|rule|step|point|session|reading):(.*)/.exec(inline.href) ?? [];
    if (kind === undefined) return undefined;
    if (inline.kind === "definition") return lineBreaksIn(text, inline);
    const words = sliceOf(text, inline.label);
    const url = kind === "reading" ? readings.find((reading) => reading.id === id)?.link : undefined;
    return (url === undefined ? words : writeLink(words, url)) + lineBreaksIn(text, inline);
  });
}
