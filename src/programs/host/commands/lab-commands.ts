// The commands that open simulations, saved runs, recorded histories and links.
import * as vscode from "vscode";
import { baseName, browse } from "../platform/files";
import type { LabDescription } from "#simulations/descriptions";
import { runFileExtension } from "#programs/wire/run-text";
import { parseWebLink } from "#programs/wire/site-links";
import type { FeatureCommands } from "../platform/commands";
import { viewTypes } from "../platform/view-types";
import { pickHistory } from "../panels/history-editor";
import { isFigure } from "../library/session-picks";
import { pickLab } from "./picks";
import type { FeatureServices } from "./services";
import { tabTitle } from "../library/session-names";
import { parseLabFence } from "./parse-lab-fence";
import { composePage } from "#reading/path/compose-page";
import { outlineOf } from "#reading/path/outline";
import { labOf } from "#reading/model/scene";
import { withOptionChosen } from "../library/reading-state";
import { readingIdOf, resolveSession } from "./command-subject";

export function labCommands(services: FeatureServices) {
  return {
    runSimulation: (subject) => runSimulation(services, subject),
    checkLab: () => openAtTab(services, "properties", vscode.l10n.t("Select a simulation to check")),
    breakRule: () => openAtTab(services, "rules", vscode.l10n.t("Select a simulation whose rule to cross out")),
    sweep: () => openAtTab(services, "sweep", vscode.l10n.t("Select a simulation for the parameter sweep")),
    runSessionSimulation: (subject) => runSessionSimulation(services, subject),
    ...Object.fromEntries(
      paletteSimulations(services.context).map((id) => [
        `runSimulation.${id}`,
        (subject: unknown) => services.labs.open({ lab: id }, { source: { kind: subject === "tab" ? "tab" : "name" } }),
      ]),
    ),
    openSavedRun,
    checkHistory: async (subject) => {
      const file = subject instanceof vscode.Uri ? subject : await pickHistory(services.context.extensionUri);
      if (file) await vscode.commands.executeCommand("vscode.openWith", file, viewTypes.history);
    },
    openLink: (subject) => openLink(services, subject),
    openRunAsText,
    openRunInText: (fence) => openRunInText(services, fence),
  } satisfies FeatureCommands;
}

/** Asks which simulation to open, unless a key binding passes its id. */
async function runSimulation(services: FeatureServices, id: unknown): Promise<void> {
  if (typeof id === "string") {
    await services.labs.open({ lab: id }, { source: { kind: "name" } });
    return;
  }
  const lab = await pickSimulation(services, vscode.l10n.t("Find a simulation by its name, topic or paper"));
  if (lab) await services.labs.open({ lab: lab.id });
}

/** Returns the ids of the simulations that have a command of their own. */
function paletteSimulations({ extension }: vscode.ExtensionContext): readonly string[] {
  const commands: readonly { readonly command: string }[] = extension.packageJSON.contributes.commands;
  return commands.flatMap(({ command }) => /^idsrg\.runSimulation\.(.+)/.exec(command)?.[1] ?? []);
}

/** Runs a session's first simulation or, where there is a choice of papers, that of the chosen one. */
async function runSessionSimulation(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await resolveSession(services, subject);
  if (!entry) return;
  const { session, labs } = entry;
  const path = withOptionChosen(session, services.paperProgress.pathIn(entry), readingIdOf(subject));
  const pictured = composePage(outlineOf(session), path).scenes.map(({ cue }) => labOf(cue));
  const lab = labs.find(({ id }) => pictured.includes(id)) ?? labs[0];
  if (lab) await services.labs.open({ lab: lab.id }, { source: { kind: "row", entry } });
}

