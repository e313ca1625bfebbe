// A user's simulation and saved run in the editor: compiled on each save, and opened by file name.
import * as vscode from "vscode";
import { assertEqual } from "./assert";
import {
  closeAll,
  eventually,
  inWorkspace,
  problemsOf,
  read,
  theExtension,
  theReader,
  typed,
  write,
} from "./the-reader";

describe("a workspace simulation", () => {
  after(async () => {
    await closeAll();
    await vscode.workspace.fs.delete(inWorkspace("labs"), { recursive: true });
    await (await theReader()).library.refresh();
  });

  it("has a diagnostic on the line of a syntax error until it is fixed", async () => {
    const { library } = await theReader();
    const uri = inWorkspace("labs/ring.lab.ts");
    const template = "media/examples/simulations/two-phase-commit.lab.ts";
    const text = await read(vscode.Uri.joinPath(theExtension().extensionUri, template));
    await write(uri, text);
    await library.refresh();
    await library.userLabs.codeOf("ring");
    const events: string[] = [];
    const listening = vscode.Disposable.from(
      library.userLabs.onDidFail(({ lab }) => events.push(`${lab} fails`)),
      library.userLabs.onDidChange(({ lab }) => events.push(`${lab} runs`)),
    );
    const editor = await vscode.window.showTextDocument(uri);
    const line = text.split("\n").findIndex((each) => each.includes("smallest:"));
    await typed(editor, (edit) => edit.insert(new vscode.Position(line, 0), "  faults { },\n"));
    await editor.document.save();
    assertEqual(
      (await problemsOf(uri, ([problem]) => (problem?.source === "IDSRG" ? problem : undefined))).range.start.line,
      line,
      "its line",
    );
    await typed(editor, (edit) => edit.delete(new vscode.Range(line, 0, line + 1, 0)));
    await editor.document.save();
    await problemsOf(uri, (problems) => (problems.some(({ source }) => source === "IDSRG") ? undefined : true));
    // The panel must be notified of the recovery, even though the source equals the last version that compiled.
    // On a busy machine, the watcher's report of the new file may come first.
    await eventually("word that it runs again", () => /ring fails(,ring runs)+$/.test(events.join()) || undefined);
    listening.dispose();
  });
});

describe("a saved run", () => {
  after(closeAll);

  it("opens in its custom editor, and can be reopened as text", async () => {
    const uri = inWorkspace("broken.labrun.json");
    await write(uri, "{");
    await vscode.commands.executeCommand("vscode.open", uri);
    await eventually("the custom editor", () => {
      const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
      return (input instanceof vscode.TabInputCustom && input.viewType === "idsrg.run") || undefined;
    });
    await vscode.commands.executeCommand("idsrg.openRunAsText", uri.toString());
    await eventually(
      "the text",
      () => String(vscode.window.activeTextEditor?.document.uri) === String(uri) || undefined,
    );
  });
});
