// Downloading papers, and opening their panels.
import * as vscode from "vscode";
import { describeDownloadError } from "../../src/host/library/download/download-messages";
import { DownloadError } from "../../src/host/library/download/fetch-file";
import { assert, assertEqual } from "./assert";
import { closeAll, eventually, panels, shippedSession, theReader, workspaceFolder, write } from "./the-reader";

const saidOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => "",
    (error: Error) => error.message,
  );

describe("a failed download", () => {
  it("is explained", () => {
    const link = "https://papers.example/island.pdf";
    const cases = [
      [new DownloadError("web page", link), "leads to a web page"],
      [new DownloadError("status", link, 403), "(status 403)"],
      [new DownloadError("status", link, 404), "link is dead"],
      [new DownloadError("status", link, 429), "Try again in a few minutes"],
      [new DownloadError("redirect loop", link), "only sends the file to a browser"],
      [new DownloadError("unreachable", link), "Could not connect to papers.example"],
      [new DownloadError("timeout", link), "papers.example stopped responding"],
      [new DownloadError("interrupted", link), "connection was lost"],
    ] as const;
    for (const [error, says] of cases) {
      const said = describeDownloadError(error);
      assert(said.includes(says), `expected “${says}” in “${said}”`);
    }
  });
});

describe("a paper's panel", () => {
  beforeEach(closeAll);
  after(closeAll);

  it("is its session's, and opens once, under a policy that blocks network access", async () => {
    const { papers } = await theReader();
    const entry = await shippedSession(2);
    await papers.open(entry, "lamport-parliament", { place: "§2.3" });
    await papers.open(entry, "lamport-parliament");
    await eventually("one paper", () => (panels("idsrg.reader").length === 1 ? true : undefined));
    const html = (await theReader()).sessions.panelOf(entry.uri)?.webview.html ?? "";
    assert(
      html.includes("default-src 'none'") && !html.includes("connect-src") && !html.includes("'unsafe-eval'"),
      "its policy",
    );
    (await theReader()).sessions.changePath(entry, (path) => ({ ...path, isOpen: false, at: undefined }));
  });

  it("is replaced by an editor if the attached file is not a PDF", async () => {
    const { papers, paperFiles } = await theReader();
    const entry = await shippedSession(3);
    const reading = entry.session.readings.find(({ kind }) => kind === "paper")?.id ?? "";
    const file = vscode.Uri.joinPath(workspaceFolder(), "my-copy.txt");
    await write(file, "A copy of the text alone.");
    await paperFiles.attach(entry, reading, file);
    await papers.open(entry, reading);
    await eventually("the text", () =>
      vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === file.toString()),
    );
    assertEqual(panels("idsrg.reader").length, 0, "panels");
    await paperFiles.attach(entry, reading, undefined);
    await vscode.workspace.fs.delete(file);
  });

  it("is refused for an unknown reading", async () => {
    const { papers } = await theReader();
    const said = await saidOf(papers.open(await shippedSession(2), "nothing"));
    assertEqual(said, vscode.l10n.t("Reading “{0}” not found in this session.", "nothing"), "what is said");
  });
});
