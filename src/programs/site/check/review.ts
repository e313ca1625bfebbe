// The group's own words on a website, for the organiser to read before they go out. The site's manifest has an
// entry for each line, so an update shows only what is new and what leaves.
import { decodeHTML } from "entities";
import { formatCount, lettersAndDigits } from "#base/text";
import { unescapeMarkdown } from "#reading/markdown/text-as-markdown";
import { allBlocks, linesOfBlock, readBlocks, splitIntoLines } from "#reading/markdown/block-model";
import { readLinks } from "#reading/markdown/inline-model";
import { replaceSpans, sliceOf } from "#reading/markdown/spans";
import { questionKey } from "#reading/model/question-key";
import { withoutComments, withoutSyntaxComments } from "#reading/publishing/comments";
import type { Scene } from "#reading/model/scene";
import { meetingTimeLabels } from "#reading/schedule/meeting";
import { guideAuthor } from "#reading/model/point-header";
import type { Evidence, Reading, Season, Session } from "#reading/model/session";
import { sessionPath } from "#programs/wire/site-links";
import { contentHash } from "../files";
import type { SiteFiles } from "../write/output-folder";

export interface PublishedText {
  /** For example, "Session 3". */
  readonly place: string;
  readonly lines: readonly string[];
  /** Set if the lines are not Markdown. */
  readonly isPlain?: boolean;
  /** The path of the page that shows the lines, if one page does. */
  readonly page?: string;
}

const separator = " · ";
const oneLine = (facts: readonly (string | undefined)[]): string => [...new Set(facts)].filter(Boolean).join(separator);

