// The public and withheld text of a session in the library.
import { goneFrom, type KnownText, textAround } from "../../reading/publishing/withheld-passages";
import type { SessionEntry } from "./catalogue";

/** Returns what an export of a session's notes is checked against. A built-in guide has never had private text. */
export const knownTextOf = ({ session, season, origin }: SessionEntry): KnownText => ({
  ...textAround(session, season),
  isGone: origin === "built-in" ? undefined : goneFrom(session),
});
