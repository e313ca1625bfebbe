// A session in the workspace, from its file to its page: watchers, diagnostics, writing aids, its row and its panels.
import * as vscode from "vscode";
import { assert, assertEqual } from "./assert";
import {
  closeAll,
  eventually,
  inWorkspace,
  panels,
  problemsOf,
  theReader,
  typed,
  watchedFolder,
  write,
} from "./the-reader";

const sessionText = (number: number): string => `---
id: t${number}
number: ${number}
title: "Trial"
meeting: 2026-01-08T18:00:00Z
readings:
  - { id: r, role: primary, kind: paper, title: On trials, authors: [] }
---

## The idea

Words.

\`\`\`lab
lab: paxos
scenario: two-presidents
caption: Two presidents.
\`\`\`
`;
const readingLine = 6;
const fenceLine = 13;

const fileOf = (number: number): vscode.Uri => inWorkspace(`sessions/trial/${number}-trial.md`);
const problemOn = (line: number) => problemsOf(fileOf(1), (all) => all.find(({ range }) => range.start.line === line));
const noProblem = () => problemsOf(fileOf(1), (all) => all.length === 0 || undefined);
const execute = <T>(...args: Parameters<typeof vscode.commands.executeCommand>): Thenable<T> =>
  vscode.commands.executeCommand<T>(...args);

async function seasonRow() {
  const rows = await (await theReader()).sessionsTree.getChildren();
  return rows.find((row) => row.kind === "season" && row.season.name === "trial");
}

async function create(...numbers: readonly number[]): Promise<void> {
  for (const number of numbers) await write(fileOf(number), sessionText(number));
  await (await theReader()).library.refresh();
}

describe("a workspace session", () => {
  before(async () => {
    await (await theReader()).library.catalogue();
    await watchedFolder("sessions", "trial");
  });
  afterEach(closeAll);
  after(() => vscode.workspace.fs.delete(inWorkspace("sessions"), { recursive: true }));

  it("is listed while its file exists, with a diagnostic while that has an error", async () => {
    await write(fileOf(1), sessionText(1).replace("primary", "favourite"));
    assertEqual((await problemOn(readingLine)).severity, vscode.DiagnosticSeverity.Error, "the severity");
    await eventually("its season's row", seasonRow);
    await write(fileOf(1), sessionText(1));
    await noProblem();
    await vscode.workspace.fs.delete(fileOf(1));
    await eventually("the season to go", async () => !(await seasonRow()) || undefined);
  });

  it("is validated while typing, with a quick fix, completions and a code lens", async () => {
    await create(1);
    const editor = await vscode.window.showTextDocument(fileOf(1));
    const { uri, lineCount: line } = editor.document;
    await typed(editor, (edit) => edit.insert(new vscode.Position(line - 1, 0), "\n[Run](lab:paxso)\n"));
    const { range } = await problemOn(line);
    const actions = await execute<vscode.CodeAction[]>("vscode.executeCodeActionProvider", uri, range);
    const fix = actions.find(({ title }) => title === "Change to “lab:paxos”")?.edit;
    assert(fix !== undefined, `there is a fix among ${actions.map(({ title }) => title).join(", ")}`);
    await vscode.workspace.applyEdit(fix);
    assertEqual(editor.document.lineAt(line).text, "[Run](lab:paxos)", "the link");
    await noProblem();
    const inLink = new vscode.Position(line, "[Run](lab:".length);
    const { items } = await execute<vscode.CompletionList>("vscode.executeCompletionItemProvider", uri, inLink, ":");
    assert(
      items.some(({ label }) => label === "clocks"),
      "simulations are offered",
    );
    const lenses = await execute<vscode.CodeLens[]>("vscode.executeCodeLensProvider", uri, 9);
    const found = lenses.map((lens) => [lens.range.start.line, lens.command?.command]);
    assertEqual(found, [[fenceLine, "idsrg.openRunInText"]], "the lenses");
    await execute("workbench.action.revertAndCloseActiveEditor");
  });

  it("gets a placeholder question, which is selected, beside a preview that follows the typing", async () => {
    const { sessions, library } = await theReader();
    const session = fileOf(1).toString();
    await create(1);
    await execute("idsrg.addQuestion", { session });
    const editor = vscode.window.activeTextEditor!;
    assertEqual(editor.document.getText(editor.selection), "Write your question here.", "the selection");
    const entry = await library.session(session);
    assertEqual([entry?.session.points.length, entry?.problems], [1, []], "its questions and problems");
    await execute("idsrg.preview");
    await eventually("a preview beside it", () => sessions.panelOf(session)?.viewColumn === 2 || undefined);
    await typed(editor, (edit) => edit.insert(new vscode.Position(3, 8), "New "));
    await eventually("the new title", () => sessions.panelOf(session)?.title === "1. New Trial" || undefined);
    await vscode.window.showTextDocument(editor.document, editor.viewColumn);
    await execute("workbench.action.revertAndCloseActiveEditor");
  });

  it("opens from its row, draws its figure, and keeps its column when a simulation runs beside it", async () => {
    const { sessionsTree, sessions, labs, progress, paperProgress } = await theReader();
    await create(1, 2);
    const rows = (await sessionsTree.getChildren(await seasonRow())).filter((row) => row.kind === "session");
    const { command } = sessionsTree.getTreeItem(rows[0]!);
    // A refresh of the tree would discard a command's arguments.
    assert(command !== undefined && command.arguments === undefined, "the row's command has arguments");
    paperProgress.refresh();
    await execute(command.command);
    assertEqual(sessions.current?.session.id, "t1", "the session");
    const pictures = await sessions.pictures(rows[0]!.entry);
    assert(pictures.length === 1 && pictures[0]!.svg.includes('class="scene"'), "the page drew its figure");

    await labs.open({ lab: "paxos", scenario: "two-presidents", moment: "second-ballot" });
    await eventually("the page to report its run", () => progress.lab?.scenario === "two-presidents" || undefined);
    assert(sessions.currentPanel?.hasSimulation === true, "the simulation is beside the text");
    // Neither a simulation nor the next session splits the editor.
    sessions.open(rows[1]!.entry);
    await eventually("the second session", () => panels("idsrg.reader")[1]);
    const columns = [...panels("idsrg.reader"), ...panels("idsrg.lab")].map(({ group }) => group.viewColumn);
    assertEqual(columns, [1, 1], "the columns");
  });
});
