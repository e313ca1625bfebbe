// The group's own words on a website, for the organiser to read before they go out. The site's manifest lists the
// lines that it has, so an update shows only what is new and what leaves.
import { addToGroup } from "#base/maps";
import { formatCount } from "#base/text";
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
import { contentHash } from "../files";

export interface PublishedText {
  /** For example, "Session 3". */
  readonly place: string;
  readonly lines: readonly string[];
  /** Set if the lines are not Markdown. */
  readonly isPlain?: boolean;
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

export function textsOf(season: Season, about: string): readonly PublishedText[] {
  const { title, group, description, where, ask, sessions } = season;
  return [
    { place: title, lines: [oneLine([group, description, where, ask]), ...linesOf(about)].filter(Boolean) },
    ...sessions.map((session) => ({ place: `${title}, ${placeOf(session)}`, lines: sessionLines(season, session) })),
  ];
}

const fingerprintsOf = (line: string): readonly string[] => line.split(separator).map((part) => contentHash([part]));

/** Each is a place and one of its lines, with a tab between them. Up to 0.14, a manifest had only fingerprints. */
export const manifestLines = (texts: readonly PublishedText[]): readonly string[] => [
  ...new Set(texts.flatMap(({ place, lines }) => lines.map((line) => `${place}\t${line}`))),
];

const lineIn = (entry: string): string => entry.slice(entry.indexOf("\t") + 1);
const fingerprintsIn = (entry: string): readonly string[] =>
  entry.includes("\t") ? fingerprintsOf(lineIn(entry)) : [entry];

/** Removes a line's markup. A link keeps its destination, because that is published too. */
const asRead = (line: string): string =>
  unescapeMarkdown(
    replaceSpans(line, readLinks(line), ({ label, href, title, isMalformed }) =>
      isMalformed || title ? undefined : `${sliceOf(line, label)} (${href})`,
    )
      .replace(/^caption: "?(.*?)"?$/, "Picture: $1")
      .replace(/^(?:#+|[-*+>]) +/, "")
      .replace(/\*\*(.+?)\*\*/g, "$1"),
  );

/** Returns the lines that the site does not have yet, as members will read them. */
export function unseenTexts(texts: readonly PublishedText[], manifest: readonly string[]): readonly PublishedText[] {
  const published = new Set(manifest.flatMap(fingerprintsIn));
  const isSeen = (line: string): boolean =>
    published.size > 0 && fingerprintsOf(line).every((each) => published.has(each));
  // Seasons share some places, such as the list of what is attached.
  const listed = new Set<string>();
  return texts
    .map(({ place, lines, isPlain }) => {
      const unseen = lines.filter((line) => !isSeen(line) && !listed.has(`${place}\n${line}`));
      for (const line of unseen) listed.add(`${place}\n${line}`);
      return { place, lines: isPlain ? unseen : unseen.map(asRead) };
    })
    .filter(({ lines }) => lines.length > 0);
}

/** Returns the text that the site has, and that `texts` lack. Of a line of facts, that is only the facts that go. */
export function leavingTexts(texts: readonly PublishedText[], manifest: readonly string[]): readonly PublishedText[] {
  const kept = new Set(manifest.length === 0 ? [] : manifestLines(texts).flatMap(fingerprintsIn));
  const isKept = (entry: string): boolean => fingerprintsIn(entry).every((each) => kept.has(each));
  const gone = manifest.filter((entry) => !isKept(entry));
  const places = new Map<string, string[]>();
  for (const entry of gone.filter((each) => each.includes("\t"))) {
    const parts = lineIn(entry)
      .split(separator)
      .filter((part) => !isKept(`\t${part}`));
    addToGroup(places, entry.slice(0, entry.indexOf("\t")), asRead(oneLine(parts)));
  }
  if (places.size === 0 && gone.length > 0)
    places.set("The last website", [
      `${formatCount(gone.length, "line")}, whose words an earlier release did not record`,
    ]);
  return [...places].map(([place, lines]) => ({ place, lines }));
}

const placeOf = ({ number, closing }: Session): string => (closing ? "closing article" : `session ${number}`);
