// Finds the progress of versions 0.2 and 0.3 in the editor's state, in lists of [session URI, value], oldest first.
import * as z from "zod/mini";
import { isObject } from "#base/json";
import type { Session } from "#reading/model/session";
import type { StateKey } from "#programs/wire/stored-keys";
import { type EarlierSession, hasAnswerDrafts } from "./progress";
import { parsePathProgress, parseRouteProgress } from "./progress-formats";
import { anchorsOfReadSections } from "./read-marks";
import { routeFactsOf } from "./route-facts";

type GetState = (key: StateKey) => unknown;

function rowsOf(state: GetState, table: "read" | "routes" | "paths"): readonly (readonly unknown[])[] {
  const stored = state("idsrg.progress");
  const rows: unknown = isObject(stored) && stored[table];
  return Array.isArray(rows) ? rows.filter(Array.isArray) : [];
}

/** Returns the URIs of the sessions that have such progress, most recent last. */
const sessionsWithRows = (state: GetState): readonly string[] =>
  (["read", "routes", "paths"] as const).flatMap((table) => rowsOf(state, table).map(([uri]) => String(uri)));

/** Returns the names of those sessions, and of the sessions whose record from version 0.4 holds unsaved answers. */
export function sessionsToMigrate(state: GetState, keys: readonly string[]): ReadonlySet<string> {
  const prefix = "idsrg.screen ";
  const names = keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  return new Set([...sessionsWithRows(state), ...names.filter((name) => hasAnswerDrafts(state(`${prefix}${name}`)))]);
}

export function earlierProgressOf(
  state: GetState,
  uri: string,
  session: Session,
): Omit<EarlierSession, "id"> | undefined {
  const rank = sessionsWithRows(state).lastIndexOf(uri) + 1;
  if (rank === 0) return undefined;
  const valueIn = (table: Parameters<typeof rowsOf>[1]): unknown =>
    rowsOf(state, table).find(([each]) => each === uri)?.[1];
  const marks = z.array(z.string()).safeParse(valueIn("read")).data ?? [];
  const progress =
    parsePathProgress(valueIn("paths")) ??
    parseRouteProgress(routeFactsOf(session), valueIn("routes"), anchorsOfReadSections(session, marks));
  return { progress, rank };
}
