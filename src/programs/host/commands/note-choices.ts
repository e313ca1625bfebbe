// The choices of notes that the export commands offer.
import * as vscode from "vscode";
import { noteSelections } from "#reading/export/note-selections";
import type { Note } from "#reading/model/note";
import type { Public } from "#reading/publishing/privacy";
import type { SessionEntry } from "../library/catalogue";
import { knownTextOf } from "../library/known-text";
import { GatheredNotes } from "../notes/gathered-notes";
import type { FeatureServices } from "./services";

export interface NoteChoice {
  readonly notes: readonly Public<Note>[];
}

export const noNotes: NoteChoice = { notes: [] };

/** Returns none if there are no notes. */
export async function noteChoices(
  services: FeatureServices,
  entry: SessionEntry,
): Promise<readonly (vscode.QuickPickItem & NoteChoice & { readonly isPrivate: boolean })[]> {
  const all = await new GatheredNotes(services.notes, services.library).all(entry);
  const selections = noteSelections(all, knownTextOf(entry)).filter(({ notes }) => notes.length > 0);
  const isSplit = selections.some(({ scope }) => scope === "paper");
  const labels = {
    session: isSplit
      ? vscode.l10n.t("With my notes, except those from other sessions")
      : vscode.l10n.t("With my notes"),
    paper: vscode.l10n.t("With my notes on this paper from everywhere"),
    private: vscode.l10n.t("With my private notes too"),
  };
  return selections.map(({ scope, notes, detail }) => ({
    label: labels[scope],
    description: String(notes.length),
    detail,
    notes,
    isPrivate: scope === "private",
  }));
}
