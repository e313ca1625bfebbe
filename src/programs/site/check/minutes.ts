// Whether a website has a session's minutes, and where it puts them.
import { hasMinutes, minutesLines, plainMinutesAnchor } from "#reading/minutes/minutes-section";
import { escapeMarkdown } from "#reading/markdown/text-as-markdown";
import { saysMinutes } from "#reading/publishing/labels";
import { pointComment } from "#reading/minutes/minutes";
import { guideAuthor } from "#reading/model/point-header";
import { currentSections } from "#reading/session/sections";
import type { Session } from "#reading/model/session";

/** Whether the rendered page has minutes under any heading, such as "8 October minutes". */
export const holdsMinutes = (session: Session): boolean =>
  hasMinutes(session) ||
  currentSections(session).some(
    ({ anchor, level, title }) => saysMinutes(title) && (anchor !== plainMinutesAnchor || level > 2),
  );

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
