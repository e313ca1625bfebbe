// Connects the Notes view's filter description, context keys and checkboxes.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import type { Services } from "../commands/services";
import { allSessions } from "../library/catalogue";
import { GatheredNotes } from "../notes/gathered-notes";
import type { NotesNode } from "../trees/notes-tree";
import { libraryNotes } from "../notes/library-notes";

export function connectNotesView(
  view: vscode.TreeView<NotesNode>,
  { library, notesTree, notes }: Pick<Services, "library" | "notesTree" | "notes">,
): vscode.Disposable {
  const updateView = (): void => {
    const { filter } = notesTree;
    const tags = filter.flatMap((facet) => (facet.startsWith("tag:") ? facet.replace("tag:", "#") : []));
    view.description = tags.length === filter.length ? tags.join(" ") : vscode.l10n.t("filtered");
    void vscode.commands.executeCommand("setContext", "idsrg.notesFiltered", filter.length > 0);
  };
  let annotated: string | undefined;
  // The manifest swaps in a placeholder view while there are no notes.
  const updateHasNotes = async (): Promise<void> => {
    annotated = await findAnnotated(annotated, library, notes);
    await vscode.commands.executeCommand("setContext", "idsrg.hasNotes", annotated !== undefined);
  };
  updateView();
  return vscode.Disposable.from(
    library.onDidRead(() => void updateHasNotes()),
    notes.index.onDidChange(() => void updateHasNotes()),
    notesTree.onDidChangeTreeData(updateView),
    view.onDidChangeCheckboxState(async ({ items }) => {
      for (const [node, state] of items) {
        if (node.kind !== "note") continue;
        const done = state === vscode.TreeItemCheckboxState.Checked;
        const change = { kind: "edit", id: node.note.id, fields: { done } } as const;
        await new GatheredNotes(notes, library).change(node.entry, change).catch((error: unknown) => {
          void vscode.window.showErrorMessage(errorMessage(error));
          notesTree.refresh();
        });
      }
    }),
  );
}

/** Returns the URI of any session with notes. Tries `likely` first, so that most calls look at one session. */
async function findAnnotated(
  likely: string | undefined,
  library: Services["library"],
  notes: Services["notes"],
): Promise<string | undefined> {
  const entries = allSessions(await library.annotatable());
  for (const entry of [...entries.filter(({ uri }) => uri === likely), ...entries])
    if ((await notes.index.notesOf(entry)).length > 0) return entry.uri;
  const { sessions, unmatched } = await libraryNotes(notes, library);
  return (sessions[0] ?? unmatched[0])?.entry.uri;
}
