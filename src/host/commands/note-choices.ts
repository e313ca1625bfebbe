// The choices of notes that the export commands offer.
import * as vscode from "vscode";
import { noteSelections } from "../../reading/export/note-selections";
import type { Note } from "../../reading/notes/note";
import type { Public } from "../../reading/publishing/privacy";
import type { SessionEntry } from "../library/catalogue";
import { knownTextOf } from "../library/known-text";
import { GatheredNotes } from "../notes/gathered-notes";
import type { FeatureServices } from "./services";

/** Returns none if there are no notes. */
export async function noteChoices(
  services: FeatureServices,
  entry: SessionEntry,
): Promise<readonly (vscode.QuickPickItem & { readonly notes: readonly Public<Note>[] })[]> {
  const labels = {
    session: vscode.l10n.t("With my notes"),
    paper: vscode.l10n.t("With my notes on this paper from everywhere"),
    private: vscode.l10n.t("With my private notes too"),
  };
  const all = await new GatheredNotes(services.notes, services.library).all(entry);
  return noteSelections(all, knownTextOf(entry))
    .filter(({ notes }) => notes.length > 0)
    .map(({ scope, notes, detail }) => ({ label: labels[scope], description: String(notes.length), detail, notes }));
}
