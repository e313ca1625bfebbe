// Publish Website: says what will become public, writes the site, and offers a preview.
import * as vscode from "vscode";
import { isGuideFolder } from "#reading/session/guide-folder";
import { errorMessage } from "#base/errors";
import { isObject } from "#base/json";
import { contains, exists, userHome } from "../platform/files";
import { audienceOf } from "#reading/publishing/audience";
import type { PreparedSite, PreviewServer, RenderProgress } from "#programs/site/publishing";
import type { FeatureCommands } from "../platform/commands";
import { lazy } from "../platform/lazy";
import { withoutLinks } from "../platform/notification-text";
import { loadAuthoring } from "./authoring/authoring-commands";
import { outputUriOf, seasonNameOf } from "./command-subject";
import { confirmContents, hasUnseenText, showContents } from "./publish-review";
import { doubtsIn, settleDoubts } from "./publish-doubts";
import type { FeatureServices } from "./services";
import { type Catalogue, workspaceFirst, type SeasonEntry } from "../library/catalogue";
import type { ChosenCopies } from "./authoring/attach-copies";

type Publisher = Awaited<ReturnType<NonNullable<typeof lazy.publishing>>>;

/** The storage keys for the last chosen seasons and output folder, which become the defaults next time. */
const seasonsKey = "site.seasons";
const folderKey = "site.folder";

/** The running preview servers, by the folder that each serves. They stop with the extension. */
const previews = new Map<string, PreviewServer>();

export function siteCommands(services: FeatureServices) {
  return {
    publishSeason: (subject) => publishSeason(services, subject, false),
    updateSite: (subject) => publishSeason(services, subject, true),
  } satisfies FeatureCommands;
}

/** A request to publish, with its seasons and its folder chosen. */
interface Job {
  readonly publisher: Publisher;
  readonly project: vscode.Uri;
  readonly site: Site;
  readonly out: vscode.Uri;
  readonly chosen: ChosenCopies | undefined;
  /** A scripted job asks nothing. An update asks only about text that is new or leaves. */
  readonly mode: "scripted" | "update" | "full";
  /** Whether the seasons and the folder are those of the last time. */
  readonly isRemembered: boolean;
  readonly seen: readonly string[];
  readonly tell: (outcome: string) => void;
}

async function publishSeason(services: FeatureServices, subject: unknown, isUpdate: boolean): Promise<void> {
  const job = await chooseJob(services, subject, isUpdate);
  if (job) await publish(services, job);
}

async function publish(services: FeatureServices, job: Job): Promise<void> {
  const { site, mode, isRemembered, tell } = job;
  const publication = await prepare(services, job);
  if (!publication) return;
  if (publication.hasOwnCode && !vscode.workspace.isTrusted) return offerToTrust(tell, () => publish(services, job));
  const hasChanged = hasUnseenText(publication, job.seen) || publication.leaving.length > 0;
  const needsReview = mode === "full" || (mode === "update" && hasChanged);
  if (needsReview && !(await confirmContents(publication, isRemembered))) return;
  const isWritten = await withProgress(vscode.l10n.t("Writing the website…"), async (progress) => {
    await publication.write(progress);
    return true;
  });
  if (!isWritten) return;
  await job.chosen?.attach();
  if (mode !== "scripted") await rememberSite(services, site);
  const written = describeWritten(job);
  const { length: warnings } = publication.warnings;
  tell(warnings === 0 ? written : vscode.l10n.t("{0} Warnings: {1}.", written, warnings));
  // A folder elsewhere is typically synced, so nothing is left to do, and a notification would cover a page's buttons.
  const isFinished = isRemembered && !isInProject(job) && warnings === 0;
  if (isFinished) vscode.window.setStatusBarMessage(`$(check) ${written}`, statusMs);
  else void offerNextSteps(services, job, publication);
  keepOutOfGit(job, publication.seasons).catch(showError);
}

/**
 * Reads and checks the seasons. An answer to a doubt edits a file, so they are then read again. Returns undefined if
 * the organiser cancels, or has been shown an error.
 */
