// Interprets a command's argument (its "subject"): a tree node, `{ session }` from the status bar, a webview's context
// menu data, or an arbitrary value from another caller.
import * as vscode from "vscode";
import { isObject } from "#base/json";
import type { SessionEntry } from "../library/catalogue";
import type { FeatureServices } from "./services";
import type { NotesNode } from "../trees/notes-tree";
import { pickReading, pickSession } from "./picks";
import type { SessionNode } from "../trees/session-nodes";
import type { SessionOrPaper } from "../library/session-picks";

export function treeNodeOf(subject: unknown): SessionNode | NotesNode | undefined {
  const shaped =
    isObject(subject) &&
    typeof subject["kind"] === "string" &&
    (isObject(subject["entry"]) || isObject(subject["season"]));
  return shaped ? (subject as unknown as SessionNode | NotesNode) : undefined;
}

export async function resolveSession(services: FeatureServices, subject: unknown): Promise<SessionEntry | undefined> {
  const node = treeNodeOf(subject);
  const uri = node && "entry" in node ? node.entry.uri : isObject(subject) && subject["session"];
  // Look the session up again, because the node may be stale.
  return typeof uri === "string" ? services.library.session(uri) : undefined;
}

/** Returns the subject's season as it is named: by its folder's URI, which a tree node has too, or by its title. */
export function seasonNameOf(subject: unknown): unknown {
  const { season } = isObject(subject) ? subject : {};
  return isObject(season) ? season["folder"] : season;
}

/** Returns the output URI, if a task or keybinding passed one to the command. */
export function outputUriOf(subject: unknown): vscode.Uri | undefined {
  return isObject(subject) && subject["to"] instanceof vscode.Uri ? subject["to"] : undefined;
}

/** Returns the subject's session, falling back to the current session and then to a picker. */
export async function resolveOrPickSession(
  services: FeatureServices,
  subject: unknown,
): Promise<SessionEntry | undefined> {
  return (
    (await resolveSession(services, subject)) ??
    services.sessions.current ??
    pickSession(await services.library.catalogue(), services.progress.session)
  );
}

/** Returns the id of the reading that a subject names, as a paper's row under a topic does. */
export function readingIdOf(subject: unknown): string | undefined {
  const node = treeNodeOf(subject);
  if (node?.kind === "reading") return node.reading.id;
  if (node && "paper" in node) return node.paper?.reading.id;
  return isObject(subject) && typeof subject["reading"] === "string" ? subject["reading"] : undefined;
}

/** Lets the user pick a reading of the subject's session, if it has several. */
export async function resolveOrPickReading(
  services: FeatureServices,
  subject: unknown,
  title: string,
): Promise<Required<SessionOrPaper> | undefined> {
  const entry = await resolveOrPickSession(services, subject);
  const id = isObject(subject) ? readingIdOf(subject) : services.sessions.paperPanel?.shownReading;
  const named = entry?.session.readings.find((each) => each.id === id);
  const reading = named ?? (entry && (await pickReading(entry.session.readings, title)));
  return entry && reading && { entry, reading };
}

/**
 * Returns the id of the discussion point that a page's context menu refers to. Ignores a menu that was opened on
 * selected text.
 */
export function pointIdOf(subject: unknown): string | undefined {
  const point = isObject(subject) && subject["idsrgSelected"] !== true ? subject["idsrgPoint"] : undefined;
  return typeof point === "string" ? point : undefined;
}
