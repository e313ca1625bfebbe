// The temporary page that typesets articles reports its crashes to the log.
import { expect, it, vi } from "vitest";
import { withTypesetter } from "#programs/host/panels/identify-pdfs";
import type { PanelResources } from "#programs/host/platform/panel-resources";
import { fake } from "#test/support/stand-in/fake";
import { CancellationError, world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("logs an uncaught error in the page", async () => {
  const [onDidReceiveMessage, onDidDispose, warn] = [vi.fn(), vi.fn(), vi.fn()];
  const panel = { webview: { onDidReceiveMessage }, onDidChangeViewState: vi.fn(), onDidDispose, dispose: vi.fn() };
  vi.spyOn(world, "createPanel").mockReturnValueOnce(panel);
  const resources = { options: vi.fn(), fill: vi.fn(), log: { warn } } as unknown as PanelResources;
  const finished = withTypesetter(resources, (typesetter) => typesetter("typesetArticles", fake({})));
  await onDidReceiveMessage.mock.lastCall![0]({ kind: "crash", trace: "no fonts" });
  for (const [listener] of onDidDispose.mock.calls) listener();
  await expect(finished).rejects.toBeInstanceOf(CancellationError);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("no fonts"));
});