async function prepare(services: FeatureServices, job: Job): Promise<PreparedSite | undefined> {
  const request = {
    folders: job.site.seasons.map(pathOf),
    out: job.out.fsPath,
    installation: services.context.extensionPath,
    copies: job.chosen?.copies,
    runsSimulations: vscode.workspace.isTrusted,
  };
  try {
    return await withProgress(vscode.l10n.t("Preparing the website…"), async ({ isCancelled }) => {
      const site = await job.publisher.prepareSite({ ...request, isCancelled });
      return isCancelled() ? undefined : site;
    });
  } catch (error) {
    const doubts = job.mode === "scripted" ? [] : doubtsIn(error);
    const folders = ownFolders(job).map((path) => vscode.Uri.file(path));
    if (doubts.length === 0) showFailure(services, error);
    else if (await settleDoubts(services, doubts, folders)) return prepare(services, job);
    else job.tell(vscode.l10n.t("The website was not written, because some of its text may be private."));
    return undefined;
  }
}

/**
 * A task or a keybinding can skip the questions by passing `season` (a folder's URI) and `to` (a Uri). An update reuses
 * the last seasons and folder. A page passes the texts that the organiser has just `seen`, and a function to which to
 * `report` the outcome if notifications may be hidden.
 */
async function chooseJob(services: FeatureServices, subject: unknown, isUpdate: boolean): Promise<Job | undefined> {
  const project = vscode.workspace.workspaceFolders?.[0]?.uri;
  if (!lazy.publishing || project?.scheme !== "file")
    throw new Error(
      vscode.l10n.t("To publish a website, first open a folder on your computer or on a remote machine."),
    );
  const { seen, report } = isObject(subject) ? subject : {};
  const requestedFolder = seasonNameOf(subject);
  const to = outputUriOf(subject);
  await services.library.refresh();
  const catalogue = withoutGuideFolders(workspaceFirst(await services.library.catalogue()));
  const remembered = isUpdate ? lastSite(services, catalogue, requestedFolder) : undefined;
  const site = to
    ? { seasons: catalogue.filter(({ folder }) => folder === requestedFolder), path: to.fsPath }
    : (remembered ?? (await askForSite(services, catalogue, requestedFolder)));
  if (!site) return undefined;
  const own = site.seasons.filter(({ origin }) => origin === "workspace");
  const isInternal = audienceOf(own.map((entry) => entry.season)) === "internal";
  const chosen = to ? undefined : await (await loadAuthoring()).offerCopies(services, own, { isUpdate, isInternal });
  if (!to && !chosen) return undefined;
  return {
    publisher: await lazy.publishing(),
    project,
    site,
    out: to ?? resolveFolder(project, site.path),
    chosen,
    mode: to ? "scripted" : isUpdate ? "update" : "full",
    isRemembered: remembered !== undefined,
    seen: Array.isArray(seen) ? seen.map(String) : [],
    tell: (outcome) => void (typeof report === "function" && Reflect.apply(report, undefined, [outcome])),
  };
}

/** A guide folder is published with the sessions that borrow from it, so it is offered only if there is no season. */
function withoutGuideFolders(catalogue: Catalogue): Catalogue {
  const seasons = catalogue.filter(({ season }) => !isGuideFolder(season));
  return seasons.some(({ origin }) => origin === "workspace") ? seasons : catalogue;
}

/** Continues the last request that was refused for lack of trust. */
let awaitingTrust: vscode.Disposable | undefined;

/** A group's new folder opens in Restricted Mode, and the editor does not ask for trust by itself. */
async function offerToTrust(tell: (outcome: string) => void, resume: () => Promise<void>): Promise<void> {
  const message = vscode.l10n.t(
    "The website would include this folder's simulation code. Trust the folder to continue.",
  );
  tell(message);
  if (!(await vscode.window.showWarningMessage(message, vscode.l10n.t("Manage Workspace Trust")))) return;
  if (vscode.workspace.isTrusted) return resume();
  awaitingTrust?.dispose();
  awaitingTrust = vscode.workspace.onDidGrantWorkspaceTrust(() => void resume().catch(showError));
  await vscode.commands.executeCommand("workbench.trust.manage");
}

const showError = (error: unknown): void => void vscode.window.showErrorMessage(errorMessage(error));

interface Site {
  readonly seasons: readonly SeasonEntry[];
  /** The output folder, as the user typed it. */
  readonly path: string;
}

