// Locates the drafts' files in the personal store. Workspace storage is unsuitable, because the editor assigns another
// folder while a second window, or the window before a reload, still holds it.
import * as vscode from "vscode";
import { decodeUnicode } from "#base/unicode";
import type { PersonalStore } from "../library/personal-store";
import { hashText } from "#reading/hash";
import type { SessionEntry } from "../library/catalogue";
import { migrateUris } from "#programs/migrations/session-uris";
import { ignoring } from "#programs/wire/failures";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import type { RetiredStateKey } from "#programs/wire/stored-keys";
import { type DraftFolder, Drafts } from "./drafts";
import { releasedHostDrafts } from "#programs/migrations/host-drafts";
import { writeWhole } from "../platform/group-gate";

/** Returns a name for the workspace that is the same in every window with the same folders. */
function workspaceName(): string {
  const folders = (vscode.workspace.workspaceFolders ?? []).map(({ uri: folder }) => folder.toString());
  return hashText(folders.join("\n"));
}

/**
 * Returns the key under which a page stores its unsaved notes locally. The key is embedded in the page's HTML, so that
 * it is available before the host responds.
 */
export const pageDraftsKey = ({ seasonName, session }: SessionEntry): string =>
  [workspaceName(), seasonName, session.id, ""].join("/");

/** `migratedAnswers` has the unsaved answers that `PaperProgress.migrate` found. */
export function openDrafts(
  store: PersonalStore,
  extensionUri: vscode.Uri,
  state: (key: RetiredStateKey) => unknown,
  migratedAnswers: Promise<readonly (DraftRecord & { readonly session: string })[]>,
): Drafts {
  const workspace = workspaceName();
  const root = vscode.Uri.joinPath(store.storage, "drafts");
  const records = vscode.Uri.joinPath(root, "records");
  const uriOf = (name: string): vscode.Uri => vscode.Uri.joinPath(records, name);
  const read = (uri: vscode.Uri): Promise<unknown> =>
    store
      .read(uri)
      .then((bytes) => migrateUris(JSON.parse(decodeUnicode(bytes)), extensionUri.toString()))
      .catch(ignoring("an unreadable draft stays on disk for the next start"));
  const folder: DraftFolder = {
    readAll: async () =>
      Promise.all(
        (await store.list(records).catch(ignoring("the drafts stay on disk for the next start", [])))
          .filter((name) => name.endsWith(".json"))
          .map((name) => read(uriOf(name))),
      ),
    write: (name, text) => store.write(uriOf(name), (place) => writeWhole(place, text)),
    remove: (name) => store.remove(uriOf(name)),
  };
  const earlier = Promise.all([read(vscode.Uri.joinPath(root, `${workspace}.json`)), migratedAnswers]).then(
    ([file, answers]) => [
      ...releasedHostDrafts(workspace, state, file),
      ...answers.map((record) => ({ ...record, workspace, scope: "" })),
    ],
  );
  return new Drafts(folder, workspace, earlier);
}
