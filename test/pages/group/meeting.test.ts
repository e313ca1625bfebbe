// Leading a meeting from the keyboard, on a paper without a guide.
import { expect, test } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import type { Note } from "#programs/wire/reader";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { slipway } from "#test/support/papers/slipway";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { findings } from "../findings";
import { openSession, sessionFrom } from "../session-page";

const source = `---
id: own
number: 1
title: Slipway
meeting: 2099-05-01
groups: [{ id: members, title: Members }, { id: ours, title: Ours }]
readings:
  - { id: slipway, role: primary, kind: paper, title: "Slipway: Moving Shards Without Pausing Writes", authors: [Nobody] }
---

## Discussion

::: point own.members.1 by="Mei"
What if the seal is lost?

> Each shard is a Raft group \\[2\\], so the seal is just one more entry in its log.
:::

::: point own.ours.1
What can go wrong with an empty disk?

It can vote twice.

*What about your backups?*

[Try it](lab:raft/disk-lost#3 "wait; until: two-leaders")
:::
`;
const session = sessionFrom(source);
const note: Note = {
  id: "n-one",
  kind: "question",
  done: false,
  body: "A private doubt",
  target: { session: "own", point: "own.members.1" },
  created: "",
  modified: "",
};
const highlights = [
  { page: 1, box: [0, 0, 612, 792], says: "Stored elsewhere", entries: "/Subtype /Square /IC [1 0 0] /C [1 0 0]" },
] as const;

