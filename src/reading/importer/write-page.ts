// Writes a season as one Markdown page that can be imported again. Guides and the material below points are left out.
import { joinLocation } from "#reading/publishing/location";
import { formatMeeting, formatMeetingWithOffset, formatTimestamp } from "#reading/dates/meeting-text";
import type { PublicSeason } from "#reading/publishing/privacy";
import type { Reading, ReadingRole, Season, Session, NamedTimeZone } from "#reading/model/session";
import { quoteYaml } from "#reading/yaml-string";
import { parseCitation, formatCitation } from "./citations/citation";
import { fenceKeptLines, keptLinesHeading, extractKeptLines } from "#reading/session/kept-lines";
import { parseHeading } from "./layouts/headings";
import { formatMaterial } from "./material";
import { extractMinutes } from "./minutes";
import { pointMarkdown } from "./paragraph";
import { readGroupPage } from "./read-page";
import { formatListItem, isLabelled, fieldLabels } from "./text/labels";
import { escapeLinkTarget } from "./text/links";

/** `rebase` turns the path of a reading's file into one relative to the page. */
export function writeGroupPage(original: PublicSeason, rebase = (file: string): string => file): string {
  const withLink = (reading: Reading): Reading =>
    reading.link !== undefined || reading.file === undefined
      ? reading
      : { ...reading, link: escapeLinkTarget(rebase(reading.file).replace(/[%#?]/g, encodeURIComponent)) };
  const season = {
    ...original,
    sessions: original.sessions
      .filter(({ closing }) => !closing)
      .map((each) => ({ ...each, readings: each.readings.map(withLink) })),
  };
  const page = renderPage(season, false);
  const read = readGroupPage(page, "page").sessions;
  const isUnchanged = season.sessions.every(({ number, meeting, when }) => {
    const again = read.find((each) => each.number === number);
    return again?.meeting === meeting && (when === undefined || again?.when === when);
  });
  // If the original wording alone would be read as other dates, each date is written out in full.
  return isUnchanged ? page : renderPage(season, true);
}

function renderPage(season: Season, withYears: boolean): string {
  const front = [
    `title: ${quoteYaml(season.title)}`,
    ...(season.published === "" ? [] : [`date: ${formatTimestamp(season.published, season.zones)}`]),
    ...(season.description === "" ? [] : [`description: ${quoteYaml(season.description)}`]),
  ];
  // Text that the import could not place goes last.
  const [intro = "", ...kept] = season.body
    .replace(/^(?:[ \t]*\n)+/, "")
    .split(new RegExp(`^(?=## ${keptLinesHeading}$)`, "m"));
  const head = `## ${season.group || season.title}\n${intro}`;
  const parts = [
    head.trimEnd(),
    ...season.sessions.map((session) => section(session, season, withYears)),
    ...kept.map((text) => text.trimEnd()),
  ];
  return `---\n${front.join("\n")}\n---\n\n${parts.join("\n\n")}\n`;
}

function section(session: Session, season: Season, withYears: boolean): string {
  const kept = extractKeptLines(session.body);
  const minutes = extractMinutes(session.body);
  const location = joinLocation(session.where ?? (session.call && season.where), session.call);
  const fields = [
    field(fieldLabels.date, dateText(session, season.zones, withYears)),
    ...(session.minutes === undefined ? [] : [field(fieldLabels.length, `${session.minutes} minutes`)]),
    ...(location === "" ? [] : [field(fieldLabels.where, location)]),
    ...(session.presenter === undefined ? [] : [field(fieldLabels.presenter, session.presenter)]),
    ...formatMaterial(session),
    ...mainReadings(session.readings),
    `**${fieldLabels.points}:**\n\n${points(session)}`.trimEnd(),
    ...list("related", session.readings),
    ...(minutes.length === 0 ? [] : [`**${fieldLabels.record}**:\n\n${minutes.join("\n")}`]),
    ...(kept.length === 0
      ? []
      : [`**${fieldLabels.kept}**:\n${kept.some(needsFence) ? fenceKeptLines(kept) : kept.join("\n")}`]),
  ];
  // Other renderers would hide a word in angle brackets as HTML.
  const title = session.title.replace(/<(?=[a-z/!?])/gi, "\\<");
  return `## Session ${session.number}: ${title}\n\n${fields.join("\n\n")}`;
}

function dateText({ meeting, when }: Session, zones: readonly NamedTimeZone[], withYears: boolean): string {
  if (meeting === undefined) return when ?? "";
  if (when === undefined) return formatMeeting(meeting, zones, withYears);
  return withYears ? `${formatMeetingWithOffset(meeting)} (listed as “${when}”)` : when;
}

/** Puts the value below its label, unless it could be misread there. */
function field(label: string, text: string): string {
  return `**${label}**:${/^[\p{L}\p{N}]/u.test(text) && !isLabelled(text) ? "\n" : " "}${text}`.trimEnd();
}

function mainReadings(all: readonly Reading[]): readonly string[] {
  const lists = (["primary", "choose-one"] as const).flatMap((role) => list(role, all));
  return lists.length === 0 ? [`**${fieldLabels.primary}**:\ntbd`] : lists;
}

function list(role: ReadingRole, all: readonly Reading[]): readonly string[] {
  const items = all.filter((reading) => reading.role === role);
  const related = items.every(({ kind }) => kind === "paper") ? fieldLabels.papers : fieldLabels.related;
  const lines = items.map((reading) => line(formatCitation(reading)));
  return items.length === 0
    ? []
    : [[`**${role === "related" ? related : fieldLabels[role]}**:`, ...lines].join("\n\n")];
}

function line(text: string): string {
  return parseCitation(text).form === "citation" && /^[\p{L}"“[]/u.test(text) ? text : formatListItem(text);
}

/** Whether a kept line would be reinterpreted on import unless it is fenced. */
const needsFence = (line: string): boolean =>
  parseHeading(line) !== undefined || /<[a-z/!]|&#?\w+;|^\s*\[[^\]]+\]:|^`{3}|^[=-]{3}|^\s*\|[\s:]*-/i.test(line);

function points(session: Session): string {
  // Points that the guide added are not attributed to the group.
  const groups = session.groups.filter(({ ours }) => !ours);
  if (!session.points.some(({ group }) => groups.some(({ id }) => id === group))) return session.open ? "tbd" : "";
  const depths = new Map<string, number>();
  const itemOf = (point: Session["points"][number]): string => {
    const depth = point.under === undefined ? 0 : (depths.get(point.under) ?? -1) + 1;
    depths.set(point.id, depth);
    return `${"    ".repeat(depth)}- ${pointMarkdown(session, point)}`;
  };
  const lists = groups.map(({ id, title }) => [
    title,
    ...session.points.filter(({ group }) => group === id).map(itemOf),
  ]);
  return lists.map((lines) => lines.join("\n")).join("\n\n");
}
