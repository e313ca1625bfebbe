// The questions that were asked in a simulation's own tab, as Markdown. Each thread has the form of a note's body.
import { withLineFeeds } from "../lossless";

const separator = "<!-- another conversation -->";

const threadsIn = (text: string): readonly string[] =>
  withLineFeeds(text)
    .split(new RegExp(`^${separator}$`, "m"))
    .flatMap((thread) => thread.trim() || []);

/** Returns the thread that a newly opened tab continues. */
export const lastThreadIn = (text: string): string => threadsIn(text).at(-1) ?? "";

/**
 * Replaces the thread `base` with its later version. If another tab or an editor has changed it in the meantime, keeps
 * both. Idempotent.
 */
export function withThread(text: string, base: string, thread: string): string {
  const threads = threadsIn(text);
  if (threads.includes(thread.trim())) return text;
  const others = threads.filter((each) => each !== base.trim());
  return `${[...others, thread.trim()].join(`\n\n${separator}\n\n`)}\n`;
}

/** Adds the threads of another file that `text` lacks. */
export const withThreadsOf = (text: string, other: string): string =>
  threadsIn(other).reduce((merged, thread) => withThread(merged, "", thread), text);
