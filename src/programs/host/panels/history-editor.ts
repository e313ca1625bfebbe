// The editor for history files: sends the file's text to the page, resends it on changes, and reveals source lines.
// Also provides the picker for history files and examples.
import * as vscode from "vscode";
import { baseName, browse } from "../platform/files";
import { ignoring } from "#programs/wire/failures";
import { type HistoryFile, historyHostContract, historyPageContract } from "#programs/wire/history";
import { PageConnection } from "../platform/page-connection";
import type { PanelResources } from "../platform/panel-resources";
import { watchFile, listenTo } from "../platform/watch-file";

/** Larger histories are impractical to inspect. */
const bytesMax = 30_000_000;

export function showHistory(
  uri: vscode.Uri,
  panel: vscode.WebviewPanel,
  resources: PanelResources,
  log: vscode.LogOutputChannel,
): void {
  const link: PageConnection<typeof historyHostContract, typeof historyPageContract> = new PageConnection(panel, {
    serves: historyHostContract,
    calls: historyPageContract,
    handlers: {
      ready: () => readHistoryFile(uri),
      showLine: async ({ line }) => {
        const at = new vscode.Range(Math.max(line - 1, 0), 0, Math.max(line - 1, 0), 0);
        await vscode.window.showTextDocument(uri, { selection: at, viewColumn: vscode.ViewColumn.Beside });
      },
    },
    log: (line) => log.warn(`${uri.toString()}: ${line}`),
  });
  const sendFile = async (): Promise<void> => {
    if (link.listening) link.notify("show", await readHistoryFile(uri));
  };
  const watcher = listenTo(watchFile(uri), sendFile);
  panel.onDidDispose(() => watcher.dispose());
  panel.webview.options = resources.options();
  panel.webview.html = resources.document(panel.webview, "history", {
    title: baseName(uri),
    html: "",
    script: "first",
  });
}

/** Reads a history file. Prefers unsaved edits, because those are what the user sees. */
async function readHistoryFile(uri: vscode.Uri): Promise<HistoryFile> {
  const name = baseName(uri);
  const open = vscode.workspace.textDocuments.find((document) => document.uri.toString() === uri.toString());
  if (open !== undefined && (open.isDirty || open.isUntitled)) return { name, text: open.getText() };
  try {
    const { size } = await vscode.workspace.fs.stat(uri);
    if (size > bytesMax) {
      const [maxMegabytes, megabytes] = [bytesMax / 1e6, Math.ceil(size / 1e6)].map(String) as [string, string];
      return {
        name,
        problem: vscode.l10n.t(
          "This file is too large ({0} MB). The limit for histories is {1} MB.",
          megabytes,
          maxMegabytes,
        ),
      };
    }
    const bytes = await vscode.workspace.fs.readFile(uri);
    // `decode` rejects binary content.
    const text = await vscode.workspace
      .decode(bytes, { uri })
      .then(undefined, ignoring("a file that is not text gets a message of its own"));
    return text === undefined
      ? { name, problem: vscode.l10n.t("This is not a text file. A history is an EDN or JSON file or a Jepsen log.") }
      : { name, text };
  } catch {
    return { name, problem: vscode.l10n.t("Could not read this file. It may have been moved or deleted.") };
  }
}

interface Choice extends vscode.QuickPickItem {
  readonly uri?: vscode.Uri;
}

/** Lets the user pick the active file, a workspace file, any other file or a bundled example. */
export async function pickHistory(extensionUri: vscode.Uri): Promise<vscode.Uri | undefined> {
  const choices = listChoices(extensionUri);
  const choice = await vscode.window.showQuickPick(choices, {
    title: vscode.l10n.t("Select an operation history to check"),
    placeHolder: vscode.l10n.t("Histories and logs from Jepsen, Maelstrom, Porcupine or the etcd tests"),
    matchOnDescription: true,
    matchOnDetail: true,
  });
  if (choice === undefined || choice.uri !== undefined) return choice?.uri;
  return browse({
    openLabel: vscode.l10n.t("Check"),
    filters: {
      [vscode.l10n.t("Histories")]: ["edn", "log", "json", "jsonl", "txt"],
      [vscode.l10n.t("All files")]: ["*"],
    },
  });
}

async function listChoices(extensionUri: vscode.Uri): Promise<readonly Choice[]> {
  const separator = (label: string): Choice => ({ label, kind: vscode.QuickPickItemKind.Separator });
  const activeUri = vscode.window.activeTextEditor?.document.uri;
  const isText = activeUri !== undefined && /\.(edn|log|jsonl?|txt)$/.test(activeUri.path);
  const found = await vscode.workspace.findFiles(
    "**/{*.edn,*.log,*.jsonl,*history*.json,*history*.txt,operations.json}",
    "**/{node_modules,.*}/**",
    30,
  );
  const workspaceFiles = found
    .filter((uri) => uri.toString() !== activeUri?.toString())
    .map((uri): Choice => ({
      label: `$(file) ${baseName(uri)}`,
      description: vscode.workspace.asRelativePath(uri),
      uri,
    }));
  return [
    ...(isText
      ? [{ label: `$(file) ${baseName(activeUri)}`, description: vscode.l10n.t("active file"), uri: activeUri }]
      : []),
    ...workspaceFiles,
    { label: `$(folder-opened) ${vscode.l10n.t("Open a file…")}` },
    separator(vscode.l10n.t("Examples")),
    ...examples().map(({ file, detail }): Choice => ({
      label: `$(beaker) ${file}`,
      detail,
      uri: vscode.Uri.joinPath(extensionUri, "media/examples/histories", file),
    })),
  ];
}

const examples = (): readonly { readonly file: string; readonly detail: string }[] => [
  {
    file: "late-reader.edn",
    detail: vscode.l10n.t("An old value is read after a newer one: sequentially consistent, not linearizable"),
  },
  {
    file: "question-and-answer.json",
    detail: vscode.l10n.t("A client sees an answer but not its question: not causally consistent"),
  },
  {
    file: "five-clients.log",
    detail: vscode.l10n.t("85 operations on one register, some of them timed out: linearizable"),
  },
  { file: "two-doctors.edn", detail: vscode.l10n.t("Write skew between two transactions: not serializable") },
  { file: "etcd-linearizable-reads.edn", detail: vscode.l10n.t("etcd with one member disconnected: linearizable") },
  {
    file: "etcd-weak-reads-own-member.edn",
    detail: vscode.l10n.t("The same with weak reads, one member per client: sequentially consistent only"),
  },
  {
    file: "etcd-weak-reads-any-member.edn",
    detail: vscode.l10n.t("The same, each read from a different member: monotonic reads violated"),
  },
  { file: "appending.edn", detail: vscode.l10n.t("120 append and read operations on four keys, with one stale read") },
];
