// Decides whose minutes the group's website and its exports may show.
import { parseDay, parseInstant } from "../dates/instant";
import { splitIntoLines } from "../markdown/block-model";
import type { Note } from "../model/note";
import { guideAuthor } from "../model/point-header";
import type { Season, Session } from "../model/session";
import { mayPublish } from "../publishing/audience";
import { describeDoubt, findDoubts } from "../publishing/gate";
import { withoutNames } from "../publishing/names";
import type { PublicSeason } from "../publishing/privacy";
import { withdrawnQuestions } from "./withdrawn-minutes";

/** A day begins this much earlier in the easternmost time zone than in UTC. */
const DAY_LEAD_MS = 14 * 3_600_000;

/** A meeting that has no date counts as begun. */
export const hasBegun = ({ meeting = "" }: Session, now: number): boolean =>
  (parseInstant(meeting) ?? (parseDay(meeting) ?? now) - DAY_LEAD_MS) <= now;

/** Omits the file of minutes. The other lines keep their numbers. Throws if any of them look like minutes. */
function withoutMinutes<S extends Session>(session: S): S {
  const { bodyLine, fileName, minutesFile: { start, end } = { start: 0, end: 0 } } = session;
  const isKept = ({ line }: { readonly line: number }): boolean => line < start || line >= end;
  const lines = splitIntoLines(session.body).map((text, at) => (isKept({ line: bodyLine + at }) ? text : ""));
  const body = lines.join("\n");
  const doubt = findDoubts(body, { withholdsMinutes: true }).find(({ kind }) => kind === "minutes");
  if (doubt) {
    const place = describeDoubt(fileName, { ...doubt, line: bodyLine + doubt.line });
    throw new Error(`${place} Run Move Private Text, or end the line with <!-- public -->.`);
  }
  return { ...session, body, sections: session.sections.filter(isKept), points: session.points.filter(isKept) };
}

/** Minutes go out whole or not at all, so this throws if some are on a question that is no longer shared. */
function withMinutesIf<S extends Session>(areShown: boolean, session: S, notes: readonly Note[]): S {
  const shown = areShown ? session : withoutMinutes(session);
  if (withdrawnQuestions(shown, notes).length === 0) return shown;
  throw new Error(
    `${session.fileName} has minutes on a question that its author no longer shares. Run Move Private Text.`,
  );
}

export const withoutUnpublishedMinutes = (season: PublicSeason, notes: readonly Note[], now: number): PublicSeason => ({
  ...season,
  sessions: season.sessions.map((session) =>
    withMinutesIf(mayPublish(season, "minutes") && hasBegun(session, now), session, notes),
  ),
});

/** Omits the minutes and names that a season's audience may not read. Throws if that cannot be done. */
export function forAudience<S extends Session>(session: S, season: Season, notes: readonly Note[]): S {
  const shown = withMinutesIf(mayPublish(season, "minutes"), session, notes);
  if (mayPublish(season, "names")) return shown;
  const points = shown.points.map(({ by, ...point }) => (by === guideAuthor ? { ...point, by } : point));
  return { ...shown, body: withoutNames(shown.body), points };
}
