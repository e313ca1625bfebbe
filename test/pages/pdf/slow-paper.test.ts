// Notes on a paper that is still being opened or read.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import type { Note } from "#programs/wire/reader";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { longIsland } from "#test/support/papers/island";
import { ledger } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { highlighted, line, sheet } from "../paper-parts";
import { openPaper } from "../session-page";

const release = (page: Page): Promise<unknown> => page.evaluate(() => dispatchEvent(new Event("release")));

/** Runs in the page: holds back the last request that pdf.js makes of its worker before the notes are placed. */
function holdPageLabels(): void {
  const released = new Promise((release) => addEventListener("release", release));
  const post = Object.getOwnPropertyDescriptor(Worker.prototype, "postMessage")?.value as () => void;
  Worker.prototype.postMessage = function (this: Worker, ...args: [{ readonly action?: string }]): void {
    if (args[0].action === "GetPageLabels") void released.then(() => Reflect.apply(post, this, args));
    else Reflect.apply(post, this, args);
  };
}

test("a highlight that is requested early and interrupted by a reload is saved, and an early note gets the focus", async () => {
  let isHostBusy = true;
  let fileRequest = (): Promise<void> | undefined => undefined;
  const { page, call, storedNotes, storedDrafts } = await openPaper(ledger(), {
    prepare: (loading) => loading.addInitScript(holdPageLabels),
    intercept: { changeNote: () => (isHostBusy ? new Promise(() => {}) : undefined), paperFile: () => fileRequest() },
  });
  const citation = { reading: "island", quotation: expect.stringContaining("Figure 8 shows the tower") };

  await step("a highlight requested before the text is extracted becomes a draft with its citation", async () => {
    await line(page, "Figure 8 shows").selectText();
    await call("compose", { kind: "highlight" });
    await page.getByText("Your selection will be used").waitFor();
    await page.evaluate(() => getSelection()?.removeAllRanges());
    await release(page);
    await eventually(storedDrafts).toMatchObject([{ change: { note: { kind: "highlight", citation } } }]);
  });

  await step("after a reload, a note that is started while the file loads gets the focus", async () => {
    isHostBusy = false;
    const sendFile = new Promise<() => void>((asked) => (fileRequest = () => new Promise((send) => asked(send))));
    await page.reload();
    const send = await sendFile;
    await page.getByRole("status").getByText("Loading…").waitFor();
    await call("compose", { kind: "note" });
    await release(page);
    send();
    await page.getByRole("textbox", { name: "Note on this page" }).and(page.locator(":focus")).waitFor();
  });

  await step("the interrupted highlight has been saved", async () => {
    await eventually(storedNotes).toMatchObject([{ kind: "highlight", citation }]);
    await eventually(async () => (await storedDrafts()).filter((draft) => "change" in draft)).toEqual([]);
  });
});

test("a long paper with many notes is usable before all of it has been read", async () => {
  const pages = setPaper(longIsland(200), journal);
  const notes = pages.flatMap((marks, index) =>
    marks
      .flatMap((mark) => (mark.kind === "words" && /case \d+/.test(mark.text) ? [mark.text.replace(/-$/, "")] : []))
      .slice(0, 10)
      .map((quotation, row): Note => ({
        id: `n-${index}-${row}`,
        kind: "highlight",
        done: false,
        body: "",
        created: "",
        modified: "",
        target: { session: "" },
        citation: { reading: "island", page: String(journal.firstPage + index), quotation },
      })),
  );
  // Reading the text waits for idle callbacks, so it makes no progress until they are released.
  const prepare = async (page: Page): Promise<void> => {
    await page.addInitScript(() => {
      const request = requestIdleCallback;
      const held = [] as IdleRequestCallback[];
      window.requestIdleCallback = (callback) => held.push(callback);
      addEventListener("release", () => {
        window.requestIdleCallback = request;
        for (const callback of held) request(callback, { timeout: 1 });
      });
    });
  };
  const { page, call } = await openPaper(makePdf(pages), {
    prepare,
    notes,
  });

  await step("the first highlights appear", () =>
    eventually(async () => (await highlighted(page)).length).toBeGreaterThanOrEqual(10),
  );

  await step("text that is selected meanwhile can be annotated", async () => {
    // The browser sometimes announces the same selection again, which would hide the fault.
    await page.evaluate(() =>
      addEventListener("selectionchange", (event) => event.stopPropagation(), { capture: true }),
    );
    await sheet(page, 1).getByText("2.1 Leases").dblclick();
    await release(page);
    await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Note", exact: true }).click();
    await page.getByRole("textbox", { name: "Note on this passage" }).press("Escape");
  });

  await step("only nearby notes get cards", async () => {
    await page.locator(':is(.notes-column, .inline-notes) [data-note="n-0-0"]').waitFor({ state: "attached" });
    expect(await page.locator(":is(.notes-column, .inline-notes) .note").count()).toBeLessThan(notes.length / 2);
    const last = notes.at(-1) ?? expect.fail();
    await call("showPaper", { reading: "island", note: last.id });
    await page.locator(`:is(.notes-column, .inline-notes) [data-note="${last.id}"]`).waitFor();
  });
});
