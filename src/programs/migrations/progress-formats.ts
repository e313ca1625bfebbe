// Reads the progress that versions 0.2 and 0.3 stored for each session.
import * as z from "zod/mini";
import { isObject, type JsonObject } from "#base/json";
import { pathNotStarted, type PathProgress } from "#reading/path/progress";
import { applyProgressChange } from "#reading/path/progress-changes";
import { readyStep } from "#reading/path/steps";
import { progressChangeSchema } from "#programs/wire/path";
import type { SessionData } from "#programs/wire/site";

export interface EarlierProgress extends PathProgress {
  /** By step id: an answer that had not been saved as a note. */
  readonly drafts?: JsonObject;
}

/** The facts about a session that are needed to convert the progress of version 0.2. */
export type RouteFacts = SessionData["migration"];

const index = z.int().check(z.gte(0));
const routeSchema = z.object({ current: index, done: z.array(index) });

/**
 * Reads version 0.2: a route of numbered lessons ("stops"), and the guide's sections that were marked as read. A
 * finished route resumes at the paper, and a session that was marked as read throughout counts as finished.
 */
export function parseRouteProgress(
  { steps, stopIndices, sections }: RouteFacts,
  stored: unknown,
  readSections: readonly string[],
): PathProgress {
  if (sections.length > 0 && sections.every((anchor) => readSections.includes(anchor)))
    return { at: readyStep.id, isOpen: false, done: steps };
  const route = routeSchema.safeParse(stored).data;
  if (!route) return pathNotStarted;
  const done = steps.filter((_, at) => route.done.includes(stopIndices[at] ?? -1));
  const passed = stopIndices.filter((stop) => stop >= 0 && stop < route.current).length;
  return { at: steps.slice(passed).find((id) => !done.includes(id)), isOpen: false, done };
}

/** Reads version 0.3, skipping invalid entries. */
export function parsePathProgress(stored: unknown): EarlierProgress | undefined {
  if (!isObject(stored)) return undefined;
  const candidates = Object.entries(stored).flatMap(([field, content]): readonly unknown[] => {
    if (Array.isArray(content)) return content.map((key: unknown) => ({ field, key, value: true }));
    if (isObject(content)) return Object.entries(content).map(([key, value]) => ({ field, key, value }));
    return [{ field, value: content }];
  });
  const changes = candidates.flatMap((candidate) => progressChangeSchema.safeParse(candidate).data ?? []);
  const { drafts } = stored;
  return { ...changes.reduce(applyProgressChange, pathNotStarted), ...(isObject(drafts) && { drafts }) };
}
