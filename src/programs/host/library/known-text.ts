// The public and withheld text of a session in the library.
import { goneFrom, type KnownText, textAround } from "#reading/publishing/withheld-passages";
import { isGuideFolder } from "#reading/session/guide-folder";
import type { SessionEntry } from "./catalogue";

/** A built-in guide has never had private text. */
export const goneTestOf = ({ session, origin }: SessionEntry): KnownText["isGone"] =>
  origin === "built-in" ? undefined : goneFrom(session);

/** Returns what an export of a session's notes is checked against. */
export const knownTextOf = (entry: SessionEntry): KnownText => ({
  ...textAround(entry.session, entry.season),
  isGone: goneTestOf(entry),
});

/** Whether a session's text is a group's own, which no model gets, as opposed to a guide to a paper. */
export const hasOwnProse = ({ origin, season }: SessionEntry): boolean =>
  origin !== "built-in" && origin !== "pdf" && !isGuideFolder(season);
