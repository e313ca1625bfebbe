// The sidebar shows each paper's progress, so it must not outlive a change to it.
import { expect, it, vi } from "vitest";
import { openClub } from "./club";

vi.mock("vscode", () => import("../../stand-in/vscode"));

it("refreshes the sessions tree when progress changes", async () => {
  const { services, settle } = await openClub();
  await services.sessionsTree.getChildren();
  await settle();
  const refreshed = vi.fn();
  services.sessionsTree.onDidChangeTreeData(refreshed);
  services.paperProgress.refresh();
  expect(refreshed).toHaveBeenCalled();
});
