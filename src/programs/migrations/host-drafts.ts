// Reads the note drafts that earlier releases stored for a workspace, both in the editor's state and in one file.
import * as z from "zod/mini";
import { isObject } from "#base/json";
import { releasedNotes } from "./draft-formats";
import type { StoredRecord } from "#programs/wire/drafts/draft";
import type { RetiredStateKey } from "#programs/wire/stored-keys";

/** A session's URI, a scope and the page's drafts. */
const pageSchema = z.tuple([z.string(), z.string(), z.unknown()]);

export function releasedHostDrafts(
  workspace: string,
  state: (key: RetiredStateKey) => unknown,
  file: unknown,
): StoredRecord[] {
  const recordsIn = (pages: unknown): StoredRecord[] =>
    (Array.isArray(pages) ? pages : []).flatMap((page: unknown) => {
      const [session = "", scope = "", drafts] = pageSchema.safeParse(page).data ?? [];
      // The rest of a built-in session's URI changes with each release.
      const source = [workspace, ...session.split("/").slice(-2), scope].join("/");
      return releasedNotes(source, drafts, scope !== "").map((record) => ({ ...record, workspace, session, scope }));
    });
  const { at, drafts } = isObject(file) ? file : {};
  const isStateNewer = typeof at !== "number" || Number(state("idsrg.draftsAt")) > at;
  const inState = isStateNewer ? recordsIn(state("idsrg.drafts")) : [];
  // The file also has the drafts of other windows.
  const nameOf = ({ session, scope, draft }: StoredRecord): string => JSON.stringify([session, scope, draft?.key]);
  const names = new Set(inState.map(nameOf));
  return [...recordsIn(drafts).filter((record) => !names.has(nameOf(record))), ...inState];
}