test("a leader goes through a paper without showing a note, and keeps the minutes", async () => {
  const { editor, window, call, sent, ...opened } = await openSession(session, {
    notes: [note],
    pdf: slipway(2, { highlights, fax: true }),
    viewport: { width: 1280, height: 720 },
  });
  let { page } = opened;
  const meeting = () => page.getByRole("region", { name: "Meeting" });
  const heading = (name: string) => meeting().getByRole("heading", { level: 1, name }).waitFor();
  const press = async (...keys: readonly string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const enter = (text: string) => page.keyboard.type(`${text}\n`);
  const file = () => Object.values(editor.disk.textsUnder("/club/sessions/club")).join("\n");
  /** Counts the pixels of the pages on screen that are dark, and those that have the annotation's colour. */
  const pixels = () =>
    page.evaluate(() => {
      const counts = { dark: 0, red: 0 };
      for (const canvas of document.querySelectorAll<HTMLCanvasElement>(".meeting canvas")) {
        const { data } = canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height);
        for (let at = 0; at < data.length; at += 4) if (data[at + 1]! < 60) counts[data[at]! > 200 ? "red" : "dark"]++;
      }
      return counts;
    });
  await call("discuss", {});

  await step("the overview has the figures, and nothing of the leader's", async () => {
    await meeting()
      .getByRole("button", { name: /^Figure 1/ })
      .locator("canvas")
      .waitFor();
    expect((await pixels()).red).toBe(0);
    expect(await page.getByText(note.body).isVisible()).toBe(false);
    expect(await page.getByRole("button", { name: "Lead the meeting" }).isVisible()).toBe(false);
    expect(await findings(page, "the meeting's overview")).toEqual([]);
  });

  await step("a question brings its passage", async () => {
    await press("PageDown", "PageDown");
    await heading("What if the seal is lost?");
    await meeting()
      .getByRole("img", { name: /^Each shard is a Raft group/ })
      .locator("canvas")
      .waitFor();
    expect(await pixels()).toEqual({ dark: expect.toSatisfy((count: number) => count > 1000), red: 0 });
    expect(await findings(page, "a passage in the meeting")).toEqual([]);
  });

  await step("the first minute narrows the stage, but keeps the leader's place in the paper", async () => {
    /** Returns the width of the page, and the share of its height that lies above the middle of the stage. */
    const place = () =>
      meeting()
        .getByRole("group", { name: "The paper" })
        .evaluate(async (stage) => {
          for (const _ of [1, 2, 3]) await new Promise(requestAnimationFrame);
          const [view, sheet] = [stage, stage.querySelector("[role=img]")!].map((each) => each.getBoundingClientRect());
          return { width: sheet!.width, share: (view!.y + view!.height / 2 - sheet!.y) / sheet!.height };
        });
    const start = await place();
    await press("ArrowDown", "ArrowDown", "ArrowDown");
    const scrolled = await place();
    expect(scrolled.share).toBeGreaterThan(start.share + 0.1);
    await enter("Open: nobody knew");
    await eventually(async () => (await place()).width).toBeLessThan(scrolled.width);
    expect((await place()).share).toBeCloseTo(scrolled.share, 2);
  });

  await step("a minute names the figure that was jumped to, and Page Down keeps what was typed", async () => {
    await enter("/seal");
    await press("Escape");
    await heading("What if the seal is lost?");
    await enter("fig 2");
    await meeting()
      .getByRole("img", { name: /^Figure 2/ })
      .waitFor();
    await page.keyboard.type("It is retried");
    await press("PageDown");
    await heading("Writes are relayed during the copy");
    await eventually(file).toContain(
      "### What if the seal is lost?\n\n- Open: nobody knew\n- It is retried (Figure 2)",
    );
  });

  await step("a question from the floor becomes current, and a half-typed line survives a reload", async () => {
    await enter("@Ife And with a hot key?");
    await heading("And with a hot key?");
    await enter("Not measured");
    await eventually(file).toContain("### Ife asks: And with a hot key?\n\n- Not measured");
    expect(file()).not.toContain('by="Ife"');
    await enter("A doubt #private");
    await eventually(() => meeting().getByRole("listitem").allTextContents()).toEqual(["Not measured"]);
    await page.keyboard.type("Half a li");
    await editor.settled();
    await window.reload();
    page = window.page;
    await heading("And with a hot key?");
    await meeting()
      .getByRole("img", { name: /^Figure 1/ })
      .waitFor();
    await eventually(() => meeting().getByRole("textbox").inputValue()).toBe("Half a li");
    for (const _ of [1, 2, 3]) await meeting().getByRole("textbox").press("PageDown");
  });

  await step("a run waits at its set-up until the leader reveals the answer", async () => {
    await heading("What can go wrong with an empty disk?");
    await meeting().locator("svg.scene").waitFor();
    const lastStep = async () => Number(await meeting().getByRole("slider").getAttribute("max"));
    const setUp = await lastStep();
    expect(await meeting().getByRole("slider").inputValue()).toBe(String(setUp));
    expect(await meeting().innerHTML()).not.toMatch(/twice|backups|two leaders/i);
    await press("PageDown");
    await meeting().getByText("It can vote twice.").waitFor();
    await meeting().getByText("What about your backups?").waitFor();
    expect(await lastStep()).toBeGreaterThan(setUp);
  });

  await step("the leader takes the controls and hands them back, without losing the focus", async () => {
    await meeting().getByRole("button", { name: "Take the controls" }).press("Enter");
    await meeting().locator(".player.turn:focus").waitFor();
    await meeting().getByRole("button", { name: "Stop trying" }).press("Enter");
    await meeting().locator("button:focus", { hasText: "Take the controls" }).waitFor();
  });

  await step("the recap is copied without private lines, even if the browser denies the clipboard", async () => {
    await page.evaluate(() => {
      Object.defineProperty(navigator, "clipboard", {
        value: { writeText: () => Promise.reject(new Error("Denied")) },
      });
      document.addEventListener("copy", () => (document.title = String(getSelection())));
    });
    await press("PageDown", "PageDown");
    await eventually(() => page.title()).toMatch(
      /\(Figure 2\) Ife asks: And with a hot key\? • Not measured • Half a li Still open • nobody knew \(on “What if the seal is lost\?”\) End of the recap\.$/,
    );
    const lists = meeting().getByRole("group", { name: "Recap" }).getByRole("list");
    expect(await lists.last().getByRole("listitem").allTextContents()).toEqual([
      "nobody knew (on “What if the seal is lost?”)",
    ]);
    expect((await meeting().innerText()) + file()).not.toContain("A doubt");
    expect(await findings(page, "the meeting's recap")).toEqual([]);
    expect(sent("fillWindow")).toEqual([{ isOn: true }]);
    const reloaded = window.activeTab;
    await meeting().getByRole("button", { name: "Stop leading" }).click();
    await meeting().waitFor({ state: "detached" });
    expect(reloaded.sent("leaveMeeting")).toHaveLength(1);
  });
});

