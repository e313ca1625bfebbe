// The commands that create a simulation in the workspace, from a template, an exercise or a built-in simulation.
import * as vscode from "vscode";
import { exists, pickWritableFolder, readText } from "../platform/files";
import { slugify } from "#reading/slug";
import type { FeatureCommands } from "../platform/commands";
import type { FeatureServices } from "./services";
import { paperExamples, starterExample } from "#simulations/examples";
import { exercises, isExercise } from "#simulations/exercises";
import { writeWhole } from "../platform/group-gate";

interface Template extends vscode.QuickPickItem {
  /** The name of its file in `media/examples/simulations/`, or the id of a built-in simulation. */
  readonly name: string;
}

export function userLabCommands(services: FeatureServices) {
  return {
    newSimulation: (subject) => newSimulation(services, subject),
    startExercise: () => startExercise(services),
    openSimulationSource: (subject) => openSimulationSource(services, subject),
    showSimulationGuide: () => showSimulationGuide(services),
    showSimulation: (subject) => showSimulation(services, subject),
  } satisfies FeatureCommands;
}

async function newSimulation(services: FeatureServices, subject: unknown): Promise<void> {
  const args = subject as { readonly template?: unknown; readonly title?: unknown } | undefined;
  const template =
    templates().find(({ name }) => name === args?.template) ??
    (await pick(templates(), vscode.l10n.t("Select what to write")));
  const folder = template && (await labsFolder());
  if (!template || !folder) return;
  const text = await readShippedFile(services, `media/examples/simulations/${template.name}.lab.ts`);
  const title =
    template.name !== starterExample ? "" : typeof args?.title === "string" ? args.title : await askForTitle();
  if (title === undefined) return;
  const name = title === "" ? template.name : slugify(title);
  const file = vscode.Uri.joinPath(folder, `${name}.lab.ts`);
  if (isExercise(template.name) && !(await exists(file)) && !(await confirmExercise(file))) return;
  const titledText = title === "" ? text : text.replace(/title: "[^"]*"/, `title: ${JSON.stringify(title)}`);
  const progress = { location: vscode.ProgressLocation.Window, title: vscode.l10n.t("Creating the simulation…") };
  await vscode.window.withProgress(progress, () => createAndOpen(services, file, titledText));
}

/** A link can start an exercise, and its reader may not expect new files in their project. */
async function confirmExercise(file: vscode.Uri): Promise<boolean> {
  const question = vscode.l10n.t("Add this coding exercise to your workspace?");
  const detail = vscode.l10n.t(
    "You will complete one function in TypeScript. This creates {0}, and the type declarations lab-kit.d.ts beside it.",
    vscode.workspace.asRelativePath(file),
  );
  const create = vscode.l10n.t("Create Files");
  return (await vscode.window.showInformationMessage(question, { modal: true, detail }, create)) === create;
}

async function startExercise(services: FeatureServices): Promise<void> {
  const choices = exercises.map(({ id, title, paper }) => ({ name: id, label: title, description: paper }));
  const exercise = await pick(choices, vscode.l10n.t("Select an exercise"));
  if (exercise) await newSimulation(services, { template: exercise.name });
}

/** A built-in simulation's main file, and the modules that it imports, keyed by path. */
interface SimulationSource {
  readonly entry: string;
  readonly modules: Readonly<Record<string, string>>;
}

/**
 * Copies a built-in simulation into the workspace as `my-ID.lab.ts`, because the id itself is taken. Opens its
 * handlers, at the line that enforces a rule if one is named.
 */
async function openSimulationSource(services: FeatureServices, subject: unknown): Promise<void> {
  const json = await readShippedFile(services, "dist/simulation-sources.json");
  const sources = new Map(Object.entries(JSON.parse(json) as Readonly<Record<string, SimulationSource>>));
  const choices = [...sources.keys()].map((name) => ({
    name,
    label: services.library.known.find(name)?.title ?? name,
  }));
  const args = subject as { readonly lab?: unknown; readonly rule?: unknown } | undefined;
  const chosen =
    choices.find(({ name }) => name === args?.lab) ??
    (await pick(choices, vscode.l10n.t("Select a simulation to copy into the workspace")));
  const source = chosen && sources.get(chosen.name);
  const folder = source && (await labsFolder());
  if (!chosen || !source || !folder) return;
  const entry = vscode.Uri.joinPath(folder, `my-${chosen.name}.lab.ts`);
  // An existing copy may consist of other modules, which these must not be mixed with.
  if (!(await exists(entry)))
    for (const [path, text] of Object.entries(source.modules))
      await createFile(vscode.Uri.joinPath(folder, path), text);
  const handlers = vscode.Uri.joinPath(folder, chosen.name, "protocol.ts");
  const rule = typeof args?.rule === "string" && /^[\w-]+$/.test(args.rule) ? args.rule : undefined;
  const target = rule === undefined ? undefined : new RegExp(`\\brules(\\.${rule}\\b|\\["${rule}"])`);
  await createAndOpen(services, entry, source.entry, { file: (await exists(handlers)) ? handlers : entry, target });
}

