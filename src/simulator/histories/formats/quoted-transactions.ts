// Reads transactions as bug reports quote them: completions without their calls, often inside Elle's explanation.
import { getOrInsert } from "#base/maps";
import type { RecordedEvent } from "./events";
import { isTransaction } from "./keys";

const definition = /^[ \t>*-]*T\d+[ \t]*=[ \t]*(?:#[\w.]+[ \t]*)?(?=\{)/gm;

/** Returns the offset after the map that opens at `start`, or the text's length if it is cut short. */
function endOfMap(text: string, start: number): number {
  const token = /"(?:[^"\\]|\\.)*"|[{}]/g;
  token.lastIndex = start;
  let depth = 0;
  for (let match = token.exec(text); match; match = token.exec(text)) {
    depth += match[0] === "{" ? 1 : match[0] === "}" ? -1 : 0;
    if (depth === 0) return token.lastIndex;
  }
  return text.length;
}

/**
 * Returns the maps of a report's `T1 = {…}` lines, on their own lines, or undefined if there are none. A transaction
 * that appears in several anomalies is kept once.
 */
export function transactionsInReport(text: string): string | undefined {
  const maps = new Set<string>();
  let result = "";
  let end = 0;
  for (const { 0: label, index } of text.matchAll(definition)) {
    if (index < end) continue;
    const start = index + label.length;
    const from = end;
    end = endOfMap(text, start);
    const map = text.slice(start, end).replaceAll(/^[ \t]*>/gm, "");
    const id = map.replaceAll(/\s+/g, " ");
    result += text.slice(from, maps.has(id) ? end : start).replaceAll(/[^\n]+/g, "") + (maps.has(id) ? "" : map);
    maps.add(id);
  }
  return maps.size === 0 ? undefined : result;
}

/**
 * Gives a call to each transaction that completes before its process has made any. Its start is unknown, so it is taken
 * to precede every event, under a client name of its own. Returns undefined if no call is missing.
 */
export function withMissingCalls(events: readonly RecordedEvent[]): readonly RecordedEvent[] | undefined {
  const callers = new Set<string>();
  const orphans = new Map<string, RecordedEvent[]>();
  for (const event of events) {
    if (event.type === "invoke") callers.add(event.process);
    else if (!callers.has(event.process) && isTransaction(event.value))
      getOrInsert(orphans, event.process, () => []).push(event);
  }
  if (orphans.size === 0) return undefined;
  const names = new Map(
    [...orphans].flatMap(([process, own]) =>
      own.map((event, at) => [event, at === own.length - 1 ? process : `${process}.${at + 1}`]),
    ),
  );
  const completions = events.map((event) => ({ ...event, process: names.get(event) ?? event.process }));
  const time = events.reduce((first, event) => Math.min(first, event.time ?? Infinity), Infinity);
  const calls = completions
    .filter((_, at) => names.has(events[at] as RecordedEvent))
    .map((event): RecordedEvent => ({ ...event, type: "invoke", time: event.time === undefined ? undefined : time }));
  return [...calls, ...completions];
}
