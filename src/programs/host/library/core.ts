// The services that all features share: the session library, persisted state and panel infrastructure.
import * as vscode from "vscode";
import { UserLabs } from "./simulations/user-labs";
import { PanelHistory } from "../platform/panel-history";
import { PanelResources, readPageImports } from "../platform/panel-resources";
import { StandalonePapers } from "./papers/standalone-papers";
import { SessionLibrary } from "./library";
import { withMigratedUris } from "#programs/migrations/session-uris";
import { type ListableStore, type StateStore, ReadingProgress } from "./progress";
import { PaperProgress } from "./paper-progress";
import { ProgressFile } from "./progress-file";
import { errorMessage } from "#base/errors";
import { traceIgnoredFailures } from "#programs/wire/failures";
import { isIndexOrCopy, PaperIndexes } from "./papers/paper-indexes";
import { reportMissingIndex } from "./papers/missing-index";
import { FileCache } from "../platform/file-cache";
import { NoteFolders } from "./note-folders";
import { PersonalFolder } from "./personal-folder";
import { PersonalStore } from "./personal-store";
import { reportRefusals } from "./refused-folders";
import { convertSharingBySettings } from "./compat/sharing-by-settings";

export interface CoreServices {
  readonly context: vscode.ExtensionContext;
  readonly log: vscode.LogOutputChannel;
  readonly library: SessionLibrary;
  readonly userLabs: UserLabs;
  /** The notes folders, in memory. */
  readonly files: FileCache;
  readonly personalFolder: PersonalFolder;
  readonly personalStore: PersonalStore;
  readonly paperIndexes: PaperIndexes;
  readonly standalonePapers: StandalonePapers;
  /** Workspace state, or global state if no folder is open. */
  readonly memory: StateStore;
  /** The progress file. */
  readonly progressStore: ListableStore;
  readonly progress: ReadingProgress;
  readonly paperProgress: PaperProgress;
  readonly resources: PanelResources;
  readonly panelHistory: PanelHistory<vscode.WebviewPanel>;
  /** Each kind of panel adds itself by view type, and so gets back the tabs that the editor restores after a reload. */
  readonly serializers: Map<string, vscode.WebviewPanelSerializer>;
  /** The scheme and authority of links to this extension. */
  readonly linkBase: string;
}

export async function createCoreServices(context: vscode.ExtensionContext): Promise<CoreServices> {
  const { extensionUri } = context;
  const log = vscode.window.createOutputChannel("IDSRG Reader", { log: true });
  traceIgnoredFailures((line) => log.debug(line));
  const pageImports = readPageImports(extensionUri);
  const noteFolders = new NoteFolders(context.globalStorageUri, context.globalState);
  const userLabs = new UserLabs(context.globalState, () =>
    [...noteFolders.homes, context.globalStorageUri].map((root) => vscode.Uri.joinPath(root, "commentaries")),
  );
  const personalFolder = new PersonalFolder(noteFolders, context.globalStorageUri);
  const personalStore = new PersonalStore(context.globalStorageUri, noteFolders, personalFolder);
  const files = new FileCache(log);
  const paperIndexes = new PaperIndexes(files, vscode.Uri.joinPath(context.globalStorageUri, "papers"), noteFolders);
  const standalonePapers = new StandalonePapers(paperIndexes, noteFolders);
  const library = new SessionLibrary(extensionUri, log, userLabs, standalonePapers, noteFolders);
  const hasWorkspace = (vscode.workspace.workspaceFolders ?? []).length > 0;
  const profile = withMigratedUris(context.globalState, extensionUri.toString());
  const memory = hasWorkspace ? withMigratedUris(context.workspaceState, extensionUri.toString()) : profile;
  const folderId = hasWorkspace ? String(context.storageUri) : "";
  const warn = (error: unknown): void => void vscode.window.showWarningMessage(errorMessage(error));
  // The progress file is read whenever the window gains focus, so each cause is reported only once.
  const reported = new Set<string>();
  const reportProgress = (cause: string): void => {
    log.warn(cause);
    if (!reported.has(cause)) warn(vscode.l10n.t("Some of your progress could not be loaded or saved: {0}", cause));
    reported.add(cause);
  };
  const person: ProgressFile = new ProgressFile({
    folders: noteFolders,
    isHomeUnavailable: async () => (await personalFolder.check()) !== undefined,
    storage: context.globalStorageUri,
    state: context.globalState,
    onChange: () => paperProgress.refresh(),
    onUnreadable: reportProgress,
  });
  const paperProgress = new PaperProgress({ person, folder: memory, profile, folderId });
  const progress = new ReadingProgress(memory, (error) => reportProgress(errorMessage(error)), {
    store: person,
    extensionUri: extensionUri.toString(),
    accepts: (session) => library.isAnnotatable(session),
  });
  const syncProgress = (): Promise<void> =>
    person.sync().catch((error: unknown) => reportProgress(errorMessage(error)));
  let indexReport: Promise<void> | undefined;
  const checkIndex = (): void => {
    indexReport ??= personalFolder
      .check()
      .then((trouble) => (trouble ? undefined : reportMissingIndex(paperIndexes, noteFolders.home)))
      .catch(warn)
      .finally(() => (indexReport = undefined));
  };
  checkIndex();
  const onIndexChanged = async (): Promise<void> => {
    await library.refreshPapers();
    checkIndex();
  };
  context.subscriptions.push(
    log,
    library,
    userLabs,
    noteFolders,
    personalFolder,
    personalFolder.onDidChange(() => void (personalFolder.trouble ?? syncProgress())),
    reportRefusals(noteFolders, personalFolder),
    files,
    files.onDidChange(({ uri }) => void (isIndexOrCopy(uri) && onIndexChanged())),
    vscode.window.onDidChangeWindowState(({ focused }) => {
      if (!focused) return;
      paperProgress.refresh();
      void syncProgress();
    }),
    vscode.workspace.onDidChangeConfiguration(
      (event) => void (event.affectsConfiguration("idsrg.notes.home") && syncProgress()),
    ),
  );
  await Promise.all([
    syncProgress(),
    convertSharingBySettings(noteFolders, context.globalState).catch((error: unknown) => log.warn(String(error))),
  ]);
  // A position can move once the library has found its session, and the file is known not to have a later one.
  const migratePositions = (): void => void (person.hasBeenRead && progress.migrate());
  migratePositions();
  context.subscriptions.push(library.onDidRead(migratePositions));
  return {
    context,
    log,
    library,
    userLabs,
    files,
    personalFolder,
    personalStore,
    paperIndexes,
    standalonePapers,
    memory,
    progressStore: person,
    progress,
    paperProgress,
    resources: new PanelResources(extensionUri, log, await pageImports),
    panelHistory: new PanelHistory<vscode.WebviewPanel>(),
    serializers: new Map(),
    linkBase: `${vscode.env.uriScheme}://${context.extension.id}`,
  };
}
