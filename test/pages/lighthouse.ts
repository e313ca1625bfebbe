// A small guide for the tests of notes and pages, so that none of them depends on a built-in guide's wording.
import type { NewNote } from "#reading/notes/notes";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import type { Note } from "#programs/wire/note";
import { home } from "#test/support/stand-in/window";
import type { Editor } from "./joined";
import { type openSession, sessionFrom } from "./session-page";

/** A text needs a plan and 300 words to count as a guide, whose last sections are folded. */
const watches = Array.from(
  { length: 14 },
  (_, at) => `During watch ${at + 1} the wind turns, the wick is trimmed, and one more ship passes the rocks unharmed.`,
).join("\n\n");

export const lighthouseText = `---
id: own
number: 1
title: The Lamp and the Ledger
meeting: 2031-05-01T10:00:00Z
readings:
  - id: keepers
    role: primary
    kind: paper
    title: Notes of the Keepers
    authors: [Nobody]
    plan: [{ read: "§1 Introduction", text: Start here. }]
labs: [paxos]
groups: [{ id: lamp, title: Lamps }]
check:
  - { ask: Who lights the lamp?, answer: The keeper on duty. }
  - { ask: What is never crossed out?, answer: An entry. }
  - { ask: What is a correction?, answer: Another entry. }
recap: [The ledger only grows.]
---
## The lamp

A keeper lights the lamp at dusk and writes the hour into the ledger. If the oil runs out before dawn,[^oil] the next
keeper finds a dark tower and an open page.

Every entry names the keeper who made it. Two entries of one hour contradict each other, and the harbour then believes
neither of them.

[^oil]: One barrel lasts for about nine nights in winter.

## The ledger

Nothing that was written is ever crossed out. A correction is an entry of its own, which names the one it corrects.

## The night

> [One keeper writes the hour](lab:paxos/one-leader)

${watches}

Watch [a second keeper claim the same hour](lab:paxos/two-presidents#second-ballot), and see how long the two of them
go on taking the ledger from each other. Neither gives way, so the night ends without an entry, and the harbour has to
ask the ships what they saw.

## More about the oil

It comes by boat.

## Discussion

::: point own.lamp.1
Why keep a ledger?

So that the next keeper knows the hour.
:::

::: point own.lamp.2
Who trims the wick?

Whoever [starts the second ballot](lab:paxos/two-presidents#second-ballot).
:::
`;

export const lighthouse = sessionFrom(lighthouseText);
export const point = "own.lamp.1";
export const otherPoint = "own.lamp.2";

/** Returns a note on the first point, unless `fields` has another target. */
export const noteOf = (id: string, body: string, fields: Partial<Note> = {}): Note => ({
  id,
  kind: "note",
  done: false,
  target: { session: "own", point },
  body,
  created: "",
  modified: "",
  ...fields,
});

export const onPassage = (exact: string, section?: string): Pick<Note, "target"> => ({
  target: { session: "own", section, quote: { exact, prefix: "", suffix: "", start: 0 } },
});

/** Adds notes to an open session, as another tab would. */
export const addNotes = (
  { window, entry }: Awaited<ReturnType<typeof openSession>>,
  notes: readonly NewNote[],
): Promise<void> => window.act((services) => new GatheredNotes(services.notes, services.library).addAll(entry, notes));

/** Deletes the notes files, so that a test's next step starts without notes. */
export async function clearNotes(editor: Editor): Promise<void> {
  await editor.settled();
  for (const name of Object.keys(editor.disk.textsUnder(home)))
    if (/\.(md|anchors\.json)$/.test(name)) editor.disk.remove(`${home}/${name}`);
  await editor.settled();
}
