// A season that is saved outside the open folder takes its PDFs along.
import { expect, it, vi } from "vitest";
import * as vscode from "vscode";
import { copyPlannedPdfs } from "#programs/host/panels/planner/planned-pdfs";
import { readPastedPapers } from "#reading/importer/pasted-papers";
import { editPlan } from "#reading/planner/edit-plan";
import { emptyPlan } from "#reading/planner/plan";

const [copy, remove] = vi.hoisted(() => [vi.fn(), vi.fn()]);

vi.mock("vscode", () => ({
  Uri: { file: String, joinPath: (...parts: string[]) => parts.join("/") },
  workspace: {
    workspaceFolders: [{ uri: "other" }, { uri: "open" }],
    fs: {
      copy,
      delete: remove,
      stat: async (path: string) =>
        ["open/papers/a.pdf", "open/b.pdf", "group/b.pdf", "staging/c.pdf"].find((each) => each === path),
    },
  },
}));

it("copies the PDFs that the group's folder lacks, and overwrites none", async () => {
  const papers = readPastedPapers("papers\\a.pdf\nb.pdf\nc.pdf\nmissing.pdf", []);
  await copyPlannedPdfs(
    vscode.Uri.file("group"),
    editPlan(emptyPlan("2027-01-14", "UTC"), { kind: "add", papers }),
    vscode.Uri.file("staging"),
  );
  expect(copy.mock.calls).toEqual([
    ["open/papers/a.pdf", "group/papers/a.pdf"],
    ["staging/c.pdf", "group/c.pdf"],
  ]);
  expect(remove.mock.calls).toEqual([["staging/c.pdf"]]);
});
