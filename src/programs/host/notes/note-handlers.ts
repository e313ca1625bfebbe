// Serves the note requests of any page that shows notes.
import * as vscode from "vscode";
import type { readerHostContract } from "#programs/wire/reader";
import type { RpcHandlers } from "#programs/wire/rpc";
import type { LabTarget } from "#programs/wire/run";
import type { PanelHistory } from "../platform/panel-history";
import type { SessionEntry } from "../library/catalogue";
import type { LatestOnlyDelivery } from "../platform/latest-only";
import { pastedPictureName, savePicture } from "./note-pictures";
import { openNoteSource } from "./open-source-file";
import type { Drafts } from "./drafts";
import type { NoteStore } from "./note-store";
import { noteWithHtml } from "./rendered-notes";
import type { GatheredNotes } from "./gathered-notes";

export interface NotesDependencies {
  readonly notes: NoteStore;
  readonly drafts: Drafts;
  readonly panelHistory: PanelHistory<vscode.WebviewPanel>;
  openLab(target: LabTarget): Promise<void>;
}

interface PageNotesDependencies extends Omit<NotesDependencies, "notes"> {
  /** Returns the notes and the draft scope of one of the page's papers, or else of its guide. */
  readonly textOf: (reading: string | undefined) => { readonly notes: GatheredNotes; readonly draftScope: string };
  /** The lists of notes on their way to the page. */
  readonly deliveries: LatestOnlyDelivery;
}

export function noteHandlers(
  { textOf, drafts, openLab, panelHistory, deliveries }: PageNotesDependencies,
  entry: () => SessionEntry,
  panel: vscode.WebviewPanel,
): Pick<
  RpcHandlers<typeof readerHostContract>,
  "openLab" | "changeNote" | "addNotes" | "keepDraft" | "openNote" | "pastePicture"
> {
  // A preview tab would be replaced by the next file that is clicked, even in the middle of a note.
  const keepOpen = (): void => {
    if (panel.active && vscode.window.tabGroups.activeTabGroup.activeTab?.isPreview)
      void vscode.commands.executeCommand("workbench.action.keepEditor");
  };
  return {
    openLab: async (target) => {
      panelHistory.recordActivity(panel);
      await openLab(target);
    },
    changeNote: async ({ change, records, reading }) => {
      keepOpen();
      const saved = await textOf(reading).notes.change(entry(), change);
      void drafts.settle(records);
      const note = saved && (await noteWithHtml(entry(), saved));
      // The page shows a change as soon as it is confirmed. A list that was read earlier would take it back.
      deliveries.invalidate();
      return { note };
    },
    addNotes: async ({ notes: all, reading }) => {
      const at = new Date().toISOString();
      const added = all.map(({ done = false, created = at, ...note }) => ({ ...note, done, created, modified: at }));
      return { added: await textOf(reading).notes.addAll(entry(), added) };
    },
    pastePicture: async ({ bytes, reading }) => {
      const { folder, file } = await textOf(reading).notes.newPictures(entry());
      return { path: await savePicture(folder, file, { ...pastedPictureName(), bytes }) };
    },
    keepDraft: ({ reading, ...record }) => {
      keepOpen();
      return drafts.keep(entry().uri, textOf(reading).draftScope, record);
    },
    // Pass the editor column explicitly: the click arrives before the editor knows that the page is active, so the file
    // could otherwise open over another panel.
    openNote: ({ id, reading }) => openNoteSource(textOf(reading).notes, entry(), id, panel.viewColumn),
  };
}
