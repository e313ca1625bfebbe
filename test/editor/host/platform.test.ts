// The features that depend most on the operating system: renames, permissions and child processes.
import { chmodSync, mkdirSync, renameSync, statSync } from "node:fs";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import * as vscode from "vscode";
import { mcpServerCommand } from "#programs/host/platform/mcp-command";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { ledger } from "#test/support/papers/ledger";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { assert, assertEqual } from "./assert";
import { addNote, closeAll, eventually, inWorkspace, shippedSession, theExtension, theReader } from "./the-reader";

/** Lists the results of the calls in which a stand-in is likeliest to differ from the editor. */
async function probe(fs: vscode.FileSystem, uris: typeof vscode.Uri, folder: string): Promise<string> {
  const at = (name: string): vscode.Uri => uris.file(`${folder}/${name}`);
  const outcome = (call: Thenable<unknown>) =>
    call.then(
      () => "done",
      ({ code }: vscode.FileSystemError) => code,
    );
  for (const name of ["README", "v1.2/a.pdf"]) await fs.writeFile(at(name), Uint8Array.of(104, 105));
  const { mtime } = await fs.stat(at("README"));
  await fs.rename(at("README"), at("LICENCE"));
  const file = uris.file("/spring (club)/a&b, c#1?é%.pdf");
  const link = uris.parse("https://example.org/a%20b?x=1&y=2#page=3");
  return JSON.stringify([
    String(await fs.readFile(at("LICENCE"))),
    (await fs.stat(at("LICENCE"))).mtime === mtime,
    (await fs.readDirectory(uris.file(folder))).toSorted(([one], [other]) => one.localeCompare(other)),
    await outcome(fs.readFile(at("README"))),
    await outcome(fs.copy(at("LICENCE"), at("v1.2/a.pdf"))),
    await outcome(fs.rename(at("LICENCE"), at("v1.2/a.pdf"))),
    [file, link].map((uri) => [uri.toString(), uri.toString(true), uris.parse(uri.toString()).path, uri.fragment]),
  ]);
}

describe("on this platform", () => {
  afterEach(closeAll);

  it("the editor opens a PDF in the reader only on request", async () => {
    const file = inWorkspace("chart.pdf");
    await vscode.workspace.fs.writeFile(file, ledger("A Chart That a Script Has Made"));
    const isInReader = (): boolean | undefined => {
      const tab = vscode.window.tabGroups.activeTabGroup.activeTab;
      return tab && tab.input instanceof vscode.TabInputCustom && tab.input.viewType === "idsrg.paper";
    };
    // With the editor's own viewer, the command may not return until the tab has closed.
    void vscode.commands.executeCommand("vscode.open", file);
    assertEqual(await eventually("its tab", isInReader), false, "the reader shows it");
    await vscode.commands.executeCommand("idsrg.readPdf", file);
    await eventually("the reader", () => isInReader() || undefined);
  });

  it("a PDF's page reads its title, and its tab and its link follow a rename", async () => {
    const { library, paperFiles } = await theReader();
    const title = "Keeping a Ledger on Every Platform";
    await vscode.workspace.fs.writeFile(inWorkspace("inbox/a.pdf"), ledger(title));
    await vscode.commands.executeCommand("idsrg.readPdf", inWorkspace("inbox/a.pdf"));
    const paper = await eventually("its title", async () =>
      (await library.standalone()).find((entry) => entry.session.title === title),
    );
    const edit = new vscode.WorkspaceEdit();
    edit.renameFile(inWorkspace("inbox"), inWorkspace("read"));
    await vscode.workspace.applyEdit(edit);
    await eventually("only the reader, on the new name", () => {
      const [input, ...others] = vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs.map((tab) => tab.input));
      const isReader = input instanceof vscode.TabInputCustom && input.uri.path.endsWith("/read/a.pdf");
      return (isReader && others.length === 0) || undefined;
    });
    await eventually(
      "its new link",
      async () => (await paperFiles.attachedFiles(paper)).get("a")?.path.endsWith("/read/a.pdf") || undefined,
    );
  });

  it("an imported PDF that is moved and renamed outside the editor opens with its notes", async () => {
    const { library, paperFiles, notes, sessions } = await theReader();
    const title = "Moving a Ledger Between Folders";
    const before = inWorkspace("imports/ledger.pdf");
    const after = inWorkspace("shelf/renamed.pdf");
    await vscode.workspace.fs.writeFile(before, ledger(title));
    await vscode.commands.executeCommand("idsrg.importPapers", inWorkspace("imports"));
    const paper = (await library.standalone()).find((entry) => entry.session.title === title);
    assert(paper !== undefined, "the paper was not imported");
    await addNote(notes, paper, "Before the move");
    mkdirSync(inWorkspace("shelf").fsPath);
    renameSync(before.fsPath, after.fsPath);
    assertEqual((await paperFiles.find(paper, paper.session.id))?.path, after.path, "its file, from the sidebar");

    const last = inWorkspace("renamed again.pdf");
    renameSync(after.fsPath, last.fsPath);
    await vscode.commands.executeCommand("idsrg.readPdf", last);
    const shown = await eventually("its tab", () => sessions.panelsOn(last)[0]?.entry);
    assertEqual(shown.uri, paper.uri, "the paper that the file opens as");
    const bodies = (await new GatheredNotes(notes, library).all(shown)).map(({ body }) => body);
    assertEqual(bodies.join(), "Before the move", "its notes");
  });

  it("the stand-in for the editor returns what the editor does", async () => {
    const folder = inWorkspace("stand-in").path;
    const real = await probe(vscode.workspace.fs, vscode.Uri, folder);
    assertEqual(await probe(fake(new MemoryDisk()), fake(Uri), folder), real, "the stand-in's results");
  });

  it("a notes file keeps its permissions", async () => {
    const { notes } = await theReader();
    const guide = await shippedSession(6);
    await addNote(notes, guide, "First");
    const { fsPath } = notes.index.destinationOf(guide).markdown;
    chmodSync(fsPath, 0o444);
    const refusal = await addNote(notes, guide, "Second").then(() => "", String);
    const { mode } = statSync(fsPath);
    chmodSync(fsPath, 0o644);
    // The superuser may write to any file.
    if (process.getuid?.() !== 0) assert(refusal.includes("is read-only"), `refused: ${refusal}`);
    assertEqual(mode & 0o777, 0o444, "its mode");
  });

  it("the MCP server checks a simulation file, in an isolated process", async () => {
    const { extensionUri } = theExtension();
    const file = vscode.Uri.joinPath(extensionUri, "media/examples/simulations/two-phase-commit.lab.ts").fsPath;
    const client = new Client({ name: "test", version: "1" });
    await client.connect(new StdioClientTransport(mcpServerCommand(extensionUri)));
    try {
      const { content, isError = false } = await client.callTool({
        name: "check_file",
        arguments: { file, rule: "promise" },
      });
      const answer = JSON.stringify(content);
      assertEqual(isError, false, answer);
      assert(answer.includes("One node committed the transaction, and another aborted it."), answer);
    } finally {
      await client.close();
    }
  });
});
