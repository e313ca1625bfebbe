// What has happened in a meeting besides its minutes, so that a question which was answered aloud does not stay open.
import { minuteLines } from "./public-recap";
import type { MinutesEntry } from "../minutes/minutes";
import { actionPrefix } from "./typed-line";

export interface Proceedings {
  /** The ids of the members' questions that have been on the screen. */
  readonly shown: readonly string[];
  /** Whether any minutes have been typed. Until then, the meeting may be a rehearsal, and must change no file. */
  readonly isMinuted: boolean;
  /** Set until the presenter begins. Only then is the screen assumed to be shared. */
  readonly isPreparing?: boolean | undefined;
}

export const hasConclusion = (minutes: string): boolean =>
  minuteLines(minutes).some((line) => !actionPrefix.test(line));

/** Gives a question that was discussed without a conclusion a line, by which it is filed when the recap is pasted. */
export function asDiscussed(entry: MinutesEntry, wasShown: boolean): MinutesEntry {
  const isSilent = (wasShown || entry.answered) && !hasConclusion(entry.text);
  if (!isSilent) return entry;
  const outcome = minuteLines(entry.text).length > 0 ? "with a task to do" : "without minutes";
  return { text: `- Discussed, ${outcome}\n${entry.text}`, answered: true };
}
