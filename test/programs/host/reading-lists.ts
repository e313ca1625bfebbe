// Sessions that have readings and no text, for tests that need neither a parser nor the built-in guides.
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { Reading } from "#reading/model/session";
import { undatedSession } from "#reading/papers/paper-session";
import { fake } from "#test/support/stand-in/fake";

/** The readings have the ids r1, r2 and so on. */
export function entryListing(
  readings: readonly Partial<Reading>[],
  { uid, ...fields }: Partial<SessionEntry> & { readonly uid?: string } = {},
): SessionEntry {
  const blank = undatedSession("r1", 1, { title: "Oars" });
  const session = {
    ...blank,
    id: "s1",
    readings: readings.map((reading, at) => ({ ...blank.readings[0]!, id: `r${at + 1}`, ...reading })),
  };
  const season = { id: "spring", ...(uid !== undefined && { uid }), sessions: [session] };
  return fake({ uri: "file:///club/sessions/spring/1.md", origin: "workspace", season, session, ...fields });
}
