// Start here opens whatever has become of the reader's PDFs.
import { expect, it, onTestFinished, vi } from "vitest";
import { workspace } from "#test/support/stand-in/vscode";
import { uriOf } from "#test/support/stand-in/window";
import { offer, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("opens without searching the workspace for a missing PDF", async () => {
  const { services, disk, screen } = await openClub();
  await services.paperFiles.attach((await services.library.session("spring/s1"))!, "boats", uriOf(offer));
  disk.remove(offer);
  const search = vi.spyOn(workspace, "findFiles").mockRejectedValue(new Error("spawn rg ENOENT"));
  onTestFinished(() => search.mockRestore());
  // The quick build draws no posters.
  vi.spyOn(services.resources, "posters").mockResolvedValue({});
  await services.run("idsrg.startHere", undefined);
  expect([screen.tabs.map(({ title }) => title), search.mock.calls]).toEqual([["Start here"], []]);
});
