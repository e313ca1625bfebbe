// A page's links run only the commands that the page was given, and only while it is shown.
import { expect, it, onTestFinished, vi } from "vitest";
import type * as vscode from "vscode";
import { showWithCommandLinks } from "#programs/host/platform/command-links";
import { commandLink } from "#programs/host/platform/webview-html";
import { fake } from "#test/support/stand-in/fake";
import { commands, EventEmitter } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

function openPage() {
  const run = vi.spyOn(commands, "executeCommand").mockResolvedValue(undefined);
  onTestFinished(() => run.mockRestore());
  const posted = new EventEmitter<unknown>();
  const webview = fake<vscode.Webview>({ html: "", onDidReceiveMessage: posted.event });
  showWithCommandLinks(fake<vscode.WebviewPanel>({ webview }), "the page", ["idsrg.open"]);
  return { webview, posted, calls: run.mock.calls };
}

it("runs an allowed command with its parameters, and ignores everything else", () => {
  const { posted, calls } = openPage();
  const subject = { session: "file:///club/a%20b/1.md?" };
  for (const message of [
    commandLink("workbench.action.quit"),
    { kind: "reload" },
    commandLink("idsrg.open", [subject]),
  ])
    posted.fire(message);
  expect(calls).toEqual([["idsrg.open", subject]]);
});

it("runs nothing for a later page in the same panel", () => {
  const { webview, posted, calls } = openPage();
  webview.html = "a simulation from the workspace";
  posted.fire(commandLink("idsrg.open"));
  expect(calls).toEqual([]);
});
