// A presenter's *talk*: their changes to a meeting's running order. This is a stored format. It is part of the paper's
// progress record, with one entry for each stop that they have touched:
//
//   "talk meeting.use":       { "isIncluded": false }
//   "talk paper/figure-3":    { "isIncluded": true, "position": 2, "title": "Reads are local" }
//   "talk own.note-1x9k2":    { "isIncluded": true, "position": 3 }
//   "talk own.run-7hq0z":     { "isIncluded": true, "title": "Two leaders", "run": { "lab": "raft", "step": 12 } }
//   "talk own.point-3b8fd":   { "isIncluded": true, "text": "Results\n40% less storage" }
//   "talkMinutes":            20
//
// An entry only refers to its note or remark, so it never outlives a deletion or a private mark with a copy of the
// text. Entries are not removed, because merging two computers' records would bring them back.
import type { JsonObject } from "#base/json";
import { hashText } from "../hash";

export interface TalkEntry {
  /** True if the presenter added the stop, and false if they dropped it. */
  readonly isIncluded?: boolean | undefined;
  /** Set once the presenter has arranged or begun a meeting that had the stop. */
  readonly position?: number | undefined;
  /** Replaces the stop's heading. */
  readonly title?: string | undefined;
  /** A point that the presenter typed: its heading, and then one item on each line. Plain text. */
  readonly text?: string | undefined;
  /** A `SavedRun`, which opens at its `step`. */
  readonly run?: JsonObject | undefined;
}

/** By the stop's id. */
export type Talk = Readonly<Record<string, TalkEntry>>;

export const withEntry = (talk: Talk, id: string, change: TalkEntry): Talk => ({
  ...talk,
  [id]: { ...talk[id], ...change },
});

/** `label` names a place in the paper, such as "Figure 3" or "§4". */
export const paperStopId = (reading: string, label: string): string =>
  `paper.${reading}.${label}`
    .toLowerCase()
    .replace("§", "section-")
    .replaceAll(/[^\w.]+/g, "-");

/** Starts the ids of a paper's stops. Sessions name a paper differently, so its own record leaves the name out. */
export const paperStopPrefix = (reading: string): string => (reading === "" ? "paper/" : paperStopId(reading, ""));

export const remarkStopId = (reading: string, remark: string): string =>
  paperStopId(reading, `remark ${hashText(remark)}`);

export const ownStopPrefix = "own.";

/** Each follow-up question in a note is a separate stop, so that adding one answer shows no other. */
export const noteStopId = (note: string, followUp?: string): string =>
  `${ownStopPrefix}note-${hashText(followUp === undefined ? note : `${note} ${followUp}`)}`;

/** Returns the id for the question at `index` in a note. A follow-up such as "Why?" may be asked more than once. */
export function turnStopId(note: string, turns: readonly { readonly question: string }[], index: number): string {
  if (index === 0) return noteStopId(note);
  const asked = turns[index]?.question;
  const repeats = turns.slice(1, index).filter(({ question }) => question === asked).length;
  return noteStopId(note, repeats === 0 ? asked : `${asked}\n${repeats}`);
}

export const pointStopId = (text: string, now: number): string => `${ownStopPrefix}point-${hashText(`${now} ${text}`)}`;

export const runStopId = (run: JsonObject): string => `${ownStopPrefix}run-${hashText(JSON.stringify(run))}`;