/** Never overwrites an existing file. */
async function createFile(file: vscode.Uri, text: string): Promise<void> {
  if (!(await exists(file))) await writeWhole(file, text);
}

/** Opens the authors' guide in the Markdown preview. */
async function showSimulationGuide({ context }: FeatureServices): Promise<void> {
  const guide = vscode.Uri.joinPath(context.extensionUri, "dist/write-your-own-simulation.md");
  await vscode.commands.executeCommand("markdown.showPreview", guide);
}

/** The file to show, and the text to select in it. */
interface Opening {
  readonly file: vscode.Uri;
  readonly target: RegExp | undefined;
}

/** An exercise's gap is selected, so that typing replaces it. */
const todoCall = /(?<=return )todo\(.*\)(?=;)/;

/** Writes the file, unless it exists, and its type declarations, then opens its source beside its panel. */
async function createAndOpen(
  services: FeatureServices,
  file: vscode.Uri,
  text: string,
  shown: Opening = { file, target: todoCall },
): Promise<void> {
  await writeWhole(vscode.Uri.joinPath(file, "../lab-kit.d.ts"), await readShippedFile(services, "dist/lab-kit.d.ts"));
  await createFile(file, text);
  const wasOpen = vscode.window.tabGroups.all.some(({ tabs }) =>
    tabs.some(({ input }) => input instanceof vscode.TabInputText && input.uri.toString() === shown.file.toString()),
  );
  const editor = await vscode.window.showTextDocument(shown.file, { viewColumn: columnOfTexts(), preview: false });
  // The panel takes half the width, which would cut off the instructions, so turn on word wrap while the file is open.
  if (!wasOpen && vscode.workspace.getConfiguration("editor", editor.document).get("wordWrap") === "off")
    await vscode.commands.executeCommand("editor.action.toggleWordWrap");
  if (shown.target) select(editor, shown.target);
  await services.library.refresh();
  const lab = labIn(file);
  if (lab !== undefined && services.userLabs.fileOf(lab)) await services.labs.open({ lab }, { preserveFocus: true });
}

/** Selects the first match, and shows the start of its line, which the panel would otherwise push out of view. */
function select(editor: vscode.TextEditor, pattern: RegExp): void {
  const { document } = editor;
  const match = pattern.exec(document.getText());
  if (!match) return;
  const start = document.positionAt(match.index);
  const end = document.positionAt(match.index + match[0].length);
  editor.selection = new vscode.Selection(end, start);
  const line = start.with({ character: 0 });
  editor.revealRange(new vscode.Range(line, line), vscode.TextEditorRevealType.InCenterIfOutsideViewport);
}

const labIn = (file: vscode.Uri | undefined): string | undefined => /([^/]+)\.lab\.ts$/.exec(file?.path ?? "")?.[1];

/**
 * Returns the editor column that holds text editors. Opening the file in a panel's column would push the new panel into
 * a third column.
 */
const columnOfTexts = (): vscode.ViewColumn =>
  vscode.window.visibleTextEditors.find(({ viewColumn }) => viewColumn !== undefined)?.viewColumn ??
  vscode.ViewColumn.Active;

/** Opens a file's simulation beside it. */
async function showSimulation(services: FeatureServices, subject: unknown): Promise<void> {
  const uri = subject instanceof vscode.Uri ? subject : vscode.window.activeTextEditor?.document.uri;
  const name = labIn(uri);
  await services.library.refresh();
  if (name === undefined || services.userLabs.fileOf(name)?.toString() !== uri?.toString())
    throw new Error(
      vscode.l10n.t(
        "Simulations are files such as “raft.lab.ts” in the workspace's folder “labs”, or beside a guide.md.",
      ),
    );
  await services.labs.open({ lab: name });
}

const templates = (): readonly Template[] => [
  {
    name: starterExample,
    label: vscode.l10n.t("New protocol"),
    detail: vscode.l10n.t("Begins as a two-phase commit that you can change step by step"),
  },
  ...paperExamples.map(({ id, title, description }) => ({ name: id, label: title, detail: description })),
  ...exercises.map(({ id, title, paper }) => ({
    name: id,
    label: vscode.l10n.t("Exercise: {0}", title),
    description: paper,
  })),
];

const pick = (choices: readonly Template[], title: string): Thenable<Template | undefined> =>
  vscode.window.showQuickPick(choices, {
    title,
    matchOnDescription: true,
  });

async function askForTitle(): Promise<string | undefined> {
  const title = await vscode.window.showInputBox({
    title: vscode.l10n.t("Enter a name for the simulation"),
    prompt: vscode.l10n.t("For example “Leader election on a ring”"),
    ignoreFocusOut: true,
    validateInput: (text) => (slugify(text) === "" ? vscode.l10n.t("Enter a name.") : undefined),
  });
  return title?.trim();
}

const labsFolder = (): Promise<vscode.Uri | undefined> =>
  pickWritableFolder("labs", vscode.l10n.t("Open a folder first. Simulations are saved in its subfolder “labs”."));

const readShippedFile = ({ context }: FeatureServices, path: string): Promise<string> =>
  readText(vscode.Uri.joinPath(context.extensionUri, path));