/** Lists the current session's simulations first, or else those that are open. */
async function pickSimulation(
  { labs, library, sessions }: FeatureServices,
  title: string,
  kind?: LabDescription["kind"],
): Promise<LabDescription | undefined> {
  // The first scan of the workspace finds its simulations.
  const catalogue = await library.catalogue();
  const offered = library.known.all.filter((lab) => (kind === undefined || lab.kind === kind) && !isFigure(lab));
  const { current } = sessions;
  return pickLab(
    offered,
    title,
    current
      ? { label: tabTitle(current), labs: current.labs }
      : { label: vscode.l10n.t("open"), labs: offered.filter(({ id }) => labs.panelOf(id)) },
    catalogue,
  );
}

async function openAtTab(services: FeatureServices, tab: string, title: string): Promise<void> {
  // Omit studies (chart simulations): they have no rules or runs to check, and already plot their own curves.
  const lab = await pickSimulation(services, title, "lab");
  if (lab) await services.labs.open({ lab: lab.id, tab });
}

const foundMax = 200;

/** Offers the workspace's saved runs, and a file dialog for any others. */
async function openSavedRun(): Promise<void> {
  const found = await vscode.workspace.findFiles(`**/*.${runFileExtension}`, undefined, foundMax);
  const browseItem = { label: vscode.l10n.t("Another File…"), uri: undefined };
  const folder = (uri: vscode.Uri): string => vscode.workspace.asRelativePath(vscode.Uri.joinPath(uri, ".."));
  const rows = found
    .map((uri) => ({ label: baseName(uri), description: folder(uri), uri }))
    .toSorted((a, b) => (a.label < b.label ? -1 : 1));
  const chosen =
    rows.length === 0
      ? browseItem
      : await vscode.window.showQuickPick([...rows, browseItem], {
          title: vscode.l10n.t("Select a saved run to open"),
        });
  if (chosen === undefined) return;
  const uri = chosen.uri ?? (await askForRunFile());
  if (uri !== undefined) await vscode.commands.executeCommand("vscode.openWith", uri, viewTypes.run);
}

async function askForRunFile(): Promise<vscode.Uri | undefined> {
  return browse({
    title: vscode.l10n.t("Select a saved run to open"),
    canSelectMany: false,
    filters: { [vscode.l10n.t("Saved run")]: [runFileExtension, "json"] },
  });
}

/** Prompts for a link, for editors to which the system cannot pass links, such as one in a browser. */
async function openLink({ links }: FeatureServices, argument: unknown): Promise<void> {
  const text = typeof argument === "string" ? argument : await askForLink(links.authority);
  if (text !== undefined && text.trim() !== "") await links.followText(text);
}

/** How long to wait for the clipboard, which a browser may block behind a permission prompt. */
const clipboardWaitMs = 300;

async function askForLink(authority: string): Promise<string | undefined> {
  const clipboard = await new Promise<string>((resolve) => {
    setTimeout(() => resolve(""), clipboardWaitMs);
    vscode.env.clipboard.readText().then(resolve, () => resolve(""));
  });
  const copied = clipboard.trim();
  const isExtensionLink = copied.toLowerCase().includes(`://${authority}/`) || parseWebLink(copied) !== undefined;
  return vscode.window.showInputBox({
    title: vscode.l10n.t("Paste a link to a session, discussion point, note or run"),
    value: isExtensionLink ? copied : "",
    ignoreFocusOut: true,
  });
}

async function openRunAsText(subject: unknown): Promise<void> {
  const tab = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  const uri =
    subject instanceof vscode.Uri
      ? subject
      : typeof subject === "string"
        ? vscode.Uri.parse(subject, true)
        : tab instanceof vscode.TabInputCustom
          ? tab.uri
          : undefined;
  if (uri !== undefined) await vscode.commands.executeCommand("vscode.openWith", uri, "default");
}

/** Opens the run described by the body of a `lab` fence. */
async function openRunInText({ labs }: FeatureServices, fence: unknown): Promise<void> {
  if (typeof fence === "string") await labs.open(await parseLabFence(fence), { source: { kind: "text" } });
}