/** Of a picture, members read only its caption. */
function withPicturesAsCaptions(markdown: string): readonly string[] {
  const blocks = /[`~][ \t]*lab\b/.test(markdown) ? allBlocks(readBlocks(markdown)) : [];
  const pictures = new Set(
    blocks.filter((block) => block.kind === "fence" && block.info === "lab").flatMap(linesOfBlock),
  );
  return splitIntoLines(markdown).filter((line, at) => !pictures.has(at) || /^\s*caption:/.test(line));
}

/** Omits comments and the lines that are only syntax. */
export const linesOf = (markdown: string): readonly string[] =>
  withPicturesAsCaptions(withoutComments(withoutSyntaxComments(markdown)))
    .map((line) => line.trim())
    .filter(
      (line) =>
        /[\p{L}\p{N}]/u.test(line) &&
        !/^(?::{3,}\s*point\b|`{3}|## (?:Discussion|Minutes|More questions|Also on the group’s page)$)/.test(line),
    );

const readingLines = ({ plan = [], since = [], remarks }: Reading): readonly string[] => [
  ...plan.map(({ title, text, link }) => oneLine([title, text, link])),
  ...plan.flatMap((step) => linesOf(step.remarks ?? "").filter((line) => !/^(?:## |> )/.test(line))),
  ...linesOf(remarks?.source ?? ""),
  ...since.map(({ text }) => text),
];

function evidenceLine(evidence: Evidence): string {
  const rows = evidence.kind === "table" ? [evidence.header, ...evidence.rows] : [];
  return oneLine([...rows.map((cells) => cells.join(" | ")), evidence.caption]);
}

const passageLine = ({ headline, passage }: Scene): string =>
  passage ? oneLine([passage.lead && headline, passage.lead, ...(passage.answers ?? []).flat(), ...passage.after]) : "";

/** Puts each author after their question. One whose question takes several lines gets a line of their own. */
function bodyWithAuthors({ body, points }: Session): readonly string[] {
  const lines = linesOf(body);
  const keys = lines.map((line) => questionKey(unescapeMarkdown(line)));
  const signed = points.flatMap(({ text, by }) =>
    by === undefined || by === guideAuthor ? [] : { by, at: keys.indexOf(questionKey(text)) },
  );
  const authorsAt = (index: number): readonly string[] => signed.flatMap(({ by, at }) => (at === index ? by : []));
  return [...lines.map((line, at) => oneLine([line, ...authorsAt(at)])), ...new Set(authorsAt(-1))];
}

function sessionLines(season: Season, session: Session): readonly string[] {
  const { title, short, when, where, presenter, slides, recording, readings, recap = [], check = [] } = session;
  const papers = readings.flatMap((reading) => [reading.title, reading.link, reading.why, reading.note]);
  const [time] = session.movedFrom === undefined ? [] : meetingTimeLabels(season, session, "en-GB");
  return [
    time === undefined ? "" : `“${short ?? title}” has moved to ${time}`,
    oneLine([title, short, when, where, presenter, ...papers, slides, recording]),
    oneLine([
      session.standfirst,
      ...recap,
      ...(session.next ?? []),
      ...check.flatMap(({ ask, answer }) => [ask, answer]),
    ]),
    ...readings.flatMap(readingLines),
    ...check.flatMap(({ evidence }) => (evidence ? evidenceLine(evidence) : [])),
    ...session.scenes.map(passageLine),
    ...bodyWithAuthors(session),
  ].filter(Boolean);
}

/** `path` is the folder of the season's pages. */
export function textsOf(season: Season, about: string, path = ""): readonly PublishedText[] {
  const { title, group, description, where, ask, sessions } = season;
  return [
    {
      place: title,
      page: "index.html",
      lines: [oneLine([group, description, where, ask]), ...linesOf(about)].filter(Boolean),
    },
    ...sessions.map((session) => ({
      place: `${title}, ${placeOf(session)}`,
      page: sessionPath(path, session.id),
      lines: sessionLines(season, session),
    })),
  ];
}

const partsOf = (lines: readonly string[]): readonly string[] => lines.flatMap((line) => line.split(separator));
const fingerprintOf = (part: string): string => contentHash([part]);

/** Removes a line's markup. A link keeps its destination by default, because that is published too. */
const asRead = (line: string, link = (label: string, href: string) => `${label} (${href})`): string =>
  unescapeMarkdown(
    replaceSpans(line, readLinks(line), ({ label, href, title, isMalformed }) =>
      isMalformed || title ? undefined : link(sliceOf(line, label), href),
    )
      .replace(/^caption: "?(.*?)"?$/, "Picture: $1")
      .replace(/^(?:#+|[-*+>]) +/, "")
      .replace(/\*\*(.+?)\*\*/g, "$1"),
  );

/**
 * Each entry is a fingerprint, a place and the words, separated by tabs. Up to 0.14, it was only the fingerprint. The
 * manifest is deployed with the site, so it quotes only words that the rendered page shows.
 */
export function manifestEntries(texts: readonly PublishedText[], files: SiteFiles): readonly string[] {
  const entries = texts.flatMap(({ place, lines, page = "" }) => {
    const html = Buffer.from(files.get(page) ?? "").toString();
    const shown = lettersAndDigits(decodeHTML(html.replace(/<[^>]*>/g, "")));
    return partsOf(lines).map((part) => {
      const words = shown && decodeHTML(asRead(part.replace(/^\d+\. /, ""), (label) => label));
      return [fingerprintOf(part), place, shown.includes(lettersAndDigits(words)) ? words : ""].join("\t");
    });
  });
  return [...new Set(entries)];
}

/** Returns the lines that the site does not have yet, as members will read them. */
export function unseenTexts(texts: readonly PublishedText[], manifest: readonly string[]): readonly PublishedText[] {
  const published = new Set(manifest.map((entry) => entry.split("\t")[0]));
  const isSeen = (line: string): boolean =>
    published.size > 0 && partsOf([line]).every((part) => published.has(fingerprintOf(part)));
  // Seasons share some places, such as the list of what is attached.
  const listed = new Set<string>();
  return texts
    .map(({ place, lines, isPlain }) => {
      const unseen = lines.filter((line) => !isSeen(line) && !listed.has(`${place}\n${line}`));
      for (const line of unseen) listed.add(`${place}\n${line}`);
      return { place, lines: isPlain ? unseen : unseen.map((line) => asRead(line)) };
    })
    .filter(({ lines }) => lines.length > 0);
}

/** Returns the text that the site would lose. Lines that the manifest does not quote are only counted. */
export function leavingTexts(texts: readonly PublishedText[], manifest: readonly string[]): readonly PublishedText[] {
  const kept = new Set(manifest.length === 0 ? [] : texts.flatMap(({ lines }) => partsOf(lines)).map(fingerprintOf));
  const gone = manifest.map((entry) => entry.split("\t")).filter(([fingerprint = ""]) => !kept.has(fingerprint));
  return [...Map.groupBy(gone, ([, place = "the last publication"]) => place)].map(([place, entries]) => {
    const quoted = entries.map(([, , ...words]) => words.join(" ")).filter(Boolean);
    const rest = entries.length - quoted.length;
    const count = formatCount(rest, quoted.length === 0 ? "line" : "more line");
    return { place, lines: rest === 0 ? quoted : [...quoted, count] };
  });
}

const placeOf = ({ number, closing }: Session): string => (closing ? "closing article" : `session ${number}`);
