// A season that is saved outside the open folder takes its PDFs along.
import { expect, it, vi } from "vitest";
import { copyPlannedPdfs } from "#programs/host/panels/planner/planned-pdfs";
import { readPastedPapers } from "#reading/importer/pasted-papers";
import { editPlan } from "#reading/planner/edit-plan";
import { emptyPlan } from "#reading/planner/plan";
import { Uri } from "#test/support/stand-in/basics";
import { world } from "#test/support/stand-in/vscode";
import { uriOf } from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("copies the PDFs that the group's folder lacks, and overwrites none", async () => {
  world.folder = Uri.file("/open");
  for (const path of ["/open/papers/a.pdf", "/open/b.pdf", "/group/b.pdf", "/staging/c.pdf"])
    world.disk.put(path, path);
  const papers = readPastedPapers("papers\\a.pdf\nb.pdf\nc.pdf\nmissing.pdf", []);
  await copyPlannedPdfs(
    uriOf("/group"),
    editPlan(emptyPlan("2027-01-14", "UTC"), { kind: "add", papers }),
    uriOf("/staging"),
  );
  expect(world.disk.allTextsUnder("")).toEqual({
    "open/papers/a.pdf": "/open/papers/a.pdf",
    "open/b.pdf": "/open/b.pdf",
    "group/papers/a.pdf": "/open/papers/a.pdf",
    "group/b.pdf": "/group/b.pdf",
    "group/c.pdf": "/staging/c.pdf",
  });
});