async function rememberSite({ memory }: FeatureServices, { seasons, path }: Site): Promise<void> {
  await memory.update(
    seasonsKey,
    seasons.map(({ name }) => name),
  );
  await memory.update(folderKey, path);
}

const lastSeasons = ({ memory }: FeatureServices, catalogue: Catalogue): Catalogue =>
  catalogue.filter(({ name }) => [memory.get(seasonsKey)].flat().includes(name));

function resolveFolder(project: vscode.Uri, typed: string): vscode.Uri {
  const path = typed.replace(/^~(?=[/\\]|$)/, (tilde) => userHome()?.fsPath ?? tilde);
  return /^(?:[/\\]|[a-z]:)/i.test(path) ? vscode.Uri.file(path) : vscode.Uri.joinPath(project, path);
}

/** Returns undefined if no site has been published yet, or if it lacks the requested season. */
function lastSite(services: FeatureServices, catalogue: Catalogue, requested: unknown): Site | undefined {
  const seasons = lastSeasons(services, catalogue);
  const path = services.memory.get(folderKey);
  const isCovered = seasons.some(({ folder }) => requested === undefined || folder === requested);
  return isCovered && typeof path === "string" ? { seasons, path } : undefined;
}

async function askForSite(
  services: FeatureServices,
  catalogue: Catalogue,
  requested: unknown,
): Promise<Site | undefined> {
  const seasons = await pickSeasons(services, catalogue, requested);
  const path = seasons && (await askForFolder(services));
  return seasons && path ? { seasons, path } : undefined;
}

/** Asks which seasons to publish. A site contains only the chosen seasons, so the previous choice is preselected. */
async function pickSeasons(
  services: FeatureServices,
  catalogue: Catalogue,
  requestedFolder: unknown,
): Promise<readonly SeasonEntry[] | undefined> {
  const workspaceSeasons = catalogue.filter(({ origin }) => origin === "workspace");
  const remembered = lastSeasons(services, catalogue);
  const usual = [remembered, workspaceSeasons, catalogue].find(({ length }) => length > 0) ?? [];
  const preselected = catalogue.filter((entry) => usual.includes(entry) || entry.folder === requestedFolder);
  if (workspaceSeasons.length === 1 && preselected.length === 1 && preselected[0] === workspaceSeasons[0])
    return workspaceSeasons;
  const items = catalogue.map((entry) => ({
    label: entry.season.title,
    description: entry.origin === "workspace" ? entry.name : vscode.l10n.t("built in"),
    picked: preselected.includes(entry),
    entry,
  }));
  const title = vscode.l10n.t("Select the seasons to show on the website");
  const chosen = (await vscode.window.showQuickPick(items, { title, canPickMany: true }))?.map(({ entry }) => entry);
  return chosen?.length ? chosen : undefined;
}

async function askForFolder({ memory }: FeatureServices): Promise<string | undefined> {
  const last = memory.get(folderKey);
  const answer = await vscode.window.showInputBox({
    title: vscode.l10n.t("Publish Website"),
    prompt: vscode.l10n.t(
      "The folder to write the website to. Nothing is uploaded, so a folder that is synced to your web server saves a step.",
    ),
    value: typeof last === "string" ? last : "site",
    ignoreFocusOut: true,
  });
  return answer?.trim();
}

const pathOf = ({ folder }: SeasonEntry): string => vscode.Uri.parse(folder, true).fsPath;

/** Returns undefined if the step fails after `isCancelled` has told it to stop. */
async function withProgress<T>(
  title: string,
  step: (progress: Required<RenderProgress>) => Promise<T>,
): Promise<T | undefined> {
  const options = { location: vscode.ProgressLocation.Notification, title, cancellable: true };
  return vscode.window.withProgress(options, async (progress, token) => {
    const onProgress = (done: number, total: number): void =>
      progress.report({ increment: 100 / total, message: vscode.l10n.t("{0} of {1} sessions", done, total) });
    let hasSeenCancellation = false;
    const isCancelled = (): boolean => (hasSeenCancellation = token.isCancellationRequested);
    try {
      return await step({ isCancelled, onProgress });
    } catch (error) {
      if (hasSeenCancellation) return undefined;
      throw error;
    }
  });
}

