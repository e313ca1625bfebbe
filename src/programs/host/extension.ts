// The extension's entry point. It only registers the manifest's contributions; the services load when one of them is
// first used. Keep the imports small, because they load during editor startup.
import * as vscode from "vscode";
import type { Services } from "./commands/services";
import { registerMcpServer } from "./activation/assistants";
import { resumePlanner } from "./panels/planner/open-group-folder";
import { lazy } from "./platform/lazy";
import { LazyTree } from "./trees/lazy-tree";
import type { SidebarNode } from "./trees/session-nodes";
import { markdownLenses } from "./activation/markdown-lenses";
import { viewTypes } from "./platform/view-types";
import { registerVersionFileSystem } from "./notes/versions/version-scheme";
import { mayBeSession } from "./library/session-path";
import { greet, openWelcome, shouldShowWelcome } from "./activation/welcome";

/** The API returned by `activate`, used by the tests. */
export interface ReaderApi {
  services(): Promise<Services>;
}

interface Manifest {
  readonly activationEvents: readonly string[];
  readonly contributes: { readonly commands: readonly { readonly command: string }[] };
}

export function activate(context: vscode.ExtensionContext): ReaderApi {
  const manifest: Manifest = context.extension.packageJSON;
  let servicesPromise: Promise<Services> | undefined;
  const services = (): Promise<Services> =>
    (servicesPromise ??= lazy
      .feature("create-services", () => import("./activation/create-services"))
      .then(({ createServices }) => createServices(context, notesView)));
  const notesTree = new LazyTree("idsrg.notes", async () => (await services()).notesTree);
  const notesView = vscode.window.createTreeView("idsrg.notes", {
    treeDataProvider: notesTree,
    showCollapseAll: true,
    manageCheckboxStateManually: true,
  });
  // The panel reads the file, so the document needs only its URI.
  const openCustomDocument = (uri: vscode.Uri): vscode.CustomDocument => ({ uri, dispose: () => {} });
  context.subscriptions.push(
    notesTree,
    notesView,
    registerTree("idsrg.noNotes", async () => (await services()).notesTree),
    registerTree("idsrg.papers", async () => (await services()).sessionsTree.papersOnly()),
    createSessionsView(context, services),
    ...activatedBy("onWebviewPanel", manifest).map((viewType) =>
      vscode.window.registerWebviewPanelSerializer(viewType, {
        deserializeWebviewPanel: async (panel, state) =>
          (await services()).serializers.get(viewType)?.deserializeWebviewPanel(panel, state),
      }),
    ),
    vscode.window.registerCustomEditorProvider(viewTypes.run, {
      openCustomDocument,
      resolveCustomEditor: async ({ uri }, panel) => (await services()).runs.show(uri, panel),
    }),
    vscode.window.registerCustomEditorProvider(
      viewTypes.history,
      {
        openCustomDocument,
        resolveCustomEditor: async ({ uri }, panel) => (await services()).showHistory(uri, panel),
      },
      {
        webviewOptions: { enableFindWidget: true, retainContextWhenHidden: false },
        supportsMultipleEditorsPerDocument: true,
      },
    ),
    vscode.window.registerCustomEditorProvider(
      viewTypes.paper,
      {
        openCustomDocument,
        resolveCustomEditor: async ({ uri }, panel) => (await services()).papers.showFile(uri, panel),
      },
      {
        webviewOptions: { enableFindWidget: true, retainContextWhenHidden: true },
        supportsMultipleEditorsPerDocument: true,
      },
    ),
    registerVersionFileSystem(async () => (await services()).versionFiles),
    vscode.window.registerUriHandler({ handleUri: async (uri) => (await services()).links.handleUri(uri) }),
    vscode.languages.registerCodeLensProvider(
      { language: "markdown" },
      markdownLenses(`${vscode.env.uriScheme}://${context.extension.id}`),
    ),
    ...manifest.contributes.commands.map(({ command }) =>
      vscode.commands.registerCommand(command, async (subject: unknown) => (await services()).run(command, subject)),
    ),
    whenSessionIsOpen(() => void services()),
    ...registerMcpServer(context),
  );
  void shouldShowWelcome().then(async (shouldShow) => shouldShow && openWelcome());
  void offerGroupCommands();
  void resumePlanner(context.globalState);
  return { services };
}

function registerTree<Node>(view: string, fetch: () => Promise<vscode.TreeDataProvider<Node>>): vscode.Disposable {
  const tree = new LazyTree(view, fetch);
  return vscode.Disposable.from(tree, vscode.window.registerTreeDataProvider(view, tree));
}

function createSessionsView(context: vscode.ExtensionContext, services: ReaderApi["services"]): vscode.Disposable {
  const treeDataProvider = new LazyTree("idsrg.sessions", async () => {
    const { sessionsTree } = await services();
    context.subscriptions.push(sessionsTree.selection.connect(view));
    return sessionsTree;
  });
  const view: vscode.TreeView<SidebarNode> = vscode.window.createTreeView("idsrg.sessions", { treeDataProvider });
  return vscode.Disposable.from(
    treeDataProvider,
    view,
    view.onDidChangeVisibility(({ visible }) => visible && greet()),
  );
}

/** Lists a group's commands in the palette before the services have loaded. They then keep the key up to date. */
async function offerGroupCommands(): Promise<void> {
  const seasons = await vscode.workspace.findFiles("sessions/*/season.md", null, 1);
  if (seasons.length > 0) await vscode.commands.executeCommand("setContext", "idsrg.hasSeason", true);
}

/** Returns the ids in the activation events of one kind. */
const activatedBy = (kind: string, { activationEvents }: Manifest): readonly string[] =>
  activationEvents.flatMap((event) => (event.startsWith(`${kind}:`) ? [event.slice(kind.length + 1)] : []));

/**
 * Calls back for each possible session file that is open now or opened later, so that it gets diagnostics and writing
 * aids.
 */
function whenSessionIsOpen(callback: () => void): vscode.Disposable {
  const checkDocument = ({ uri }: vscode.TextDocument): void => {
    if (mayBeSession(uri)) callback();
  };
  vscode.workspace.textDocuments.forEach(checkDocument);
  return vscode.workspace.onDidOpenTextDocument(checkDocument);
}
