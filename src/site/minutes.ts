// Finds a session's minutes in its text.
import { escapeMarkdown } from "../reading/export/text-as-markdown";
import { isMinutesTitle } from "../reading/meeting/minutes-title";
import { pointComment } from "../reading/publishing/private-blocks";
import { parseDay, parseInstant } from "../reading/schedule/instant";
import { guideAuthor } from "../reading/session/point-header";
import { currentSections } from "../reading/session/sections";
import type { Session } from "../reading/session/session";

export const minutesAnchor = "section-minutes";

/** Returns the lines of a session's body that hold its minutes, unless nothing is written under their heading. */
export function minutesLines({ sections, body, bodyLine }: Session): readonly [start: number, end: number] | undefined {
  const headings = sections.filter(({ level, replacedBy }) => level <= 2 && replacedBy === undefined);
  const index = headings.findIndex(({ anchor }) => anchor === minutesAnchor);
  if (index < 0) return undefined;
  const lines = body.split(/\r\n?|\n/);
  const [start = 0, end = lines.length] = headings.slice(index, index + 2).map(({ line }) => line - bodyLine);
  return lines.slice(start + 1, end).some((line) => line.trim() !== "") ? [start, end] : undefined;
}

export const hasMinutes = (session: Session): boolean => minutesLines(session) !== undefined;

/** Whether the rendered page has minutes under any heading, such as "Minutes (8 October)". */
export const holdsMinutes = (session: Session): boolean =>
  hasMinutes(session) ||
  currentSections(session).some(
    ({ anchor, level, title }) => isMinutesTitle(title) && (anchor !== minutesAnchor || level > 2),
  );

/** A day begins this much earlier in the easternmost time zone than in UTC. */
const DAY_LEAD_MS = 14 * 3_600_000;

/** A meeting that has no date counts as begun. */
export const hasBegun = ({ meeting = "" }: Session, now: number): boolean =>
  (parseInstant(meeting) ?? (parseDay(meeting) ?? now) - DAY_LEAD_MS) <= now;

/** The headings of minutes omit the askers, so that a site can withhold names by removing them from the questions. */
function withAskers(lines: readonly string[], { points }: Session): readonly string[] {
  return lines.flatMap((line, at) => {
    const id = line.startsWith("### ") ? pointComment.exec(lines[at - 1] ?? "")?.[1] : undefined;
    const by = points.find((point) => point.id === id)?.by;
    return by === undefined || by === guideAuthor ? line : [line, "", `*Asked by ${escapeMarkdown(by)}*`, ""];
  });
}

/** Moves the minutes to the start of the text. The result is only fit for rendering, since its lines have moved. */
export function withMinutesFirst(session: Session): Session {
  const range = minutesLines(session);
  if (!range) return session;
  const lines = session.body.split(/\r\n?|\n/);
  return {
    ...session,
    body: [...withAskers(lines.slice(...range), session), "", ...lines.toSpliced(range[0], range[1] - range[0])].join(
      "\n",
    ),
  };
}