function showFailure({ log }: FeatureServices, error: unknown): void {
  const [first = "", ...otherLines] = errorMessage(error).split("\n");
  for (const line of [first, ...otherLines]) log.error(line);
  const actions = [
    otherLines.length === 0
      ? vscode.l10n.t("Show Details")
      : vscode.l10n.t("Show All {0} Errors", otherLines.length + 1),
  ];
  // A full path would push the reason out of the notification.
  const reason = first.replace(/^.*?([^/\\]+:\d+: )/, "$1");
  void vscode.window
    .showErrorMessage(vscode.l10n.t("The website was not written. {0}", withoutLinks(reason)), ...actions)
    .then((answer) => answer !== undefined && log.show());
}

const unsavedFiles = (): readonly string[] =>
  vscode.workspace.textDocuments
    .filter(({ isDirty, isUntitled }) => isDirty && !isUntitled)
    .map(({ uri }) => uri.fsPath);

const statusMs = 30_000;

const isInProject = ({ out, project }: Job): boolean => contains(project, out);

const describeWritten = ({ out }: Job): string =>
  unsavedFiles().length > 0
    ? vscode.l10n.t("Wrote the website to “{0}”, without your unsaved changes.", out.fsPath)
    : vscode.l10n.t("Wrote the website to “{0}”.", out.fsPath);

/**
 * Offers follow-up actions. A notification closes when a button is pressed, so it is shown again with the remaining
 * ones.
 */
async function offerNextSteps(services: FeatureServices, job: Job, publication: PreparedSite): Promise<void> {
  const { publisher, project } = job;
  const hasWorkflow = await exists(vscode.Uri.joinPath(project, publisher.workflowPath));
  const mayDeploy =
    !hasWorkflow &&
    isInProject(job) &&
    (await publisher.objectionToPages(project.fsPath, publication.audience)) === undefined;
  const steps = new Map([
    [vscode.l10n.t("Preview"), () => preview(services, job)],
    [vscode.l10n.t("List Contents"), () => showContents(publication)],
    ...(mayDeploy ? [[vscode.l10n.t("Add Pages Workflow"), () => addWorkflow(job)] as const] : []),
  ]);
  const { length: warnings } = publication.warnings;
  const written = describeWritten(job);
  const message = warnings === 0 ? written : vscode.l10n.t("{0} Warnings: {1}. See List Contents.", written, warnings);
  // The editor hides an unanswered notification after ten seconds.
  const status = vscode.window.setStatusBarMessage(`$(check) ${written}`);
  while (steps.size > 0) {
    const answer = await vscode.window.showInformationMessage(message, ...steps.keys());
    if (answer === undefined) break;
    await steps.get(answer)?.().catch(showError);
    steps.delete(answer);
  }
  status.dispose();
}

async function preview({ context }: FeatureServices, { publisher, out }: Job): Promise<void> {
  const server = previews.get(out.fsPath) ?? (await publisher.startPreviewServer(out.fsPath));
  if (!previews.has(out.fsPath)) context.subscriptions.push(server);
  previews.set(out.fsPath, server);
  // On a remote machine, `openExternal` forwards the port by itself.
  await vscode.env.openExternal(vscode.Uri.parse(server.url, true));
}

/** Omits the built-in seasons: they are not in the repository, and the CLI publishes them when given no folder. */
const ownFolders = ({ site }: Job): readonly string[] =>
  site.seasons.filter(({ origin }) => origin === "workspace").map(pathOf);

async function addWorkflow(job: Job): Promise<void> {
  const { publisher, out, project } = job;
  await publisher.writeWorkflow(project.fsPath, ownFolders(job), out.fsPath);
  await vscode.window.showTextDocument(vscode.Uri.joinPath(project, publisher.workflowPath));
  // The seasons may have changed while the notification was open.
  publisher
    .readFolders(ownFolders(job))
    .then((seasons) => keepOutOfGit(job, seasons))
    .catch(showError);
}

async function keepOutOfGit(job: Job, seasons: PreparedSite["seasons"]): Promise<void> {
  const own = seasons.filter(({ folder }) => ownFolders(job).includes(folder));
  const messages = await job.publisher.keepOutOfGit(own, unsavedFiles());
  if (messages.length > 0) void vscode.window.showWarningMessage(messages.join(" "));
}
