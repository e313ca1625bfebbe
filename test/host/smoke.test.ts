// The features that depend most on the platform. With the activation tests, this is the smoke test on Windows and
// macOS. Each test waits for something that only a running page or process can report.
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import * as vscode from "vscode";
import { mcpServerCommand } from "../../src/host/platform/mcp-command";
import { ledger } from "../papers/ledger";
import { assert, assertEqual } from "./assert";
import { closeAll, eventually, shippedSession, theExtension, theReader, workspaceFolder } from "./the-reader";

describe("smoke", () => {
  afterEach(closeAll);

  it("opens a session, whose page draws its figures", async () => {
    const entry = await shippedSession(2);
    const pictures = await (await theReader()).sessions.pictures(entry);
    assert(pictures.length > 0 && pictures.every(({ svg }) => svg.includes("<svg")), "the page drew no figures");
  });

  it("opens a simulation, whose page runs to a key step", async () => {
    const { labs, progress } = await theReader();
    await labs.open({ lab: "paxos", scenario: "two-presidents", moment: "second-ballot" });
    await eventually("the page to report its run", () =>
      JSON.stringify(progress.lab ?? null).includes("two-presidents") ? true : undefined,
    );
  });

  it("opens a PDF, whose page reads its title", async () => {
    const { library, standalonePapers } = await theReader();
    const [file, title] = [vscode.Uri.joinPath(workspaceFolder(), "smoke.pdf"), "Keeping a Ledger on Every Platform"];
    await vscode.workspace.fs.writeFile(file, ledger(title));
    await vscode.commands.executeCommand("idsrg.readPdf", file);
    const paper = await eventually("its title", async () =>
      (await library.standalone()).find((entry) => entry.session.title === title),
    );
    await closeAll();
    await standalonePapers.remove(paper.pdf!, false);
    await vscode.workspace.fs.delete(file);
  });

  it("checks a simulation file through the MCP server, in an isolated process", async () => {
    const { extensionUri } = theExtension();
    const file = vscode.Uri.joinPath(extensionUri, "media/examples/simulations/two-phase-commit.lab.ts").fsPath;
    const client = new Client({ name: "smoke", version: "1" });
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
