// The commands for earlier versions of notes: compare with the current file, and restore.
import * as vscode from "vscode";
import { baseName } from "../platform/files";
import { mergeMissingAnchors } from "#reading/notes/anchors-file";
import type { NoteFileContents } from "#reading/notes/notes";
import { type FileVersion, versionAt, withoutAbsences } from "#reading/notes/versions";
import { resolveOrPickSession, treeNodeOf } from "./command-subject";
import type { FeatureCommands } from "../platform/commands";
import type { FeatureServices } from "./services";
import { versionUri } from "../notes/versions/version-file-system";
import { versionScheme } from "../notes/versions/version-scheme";
import type { VersionStore } from "../notes/versions/version-store";
import { GatheredNotes } from "../notes/gathered-notes";

export function versionCommands(services: FeatureServices) {
  return {
    compareVersions: (subject) => compareVersions(services, subject),
    // The button above a comparison passes its right-hand side, which is the current file.
    bringBackVersion: (subject) => bringBackVersion(services, asVersionUri(subject) ?? activeVersionUri()),
  } satisfies FeatureCommands;
}

const asVersionUri = (subject: unknown): vscode.Uri | undefined =>
  subject instanceof vscode.Uri && subject.scheme === versionScheme ? subject : undefined;

/** Returns the URI of the version that the active editor shows or compares. */
function activeVersionUri(): vscode.Uri | undefined {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  const uri =
    input instanceof vscode.TabInputTextDiff
      ? input.original
      : input instanceof vscode.TabInputText
        ? input.uri
        : undefined;
  return asVersionUri(uri);
}

/** Maintains the context key that offers the restore command while the active editor shows a version. */
export function updateRestoreContextKey(): vscode.Disposable {
  const updateContext = (): void =>
    void vscode.commands.executeCommand("setContext", "idsrg.versionInFront", activeVersionUri() !== undefined);
  updateContext();
  return vscode.Disposable.from(
    vscode.window.tabGroups.onDidChangeTabs(updateContext),
    vscode.window.tabGroups.onDidChangeTabGroups(updateContext),
  );
}

interface VersionItem extends vscode.QuickPickItem {
  readonly version: FileVersion;
}

async function compareVersions(services: FeatureServices, subject: unknown): Promise<void> {
  const file = await notesFileOf(services, subject);
  if (file === undefined) return;
  const { versions } = services;
  const folder = versions.folderOf(services.notes.index.firstNameOf(file));
  await services.notes.history.record(file);
  const history = withoutAbsences(await versions.list(folder)).toReversed();
  const name = baseName(file);
  if (history.length < 2) {
    const message = vscode.l10n.t(
      "No earlier versions of {0} yet. The setting idsrg.notes.versions determines which are kept.",
      name,
    );
    return void vscode.window.showInformationMessage(message);
  }
  const show = (version: FileVersion, preserveFocus: boolean): Thenable<unknown> => {
    const title = vscode.l10n.t("{0}: {1} ↔ Current", name, formatTime(version.time));
    return vscode.commands.executeCommand("vscode.diff", versionUri(versions, folder, version), file, title, {
      preview: true,
      preserveFocus,
    });
  };
  const chosen = await pickVersion(
    history,
    vscode.l10n.t("{0} (earlier version)", name),
    (version) => void show(version, true),
  );
  if (chosen) await show(chosen, false);
}

/**
 * Lets the user pick a version, previewing each one as it is highlighted. Starts on the most recent earlier version.
 */
function pickVersion(
  history: readonly FileVersion[],
  title: string,
  show: (version: FileVersion) => void,
): Promise<FileVersion | undefined> {
  const input = vscode.window.createQuickPick<VersionItem>();
  input.items = history.map((version, index) => ({
    version,
    label: formatTime(version.time),
    ...(index === 0 ? { description: vscode.l10n.t("current version") } : {}),
  }));
  input.activeItems = input.items.slice(1, 2);
  input.title = title;
  input.placeholder = vscode.l10n.t("Use the arrow keys to preview versions. Press Enter to open one.");
  return new Promise((settle) => {
    input.onDidChangeActive(([item]) => {
      if (item) show(item.version);
    });
    input.onDidAccept(() => {
      settle(input.activeItems[0]?.version);
      input.hide();
    });
    input.onDidHide(() => {
      settle(undefined);
      input.dispose();
    });
    input.show();
  });
}

async function bringBackVersion(
  { versions, versionFiles, notes }: FeatureServices,
  uri: vscode.Uri | undefined,
): Promise<void> {
  const { folder, version } = uri === undefined ? {} : await versionFiles.find(uri);
  if (folder === undefined || version === undefined) {
    throw new Error(vscode.l10n.t("Open an earlier version first, with “Show Earlier Versions of Notes…”."));
  }
  if (!/\.md$/i.test(version.name)) {
    throw new Error(
      vscode.l10n.t("Restore a version of the Markdown file instead. The places of the notes are restored with it."),
    );
  }
  const files = await notes.index.filesFirstNamed(await versions.fileOf(folder));
  const next = (await versions.list(folder)).find(({ time: savedAt }) => savedAt > version.time);
  const contents: NoteFileContents = {
    markdown: await versions.read(folder, version),
    // Anchors change just before or just after their notes, so take those from both ends of the version's lifetime.
    anchors: mergeMissingAnchors(
      await textAt(versions, files.anchors, (next?.time ?? Infinity) - 1),
      await textAt(versions, files.anchors, version.time),
    ),
  };
  await notes.history.restore(files, contents);
  const message = vscode.l10n.t(
    "Restored your notes from {0}. The previous notes were kept as a version.",
    formatTime(version.time),
  );
  void vscode.window.showInformationMessage(message);
}

async function textAt(versions: VersionStore, file: vscode.Uri, time: number): Promise<string> {
  const folder = versions.folderOf(file);
  const all = await versions.list(folder);
  // A file's first version is recorded when it first changes, so it also holds the text from before that time.
  const version = versionAt(all, time) ?? all[0];
  return version === undefined ? "" : versions.read(folder, version);
}

/** Returns the notes file for a tree node, else the active file if it has versions, else a session's notes file. */
async function notesFileOf(services: FeatureServices, subject: unknown): Promise<vscode.Uri | undefined> {
  const node = treeNodeOf(subject);
  const activeUri = vscode.window.activeTextEditor?.document.uri;
  if (
    node === undefined &&
    activeUri &&
    (await services.versions.list(services.versions.folderOf(services.notes.index.firstNameOf(activeUri)))).length > 0
  )
    return activeUri;
  const entry = await resolveOrPickSession(services, subject);
  if (!entry) return undefined;
  const notes = new GatheredNotes(services.notes, services.library);
  const found = await notes.locate(entry, node?.kind === "note" ? node.note.id : undefined);
  return found?.uri ?? (await notes.destination(entry)).files.markdown;
}

/** Shared, because creating a formatter for each of ten thousand versions takes seconds. */
const dateTimeFormat = new Intl.DateTimeFormat(vscode.env.language, { dateStyle: "medium", timeStyle: "medium" });
const formatTime = (time: number): string => dateTimeFormat.format(time);
