// A group annotates a paper that has no guide, and leads a meeting on the remarks.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { guideExamplePath } from "#simulations/examples";
import { eventually } from "#test/e2e/panels";
import { projectRoot } from "#test/editor/paths";
import { step } from "#test/editor/step";
import { ferryPdf, ferryTitle } from "#test/support/papers/ferry";
import { sessionOnFerry } from "#test/support/papers/ferry-folder";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { besideText, line, textIsRead } from "../paper-parts";
import { openWorkspace } from "./workspace";

const guide = `---
id: ferry
title: Ferry
short: Ferry
drafted: assistant
readings: [{ id: paper, role: primary, kind: paper, title: "${ferryTitle}", authors: [], remarks: remarks/ferry.md }]
---
`;

const remarks = `## §2.1 Sealing

> [Why check the lock?](lab:percolator/slow#aborted)

> [A sealed segment never accepts](rule:percolator/stillLocked "It refuses / It accepts / The money is counted twice.")

Somebody may have erased it.
`;

const privateRemark = "> [Why twelve seconds?](lab:none)\n\n> A lease lasts twelve seconds\n\nA SECRET doubt.\n";

const lab = readFileSync(join(projectRoot, guideExamplePath, "percolator.lab.ts"), "utf8")
  .replace(/Large-scale Incremental[^"”]*/, ferryTitle)
  .replace(/phrase: "must check that it still holds".*\}/, 'phrase: "A sealed segment never accepts" }');

const ruleTitle = /stillLocked: \{\s*title: "(.*)"/.exec(lab)![1]!;

const club = { "sessions/club/7.md": sessionOnFerry(", file: ferry.pdf"), "sessions/club/ferry.pdf": ferryPdf() };
const options = { guides: "none", viewport: { width: 1018, height: 678 } } as const;

test("remarks and their switches appear in an open paper, and then in its meeting", async () => {
  const { window, write } = await openWorkspace(club, options);
  const { page } = await window.openSession("night");
  const offer = besideText(page).getByRole("button", { name: "Explain this paper" });
  await page.getByRole("link", { name: "Read the paper" }).click();
  await textIsRead(page);
  await offer.waitFor();

  await step("the assistant saves its files", async () => {
    write("sessions/ferry/guide.md", guide);
    write("sessions/ferry/members-only/remarks/ferry.md", privateRemark);
    write("sessions/ferry/remarks/ferry.md", remarks);
    await page.locator(".remark-bar").waitFor({ state: "attached" });
    write("sessions/ferry/percolator.lab.ts", lab);
    await eventually(() => page.locator(".rule-switch").count()).toBe(1);
    expect(await offer.count()).toBe(0);
  });

  await step("the remark is a stop, at which the rule can be broken", async () => {
    await window.run("idsrg.discuss");
    const meeting = page.getByRole("region", { name: "Meeting" });
    await meeting.getByRole("button", { name: /^A rule to break/ }).waitFor();
    expect(await meeting.innerText()).not.toContain("twelve seconds?");
    await meeting.getByRole("button", { name: /^A rule to break/ }).click();
    await meeting.getByRole("button", { name: /^Reveal/ }).click();
    await meeting.getByText("Somebody may have erased it.").waitFor();
    await meeting.getByText("Drafted by an assistant").waitFor();
    await meeting.getByRole("button", { name: /^Break the rule/ }).click();
    await meeting.getByText("The money is counted twice.").waitFor();
    await meeting.getByText("Without it").first().waitFor();
    await meeting.getByRole("status", { name: "Answer" }).getByText(ruleTitle).waitFor();
  });
});

test("a session with remarks and no article opens on the paper", async () => {
  const folder = { "sessions/ferry/guide.md": guide, "sessions/ferry/remarks/ferry.md": remarks };
  const { window } = await openWorkspace({ ...club, ...folder, "sessions/ferry/percolator.lab.ts": lab }, options);
  await window.run("idsrg.open", { session: "night" });
  const page = (await window.frameWith(".read-paper")).page();
  await textIsRead(page);
  expect(await page.getByText("minute guide").count()).toBe(0);
});

test("Open Remarks leads to the first remark in the reader's own tab, and only that remark is labelled", async () => {
  const session = club["sessions/club/7.md"].replace("title: ferry", `title: "${ferryTitle}"`);
  const { window, editor, write } = await openWorkspace({ ...club, "sessions/club/7.md": session }, options);
  const { page } = await window.openSession("night");
  await page.getByRole("link", { name: "Read the paper" }).click();
  await textIsRead(page);
  const choose = choosing(["Use Another Assistant", "Share Paper", "Open Remarks"]);
  world.answer = async (labels, prompt) => {
    if (labels.includes("Open Remarks")) await page.locator(".remark-bar").first().waitFor({ state: "attached" });
    return choose(labels, prompt);
  };
  world.clipboard = "Mine";
  await window.run("idsrg.annotatePaper", { session: "night" });
  await eventually(() => world.messages.join()).toContain("Send this request");
  // Neither the clipboard nor an unsent message in the chat is overwritten.
  expect([world.clipboard, window.executed.filter((id) => id.includes("chat"))]).toEqual(["Mine", []]);

  write("sessions/ferry/remarks/ferry.md", remarks.replace(/lab:percolator[^)]*/, "lab:none"));
  write("sessions/ferry/guide.md", guide);
  await besideText(page).getByText("Somebody may have erased it.").first().waitFor();
  await besideText(page).getByText("Drafted by an assistant").waitFor();
  await editor.settled();
  expect(window.tabs).toHaveLength(1);

  await step("a correction appears when it is saved", async () => {
    const corrected = remarks.replace(/lab:percolator[^)]*/, "lab:none").replace("erased it", "rubbed it out");
    write("sessions/ferry/remarks/ferry.md", corrected);
    await besideText(page).getByText("Somebody may have rubbed it out.").first().waitFor();
  });

  await page.locator(".path-bar").getByRole("button", { name: "Discussion" }).click();
  await page.getByRole("heading", { name: "Check yourself" }).waitFor();
  expect(await page.getByText("Drafted by an assistant").filter({ visible: true }).count()).toBe(0);
});

test("the selection's toolbar goes when the reader leaves the paper", async () => {
  const { window } = await openWorkspace(club, options);
  const { page } = await window.openSession("night");
  await page.getByRole("link", { name: "Read the paper" }).click();
  await textIsRead(page);
  await line(page, "We believe").dblclick();
  const toolbar = page.getByRole("toolbar", { name: "Selection" });
  await toolbar.waitFor();
  await page.locator(".path-track button").first().click();
  await toolbar.waitFor({ state: "hidden" });
});
