// The account that an organiser gets before a website is written: what becomes public, and what does not.
import { formatCount, joinList, plural } from "#base/text";
import { guideAuthor } from "#reading/model/point-header";
import type { PrivateMaterial, Season, Session } from "#reading/model/session";
import { materialTitles } from "#reading/publishing/audience";
import { holdsMinutes } from "./minutes";

/** Each entry is one line of a list. */
export interface Disclosure {
  readonly published: readonly string[];
  readonly withheld: readonly string[];
}

/** Every season has this line, whereas any other that recurs describes more material. */
const withCallsOnce = (lines: readonly string[]): readonly string[] =>
  lines.filter((line, at) => !line.startsWith("Call links") || lines.indexOf(line) === at);

export const joinDisclosures = (parts: readonly Disclosure[]): Disclosure => ({
  published: withCallsOnce(parts.flatMap(({ published }) => published)),
  withheld: withCallsOnce(parts.flatMap(({ withheld }) => withheld)),
});

export function publishingHint(material: PrivateMaterial): string {
  const title = materialTitles.get(material);
  return title === undefined
    ? `To publish them, add "publish: [${material}]" to season.md.`
    : `To publish them, tick “${title}” in the schedule, under “Time, place and website…”.`;
}

/** Returns "sessions 1 and 3". */
export const numberedSessions = (sessions: readonly Session[]): string =>
  `${plural(sessions.length, "session")} ${joinList(sessions.map(({ number }) => String(number)))}`;

/** Lists what the session files themselves make public. */
export function describeSessions({ title, sessions, ask }: Season): readonly string[] {
  const ofSessions = (subject: string, holds: (session: Session) => unknown): readonly string[] => {
    const found = sessions.filter(holds);
    return found.length === 0 ? [] : [`${subject} ${numberedSessions(found)}`];
  };
  const names = (all: readonly (string | undefined)[]): readonly string[] => [
    ...new Set(all.flatMap((name) => (name === undefined || name === guideAuthor ? [] : [name]))),
  ];
  const points = sessions.flatMap((session) => session.points);
  const askers = names(points.map(({ by }) => by));
  const presenters = names(sessions.map(({ presenter }) => presenter));
  const askedBy = askers.length === 0 ? "" : `, with the name${askers.length > 1 ? "s" : ""} ${joinList(askers)}`;
  return [
    `“${title}”: the schedule and the text of ${formatCount(sessions.length, "session")}`,
    ...ofSessions("The minutes of", holdsMinutes),
    ...(points.length === 0 ? [] : [formatCount(points.length, "question") + askedBy]),
    ...(presenters.length === 0 ? [] : [`Presenters: ${joinList(presenters)}`]),
    ...(ask === undefined ? [] : [`The address for questions: ${ask}`]),
    ...ofSessions("Links to the slides of", ({ slides = "" }) => /^https?:/i.test(slides)),
    ...ofSessions("Links to the recording of", ({ recording }) => recording),
  ];
}
