// A session with private text, and the places in it that a note can be on. Everything private contains `secret`.
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { NoteTarget } from "#reading/model/note";
import { parse, sessionText } from "#test/reading/session/session-text";

export const secret = "SECRET";

const shown = "\n## Harbour\n\nOars row the boats across the bay.\n";
const moved = `\n## ${secret} outage\n\nThe ${secret} fault lasted nine hours.\n`;
const session = {
  ...parse(sessionText({}, shown + moved)).session,
  publicVersion: parse(sessionText({}, shown)).session,
};

export const harbourEntry = {
  uri: "file:///club/sessions/spring/9-test.md",
  origin: "workspace",
  session,
  season: { sessions: [session] },
  pdf: { tags: [`${secret}-tag`] },
} as unknown as SessionEntry;

const on = (exact: string, section: string, suffix = ""): NoteTarget => ({
  session: "",
  section: `section-${section}`,
  quote: { exact, prefix: "", suffix, start: 0 },
});

export const targets = {
  "the session": { session: "" },
  "public words": on("Oars row", "harbour", " the boats"),
  "words before private text": on("across the bay.", "harbour", `\n${secret} outage`),
  "private words": on(`The ${secret} fault`, "secret-outage"),
} as const satisfies Record<string, NoteTarget>;

export type TargetName = keyof typeof targets;
