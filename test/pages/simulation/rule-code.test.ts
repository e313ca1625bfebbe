// “In code”, from the built excerpts to the copy in the workspace.
import { expect, test } from "vitest";
import { eventually, sidePanel } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { startEditor } from "../joined";

test("a rule shows its lines, with its condition marked, and opens a copy", async () => {
  const editor = await startEditor({
    folder: "/club",
    files: { "/club/README.md": "" },
    viewport: { width: 1392, height: 800 },
  });
  const window = await editor.openWindow();
  await window.act(({ labs }) => labs.open({ lab: "raft", scenario: "one-command" }, { source: { kind: "tab" } }));
  const { page } = window;
  await sidePanel(page.mainFrame(), "Rules");
  const rule = page.locator('[data-rule="oneVote"]');
  await rule.getByText("One vote per term").click();
  await rule.getByText("In code").click();
  expect(await rule.locator("pre mark").allTextContents()).toEqual(["here.rules.oneVote"]);
  expect(await rule.locator("pre").innerText()).toContain("if (here.rules.oneVote && votedFor !== null");
  await takePicture(page, "rule in code");

  await rule.getByRole("button", { name: "Show in context" }).click();
  expect(await rule.locator("pre").innerText()).toContain("function vote(");
  await rule.getByRole("button", { name: "The whole algorithm" }).click();
  expect(await rule.locator(".code-call").allTextContents()).toContain("advanceCommitIndex");

  await rule.getByRole("button", { name: /Edit a copy/ }).click();
  await eventually(() => Object.keys(editor.disk.textsUnder("/club/labs"))).toContain("my-raft.lab.ts");
});