test("a note to myself is masked from its first letter, and a session's private text stays off the screen", async () => {
  const minutes = "\n## Minutes\n\n<!-- point: meeting.general -->\n### All\n\n- Earlier\n- Beforehand #private\n";
  const { editor, page, call, sent } = await openSession(sessionFrom(source + minutes), {
    viewport: { width: 1280, height: 720 },
  });
  const file = () => Object.values(editor.disk.textsUnder("/club")).join("\n");
  const notes = () => Object.values(editor.disk.textsUnder(home)).join("\n");
  await call("discuss", {});
  const meeting = page.getByRole("region", { name: "Meeting" });
  const line = page.locator("#meeting-line");
  const mask = (field: Element) => getComputedStyle(field).getPropertyValue("-webkit-text-security");
  await meeting
    .getByRole("note")
    .getByText(/\.md:\d+: This is tagged as private/)
    .waitFor();
  expect(await meeting.innerText()).not.toContain("What if the seal is lost?");
  expect(await findings(page, "a meeting on a session with private text")).toEqual([]);
  await meeting.getByRole("button", { name: /^Begin/ }).click();
  await meeting.getByRole("button", { name: /^Overview/ }).click();
  await meeting.getByRole("button", { name: "Note to myself" }).click();
  await page.keyboard.type("T");
  expect(await line.evaluate(mask)).toBe("disc");
  await page.keyboard.type("o do: warn the chair\nAgreed");
  expect(await line.evaluate(mask)).toBe("none");
  await page.keyboard.press("Enter");
  await meeting.getByRole("button", { name: /^Recap/ }).click();
  await eventually(file).toContain("- Agreed");
  await page.keyboard.press("ArrowUp");
  const box = meeting.getByRole("textbox", { name: "Minutes of this stop" });
  expect(await box.inputValue()).toBe("- Agreed");
  await page.keyboard.press("Control+End");
  await page.keyboard.type("\n- An aside");
  await eventually(file).toContain("- An aside");
  await page.keyboard.type(" #private");
  expect(await box.evaluate(mask)).toBe("disc");
  await page.keyboard.press("Escape");
  await eventually(notes).toMatch(/To-do[^]*warn the chair[^]*- An aside #private/);
  await eventually(file).not.toMatch(/chair|aside/);
  expect(file()).toContain(minutes);
  expect(await meeting.getByRole("listitem").allTextContents()).toEqual(["Agreed"]);
  await page.keyboard.press("Escape");
  await meeting.getByRole("button", { name: "Move private text…" }).click();
  await eventually(() => sent("movePrivateText")).toHaveLength(1);
});

test("a leader who only talks leaves no backlog, and a question from the floor does not cost a stop its run", async () => {
  const { editor, page, call } = await openSession(session);
  const file = () => Object.values(editor.disk.textsUnder("/club/sessions/club")).join("\n");
  const meeting = page.getByRole("region", { name: "Meeting" });
  const heading = (name: string) => meeting.getByRole("heading", { level: 1, name }).waitFor();
  const press = (name: string) => meeting.getByRole("button", { name }).click();
  await call("discuss", {});
  await press("What if the seal is lost?");
  await press("Next question");
  await heading("What can go wrong with an empty disk?");
  await page.keyboard.type("@Gus does etcd do this?\n");
  await heading("does etcd do this?");
  await press("Resume: From the guide");
  await press("Reveal");
  await meeting.getByText("It can vote twice.").waitFor();
  await editor.settled();
  expect(file(), "so far, this could be a rehearsal").not.toContain(" answered -->");
  await press("Next: Recap");
  await page.keyboard.type("To do: try it\n");
  await eventually(() => file().match(/ answered -->\n### .*/g)).toEqual([
    " answered -->\n### Gus asks: does etcd do this?",
    " answered -->\n### What if the seal is lost?",
  ]);
  expect(await meeting.innerText()).not.toContain("Still open");
});

test("a short question has no scrollbar", async () => {
  const { page, call } = await openSession(session, { viewport: { width: 1280, height: 720 } });
  await call("discuss", {});
  await page.getByRole("button", { name: "What if the seal is lost?" }).click();
  const heading = page.getByRole("heading", { level: 1, name: "What if the seal is lost?" });
  await heading.waitFor();
  await page.evaluate(() => document.fonts.ready);
  expect(await heading.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
});

test("a shared question is in Discussion and the running order with its name, and stays out of the session's files", async () => {
  const passage = "Each shard is a Raft group [2], so the seal is just one more entry in its log.";
  const { editor, page, call } = await openSession(session, {
    notes: [note],
    pdf: slipway(2),
    viewport: { width: 1280, height: 720 },
    arrange: async ({ notes, library }, entry) => {
      world.answer = choosing([], { input: "Noor" });
      for (const [id, body] of Object.entries({ "n-two": "Why Raft?", "n-three": "Why one entry?" }))
        await new GatheredNotes(notes, library).change(entry, {
          kind: "add",
          note: {
            id,
            body,
            kind: "question",
            done: false,
            audience: "group",
            target: { session: "own" },
            citation: { reading: "slipway", page: "1", quotation: passage },
          },
        });
    },
  });
  const meeting = page.getByRole("region", { name: "Meeting" });
  await page.getByRole("region", { name: "Your group will discuss" }).getByText("From Noor, with 1 more").waitFor();
  await call("askGroup", {});
  const row = page.locator(".think-point", { hasText: "Why one entry?" });
  await row.getByText("Asked by Noor").waitFor();
  await row.getByText("Why one entry?").click();
  await page.locator("blockquote", { hasText: passage }).filter({ visible: true }).waitFor();
  await eventually(() => row.getAttribute("aria-current")).toBe("true");
  expect(await findings(page, "the shared questions")).toEqual([]);
  await call("discuss", {});
  await meeting.getByRole("button", { name: "Noor asks Why Raft?" }).waitFor();
  await meeting.getByRole("button", { name: "Noor asks Why one entry?" }).click();
  await meeting.getByRole("img", { name: /^Each shard is a Raft group/ }).waitFor();
  await page.keyboard.type("It orders the writes");
  await page.keyboard.press("Enter");
  const written = (): string => JSON.stringify(editor.disk.textsUnder("/club/sessions"));
  await eventually(written).toContain("It orders the writes");
  expect(written()).not.toMatch(/Why one entry|Why Raft|Noor/);
});
